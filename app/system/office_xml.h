// Reads the XML inside .xlsx, .docx and .odt files.
#pragma once

#include <string>
#include <vector>

#include "app/system/spreadsheet.h"
#include "app/system/xml_walk.h"

namespace app {

// Reads xl/sharedStrings.xml into `strings`. More than kMaxSheetCells of them are too many.
Resumable<XmlOutcome> read_shared_strings(std::string xml, std::vector<std::string>& strings);

// Reads xl/worksheets/sheetN.xml. Returns nullopt if it is malformed. For `max_size`, see Sheet::size. It sets
// Sheet::is_decoded, and leaves Sheet::legacy_place to the caller.
Resumable<std::optional<Sheet>> read_xlsx_sheet(std::string xml, const std::vector<std::string>& strings,
                                                std::size_t max_size);

struct DocumentText {
    // It has no separators between paragraphs, and nothing that tracked changes have deleted or moved away.
    std::string text = {};
    bool is_spreadsheet = false;
    XmlOutcome outcome = XmlOutcome::Read;
};

// Reads word/document.xml, or the content.xml of OpenDocument.
Resumable<DocumentText> read_document_text(std::string xml);

} // namespace app
