// The HTML that worksheets and feedback pages share.
#pragma once

#include "app/framework/text/html_text.h"
#include "raft/practice/quiz.h"
#include "render/logs/term_table.h"

namespace app {

// The text may have **bold** words and name nodes. An empty one gives no paragraph.
std::string paragraph_html(std::string_view text, const std::string& css_class = {});

// Returns the question's table without the row for a message, because the printed facts describe the message.
render::TermTable printed_table_of(const practice::Quiz& quiz);
std::string table_html(const render::TermTable& table);

} // namespace app
