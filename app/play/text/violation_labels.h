// Chooses the violation that the stage shows, and words its facts as the Safety tab does.
#pragma once

#include "raft/history/history.h"
#include "raft/why/safety/wrong_answer.h"
#include "render/catalog.h"
#include "render/violation_marks.h"

namespace app {

// A violation is shown from its moment on, for as long as the world shows its second fact; of several, the latest.
// `wrong` is the history's first wrong answer, at any time, or nullptr.
render::ViolationMarks violation_marks(const history::History& history, const sim::World& world,
                                       const why::WrongAnswer* wrong, const render::Catalog& catalog);

// The same for a single picture: it searches for the wrong answer itself.
render::ViolationMarks violation_marks(const history::History& history, const sim::World& world,
                                       const render::Catalog& catalog);

} // namespace app
