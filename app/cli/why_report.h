// The complete content of the Why tab as plain text.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/framework/text/languages.h"
#include "app/play/panel_data/why_data.h"
#include "app/play/session/session.h"
#include "app/play/text/trace_text.h"

namespace app {

struct WhyReport {
    // A safety property that has been violated by the current time.
    struct ViolationText {
        sim::Time at = 0;
        std::string name;
        std::string description;
    };
    WhyData data;
    std::vector<TrialResult> trials; // the changes that make the claim true
    std::vector<ViolationText> violations;
    LogClock clock = {};
    std::string names = {}; // of the nodes in an imported trace
};

// Explains why the claim is not true at the session's current time or, without a claim, why the newest event happened.
// `selected` is the subject of the explanation.
WhyReport why_report(const Session& session, const std::optional<why::Claim>& claim,
                     const std::optional<render::Target>& selected, const Language& language);

std::string text_of(const WhyReport& report, const render::Catalog& catalog);

} // namespace app
