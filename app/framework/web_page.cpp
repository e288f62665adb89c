#include "app/framework/web_page.h"

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include "app/framework/lesson_library.h"
#include "app/framework/user_json.h"
#include "app/system/os/system.h"
#include "app/system/text_hash.h"
#include "raft/lesson/lesson_json.h"

namespace app {
namespace {

// index.html has this element.
constexpr std::string_view kContentStartTag = R"(<script type="application/json" id="content">)";

// Returns the text inside that element.
std::optional<std::string_view> content_element_of(std::string_view html) {
    const std::size_t tag = html.find(kContentStartTag);
    const std::size_t end = html.find("</script>", tag);
    if (end == std::string_view::npos) return std::nullopt;
    const std::size_t start = tag + kContentStartTag.size();
    return html.substr(start, end - start);
}

// The result is ASCII without any "<". So no text can end the element, and a server that names the wrong character set
// does no harm.
std::string content_as_json(const WebPageContent& content) {
    // Progress in a lesson is stored under the name of its file, and two lessons may have the same title.
    const std::string stem = fmt::format("{}-{}", file_stem(content.title), hash_of_text(0, content.text) % 100'000);
    const nlohmann::json root{
        {"link", content.link}, {"stem", stem}, {"text", content.text}, {"translations", content.translations}};
    std::string escaped;
    for (const char c : root.dump(-1, ' ', /*ensure_ascii=*/true, nlohmann::json::error_handler_t::replace)) {
        if (c == '<') {
            escaped += "\\u003c";
        } else {
            escaped += c;
        }
    }
    return escaped;
}

} // namespace

WebPageContent lesson_page_content(std::string title, std::string text, const std::string& path) {
    WebPageContent content{std::move(title), std::move(text)};
    auto untranslated = read_lesson(content.text, "-");
    auto* loaded = std::get_if<LoadedLesson>(&untranslated);
    if (loaded == nullptr) return content;
    for (const std::filesystem::path& neighbour : translations_of(path)) {
        // A file such as "week.teacher.json" is only named like a translation, and must not reach the students.
        const std::string translation = read_user_file(neighbour).value_or("");
        const bool is_valid = !lesson::add_translation(loaded->lesson, translation).has_value();
        if (is_valid) content.translations[neighbour.stem().extension().string() + ".json"] = translation;
    }
    return content;
}

std::filesystem::path blank_page_path(const std::filesystem::path& assets) {
    if (const std::string chosen = os::environment_variable("RAFTARIUM_PAGE"); !chosen.empty()) return chosen;
    const std::filesystem::path packaged = assets / "raftarium.html";
    const std::filesystem::path built = assets.parent_path() / "build-web" / "raftarium.html";
    return !os::status_of(packaged.string()) && os::status_of(built.string()) ? built : packaged;
}

std::optional<std::string> make_web_page(const std::filesystem::path& blank_page, const WebPageContent& content) {
    auto bytes = read_whole_file(blank_page.string());
    auto* html = std::get_if<std::string>(&bytes);
    const auto element = html != nullptr ? content_element_of(*html) : std::nullopt;
    if (!element) return std::nullopt;
    html->replace(static_cast<std::size_t>(element->data() - html->data()), element->size(), content_as_json(content));
    return std::move(*html);
}

std::optional<WebPageContent> read_web_page(std::string_view html) {
    const auto element = html.starts_with("<!") ? content_element_of(html) : std::nullopt;
    if (!element) return std::nullopt;
    const nlohmann::json root = parse_user_json(*element);
    const nlohmann::json& text = member_of(root, "text");
    const nlohmann::json& link = member_of(root, "link");
    if (!text.is_string() || !link.is_string()) return std::nullopt;
    return WebPageContent{.text = text.get<std::string>(), .link = link.get<std::string>()};
}

std::string carried_file(const std::filesystem::path& assets) {
    for (const std::filesystem::path& path : json_files(assets / "carried")) {
        if (!is_translation(path)) return path.string();
    }
    return {};
}

} // namespace app
