// Random sequences of messages, timeouts, requests and crashes. With all rules enabled, the nodes never contradict each
// other. With disabled rules they may, but there is never undefined behavior.
#include <random>

#include "raft/core/membership.h"
#include "tests/core/cluster.h"
#include "tests/core/node_setup.h"
#include "tests/sweep.h"

namespace raft::testing {
namespace {

class RandomCluster {
  public:
    RandomCluster(std::uint64_t seed, RuleSet disabled_rules)
        : random_(seed),
          cluster_(1 + static_cast<int>(random_below(kMaxNodes)),
                   random_below(2) == 0 ? Replicate::Heartbeat : Replicate::AtOnce, disabled_rules, extensions_of(seed),
                   static_cast<std::uint32_t>(random_below(4) * random_below(4))),
          changes_members_(disabled_rules.has_any(kMembershipGuards)) {
        cluster_.out.set_trace_level(random_below(2) == 0 ? TraceLevel::Facts : TraceLevel::Off);
        for (NodeId id = 0; id < cluster_.size(); ++id)
            node(id).options.snapshot_parts = 1 + static_cast<std::uint32_t>(seed % 4);
    }

    void run(int steps) {
        for (int i = 0; i < steps && !::testing::Test::HasFatalFailure(); ++i)
            random_action();
    }

    const Cluster& cluster() const { return cluster_; }
    Node& node(NodeId id) { return cluster_.node(id); }

  private:
    // Consecutive seeds cycle through all combinations.
    static RuleSet extensions_of(std::uint64_t seed) {
        RuleSet extensions;
        for (const RuleInfo& info : kExtensions) {
            if (seed % 2 == 1) extensions.insert(info.rule);
            seed /= 2;
        }
        return extensions;
    }

    std::uint64_t random_below(std::uint64_t limit) { return random_() % limit; }
    NodeId any_node() { return static_cast<NodeId>(random_below(static_cast<std::uint64_t>(cluster_.size()))); }

    // Mostly delivers messages, in any order; some are lost and some duplicated.
    void random_action() {
        const std::uint64_t roll = random_below(100);
        if (cluster_.in_flight.size() > 200) cluster_.in_flight.resize(100);
        if (roll < 70 && !cluster_.in_flight.empty()) {
            const Message message = cluster_.pop_message(random_below(cluster_.in_flight.size()));
            if (random_below(10) == 0) return;
            if (random_below(10) == 0) cluster_.in_flight.push_back(message);
            return cluster_.receive(message, random_below(2) == 0);
        }
        if (roll < 79) return fire(any_node());
        if (roll < 80) {
            const NodeId leader = any_node(); // compilers may evaluate two arguments in any order
            return cluster_.transfer_leadership(leader, any_node());
        }
        if (roll < 96) return request();
        if (roll < 98) return cluster_.take_snapshot(any_node());
        if (roll < 99 && changes_members_) return change_members();
        cluster_.crash(any_node());
    }

    void request() {
        const auto client = static_cast<ClientId>(1 + random_below(3));
        if (random_below(3) != 0) ++requests_[client];
        const auto op = static_cast<Op>(random_below(3));
        cluster_.request(any_node(), client, std::max<RequestNumber>(1, requests_[client]),
                         {op, static_cast<std::int64_t>(random_below(10))});
    }

    // Nodes that are not members have no timer.
    void fire(NodeId id) {
        if (node(id).role == Role::Leader || can_campaign(node(id))) cluster_.fire(id);
    }

    void change_members() {
        NodeSet members;
        members.insert(any_node());
        for (NodeId node = 0; node < cluster_.size(); ++node) {
            if (random_below(3) != 0) members.insert(node);
        }
        cluster_.change_members(any_node(), members, random_below(2) == 0);
    }

    std::mt19937_64 random_; // the same sequence on every platform, which the standard distributions do not guarantee
    Cluster cluster_;
    std::array<RequestNumber, 4> requests_{};
    bool changes_members_; // true if a membership rule is disabled
};

RuleSet all_rules() {
    RuleSet all;
    for (const RuleInfo& rule : kSwitchableRules)
        all.insert(rule.rule);
    return all;
}

// Expects every two nodes to have the same entries as far as both have applied them.
void expect_agreement(RandomCluster& simulation) {
    for (NodeId a = 0; a < simulation.cluster().size(); ++a) {
        for (NodeId b = 0; b < a; ++b) {
            const Index common_length = std::min(simulation.node(a).last_applied, simulation.node(b).last_applied);
            const auto entries_a = simulation.node(a).log.entries().first(common_length);
            const auto entries_b = simulation.node(b).log.entries().first(common_length);
            ASSERT_TRUE(std::ranges::equal(entries_a, entries_b)) << name_of(a) << " and " << name_of(b);
        }
    }
}

TEST(RandomCluster, nodes_agree_with_is_correct_raft) {
    for (std::uint64_t seed = 0; seed < tests::run_count(60, 300); ++seed) {
        SCOPED_TRACE(seed);
        RandomCluster simulation(seed, {});
        for (int i = 0; i < 20; ++i) {
            simulation.run(100);
            expect_agreement(simulation);
            if (HasFatalFailure()) return;
        }
    }
}

class RandomClusterWithoutRule : public ::testing::TestWithParam<RuleInfo> {};

TEST_P(RandomClusterWithoutRule, one_disabled_rule_causes_no_undefined_behavior) {
    RuleSet disabled;
    disabled.insert(GetParam().rule);
    for (std::uint64_t seed = 0; seed < tests::run_count(4, 40); ++seed) {
        SCOPED_TRACE(seed);
        RandomCluster(seed, disabled).run(2000);
        if (HasFatalFailure()) return;
    }
}

INSTANTIATE_TEST_SUITE_P(Rules, RandomClusterWithoutRule, ::testing::ValuesIn(kSwitchableRules),
                         [](const auto& test) { return std::string(test.param.id); });

TEST(RandomCluster, disabling_all_rules_causes_no_undefined_behavior) {
    for (std::uint64_t seed = 0; seed < tests::run_count(10, 40); ++seed)
        RandomCluster(seed, all_rules()).run(2000);
}

TEST(RandomCluster, disabling_random_rules_causes_no_undefined_behavior) {
    std::mt19937_64 random(1);
    for (std::uint64_t seed = 0; seed < tests::run_count(60, 300); ++seed) {
        RuleSet disabled;
        for (const RuleInfo& rule : kSwitchableRules) {
            if (random() % 4 == 0) disabled.insert(rule.rule);
        }
        SCOPED_TRACE(disabled.bits());
        RandomCluster(seed, disabled).run(1000);
        if (HasFatalFailure()) return;
    }
}

TEST(RandomCluster, every_rule_both_holds_and_fails) {
    RuleSet held;
    RuleSet failed;
    for (std::uint64_t seed = 0; seed < 20; ++seed) {
        RandomCluster simulation(seed, {});
        simulation.run(3000);
        held.insert_all(simulation.cluster().out.seen_held);
        failed.insert_all(simulation.cluster().out.seen_failed);
    }
    for (const RuleInfo& rule : kFigure2Rules) {
        EXPECT_TRUE(held.contains(rule.rule)) << rule.id;
        EXPECT_TRUE(failed.contains(rule.rule)) << rule.id;
    }
}

} // namespace
} // namespace raft::testing
