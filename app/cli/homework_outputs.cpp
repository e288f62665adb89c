#include "app/cli/homework_outputs.h"

#include <algorithm>
#include <array>

#include "app/cli/command_outputs.h"
#include "app/homework/gradebook.h"

namespace app {

OutputFormat marks_csv_format(const Languages& languages) {
    const auto matches = [&languages](std::string_view bytes) {
        const Sheet sheet = read_csv(bytes).finish();
        if (sheet.records.empty()) return false;
        const std::vector<std::string>& header = sheet.records.front().cells;
        return std::ranges::any_of(languages.all(), [&](const Language& language) {
            const render::Catalog& catalog = language.catalog;
            const std::array after_tasks{catalog.get("marks.total"), catalog.get("marks.note"),
                                         catalog.get("marks.file")};
            const auto found = std::search(header.begin(), header.end(), after_tasks.begin(), after_tasks.end());
            return found != header.end() && header.front() == catalog.get("marks.student");
        });
    };
    return {"a table of marks in CSV", matches, kMaxSheetSize};
}

OutputFormat marks_json_format() {
    const auto matches = [](std::string_view bytes) {
        return json_format("", R"([{"student":)").matches(bytes) || json_format("", "[]").matches(bytes);
    };
    return {"a table of marks in JSON", matches};
}

OutputFormat gradebook_format() {
    const auto matches = [](std::string_view bytes) {
        return Gradebook::recognize(read_csv(bytes).finish(), "").finish().has_value();
    };
    return {"a gradebook", matches, kMaxSheetSize};
}

OutputFormat gradescope_format() {
    return json_format("a result for Gradescope", R"({"score":)");
}

PlannedOutput planned_feedback(const std::string& path) {
    return {.option = "--feedback",
            .path = path,
            .format = html_format("feedback pages", ".unanswered"), // a rule of their style sheet
            .members = OutputMembers{[](const std::string& name) { return name.ends_with(".html"); }, ".html"}};
}

OutputFormat worksheets_format(bool is_answer_key) {
    const auto matches = [is_answer_key](std::string_view bytes) {
        const bool has_answers = bytes.find(R"(<table class="answers")") != std::string_view::npos;
        return html_format("", "section + section { break-before: page; }").matches(bytes) &&
               has_answers == is_answer_key;
    };
    return {is_answer_key ? "an answer key" : "a set of worksheets", matches};
}

} // namespace app
