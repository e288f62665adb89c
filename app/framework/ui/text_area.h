// A field for several sentences, whose lines wrap. The tested release of Dear ImGui cannot wrap the text of a field.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace app {

// Fills the available width, and grows with its text. Returns the new text if the user has changed it. That has only
// the line breaks that the user has typed, and no tabs. `name` is for screen readers.
std::optional<std::string> wrapping_text_area(const char* id, std::string_view name, const std::string& text);

} // namespace app
