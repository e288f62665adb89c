// Finds the first answer that makes the clients' history non-linearizable, and the earlier answer that it contradicts.
#pragma once

#include <optional>

#include "raft/history/history.h"

namespace why::inline abi {

struct WrongAnswer {
    history::Answer answer;
    // For a stale read, the write that it missed. Otherwise the latest other answer, if there is one.
    std::optional<history::Answer> earlier;
    raft::RequestNumber earlier_request = 0;
    // The answer is to a read that was sent after `earlier`, a write, had been answered with another value.
    bool is_stale_read = false;
    bool is_proved = true; // see check::WrongAnswer
};

// Considers the answers up to and including `now`.
std::optional<WrongAnswer> first_wrong_answer(const history::History& history, sim::Time now);

} // namespace why::inline abi
