// Describes one condition of an answer to "why not?".
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "raft/why/answers/conditions.h"
#include "render/catalog.h"

namespace app {

struct ConditionText {
    why::Status status{};
    std::string title;
    std::string detail;               // may be empty
    std::string citation;             // "Leaders · §5.3"; may be empty
    std::vector<sim::Target> targets; // The objects that the condition refers to.
};

ConditionText text_of(const why::Condition& condition, const sim::World& world, const render::Catalog& catalog);

// Lists the nodes that do not fulfil a condition, and why: "C D E: link cut · B: stopped".
std::string hindrances_text(const why::Condition& condition, const render::Catalog& catalog);

// Returns the catalog key for the group of which a majority is needed, such as "new members".
std::string_view quorum_group_key(raft::Quorum::Group group);

// Returns the catalog key for a need. Tests check that every language has these keys. `suffix` is "met", "waits",
// "missing" or similar.
std::string need_key(why::Need need, std::string_view suffix);

} // namespace app
