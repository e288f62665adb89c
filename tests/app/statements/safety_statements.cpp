// Checks what the Safety tab says about why a property holds or how it is violated.
#include <algorithm>
#include <set>
#include <stdexcept>
#include <string>
#include <vector>

#include "app/framework/tab.h"
#include "app/framework/text/short_text.h"
#include "app/play/panel_data/rules_data.h"
#include "app/play/text/safety_text.h"
#include "raft/check/linearizability.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/logs.h"
#include "tests/app/statements/safety_runs.h"
#include "tests/app/statements/step_claim.h"

namespace app_tests::statements {
namespace {

using check::Property;
using raft::Index;
using raft::NodeEventKind;
using raft::NodeSet;

// --- Why a property holds ---

// Returns false for an empty set, because a sentence must name at least one node.
template <class Test>
bool all_nodes_pass(NodeSet nodes, Test test) {
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node) && !test(node)) return false;
    }
    return !nodes.empty();
}

bool has_command(const raft::Log& log, Index index, const std::string& command) {
    return index >= 1 && index <= log.last_index() && app::command_text(log.at(index).command) == command;
}

// Returns the steps in which a node became leader.
std::vector<const Step*> wins(const Context& context) {
    std::vector<const Step*> found;
    for (const Event& event : context.moment.past().events) {
        if (event.is(NodeEventKind::BecomesLeader)) found.push_back(event.as<Acted>()->step.get());
    }
    return found;
}

// Returns the win of the highest term, which must be the one that the phrase names.
const Step& named_win(const Phrase& said, const Context& context) {
    const std::vector<const Step*> all = wins(context);
    raft::Term highest = 0;
    for (const Step* win : all)
        highest = std::max(highest, win->after().current_term);
    for (const Step* win : all) {
        if (win->after().current_term == highest && (!said.has("leader") || said.node("leader") == win->node) &&
            (!said.has("term") || said.number("term") == highest))
            return *win;
    }
    throw std::logic_error("that is not the latest win");
}

bool still_leads(const Step& win, const sim::World& world) {
    const sim::Server& server = world.servers[win.node];
    return server.up && server.node.role == raft::Role::Leader && server.node.current_term == win.after().current_term;
}

// Only the votes of members count, and a sentence may leave out the others.
bool are_voters(NodeSet named, const Step& win) {
    const raft::Configuration& configuration = win.before.configuration;
    const NodeSet counted = votes_counted(win);
    const NodeSet counted_members =
        counted.intersection_with(configuration.members.union_with(configuration.old_members));
    return named.without(counted).empty() && counted_members.without(named).empty();
}

// Returns the newest entry that was committed before the step.
sim::EntryId committed_before(const Step& win, const Context& context) {
    sim::EntryId committed;
    for (const auto& step : context.moment.past().steps) {
        if (step.get() == &win) break;
        committed = step->world.committed;
    }
    return committed;
}

bool had_committed_entry(raft::NodeId node, const Step& win, Index index, const Context& context) {
    const sim::EntryId committed = committed_before(win, context);
    return committed.index == index && term_at(sim::log_of(win.world.servers[node]), index) == committed.term;
}

// Returns whether the winner still leads, and has only appended to its log: from {then} entries to {now}.
bool has_kept_its_log(const Phrase& said, const Context& context) {
    const Step& win = named_win(said, context);
    const raft::Log& log = context.world.servers[win.node].node.log;
    const Index length_at_win = said.has("then") ? said.number("then") : 0;
    const bool has_length = said.key == "safety.see.log_compacted" ||
                            log.last_index() == (said.has("now") ? said.number("now") : length_at_win);
    return still_leads(win, context.world) && win.before.log.last_index() == length_at_win &&
           first_difference(win.before.log, log) > length_at_win && has_length;
}

