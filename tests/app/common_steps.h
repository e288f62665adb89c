// Values and small steps that many tests of the program share.
#pragma once

#include <string>

#include "tests/app/interface.h"
#include "tests/milliseconds.h"

namespace app_tests {

inline constexpr sim::Time kSettled = 600 * kMs; // there is a leader by then
inline constexpr float kTouchSize = 44;          // WCAG 2.2, 2.5.5
inline constexpr float kEdgeTolerance = 1.5F;    // the anti-aliased edge of a line may extend this far outside

inline const render::Catalog& english() {
    return languages().get("en").catalog;
}

inline sim::Input last_input(Interface& ui) {
    return inputs_of(ui.session()).back().input;
}

// Returns the catalog key of the notice, or an empty string if there is none.
inline std::string notice_of(Interface& ui) {
    return ui.overlays().notice ? ui.overlays().notice->key : std::string();
}

inline app::Session paused_session() {
    app::Session session(quiet_scenario());
    session.set_playing(false);
    return session;
}

inline void apply_at(app::Session& session, sim::Time milliseconds, const sim::Input& input) {
    session.apply(app::GoTo{milliseconds * kMs});
    session.apply(app::ApplyInputs{input});
}

} // namespace app_tests
