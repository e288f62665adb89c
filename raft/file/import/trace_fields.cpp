#include "raft/file/import/trace_fields.h"

#include <algorithm>

#include "raft/file/text/numbers.h"

namespace file::inline abi {

std::optional<DateTime> date_in(const Field& field) {
    const auto* string = std::get_if<std::string>(&field.value()->value);
    return string != nullptr ? read_date_time(*string) : std::nullopt;
}

sim::Time read_timestamp(const Field& field) {
    const auto date = date_in(field);
    if (date && date->rest.empty()) return date->time;
    std::string text = number_in(*field.value()).value_or("");
    const std::size_t point = text.find('.');
    const bool lacks_exponent = text.find_first_of("eE") == std::string::npos;
    constexpr std::size_t kKeptDecimals = 3; // parse_milliseconds() rejects anything finer than a microsecond
    if (point != std::string::npos && lacks_exponent) text.resize(std::min(text.size(), point + 1 + kKeptDecimals));
    const auto time = parse_milliseconds(text);
    if (const auto* parsed = std::get_if<sim::Time>(&time)) return *parsed;
    field.reject("a number of ms, or a time such as \"2024-03-02T10:00:01.5Z\"");
    return 0;
}

std::string kind_of_event(const Fields& line) {
    const Field event = line["event"];
    return event.present() ? event.name("an event's name") : "state";
}

raft::Role read_role(const Field& field) {
    constexpr std::string_view kExpected = "\"follower\", \"candidate\" or \"leader\"";
    const std::string name = field.name(kExpected);
    if (name == "leader") return raft::Role::Leader;
    if (name == "candidate") return raft::Role::Candidate;
    if (name != "follower") field.reject(kExpected);
    return raft::Role::Follower;
}

} // namespace file::inline abi
