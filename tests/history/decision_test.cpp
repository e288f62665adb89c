// The reason of a decision is tested by experiment: a step is replayed with conditions met that had failed.
#include "raft/history/decision.h"

#include <gtest/gtest.h>

#include <map>

#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace decision_tests {
namespace {

using raft::NodeEventKind;
using raft::Rule;

// A node, and the message that it is about to handle.
struct Situation {
    raft::Node node;
    raft::Message message;
    raft::Index index = 0; // of the entry that a leader does not commit

    // Returns the decision about this kind of refusal, or nullopt if the node does not refuse.
    std::optional<history::Decision> refusal(NodeEventKind kind) const {
        raft::Node copy = node;
        raft::Effects effects(raft::TraceLevel::Judgements);
        raft::step(copy, raft::Received{message}, effects);
        const auto event = std::ranges::find(effects.events, kind, &raft::NodeEvent::kind);
        if (event == effects.events.end() || (index != 0 && copy.commit_index >= index)) return std::nullopt;
        return history::decision_of(*event, effects.judgements);
    }

    Situation with_condition_met(Rule rule) const {
        Situation met = *this;
        switch (rule) {
            case Rule::VoteOnlyInCurrentTerm:
            case Rule::AppendOnlyFromCurrentTerm: met.message.term = std::max(message.term, node.current_term); break;
            case Rule::VoteOncePerTerm: met.node.voted_for = raft::kNobody; break;
            case Rule::VoteOnlyIfUpToDate:
                met.message.body = raft::RequestVote{node.log.last_index(), node.log.last_term()};
                break;
            case Rule::AppendOnlyIfPreviousMatches: met.message.body = raft::AppendEntries{}; break;
            case Rule::CommitOnlyOnMajority:
                for (raft::NodeId other = 0; other < node.options.nodes; ++other) {
                    if (other != message.from) met.node.match_index[other] = index;
                }
                break;
            default: met.node.current_term = met.message.term = node.log.term_at(index);
        }
        return met;
    }
};

struct Refusal {
    NodeEventKind kind;
    Situation situation;
};

// Collects the steps in which a correct node refuses a vote, rejects entries or does not commit.
class RefusalCollector final : public sim::StepObserver {
  public:
    std::vector<Refusal> refusals;

    void on_step(const sim::World& world, const sim::StepReport& report) override {
        const raft::Node& after = world.servers[report.node].node;
        const auto before = nodes_.find(report.node);
        const auto* received = std::get_if<raft::Received>(&report.event);
        for (const raft::NodeEvent& event : report.effects.events) {
            const bool is_about_commit = event.kind == NodeEventKind::KeepsUncommitted;
            const bool refuses =
                event.kind == NodeEventKind::RefusesVote || event.kind == NodeEventKind::RejectsEntries;
            if (received == nullptr || before == nodes_.end() || (!refuses && !is_about_commit)) continue;
            if (is_about_commit && event.index > before->second.log.last_index())
                continue; // the step appends the entry
            Situation situation{before->second, received->message, is_about_commit ? event.index : 0};
            situation.node.options.extensions = {};
            if (situation.refusal(event.kind)) refusals.push_back({event.kind, std::move(situation)});
        }
        nodes_.insert_or_assign(report.node, after);
    }

  private:
    std::map<raft::NodeId, raft::Node> nodes_; // after their latest steps
};

const std::vector<Refusal>& refusals_in_random_runs() {
    static const std::vector<Refusal> kRefusals = [] {
        std::vector<Refusal> all;
        for (std::uint64_t seed = 1; seed <= tests::run_count(150, 600); ++seed) {
            const sim::testing::VariedRun run = sim::testing::run_without_mistakes(seed);
            if (!run.config.options.is_correct_raft()) continue;
            RefusalCollector collector;
            const auto ignore_event = [](const sim::World&, const sim::TraceEvent&) {};
            sim::Cursor(run.config)
                .play(sim::InputSequence(run.inputs), run.moment, sim::Listener(ignore_event).with(collector));
            all.insert(all.end(), collector.refusals.begin(), collector.refusals.end());
        }
        return all;
    }();
    return kRefusals;
}

TEST(Decisions, without_the_named_obstacle_the_outcome_changes_or_the_next_one_is_named) {
    raft::RuleSet named_rules;
    for (const auto& [kind, situation] : refusals_in_random_runs()) {
        const Rule named = situation.refusal(kind).value().rule();
        named_rules.insert(named);
        const auto next = situation.with_condition_met(named).refusal(kind);
        ASSERT_TRUE(!next || next->rule() != named) << raft::info(named).id;
    }
    EXPECT_EQ(named_rules, (raft::RuleSet{Rule::VoteOnlyInCurrentTerm, Rule::VoteOncePerTerm, Rule::VoteOnlyIfUpToDate,
                                          Rule::AppendOnlyFromCurrentTerm, Rule::AppendOnlyIfPreviousMatches,
                                          Rule::CommitOnlyOnMajority, Rule::CommitOnlyCurrentTerm}));
}

TEST(Decisions, name_the_obstacle_that_a_new_election_or_more_copies_would_not_remove) {
    std::map<Rule, int> hidden; // how often the node has stopped at another condition
    for (const auto& [kind, situation] : refusals_in_random_runs()) {
        if (kind == NodeEventKind::RejectsEntries) continue;
        const Situation later =
            kind == NodeEventKind::RefusesVote
                ? situation.with_condition_met(Rule::VoteOnlyInCurrentTerm).with_condition_met(Rule::VoteOncePerTerm)
                : situation.with_condition_met(Rule::CommitOnlyOnMajority);
        const history::Decision decision = situation.refusal(kind).value();
        const auto remaining = later.refusal(kind);
        ASSERT_EQ(decision.rule(), (remaining ? *remaining : decision).event.reason.rule);
        if (decision.rule() != decision.event.reason.rule) ++hidden[decision.rule()];
    }
    EXPECT_GT(hidden[Rule::VoteOnlyIfUpToDate], 0);
    EXPECT_GT(hidden[Rule::CommitOnlyCurrentTerm], 0);
}

} // namespace
} // namespace decision_tests
