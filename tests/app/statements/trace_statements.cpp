// What the program says only about imported traces. The random run is written as a trace that reports as little as a
// server's log does. The predicates look at the run itself, and so know what really happened.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/text/event_text.h"
#include "app/play/text/why_not_text.h"
#include "raft/file/import/trace_json.h"
#include "raft/history/record.h"
#include "raft/why/answers/present_reasons.h"
#include "render/stage/node_picture.h"
#include "tests/app/statements/statement.h"

namespace app_tests::statements {
namespace {

using raft::NodeEventKind;
using raft::NodeId;
using raft::Role;

// --- The trace ---

// The trace reports the kill of every third node as a kill. For the others, it reports only that they fall silent.
bool falls_silent_when_killed(NodeId node) {
    return node % 3 != 2;
}

std::string quoted_name(NodeId node) {
    return fmt::format("\"{}\"", static_cast<char>('A' + node));
}

std::string name_list(raft::NodeSet nodes) {
    std::vector<std::string> names;
    for (NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if (nodes.contains(node)) names.push_back(quoted_name(node));
    }
    return fmt::format("[{}]", fmt::join(names, ","));
}

raft::NodeSet learners_of(const raft::Node& node) {
    return node.target_members.without(node.configuration.members);
}

// Returns the keys of the event's line, or nothing if the trace does not report it. A rule comes without its facts.
std::string keys_of(const Acted& acted, bool with_terms) {
    using enum NodeEventKind;
    const raft::NodeEvent& event = acted.event;
    const raft::Node& node = acted.step->after();
    if (!with_terms) return event.kind == BecomesLeader ? R"("role":"leader")" : "";
    // A change of members is reported only if it has a learner. The line names the first one.
    if (event.kind == ChangesMembers && !node.configuration.is_joint()) {
        for (NodeId learner = 0; learner < raft::kMaxNodes; ++learner) {
            if (!learners_of(node).contains(learner)) continue;
            return fmt::format(R"("event":"uses_members","members":{0},"learners":[{1}],"peer":{1})",
                               name_list(node.configuration.members), quoted_name(learner));
        }
    }
    constexpr std::array kReported{StartsElection, BecomesLeader,    AdoptsTerm,     StepsDown,          GrantsVote,
                                   RefusesVote,    RequestsPreVotes, RefusesPreVote, DisregardsCandidate};
    if (std::ranges::count(kReported, event.kind) == 0) return {};
    return fmt::format(R"("event":"{}","term":{},"rule":"{}","held":{}{})", name_of(event.kind), node.current_term,
                       raft::info(event.reason.rule).id, event.reason.held,
                       event.peer < raft::kMaxNodes ? ",\"peer\":" + quoted_name(event.peer) : "");
}

std::string keys_of(const Applied& applied, NodeId node) {
    if (std::holds_alternative<sim::Restart>(applied.input)) return R"("event":"restart")";
    if (!std::holds_alternative<sim::Kill>(applied.input)) return {};
    return falls_silent_when_killed(node) ? R"("event":"falls_silent")" : R"("event":"kill")";
}

std::string trace_of(const Recording& run, bool with_terms) {
    std::string trace = fmt::format(R"({{"event":"cluster","nodes":{},"members":{}}})",
                                    name_list(raft::NodeSet::first(run.end.node_count())),
                                    name_list(raft::initial_members(run.end.config.options)));
    for (const Event& event : run.events) {
        if (event.node >= raft::kMaxNodes) continue;
        std::string keys;
        if (const auto* acted = event.as<Acted>()) keys = keys_of(*acted, with_terms);
        if (const auto* applied = event.as<Applied>()) keys = keys_of(*applied, event.node);
        if (keys.empty()) continue;
        trace += fmt::format("\n{{\"at\":{}.{:03},\"node\":{},{}}}", event.at / sim::kMillisecond,
                             event.at % sim::kMillisecond, quoted_name(event.node), keys);
    }
    return trace + '\n';
}

// --- The source ---

// Checks only the phrases with a key "trace.*", because the predicates of the others need a simulated run.
void check_trace_phrases(Moment& moment, const std::string& text, NodeId node, sim::Range period) {
    for (const Phrase& phrase : phrases_in(text)) {
        if (phrase.key.starts_with("trace."))
            moment.check_frame(phrase, text, {.node = node, .detail = Example{&moment.past(), period}});
    }
}

void check_trace_answer(Moment& moment, const history::Run& run, const sim::World& world, const why::Claim& claim) {
    if (!why::is_applicable(claim, world) || why::is_true(claim, world)) return;
    const history::BranchTime position{0, world.now};
    const why::Answer answer = why::answer_to(run, position, claim);
    // Without the present reasons, an answer also has the sentences that they replace.
    for (const auto& present : {why::present_reasons(run, position, world, claim, answer), {}}) {
        const app::AnswerText text = app::answer_text(claim, present, answer, world, false, Moment::catalog());
        std::string sentences = text.because;
        for (const app::ReasonText& reason : text.reasons)
            sentences += ' ' + reason.text;
        check_trace_phrases(moment, sentences, raft::kNobody, {0, world.now});
    }
}

void check_trace(Moment& moment) {
    if (!moment.world().config.options.is_correct_raft()) return;
    const bool with_terms = moment.seed() % 8 != 0;
    const auto scenario = std::get<file::Scenario>(file::read_trace(trace_of(moment.past(), with_terms)));
    history::Run run(scenario.config);
    const sim::World world = run.at(moment.now());
    for (const auto& [page, record] : run.history(0).events(0, moment.now())) {
        const app::Sentence sentence = app::sentence_of(page, record, world.node_count(), Moment::catalog());
        // A trace moves the events of time 0 to the first microsecond.
        check_trace_phrases(moment, sentence.title + ": " + sentence.detail, sentence.node,
                            {sentence.at - 1, sentence.at});
    }
    check_trace_answer(moment, run, world, why::HasLeader{});
    for (NodeId node = 0; node < world.node_count(); ++node) {
        check_trace_phrases(moment, std::string(Moment::catalog().get(render::role_label_key(world, node))), node, {});
        check_trace_answer(moment, run, world, why::Leads{node});
        check_trace_answer(moment, run, world,
                           why::VotesFor{node, static_cast<NodeId>((node + 1) % world.node_count())});
    }
}

// --- Predicates ---

// Registers a statement about a step that the sentence's node took at the sentence's time.
void add_step(Registry& registry, std::string_view key, bool (*is_described)(const Phrase&, const Step&)) {
    registry.statement(key, [is_described](const Phrase& said, const Context& context) {
        return std::ranges::any_of(context.detail<Example>().events(), [&](const Event& event) {
            const auto* acted = event.as<Acted>();
            return acted != nullptr && event.node == context.subject.node &&
                   (!said.has("node") || said.node("node") == event.node) && is_described(said, *acted->step);
        });
    });
}

bool becomes(Role role, const Step& step) {
    return step.after().role == role && (step.before.role != role || step.timer_fired);
}

// Returns whether the earlier votes, the node's own and that of the step's message make a majority.
bool has_majority(const Step& step, raft::NodeSet earlier_votes) {
    earlier_votes.insert(step.node);
    if (step.message) earlier_votes.insert(step.message->from);
    return step.before.configuration.quorum(earlier_votes).is_reached();
}

void add_events(Registry& registry) {
    add_step(registry, "trace.becomes_leader",
             [](const Phrase&, const Step& step) { return becomes(Role::Leader, step); });
    add_step(registry, "trace.is_in_term",
             [](const Phrase& said, const Step& step) { return step.after().current_term == said.number("term"); });
    registry.statement("trace.goes_down", [](const Phrase& said, const Context& context) {
        return std::ranges::any_of(context.detail<Example>().events(), [&](const Event& event) {
            const auto* applied = event.as<Applied>();
            return applied != nullptr && event.node == said.node("node") &&
                   std::holds_alternative<sim::Kill>(applied->input);
        });
    });
    registry.general_texts({"trace.first_report.means"});
    add_step(registry, "trace.adds_learner", [](const Phrase& said, const Step& step) {
        return learners_of(step.after()).contains(said.node("peer")) &&
               said.text("op") == app::command_text(raft::command_of(step.after().configuration));
    });
    add_step(registry, "trace.why.disregard_candidates.held", [](const Phrase&, const Step& step) {
        // With lease reads, a node also remembers a leader that it no longer follows.
        return step.before.role == Role::Leader || step.before.leader != raft::kNobody ||
               step.before.options.extensions.contains(raft::Rule::ReadByLease);
    });
    add_step(registry, "trace.why.lead_with_majority.held", [](const Phrase&, const Step& step) {
        return becomes(Role::Leader, step) && has_majority(step, step.before.votes_granted);
    });
    add_step(registry, "trace.why.stand_only_with_pre_votes.failed", [](const Phrase&, const Step& step) {
        return step.timer_fired && step.after().current_term == step.before.current_term &&
               step.after().pre_votes.granted.contains(step.node);
    });
    add_step(registry, "trace.why.stand_only_with_pre_votes.held", [](const Phrase&, const Step& step) {
        return step.after().current_term > step.before.current_term &&
               has_majority(step, step.before.pre_votes.granted);
    });
    add_step(registry, "trace.why.step_down_unheard.held", [](const Phrase&, const Step& step) {
        return step.before.role == Role::Leader && !has_majority(step, step.before.recently_active);
    });
    add_step(registry, "trace.why.vote_only_in_current_term.failed", [](const Phrase&, const Step& step) {
        return step.message && step.message->term < step.before.current_term;
    });
}

// Returns whether all the nodes are down, and the trace reports at least one as silent rather than killed.
// To the rest of the cluster, a node that is known to be stopped is silent too.
bool are_silent(raft::NodeSet nodes, const sim::World& world) {
    bool has_silent_node = false;
    for (const sim::Server& server : world.servers) {
        if (!nodes.contains(server.node.id)) continue;
        if (server.up) return false;
        has_silent_node |= falls_silent_when_killed(server.node.id);
    }
    return has_silent_node;
}

// The reason is "not reported", or a text of the rule by which the voter refused.
bool has_refused(NodeId voter, const Phrase& said, const Example& example) {
    const std::string& reason = said.phrase("reason").key;
    return std::ranges::any_of(example.events(), [&](const Event& event) {
        const bool refuses = event.is(NodeEventKind::RefusesVote) || event.is(NodeEventKind::RefusesPreVote) ||
                             event.is(NodeEventKind::DisregardsCandidate);
        if (!refuses || event.node != voter) return false;
        const raft::NodeEvent& refusal = event.as<Acted>()->event;
        return refusal.peer == said.node("node") &&
               (reason == "why.not_told" || reason.find(raft::info(refusal.reason.rule).id) != std::string::npos);
    });
}

void add_answers(Registry& registry) {
    registry.statements(
        {"trace.answer.stopped", "trace.because.stopped"},
        [](const Phrase& said, const Context& context) { return are_silent(said.nodes("nodes"), context.world); });
    registry.statements({"trace.answer.leader_stopped", "trace.because.leader_stopped"}, [](const Phrase& said,
                                                                                            const Context& context) {
        return are_silent({said.node("node")}, context.world) &&
               context.detail<Example>().acts(NodeEventKind::BecomesLeader, [&](const Step& step) {
                   return step.node == said.node("node") && step.after().current_term == said.number("term");
               });
    });
    registry.statements({"trace.answer.refused", "trace.because.refused"},
                        [](const Phrase& said, const Context& context) {
                            const raft::NodeSet voters = said.nodes("nodes");
                            for (NodeId voter = 0; voter < raft::kMaxNodes; ++voter) {
                                if (voters.contains(voter) && !has_refused(voter, said, context.detail<Example>()))
                                    return false;
                            }
                            return !voters.empty();
                        });
}

const Registration kTraces([](Registry& registry) {
    add_events(registry);
    add_answers(registry);
    registry.statement("trace.silent", [](const Phrase&, const Context& context) {
        return are_silent({context.subject.node}, context.world);
    });
    registry.source("imported trace", check_trace);
});

} // namespace
} // namespace app_tests::statements
