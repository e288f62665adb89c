#include "app/practice/quiz_text.h"

#include <algorithm>
#include <array>

#include "app/framework/text/languages.h"
#include "app/framework/text/short_text.h"
#include "app/play/text/rule_reason_text.h"
#include "app/practice/misconceptions.h"
#include "app/practice/practice_text.h"
#include "raft/core/client.h"
#include "render/scene/format.h"

namespace app {
namespace {

using practice::Quiz;
using render::Catalog;
using std::to_string;

struct LogCheck {
    practice::Obstacle::Kind finds;
    std::string_view key;
};

constexpr auto kLogChecks = std::to_array<LogCheck>({{practice::Obstacle::Kind::TermsDecrease, "quiz.check_order"},
                                                     {practice::Obstacle::Kind::LogMatching, "quiz.check_matching"},
                                                     {practice::Obstacle::Kind::TwoLeaders, "quiz.check_one_leader"},
                                                     {practice::Obstacle::Kind::NoElection, "quiz.check_votes"}});

// Returns the two facts of a question about a reply: the state of the leader, and the reply that it gets.
std::vector<std::string> leader_facts(const Quiz& quiz, const Catalog& catalog) {
    const raft::Node& node = quiz.node;
    const auto& reply = std::get<raft::AppendEntriesReply>(quiz.message.body);
    const auto fill = [&](std::string_view key, raft::Index index = 0, raft::NodeSet nodes = {},
                          raft::NodeSet old = {}) {
        return catalog.fill(key, {{"node", catalog.names().of(node.id)},
                                  {"from", catalog.names().of(quiz.message.from)},
                                  {"own_term", to_string(node.current_term)},
                                  {"term", to_string(quiz.message.term)},
                                  {"index", to_string(index)},
                                  {"nodes", listed_names(nodes, catalog)},
                                  {"old", listed_names(old, catalog)}});
    };
    if (quiz.is_about_rejection())
        return {fill("quiz.leader_probes", node.next_index[quiz.message.from]), fill("quiz.rejection")};
    std::string state = fill("quiz.leader_state", node.commit_index);
    std::string message = fill("quiz.acknowledgment", reply.match_index);
    if (quiz.kind == Quiz::Kind::Quorum) {
        const std::string_view key = node.configuration.is_joint() ? "quiz.joint_entry" : "quiz.change_entry";
        const raft::NodeSet old_members = raft::initial_members(node.options);
        append_sentence(state, fill(key, node.configuration_index, node.configuration.members, old_members), catalog);
    }
    if (quiz.kind == Quiz::Kind::Read) {
        const raft::Round round = node.reads.waiting.front().round;
        const raft::NodeSet confirmed = raft::nodes_that_confirmed(node, round).without({node.id});
        append_sentence(state, fill(confirmed.empty() ? "quiz.read_unconfirmed" : "quiz.read_confirmed", 0, confirmed),
                        catalog);
        append_sentence(message, fill(quiz.message.round < round ? "quiz.sent_before" : "quiz.sent_after"), catalog);
    }
    return {state, message};
}

// Says what the node does with the message, such as "C refuses its vote".
std::string step_outcome(const Quiz& quiz, const Catalog& catalog) {
    using enum Quiz::Kind;
    const auto fill = [&](std::string_view key, raft::Index index = 0, raft::Term term = 0) {
        return catalog.fill(key, {{"node", catalog.names().of(quiz.node.id)},
                                  {"index", to_string(index)},
                                  {"next", to_string(index + 1)},
                                  {"term", to_string(term)}});
    };
    const bool agrees = quiz.correct == "yes";
    if (quiz.kind == Vote) return fill(agrees ? "quiz.grants" : "quiz.refuses");
    if (quiz.kind == Accept) return fill(agrees ? "quiz.accepts" : "quiz.rejects");
    if (quiz.kind == Read) return fill(agrees ? "quiz.answers" : "quiz.waits");
    if (quiz.retry) return fill("quiz.retries", quiz.retry->prev_log_index, quiz.retry->prev_log_term);
    if (quiz.is_about_rejection()) return fill("quiz.steps_down");
    const raft::Rule rule = quiz.decision.judgement.rule;
    if (rule == raft::Rule::AppendOnlyFromCurrentTerm || rule == raft::Rule::AppendOnlyIfPreviousMatches)
        return fill("quiz.rejects");
    if (quiz.kind == Truncate || quiz.kind == Length) {
        const raft::Index kept =
            practice::common_prefix_length(practice::terms_of(quiz.node.log), practice::terms_of(quiz.after.log));
        return fill(kept < quiz.node.log.last_index() ? "quiz.removes" : "quiz.removes_nothing", kept);
    }
    if (quiz.after.commit_index > quiz.node.commit_index) return fill("quiz.commits", quiz.after.commit_index);
    const auto counted = value_of(quiz.decision.judgement, raft::Fact::EntryIndex);
    return fill(counted ? "quiz.cannot_commit" : "quiz.commits_nothing", counted.value_or(0));
}

std::string step_reason(const Quiz& quiz, const Catalog& catalog) {
    std::string text;
    // If the reason mentions the node's term, the reader must first learn that the request has increased it.
    const bool adopts_term = !quiz.is_about_reply() && quiz.after.current_term > quiz.node.current_term;
    const bool mentions_term =
        value_of(quiz.decision.judgement, raft::Fact::CurrentTerm) || !quiz.decision.conditions.empty();
    if (adopts_term && mentions_term) {
        text = catalog.fill("quiz.adopts",
                            {{"node", catalog.names().of(quiz.node.id)}, {"term", to_string(quiz.after.current_term)}});
    }
    // A retry has its own text, because the usual reason quotes fields that a rejection in Figure 2 does not have.
    const std::string why =
        quiz.retry ? std::string(catalog.get("quiz.backs_up"))
                   : reason_text(quiz.decision, quiz.decision.judgement.counted, quiz.node.options.nodes, catalog);
    append_sentence(text, catalog.fill("quiz.decided_by", {{"what", step_outcome(quiz, catalog)}, {"why", why}}),
                    catalog);
    if (quiz.decision.judgement.rule != raft::Rule::CommitWhatLeaderCommitted) return text;
    const raft::Index last_new = raft::entries_sent_by(quiz.message.body)->last_index();
    append_sentence(text, catalog.fill("quiz.last_new_entry", {{"index", to_string(last_new)}}), catalog);
    return text;
}

std::string step_rule(const Quiz& quiz, const Catalog& catalog) {
    const raft::Rule rule = quiz.decision.rule();
    if (quiz.decision.event.kind == raft::NodeEventKind::GrantsVote) return std::string(catalog.get("quiz.rule_vote"));
    if (quiz.kind == Quiz::Kind::Read) return std::string(catalog.get("quiz.rule_read"));
    if (quiz.kind == Quiz::Kind::Quorum)
        return std::string(catalog.get(quiz.node.configuration.is_joint() ? "quiz.rule_joint" : "quiz.rule_change"));
    return catalog.fill("quiz.rule", {{"citation", citation_of(rule, catalog)},
                                      {"rule", std::string(catalog.get(rule_key(rule) + ".says"))}});
}

// Returns the first node that the student's answer wrongly includes or omits.
std::optional<raft::NodeId> first_misjudged_node(const practice::Logs& logs, raft::NodeSet electable,
                                                 std::string_view given) {
    if (given.empty()) return std::nullopt;
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        const bool is_named = given.find(raft::name_of(node)) != std::string_view::npos;
        if (is_named != electable.contains(node)) return node;
    }
    return std::nullopt;
}

std::optional<raft::NodeId> loser_with_longest_log(const practice::Logs& logs, raft::NodeSet electable) {
    std::optional<raft::NodeId> loser;
    for (raft::NodeId node = 0; node < logs.size(); ++node) {
        if (electable.contains(node)) continue;
        if (!loser || logs[node].terms.size() > logs[*loser].terms.size()) loser = node;
    }
    return loser;
}

// Explains the first node about which `given` is wrong. If there is none, it takes the loser with the longest log,
// which is the most tempting wrong answer.
std::string election_reason(const practice::Logs& logs, std::string_view given, const Catalog& catalog) {
    const raft::NodeSet electable = practice::electable_nodes(logs);
    std::optional<raft::NodeId> node = first_misjudged_node(logs, electable, given);
    if (!node) node = loser_with_longest_log(logs, electable);
    if (!node) return std::string(catalog.get("exam.up_to_date"));

    const std::string name = catalog.names().of(*node);
    const raft::NodeSet voters = practice::voters_of(logs, *node);
    if (electable.contains(*node))
        return catalog.fill("exam.can_win", {{"node", name}, {"voters", listed_names(voters, catalog)}});
    const raft::NodeSet refusers = raft::NodeSet::first(static_cast<int>(logs.size())).without(voters);
    return catalog.fill("quiz.cannot_win", {{"node", name}, {"nodes", listed_names(refusers, catalog)}});
}

// Names the node whose election would overwrite the first unsafe entry. If no single election does, it states the rule.
std::string threat_reason(const Quiz& quiz, const Catalog& catalog) {
    const std::optional<practice::PlayedRun> loss = practice::run_of(quiz);
    if (!loss || loss->leaderships.size() > 1) return std::string(catalog.get("quiz.rule_safe"));
    const practice::Terms safe = practice::safe_entries({quiz.logs});
    const raft::NodeId holder = *practice::holder_of_next_entry(quiz.logs, safe);
    const raft::Term term = quiz.logs[holder].terms[safe.size()];
    return catalog.fill("quiz.threat", {{"node", catalog.names().of(loss->leaderships.front().leader)},
                                        {"index", to_string(safe.size() + 1)},
                                        {"term", to_string(term)}});
}

} // namespace

