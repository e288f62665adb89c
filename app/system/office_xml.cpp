#include "app/system/office_xml.h"

#include <algorithm>
#include <charconv>
#include <pugixml.hpp>

#include "raft/file/text/numbers.h"

namespace app {
namespace {

constexpr std::size_t kMaxXlsxCellBytes = std::size_t{4} << 20U; // docs/homework.md states it; Excel allows far less

std::string without_xlsx_escapes(std::string_view rest) {
    // Excel escapes a carriage return in this way.
    constexpr std::string_view kCarriageReturn = "_x000D_";
    std::string unescaped;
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

// Collects the text of each string <si> or cell <c>, which may be spread over several <t>. <rPh> holds the
// pronunciation of a Japanese text, which is no part of it.
class XlsxVisitor : public XmlVisitor {
  public:
    void begin(std::string_view name, const pugi::xml_node& /*element*/) override {
        if (name == "si" || name == "c") text_.clear();
        if (name == "rPh") ++open_pronunciations_;
    }
    void end(std::string_view name) override {
        if (name == "rPh") --open_pronunciations_;
    }
    void text(std::string_view parent_name, std::string_view text) override {
        if (open_pronunciations_ == 0 && (parent_name == "t" || parent_name == "v")) text_ += text;
    }
    bool is_full() const override { return text_.size() > kMaxXlsxCellBytes; }

  protected:
    std::string take_text() { return without_xlsx_escapes(std::exchange(text_, {})); }

  private:
    std::string text_;
    int open_pronunciations_ = 0;
};

class SharedStringsVisitor : public XlsxVisitor {
  public:
    explicit SharedStringsVisitor(std::vector<std::string>& strings) : strings_(strings) {}

    void end(std::string_view name) override {
        XlsxVisitor::end(name);
        if (name == "si") strings_.push_back(take_text());
    }
    bool is_full() const override { return XlsxVisitor::is_full() || strings_.size() > kMaxSheetCells; }

  private:
    std::vector<std::string>& strings_;
};

// A cell is <c r="B7">. With t="s", its value is an index into the shared strings. Empty rows and cells may be left
// out, so "r" gives the position.
class SheetVisitor : public XlsxVisitor {
  public:
    SheetVisitor(const std::vector<std::string>& strings, std::size_t max_size)
        : strings_(strings), max_size_(max_size) {}

    void begin(std::string_view name, const pugi::xml_node& element) override {
        XlsxVisitor::begin(name, element);
        if (name == "row") {
            earlier_cells_ += record_.cells.size();
            sheet_.end_record(record_);
            record_.line = number_or(element.attribute("r").value(), record_.line);
        } else if (name == "c") {
            column_ = column_number(element.attribute("r").value());
            type_ = element.attribute("t").value();
        }
    }
    void end(std::string_view name) override {
        XlsxVisitor::end(name);
        if (name != "c") return;
        record_.cells.resize(std::max(record_.cells.size() + 1, column_));
        record_.cells.back() = xlsx_value_text(take_text(), type_, strings_);
        text_bytes_ += record_.cells.back().size();
        sheet_.update_size(earlier_cells_ + record_.cells.size(), text_bytes_, max_size_);
    }
    bool is_full() const override { return XlsxVisitor::is_full() || sheet_.is_cut_off; }

    Sheet take_sheet() {
        sheet_.end_record(record_);
        return std::move(sheet_);
    }

  private:
    const std::vector<std::string>& strings_;
    std::size_t max_size_;
    Sheet sheet_;
    Sheet::Record record_;
    std::size_t column_ = 0; // of the open cell, from 1
    std::string type_;       // of the open cell
    std::size_t earlier_cells_ = 0;
    std::size_t text_bytes_ = 0;
};

// OpenDocument stores a comment or a footnote at its anchor, which may be in the middle of a word. They follow the main
// text here, each after a full stop.
class DocumentVisitor : public XmlVisitor {
  public:
    explicit DocumentVisitor(std::size_t xml_size) {
        main_text_.reserve(xml_size);
    } // growing would copy it in one step

    void begin(std::string_view name, const pugi::xml_node& /*element*/) override {
        if (is_deletion(name)) ++open_deletions_;
        if (is_note(name) && open_notes_++ == 0) text({}, ".");
        if (name == "noBreakHyphen") text({}, "-");
        if (name == "spreadsheet") is_spreadsheet_ = true;
    }
    void end(std::string_view name) override {
        if (is_deletion(name)) --open_deletions_;
        if (is_note(name)) --open_notes_;
    }
    void text(std::string_view /*parent_name*/, std::string_view text) override {
        if (open_deletions_ == 0) (open_notes_ == 0 ? main_text_ : notes_) += text;
    }
    bool is_full() const override { return false; }

    DocumentText take_text(XmlOutcome outcome) { return {std::move(main_text_ += notes_), is_spreadsheet_, outcome}; }

  private:
    static bool is_deletion(std::string_view name) { return name == "del" || name == "moveFrom" || name == "deletion"; }
    static bool is_note(std::string_view name) { return name == "annotation" || name == "note"; }

    std::string main_text_;
    std::string notes_;
    int open_deletions_ = 0;
    int open_notes_ = 0;
    bool is_spreadsheet_ = false;
};

} // namespace

Resumable<XmlOutcome> read_shared_strings(std::string xml, std::vector<std::string>& strings) {
    SharedStringsVisitor visitor(strings);
    const XmlOutcome outcome = co_await walk_xml(std::move(xml), visitor);
    co_return visitor.is_full() ? XmlOutcome::TooLarge : outcome;
}

Resumable<std::optional<Sheet>> read_xlsx_sheet(std::string xml, const std::vector<std::string>& strings,
                                                std::size_t max_size) {
    SheetVisitor visitor(strings, max_size);
    const XmlOutcome outcome = co_await walk_xml(std::move(xml), visitor);
    if (outcome == XmlOutcome::Malformed) co_return std::nullopt;
    Sheet sheet = visitor.take_sheet();
    if (outcome == XmlOutcome::TooLarge) sheet.is_cut_off = true;
    sheet.is_decoded = outcome != XmlOutcome::Undecoded;
    sheet.declares_legacy_encoding = outcome == XmlOutcome::Legacy;
    co_return sheet;
}

Resumable<DocumentText> read_document_text(std::string xml) {
    DocumentVisitor visitor(xml.size());
    const XmlOutcome outcome = co_await walk_xml(std::move(xml), visitor);
    co_return visitor.take_text(outcome);
}

} // namespace app
