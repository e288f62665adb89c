#include "raft/why/safety/clients_verdict.h"

#include <algorithm>

namespace why {
RAFTARIUM_ABI_BEGIN

ClientsVerdict judge_clients(const history::Operations& requests, const sim::Config&, sim::Time now) {
    ClientsVerdict verdict;
    for (const history::ClientOperations& client : requests.clients()) {
        const auto ended =
            std::ranges::upper_bound(client.all, now, {}, &history::Operation::ended) - client.all.begin();
        const auto unsuccessful = std::ranges::lower_bound(client.unsuccessful, ended) - client.unsuccessful.begin();
        verdict.answer_count += static_cast<std::size_t>(ended - unsuccessful);
    }
    if (const auto& wrong = requests.log_order().monitor().wrong_answer(); wrong && wrong->at <= now)
        verdict.first_inconsistent = {wrong->answer.client, wrong->answer.command, wrong->answer.result, wrong->at};
    return verdict;
}

RAFTARIUM_ABI_END
} // namespace why
