#include "render/timeline/input_labels.h"

#include <gtest/gtest.h>

#include <string>

#include "tests/render/catalogs.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

using render_tests::ms;

TEST(InputLabel, every_kind_has_a_label_in_both_languages) {
    const sim::Input inputs[]{sim::Kill{0},
                              sim::Restart{0},
                              sim::Pause{0},
                              sim::Resume{0},
                              sim::FireTimer{0},
                              sim::Cut{0, 1},
                              sim::Cut{0, 1, false},
                              sim::RestoreLink{0, 1},
                              sim::RestoreLink{0, 1, false},
                              sim::Partition{{0, 1}},
                              sim::Isolate{0},
                              sim::Heal{},
                              sim::Loss{10, {}, {}},
                              sim::Latency{sim::Range{ms(1), ms(2)}, {}, {}},
                              sim::Duplicate{5},
                              sim::Deliver{1U},
                              sim::Drop{1U},
                              sim::Request{1, {}, {raft::Op::Get, 0}},
                              sim::SetTiming{{}},
                              sim::Delay{1U, ms(10)},
                              sim::Copy{1U}};
    for (const char* language : {"en", "zh"}) {
        for (const sim::Input& input : inputs) {
            const std::string text = input_label(input, 5, render_tests::catalog_for(language));
            EXPECT_EQ(text.find("timeline."), std::string::npos) << text;
            EXPECT_EQ(text.find('{'), std::string::npos) << text;
        }
    }
    EXPECT_EQ(input_label(sim::Partition{{0, 1, 0, 1, 2}}, 5, render_tests::catalog_for("en")),
              "partition A C | B D | E");
}

} // namespace
} // namespace render
