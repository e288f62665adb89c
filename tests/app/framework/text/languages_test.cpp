// Both languages are complete: they have the same keys and placeholders, every key that the program uses, and a glyph
// for every character.
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <fstream>
#include <nlohmann/json.hpp>
#include <regex>
#include <set>

#include "app/framework/text/short_text.h"
#include "app/play/text/event_text.h"
#include "app/system/assets.h"
#include "raft/check/invariants.h"
#include "tests/app/interface.h"
#include "tests/source_folder.h"
#include "third_party/fonts/font_metrics.h"

namespace {

const render::Catalog& catalog_of(std::string_view language) {
    return app_tests::languages().get(language).catalog;
}

std::set<std::string> placeholders_in(const std::string& text) {
    std::set<std::string> placeholders;
    static const std::regex kPlaceholder("\\{[a-z_]+\\}");
    for (std::sregex_iterator it(text.begin(), text.end(), kPlaceholder), end; it != end; ++it)
        placeholders.insert(it->str());
    return placeholders;
}

std::string read_source_file(const std::filesystem::path& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
}

// Returns every string literal in the sources that looks like a catalog key.
std::set<std::string> keys_in_sources(const render::Catalog& catalog) {
    std::set<std::string> prefixes;
    for (const auto& [key, text] : catalog.all())
        prefixes.insert(key.substr(0, key.find('.')));
    std::set<std::string> keys;
    const std::regex literal("\"([a-z]+)\\.([a-z0-9_.-]*[a-z0-9])\"");
    for (const char* folder : {"app", "render"}) {
        for (const auto& entry : std::filesystem::recursive_directory_iterator(tests::source_folder() / folder)) {
            if (entry.path().extension() != ".cpp" && entry.path().extension() != ".h") continue;
            const std::string text = read_source_file(entry.path());
            for (std::sregex_iterator it(text.begin(), text.end(), literal), end; it != end; ++it) {
                const std::string prefix = it->str(1);
                const std::string suffix = it->str(2);
                const bool is_file_name = suffix == "json" || suffix == "h" || suffix == "png";
                if (prefixes.contains(prefix) && !is_file_name) keys.insert(it->format("$1.$2"));
            }
        }
    }
    return keys;
}

// Reads the file directly, because the program falls back to English for missing texts.
nlohmann::json file_of(const std::string& language) {
    std::ifstream file(app_tests::assets() / "i18n" / (language + ".json"));
    return nlohmann::json::parse(file);
}

TEST(Catalog, both_languages_have_the_same_keys_and_placeholders) {
    const nlohmann::json english = file_of("en");
    const nlohmann::json chinese = file_of("zh");
    for (const auto& [key, text] : english.items()) {
        ASSERT_TRUE(chinese.contains(key)) << key;
        for (const render::PluralForm form : {render::PluralForm::Singular, render::PluralForm::Plural}) {
            EXPECT_EQ(placeholders_in(render::pluralize(text.get<std::string>(), form)),
                      placeholders_in(render::pluralize(chinese[key].get<std::string>(), form)))
                << key;
        }
    }
    for (const auto& [key, text] : chinese.items())
        EXPECT_TRUE(english.contains(key)) << key;
}

TEST(Catalog, every_key_used_in_the_sources_exists) {
    const render::Catalog english = catalog_of("en");
    const auto keys = keys_in_sources(english);
    EXPECT_GT(keys.size(), 100U);
    for (const std::string& key : keys)
        EXPECT_TRUE(english.contains(key)) << key;
}

TEST(Catalog, every_scenario_has_a_title_and_a_hint_in_every_language) {
    std::set<std::string> keys;
    for (const auto& path : app::scenario_files(app_tests::assets())) {
        const std::string title = "scenario." + path.stem().string();
        keys.insert({title, title + ".look"});
    }
    EXPECT_GE(keys.size(), 2U * 16U); // a title and a hint for at least 16 scenarios
    for (const char* language : {"en", "zh"}) {
        const nlohmann::json texts = file_of(language);
        for (const std::string& key : keys)
            EXPECT_TRUE(texts.contains(key)) << language << ": " << key;
        for (const auto& [key, text] : texts.items())
            EXPECT_TRUE(!key.starts_with("scenario.") || keys.contains(key)) << language << ": of no scenario: " << key;
    }
}

TEST(Catalog, a_judgement_with_one_vote_uses_the_singular) {
    const render::Catalog& catalog = catalog_of("en");
    const raft::Judgement won{.rule = raft::Rule::LeadWithMajority,
                              .held = true,
                              .facts = {raft::FactValue{raft::Fact::Votes, 1}, {raft::Fact::Needed, 1}}};
    EXPECT_EQ(app::judgement_text(won, {}, 1, catalog), "it has counted 1 vote out of 1; a majority is 1");
}

TEST(Catalog, every_event_judgement_and_property_has_a_sentence) {
    const render::Catalog english = catalog_of("en");
    for (std::size_t kind = 0; kind < raft::kNodeEventNames.size(); ++kind) {
        const std::string key = app::event_key(static_cast<raft::NodeEventKind>(kind));
        EXPECT_TRUE(english.contains(key)) << key;
    }
    for (const raft::RuleInfo& rule : raft::kFigure2Rules) {
        for (const bool held : {true, false}) {
            EXPECT_TRUE(english.contains(app::judgement_key(rule.rule, held))) << rule.id;
            EXPECT_TRUE(english.contains(app::rule_key(rule.rule))) << rule.id;
        }
    }
    for (const raft::Rule rule :
         {raft::Rule::VoteOnlyInCurrentTerm, raft::Rule::VoteOncePerTerm, raft::Rule::VoteOnlyIfUpToDate}) {
        EXPECT_TRUE(english.contains(app::refusal_key(rule))) << raft::info(rule).id;
    }
    for (const std::string_view id : check::kPropertyIds) {
        EXPECT_TRUE(english.contains("safety." + std::string(id))) << id;
    }
    // The Safety tab defines only the properties of Figure 3.
    for (std::size_t i = 0; i < check::kPropertyIds.size(); ++i) {
        const std::string key = "safety." + std::string(check::kPropertyIds[i]) + ".means";
        EXPECT_EQ(english.contains(key), i < check::kFigure3PropertyCount) << key;
    }
}

TEST(Catalog, every_character_has_a_glyph) {
    for (const char* language : {"en", "zh"}) {
        const render::Catalog catalog = catalog_of(language);
        for (const auto& [key, text] : catalog.all()) {
            const char* at = text.c_str();
            while (*at != '\0') {
                unsigned code_point = 0;
                at += ImTextCharFromUtf8(&code_point, at, nullptr);
                for (const fonts::Face face : {fonts::Face::Regular, fonts::Face::SemiBold, fonts::Face::Bold}) {
                    EXPECT_TRUE(fonts::can_show(face, code_point)) << key << ": U+" << std::hex << code_point;
                }
            }
        }
    }
}

TEST(Catalog, the_error_for_a_broken_file_names_the_key) {
    app_tests::TempFolder folder;
    std::filesystem::create_directories(folder.path() / "i18n");
    std::ofstream(folder.path() / "i18n" / "en.json") << "{\"app.product\": 5}";
    const auto languages = app::Languages::load(folder.path());
    ASSERT_TRUE(std::holds_alternative<std::string>(languages));
    EXPECT_NE(std::get<std::string>(languages).find("app.product"), std::string::npos);
}

TEST(Languages, adding_a_file_adds_a_language) {
    app_tests::TempFolder folder;
    std::filesystem::copy(app_tests::assets() / "i18n", folder.path() / "i18n");
    std::ofstream(folder.path() / "i18n" / "de.json")
        << R"({"language.name": "Deutsch", "language.sign": "DE", "app.yes": "Ja"})";
    const auto loaded = app::Languages::load(folder.path());
    ASSERT_TRUE(std::holds_alternative<app::Languages>(loaded));
    const auto& languages = std::get<app::Languages>(loaded);
    EXPECT_EQ(languages.codes(), "en or de or zh");
    EXPECT_EQ(languages.abbreviations(), "EN / DE / 中");
    EXPECT_EQ(languages.next_after("en").code, "de");
    EXPECT_EQ(languages.next_after("zh").code, "en");
    EXPECT_EQ(languages.get("de").catalog.get("app.yes"), "Ja");
    EXPECT_EQ(languages.get("de").catalog.get("app.no"), languages.get("en").catalog.get("app.no"))
        << "missing texts fall back to English";

    // A damaged file and an editor's lock file, which is a dangling link, are both skipped.
    std::ofstream(folder.path() / "i18n" / "fr.json") << "{ half";
    std::filesystem::create_symlink("nowhere", folder.path() / "i18n" / ".#zh.json");
    const auto again = app::Languages::load(folder.path());
    ASSERT_TRUE(std::holds_alternative<app::Languages>(again)) << "the program starts though one file is wrong";
    EXPECT_EQ(std::get<app::Languages>(again).codes(), "en or de or zh");
}

TEST(Languages, follow_the_system_locale) {
    EXPECT_EQ(app_tests::languages().of_locale("zh_CN.UTF-8").code, "zh");
    EXPECT_EQ(app_tests::languages().of_locale("de_DE.UTF-8").code, "en");
    EXPECT_EQ(app_tests::languages().of_locale("C").code, "en");
}

TEST(Assets, are_looked_up_in_the_environment_variable_first) {
    app_tests::TempFolder folder;
    std::filesystem::create_directories(folder.path() / "bin");
    std::filesystem::create_directories(folder.path() / "mine" / "i18n");
    std::filesystem::create_directories(folder.path() / "share" / "raftarium" / "i18n");
    std::ofstream(folder.path() / "mine" / "i18n" / "en.json") << "{}";
    std::ofstream(folder.path() / "share" / "raftarium" / "i18n" / "en.json") << "{}";
    const auto program = folder.path() / "bin" / "raftarium";
    EXPECT_EQ(app::find_assets((folder.path() / "mine").string(), program), folder.path() / "mine");
    EXPECT_EQ(app::find_assets("", program), folder.path() / "share" / "raftarium");
}

// A run does not record whether an input came from the user, a file, a lesson or the explorer.
TEST(Catalog, no_text_about_a_run_says_that_the_user_acted) {
    const std::regex about_run(R"((act|input|event|lost|story|move|because|why|answer)\..*)");
    const std::regex names_user(R"(\b[Yy]our?\b|你)");
    for (const char* language : {"en", "zh"}) {
        for (const auto& [key, text] : catalog_of(language).all()) {
            // These two say what the user can do next.
            if (key == "answer.if_you_wait" || key == "answer.time_stopped") continue;
            if (!std::regex_match(std::string(key), about_run)) continue;
            EXPECT_FALSE(std::regex_search(std::string(text), names_user)) << key << ": " << text;
        }
    }
}

TEST(Catalog, input_that_ends_a_fault_has_its_own_text) {
    const render::Catalog& catalog = catalog_of("en");
    EXPECT_EQ(app::input_text(sim::Loss{0, {}, {}}, 5, catalog), "Messages are no longer lost at random (everywhere)");
    EXPECT_EQ(app::input_text(sim::Duplicate{0}, 5, catalog), "Messages between nodes are no longer duplicated");
    EXPECT_EQ(app::input_text(sim::Kill{sim::kTheLeader}, 5, catalog).find("nobody"), std::string::npos);
}

} // namespace
