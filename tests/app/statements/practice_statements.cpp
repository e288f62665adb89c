// What the program says about typed logs and generated questions. A claim that something can
// happen is checked on the run that the program offers for it.
#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/practice/assumed_cluster.h"
#include "app/practice/practice_text.h"
#include "app/practice/quiz_text.h"
#include "raft/core/join.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

using practice::Logs;
using practice::Terms;
using raft::Index;
using raft::NodeEventKind;
using raft::NodeId;
using raft::NodeSet;

// One sentence about logs.
struct AboutLogs {
    const Phrase& said;
    const Logs& logs;
    const Example& example;

    // Returns the earlier sentence to which this one refers; see Example::antecedent.
    AboutLogs antecedent() const { return {*example.antecedent, logs, example}; }
    Index index() const { return said.number("index"); }
    raft::Term term() const { return said.number("term"); }
    const Terms& log(std::string_view name = "node") const { return logs.at(said.node(name)).terms; }
    bool has_entry(const Terms& terms) const { return index() <= terms.size() && terms.at(index() - 1) == term(); }
    bool is_majority(NodeSet nodes) const { return 2 * static_cast<std::size_t>(nodes.size()) > logs.size(); }
    NodeSet nodes_whose_log(auto matches) const {
        NodeSet nodes;
        for (NodeId node = 0; node < logs.size(); ++node) {
            if (matches(logs[node].terms)) nodes.insert(node);
        }
        return nodes;
    }
};

// Returns whether a real node with the voter's log grants a RequestVote of a much later term from the candidate.
bool grants_vote(const Terms& voter, const Terms& candidate) {
    raft::Node node = raft::start_from({.log = practice::log_of(voter)}, 0, {});
    const raft::Message request{1, 0, 0, 100,
                                raft::RequestVote{candidate.size(), practice::log_of(candidate).last_term()}};
    raft::Effects effects;
    raft::step(node, raft::Received{request}, effects);
    return node.voted_for == request.from;
}

NodeSet nodes_down(const Logs& logs) {
    NodeSet down;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (logs[node].is_down) down.insert(node);
    }
    return down;
}

NodeSet voters_for(const AboutLogs& about, const Terms& candidate) {
    return about.nodes_whose_log([&](const Terms& voter) { return grants_vote(voter, candidate); });
}

// Returns the nodes that can win an election, among those whose log `matches` accepts.
NodeSet winners_that(const AboutLogs& about, auto matches) {
    return about.nodes_whose_log(
        [&](const Terms& log) { return matches(log) && about.is_majority(voters_for(about, log)); });
}

Terms entries_before(const Terms& log, raft::Term term) {
    return {log.begin(), std::ranges::lower_bound(log, term)};
}

Recording recording_of(const std::optional<practice::PlayedRun>& run) {
    return run ? record(run->scenario.config, run->scenario.inputs, *run->scenario.until) : Recording{};
}

bool ends_with(const Recording& run, const Logs& logs) {
    return std::ranges::equal(run.end.servers, logs, [](const sim::Server& server, const practice::LogRow& row) {
        return practice::terms_of(server.node.log) == row.terms;
    });
}

// --- Sources ---

// Each log continues a prefix of an earlier one.
Logs random_logs(sim::Random& random) {
    Logs logs;
    const bool has_current_terms = random.chance(40);
    for (auto count = random.between(2, 4); count > 0; --count) {
        Terms terms = logs.empty() ? Terms{} : logs[random.next() % logs.size()].terms;
        if (random.chance(60)) terms.resize(random.next() % (terms.size() + 1));
        // Terms rise by 0 to 2. Rarely they begin again at 1, which can make the log impossible.
        while (terms.size() < 4 && random.chance(terms.empty() ? 80 : 45))
            terms.push_back((terms.empty() || random.chance(4) ? 1 : terms.back()) + random.next() % 3);
        logs.push_back({terms});
    }
    const raft::Term highest = practice::highest_term(logs);
    for (practice::LogRow& row : logs) {
        if (has_current_terms) row.current_term = random.chance(10) ? 1 : highest + random.next() % 3;
    }
    return logs;
}

