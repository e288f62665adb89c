// A link opens what was shown when it was made. A broken or hostile link is rejected with a one-line message and
// changes nothing.
#include "app/framework/share_link.h"

#include <gtest/gtest.h>
#include <zlib.h>

#include "app/play/files/open_link.h"
#include "app/program/features.h"
#include "app/program/startup.h"
#include "app/system/base64_zlib.h"
#include "raft/file/scenario/scenario.h"
#include "raft/sim/random.h"
#include "tests/app/interface.h"
#include "tests/milliseconds.h"
#include "tests/source_folder.h"

namespace {

using app::ShareLink;
using app_tests::Interface;

// Compresses the text with zlib and encodes it as base64url, as the web page does.
std::string packed(const std::string& text) {
    uLongf size = compressBound(text.size());
    std::string bytes(size, '\0');
    EXPECT_EQ(compress(reinterpret_cast<Bytef*>(bytes.data()), &size, reinterpret_cast<const Bytef*>(text.data()),
                       text.size()),
              Z_OK);
    constexpr std::string_view kAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    std::string encoded;
    unsigned bits = 0;
    int pending_bits = 0; // the number of low bits of `bits` that are not encoded yet
    for (std::size_t i = 0; i < size; ++i) {
        bits = bits << 8U | static_cast<unsigned char>(bytes[i]);
        for (pending_bits += 8; pending_bits >= 6; pending_bits -= 6)
            encoded += kAlphabet[bits >> static_cast<unsigned>(pending_bits - 6) & 63U];
    }
    if (pending_bits > 0) encoded += kAlphabet[bits << static_cast<unsigned>(6 - pending_bits) & 63U];
    return encoded;
}

// Returns the location of the problem in the link, or "" if it is valid.
std::string problem_with(std::string_view text) {
    const auto parsed = app::read_link(text, app::features());
    const auto* problem = std::get_if<file::Problem>(&parsed);
    return problem == nullptr ? std::string() : problem->location;
}

std::string link_to_a_run() {
    file::Scenario scenario = app_tests::quiet_scenario();
    scenario.inputs = {{400 * kMs, sim::Kill{1}}};
    return "https://example.org/raft/#run=" + packed(file::write_compactly(scenario)) + "&at=450&lang=zh&tab=why";
}

TEST(ShareLink, carries_the_run_its_time_and_the_view) {
    const auto parsed = app::read_link(link_to_a_run(), app::features());
    const ShareLink& link = std::get<ShareLink>(parsed);
    EXPECT_NE(link.run.find("\"kill\""), std::string::npos);
    EXPECT_EQ(link.position, sim::Position(450 * kMs));
    EXPECT_EQ(link.language, "zh");
    EXPECT_EQ(link.tab, app::Tab::Why);
}

TEST(ShareLink, parameters_round_trip) {
    const ShareLink original{.lesson = "walkthrough", .step = 42, .language = "zh", .dark = true, .no_panels = true};
    const auto parsed = app::read_link("#" + app::link_parameters(original), app::features());
    const ShareLink& reread = std::get<ShareLink>(parsed);
    EXPECT_EQ(reread.lesson, original.lesson);
    EXPECT_EQ(reread.step, original.step);
    EXPECT_EQ(reread.language, original.language);
    EXPECT_EQ(reread.dark, original.dark);
    EXPECT_TRUE(reread.no_panels);
}

TEST(ShareLink, error_names_the_invalid_parameter) {
    EXPECT_EQ(problem_with("#run=AAAA"), "link: run");
    EXPECT_EQ(problem_with("#run=no letters!"), "link: run");
    EXPECT_EQ(problem_with("#lesson=../../etc/passwd"), "link: lesson");
    EXPECT_EQ(problem_with("#scenario=a/b"), "link: scenario");
    EXPECT_EQ(problem_with("#scenario=story&later=what+a+newer+one+says"), "");
}

lesson::CompiledLesson timing_lesson() {
    auto opened = app::open_file((tests::source_folder() / "assets/lessons/timing.json").string());
    return std::get<lesson::CompiledLesson>(std::move(opened));
}

// Returns the parameters that the program would write for what the link opens, followed by those that it ignored.
std::string canonical_form(const std::string& link) {
    const std::filesystem::path assets = tests::source_folder() / "assets";
    const auto languages = app::Languages::load(assets);
    const auto parsed = app::open_link(link, assets, std::get<app::Languages>(languages), app::features());
    const auto* opened = std::get_if<app::OpenedShareLink>(&parsed);
    if (opened == nullptr) return "is refused";
    std::string text = app::link_parameters(opened->link);
    for (const std::string& parameter : opened->link.ignored)
        text += " without " + parameter;
    return text;
}

TEST(ShareLink, invalid_parameters_are_ignored_and_the_rest_is_used) {
    const lesson::CompiledLesson timing = timing_lesson();
    // Mail and chat programs add punctuation to links, escape them or change their case.
    EXPECT_EQ(canonical_form("#lesson=walkthrough&beat=42."), "lesson=walkthrough&beat=42");
    EXPECT_EQ(canonical_form("(https://example.org/#lesson=walkthrough%26beat%3D42)"), "lesson=walkthrough&beat=42");
    EXPECT_EQ(canonical_form("#lesson=walkthrough&amp;beat=42"), "lesson=walkthrough&beat=42");
    EXPECT_EQ(canonical_form("#Lesson=Walkthrough&Lang=ZH-cn"), "lesson=walkthrough&lang=zh");
    EXPECT_EQ(canonical_form("#lesson=timing&beat=9999"),
              "lesson=timing&beat=" + std::to_string(timing.steps.size()) + " without beat=9999");
    EXPECT_EQ(canonical_form("#lesson=timing&beat=0"), "lesson=timing&beat=1 without beat=0");
    // Links count steps from 1, and step() from 0.
    EXPECT_EQ(canonical_form("#lesson=timing&beat=" + timing.step(2).id), "lesson=timing&beat=3");
    EXPECT_EQ(canonical_form("#lesson=timing&beat=no-such-beat"), "lesson=timing without beat=no-such-beat");
    EXPECT_EQ(canonical_form("#scenario=story&at=soon&tab=all&theme=blue&lang=xx&at=600"),
              "scenario=story&at=600 without at=soon without tab=all without theme=blue without lang=xx");
}

TEST(ShareLink, carries_the_question) {
    for (const std::string why : {"committed.C.3", "voted.B.A", "answered.2", "some_leader", "arrived.17"})
        EXPECT_EQ(canonical_form("#scenario=story&at=600&tab=why&why=" + why),
                  "scenario=story&at=600&tab=why&why=" + why);
    EXPECT_EQ(canonical_form("#scenario=story&why=committed.x"), "scenario=story without why=committed.x");
}

TEST(ShareLink, oversized_run_is_rejected) {
    EXPECT_EQ(problem_with("#run=" + packed(std::string(std::size_t{40} * 1024 * 1024, ' '))), "link: run");
}

// Random corruption must never crash the parser.
TEST(ShareLink, damaged_link_opens_or_is_rejected) {
    const std::string intact = link_to_a_run();
    sim::Random random(7);
    int refused = 0;
    for (int i = 0; i < 3000; ++i) {
        std::string text = intact;
        for (auto changes = random.between(1, 4); changes > 0; --changes) {
            const auto index = static_cast<std::size_t>(random.between(0, static_cast<std::int64_t>(text.size()) - 1));
            if (random.chance(20)) text.resize(index + 1);
            text[std::min(index, text.size() - 1)] = static_cast<char>(random.between(32, 126)); // printable ASCII
        }
        const auto parsed = app::read_link(text, app::features());
        if (const auto* link = std::get_if<ShareLink>(&parsed)) {
            const auto opened = app::open_text(link->run);
            refused += std::holds_alternative<file::Problem>(opened) ? 1 : 0;
        } else {
            ++refused;
        }
    }
    EXPECT_GT(refused, 1000); // shows that the damage often hits a part that matters
}

TEST(ShareLink, pasted_link_opens_the_run_at_its_time) {
    Interface ui;
    ImGui::SetClipboardText(link_to_a_run().c_str());
    ui.apply(app::Paste{});
    ui.run_frames(2);
    EXPECT_EQ(app_tests::inputs_of(ui.session()), (std::vector<sim::TimedInput>{{400 * kMs, sim::Kill{1}}}));
    EXPECT_EQ(ui.session().now(), 450 * kMs);
    EXPECT_FALSE(ui.session().playing());
}

TEST(ShareLink, broken_link_changes_nothing) {
    Interface ui;
    ui.pause_at(300 * kMs);
    const auto identity = ui.session().identity();
    ImGui::SetClipboardText("https://example.org/#run=eJx");
    ui.apply(app::Paste{});
    EXPECT_EQ(ui.session().identity(), identity);
    EXPECT_EQ(ui.overlays().notice->key, "error.link");
}

TEST(ShareLink, link_on_the_command_line_is_opened_at_startup) {
    const auto parsed = app::prepare_startup({.file = link_to_a_run()});
    const auto* startup = std::get_if<app::Startup>(&parsed);
    ASSERT_NE(startup, nullptr) << std::get<std::string>(parsed);
    EXPECT_EQ(startup->scenario.inputs.size(), 1U);
    EXPECT_EQ(startup->at, 450 * kMs);
    EXPECT_EQ(startup->settings.language, "zh");
    const auto invalid = app::prepare_startup({.file = "#lesson=no-such-lesson"});
    EXPECT_TRUE(std::holds_alternative<std::string>(invalid));
}

} // namespace
