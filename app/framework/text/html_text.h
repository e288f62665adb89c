#pragma once

// Sentences and terms as HTML in the look of the stage, for printed lessons and worksheets.

#include "raft/core/types.h"

#include <string>
#include <string_view>
#include "render/scene/mentions.h"

namespace app {

// `title` is plain text, and `css` the rules that are added to the common ones.
std::string html_document(const std::string& language, std::string_view title, std::string_view css,
                          const std::string& body);

// Escapes the text, and converts its **bold** words. Unless `nodes` is 0, it also marks the nodes, entries and terms
// that the text names (render/scene/mentions.h).
std::string html_of(std::string_view text, const render::SentenceNodes& nodes = {});

// Returns the CSS class that gives an element the fill of this term.
std::string term_class(raft::Term term);

// Returns the <style> element that these functions need.
std::string symbol_style();

} // namespace app
