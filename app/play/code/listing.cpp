#include "app/play/code/listing.h"

#include <algorithm>
#include <array>
#include <variant>

#include "app/system/file_system.h"
#include "raft/file/text/typed_text.h"

namespace app {
namespace {

using CodeEdit = CodeLibrary::Edit;
using CodeChanges = std::map<std::string, CodeLibrary::Change, std::less<>>;

constexpr std::string_view kTagMark = "  #: ";
constexpr std::string_view kClassId = "node";
constexpr std::string_view kMaxEntriesMark = "MAX_ENTRIES";
constexpr std::array<std::string_view, 4> kEditNames{"remove", "replace", "before", "after"}; // as in Edit::Kind

// --- Reading the assets ---

std::vector<std::string_view> rows_of_file(std::string_view text) {
    std::vector<std::string_view> rows;
    while (!text.empty()) {
        std::string_view row = text.substr(0, text.find('\n'));
        text.remove_prefix(std::min(row.size() + 1, text.size()));
        rows.push_back(row.substr(0, row.find_last_not_of(" \r") + 1));
    }
    return rows;
}

bool has_open_parenthesis(const CodeLine& line) {
    std::ptrdiff_t depth = 0;
    for (const std::string& row : line.rows)
        depth += std::ranges::count(row, '(') - std::ranges::count(row, ')');
    return depth > 0;
}

// Adds a row of Python as a new line, or to the tagged statement that it continues.
void add_code_row(std::vector<CodeLine>& lines, std::string_view row) {
    if (!lines.empty() && !lines.back().id.empty() && has_open_parenthesis(lines.back())) {
        lines.back().rows.emplace_back(row);
        return;
    }
    const std::size_t mark = row.find(kTagMark);
    CodeLine& line = lines.emplace_back(CodeLine{.id = {}, .rows = {std::string(row.substr(0, mark))}});
    if (mark == std::string_view::npos) return;
    const std::vector<std::string_view> tag = file::split_at(row.substr(mark + kTagMark.size()), ' ');
    line.id = tag.front();
    if (tag.size() > 1) line.rule = raft::find_rule(tag[1]);
}

std::variant<CodeChanges, file::Problem> read_code_changes(std::string_view text) {
    CodeChanges changes;
    CodeLibrary::Change* change = nullptr;
    std::size_t number = 0;
    std::size_t empty_rows = 0; // they count only between rows of code
    for (const std::string_view row : rows_of_file(text)) {
        ++number;
        if (row.empty() || row.starts_with('#')) {
            empty_rows += row.empty() ? 1U : 0U;
            continue;
        }
        const std::vector<std::string_view> words = file::split_at(row, ' ');
        const auto* const edit_name = std::ranges::find(kEditNames, words.front());
        if (row.starts_with('[') && row.ends_with(']')) {
            change = &changes[std::string(row.substr(1, row.size() - 2))];
        } else if (change != nullptr && !change->edits.empty() && row.starts_with(' ')) {
            for (; empty_rows > 0; --empty_rows)
                add_code_row(change->edits.back().lines, "");
            add_code_row(change->edits.back().lines, row);
        } else if (change != nullptr && words.front() == "excludes") {
            change->excluded_flaws.insert(change->excluded_flaws.end(), words.begin() + 1, words.end());
        } else if (change != nullptr && edit_name != kEditNames.end()) {
            for (const std::string_view id : std::span(words).subspan(1))
                change->edits.push_back({static_cast<CodeEdit::Kind>(edit_name - kEditNames.begin()), std::string(id)});
        } else {
            return file::Problem{"line " + std::to_string(number),
                                 "is not understood, expected [NAME], remove, replace, before, after or excludes"};
        }
        empty_rows = 0;
    }
    return changes;
}

// --- Applying changes ---

std::vector<std::string> change_ids_for(const raft::Options& options) {
    const bool is_eager = options.replicate == raft::Replicate::AtOnce;
    std::vector<std::string> ids;
    if (is_eager) ids.emplace_back("at_once");
    if (options.extensions.contains(raft::Rule::BeginTermWithNoOp)) ids.emplace_back("no_op");
    if (options.max_entries != 0) ids.emplace_back("max_entries");
    if (options.max_entries != 0 && is_eager) ids.emplace_back("next_batch_at_once");
    if (options.back_up != raft::BackUp::Decrement) ids.emplace_back("back_up_by_one");
    if (options.back_up == raft::BackUp::ByTerm) ids.emplace_back("back_up_by_term");
    if (!options.is_correct_raft()) ids.emplace_back("any_flaw");
    for (const explore::Flaw& flaw : explore::flaws_of({.options = options}))
        ids.emplace_back(explore::id_of(flaw));
    return ids;
}

// Returns the index after the body of the line, which is the next one if it has no body.
std::size_t end_of_body(const std::vector<CodeLine>& lines, std::size_t line) {
    std::size_t end = line + 1;
    while (end < lines.size() && !lines[end].id.empty() && lines[end].indent() > lines[line].indent())
        ++end;
    return end;
}

// Prefers the line that is still there to one with the same id that it has replaced. Returns lines.size() for none.
std::size_t index_of_line(const std::vector<CodeLine>& lines, std::string_view id) {
    std::size_t found = lines.size();
    for (std::size_t i = 0; i < lines.size(); ++i) {
        if (lines[i].id == id && (found == lines.size() || !lines[i].is_removed())) found = i;
    }
    return found;
}

// Without a flaw, the edit leaves no marks. Returns the other flaw if that has already changed the same lines.
std::optional<explore::Flaw> apply_edit(std::vector<CodeLine>& lines, const CodeEdit& edit,
                                        const std::optional<explore::Flaw>& flaw) {
    const std::size_t target = index_of_line(lines, edit.target);
    if (target == lines.size()) return std::nullopt;
    std::size_t end = target; // of the lines that go
    if (edit.kind == CodeEdit::Kind::Replace) end = target + 1;
    if (edit.kind == CodeEdit::Kind::Remove) end = end_of_body(lines, target);
    for (std::size_t i = target; i < std::max(end, target + 1); ++i) {
        if (lines[i].change != CodeLine::Change::None && lines[i].flaw != flaw) return lines[i].flaw;
    }

    std::vector<CodeLine> added = edit.lines;
    // Two flaws may need the same line.
    if (end == target) {
        std::erase_if(added, [&](const CodeLine& line) {
            return !line.id.empty() && index_of_line(lines, line.id) != lines.size();
        });
    }
    const auto at = [&](std::size_t index) { return lines.begin() + static_cast<std::ptrdiff_t>(index); };
    const auto mark = [&](std::span<CodeLine> changed, CodeLine::Change change) {
        for (CodeLine& line : changed) {
            line.change = change;
            line.flaw = *flaw;
        }
    };
    if (flaw) {
        mark({at(target), at(end)}, CodeLine::Change::Removed);
        mark(added, CodeLine::Change::Added);
    } else {
        lines.erase(at(target), at(end));
        end = target;
    }
    lines.insert(at(edit.kind == CodeEdit::Kind::After ? target + 1 : end), added.begin(), added.end());
    return std::nullopt;
}

} // namespace

// --- Listing ---

Listing::Listing(std::vector<CodeLine> file) : file_(std::move(file)) {
    const auto is_empty = [](const CodeLine& line) { return line.rows.front().empty(); };
    const auto heading = std::ranges::find(file_, kClassId, &CodeLine::id);
    if (heading == file_.end()) return;
    first_ = static_cast<std::size_t>(heading - file_.begin()) + 1;
    // The class loses its empty rows, so that every line of it has an id. A method implies one before it.
    auto end = std::find_if(heading + 1, file_.end(), [&](const CodeLine& line) { return line.indent() == 0; });
    while (is_empty(*(end - 1)))
        --end;
    const auto kept_end = std::remove_if(heading + 1, end, is_empty);
    count_ = static_cast<std::size_t>(kept_end - heading) - 1;
    file_.erase(kept_end, end);

    for (std::size_t i = 0; i < count_; ++i) {
        const CodeLine& line = file_[first_ + i];
        if (!line.is_removed() || !by_id_.contains(line.id)) by_id_[line.id] = i;
        if (!line.rule) continue;
        for (std::size_t inner = first_ + i + 1; inner < end_of_body(file_, first_ + i); ++inner)
            file_[inner].rule = file_[inner].rule.value_or(*line.rule);
    }
}

std::optional<std::size_t> Listing::find_even_if_removed(std::string_view id) const {
    const auto found = by_id_.find(id);
    return found == by_id_.end() ? std::nullopt : std::optional(found->second);
}

std::optional<std::size_t> Listing::find(std::string_view id) const {
    const std::optional<std::size_t> line = find_even_if_removed(id);
    return line && !lines()[*line].is_removed() ? line : std::nullopt;
}

std::optional<std::size_t> Listing::find_line_or_flaw(std::string_view name) const {
    if (name.empty()) return std::nullopt;
    const std::optional<explore::Flaw> flaw = explore::find_flaw(name);
    std::optional<std::size_t> first_changed;
    for (std::size_t i = 0; i < count_; ++i) {
        const CodeLine& line = lines()[i];
        if (line.change == CodeLine::Change::None) continue;
        if (name == name_of(i) || (line.flaw == flaw && line.rule == rule_of(line.flaw))) return i;
        if (line.flaw == flaw && !first_changed) first_changed = i;
    }
    return flaw ? first_changed : find_even_if_removed(name);
}

std::string Listing::name_of(std::size_t line) const {
    return (lines()[line].is_removed() ? "-" : "") + lines()[line].id;
}

std::size_t Listing::method_of(std::size_t line) const {
    while (line > 0 && !lines()[line].begins_method())
        --line;
    return line;
}

std::size_t Listing::end_of_method(std::size_t line) const {
    std::size_t end = line + 1;
    while (end < count_ && !lines()[end].begins_method())
        ++end;
    return end;
}

// --- CodeLibrary ---

void CodeLibrary::load() const {
    if (std::exchange(is_loaded_, true)) return;
    const auto read = [&](const char* name) {
        const std::string path = (folder_ / name).string();
        auto text = read_text_file(path);
        if (const auto* problem = std::get_if<file::Problem>(&text)) problem_ = problem_line(path, *problem);
        return problem_ ? std::string() : std::get<std::string>(std::move(text));
    };
    const std::string program = read("raft.py");
    auto changes = read_code_changes(read("changes.txt"));
    if (const auto* problem = std::get_if<file::Problem>(&changes))
        problem_ = problem_line((folder_ / "changes.txt").string(), *problem);
    if (problem_) return;
    changes_ = std::get<CodeChanges>(std::move(changes));
    for (const std::string_view row : rows_of_file(program))
        add_code_row(original_, row);
    if (std::ranges::count(original_, kClassId, &CodeLine::id) == 0)
        problem_ = problem_line((folder_ / "raft.py").string(), {"class Node", "has no tag, expected \"#: node\""});
}

const std::optional<std::string>& CodeLibrary::problem() const {
    load();
    return problem_;
}

Listing CodeLibrary::make_listing(const std::vector<std::string>& change_ids, std::uint32_t max_entries) const {
    std::vector<CodeLine> lines = original_;
    std::optional<std::pair<explore::Flaw, explore::Flaw>> conflict;
    for (const std::string& id : change_ids) {
        const auto change = changes_.find(id);
        if (change == changes_.end()) continue;
        const std::optional<explore::Flaw> flaw = explore::find_flaw(id);
        std::optional<explore::Flaw> other;
        for (const std::string& excluded : change->second.excluded_flaws) {
            if (std::ranges::count(change_ids, excluded) > 0) other = explore::find_flaw(excluded);
        }
        std::vector<CodeLine> changed = lines;
        for (const Edit& edit : change->second.edits) {
            if (!other) other = apply_edit(changed, edit, flaw);
        }
        if (other && flaw) {
            conflict = {*other, *flaw};
        } else {
            lines = std::move(changed);
        }
    }
    for (CodeLine& line : lines) {
        for (std::string& row : line.rows) {
            if (const std::size_t at = row.find(kMaxEntriesMark); at != std::string::npos)
                row.replace(at, kMaxEntriesMark.size(), std::to_string(max_entries));
        }
    }
    Listing listing(std::move(lines));
    listing.conflict = conflict;
    return listing;
}

const Listing& CodeLibrary::listing_for(const raft::Options& options) const {
    if (latest_.second != nullptr && latest_.first == options) return *latest_.second;
    load();
    const std::pair key{change_ids_for(options), options.max_entries};
    auto found = listings_.find(key);
    if (found == listings_.end()) found = listings_.emplace(key, make_listing(key.first, key.second)).first;
    latest_ = {options, &found->second};
    return found->second;
}

explore::Flaws CodeLibrary::expressible_flaws() const {
    load();
    explore::Flaws flaws = explore::all_flaws();
    std::erase_if(flaws, [&](const explore::Flaw& flaw) { return !changes_.contains(explore::id_of(flaw)); });
    return flaws;
}

explore::Flaws CodeLibrary::flaws_of(const CodeLine& line) const {
    const auto concerns_line = [&](const explore::Flaw& flaw) {
        if (line.change != CodeLine::Change::None && line.flaw == flaw) return true;
        if (line.rule == rule_of(flaw)) return true;
        return std::ranges::any_of(changes_.find(explore::id_of(flaw))->second.edits, [&](const Edit& edit) {
            return edit.target == line.id && (edit.kind == Edit::Kind::Remove || edit.kind == Edit::Kind::Replace);
        });
    };
    explore::Flaws flaws = expressible_flaws();
    std::erase_if(flaws, [&](const explore::Flaw& flaw) { return !concerns_line(flaw); });
    return flaws;
}

raft::Options figure_2_options(const explore::Flaws& flaws) {
    return explore::with_flaws({.options = {.back_up = raft::BackUp::Decrement}}, flaws).options;
}

std::optional<raft::Rule> rule_of(const explore::Flaw& flaw) {
    if (const auto* rule = std::get_if<raft::Rule>(&flaw)) return *rule;
    if (const auto* mistake = std::get_if<raft::Mistake>(&flaw)) return raft::info(*mistake).rule;
    return std::nullopt;
}

std::string without_annotations(std::string_view row) {
    std::string text(row.substr(std::min(row.find_first_not_of(' '), row.size())));
    if (text.starts_with("self.") && text.find(": ") < text.find(" = "))
        return text.erase(text.find(": "), text.find(" = ") - text.find(": "));
    if (!text.starts_with("def ")) return text;
    text.erase(std::min(text.find(" -> "), text.size() - 1));
    for (std::size_t colon = text.find(": "); colon != std::string::npos; colon = text.find(": "))
        text.erase(colon, text.find_first_of(",)", colon) - colon);
    return text + ':';
}

} // namespace app
