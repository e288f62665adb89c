// Explains why each property of Figure 3 holds in a run, or which two facts violate it.
#pragma once

#include <string>

#include "raft/check/property.h"
#include "raft/sim/world.h"
#include "raft/why/safety/clients_verdict.h"
#include "raft/why/safety/evidence.h"
#include "raft/why/safety/wrong_answer.h"
#include "render/scene/catalog.h"

namespace app {

// Describes what the world shows about the property and why it must hold, or which of the rules that guarantee it are
// disabled. `win` is the election with the highest term so far, or nullptr. Only for the five properties of Figure 3.
std::string why_it_holds(check::Property property, const sim::World& world, const why::Win* win,
                         const render::Catalog& catalog);

// Says what an imported trace lacks for checking the property.
std::string_view missing_data_text(check::Property property, const render::Catalog& catalog);

// Says why it is unknown whether the answers to the clients are linearizable.
std::string_view unjudged_answers_text(const sim::World& world, const render::Catalog& catalog);

// Returns Holds only if nothing breaks the run and all five properties of Figure 3 could be judged.
check::Status overall_status(const check::Verdict& verdict);

// The two facts that contradict each other.
struct ContradictionText {
    std::string first;
    std::string second;
};
ContradictionText text_of(const check::Violation& violation, const render::Catalog& catalog);

// `first` is empty if no other client request had been answered.
ContradictionText text_of(const why::WrongAnswer& wrong, const render::Catalog& catalog);
// Returns "Stale read", or a general name for other wrong answers.
std::string name_of(const why::WrongAnswer& wrong, const render::Catalog& catalog);

// Describes whether the answers to the clients are linearizable.
std::string text_of(const why::ClientsVerdict& verdict, const render::Catalog& catalog);

// Describes a violation, in an imported trace, of a property that is not in Figure 3.
std::string imported_violation_text(const check::Violation& violation, const render::Catalog& catalog);

} // namespace app
