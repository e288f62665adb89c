#include "raft/why/safety/wrong_answer.h"

#include <algorithm>
#include <cstddef>

namespace why::inline abi {
namespace {

using history::Operation;

// Sets `wrong.earlier` to the latest answer up to `until` that `accepts`, other than the wrong one.
template <class Predicate>
void find_earlier(const history::Operations& operations, sim::Time until, Predicate accepts, WrongAnswer& wrong) {
    wrong.earlier.reset();
    for (const history::ClientOperations& client : operations.clients()) {
        const auto after = std::ranges::upper_bound(client.all, until, {}, &Operation::ended);
        for (auto i = static_cast<std::size_t>(after - client.all.begin()); i-- > 0;) {
            const Operation& operation = client.all[i];
            const history::Answer answer{client.client, operation.command, operation.result, operation.ended};
            if (operation.state != sim::Client::State::Done || answer == wrong.answer || !accepts(answer)) continue;
            if (!wrong.earlier || answer.at > wrong.earlier->at) {
                wrong.earlier = answer;
                wrong.earlier_request = static_cast<raft::RequestNumber>(i + 1);
            }
            break;
        }
    }
}

sim::Time requested_at(const history::Operations& operations, const history::Answer& answer) {
    const history::SharedList<Operation>& all = operations.find(answer.client)->all;
    return std::ranges::lower_bound(all, answer.at, {}, &Operation::ended)->started;
}

bool is_write(const history::Answer& answer) {
    return answer.command.op != raft::Op::Get;
}

} // namespace

std::optional<WrongAnswer> first_wrong_answer(const history::History& history, sim::Time now) {
    const history::Operations& operations = history.operations();
    const std::optional<check::WrongAnswer>& found = operations.log_order().monitor().wrong_answer();
    if (!found || found->at > now) return std::nullopt;
    const history::Answer answer{found->answer.client, found->answer.command, found->answer.result, found->at};
    WrongAnswer wrong{.answer = answer, .is_proved = found->is_proved};
    find_earlier(operations, requested_at(operations, answer), is_write, wrong);
    wrong.is_stale_read = !is_write(answer) && wrong.earlier && wrong.earlier->result != answer.result;
    const auto any_answer = [](const history::Answer&) { return true; };
    if (!wrong.is_stale_read) find_earlier(operations, answer.at, any_answer, wrong);
    return wrong;
}

} // namespace why::inline abi
