// Fixed runs that produce every statement with a key "safety.*". Random runs seldom violate a property.
#pragma once

#include "tests/app/statements/statement.h"

namespace app_tests::statements {

// Checks what the Safety tab and the summary of the properties say at this moment.
void check_safety_tab(Moment& moment);

// Checks these texts on each fixed run, and the notices with which its playback stops.
void check_safety_runs(FindingsByKey& findings);

} // namespace app_tests::statements
