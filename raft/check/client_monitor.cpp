#include "raft/check/client_monitor.h"

#include <algorithm>
#include <set>

#include "raft/sim/logs.h"

namespace check::inline abi {
namespace {

// This limits the memory of a run in which few requests are answered.
constexpr std::size_t kSearchedRequests = 5 * ClientMonitor::kSearchedAnswers;

// A run may begin with entries on its disks, so the register may start with the value after any prefix of those logs.
SearchResult search_any_order(std::span<const Operation> operations, const sim::Config& config) {
    std::set<std::int64_t> initial_values{0};
    for (const raft::Disk& disk : config.disks) {
        raft::StateMachine machine;
        for (const raft::Entry& entry : disk.log.entries()) {
            raft::apply(machine, entry);
            initial_values.insert(machine.value);
        }
    }
    for (const std::int64_t value : initial_values) {
        if (const auto result = search_order(operations, value); result != SearchResult::Impossible) return result;
    }
    return SearchResult::Impossible;
}

} // namespace

ClientMonitor::Client& ClientMonitor::client(raft::ClientId id) {
    const auto it = std::ranges::lower_bound(clients_, id, {}, &Client::id);
    if (it != clients_.end() && it->id == id) return *it;
    return *clients_.insert(it, {.id = id});
}

void ClientMonitor::apply_committed(const sim::World& world) {
    if (world.committed.index <= values_.last_index()) return;
    const raft::Log* log = sim::Commitments(world).log();
    for (raft::Index index = values_.last_index() + 1; log != nullptr && index <= world.committed.index; ++index) {
        const raft::Entry& entry = log->at(index);
        const bool has_failed = entry.client != 0 && entry.request == client(entry.client).failed;
        if (!has_failed) {
            const raft::Applied applied = raft::apply(machine_, entry);
            if (applied.took_effect && entry.client != 0) client(entry.client).applied_at = index;
        }
        values_.append({.command = {raft::Op::Set, machine_.value}});
    }
}

// Returns the index of the committed log at which the answered request takes effect, or nullopt if none fits.
std::optional<raft::Index> ClientMonitor::position_of(const sim::ClientEvent& answer) {
    const Client& asking = client(answer.client);
    if (answer.command.op != raft::Op::Get) {
        const raft::ClientSession* session = raft::find_session(machine_, answer.client);
        const bool fits = session != nullptr && session->request == answer.request && session->result == answer.result;
        const bool follows_earlier_answers = asking.applied_at > asking.earliest;
        if (!fits || !follows_earlier_answers) return std::nullopt;
        return asking.applied_at;
    }
    for (raft::Index index = asking.earliest; index <= values_.last_index(); ++index) {
        const std::int64_t value = index == 0 ? 0 : values_.at(index).command.number;
        if (value == answer.result) return index;
    }
    return std::nullopt;
}

void ClientMonitor::record(const sim::World& world, const sim::ClientEvent& event) {
    const bool is_too_long_to_search = answer_count_ >= kSearchedAnswers || request_count_ >= kSearchedRequests;
    if (wrong_answer_ || is_too_long_to_search) history_.reset();
    if (!history_) return;
    // Copies of the monitor share the history until one of them adds to it.
    if (history_.use_count() > 1) history_ = std::make_shared<ClientHistory>(*history_);
    history_->observe({.at = world.now, .number = world.events, .payload = event});
}

bool ClientMonitor::observe(const sim::World& world, const sim::ClientEvent& event) {
    using Kind = sim::ClientEvent::Kind;
    record(world, event);
    if (event.kind == Kind::Asks) {
        ++request_count_;
        client(event.client).earliest = answered_up_to_;
    } else if (event.kind == Kind::Failed) {
        client(event.client).failed = event.request;
        const raft::ClientSession* session = raft::find_session(machine_, event.client);
        if (session == nullptr || session->request != event.request) return true;
        fits_log_order_ = false; // the failed request has taken effect, which the next search must explain
        linearizable_until_ = std::min(linearizable_until_, world.now - 1);
    }
    if (event.kind != Kind::Done) return true;
    ++answer_count_;
    apply_committed(world);
    const std::optional<raft::Index> position = position_of(event);
    answered_up_to_ = std::max(answered_up_to_, position.value_or(0));
    fits_log_order_ = fits_log_order_ && position.has_value();
    if (!fits_log_order_ && !wrong_answer_ && !has_given_up_) try_other_orders(world, event, position.has_value());
    return position.has_value();
}

// Judges the newest answer, after this or an earlier one did not fit the order of the log.
void ClientMonitor::try_other_orders(const sim::World& world, const sim::ClientEvent& answer, bool answer_fits_log) {
    const bool can_search = history_ != nullptr;
    bool is_wrong = !answer_fits_log; // without a search, the order of the log decides
    if (can_search) {
        const SearchResult result = search_any_order(history_->operations(), world.config);
        if (result == SearchResult::Found) {
            linearizable_until_ = sim::kNever;
            return;
        }
        has_given_up_ = result == SearchResult::GaveUp; // a longer history would be no easier
        is_wrong = result == SearchResult::Impossible;
    }
    linearizable_until_ = std::min(linearizable_until_, world.now - 1);
    if (is_wrong)
        wrong_answer_ = WrongAnswer{.answer = answer, .at = world.now, .event = world.events, .is_proved = can_search};
}

} // namespace check::inline abi