// Returns whether all {holders} have the entry with {index} and {term}, and the same entries before it.
bool is_shared(const Phrase& said, const Context& context) {
    const NodeSet holders = said.nodes("holders");
    const Index index = said.number("index");
    const raft::Log* first = nullptr;
    return holders.size() > 1 && all_nodes_pass(holders, [&](raft::NodeId node) {
               const sim::Server& server = context.world.servers[node];
               const raft::Log& log = sim::log_of(server);
               if (first == nullptr) first = &log;
               const bool is_in_log =
                   said.key == "safety.see.shared_compacted" || sim::snapshot_of(server).last_index() < index;
               return is_in_log && term_at(log, index) == said.number("term") && first_difference(*first, log) > index;
           });
}

// Returns the entry that the node has applied since it started, or got with a snapshot, or nullptr.
const raft::Entry* entry_in_state(raft::NodeId node, Index index, bool with_snapshot, const Context& context) {
    const sim::Server& server = context.world.servers[node];
    if (!server.up || server.node.last_applied < index) return nullptr;
    if (with_snapshot && index <= server.node.snapshot.last_index()) return &server.node.snapshot.covered().at(index);
    const sim::Config& config = context.world.config;
    const bool was_applied_at_start = server.up_since == 0 && sim::initial_state(config, node).commit_index >= index;
    const raft::Entry* found = was_applied_at_start ? &config.disks[node].log.at(index) : nullptr;
    for (const Event& event : context.moment.past().between(server.up_since, context.world.now)) {
        const bool applies = event.is(NodeEventKind::Applies) || event.is(NodeEventKind::AppliesWithoutEffect);
        if (applies && event.node == node && event.as<Acted>()->event.index == index)
            found = &event.as<Acted>()->event.entry;
    }
    return found;
}

// Returns whether all {holders} have applied {index}. Only "safety.see.applied" requires the entries to be equal.
bool is_applied(const Phrase& said, const Context& context) {
    const raft::Entry* first = nullptr;
    return all_nodes_pass(said.nodes("holders"), [&](raft::NodeId node) {
        const raft::Entry* entry =
            entry_in_state(node, said.number("index"), said.key == "safety.see.applied_compacted", context);
        if (first == nullptr) first = entry;
        return entry != nullptr && (*entry == *first || said.key != "safety.see.applied");
    });
}

NodeSet nodes_that_applied(const sim::World& world) {
    NodeSet nodes;
    for (const sim::Server& server : world.servers) {
        if (server.up && server.node.last_applied > 0) nodes.insert(server.node.id);
    }
    return nodes;
}

void add_election_observations(Registry& registry) {
    registry.statement("safety.see.nobody_elected",
                       [](const Phrase&, const Context& context) { return wins(context).empty(); });
    registry.statements({"safety.see.one_node", "safety.see.one_log"}, [](const Phrase& said, const Context& context) {
        return context.world.node_count() == 1 && said.node("node") == 0;
    });
    registry.statement("safety.see.elected", [](const Phrase& said, const Context& context) {
        return named_win(said, context).node == said.node("leader");
    });
    registry.statement("safety.see.leads", [](const Phrase& said, const Context& context) {
        return still_leads(named_win(said, context), context.world) &&
               are_voters(said.nodes("voters"), named_win(said, context)) &&
               std::cmp_equal(said.number("count"), said.nodes("voters").size());
    });
    registry.statement("safety.see.led", [](const Phrase& said, const Context& context) {
        return are_voters(said.nodes("voters"), named_win(said, context)) &&
               std::cmp_equal(said.number("count"), said.nodes("voters").size());
    });
    registry.statement("safety.see.leads_no_more", [](const Phrase& said, const Context& context) {
        return !still_leads(named_win(said, context), context.world);
    });
    registry.statement("safety.see.nothing_committed", [](const Phrase& said, const Context& context) {
        return committed_before(named_win(said, context), context).index == 0;
    });
    registry.statement("safety.see.committed", [](const Phrase& said, const Context& context) {
        const Step& win = named_win(said, context);
        return all_nodes_pass(said.nodes("both"), [&](raft::NodeId node) {
            return votes_counted(win).contains(node) && had_committed_entry(node, win, said.number("index"), context) &&
                   has_command(sim::log_of(win.world.servers[node]), said.number("index"), said.text("op"));
        });
    });
    // The detail is the nodes that are drawn next to the text.
    registry.statement("safety.voted_for", [](const Phrase& said, const Context& context) {
        const auto* drawn = std::any_cast<NodeSet>(&context.subject.detail);
        return drawn == nullptr || are_voters(*drawn, named_win(said, context));
    });
    registry.statement("safety.had_entry", [](const Phrase& said, const Context& context) {
        const auto* drawn = std::any_cast<NodeSet>(&context.subject.detail);
        return drawn == nullptr || all_nodes_pass(*drawn, [&](raft::NodeId node) {
                   return had_committed_entry(node, named_win(said, context), said.number("index"), context);
               });
    });
}

