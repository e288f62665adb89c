// Questions with a few possible answers, of which the engine knows the right one.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "raft/history/decision.h"
#include "raft/lesson/task.h"
#include "raft/practice/possibility.h"

namespace practice::inline abi {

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
        Length,   // of its log afterwards
        // In the following, `node` leads and `message` is an AppendEntriesReply. Commit may be about a reply too.
        Retry,        // whether it sends another AppendEntries: "yes" or "no"
        RetryIndex,   // the prevLogIndex of that AppendEntries
        RetryTerm,    // its prevLogTerm
        RetryEntries, // its number of entries
        Read,         // whether it answers the waiting read: "yes" or "no"
        Quorum,       // whether it commits its newest configuration: "yes" or "no"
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
    raft::Node after = {};
    std::optional<raft::AppendEntries> retry = {}; // what a leader sends after a rejection
    // A run that shows the answer. It opens just before `message` arrives, and delivers no other message afterwards.
    std::optional<file::Scenario> scenario = {};

    std::string_view case_id = {};   // see question_cases.h; empty if the question has no case
    history::Decision decision = {}; // for a question about a message: what decides the answer

    bool is_about_message() const { return kind >= Kind::Vote; }
    bool is_about_reply() const { return std::holds_alternative<raft::AppendEntriesReply>(message.body); }
    bool is_about_rejection() const { return kind >= Kind::Retry && kind <= Kind::RetryEntries; }
};

// Returns the questions about each message in turn. The node takes each real step, whatever the student answers.
std::vector<Quiz> quizzes_of(const lesson::Decisions& decisions, raft::Node node);

// Generates the questions of a task that names no cases (see question_cases.h). The result is one question, except that
// QuestionKind::Reply gives up to three about the same message. Marking generates them again, so the same seed must
// give the same questions in every version.
std::vector<Quiz> generate_quizzes(lesson::QuestionKind kind, std::uint64_t seed);

// `safe` holds the entries that can no longer be lost. Logs may continue them with different entries. Returns a node
// whose next entry has the most copies, or nullopt if no log continues them.
std::optional<NodeId> holder_of_next_entry(const Logs& logs, const Terms& safe);

// For a question about logs, returns the run that shows its answer, if there is one.
std::optional<PlayedRun> run_of(const Quiz& quiz);

} // namespace practice::inline abi
