// Whatever a file may say stands in a file of some folder, so that no part of the formats is without its pin.
#include <gtest/gtest.h>

#include "app/framework/action.h"
#include "app/play/files/open_document.h"
#include "app/play/lesson/lesson_focus.h"
#include "raft/core/message.h"
#include "raft/file/scenario/config_json.h"
#include "raft/file/scenario/input_json.h"
#include "raft/sim/input_fields.h"
#include "raft/why/answers/claim.h"
#include "tests/compatibility/stored.h"

namespace {

class Coverage : public testing::Test {
  protected:
    Coverage() {
        for (const auto& folder : stored::folders()) {
            for (const auto& path : stored::files(folder)) {
                if (path.extension() != ".txt") texts_ += stored::text_of(path);
                const auto read = app::load_scenario(path.string());
                if (const auto* scenario = std::get_if<file::Scenario>(&read)) note(*scenario);
            }
        }
    }

    void expect(const std::string& text) const {
        EXPECT_NE(texts_.find(text), std::string::npos) << "no file has " << text << ": add one in a new folder";
    }
    void expect_name(std::string_view name) const { expect('"' + std::string(name) + '"'); }

    raft::RuleSet disabled_rules;
    raft::RuleSet extensions;

  private:
    void note(const file::Scenario& scenario) {
        for (const raft::RuleInfo& rule : raft::kSwitchableRules) {
            if (scenario.config.options.disabled_rules.contains(rule.rule)) disabled_rules.insert(rule.rule);
        }
        extensions.insert_all(scenario.config.options.extensions);
    }

    std::string texts_;
};

template <class... Kinds>
void for_each_kind(const std::variant<Kinds...>*, const auto& act) {
    (act(Kinds{}), ...);
}

TEST_F(Coverage, every_input_is_used_with_all_its_fields) {
    for_each_kind(static_cast<const sim::Input*>(nullptr), [&]<class Kind>(const Kind& input) {
        expect("\"do\": \"" + std::string(sim::InputSchema<Kind>::kName) + '"');
        sim::each_field(input, [&](std::string_view name, const auto&) { expect_name(name); });
    });
}

TEST_F(Coverage, every_rule_is_switched_off) {
    for (const raft::RuleInfo& rule : raft::kSwitchableRules)
        EXPECT_TRUE(disabled_rules.contains(rule.rule)) << rule.id;
}

TEST_F(Coverage, every_addition_is_used) {
    for (const raft::RuleInfo& rule : raft::kExtensions)
        EXPECT_TRUE(extensions.contains(rule.rule)) << rule.id;
}

TEST_F(Coverage, every_name_that_files_know_is_used) {
    expect_name(file::kSameAction);
    for (const std::string_view name : file::kTimingKeys)
        expect_name(name);
    for (const std::string_view name : raft::kBodyNames)
        expect_name(name);
    for (const std::string_view name : app::lesson_parts().to_hide)
        expect_name(name);
    for (const std::string_view name : app::lesson_parts().to_point_at)
        expect_name(name);
    for (const std::string_view name : why::kClaimNames) {
        if (name != "arrived") expect("\"so\": \"" + std::string(name) + '"'); // a lesson cannot name a message
    }
    for (const std::string_view name : app::kTabNames)
        expect("tab=" + std::string(name));
    expect("tab=logs");
}

} // namespace
