// The operations that a history keeps must match the clients' events.
#include "raft/history/operations.h"

#include <map>

#include "raft/history/run.h"
#include "tests/sim/random_scenario.h"
#include "tests/sim/watched_world.h"

namespace sim::testing {
namespace {

using OperationMap = std::map<std::pair<raft::ClientId, Time>, history::Operation>; // by client and start time

// Builds the operations by playing the whole branch again.
OperationMap played_operations(const Config& config, const InputSequence& inputs, Time until) {
    OperationMap found;
    std::map<raft::ClientId, Time> newest;
    Cursor cursor(config);
    const auto listener = [&](const World&, const TraceEvent& event) {
        const auto* client = std::get_if<ClientEvent>(&event.payload);
        if (client == nullptr) return;
        if (client->kind == ClientEvent::Kind::Asks) newest[client->client] = event.at;
        history::Operation& operation = found[{client->client, newest[client->client]}];
        operation.started = newest[client->client];
        operation.command = client->command;
        if (client->kind < ClientEvent::Kind::Done) return;
        operation.ended = event.at;
        operation.result = client->result;
        operation.state = client->kind == ClientEvent::Kind::Done     ? Client::State::Done
                          : client->kind == ClientEvent::Kind::Failed ? Client::State::Failed
                                                                      : Client::State::Unknown;
    };
    cursor.play(inputs, until, listener);
    return found;
}

OperationMap recorded_operations(const history::History& history) {
    OperationMap found;
    for (const history::ClientOperations& client_operations : history.operations().clients()) {
        for (const history::Operation& operation : client_operations.all)
            found[{client_operations.client, operation.started}] = operation;
    }
    return found;
}

TEST(Operations, match_the_client_events_of_the_run) {
    for (std::uint64_t seed = 0; seed < 24; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        ASSERT_EQ(recorded_operations(run.history(0)),
                  played_operations(scenario.config, run.inputs(0), kScenarioLength))
            << seed;
    }
}

TEST(Operations, branch_has_the_inherited_operations_and_its_own) {
    for (std::uint64_t seed = 0; seed < 24; ++seed) {
        const RandomScenario scenario = random_scenario(seed);
        history::Run run(scenario.config, scenario.inputs);
        run.at(kScenarioLength);
        const history::BranchId other = run.fork({0, kScenarioLength / 2}, {{kScenarioLength * 2 / 3, Heal{}}});
        run.at({other, kScenarioLength});
        ASSERT_EQ(recorded_operations(run.history(other)),
                  played_operations(scenario.config, run.inputs(other), kScenarioLength))
            << seed;
    }
}

TEST(Operations, of_one_client_never_overlap) {
    const RandomScenario scenario = random_scenario(6);
    history::Run run(scenario.config, scenario.inputs);
    run.at(kScenarioLength);
    std::size_t count = 0;
    for (const history::ClientOperations& client_operations : run.history(0).operations().clients()) {
        for (std::size_t i = 1; i < client_operations.all.size(); ++i, ++count)
            ASSERT_GE(client_operations.all[i].started, client_operations.all[i - 1].ended);
    }
    EXPECT_GT(count, 20U) << "there is a steady load in it";
}

} // namespace
} // namespace sim::testing
