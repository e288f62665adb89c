// Questions with a few possible answers, of which the engine knows the right one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/lesson/task.h"
#include "raft/practice/possibility.h"

namespace practice {

struct Quiz {
    enum class Kind : std::uint8_t {
        // About `logs`.
        Possible,  // "yes" or "no"
        Electable, // a set of nodes, such as "ACD"
        Safe,      // the number of safe entries
        Repair,    // the number of entries that `follower` keeps under `leader`
        // About what `node` does with `message`.
        Vote,     // "yes" or "no"
        Accept,   // "yes" or "no"
        Truncate, // the first index that it removes, or "0"
        Commit,   // its commit index afterwards
    };

    Kind kind = Kind::Possible;
    std::vector<std::string> choices = {}; // for Electable, the answer joins any number of them in this order
    std::string correct = {};

    Logs logs = {};
    NodeId leader = 0;
    NodeId follower = 0;
    Possibility possibility = {}; // for Possible

    raft::Node node = {}; // before the message
    raft::Message message = {};
    raft::Judgement reason = {};

    bool is_about_message() const { return kind >= Kind::Vote; }
};

// Returns the questions about each message in turn. The node takes each real step, whatever the student answers.
std::vector<Quiz> quizzes_of(const lesson::Decisions& decisions, raft::Node node);

// Returns one question that needs thought or, for Reply, those about one message. Marking derives them again from the
// seed, so the same seed must give the same questions in every version.
std::vector<Quiz> generate_quizzes(lesson::QuestionKind kind, std::uint64_t seed);

} // namespace practice
