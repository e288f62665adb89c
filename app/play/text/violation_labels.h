// Chooses the violation that the stage shows, and words its facts as the Safety tab does.
#pragma once

#include "raft/history/history.h"
#include "raft/why/safety/wrong_answer.h"
#include "render/scene/catalog.h"
#include "render/scene/violation_marks.h"

namespace app {

// A violation is shown from the moment at which it happens, for as long as the offending entry, leader or answer is
// still there. If that is true of several, the latest is shown.
// `wrong` is the history's first wrong answer, at any time, or nullptr.
render::ViolationMarks violation_marks(const history::History& history, const sim::World& world,
                                       const why::WrongAnswer* wrong, const render::Catalog& catalog);

// This overload searches for the wrong answer itself, which is fast enough for a single picture.
render::ViolationMarks violation_marks(const history::History& history, const sim::World& world,
                                       const render::Catalog& catalog);

} // namespace app
