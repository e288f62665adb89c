// Everything that the program says about a run is true. See statement.h.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <array>
#include <iostream>
#include <utility>

#include "app/play/files/open_document.h"
#include "app/play/lesson/counterexample.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/initial_state.h"
#include "tests/app/interface.h"
#include "tests/app/statements/prepared_elections.h"
#include "tests/app/statements/safety_runs.h"
#include "tests/source_folder.h"
#include "tests/sweep.h"

namespace app_tests::statements {
namespace {

// These runs must produce every statement that is not marked as rare.
constexpr std::uint64_t kLongRunCount = 300;

// The short size plays one seed for each lesson and each flaw, and then these. They produce the remaining statements of
// the long size, including the rare ones.
constexpr auto kProductiveSeeds = std::to_array<std::uint64_t>(
    {47,  48,  60,  62,  76,  81,  83,  84,  87,  89,  90,  92,  98,  99,  100, 101, 102, 106, 110, 114, 126,
     127, 133, 135, 139, 147, 150, 151, 155, 157, 158, 160, 163, 172, 175, 176, 180, 185, 189, 195, 201, 205,
     207, 209, 210, 216, 218, 220, 223, 228, 232, 242, 245, 248, 250, 252, 265, 266, 269, 271, 294, 297, 300});

// Every fifth seed also checks a stored counterexample, because random runs seldom reach the damage that a flaw can do.
constexpr std::uint64_t kSeedsPerCounterexample = 5;

std::vector<explore::Flaw> flaws_with_counterexample() {
    std::vector<explore::Flaw> flaws = explore::all_flaws();
    std::erase_if(flaws, [](const explore::Flaw& flaw) { return explore::damage_of(flaw) == raft::Damage::Cost; });
    return flaws;
}

// Checks each counterexample first at its end, and with later numbers at random times.
void check_counterexample(std::uint64_t number, FindingsByKey& findings) {
    const std::vector<explore::Flaw> flaws = flaws_with_counterexample();
    const auto path =
        app::counterexample_path(tests::source_folder() / "assets", explore::id_of(flaws[number % flaws.size()]));
    const auto scenario = std::get<file::Scenario>(app::load_scenario(path.string()));
    const sim::Time end = scenario.until.value();
    const sim::Time moment = number < flaws.size() ? end : sim::Random(number).between(0, end);
    Moment((number + 1) * kSeedsPerCounterexample, {scenario.config, scenario.inputs, moment}, findings).check_all();
}

void check_seed(std::uint64_t seed, FindingsByKey& findings) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Moment(seed, findings).check_all();
    if (seed % kSeedsPerCounterexample == 0) check_counterexample(seed / kSeedsPerCounterexample - 1, findings);
}

void expect_none_false(const FindingsByKey& findings) {
    for (const auto& [key, found] : findings) {
        if (found.false_count == 0) continue;
        ADD_FAILURE() << key << " fails " << found.false_count << " of " << found.count << " times, first with "
                      << found.first_false;
    }
}

// Returns the statements, or their plural forms, that the runs must produce and have not.
std::set<std::string> missing_statements(const FindingsByKey& findings) {
    std::set<std::string> missing;
    for (const auto& [key, text] : marker_catalog().all()) {
        const Registry::Entry* entry = registry().find(key);
        if (entry == nullptr || entry->kind != Kind::Statement) continue;
        const auto found = findings.find(key);
        if (found == findings.end()) {
            if (!registry().is_rare(key)) missing.insert(key);
        } else if (has_plural_forms(key) && !registry().is_rare_in_one_form(key)) {
            if (found->second.singular_count == 0) missing.insert("the singular of " + key);
            if (found->second.singular_count == found->second.count) missing.insert("the plural of " + key);
        }
    }
    return missing;
}

std::set<std::uint64_t> seeds_of_short_sweep() {
    std::set<std::uint64_t> seeds(kProductiveSeeds.begin(), kProductiveSeeds.end());
    for (std::uint64_t seed = 1; seed <= std::max(shipped_names("lessons").size(), explore::all_flaws().size()); ++seed)
        seeds.insert(seed);
    return seeds;
}

void check_short_sweep(FindingsByKey& findings) {
    const std::set<std::uint64_t> seeds = seeds_of_short_sweep();
    for (const std::uint64_t seed : seeds)
        check_seed(seed, findings);
    // After a change, the list may lack a seed. That makes the test slower, and must not make it fail.
    std::set<std::string> missing = missing_statements(findings);
    for (std::uint64_t seed = 1; seed <= kLongRunCount && !missing.empty(); ++seed) {
        if (seeds.contains(seed)) continue;
        check_seed(seed, findings);
        if (std::exchange(missing, missing_statements(findings)) != missing)
            std::cout << "add " << seed << " to kProductiveSeeds\n";
    }
}

void check_long_sweep(FindingsByKey& findings) {
    const std::set<std::uint64_t> short_seeds = seeds_of_short_sweep();
    for (const std::uint64_t seed : short_seeds)
        check_seed(seed, findings);
    for (std::uint64_t seed = 1; seed <= kLongRunCount * tests::long_factor(); ++seed) {
        if (short_seeds.contains(seed)) continue;
        const std::size_t known_count = findings.size();
        check_seed(seed, findings);
        if (findings.size() > known_count) std::cout << "add " << seed << " to kProductiveSeeds\n";
    }
    for (const auto& [key, text] : marker_catalog().all()) {
        if (registry().is_rare(key) && !findings.contains(key)) std::cout << "no run produced the rare " << key << "\n";
    }
}

TEST(Statements, every_key_has_a_kind_and_every_statement_a_predicate) {
    for (const std::string& mistake : registry().mistakes(marker_catalog()))
        ADD_FAILURE() << mistake;
}

TEST(Statements, are_true_in_fixed_and_random_runs) {
    FindingsByKey findings;
    check_safety_runs(findings);
    for (const auto& [key, text] : marker_catalog().all()) {
        if (!key.starts_with("safety.") || registry().find(key)->kind != Kind::Statement) continue;
        EXPECT_TRUE(findings.contains(key)) << "no fixed run produced " << key;
    }
    if (tests::is_long()) {
        check_long_sweep(findings);
    } else {
        check_short_sweep(findings);
    }
    expect_none_false(findings);
    for (const std::string& missing : missing_statements(findings))
        ADD_FAILURE() << "no run produced " << missing;
}

TEST(Statements, are_true_if_nodes_have_their_own_timeouts) {
    FindingsByKey findings;
    for (std::uint64_t seed = 2; seed < 2 + tests::run_count(5, 30); ++seed) {
        sim::testing::VariedRun run = sim::testing::varied_run(seed);
        sim::Random random(seed);
        for (raft::NodeId node = 0; node < run.config.options.nodes; ++node) {
            const sim::Time timeout = random.between(4, 40) * 20 * sim::kMillisecond;
            if (random.chance(70))
                run.inputs.insert(run.inputs.begin(), {0, sim::SetOwnTimeout{node, sim::Range{timeout, timeout}}});
        }
        Moment(seed, std::move(run), findings).check_all();
    }
    expect_none_false(findings);
}

TEST(Statements, are_true_if_nodes_have_their_own_disk_times) {
    FindingsByKey findings;
    for (std::uint64_t seed = 1; seed <= tests::run_count(16, 200); ++seed) {
        sim::testing::VariedRun run = seed % 4 == 0 ? sim::testing::varied_run(seed) : prepared_election(seed);
        sim::Random random(seed);
        for (raft::NodeId node = 0; node < run.config.options.nodes; ++node) {
            const sim::Time time = random.between(0, 8) * 50 * sim::kMillisecond;
            if (random.chance(50)) run.inputs.insert(run.inputs.begin(), {0, sim::SetOwnDiskTime{node, time}});
        }
        Moment(seed, std::move(run), findings).check_all();
    }
    expect_none_false(findings);
    for (const std::string_view key : {"answer.with_unequal_writes", "conditions.own_disk", "node.disk_time"})
        EXPECT_TRUE(findings.contains(key)) << "no run produced " << key;
}

TEST(Statements, are_true_in_elections_from_initial_disks) {
    FindingsByKey findings;
    for (std::uint64_t seed = 1; seed <= tests::run_count(40, 300); ++seed)
        Moment(seed, prepared_election(seed), findings).check_all();
    for (const std::uint64_t seed : {66U, 114U, 144U}) // these produce the rarer statements
        Moment(seed, prepared_election(seed), findings).check_all();
    expect_none_false(findings);
    for (const std::string_view key : kKeysOfPreparedElections)
        EXPECT_TRUE(findings.contains(key)) << "no run produced " << key;
}

// Returns a run that begins with the logs, leaders and commit indexes that another one has at its moment. It keeps the
// inputs, and is looked at earlier. Returns nullopt if a question could not describe that state.
std::optional<sim::testing::VariedRun> run_from_given_state(std::uint64_t seed) {
    sim::testing::VariedRun run = sim::testing::run_without_mistakes(seed);
    const sim::World world = record(run.config, run.inputs, run.moment).end;
    for (const sim::Server& server : world.servers) {
        raft::Disk& disk = run.config.disks.emplace_back(raft::Disk{server.disk.current_term, server.disk.voted_for});
        for (const raft::Entry& entry : server.disk.log.entries())
            disk.log.append({entry.term, entry.command});
        run.config.initial_states.push_back({server.node.role == raft::Role::Leader, server.node.commit_index});
    }
    const bool is_plain = world.config.options.is_correct_raft() && run.config.options.initial_members.empty() &&
                          std::ranges::none_of(run.config.disks, &raft::Log::may_have_configuration, &raft::Disk::log);
    if (!is_plain || sim::find_problem(run.config) || sim::find_state_problem(run.config)) return std::nullopt;
    run.moment = sim::Random(seed).between(0, seed % 2 == 0 ? run.moment : 200 * sim::kMillisecond);
    return run;
}

TEST(Statements, are_true_in_runs_that_begin_with_a_leader) {
    FindingsByKey findings;
    int with_leader = 0;
    for (std::uint64_t seed = 2; seed < 2 + tests::run_count(40, 600); ++seed) {
        std::optional<sim::testing::VariedRun> run = run_from_given_state(seed);
        if (!run || sim::initial_leaders(run->config).empty()) continue;
        ++with_leader;
        Moment(seed, std::move(*run), findings).check_all();
    }
    EXPECT_GE(with_leader, 10);
    expect_none_false(findings);
}

TEST(Statements, say_why_followers_that_have_lost_entries_stay_behind) {
    constexpr sim::Time kMs = sim::kMillisecond;
    sim::testing::VariedRun run{
        {}, {{0, sim::FireTimer{0}}, {100 * kMs, sim::Request{1, 0, {raft::Op::Set, 3}}}}, 900 * kMs};
    for (const raft::NodeId node : {1, 2}) {
        run.inputs.push_back({node * 300 * kMs, sim::Kill{node}});
        run.inputs.push_back({node * 300 * kMs + kMs, sim::Restart{node, sim::StorageFault::LostEntry}});
    }
    FindingsByKey findings;
    Moment(1, std::move(run), findings).check_all();
    expect_none_false(findings);
    const auto& found = findings["caption.lost_acknowledged"];
    EXPECT_GT(found.singular_count, 0U);
    EXPECT_GT(found.count, found.singular_count);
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
