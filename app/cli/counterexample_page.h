// The manual's page about what each rule and mistake breaks, made from the stored counterexamples.
#pragma once

#include "render/scene/catalog.h"

namespace app {

// Prints the page as Markdown. Returns the exit code.
int print_counterexample_page(const render::Catalog& catalog);

} // namespace app
