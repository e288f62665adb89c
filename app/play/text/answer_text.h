// The sentences that answer "why not?", and those that say why an input had no effect.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "raft/sim/target.h"
#include "raft/sim/world.h"
#include "raft/why/answers/idle_input.h"
#include "raft/why/answers/statement.h"
#include "render/scene/catalog.h"

namespace app {

struct ReasonText {
    std::string text;                  // a whole sentence
    std::optional<sim::Target> target; // the item that gets the sentence's number on the stage
};

// Returns one sentence for each statement, except that those which differ only in their nodes are joined. The outcome
// is worded in why_not_text.h.
std::vector<ReasonText> reason_texts(std::span<const why::Statement> statements, const sim::World& world,
                                     const render::Catalog& catalog);

// "Because D timed out first and has won term 1." The statement is the first of why::present_reasons().
std::string because_text(const why::Statement& statement, const sim::World& world, const render::Catalog& catalog);

// "This has no effect, because D is not a member."
std::string idle_input_text(const why::IdleInput& input, const render::Catalog& catalog);

// Returns the key of the name of a group of which a majority is needed, such as "new members".
std::string_view quorum_group_key(raft::Quorum::Group group);

} // namespace app