void check_answers_about(const Logs& logs, Moment& moment) {
    const render::Catalog& catalog = Moment::catalog();
    const auto check = [&](const std::string& text, const Recording& run) {
        moment.check_example(text, {.run = &run, .period = {0, run.end.now}, .detail = logs});
    };
    const practice::Possibility possibility = practice::possibility_of({logs}, 3000);
    const practice::Caveats caveats = practice::caveats_of(logs, possibility);
    const Recording origin = recording_of(possibility.run);
    check(app::assumptions_text({logs}, logs, logs.size(), catalog) + app::quiz_assumptions_text(logs, catalog) +
              app::electable_text(logs, catalog) + app::election_ending(logs, catalog) +
              app::possibility_reason(possibility, caveats, logs, catalog),
          origin);
    if (!possibility.run) return;
    for (const std::string& step : app::played_run_texts(*possibility.run, catalog))
        check(step, origin);
    check(std::string(catalog.get("exam.end_origin")), origin);

    const std::string safe = app::safe_text({logs}, caveats, catalog);
    std::optional<practice::PlayedRun> loss;
    for (const Phrase& said : phrases_in(safe)) {
        if (said.key != "exam.can_lose") continue;
        loss = practice::run_that_loses({logs}, said.node("node"), said.number("index"));
        check(app::loss_ending(said.number("index"), said.number("term"), catalog), recording_of(loss));
        moment.check_example(app::loss_verdict(logs, said.node("node"), said.number("index"), catalog),
                             {.antecedent = &said, .detail = logs});
    }
    check(safe, recording_of(loss));
    for (NodeId leader = 0; leader < logs.size(); ++leader) {
        const auto follower = static_cast<NodeId>((leader + 1U) % logs.size());
        if (const auto repair = practice::repair_of(logs, leader, follower)) {
            check(app::repair_text(*repair, follower, logs, catalog) +
                      app::repair_ending(leader, follower, repair->kept, catalog),
                  recording_of(repair->run));
        }
    }
}

void check_typed_logs(Moment& moment) {
    sim::Random random(moment.seed());
    check_answers_about(random_logs(random), moment);
    if (moment.seed() != 1) return;
    for (const auto& [text, nodes] : {std::pair{"index 2 3 / 2 2 / 3", 3U}, {"index 3 4 / 2 2 / 3", 5U}}) {
        const auto pair = std::get<practice::TypedLogs>(practice::read_typed_logs(text));
        moment.check_example(app::reading_notes(pair, Moment::catalog()), {.detail = pair.logs});
        const Logs cluster = app::assumed_cluster(pair, nodes).logs;
        moment.check_example(app::assumptions_text({cluster}, cluster, pair.logs.size(), Moment::catalog()),
                             {.detail = cluster});
    }
    for (const char* text : {"1 / 1 2 (down) / 1", "1 / 1 (down) / 1 (down)"}) {
        const Logs logs = std::get<Logs>(practice::parse_logs(text));
        moment.check_example(app::assumptions_text({logs}, logs, logs.size(), Moment::catalog()) +
                                 app::electable_text(logs, Moment::catalog()),
                             {.detail = logs});
    }
    const auto typed = std::get<practice::TypedLogs>(practice::read_typed_logs("1 x / 1 x 2 y / 1 x 2 z"));
    moment.check_example(
        app::possibility_reason(app::possibility_with_commands(typed, {typed.logs}), {}, typed.logs, Moment::catalog()),
        {.detail = typed});
    // Random logs rarely have these answers.
    for (const char* text :
         {"1 @3 / 1 @3 / - @2", "1 2 4 / 3 / 1 5", "1 2 / 1 2 / 1 3", "- / -", "1 2 6 / 1 3 7 / 4 / 1 8 / 1 8"})
        check_answers_about(std::get<Logs>(practice::parse_logs(text)), moment);
}

