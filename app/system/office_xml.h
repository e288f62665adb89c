// Reads the XML inside .xlsx, .docx and .odt files with pugixml, which expands no entities but XML's own. Each function
// returns nullopt if the XML is malformed.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "app/system/spreadsheet.h"

namespace app {

// Reads xl/sharedStrings.xml. It stops after kMaxSheetCells + 1 strings, so that the caller can see that there are too
// many.
std::optional<std::vector<std::string>> read_shared_strings(std::string xml);

// Reads xl/worksheets/sheetN.xml. For `max_size`, see Sheet::size.
std::optional<Sheet> read_xlsx_sheet(std::string xml, const std::vector<std::string>& strings, std::size_t max_size);

struct DocumentText {
    std::string
        text; // without separators between paragraphs, and without what tracked changes have deleted or moved away
    bool is_spreadsheet = false;
};

// Reads word/document.xml, or the content.xml of OpenDocument.
std::optional<DocumentText> read_document_text(std::string xml);

} // namespace app
