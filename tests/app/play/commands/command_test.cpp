// The command table is complete: each command has its texts in every language and its row in docs/keys.md.
#include <gtest/gtest.h>

#include <fstream>
#include <map>
#include <nlohmann/json.hpp>
#include <set>
#include <sstream>

#include "app/play/commands/command_table.h"
#include "app/play/files/open_document.h"
#include "raft/raftarium/checked_run.h"
#include "tests/source_folder.h"

namespace {

using app::Command;

nlohmann::json catalog_json(const std::string& language) {
    std::ifstream file(tests::source_folder() / "assets" / "i18n" / (language + ".json"));
    return nlohmann::json::parse(file);
}

// Removes spaces and commas, because the help writes "F1  ?" where docs/keys.md writes "F1, ?".
std::string without_separators(std::string_view keys) {
    std::string result;
    for (const char c : keys) {
        if (c != ' ' && c != ',') result += c;
    }
    return result;
}

// Returns the rows of the key tables in docs/keys.md, as a map from keys to description.
std::map<std::string, std::string> documented_keys() {
    std::ifstream page(tests::source_folder() / "docs" / "keys.md");
    std::map<std::string, std::string> rows;
    bool in_key_table = false;
    for (std::string line; std::getline(page, line);) {
        if (!line.starts_with("| ")) {
            const bool is_header_rule = line.starts_with("|"); // "|---|---|"
            if (!is_header_rule) in_key_table = false;
            continue;
        }
        // A row reads "| keys | description |".
        const std::size_t middle = line.find(" | ");
        const std::string keys = line.substr(2, middle - 2);
        if (in_key_table) rows[without_separators(keys)] = line.substr(middle + 3);
        if (keys == "key") in_key_table = true; // this is the header row
    }
    return rows;
}

TEST(CommandTable, has_texts_in_both_languages) {
    for (const char* language : {"en", "zh"}) {
        const nlohmann::json catalog = catalog_json(language);
        for (const app::CommandInfo& command : app::all_commands()) {
            for (const std::string_view key : {command.help, command.menu})
                EXPECT_TRUE(key.empty() || catalog.contains(key)) << language << " lacks " << key;
        }
    }
}

TEST(CommandTable, gives_each_key_to_one_command) {
    std::set<std::string> keys;
    for (const app::CommandInfo& command : app::all_commands()) {
        for (const app::Shortcut key : command.keys)
            EXPECT_TRUE(key.empty() || keys.insert(app::label_of(key)).second) << app::label_of(key);
        EXPECT_TRUE(!command.keys.front().empty() || !command.menu.empty()) << "neither a key nor a menu entry";
    }
}

// Each row begins with the text of the help; docs/keys.md may add to it.
TEST(CommandTable, matches_the_key_documentation) {
    auto rows = documented_keys();
    const nlohmann::json catalog = catalog_json("en");
    for (const app::CommandInfo& command : app::all_commands()) {
        if (command.keys.front().empty()) continue;
        const std::string text = command.help.empty() ? "" : catalog.at(command.help);
        const auto row = rows.find(without_separators(command.keys_in_help()));
        ASSERT_TRUE(row != rows.end()) << "docs/keys.md lacks: | " << command.keys_in_help() << " | " << text << " |";
        EXPECT_TRUE(row->second.starts_with(text)) << "docs/keys.md: " << row->second << "\nthe help: " << text;
        const std::string alternative_key = app::label_of(command.keys.back());
        EXPECT_TRUE(command.keys_in_help().find(alternative_key) != std::string_view::npos ||
                    row->second.find(alternative_key) != std::string::npos)
            << "docs/keys.md does not name the key " << alternative_key;
    }
    // Conversely, each row must belong to a command.
    for (const app::CommandInfo& command : app::all_commands())
        rows.erase(without_separators(command.keys_in_help()));
    for (const auto& [keys, text] : rows)
        ADD_FAILURE() << "docs/keys.md: no command has the keys " << keys;
}

TEST(CommandTable, has_the_same_groups_as_the_key_documentation) {
    std::ostringstream content;
    content << std::ifstream(tests::source_folder() / "docs" / "keys.md").rdbuf();
    const std::string page = without_separators(content.str());
    const nlohmann::json catalog = catalog_json("en");
    for (const app::KeyGroup& group : app::key_groups()) {
        const std::string heading = catalog.at(group.heading);
        const std::size_t start = page.find("\n##" + without_separators(heading) + "\n");
        ASSERT_NE(start, std::string::npos) << "docs/keys.md lacks the heading " << heading;
        const std::string section = page.substr(start, page.find("\n##", start + 1) - start);
        for (const app::CommandInfo* command : group.rows) {
            EXPECT_NE(section.find("\n|" + without_separators(command->keys_in_help()) + "|"), std::string::npos)
                << command->keys_in_help() << " is not under " << heading;
        }
    }
}

// Returns the catalog key of the reason, or an empty string if the command is available.
std::string why_not(const file::Scenario& scenario, Command command) {
    const app::Session session(scenario);
    const app::ViewState view_state;
    const auto reason = app::outcome_of(command, {session, session.world(), view_state, app::Overlays{}}).why_not;
    return reason ? reason->key : "";
}

TEST(CommandTable, says_why_a_command_is_not_available) {
    const file::Scenario scenario;
    EXPECT_EQ(why_not(scenario, Command::Heal), "keys.why_heal");
    EXPECT_EQ(why_not(scenario, Command::Undo), "keys.why_undo");
    EXPECT_EQ(why_not(scenario, Command::Start), "keys.why_start");
    EXPECT_EQ(why_not(scenario, Command::KillOrRestart), "keys.why_select");
    EXPECT_EQ(why_not(scenario, Command::DropSelected), "keys.why_no_message");
    EXPECT_EQ(why_not(scenario, Command::Save), "");
}

TEST(CommandTable, commands_that_change_the_cluster_are_refused_for_an_imported_trace) {
    const auto parsed =
        raftarium::parse_run("{\"event\": \"cluster\", \"nodes\": 3}\n{\"node\": \"A\", \"role\": \"leader\"}");
    const auto& scenario = std::get<file::Scenario>(parsed);
    ASSERT_TRUE(scenario.config.imported);
    for (const app::CommandInfo& command : app::all_commands()) {
        const bool refused = why_not(scenario, command.command) == "keys.why_told";
        EXPECT_EQ(refused, (command.traits & app::ChangesCluster) != 0) << app::key_label(command.command);
    }
}

} // namespace