std::vector<std::string> quiz_facts(const Quiz& quiz, const Catalog& catalog) {
    if (!quiz.is_about_message()) return {};
    if (quiz.is_about_reply()) return leader_facts(quiz, catalog);
    const raft::Node& node = quiz.node;
    std::vector<std::string> facts{catalog.fill(node.voted_for == raft::kNobody ? "quiz.state" : "quiz.state_with_vote",
                                                {{"node", catalog.names().of(node.id)},
                                                 {"term", to_string(node.current_term)},
                                                 {"vote", node_name(node.voted_for, catalog)}})};
    // The first drills come before the lesson on commitIndex, so a question has it only where it may matter. It may
    // matter in any series of questions about one message, because a worksheet prints their facts only once.
    const bool needs_commit_index = quiz.kind == Quiz::Kind::Commit || quiz.case_id.empty();
    if (needs_commit_index) {
        append_sentence(facts.front(), catalog.fill("quiz.commit_index", {{"commit", to_string(node.commit_index)}}),
                        catalog);
    }
    const std::string from = catalog.names().of(quiz.message.from);
    const std::string term = to_string(quiz.message.term);
    if (const auto* request = std::get_if<raft::RequestVote>(&quiz.message.body)) {
        facts.push_back(catalog.fill("quiz.request_vote", {{"from", from},
                                                           {"term", term},
                                                           {"index", to_string(request->last_log_index)},
                                                           {"log_term", to_string(request->last_log_term)}}));
        return facts;
    }
    const auto& request = std::get<raft::AppendEntries>(quiz.message.body);
    practice::Terms terms;
    for (const raft::Entry& entry : request.entries.entries())
        terms.push_back(entry.term);
    const char* key = needs_commit_index ? "quiz.append_entries_with_commit" : "quiz.append_entries";
    if (terms.empty()) key = "quiz.heartbeat";
    facts.push_back(catalog.fill(key, {{"from", from},
                                       {"term", term},
                                       {"index", to_string(request.prev_log_index)},
                                       {"log_term", to_string(request.prev_log_term)},
                                       {"entries", practice::write_terms(terms)},
                                       {"commit", to_string(request.leader_commit)}}));
    return facts;
}

