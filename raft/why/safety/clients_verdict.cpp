#include "raft/why/safety/clients_verdict.h"

#include <algorithm>

namespace why::inline abi {

ClientsVerdict judge_clients(const history::History& history, sim::Time now) {
    const history::Operations& requests = history.operations();
    ClientsVerdict verdict;
    for (const history::ClientOperations& client : requests.clients()) {
        const auto ended_count =
            std::ranges::upper_bound(client.all, now, {}, &history::Operation::ended) - client.all.begin();
        // `unsuccessful` holds sorted indexes into `all`, so the requests at indexes below `ended_count` have ended.
        const auto unsuccessful_count =
            std::ranges::lower_bound(client.unsuccessful, ended_count) - client.unsuccessful.begin();
        verdict.answer_count += static_cast<std::size_t>(ended_count - unsuccessful_count);
    }
    if (const auto& wrong = requests.log_order().monitor().wrong_answer(); wrong && wrong->at <= now)
        verdict.first_inconsistent = {wrong->answer.client, wrong->answer.command, wrong->answer.result, wrong->at};
    return verdict;
}

} // namespace why::inline abi