void check_quizzes(Moment& moment) {
    const render::Catalog& catalog = Moment::catalog();
    const auto kind = moment.seed() % 50 == 0 ? lesson::QuestionKind::Possible : lesson::QuestionKind::Reply;
    std::vector<practice::Quiz> quizzes = practice::generate_quizzes(kind, moment.seed());
    // Sends the message twice, so that there are also questions about a duplicate.
    if (const practice::Quiz first = quizzes.front(); first.is_about_message())
        quizzes = practice::quizzes_of({first.node.id, {first.message, first.message}}, first.node);
    for (const practice::Quiz& quiz : quizzes) {
        const std::vector<std::string> facts = app::quiz_facts(quiz, catalog);
        if (facts.empty()) {
            moment.check_example(app::quiz_question(quiz, catalog), {.detail = quiz.logs});
        } else {
            moment.check_example(facts[0] + facts[1] + app::quiz_reason(quiz, catalog), {.detail = quiz});
        }
    }
}

// --- Logs ---

void add_about_logs(Registry& registry, Keys keys, bool (*is_true)(const AboutLogs&)) {
    registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
        const auto& example = context.detail<Example>();
        return is_true({said, std::any_cast<const Logs&>(example.detail), example});
    });
}

// Registers the reasons why logs are impossible. Only the facts that a reason names are checked here; tests/practice
// compares the verdict itself with the explorer.
void add_obstacles(Registry& registry) {
    registry.statement("exam.two_commands", [](const Phrase& said, const Context& context) {
        const auto& example = context.detail<Example>();
        const auto& typed = std::any_cast<const practice::TypedLogs&>(example.detail);
        const AboutLogs about{said, typed.logs, example};
        return about.has_entry(about.log()) && about.has_entry(about.log("other")) &&
               typed.commands[said.node("node")].at(about.index() - 1) !=
                   typed.commands[said.node("other")].at(about.index() - 1);
    });
    add_about_logs(registry, {"exam.terms_decrease"}, [](const AboutLogs& about) {
        return about.log().at(about.index() - 1) < about.log().at(about.index() - 2);
    });
    add_about_logs(registry, {"exam.term_is_behind"}, [](const AboutLogs& about) {
        return std::ranges::count(about.log(), about.term()) > 0 &&
               about.logs[about.said.node("node")].current_term.value() < about.term();
    });
    add_about_logs(registry, {"exam.log_matching"}, [](const AboutLogs& about) {
        return about.has_entry(about.log()) && about.has_entry(about.log("other")) &&
               practice::common_prefix_length(about.log(), about.log("other")) < about.index();
    });
    add_about_logs(registry, {"exam.two_leaders"}, [](const AboutLogs& about) {
        const auto [a, b] = std::ranges::mismatch(about.log(), about.log("other"));
        return std::count(a, about.log().end(), about.term()) > 0 &&
               std::count(b, about.log("other").end(), about.term()) > 0;
    });
    add_about_logs(registry, {"exam.no_election", "exam.no_election_when_empty"}, [](const AboutLogs& about) {
        const Index length = about.said.has("index") ? about.index() : 0;
        return entries_before(about.log(), about.term()).size() == length && about.log().at(length) == about.term();
    });
    add_about_logs(registry, {"exam.refusers"}, [](const AboutLogs& about) {
        const raft::Term term = about.antecedent().term();
        const Terms candidate = entries_before(about.antecedent().log(), term);
        const NodeSet voters =
            about.nodes_whose_log([&](const Terms& log) { return grants_vote(entries_before(log, term), candidate); });
        return !about.is_majority(voters) &&
               NodeSet::first(static_cast<int>(about.logs.size())).without(voters) == about.said.nodes("nodes");
    });
    add_about_logs(registry, {"exam.more_nodes"}, [](const AboutLogs& about) {
        Logs more = about.logs;
        more.resize(about.said.number("count"));
        return ends_with(recording_of(practice::possibility_of({more}).run), more);
    });
}

bool is_term_in_no_log(const AboutLogs& about, raft::Term term) {
    return about.nodes_whose_log([&](const Terms& log) { return std::ranges::count(log, term) > 0; }).empty();
}

