// Helpers for reading scenarios in tests.
#pragma once

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>
#include <sstream>
#include <string>

#include "raft/file/scenario/scenario.h"
#include "tests/source_folder.h"

namespace file {

inline Scenario read(std::string_view text) {
    auto scenario = read_scenario(text);
    if (const auto* problem = std::get_if<Problem>(&scenario)) {
        ADD_FAILURE() << problem->location << ": " << problem->message;
        return {};
    }
    return std::get<Scenario>(scenario);
}

inline Problem problem_of(std::string_view text) {
    const auto scenario = read_scenario(text);
    if (const auto* problem = std::get_if<Problem>(&scenario)) return *problem;
    ADD_FAILURE() << "was read: " << text;
    return {};
}

// The text of a scenario with these additional keys.
inline std::string scenario_with(const std::string& keys) {
    return R"({"raftarium": 1, )" + keys + "}";
}

// The text of a scenario with one input at 5 ms.
inline std::string scenario_with_input(const std::string& input) {
    return scenario_with(R"("inputs": [{"at": 5, )" + input + "}]");
}

inline std::string text_of(const std::filesystem::path& path) {
    std::ifstream file(path, std::ios::binary);
    EXPECT_TRUE(file) << path;
    std::stringstream text;
    text << file.rdbuf();
    return text.str();
}

// Returns the text of a scenario that comes with the program.
inline std::string shipped_scenario(const std::string& name) {
    return text_of(tests::source_folder() / "assets" / "scenarios" / (name + ".json"));
}

} // namespace file
