// Reads the JSON files in which the program keeps the user's settings, recent files and progress. A damaged file must
// not prevent the program from starting, so these functions skip whatever they do not understand.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace app {

// Returns the text as UTF-8, or nullopt if the path is empty or the file cannot be read.
std::optional<std::string> read_user_file(const std::filesystem::path& path);

// Accepts what people add when they edit a file, such as comments. Returns null if the text is not JSON.
nlohmann::json parse_user_json(std::string_view text);

// Reads and parses the file.
nlohmann::json read_user_json(const std::filesystem::path& path);

// Returns null if `object` is not an object or lacks the key.
const nlohmann::json& member_of(const nlohmann::json& object, std::string_view key);

// Returns those elements of a list that are strings.
std::vector<std::string> strings_in(const nlohmann::json& list);

} // namespace app
