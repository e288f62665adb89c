// Explains why something has not happened: the question, and the state of each condition.
#pragma once

#include <string>
#include <vector>

#include "app/text/condition_text.h"
#include "raft/why/outlook.h"
#include "raft/why/what_if.h"
#include "render/text.h"

namespace app {

struct Answer {
    std::string title; // the question, or the statement that it has happened
    std::string about; // more details about the subject; may be empty, or have several lines
    bool so = false;
    std::vector<ConditionText> conditions;
    // For the first condition that needs a number of nodes: which nodes fulfil it, how many are needed, and of which.
    // `needed` is 0 if there is no such condition.
    raft::NodeSet have;
    int needed = 0;
    raft::NodeSet members;
    std::string majority; // what so many are called: "majority of the new members"
};

// "Why is SET 3 not committed?"
std::string question_text(const why::Claim& claim, const sim::World& world, const render::Words& words);

// Requires that the claim's subject exists in this world. `outlook`: what comes by itself, if that is known.
Answer answer_to(const why::Claim& claim, const sim::World& world, const std::optional<why::Outlook>& outlook,
                 const render::Words& words);

// The result of a future that was tried.
struct FindingText {
    std::string title;  // "Heal at 1.022 s: committed at 1.045 s"
    std::string detail; // may be empty
};
FindingText finding_text(const why::Finding& finding, const why::Claim& claim, const sim::Line& line, int nodes,
                         const render::Words& words);

} // namespace app
