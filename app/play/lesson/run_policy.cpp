#include "app/play/lesson/run_policy.h"

namespace app {

RunPolicy policy_of(const LessonPlayer* lesson) {
    if (lesson == nullptr || lesson->taken_over()) return {};
    return {.controls_time = false,
            .controls_cluster = false,
            .arranges_panels = false,
            .has_branches = false,
            .has_bookmarks = false,
            .has_captions = false,
            .is_users_run = false,
            .run_beside = lesson->run_beside()};
}

} // namespace app