void add_log_observations(Registry& registry) {
    registry.statements({"safety.see.log_is_empty", "safety.see.log_was_empty", "safety.see.log_is_the_same",
                         "safety.see.log_grew", "safety.see.log_compacted"},
                        has_kept_its_log);
    registry.statements({"safety.see.shared", "safety.see.shared_compacted"}, is_shared);
    registry.statement("safety.see.nothing_shared", [](const Phrase&, const Context& context) {
        for (const sim::Server& one : context.world.servers) {
            for (const sim::Server& other : context.world.servers) {
                if (&one == &other) continue;
                const Index length = std::min(sim::log_of(one).last_index(), sim::log_of(other).last_index());
                for (Index index = 1; index <= length; ++index) {
                    if (sim::log_of(one).at(index) == sim::log_of(other).at(index)) return false;
                }
            }
        }
        return true;
    });
    registry.statements({"safety.see.applied", "safety.see.applied_compacted"}, is_applied);
    registry.statement("safety.see.applied_by_one", [](const Phrase& said, const Context& context) {
        return is_applied(said, context) && nodes_that_applied(context.world) == said.nodes("holders");
    });
    registry.statement("safety.see.nothing_applied",
                       [](const Phrase&, const Context& context) { return nodes_that_applied(context.world).empty(); });
    registry.statement("safety.rule", [](const Phrase& said, const Context& context) {
        return context.world.config.options.disabled_rules.contains(rule_named(said.phrase("name")));
    });
    registry.statement("safety.mistake", [](const Phrase& said, const Context& context) {
        const raft::Mistake mistake = mistake_named(said.phrase("name"));
        return context.world.config.options.mistakes.contains(mistake) &&
               raft::info(mistake).damage == raft::Damage::Safety;
    });
    registry.statement("safety.unguarded",
                       [](const Phrase& said, const Context&) { return !said.fact("flaws").phrases.empty(); });
}

// Each of these gives a rule as the reason, so the cluster must be able to rely on it.
void add_guarantees(Registry& registry) {
    const auto add = [&](std::string_view key, raft::RuleSet rules) {
        registry.statement(key, [rules](const Phrase&, const Context& context) {
            return !context.world.config.options.broken_rules().has_any(rules);
        });
    };
    add("safety.election_safety.because", {raft::Rule::VoteOncePerTerm, raft::Rule::LeadWithMajority});
    add("safety.log_matching.because", {raft::Rule::AppendOnlyIfPreviousMatches});
    add("safety.leader_completeness.because", {raft::Rule::VoteOnlyIfUpToDate});
    add("safety.state_machine_safety.because",
        {raft::Rule::CommitOnlyOnMajority, raft::Rule::CommitOnlyCurrentTerm, raft::Rule::VoteOnlyIfUpToDate});
    registry.general_texts({"safety.leader_append_only.because"});
}

// --- Clients ---

