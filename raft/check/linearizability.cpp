#include "raft/check/linearizability.h"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <tuple>
#include <utility>

#include "raft/core/state_machine.h"

namespace check::inline abi {
namespace {

constexpr std::size_t kMaxStates = 200'000;
constexpr std::size_t kBits = 64;

// The operations that have taken effect, as bits, and the value of the register after them.
struct State {
    std::vector<std::uint64_t> applied;
    std::int64_t value = 0;

    friend bool operator<(const State& a, const State& b) {
        return std::tie(a.applied, a.value) < std::tie(b.applied, b.value);
    }
};

std::int64_t value_after(std::int64_t value, const raft::Command& command) {
    raft::StateMachine machine;
    machine.value = value;
    return raft::apply(machine, {.term = 0, .command = command, .client = 0, .request = 0}).result;
}

class Search {
  public:
    Search(std::span<const Operation> operations, std::int64_t initial) : operations_(operations) {
        for (const Operation& operation : operations)
            answered_count_ += operation.answered != kNotAnswered ? 1U : 0U;
        steps_.push_back({{std::vector<std::uint64_t>(operations.size() / kBits + 1), initial}, 0, 0, false});
    }

    // Depth-first search: applies the next operation that fits, or else goes back one step.
    SearchResult find_order() {
        while (!steps_.empty()) {
            if (steps_.back().answered == answered_count_) return SearchResult::Found;
            if (visited_.size() > kMaxStates) return SearchResult::GaveUp;
            if (auto next = next_step(steps_.back())) {
                if (visited_.insert(next->state).second) steps_.push_back(std::move(*next));
            } else {
                steps_.pop_back();
            }
        }
        return SearchResult::Impossible;
    }

  private:
    struct Step {
        State state;
        std::size_t answered = 0;       // number of answered operations that have taken effect
        std::size_t next_operation = 0; // index of the next operation to try after this state
        bool tried_answered = false;    // all answered operations were tried; now try the unanswered ones
    };

    bool is_applied(const State& state, std::size_t index) const {
        return (state.applied[index / kBits] >> (index % kBits) & 1U) != 0;
    }

    // The next operation must have been requested before this time: the earliest answer among operations that have not
    // taken effect yet.
    std::uint64_t request_deadline(const State& state) const {
        std::uint64_t deadline = kNotAnswered;
        for (std::size_t index = 0; index < operations_.size(); ++index) {
            if (operations_[index].requested >= deadline) break;
            if (!is_applied(state, index)) deadline = std::min(deadline, operations_[index].answered);
        }
        return deadline;
    }

    std::optional<Step> next_step(Step& step) const {
        const std::uint64_t deadline = request_deadline(step.state);
        while (true) {
            const bool exhausted =
                step.next_operation == operations_.size() || operations_[step.next_operation].requested >= deadline;
            if (exhausted && step.tried_answered) return std::nullopt;
            if (exhausted) {
                step.next_operation = 0;
                step.tried_answered = true;
                continue;
            }
            const std::size_t index = step.next_operation++;
            const Operation& operation = operations_[index];
            const bool answered = operation.answered != kNotAnswered;
            if (answered == step.tried_answered || is_applied(step.state, index)) continue;
            const std::int64_t value = value_after(step.state.value, operation.command);
            if (answered ? value != operation.result : value == step.state.value) continue;
            Step next{step.state, step.answered + (answered ? 1U : 0U), 0, false};
            next.state.applied[index / kBits] |= std::uint64_t{1} << (index % kBits);
            next.state.value = value;
            return next;
        }
    }

    std::span<const Operation> operations_;
    std::size_t answered_count_ = 0;
    std::vector<Step> steps_;
    std::set<State> visited_;
};

} // namespace

void ClientHistory::record(const sim::ClientEvent& event, std::uint64_t number) {
    using Kind = sim::ClientEvent::Kind;
    if (event.kind == Kind::Asks) {
        entries_.push_back({{event.client, event.request, event.command, number, kNotAnswered, 0}, false});
        return;
    }
    if (event.kind != Kind::Done && event.kind != Kind::Failed) return;
    const auto is_same_request = [&](const Entry& other) {
        return other.operation.client == event.client && other.operation.request == event.request;
    };
    const auto entry = std::find_if(entries_.rbegin(), entries_.rend(), is_same_request);
    if (entry == entries_.rend()) return; // the request was sent before this object received events
    if (event.kind == Kind::Failed) {
        entry->failed = true;
    } else {
        entry->operation.answered = number;
        entry->operation.result = event.result;
    }
}

std::vector<Operation> ClientHistory::operations() const {
    std::vector<Operation> operations;
    for (const Entry& entry : entries_) {
        if (!entry.failed) operations.push_back(entry.operation);
    }
    return operations;
}

SearchResult search_order(std::span<const Operation> operations, std::int64_t initial) {
    return Search(operations, initial).find_order();
}

} // namespace check::inline abi
