// Explains why something has not happened: the question, and the state of each condition.
#pragma once

#include <string>
#include <vector>

#include "app/text/condition_text.h"
#include "raft/why/answers/outlook.h"
#include "raft/why/what_if/what_if.h"
#include "render/catalog.h"

namespace app {

struct Answer {
    std::string title;   // the question, or the statement that it has happened
    std::string details; // More details about the subject; may be empty or have several lines.
    bool is_true = false;
    std::vector<ConditionText> conditions;
    // For the first condition that needs a number of nodes: which nodes fulfil it, how many are needed, and out of
    // which members. `needed` is 0 if there is no such condition.
    raft::NodeSet satisfying_nodes;
    int needed = 0;
    raft::NodeSet members;
    std::string majority_name; // such as "majority of the new members"
};

// "Why is SET 3 not committed?"
std::string question_text(const why::Claim& claim, const sim::World& world, const render::Catalog& catalog);

// Requires that the claim's subject exists in this world. `outlook` is what happens without further inputs, if that is
// known.
Answer answer_to(const why::Claim& claim, const sim::World& world, const std::optional<why::Outlook>& outlook,
                 const render::Catalog& catalog);

// The result of one alternative that was tried.
struct FindingText {
    std::string title;  // "Heal at 1.022 s: committed at 1.045 s"
    std::string detail; // may be empty
};
FindingText finding_text(const why::Finding& finding, const why::Claim& claim, const sim::InputSequence& sequence,
                         int nodes, const render::Catalog& catalog);

} // namespace app