// Returns the requests of the clients up to and including the time `until`, without those that failed. Unless `strict`,
// requests and answers of the same time count as concurrent.
std::vector<check::Operation> operations(const Context& context, sim::Time until, bool strict) {
    check::ClientHistory history;
    for (const Event& event : context.moment.past().between(0, until)) {
        const auto* client = event.as<sim::ClientEvent>();
        if (client == nullptr) continue;
        // This numbering puts all answers of one time after all requests of that time, so that they overlap.
        const auto tick =
            static_cast<std::uint64_t>(2 * event.at) + (client->kind == sim::ClientEvent::Kind::Done ? 1 : 0);
        history.observe({.at = event.at, .number = strict ? event.number : tick, .payload = *client});
    }
    return history.operations();
}

std::size_t count_answers(const Context& context) {
    const auto is_answered = [](const check::Operation& operation) {
        return operation.answered != check::kNotAnswered;
    };
    return static_cast<std::size_t>(
        std::ranges::count_if(operations(context, context.world.now, /*strict=*/true), is_answered));
}

// The register may begin with its value after any entry on an initial disk.
bool may_be_linearizable(const std::vector<check::Operation>& operations, const Context& context) {
    std::set<std::int64_t> initial{0};
    for (const raft::Disk& disk : context.moment.run().config.disks) {
        raft::StateMachine machine;
        for (const raft::Entry& entry : disk.log.entries()) {
            raft::apply(machine, entry);
            initial.insert(machine.value);
        }
    }
    return std::ranges::any_of(initial, [&](std::int64_t value) {
        return check::search_order(operations, value) == check::SearchResult::Found;
    });
}

// Returns whether the phrase describes an answer whose event satisfies `test`.
template <class Test>
bool any_answer(const Phrase& said, const Context& context, Test test) {
    return std::ranges::any_of(context.moment.past().events, [&](const Event& event) {
        const auto* answer = event.as<sim::ClientEvent>();
        return answer != nullptr && answer->kind == sim::ClientEvent::Kind::Done &&
               (!said.has("client") || said.number("client") == answer->client) &&
               (!said.has("op") || said.text("op") == app::command_text(answer->command)) &&
               (!said.has("result") || said.text("result") == std::to_string(answer->result)) && test(event);
    });
}

bool is_wrong_answer(const Event& event, const Context& context) {
    return !may_be_linearizable(operations(context, event.at, /*strict=*/true), context);
}

// Returns whether the answer is to a read that was sent after a write had been answered with another value.
bool misses_write(const Event& event, const Context& context) {
    const sim::ClientEvent& read = *event.as<sim::ClientEvent>();
    bool has_write = false;
    for (const Event& earlier : context.moment.past().events) {
        const auto* other = earlier.as<sim::ClientEvent>();
        if (other == nullptr) continue;
        if (other->client == read.client && other->request == read.request) break; // the read begins here
        has_write = has_write || (other->kind == sim::ClientEvent::Kind::Done && other->command.op != raft::Op::Get &&
                                  other->result != read.result);
    }
    return has_write && read.command.op == raft::Op::Get;
}

void add_wrong_answers(Registry& registry) {
    registry.statement("safety.linearizable.first", [](const Phrase& said, const Context& context) {
        return any_answer(said, context, [](const Event&) { return true; });
    });
    registry.statements(
        {"safety.linearizable.second", "safety.linearizable.broken", "safety.not_linearizable", "stage.wrong",
         "client.wrong", "event.wrong_answer", "event.wrong_answer.means", "safety.linearizable.second.by_log"},
        [](const Phrase& said, const Context& context) {
            return any_answer(said, context, [&](const Event& event) { return is_wrong_answer(event, context); });
        });
    registry.statements({"safety.linearizable.second.stale", "safety.stale_read"},
                        [](const Phrase& said, const Context& context) {
                            return any_answer(said, context, [&](const Event& event) {
                                return misses_write(event, context) && is_wrong_answer(event, context);
                            });
                        });
    // The usual runs are too few for these.
    registry.rare({"stage.wrong", "client.wrong", "event.wrong_answer*"});
    registry.general_texts({"safety.linearizable.undecided", "safety.not_told_leaders"});
}

