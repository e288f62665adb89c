// A field for several sentences. Its lines are shown wrapped, except while Dear ImGui edits them, whose tested release
// cannot wrap. The text itself has only the user's own line breaks.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace app {

// Fills the available width, and grows with its text. Returns the new text if the user has changed it. `name` is for
// screen readers.
std::optional<std::string> text_area(const char* id, std::string_view name, std::string text);

} // namespace app