std::string quiz_question(const Quiz& quiz, const Catalog& catalog) {
    // In the order of Quiz::Kind.
    constexpr std::array kKeys{"quiz.possible",      "quiz.electable", "quiz.safe",        "quiz.repair",
                               "quiz.vote",          "quiz.accept",    "quiz.truncate",    "quiz.commit",
                               "quiz.length",        "quiz.retry",     "quiz.retry_index", "quiz.retry_term",
                               "quiz.retry_entries", "quiz.read",      "quiz.quorum"};
    std::string text = quiz.is_about_message() ? "" : quiz_assumptions_text(quiz.logs, catalog);
    append_sentence(text,
                    catalog.fill(kKeys[static_cast<std::size_t>(quiz.kind)],
                                 {{"leader", catalog.names().of(quiz.leader)},
                                  {"follower", catalog.names().of(quiz.follower)},
                                  {"node", catalog.names().of(quiz.node.id)},
                                  {"index", to_string(quiz.node.configuration_index)},
                                  {"term", to_string(practice::highest_term(quiz.logs))}}),
                    catalog);
    return text;
}

std::string choice_text(const Quiz& quiz, const std::string& choice, const Catalog& catalog) {
    if (choice == "yes" || choice == "no") return std::string(catalog.get("quiz." + choice));
    if (quiz.kind == Quiz::Kind::Electable) {
        raft::NodeSet nodes;
        for (const char name : choice)
            nodes.insert(static_cast<raft::NodeId>(name - raft::name_of(0)));
        return listed_names(nodes, catalog);
    }
    const bool counts_entries =
        quiz.kind == Quiz::Kind::Safe || quiz.kind == Quiz::Kind::Repair || quiz.kind == Quiz::Kind::Truncate;
    return choice == "0" && counts_entries ? std::string(catalog.get("quiz.none")) : choice;
}

