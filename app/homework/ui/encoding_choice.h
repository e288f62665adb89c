// Lets the teacher name the encoding of a table that is not in Unicode, by how some of its names would be read.
#pragma once

#include "app/framework/ui/page_widgets.h"
#include "app/homework/marking.h"

namespace app {

struct ChooseEncoding : ScreenAction {
    std::uint64_t table = 0; // see LegacyTable::key
    const LegacyEncoding* encoding = nullptr;
};

void draw_encoding_choices(const PageContext& context, const Marking& marking);

// Says which tables still need an encoding; empty if none does.
std::string spoken_encoding_choices(const Marking& marking, const render::Catalog& catalog);

} // namespace app
