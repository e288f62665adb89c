// Helpers for converting the logs of other programs in tests.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "raft/file/import/foreign_log.h"
#include "tests/file/import/trace_helpers.h"

namespace file {

inline Conversion conversion_of(const std::string& log) {
    const auto kind = detect_log_format(log);
    if (!kind) {
        ADD_FAILURE() << "not recognised: " << log;
        return {};
    }
    const ConversionResult result = convert(*kind, log);
    if (const auto* problem = std::get_if<Problem>(&result)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    return std::get<Conversion>(result);
}

inline Scenario converted(const std::string& log) {
    return load_trace(conversion_of(log).events);
}

inline std::string conversion_error(ForeignLog kind, const std::string& log) {
    const ConversionResult result = convert(kind, log);
    const auto* problem = std::get_if<Problem>(&result);
    return problem == nullptr ? "was converted" : problem->location + ": " + problem->message;
}

inline std::string replace_all(std::string text, std::string_view from, std::string_view to) {
    for (std::size_t at = text.find(from); at != std::string::npos; at = text.find(from, at + to.size()))
        text.replace(at, from.size(), to);
    return text;
}

} // namespace file
