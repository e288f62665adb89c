// Analyzes prose such as lesson captions: bold runs, reading time and web addresses.
#pragma once

#include <string_view>
#include <vector>

#include "render/scene/text_layout.h"

namespace app {

// Splits the text of a lesson into plain and bold runs at its ** markers. The runs refer to `text`, which must outlive
// them.
std::vector<render::TextRun> text_runs(std::string_view text);

// Estimates how long a text takes to read. `words_per_minute` must be more than 0. Chinese has no spaces and is counted
// by characters; ** markers and punctuation are not counted.
double reading_seconds(std::string_view text, int words_per_minute);

// Returns the web addresses in a text, such as "https://raft.github.io", in order and without trailing punctuation.
std::vector<std::string_view> find_urls(std::string_view text);

} // namespace app