std::string_view quiz_legend(const Quiz& quiz, const Catalog& catalog) {
    if (!quiz.is_about_message()) return catalog.get("quiz.legend");
    if (quiz.kind == Quiz::Kind::Vote) return catalog.get("quiz.legend_vote");
    const bool is_about_acknowledgment = quiz.is_about_reply() && !quiz.is_about_rejection();
    return catalog.get(is_about_acknowledgment ? "quiz.legend_leader" : "quiz.legend_message");
}

std::string error_text(const Quiz& quiz, const std::string& given, const Catalog& catalog) {
    std::string text;
    if (const std::string_view id = misconception_behind(quiz, given); !id.empty())
        text = catalog.get("misconception." + std::string(id));
    // The reason explains why no more entries are safe, which does not help a student who has named too few.
    const bool is_too_low = std::ranges::find(quiz.choices, given) < std::ranges::find(quiz.choices, quiz.correct);
    if (quiz.kind == Quiz::Kind::Safe && is_too_low) append_sentence(text, catalog.get("quiz.more_are_safe"), catalog);
    return text;
}

std::vector<std::string> quiz_checklist(const Quiz& quiz, const Catalog& catalog) {
    if (quiz.kind != Quiz::Kind::Possible) return {};
    std::vector<std::string> items;
    items.reserve(kLogChecks.size());
    for (const LogCheck& check : kLogChecks)
        items.emplace_back(catalog.get(check.key));
    return items;
}

std::string deciding_check_text(const Quiz& quiz, const Catalog& catalog) {
    if (quiz.possibility.run) return std::string(catalog.get("quiz.checks_pass"));
    for (const LogCheck& check : kLogChecks) {
        if (quiz.possibility.obstacle && quiz.possibility.obstacle->kind == check.finds)
            return std::string(catalog.get(std::string(check.key) + ".fails"));
    }
    return {};
}

std::string quiz_reason(const Quiz& quiz, const Catalog& catalog, std::string_view given) {
    switch (quiz.kind) {
        case Quiz::Kind::Possible: return possibility_reason(quiz.possibility, {}, quiz.logs, catalog);
        case Quiz::Kind::Electable: return election_reason(quiz.logs, given, catalog);
        case Quiz::Kind::Safe: return threat_reason(quiz, catalog);
        case Quiz::Kind::Repair:
            return catalog.fill("quiz.agree", {{"leader", catalog.names().of(quiz.leader)},
                                               {"follower", catalog.names().of(quiz.follower)},
                                               {"index", quiz.correct}});
        default: return step_reason(quiz, catalog);
    }
}

std::string quiz_details(const Quiz& quiz, const Catalog& catalog) {
    switch (quiz.kind) {
        case Quiz::Kind::Possible: {
            const practice::Caveats caveats = practice::caveats_of(quiz.logs, quiz.possibility);
            if (caveats.enough_nodes)
                return catalog.fill("exam.more_nodes", {{"count", to_string(*caveats.enough_nodes)}});
            return std::string(caveats.needs_hidden_term ? catalog.get("exam.needs_hidden_term") : "");
        }
        case Quiz::Kind::Electable: return electable_text(quiz.logs, catalog);
        case Quiz::Kind::Safe: return safe_text({quiz.logs}, {}, catalog);
        case Quiz::Kind::Repair: {
            const auto repair = practice::repair_of(quiz.logs, quiz.leader, quiz.follower);
            return repair ? repair_text(*repair, quiz.follower, quiz.logs, catalog) : "";
        }
        default: return step_rule(quiz, catalog);
    }
}

} // namespace app
