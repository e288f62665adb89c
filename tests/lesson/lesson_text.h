// Helpers that build small lessons as text and report their errors.
#pragma once

#include <gtest/gtest.h>

#include <array>
#include <string>
#include <string_view>

#include "raft/lesson/compile.h"
#include "raft/lesson/lesson_json.h"

namespace lesson_test {

// The part names of the application's UI.
inline lesson::PartNames parts() {
    static constexpr std::array<std::string_view, 11> kToHide{
        "roles", "values", "terms", "rings", "logs", "clients", "links", "messages", "timeline", "inspector", "events"};
    static constexpr std::array<std::string_view, 6> kToPointAt{"timeline", "inspector", "events",
                                                                "top_bar",  "request",   "code"};
    return {kToHide, kToPointAt};
}

// One chapter over a world of three nodes in which A leads from about 120 ms on.
inline std::string lesson_with_steps(const std::string& steps, const std::string& chapter_fields = "") {
    return R"({ "raftarium": 1, "languages": ["en", "zh"], "title": { "en": "T", "zh": "题" }, "chapters": [
      { "id": "c", "title": { "en": "C", "zh": "章" }, )" +
           chapter_fields + R"("world": { "nodes": 3, "seed": 1,
        "inputs": [{ "at": 100, "do": "timeout", "node": "A" }], "begin": { "when": { "leader": "A" }, "then": 20 } },
        "beats": [)" +
           steps + "] } ] }";
}

inline std::string step(const std::string& id, const std::string& fields = "") {
    return R"({ "id": ")" + id + R"(", "text": { "en": "Words.", "zh": "文字。" })" + (fields.empty() ? "" : ", ") +
           fields + " }";
}

inline lesson::Lesson read(const std::string& text) {
    auto result = lesson::read_lesson(text, parts());
    if (const auto* problem = std::get_if<file::Problem>(&result)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    return std::get<lesson::Lesson>(std::move(result));
}

// Returns "location: message" for the problem that prevents reading the file, or "fine" if there is none.
inline std::string read_error(const std::string& text) {
    const auto result = lesson::read_lesson(text, parts());
    const auto* problem = std::get_if<file::Problem>(&result);
    return problem == nullptr ? "fine" : problem->location + ": " + problem->message;
}

// Returns the defects of the lesson, one per line.
inline std::string defects_of(const std::string& text) {
    std::string lines;
    for (const lesson::Defect& defect : lesson::check(read(text)).defects)
        lines += defect.location + ": " + defect.message + '\n';
    return lines;
}

} // namespace lesson_test
