// The texts of a challenge: its moves, what decided each of them, and dead ends. They may contain **bold** words.
#pragma once

#include <string>

#include "raft/history/decision.h"
#include "raft/practice/dead_end.h"
#include "render/scene/catalog.h"

namespace app {

// "C gets A’s RequestVote". `attempt` is the state before the move. No two of its moves have the same text.
std::string move_text(const practice::PlayerMove& move, const practice::Attempt& attempt,
                      const render::Catalog& catalog);

// The fields that move_text leaves out: "term 5 · last entry 2 of term 3".
std::string message_fields_text(const raft::Message& message, const render::Catalog& catalog);

// "follower · term 5 · voted for E · commitIndex 0".
std::string node_state_text(const sim::Server& server, const render::Catalog& catalog);

struct MoveReason {
    std::string what;         // a sentence without the reason
    std::string sentence;     // that sentence with the reason
    std::string rule = {};    // may be empty
    bool is_flawed = false;   // a missing rule or a mistake has acted
    std::string mistake = {}; // what the mistaken code does, unless the sentence already shows that
};

// Explains the move at the time `at`. `steps` are the steps that nodes took because of that move.
MoveReason move_reason(const history::History& history, sim::Time at, std::span<const history::JudgedStep> steps,
                       const render::Catalog& catalog);

std::string dead_end_text(const practice::DeadEnd& dead_end, const render::Catalog& catalog);

} // namespace app