void add_origins(Registry& registry) {
    add_about_logs(registry, {"exam.assumes", "exam.assumes_size"},
                   [](const AboutLogs& about) { return about.said.number("count") == about.logs.size(); });
    add_about_logs(registry, {"exam.assumes_empty"}, [](const AboutLogs& about) {
        const NodeSet named = about.said.nodes("nodes");
        return !named.empty() &&
               named.without(about.nodes_whose_log([](const Terms& log) { return log.empty(); })).empty();
    });
    add_about_logs(registry, {"exam.assumes_entries"}, [](const AboutLogs& about) {
        const Index count = about.said.number("count");
        const auto lacks_them = [&](const Terms& log) { return entries_before(log, 2).size() < count; };
        return about.index() == count + 1 && about.nodes_whose_log(lacks_them).empty();
    });
    add_about_logs(registry, {"quiz.possible"}, [](const AboutLogs& about) {
        return std::ranges::all_of(about.logs,
                                   [&](const practice::LogRow& row) { return row.current_term == about.term(); });
    });
    add_about_logs(registry, {"exam.for_example", "exam.needs_no_leader", "exam.end_origin"},
                   [](const AboutLogs& about) { return ends_with(*about.example.run, about.logs); });
    add_about_logs(registry, {"exam.leads"}, [](const AboutLogs& about) {
        return about.example.acts(NodeEventKind::BecomesLeader, [&](const Step& step) {
            return step.node == about.said.node("node") && step.after().current_term == about.term();
        });
    });
    add_about_logs(registry, {"exam.left_no_entry"},
                   [](const AboutLogs& about) { return is_term_in_no_log(about, about.term()); });
    add_about_logs(registry, {"exam.needs_hidden_term"}, [](const AboutLogs& about) {
        return about.example.acts(NodeEventKind::BecomesLeader, [&](const Step& step) {
            return is_term_in_no_log(about, step.after().current_term);
        });
    });
    add_about_logs(registry, {"exam.appends", "exam.appends_none"}, [](const AboutLogs& about) {
        const auto count = std::ranges::count_if(about.example.run->events, [&](const Event& event) {
            return event.is(NodeEventKind::AppendsRequest) &&
                   event.as<Acted>()->event.term == about.antecedent().term();
        });
        return std::cmp_equal(count, about.said.has("count") ? about.said.number("count") : 0);
    });
    add_about_logs(registry, {"exam.reaches"}, [](const AboutLogs& about) {
        // The followers whose log ends at {index} after its last change in the antecedent's term.
        NodeSet reached;
        for (const auto& step : about.example.run->steps) {
            const raft::Node& node = step->after();
            if (node.current_term != about.antecedent().term() || node.role == raft::Role::Leader ||
                node.log == step->before.log)
                continue;
            if (node.log.last_index() == about.index()) {
                reached.insert(node.id);
            } else {
                reached.remove(node.id);
            }
        }
        return reached == about.said.nodes("nodes");
    });
}

