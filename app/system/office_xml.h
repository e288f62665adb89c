// Reads the XML inside .xlsx, .docx and .odt files with pugixml, which expands no entities but XML's own.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/system/spreadsheet.h"

namespace app {

// These two return nullopt if the XML is malformed.

// Reads xl/sharedStrings.xml. It stops after kMaxSheetCells + 1 strings, so that the caller can see that there are too
// many.
std::optional<std::vector<std::string>> read_shared_strings(std::string xml);

// Reads xl/worksheets/sheetN.xml. For `max_size`, see Sheet::size.
std::optional<Sheet> read_xlsx_sheet(std::string xml, const std::vector<std::string>& strings, std::size_t max_size);

struct DocumentText {
    // It has no separators between paragraphs, and nothing that tracked changes have deleted or moved away.
    std::string text = {};
    bool is_spreadsheet = false;
    bool is_malformed = false; // `text` ends at the syntax error
};

// Reads word/document.xml, or the content.xml of OpenDocument.
DocumentText read_document_text(std::string xml);

} // namespace app
