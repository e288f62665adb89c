// Describes the pictures in sentences, for screen readers.
#pragma once

#include <span>
#include <string>

#include "app/play/text/why_not_text.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"
#include "render/scene/scene.h"

namespace app {

// "Node B: role follower, term 2, value 7, … times out in 210 ms, log: SET 5, ADD 2". Empty if the target no longer
// exists.
std::string spoken_text(const render::Target& target, const sim::World& world, const render::Catalog& catalog);
// Like spoken_text(), but without the title before the colon.
std::string spoken_facts(const render::Target& target, const sim::World& world, const render::Catalog& catalog);

// Returns ", times out in 210 ms", or "" if the node's timer is not running.
std::string spoken_timer(const sim::Server& server, sim::Time now, const render::Catalog& catalog);

// Adds a line to a screen's spoken text. When that text changes, the lines at its beginning that are still the same are
// not spoken again. An empty line is left out.
void append_spoken_line(std::string& text, std::string_view line);

// "Log of A and B: entries 1 to 3 from term 1, entry 4 from term 2." The terms begin at index 1.
std::string spoken_log(raft::NodeSet nodes, std::span<const raft::Term> terms, const render::Catalog& catalog);
// Describes the logs of these nodes, and equal ones only once. Empty if no node of the cluster has an entry.
std::string spoken_logs(const sim::World& world, raft::NodeSet nodes, bool with_commands,
                        const render::Catalog& catalog);

// "1: yes. 2: no." Each choice follows the digit that selects it.
std::string spoken_choices(std::span<const std::string> choices);

// The question or statement, and the state of each condition.
std::string spoken_text(const AnswerText& answer);

} // namespace app
