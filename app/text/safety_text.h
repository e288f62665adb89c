// Explains for the properties of Figure 3 why they hold in a run, or which two facts contradict them.
#pragma once

#include <string>

#include "raft/check/property.h"
#include "raft/sim/world.h"
#include "raft/why/clients_verdict.h"
#include "raft/why/evidence.h"
#include "render/text.h"

namespace app {

// What the world shows about the property, and why it must hold; or which of the rules that guarantee it are switched
// off. `win`: the election with the highest term so far, or nullptr. Only for the five properties of Figure 3.
std::string why_it_holds(check::Property property, const sim::World& world, const why::Win* win,
                         const render::Words& words);

// The two facts that contradict each other.
struct ContradictionText {
    std::string first;
    std::string second;
};
ContradictionText text_of(const check::Violation& violation, const render::Words& words);

// Whether the answers of the clients fit one order of their requests.
std::string text_of(const why::ClientsVerdict& verdict, const render::Words& words);

// What was broken in a run of another program, of the properties that Figure 3 has not.
std::string told_violation_text(const check::Violation& violation, const render::Words& words);

} // namespace app
