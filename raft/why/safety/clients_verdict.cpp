#include "raft/why/safety/clients_verdict.h"

#include <algorithm>
#include <set>
#include <vector>

#include "raft/check/linearizability.h"
#include "raft/core/state_machine.h"

namespace why {
namespace {

using State = sim::Client::State;

// Calls `visit(client, i)` for each request sent up to `now`, where `i` is its index among the client's requests.
template <class Visitor>
void each_request(const history::Operations& requests, sim::Time now, Visitor visit) {
    for (const history::ClientOperations& client : requests.clients()) {
        for (std::size_t i = 0; i < client.all.size() && client.all[i].started <= now; ++i)
            visit(client, i);
    }
}

// In order: requests, an answer followed by the same client's next request, answers.
constexpr std::uint64_t kTicksPerMicrosecond = 3;

// Returns the operations as the clients knew them at `now`. Two events in the same microsecond count as concurrent,
// since either may have come first. The exception is a single client, which sends its next request after the answer.
std::vector<check::Operation> operations_until(const history::Operations& requests, sim::Time now) {
    std::vector<check::Operation> operations;
    each_request(requests, now, [&](const history::ClientOperations& client, std::size_t i) {
        const history::Operation& operation = client.all[i];
        const bool ended = operation.ended <= now;
        if (ended && operation.state == State::Failed) return; // No node ever accepted it.
        const bool answered = ended && operation.state == State::Done;
        const auto time = [](sim::Time t) { return kTicksPerMicrosecond * static_cast<std::uint64_t>(t); };
        const bool follows = i > 0 && client.all[i - 1].ended == operation.started;
        const bool is_followed = i + 1 < client.all.size() && client.all[i + 1].started == operation.ended;
        operations.push_back(
            {.client = client.client,
             .request = static_cast<raft::RequestNumber>(i + 1),
             .command = operation.command,
             .requested = time(operation.started) + (follows ? 1U : 0U),
             .answered = answered ? time(operation.ended) + (is_followed ? 1U : 2U) : check::kNotAnswered,
             .result = operation.result});
    });
    std::ranges::stable_sort(operations, {}, &check::Operation::requested);
    return operations;
}

std::size_t count_answers(const history::Operations& requests, sim::Time now) {
    std::size_t count = 0;
    for (const history::ClientOperations& client : requests.clients()) {
        const auto ended =
            std::ranges::upper_bound(client.all, now, {}, &history::Operation::ended) - client.all.begin();
        count += static_cast<std::size_t>(
            ended - (std::ranges::lower_bound(client.unsuccessful, ended) - client.unsuccessful.begin()));
    }
    return count;
}

// Returns the values that the register may hold before the first request, since a run may begin with entries on its
// disks. Those that are ever committed form a prefix of one log and precede all new entries.
std::set<std::int64_t> initial_values(const sim::Config& config) {
    std::set<std::int64_t> values{0};
    for (const raft::Disk& disk : config.disks) {
        raft::StateMachine machine;
        for (raft::Index index = 1; index <= disk.log.last_index(); ++index) {
            raft::apply(machine, disk.log.at(index));
            values.insert(machine.value);
        }
    }
    return values;
}

// Returns the first answer up to `now` after which a search finds no order.
std::optional<history::Answer> search_inconsistent(const history::Operations& requests, const sim::Config& config,
                                                   sim::Time now) {
    const std::set<std::int64_t> initial = initial_values(config);
    const sim::Time first_mismatch = requests.log_order().mismatches().front().at;
    const auto fits_until = [&](sim::Time time) {
        if (time < first_mismatch) return true;
        const std::vector<check::Operation> operations = operations_until(requests, time);
        return std::ranges::any_of(initial, [&](std::int64_t value) {
            return check::search_order(operations, value) == check::SearchResult::Found;
        });
    };
    if (fits_until(now)) return std::nullopt;
    std::vector<history::Answer> answers;
    for (const check::Operation& operation : operations_until(requests, now)) {
        if (operation.answered == check::kNotAnswered) continue;
        answers.push_back({operation.client, operation.command, operation.result,
                           static_cast<sim::Time>(operation.answered / kTicksPerMicrosecond)});
    }
    std::ranges::stable_sort(answers, {}, &history::Answer::at);
    // Adding answers never restores linearizability, so a binary search finds the first one that breaks it.
    const auto first = std::ranges::partition_point(answers, fits_until, &history::Answer::at);
    return first == answers.end() ? requests.log_order().mismatches().front() : *first;
}

} // namespace

ClientsVerdict judge_clients(const history::Operations& requests, const sim::Config& config, sim::Time now) {
    ClientsVerdict verdict{.answer_count = count_answers(requests, now)};
    const history::SharedList<history::Answer>& mismatches = requests.log_order().mismatches();
    if (mismatches.empty()) return verdict;
    const sim::Time searched_until = std::min(now, requests.searchable_until());
    verdict.first_inconsistent = search_inconsistent(requests, config, searched_until);
    const auto later = std::ranges::upper_bound(mismatches, searched_until, {}, &history::Answer::at);
    if (!verdict.first_inconsistent && later != mismatches.end() && later->at <= now)
        verdict.first_inconsistent = *later;
    return verdict;
}

} // namespace why
