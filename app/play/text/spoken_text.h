// Describes the pictures in sentences, for screen readers.
#pragma once

#include <string>

#include "app/play/text/why_not_text.h"
#include "raft/sim/world.h"
#include "render/catalog.h"
#include "render/scene.h"

namespace app {

// "Node B: role follower, term 2, value 7, … times out in 210 ms, log: SET 5, ADD 2". Empty if the target no longer
// exists.
std::string spoken_text(const render::Target& target, const sim::World& world, const render::Catalog& catalog);
// Like spoken_text(), but without the title before the colon.
std::string spoken_facts(const render::Target& target, const sim::World& world, const render::Catalog& catalog);

// Returns ", times out in 210 ms", or "" if the node's timer is not running.
std::string spoken_timer(const sim::Server& server, sim::Time now, const render::Catalog& catalog);

// The question or statement, and the state of each condition.
std::string spoken_text(const AnswerText& answer);

} // namespace app
