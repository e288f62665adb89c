// A task: a step of a lesson in which the student acts, and the engine marks the result. raft/practice plays it.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "raft/lesson/condition.h"
#include "raft/lesson/texts.h"

namespace lesson::inline abi {

// The student chooses what happens next in the step's world, which is in manual mode, until a goal holds.
struct Challenge {
    struct Goal {
        Condition condition;
        Texts text;
        friend bool operator==(const Goal&, const Goal&) = default;
    };
    // The last one solves the challenge; the others are milestones on the way. If empty, any violation solves it.
    std::vector<Goal> goals;

    // Delivering and losing messages, and a leader's heartbeats, are always allowed.
    struct Moves {
        bool timeouts = false;
        bool writes = false;
        bool duplicates = false;
        bool crashes = false;
        bool restarts = false;
        bool changes = false; // membership changes
        friend bool operator==(const Moves&, const Moves&) = default;
    };
    Moves moves;
    std::size_t par = 1; // the number of moves of a short solution; losing a message is free
    // If not empty, the world's mistake is hidden, and the student must also name it among these.
    std::vector<raft::Mistake> suspects;

    // A challenge without `goals` asks for a violation. These describe the steps towards it and the violation itself.
    // Neither affects a mark.
    std::vector<Goal> milestones = {};
    Texts violation = {};

    // A node in the picture of the goal.
    struct GoalNode {
        raft::NodeId node = raft::kNobody; // kNobody: any node
        raft::Role role = raft::Role::Follower;
        std::optional<raft::Term> term = {};
        std::vector<raft::Term> log = {};
        std::optional<raft::Term> lacks = {}; // the term of an entry after `log` that the node has lost or never had
        friend bool operator==(const GoalNode&, const GoalNode&) = default;
    };
    std::vector<GoalNode> picture = {};

    // Before such a message is delivered, the student predicts what its receiver will do.
    struct Crux {
        MessagePattern message;
        std::optional<Condition> when = {}; // in the world before the delivery
        friend bool operator==(const Crux&, const Crux&) = default;
    };
    std::vector<Crux> cruxes = {};

    // If not empty, the student first marks the line of this pseudocode that has the world's mistake.
    std::vector<std::string> code = {};
    std::size_t wrong_line = 0; // from 1
    // Changing any one of these lines repairs the code as well, so they count as right answers too.
    std::vector<std::size_t> other_wrong_lines = {};

    bool is_wrong_line(std::size_t line) const {
        return line == wrong_line || std::ranges::count(other_wrong_lines, line) > 0;
    }

    const std::vector<Goal>& conditions() const { return goals.empty() ? milestones : goals; }

    friend bool operator==(const Challenge&, const Challenge&) = default;
};

// The keys of "moves" in a file.
inline constexpr std::array<std::pair<std::string_view, bool Challenge::Moves::*>, 6> kMoveKeys{
    {{"timeout", &Challenge::Moves::timeouts},
     {"write", &Challenge::Moves::writes},
     {"duplicate", &Challenge::Moves::duplicates},
     {"crash", &Challenge::Moves::crashes},
     {"restart", &Challenge::Moves::restarts},
     {"members", &Challenge::Moves::changes}}};

// The student is one node of the step's world, and decides what to do with each of these requests.
struct Decisions {
    raft::NodeId node = 0;
    std::vector<raft::Message> messages; // RequestVote or AppendEntries
    friend bool operator==(const Decisions&, const Decisions&) = default;
};

// A question that is generated from a seed, so that each student gets a different one.
enum class QuestionKind : std::uint8_t { Possible, Electable, Safe, Repair, Reply, Lead };

// In the order of QuestionKind. Files and translations use them.
inline constexpr std::array<std::string_view, 6> kQuestionKinds{"possible", "electable", "safe",
                                                                "repair",   "reply",     "lead"};

// One of the challenges that come with the program.
struct ShippedTask {
    std::string id;
    friend bool operator==(const ShippedTask&, const ShippedTask&) = default;
};

struct Task {
    std::variant<Challenge, Decisions, QuestionKind, ShippedTask> what;
    Texts title = {};
    Texts hint = {};          // names the idea
    Texts why = {};           // shown when the task is solved
    std::string section = {}; // of the paper, such as "§5.2"
    // For a QuestionKind: the ids of the cases to ask, in order. If it is empty, the seed also chooses the case.
    std::vector<std::string> cases = {};

    friend bool operator==(const Task&, const Task&) = default;
};

// Calls `visit(path, texts)` for every text that the task has.
template <class Visitor>
void for_each_text_of(const Task& task, const Visitor& visit) {
    if (!task.title.empty()) visit("task.title", task.title);
    if (!task.hint.empty()) visit("task.hint", task.hint);
    if (!task.why.empty()) visit("task.why", task.why);
    const auto* challenge = std::get_if<Challenge>(&task.what);
    if (challenge == nullptr) return;
    std::size_t index = 0;
    const auto visit_goal = [&](const Texts& text) { visit("task.goals[" + std::to_string(index++) + "].text", text); };
    for (const Challenge::Goal& goal : challenge->conditions())
        visit_goal(goal.text);
    if (!challenge->violation.empty()) visit_goal(challenge->violation);
}

} // namespace lesson::inline abi