void add_client_verdicts(Registry& registry) {
    registry.statement("safety.linearizable.no_answers",
                       [](const Phrase&, const Context& context) { return count_answers(context) == 0; });
    registry.statement("safety.linearizable.holds", [](const Phrase& said, const Context& context) {
        return said.number("count") == count_answers(context) &&
               may_be_linearizable(operations(context, context.world.now, /*strict=*/false), context);
    });
    registry.statement("safety.linearizable.misfit", [](const Phrase& said, const Context& context) {
        return any_answer(said, context, [&](const Event& event) {
            return said.text("time") == app::seconds_text(event.at) && is_wrong_answer(event, context);
        });
    });
}

const Registration kSafety([](Registry& registry) {
    registry.source("Safety tab", check_safety_tab);
    add_election_observations(registry);
    add_log_observations(registry);
    add_guarantees(registry);
    add_client_verdicts(registry);
    add_wrong_answers(registry);
    registry.statements(
        {"safety.see.not_told", "safety.not_told", "safety.not_told_logs", "safety.linearizable.not_told"},
        [](const Phrase&, const Context& context) { return !sim::Capabilities(context.world).knows_all_events(); });
    registry.labels({"safety.another", "safety.unknown_command", "safety.linearizable", "safety.nothing_yet",
                     "safety.rests_on", "language.sentence_separator", "safety.vote_erased"});
    registry.general_texts({"safety.linearizable.means"});
    for (const std::string_view id : check::kPropertyIds)
        registry.labels({"safety." + std::string(id)});
    for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i)
        registry.general_texts({"safety." + std::string(check::kPropertyIds[i]) + ".means"});
});

} // namespace

void check_safety_tab(Moment& moment) {
    const render::Catalog& catalog = Moment::catalog();
    app::SafetyCache cache;
    const app::SafetyData& data = app::safety_data(cache, moment.session());
    const check::Verdict verdict = moment.session().history().verdict(moment.now());
    if (app::overall_status(verdict) == check::Status::Holds) moment.check(catalog.get("safety.all_hold"));
    if (verdict.linearizability == check::Status::Unknown)
        moment.check(app::unjudged_answers_text(moment.world(), catalog));
    for (const check::Violation& violation : verdict.breaches) {
        if (check::is_in_figure_3(violation.property)) continue;
        moment.check(app::imported_violation_text(violation, catalog),
                     {.event = &moment.past().event(violation.event), .detail = violation});
    }
    for (std::size_t i = 0; i < check::kFigure3PropertyCount; ++i) {
        const auto property = static_cast<Property>(i);
        if (const check::Violation* violation = moment.session().history().first_violation(property, moment.now())) {
            const app::ContradictionText text = app::text_of(*violation, catalog);
            moment.check(text.first + " " + text.second,
                         {.event = &moment.past().event(violation->event), .detail = *violation});
        } else if (verdict.status_of(property) == check::Status::Unknown) {
            moment.check(app::missing_data_text(property, catalog));
        } else {
            moment.check(app::why_it_holds(property, moment.world(), data.win ? &*data.win : nullptr, catalog));
        }
    }
    moment.check(app::text_of(data.clients, catalog));
    if (const why::WrongAnswer* wrong = moment.session().wrong_answer(); wrong && wrong->answer.at <= moment.now()) {
        const app::ContradictionText text = app::text_of(*wrong, catalog);
        moment.check(text.first + text.second + app::name_of(*wrong, catalog));
    }
    if (!data.win || data.win->voters.empty()) return;
    // The rows of the picture of two majorities.
    moment.check(catalog.fill("safety.voted_for", {{"leader", app::node_name(data.win->leader, catalog)}}),
                 {.detail = data.win->voters});
    if (data.win->commit_index > 0) {
        moment.check(catalog.fill("safety.had_entry", {{"index", std::to_string(data.win->commit_index)}}),
                     {.detail = data.win->stored_on});
    }
}

} // namespace app_tests::statements
