// Everything that the program says about a run is true. See statement.h.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <cstdlib>
#include <iostream>

#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "tests/app/statements/safety_runs.h"
#include "tests/source_folder.h"

namespace app_tests::statements {
namespace {

constexpr std::uint64_t kUsualRuns = 300;
constexpr std::uint64_t kRunsPerCounterexample = 5;

// Random runs seldom reach the damage that a flaw can do, so the stored counterexamples are checked too: first each at
// its end, and then at random times.
sim::testing::VariedRun counterexample_run(std::uint64_t number) {
    std::vector<explore::Flaw> flaws = explore::all_flaws();
    std::erase_if(flaws, [](const explore::Flaw& flaw) { return explore::damage_of(flaw) == explore::Damage::Cost; });
    const auto path =
        app::counterexample_path(tests::source_folder() / "assets", explore::id_of(flaws[number % flaws.size()]));
    const auto scenario = std::get<file::Scenario>(app::load_scenario(path.string()));
    const sim::Time end = scenario.until.value();
    return {scenario.config, scenario.inputs, number < flaws.size() ? end : sim::Random(number).between(0, end)};
}

// Set RAFTARIUM_FIRST_RUN to repeat a run, or to share a long search among processes.
std::uint64_t first_seed() {
    const char* value = std::getenv("RAFTARIUM_FIRST_RUN");
    return value != nullptr ? std::strtoull(value, nullptr, 10) : 1;
}

void expect_none_false(const FindingsByKey& findings) {
    for (const auto& [key, found] : findings) {
        if (found.false_count == 0) continue;
        ADD_FAILURE() << key << " fails " << found.false_count << " of " << found.count << " times, first with "
                      << found.first_false;
    }
}

void expect_both_plural_forms(const std::string& key, const Findings& found) {
    if (!has_plural_forms(key) || registry().is_rare_in_one_form(key)) return;
    EXPECT_GT(found.singular_count, 0U) << "no run produced the singular of " << key;
    EXPECT_LT(found.singular_count, found.count) << "no run produced the plural of " << key;
}

TEST(Statements, every_key_has_a_kind_and_every_statement_a_predicate) {
    for (const std::string& mistake : registry().mistakes(marker_catalog()))
        ADD_FAILURE() << mistake;
}

TEST(Statements, are_true_in_random_runs) {
    const std::uint64_t runs = sim::testing::run_count(kUsualRuns);
    FindingsByKey findings;
    for (std::uint64_t seed = first_seed(); seed < first_seed() + runs; ++seed) {
        SCOPED_TRACE("seed " + std::to_string(seed));
        Moment(seed, findings).check_all();
        if (seed % kRunsPerCounterexample == 0)
            Moment(seed, counterexample_run(seed / kRunsPerCounterexample - 1), findings).check_all();
    }
    check_safety_runs(findings);
    expect_none_false(findings);
    if (runs < kUsualRuns || first_seed() != 1) return; // only the first runs have all counterexamples and lessons
    for (const auto& [key, text] : marker_catalog().all()) {
        const Registry::Entry* entry = registry().find(key);
        if (entry == nullptr || entry->kind != Kind::Statement) continue;
        if (findings.contains(key)) {
            expect_both_plural_forms(key, findings.at(key));
        } else if (!registry().is_rare(key)) {
            ADD_FAILURE() << "no run produced " << key;
        } else if (runs > kUsualRuns) {
            std::cout << "no run produced the rare " << key << "\n";
        }
    }
}

TEST(Statements, each_one_about_safety_is_true_in_a_fixed_run) {
    FindingsByKey findings;
    check_safety_runs(findings);
    expect_none_false(findings);
    for (const auto& [key, text] : marker_catalog().all()) {
        if (!key.starts_with("safety.") || registry().find(key)->kind != Kind::Statement) continue;
        EXPECT_TRUE(findings.contains(key)) << "no fixed run produced " << key;
    }
}

TEST(Statements, are_true_if_nodes_have_their_own_timeouts) {
    FindingsByKey findings;
    for (std::uint64_t seed = 2; seed < 2 + sim::testing::run_count(30); ++seed) {
        sim::testing::VariedRun run = sim::testing::varied_run(seed);
        sim::Random random(seed);
        for (raft::NodeId node = 0; node < run.config.options.nodes; ++node) {
            const sim::Time timeout = random.between(4, 40) * 20 * sim::kMillisecond;
            if (random.chance(70))
                run.inputs.insert(run.inputs.begin(), {0, sim::set_own_timeout(node, {timeout, timeout})});
        }
        Moment(seed, std::move(run), findings).check_all();
    }
    expect_none_false(findings);
}

TEST(Statements, are_true_in_rare_situations) {
    FindingsByKey findings;
    Moment(426, findings).check_all();  // all of a leader's followers are still joining
    Moment(679, findings).check_all();  // two leaders of one term have different entries at an index
    Moment(892, findings).check_all();  // one client sends two requests at the same moment
    Moment(2175, findings).check_all(); // a client is refused without being redirected
    Moment(2277, findings).check_all(); // the deciding vote waits for a disk while its link fails
    expect_none_false(findings);
}

TEST(Statements, a_false_one_is_found_inside_another_text) {
    FindingsByKey findings;
    Moment moment(1, findings);
    const render::Catalog& catalog = Moment::catalog();
    // This says that B is the only node, which is false in every run: a single node is A.
    const std::string only_node = catalog.fill("safety.see.one_node", {{"node", "B"}});
    moment.check(catalog.fill("act.part", {{"title", "B"}, {"detail", only_node}}));
    EXPECT_EQ(findings["act.part"].false_count, 0U);
    EXPECT_EQ(findings["safety.see.one_node"].false_count, 1U);
    EXPECT_THAT(findings["safety.see.one_node"].first_false, testing::HasSubstr(in_english(only_node)));
}

TEST(Statements, mistakes_in_the_kinds_are_reported) {
    Registry kinds;
    kinds.labels({"menu.*", "menu.open", "menu.open", "gone"});
    kinds.statement("menu.leads", nullptr);
    const render::Catalog catalog({{"menu.open", ""}, {"menu.save", ""}, {"menu.leads", ""}, {"new", ""}});
    EXPECT_THAT(kinds.mistakes(catalog),
                testing::UnorderedElementsAre("new has no kind", "menu.leads has no predicate",
                                              "menu.open is registered twice", "gone is not in the catalog"));
}

TEST(Statements, a_wildcard_exempts_no_text_with_a_placeholder) {
    Registry kinds;
    kinds.labels({"menu.*", "menu.kill"});
    kinds.general_texts({"story.*"});
    kinds.statement("event.*", [](const Phrase&, const Context&) { return false; });
    const render::Catalog catalog({{"menu.kill", "{node}"},
                                   {"menu.leads", "{node}"},
                                   {"story.end", ""},
                                   {"story.wins", "{node}"},
                                   {"event.wins", "{node}"}});
    EXPECT_THAT(kinds.mistakes(catalog), testing::ElementsAre(testing::StartsWith("menu.leads has a placeholder"),
                                                              testing::StartsWith("story.wins has a placeholder")));
}

} // namespace
} // namespace app_tests::statements
