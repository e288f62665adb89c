#include "app/framework/user_json.h"

#include <nlohmann/json.hpp>

#include "app/system/file_system.h"
#include "raft/file/text/json_value.h"

namespace app {

std::optional<std::string> read_user_file(const std::filesystem::path& path) {
    constexpr std::size_t kMaxBytes = std::size_t{4} << 20U;
    if (path.empty()) return std::nullopt;
    auto text = read_text_file(path.string(), kMaxBytes);
    if (std::holds_alternative<file::Problem>(text)) return std::nullopt;
    return std::get<std::string>(std::move(text));
}

nlohmann::json parse_user_json(std::string_view text) {
    // Copying or comparing a deeply nested value would overflow the stack, so what is deeper is skipped.
    const auto is_kept = [](int depth, nlohmann::json::parse_event_t, const nlohmann::json&) {
        constexpr int kMaxDepth = 32;
        return depth <= kMaxDepth;
    };
    nlohmann::json root =
        nlohmann::json::parse(file::tidy_json(text), is_kept, /*allow_exceptions=*/false, /*ignore_comments=*/true);
    if (root.is_discarded()) return nullptr;
    return root;
}

nlohmann::json read_user_json(const std::filesystem::path& path) {
    return parse_user_json(read_user_file(path).value_or(""));
}

const nlohmann::json& member_of(const nlohmann::json& object, std::string_view key) {
    static const nlohmann::json kNull;
    const auto member = object.find(std::string(key));
    return member == object.end() ? kNull : *member;
}

std::vector<std::string> strings_in(const nlohmann::json& list) {
    std::vector<std::string> strings;
    for (const nlohmann::json& element : list) {
        if (element.is_string()) strings.push_back(element.get<std::string>());
    }
    return strings;
}

} // namespace app
