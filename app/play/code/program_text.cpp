#include "app/play/code/program_text.h"

#include "app/play/text/flaw_text.h"

namespace app {
namespace {

constexpr std::size_t kMaxCommentWidth = 100; // in bytes

// Breaks the text at spaces.
void add_python_comment(std::string& file, std::size_t indent, std::string_view text) {
    while (!text.empty()) {
        const std::size_t width = kMaxCommentWidth - indent;
        const std::size_t end = std::min(text.size() <= width ? text.size() : text.rfind(' ', width), text.size());
        file.append(indent, ' ').append("# ").append(text.substr(0, end)).append("\n");
        text.remove_prefix(std::min(end + 1, text.size()));
    }
}

bool has_condition(const CodeLine& line) {
    const std::string_view statement = std::string_view(line.rows.front()).substr(line.indent());
    return statement.starts_with("if ") || statement.starts_with("elif ") || statement.starts_with("while ");
}

} // namespace

std::string sentence_of(const CodeLine& line, const render::Catalog& catalog) {
    if (line.change != CodeLine::Change::Added) return std::string(catalog.get("code.line." + line.id));
    std::string does = card_of(line.flaw, catalog).does;
    if (!does.empty()) return does;
    return catalog.fill("code.without_rule", {{"rule", flaw_name(line.flaw, catalog)}});
}

std::string program_text(const Listing& listing, const render::Catalog& catalog) {
    std::string file;
    const CodeLine* previous = nullptr;
    for (const CodeLine& line : listing.file()) {
        const bool is_in_class =
            !listing.lines().empty() && &line >= &listing.lines().front() && &line <= &listing.lines().back();
        if (is_in_class && line.begins_method()) {
            if (&line != &listing.lines().front()) file += '\n';
            add_python_comment(file, line.indent(), sentence_of(line, catalog));
        }
        const bool is_changed = line.change != CodeLine::Change::None;
        if (is_in_class && !is_changed && has_condition(line))
            add_python_comment(file, line.indent(), sentence_of(line, catalog));
        const bool continues_change =
            previous != nullptr && previous->change != CodeLine::Change::None && previous->flaw == line.flaw;
        if (is_changed && !continues_change) {
            add_python_comment(file, line.indent(),
                               catalog.fill("code.bug_comment", {{"flaw", flaw_title(line.flaw, catalog)}}));
        }
        for (std::string row : line.rows) {
            if (line.is_removed()) row.insert(line.indent(), "# ");
            file.append(row).append("\n");
        }
        previous = &line;
    }
    return file;
}

} // namespace app
