// A summary that shows whether the five properties of Figure 3 hold up to the current time.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "app/actions/action.h"
#include "app/ui/shared/style.h"
#include "raft/history/history.h"
#include "raft/why/safety/wrong_answer.h"

namespace app {

// The state to evaluate.
struct SafetyView {
    const history::History& history;
    sim::Time now = 0;
    bool nothing_to_check = false;                  // no event so far could have violated a property
    bool has_tab = false;                           // the Safety tab is available
    const why::WrongAnswer* wrong_answer = nullptr; // the first one in the history, which may be after `now`
    check::Verdict verdict = history.verdict(now);
};

std::string_view icon_of(check::Status status);
render::Color color_of(const Style& style, check::Status status);

struct SafetySummaryPlan {
    struct Item {
        check::Property property{};
        float x = 0;
        float y = 0;
        float width = 0;
    };
    // The properties, filling lines from left to right. Empty if they would need too many lines or on a touch screen;
    // then a single line summarizes them all.
    std::vector<Item> items;
    float line_height = 0;
    float width = 0;
    float height = 0;
};

SafetySummaryPlan plan_safety_summary(const Style& style, float width);

// Draws at ImGui's cursor. A click on a property opens the Safety tab, or goes to the time of the violation if that tab
// is hidden.
void safety_summary(const Style& style, const SafetyView& safety, const SafetySummaryPlan& plan, Actions& actions);

} // namespace app