// Registers the statements about who can win and which entries are safe. Safety is checked only for the next election;
// tests/practice compares it with the explorer.
void add_futures(Registry& registry) {
    add_about_logs(registry, {"exam.assumes_down"},
                   [](const AboutLogs& about) { return about.said.nodes("nodes") == nodes_down(about.logs); });
    add_about_logs(registry, {"exam.nobody_wins"}, [](const AboutLogs& about) {
        return !about.is_majority(NodeSet::first(static_cast<int>(about.logs.size())).without(nodes_down(about.logs)));
    });
    add_about_logs(registry, {"exam.can_win"}, [](const AboutLogs& about) {
        return voters_for(about, about.log()).without(nodes_down(about.logs)) == about.said.nodes("voters") &&
               about.is_majority(about.said.nodes("voters"));
    });
    add_about_logs(registry, {"exam.end_elections"}, [](const AboutLogs& about) {
        return winners_that(about, [](const Terms&) { return true; }) == about.said.nodes("nodes");
    });
    add_about_logs(registry, {"exam.safe_up_to"}, [](const AboutLogs& about) {
        if (about.said.number("count") != about.index()) return false;
        return winners_that(about, [&](const Terms& log) { return !about.has_entry(log); }).empty();
    });
    add_about_logs(registry, {"exam.doomed"}, [](const AboutLogs& about) {
        const auto has_no_conflict = [&](const Terms& log) {
            return about.has_entry(log) || log.size() < about.index();
        };
        return about.has_entry(about.log()) && winners_that(about, has_no_conflict).empty();
    });
    add_about_logs(registry, {"exam.can_lose", "exam.end_loss"}, [](const AboutLogs& about) {
        const auto keeps_it = [&](const sim::Server& server) {
            return about.has_entry(practice::terms_of(server.node.log));
        };
        const NodeSet holders = about.nodes_whose_log([&](const Terms& log) { return about.has_entry(log); });
        return (about.said.has("node") ? holders.contains(about.said.node("node")) : !holders.empty()) &&
               !about.example.run->events.empty() && std::ranges::none_of(about.example.run->end.servers, keeps_it);
    });
    add_about_logs(registry, {"exam.loss_undecided"}, [](const AboutLogs& about) {
        return about.has_entry(about.log()) &&
               winners_that(about, [&](const Terms& log) { return !about.has_entry(log); }).empty();
    });
    add_about_logs(registry, {"exam.yes_although"}, [](const AboutLogs& about) {
        const NodeSet holders =
            about.nodes_whose_log([&](const Terms& log) { return about.antecedent().has_entry(log); });
        return about.is_majority(holders) && std::cmp_equal(holders.size(), about.said.number("copies")) &&
               about.said.number("count") == about.logs.size();
    });
    add_about_logs(registry, {"exam.old_leader"}, [](const AboutLogs& about) {
        // The entry that the antecedent calls safe can be lost if {node} appends one more entry of {term}.
        Logs appended = about.logs;
        appended[about.said.node("node")].terms.push_back(about.term());
        const AboutLogs safe = about.antecedent();
        const auto holder =
            std::ranges::find_if(about.logs, [&](const practice::LogRow& row) { return safe.has_entry(row.terms); });
        return practice::possibility_of({appended}).run &&
               practice::run_that_loses({appended}, static_cast<NodeId>(holder - about.logs.begin()), safe.index());
    });
    registry.rare({"exam.loss_undecided"});
}

// Returns the distinct prevLogIndexes that the follower tries, in order. It accepts the last.
std::vector<Index> probes_of(const AboutLogs& about) {
    std::vector<Index> probes;
    for (const auto& step : about.example.run->steps) {
        const auto* request = step->message ? std::get_if<raft::AppendEntries>(&step->message->body) : nullptr;
        if (request == nullptr || step->node != about.said.node("follower")) continue;
        if (std::ranges::count(probes, request->prev_log_index) == 0) probes.push_back(request->prev_log_index);
        if (std::get<raft::AppendEntriesReply>(step->sent.at(0).body).success) break;
    }
    return probes;
}

// Returns the prevLogIndex of each.
std::vector<std::string> rejections_with_decrement(raft::Node leader, raft::Node follower, raft::Message request) {
    leader.options.back_up = raft::BackUp::Decrement;
    raft::Effects effects;
    std::vector<std::string> rejections;
    while (true) {
        raft::step(follower, raft::Received{request}, effects);
        const raft::Message reply = effects.messages.at(0);
        if (raft::acknowledged_by(reply.body)) return rejections;
        rejections.push_back(std::to_string(std::get<raft::AppendEntries>(request.body).prev_log_index));
        raft::step(leader, raft::Received{reply}, effects);
        request = effects.messages.at(0);
    }
}

