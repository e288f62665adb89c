// The marks of a class as files. Each function requires that marking is done.
#pragma once

#include "app/framework/text/languages.h"
#include "app/homework/marking.h"

namespace app {

// With a decimal comma, semicolons separate the cells.
std::string marks_csv(const Marking& marking, const render::Catalog& catalog, bool has_decimal_comma);
std::string marks_json(const Marking& marking);

// Returns results.json for Gradescope's autograder. All rows must be those of one submission.
std::string gradescope_results(const Marking& marking, const Language& language);

} // namespace app
