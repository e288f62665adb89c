// On a phone, the table of logs spends its space on entries.
#include <gtest/gtest.h>

#include "tests/app/interface.h"

namespace app_tests {
namespace {

TEST(PhoneTable, has_wide_cells_throughout_log_matching) {
    Interface ui({.scenario = {},
                  .settings = {.reduced_motion = true},
                  .size = {393, 660},
                  .lesson = "log-matching",
                  .pointing_device = app::PointingDevice::Touch});
    const std::size_t steps = shipped_lesson("log-matching").steps.size();
    for (std::size_t step = 0; step < steps; ++step) {
        ui.apply(app::GoToStep{step});
        for (const render::HitArea& area : ui.memory().stage.hits) {
            if (!std::holds_alternative<render::EntryTarget>(area.target)) continue;
            ASSERT_GE(area.rect.value().width, 22) << "step " << step + 1;
        }
    }
}

} // namespace
} // namespace app_tests
