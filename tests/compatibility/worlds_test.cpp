// A file that any version of the program has written or accepted plays the same for ever. worlds.txt in each folder
// lists fingerprints of the worlds that its files lead to; README.md says how to create that list.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <fstream>

#include "app/framework/share_link.h"
#include "app/play/files/open_document.h"
#include "app/play/files/open_link.h"
#include "app/program/features.h"
#include "raft/file/scenario/fingerprint.h"
#include "raft/file/text/numbers.h"
#include "raft/sim/cursor.h"
#include "tests/compatibility/stored.h"
#include "tests/golden.h"

namespace {

namespace fs = std::filesystem;

// Returns the time in milliseconds and the fingerprint of the world at that time, such as " 250:9c1d…".
std::string world_at(const sim::Config& config, const std::vector<sim::TimedInput>& inputs, sim::Time at) {
    sim::Cursor cursor(config);
    cursor.play(sim::InputSequence(inputs), at);
    return fmt::format(" {}:{:016x}", file::write_milliseconds(at), file::fingerprint(cursor.world()));
}

// Returns a line for each branch: 0 is the scenario itself, 1 its first branch.
std::string worlds_of(const std::string& name, file::Scenario scenario) {
    constexpr int kMoments = 8; // several, because a world that has settled shows little of what came before
    const sim::Time end = scenario.until.value_or(sim::kSecond);
    std::string text;
    for (scenario.current_branch = 0; scenario.current_branch <= scenario.branches.size(); ++scenario.current_branch) {
        text += fmt::format("{} {}", name, scenario.current_branch);
        for (int part = 1; part <= kMoments; ++part)
            text += world_at(scenario.config, file::current_inputs(scenario), end * part / kMoments);
        text += '\n';
    }
    return text;
}

// Returns a line for each step of the lesson, with the world at the end of that step.
std::string worlds_of(const std::string& name, const lesson::CompiledLesson& lesson) {
    std::string text;
    for (std::size_t i = 0; i < lesson.steps.size(); ++i) {
        const lesson::CompiledEpisode& episode = lesson.episodes[lesson.steps[i].episode];
        text += fmt::format("{} {}{}\n", name, lesson.step(i).id,
                            world_at(episode.config, episode.inputs, lesson.steps[i].end));
    }
    return text;
}

std::string worlds_of(const std::string& name, const app::OpenedFile& opened) {
    if (const auto* scenario = std::get_if<file::Scenario>(&opened)) return worlds_of(name, *scenario);
    if (const auto* events = std::get_if<app::EventFileRun>(&opened)) return worlds_of(name, events->scenario);
    if (const auto* lesson = std::get_if<lesson::CompiledLesson>(&opened)) return worlds_of(name, *lesson);
    return {};
}

// Returns a line for each link, with its parameters. If the link embeds a run, the line also has the world it opens at.
std::string worlds_of_links(const std::string& name, const std::string& links) {
    const fs::path assets = tests::source_folder() / "assets";
    const auto languages = app::Languages::load(assets);
    std::string text;
    for (const std::string& link : golden::lines_of(links)) {
        const auto read = app::open_link(link, assets, std::get<app::Languages>(languages), app::features());
        const auto* opened = std::get_if<app::OpenedShareLink>(&read);
        text += fmt::format("{} {}", name, opened != nullptr ? app::link_parameters(opened->link) : "is refused");
        const auto* run =
            opened != nullptr && opened->path.empty() ? std::get_if<file::Scenario>(&opened->opened) : nullptr;
        if (run != nullptr)
            text += world_at(run->config, file::current_inputs(*run), opened->link.position.value_or(0).at);
        text += '\n';
    }
    return text;
}

std::string worlds_of_folder(const fs::path& folder) {
    std::string text;
    for (const fs::path& path : stored::files(folder)) {
        const std::string name = path.lexically_relative(folder).generic_string();
        if (path.extension() == ".json" || path.extension() == ".jsonl") text += worlds_of(name, app::open_file(path));
        if (path.extension() == ".links") text += worlds_of_links(name, stored::text_of(path));
    }
    return text;
}

TEST(Stored, files_play_as_they_did) {
    for (const fs::path& folder : stored::folders()) {
        const fs::path table = folder / "worlds.txt";
        const std::string worlds = stored::without_corrected(folder, worlds_of_folder(folder), ' ');
        if (!fs::exists(table) && std::getenv("RAFTARIUM_WRITE_GOLDENS") != nullptr) std::ofstream(table) << worlds;
        const std::string expected = stored::without_corrected(folder, stored::text_of(table), ' ');
        EXPECT_TRUE(expected == worlds) << table << '\n' << golden::difference(expected, worlds);
    }
}

} // namespace
