#include "raft/file/text/json_writer.h"

#include <nlohmann/json.hpp>

#include "raft/file/text/numbers.h"

namespace file::inline abi {
namespace {

std::string scalar(const Json& value) {
    return value.dump(-1, ' ', false, Json::error_handler_t::replace);
}

void append(std::string& text, const Json& value) {
    const bool is_object = value.is_object();
    if ((!is_object && !value.is_array()) || value.empty()) {
        text += scalar(value);
        return;
    }
    text += is_object ? "{ " : "[";
    bool first = true;
    for (const auto& [key, element] : value.items()) {
        if (!first) text += ", ";
        first = false;
        if (is_object) text += in_quotes(key) + ": ";
        append(text, element);
    }
    text += is_object ? " }" : "]";
}

} // namespace

std::string one_line(const Json& value) {
    std::string text;
    append(text, value);
    return text;
}

std::string in_quotes(std::string_view text) {
    return scalar(Json(text));
}

Json node_json(raft::NodeId node) {
    if (node >= raft::kMaxNodes) return nullptr;
    return std::string(1, raft::name_of(node));
}

// Times have few enough digits that the nearest double prints as exactly the same decimal.
Json time_json(sim::Time time) {
    if (time == sim::kNever) return nullptr;
    if (time % sim::kMillisecond == 0) return time / sim::kMillisecond;
    return static_cast<double>(time) / static_cast<double>(sim::kMillisecond);
}

} // namespace file::inline abi
