#include "app/system/office_xml.h"

#include <algorithm>
#include <charconv>
#include <pugixml.hpp>

#include "raft/file/text/numbers.h"

namespace app {
namespace {

// The document points into `xml`.
bool parse_xml(pugi::xml_document& document, std::string& xml) {
    constexpr unsigned kOptions = pugi::parse_default | pugi::parse_ws_pcdata_single | pugi::parse_fragment;
    // The terminating zero is included, because text at the very end of a buffer would lose its last byte.
    return document.load_buffer_inplace(xml.data(), xml.size() + 1, kOptions).status == pugi::status_ok;
}

// Programs choose their own namespace prefixes.
std::string_view local_name(pugi::xml_node node) {
    const std::string_view name = node.name();
    return name.substr(name.find(':') + 1);
}

// Visits the descendants of `root` in order, and skips those of a node for which `visit` returns false. It does not
// recurse, because a file may nest millions of elements.
void walk_xml(pugi::xml_node root, const auto& visit) {
    for (pugi::xml_node node = root.first_child(); !node.empty();) {
        if (visit(node) && !node.first_child().empty()) {
            node = node.first_child();
            continue;
        }
        while (node != root && node.next_sibling().empty())
            node = node.parent();
        node = node == root ? pugi::xml_node() : node.next_sibling();
    }
}

// Returns the text of a string <si> or of a cell <c>, which may be spread over several <t>. <rPh> holds the
// pronunciation of a Japanese text, which is no part of it.
std::string xlsx_text(pugi::xml_node element) {
    std::string text;
    walk_xml(element, [&](pugi::xml_node node) {
        const bool is_text = node.type() != pugi::node_element;
        if (is_text && (local_name(node.parent()) == "t" || local_name(node.parent()) == "v")) text += node.value();
        return local_name(node) != "rPh";
    });
    // Excel escapes a carriage return in this way.
    constexpr std::string_view kCarriageReturn = "_x000D_";
    std::string unescaped;
    std::string_view rest = text;
    for (std::size_t at = rest.find(kCarriageReturn); at != std::string_view::npos; at = rest.find(kCarriageReturn)) {
        unescaped.append(rest.substr(0, at)) += '\r';
        rest.remove_prefix(at + kCarriageReturn.size());
    }
    return unescaped.append(rest);
}

std::size_t number_or(std::string_view text, std::size_t fallback) {
    std::size_t number = fallback;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

// Returns 28 for "AB7".
std::size_t column_number(std::string_view reference) {
    constexpr std::size_t kMaxColumnLetters = 3; // Excel's last column is XFD
    std::size_t number = 0;
    for (const char c : reference.substr(0, kMaxColumnLetters)) {
        if (c >= 'A' && c <= 'Z') number = number * 26 + static_cast<std::size_t>(c - 'A') + 1;
    }
    return number;
}

// Returns what a spreadsheet shows for the value of a cell whose attribute "t" is `type`.
std::string xlsx_value_text(std::string_view value, std::string_view type, const std::vector<std::string>& strings) {
    if (type == "s") {
        const std::size_t index = number_or(value, strings.size());
        if (index < strings.size()) return strings[index];
    } else if (type.empty() || type == "n") {
        // Some programs store the student number 20261234 as 2.0261234E7.
        constexpr std::size_t kMaxIntegerDigits = 20;
        const auto integer = file::scaled_integer(value, 0, kMaxIntegerDigits);
        if (const auto* digits = std::get_if<std::string>(&integer)) return *digits;
    }
    return std::string(value);
}

} // namespace

std::optional<std::vector<std::string>> read_shared_strings(std::string xml) {
    pugi::xml_document document;
    if (!parse_xml(document, xml)) return std::nullopt;
    std::vector<std::string> strings;
    walk_xml(document.root(), [&](pugi::xml_node node) {
        if (local_name(node) != "si") return true;
        if (strings.size() <= kMaxSheetCells) strings.push_back(xlsx_text(node));
        return false;
    });
    return strings;
}

// A cell is <c r="B7">. With t="s", its value is an index into `strings`. Empty rows and cells may be left out, so "r"
// gives the position.
std::optional<Sheet> read_xlsx_sheet(std::string xml, const std::vector<std::string>& strings, std::size_t max_size) {
    pugi::xml_document document;
    if (!parse_xml(document, xml)) return std::nullopt;
    Sheet sheet;
    Sheet::Record record;
    std::size_t cells = 0;
    std::size_t bytes = 0;
    walk_xml(document.root(), [&](pugi::xml_node node) {
        if (sheet.is_cut_off) return false;
        if (local_name(node) == "row") {
            cells += record.cells.size();
            sheet.end_record(record);
            record.line = number_or(node.attribute("r").value(), record.line);
        }
        if (local_name(node) != "c") return true;
        record.cells.resize(std::max(record.cells.size() + 1, column_number(node.attribute("r").value())));
        record.cells.back() = xlsx_value_text(xlsx_text(node), node.attribute("t").value(), strings);
        bytes += record.cells.back().size();
        sheet.update_size(cells + record.cells.size(), bytes, max_size);
        return false;
    });
    sheet.end_record(record);
    return sheet;
}

DocumentText read_document_text(std::string xml) {
    pugi::xml_document document;
    DocumentText result{.is_malformed = !parse_xml(document, xml)};
    const auto add_text = [&](pugi::xml_node node) {
        const std::string_view name = local_name(node);
        result.text += name == "noBreakHyphen" ? "-" : node.value();
        if (name == "spreadsheet") result.is_spreadsheet = true;
        return name != "del" && name != "moveFrom" && name != "deletion";
    };
    // OpenDocument stores a comment or a footnote at its anchor, which may be in the middle of a word. They follow the
    // main text here, each after a full stop.
    std::vector<pugi::xml_node> notes;
    walk_xml(document.root(), [&](pugi::xml_node node) {
        if (local_name(node) != "annotation" && local_name(node) != "note") return add_text(node);
        notes.push_back(node);
        return false;
    });
    for (const pugi::xml_node note : notes) {
        result.text += '.';
        walk_xml(note, add_text);
    }
    return result;
}

} // namespace app