void add_repairs(Registry& registry) {
    add_about_logs(registry, {"exam.repair_begins"}, [](const AboutLogs& about) {
        const raft::Log& log = about.example.run->end.servers[about.said.node("leader")].node.log;
        return about.index() == about.log("leader").size() + 1 && about.has_entry(practice::terms_of(log));
    });
    add_about_logs(registry, {"exam.matches_at_once"}, [](const AboutLogs& about) {
        return probes_of(about) == std::vector<Index>{about.log("leader").size()};
    });
    add_about_logs(registry, {"exam.backs_up"}, [](const AboutLogs& about) {
        std::string digits; // without commas, which are phrases and so are not in Phrase::text()
        for (const Index index : probes_of(about))
            digits += std::to_string(index);
        return digits == about.said.text("rejected") + about.said.text("kept");
    });
    add_about_logs(registry, {"exam.skips"}, [](const AboutLogs& about) {
        const std::vector<Index> probes = probes_of(about);
        return probes.at(1) == about.log("follower").size() && probes[0] > probes[1] + 1;
    });
    add_about_logs(registry, {"exam.paper_rejections", "exam.paper_rejections_at"}, [](const AboutLogs& about) {
        const Step& first = **std::ranges::find_if(about.example.run->steps, [](const auto& step) {
            return !step->sent.empty() && !sim::summarize(step->sent[0].body).positive &&
                   raft::is_replication_reply(step->sent[0].body);
        });
        const raft::Node& leader = first.world.servers[first.message->from].node;
        const auto rejections = rejections_with_decrement(leader, first.before, *first.message);
        return leader.next_index[first.node] == about.said.number("next") &&
               (!about.said.has("rejected") || raft::join(rejections, "") == about.said.text("rejected")) &&
               rejections.size() == about.said.number("count");
    });
    add_about_logs(registry, {"exam.end_repair"}, [](const AboutLogs& about) {
        const auto& servers = about.example.run->end.servers;
        const raft::Log& repaired = servers[about.said.node("follower")].node.log;
        return repaired == servers[about.said.node("leader")].node.log &&
               practice::common_prefix_length(about.log("follower"), practice::terms_of(repaired)) ==
                   about.said.number("kept");
    });
    add_about_logs(registry, {"exam.removes_from", "exam.removes_nothing"}, [](const AboutLogs& about) {
        const raft::Log& repaired = about.example.run->end.servers[about.said.node("follower")].node.log;
        const bool removes = about.example.acts(NodeEventKind::RemovesConflict, [](const Step&) { return true; });
        return repaired == about.example.run->end.servers[about.said.node("leader")].node.log &&
               removes == about.said.key.ends_with("from") &&
               practice::common_prefix_length(practice::terms_of(repaired), about.log("follower")) + 1 ==
                   about.said.number("next");
    });
}

// --- Questions about a message ---

void add_quizzes(Registry& registry) {
    const auto add = [&](Keys keys, bool (*is_true)(const Phrase&, const practice::Quiz&)) {
        registry.statements(keys, [is_true](const Phrase& said, const Context& context) {
            return is_true(said, std::any_cast<const practice::Quiz&>(context.detail<Example>().detail));
        });
    };
    add({"quiz.state", "quiz.state_with_vote"}, [](const Phrase& said, const practice::Quiz& quiz) {
        return said.node("node") == quiz.message.to && said.number("term") == quiz.node.current_term &&
               quiz.node.voted_for == (said.has("vote") ? said.node("vote") : raft::kNobody);
    });
    add({"quiz.commit_index"},
        [](const Phrase& said, const practice::Quiz& quiz) { return said.number("commit") == quiz.node.commit_index; });
    add({"quiz.request_vote"}, [](const Phrase& said, const practice::Quiz& quiz) {
        return quiz.message == raft::Message{said.node("from"), quiz.node.id, 0, said.number("term"),
                                             raft::RequestVote{said.number("index"), said.number("log_term")}};
    });
    add({"quiz.append_entries", "quiz.heartbeat", "quiz.append_entries_with_commit"},
        [](const Phrase& said, const practice::Quiz& quiz) {
            const auto& request = std::get<raft::AppendEntries>(quiz.message.body);
            const std::string terms = raft::join(request.entries.entries(), " ",
                                                 [](const raft::Entry& entry) { return std::to_string(entry.term); });
            return said.node("from") == quiz.message.from && said.number("term") == quiz.message.term &&
                   said.number("index") == request.prev_log_index && said.number("log_term") == request.prev_log_term &&
                   (!said.has("commit") || said.number("commit") == request.leader_commit) &&
                   terms == (said.has("entries") ? said.text("entries") : "");
        });
    add({"quiz.last_new_entry"}, [](const Phrase& said, const practice::Quiz& quiz) {
        raft::Node node = quiz.node;
        raft::Effects effects;
        raft::step(node, raft::Received{quiz.message}, effects);
        return raft::acknowledged_by(effects.messages.at(0).body) == said.number("index");
    });
}

