// The listing as an asset: its size, its texts, its changes, and an example for each of its lines.
#include "app/play/code/listing.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <fstream>
#include <set>

#include "app/play/code/program_text.h"
#include "app/play/files/example_run.h"
#include "tests/app/interface.h"
#include "tests/app/play/code/listing_variants.h"

namespace app_tests {
namespace listing {

TEST(Listing, of_figure_2_is_a_class_of_at_most_130_lines) {
    const app::CodeLibrary library(assets());
    ASSERT_EQ(library.problem(), std::nullopt);
    const app::Listing& listing = library.listing_for(app::figure_2_options());
    std::size_t rows = 1; // "class Node:"
    for (const app::CodeLine& line : listing.lines())
        rows += line.rows.size();
    EXPECT_THAT(rows, testing::AllOf(testing::Gt(100U), testing::Le(130U)));
}

TEST(Listing, explains_every_line_and_finds_it_by_its_name) {
    const app::CodeLibrary library(assets());
    for (const sim::Config& config : all_listing_variants(library)) {
        const app::Listing& listing = library.listing_for(sim::effective_options(config));
        for (std::size_t i = 0; i < listing.lines().size(); ++i) {
            const app::CodeLine& line = listing.lines()[i];
            EXPECT_EQ(listing.find_line_or_flaw(listing.name_of(i)), i) << line.id;
            if (line.change == app::CodeLine::Change::Added) continue; // the text is that of its flaw
            for (const app::Language& language : languages().all()) {
                EXPECT_THAT(app::sentence_of(line, language.catalog), testing::ContainsRegex("§[0-9]|Figure 2|图 2"));
            }
        }
    }
}

TEST(Listing, offers_each_flaw_at_some_line_and_marks_what_it_changes) {
    const app::CodeLibrary library(assets());
    std::set<explore::Flaw> offered;
    for (const app::CodeLine& line : library.listing_for(sim::effective_options({})).lines())
        std::ranges::copy(library.flaws_of(line), std::inserter(offered, offered.end()));
    for (const explore::Flaw& flaw : library.expressible_flaws()) {
        const std::string_view id = explore::id_of(flaw);
        EXPECT_TRUE(offered.contains(flaw)) << id;
        EXPECT_TRUE(library.listing_for(sim::effective_options(explore::with_flaws({}, {flaw}))).find_line_or_flaw(id))
            << id;
    }
}

TEST(Listing, has_an_example_run_for_every_line) {
    const app::CodeLibrary library(assets());
    std::set<std::string> ids;
    for (const sim::Config& config : all_listing_variants(library)) {
        for (const app::CodeLine& line : library.listing_for(sim::effective_options(config)).lines()) {
            if (line.is_removed() || !ids.insert(line.id).second) continue;
            EXPECT_TRUE(app::example_of_line(assets(), library, config, line.id)) << line.id;
        }
    }
}

TEST(Listing, reports_a_damaged_file_of_changes_with_its_line) {
    const TempFolder folder;
    std::filesystem::copy(assets() / "code", folder.path() / "code");
    std::ofstream(folder.path() / "code" / "changes.txt") << "[at_once]\nswap vote.taken\n";
    const app::CodeLibrary library(folder.path());
    EXPECT_THAT(library.problem().value_or(""), testing::HasSubstr("changes.txt: line 2: "));
    EXPECT_TRUE(library.listing_for({}).lines().empty());
}

TEST(Listing, reports_a_program_without_tags) {
    const TempFolder folder;
    std::filesystem::copy(assets() / "code", folder.path() / "code");
    std::ofstream(folder.path() / "code" / "raft.py") << "class Node:\n    pass\n";
    EXPECT_THAT(app::CodeLibrary(folder.path()).problem().value_or(""), testing::HasSubstr("raft.py: class Node: "));
}

} // namespace listing
} // namespace app_tests
