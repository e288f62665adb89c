// Statements of the members bar: who the members are, and what a change waits for.
#include "app/play/text/membership_text.h"
#include "tests/app/statements/panels/seen.h"

namespace app_tests::statements::panels {
namespace {

using sim::Server;

raft::Configuration named_configuration(const Seen& s) {
    return {s.said.nodes("nodes"), s.said.has("old") ? s.said.nodes("old") : raft::NodeSet()};
}

bool any_running_leader(const Seen& s, auto predicate) {
    return s.any_node([&](const Server& server) { return runs_as_leader(server) && predicate(server); });
}

bool is_changing(const Server& leader) {
    return !leader.node.target_members.empty() || members_by_log(leader).is_joint();
}

bool lags_as_learner(const Server& leader, raft::NodeId server) {
    return leader.node.target_members.contains(server) && !members_by_log(leader).contains(server) &&
           leader.node.match_index[server] < leader.node.commit_index;
}

// Some node uses the configuration, now or as of an earlier entry that a stopped node's commit may have fixed.
bool is_configuration_of_a_node(const Seen& s) {
    return s.any_node([&](const Server& server) {
        const raft::Configuration named = named_configuration(s);
        return server.node.configuration == named || members_by_log(server) == named ||
               members_by_log(server, s.world.committed.index) == named;
    });
}

bool waits_for_majority(const Seen& s) {
    return any_running_leader(s, [&](const Server& leader) {
        return members_by_log(leader) == named_configuration(s) &&
               leader.node.commit_index < leader.node.configuration_index;
    });
}

bool waits_for_reply(const Seen& s) {
    const raft::NodeId server = s.said.node("node");
    return any_running_leader(s, [&](const Server& leader) {
        return lags_as_learner(leader, server) && leader.node.silence.silent.contains(server);
    });
}

bool waits_for_catch_up(const Seen& s) {
    return any_running_leader(s, [&](const Server& leader) {
        const auto lags = [&](const Server& server) { return lags_as_learner(leader, server.node.id); };
        return s.said.nodes("nodes").without(s.nodes_that(lags)).empty();
    });
}

bool waits_for_commit(const Seen& s) {
    return any_running_leader(s, [&](const Server& leader) {
        const raft::Node& node = leader.node;
        return is_changing(leader) && s.says("term", node.current_term) &&
               (node.commit_index == 0 || sim::log_of(leader).at(node.commit_index).term != node.current_term);
    });
}

bool waits_for_transfer(const Seen& s) {
    return any_running_leader(
        s, [](const Server& leader) { return is_changing(leader) && raft::is_transferring(leader.node); });
}

void check_members_bar(Moment& moment) {
    check(moment, app::members_text(moment.world(), Moment::catalog()));
    check(moment, app::pending_change_text(moment.world(), Moment::catalog()));
}

const Registration kMembershipStatements([](Registry& registry) {
    add_predicates(registry, {{"members.current members.joint", is_configuration_of_a_node},
                              {"members.waits_for_majority members.waits_for_majorities", waits_for_majority},
                              {"members.waits_for_reply", waits_for_reply},
                              {"members.waits_for_catch_up", waits_for_catch_up},
                              {"members.waits_for_commit", waits_for_commit},
                              {"members.waits_for_transfer", waits_for_transfer},
                              {"members.waits_for_leader", [](const Seen& s) { return !s.any_node(runs_as_leader); }}});
    registry.labels({"members.cancel", "members.choose", "members.join", "members.start_joint_change"});
    registry.rare({"members.waits_for_leader", "members.waits_for_transfer"});
    registry.source("members bar", check_members_bar);
});

} // namespace
} // namespace app_tests::statements::panels