const Registration kPractice([](Registry& registry) {
    registry.general_texts({"practice.*", "quiz.*", "exam.*", "teacher.*", "goal.*", "marks.*", "review.*", "sheet.*",
                            "hands.*", "misconception.*", "recap.*", "essay.*", "sign_in.*", "sign_out.*"});
    // About the student's PIN, and the titles of assignments and drafts.
    registry.general_texts({"sign_in.choose_pin_about", "sign_in.invalid_pin", "practice.open_carried",
                            "practice.undo_dismiss", "teacher.restore"});
    // Questions, goals, and frames around other texts.
    registry.labels({"exam.loss_question", "quiz.accept",        "quiz.commit",      "quiz.repair",
                     "quiz.truncate",      "quiz.vote",          "quiz.decided_by",  "quiz.answered",
                     "quiz.highest_safe",  "goal.commit",        "goal.leader",      "goal.lose_entry",
                     "practice.try_move",  "practice.rule_says", "practice.section", "practice.wrong_suspect",
                     "quiz.number",        "sheet.key",          "sheet.variant",    "marks.assignment",
                     "marks.total_of",     "marks.reading",      "encoding.*"});
    registry.general_texts({"exam.stale_leader"});
    // About the user's input and score.
    registry.general_texts({"exam.not_a_term", "exam.hole", "exam.several_logs", "exam.two_readings",
                            "exam.other_notation", "exam.other_columns", "exam.late_start", "exam.ignored",
                            "exam.too_many_entries", "practice.count", "practice.done", "quiz.score", "quiz.wrong",
                            "marks.files", "teacher.ready"});
    registry.general_texts({"exam.repeated_label", "exam.commands_read", "exam.doubtful_line", "exam.doubtful_part",
                            "exam.wrong_index", "exam.not_indexes", "situation.*", "situation.bad_time",
                            "situation.type_time", "situation.problem_at", "situation.renamed", "situation.which_role",
                            "situation.role_of_line"});
    // About hand-ins and marks, not about a cluster.
    registry.general_texts({"marks.assignment_unsaved",
                            "marks.task_changed",
                            "marks.alike",
                            "marks.same_name",
                            "marks.other_name",
                            "marks.grade_kept",
                            "marks.grade_kept.short",
                            "marks.grade_replaced",
                            "marks.grade_replaced.short",
                            "marks.platform_status",
                            "marks.platform_status.short",
                            "marks.grades_kept",
                            "marks.undecided",
                            "marks.grades_replaced",
                            "marks.moodle",
                            "marks.canvas",
                            "marks.column",
                            "marks.encoding_unknown",
                            "marks.encoding_wrong",
                            "marks.encoding_invalid",
                            "marks.encoding_chosen",
                            "marks.attention",
                            "marks.commonest",
                            "marks.right_of",
                            "review.score",
                            "review.no_answer",
                            "review.right_answer",
                            "review.wrong_answer",
                            "review.idea",
                            "review.lost_in",
                            "practice.conflicts",
                            "review.too_high",
                            "review.too_low",
                            "review.line",
                            "review.in_question",
                            "practice.points",
                            "practice.continue",
                            "teacher.continue",
                            "practice.still_open",
                            "teacher.variants"});
    for (const auto add : {add_obstacles, add_origins, add_futures, add_repairs, add_quizzes})
        add(registry);
    registry.source("Typed logs", check_typed_logs);
    registry.source("Questions", check_quizzes);
});

} // namespace
} // namespace app_tests::statements
