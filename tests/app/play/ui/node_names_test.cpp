// A run with names calls no node by its letter.
#include <gmock/gmock.h>

#include <set>

#include "app/cli/why_report.h"
#include "app/play/lesson/run_as_lesson.h"
#include "app/play/text/spoken_text.h"
#include "render/figures/picture.h"
#include "tests/app/interface.h"
#include "tests/sim/varied_run.h"
#include "tests/sweep.h"

namespace app_tests {
namespace {

// The names are in lower case, so that a sentence that capitalizes one is found too.
sim::NodeNames numbered_names() {
    return sim::NodeNames(std::array<std::string, 1>{"n1"});
}

// Returns whether the text has a word such as "B", "ACD" or "N1".
bool misnames_node(std::string_view text, const render::Catalog& catalog) {
    const auto is_in_word = [](char c) { return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_'; };
    while (!text.empty()) {
        const std::string_view word(text.begin(), std::ranges::find_if_not(text, is_in_word));
        text.remove_prefix(std::max<std::size_t>(word.size(), 1));
        if (word.empty() || word == "ADD" || word == "ID" || (word == "A" && catalog.has_article_before(text)))
            continue;
        if (word.find_first_not_of("ABCDEFGHI") == std::string_view::npos) return true;
        if (word.size() == 2 && word[0] == 'N' && word[1] <= '9') return true;
    }
    return false;
}

// Collects what the window, its pictures and the command line say about a run.
class TextsOfRun {
  public:
    TextsOfRun(Interface& ui, const app::Language& language, std::set<std::string>& texts)
        : ui_(ui), language_(language), texts_(texts) {}

    void add_window_after(const app::Action& action) {
        ui_.apply(action);
        ui_.program().accessibility().refresh();
        ui_.run_frames(1);
        for (const app::AccessibleNode& node : ui_.program().accessibility().nodes())
            texts_.insert({node.name, node.value, node.description});
        texts_.insert(ui_.program().screen().spoken_text());
    }

    void add_picture() {
        const render::View view{.theme = &render::light_theme(),
                                .catalog = &language_.catalog,
                                .shows_variables = true,
                                .message_card = ui_.data().message_card};
        for (const render::Scene& scene :
             render::picture(ui_.session().history(), ui_.world(), {.show_timeline = true}, view, {0, 0, 1920, 1080})) {
            for (const render::Shape& shape : scene.shapes) {
                if (const auto* text = std::get_if<render::Text>(&shape)) texts_.insert(text->text);
            }
        }
    }

    void add_target(const render::Target& target) {
        add_window_after(app::Select{target});
        texts_.insert(app::spoken_text(target, ui_.world(), language_.catalog));
        for (const why::Claim& claim : why::false_claims(target, ui_.world()))
            texts_.insert(app::text_of(app::why_report(ui_.session(), claim, target, language_), language_.catalog));
        add_window_after(app::OpenMenu{target});
        ui_.key(ImGuiKey_Escape);
    }

  private:
    Interface& ui_;
    const app::Language& language_;
    std::set<std::string>& texts_;
};

void add_texts_of_random_run(std::uint64_t seed, const app::Language& language, std::set<std::string>& texts) {
    sim::testing::VariedRun run = sim::testing::varied_run(seed);
    run.config.names = numbered_names();
    // The texts for touch screens mention no keys, which are letters too.
    Setup setup{.scenario = {.config = run.config, .inputs = run.inputs},
                .size = {1920, 1400},
                .pointing_device = app::PointingDevice::Touch};
    setup.settings.language = language.code;
    Interface ui(setup);
    ui.pause_at(run.moment);
    TextsOfRun collector(ui, language, texts);
    collector.add_picture();
    const auto node = static_cast<raft::NodeId>(seed % run.config.options.nodes);
    collector.add_target(render::NodeTarget{node});
    for (std::size_t tab = 0; tab < app::kTabNames.size(); ++tab)
        collector.add_window_after(app::ShowTab{static_cast<app::Tab>(tab)});
    if (node > 0) collector.add_target(render::LinkTarget{0, node});
    if (const raft::Index last = ui.world().servers[node].node.log.last_index())
        collector.add_target(render::EntryTarget{node, last});
    if (!ui.world().clients.empty()) collector.add_target(render::ClientTarget{ui.world().clients[0].id});
    if (!ui.world().network.in_flight().empty()) {
        collector.add_window_after(app::OpenMessage{ui.world().network.in_flight().front()->id});
        collector.add_picture();
    }
}

TEST(NamedRuns, call_no_node_by_its_letter_in_either_language) {
    std::uint64_t seed = 0;
    for (const char* code : {"en", "zh"}) {
        const app::Language& language = languages().get(code, numbered_names());
        std::set<std::string> texts;
        for (std::uint64_t run = 0; run < tests::run_count(3, 20); ++run)
            add_texts_of_random_run(++seed, language, texts);
        EXPECT_THAT(texts, testing::Contains(testing::HasSubstr("n2 ")));
        for (const std::string& text : texts)
            EXPECT_FALSE(misnames_node(text, language.catalog)) << text;
        EXPECT_TRUE(misnames_node(language.catalog.fill("input.kill", {{"node", "A"}}), language.catalog));
    }
}

TEST(NamedRuns, keep_their_names_and_timeouts_in_a_link_and_as_a_lesson) {
    file::Scenario scenario = quiet_scenario();
    scenario.config.names = numbered_names();
    scenario.inputs = {{0, sim::SetOwnTimeout{1, sim::Range{sim::kSecond, sim::kSecond}}}};
    scenario.bookmarks = {{.position = sim::kSecond, .name = "Look"}};
    const std::string linked = Interface({.scenario = scenario}).program().screen().link().run;
    for (const std::string& text : {linked, app::write_run_as_lesson(scenario, "Mine", "en")}) {
        Interface ui;
        ui.apply(app::OpenPastedText{text});
        EXPECT_EQ(ui.world().config.names, numbered_names());
        EXPECT_TRUE(ui.world().servers[1].own_timeout);
    }
}

} // namespace
} // namespace app_tests
