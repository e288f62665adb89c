#include "render/scene/catalog.h"

#include <gtest/gtest.h>

#include <limits>

#include "render/scene/format.h"
#include "render/scene/text_layout.h"

namespace render {
namespace {

Catalog catalog_of(std::map<std::string, std::string, std::less<>> texts) {
    return Catalog(std::move(texts));
}

TEST(Catalog, get_returns_the_key_if_it_is_missing) {
    const Catalog catalog = catalog_of({{"a", "Alpha"}});
    EXPECT_EQ(catalog.get("a"), "Alpha");
    EXPECT_EQ(catalog.get("b"), "b");
}

TEST(Catalog, fill_replaces_placeholders_in_any_order) {
    const Catalog catalog = catalog_of({{"order", "{b}, then {a}, then {b}"}});
    EXPECT_EQ(catalog.fill("order", {{"a", "1"}, {"b", "2"}}), "2, then 1, then 2");
}

TEST(Catalog, the_count_chooses_the_plural_form) {
    const render::Catalog catalog({{"lost", "[One entry|{count} entries] [is|are] lost"},
                                   {"up", "{nodes} [is|are] up"},
                                   {"zh", "选出了[一个| {count} 次]领导者"}});
    EXPECT_EQ(catalog.fill("lost", {{"count", "1"}}), "One entry is lost");
    EXPECT_EQ(catalog.fill("lost", {{"count", "0"}}), "0 entries are lost");
    EXPECT_EQ(catalog.fill("lost", {{"count", "11"}}), "11 entries are lost");
    EXPECT_EQ(catalog.fill("up", {{"nodes", "B"}, {"count", "1"}}), "B is up");
    EXPECT_EQ(catalog.fill("up", {{"nodes", "[x|y]"}, {"count", "2"}}), "[x|y] are up");
    EXPECT_EQ(catalog.fill("zh", {{"count", "1"}}), "选出了一个领导者");
    EXPECT_EQ(catalog.fill("zh", {{"count", "2"}}), "选出了 2 次领导者");
}

TEST(Catalog, pluralize_keeps_other_brackets_and_bars) {
    for (const char* text : {"", "Press [ or ]", "log[] of A | B", "A | B]", "[a|b", "[1] | [2]"})
        EXPECT_EQ(render::pluralize(text, render::PluralForm::Singular), text);
    EXPECT_EQ(render::pluralize("[ log[] [has|have] vote[|s]", render::PluralForm::Singular), "[ log[] has vote");
}

TEST(Catalog, finds_the_article_in_a_plural_form) {
    const render::Catalog catalog(render::Catalog::Texts{{"crashes", "[A node crashed|There were crashes]."}});
    EXPECT_TRUE(catalog.has_article_before(" node crashed."));
}

TEST(Catalog, fill_keeps_unknown_placeholders_and_unmatched_braces) {
    const Catalog catalog = catalog_of({{"odd", "{x} and { not closed"}});
    EXPECT_EQ(catalog.fill("odd", {{"a", "1"}}), "{x} and { not closed");
}

TEST(Format, short_number_is_exact_up_to_six_digits) {
    EXPECT_EQ(short_number(0), "0");
    EXPECT_EQ(short_number(-999999), "-999999");
    EXPECT_EQ(short_number(1234567), "1.23e6");
    EXPECT_EQ(short_number(std::numeric_limits<std::int64_t>::max()), "9.22e18");
    EXPECT_EQ(short_number(std::numeric_limits<std::int64_t>::min()), "-9.22e18");
}

TEST(Format, short_command_names_the_operation) {
    EXPECT_EQ(short_command({raft::Op::Set, 5}), "SET 5");
    EXPECT_EQ(short_command({raft::Op::Add, -2}), "ADD -2");
    EXPECT_EQ(short_command({raft::Op::Get, 0}), "GET");
}

TEST(Format, seconds_rounds_to_the_requested_decimals) {
    EXPECT_EQ(seconds(3'412'000, 3), "3.412");
    EXPECT_EQ(seconds(50'000, 1), "0.1");
    EXPECT_EQ(seconds(2'000'000, 0), "2");
    EXPECT_EQ(seconds(7, 6), "0.000007");
}

TEST(Format, range_with_equal_ends_is_one_number) {
    EXPECT_EQ(milliseconds(sim::Range{8'000, 15'000}), "8–15 ms");
    EXPECT_EQ(milliseconds(sim::Range{8'000, 8'000}), "8 ms");
    EXPECT_EQ(milliseconds(sim::Range{500, 3'000}), "0.5–3 ms");
    EXPECT_EQ(milliseconds(sim::Range{0, 0}), "0 ms");
}

TEST(TextMeasure, text_width_grows_with_size_and_length) {
    EXPECT_GT(text_width("Follower", 14, Weight::SemiBold), text_width("Leader", 14, Weight::SemiBold));
    EXPECT_FLOAT_EQ(text_width("Leader", 28, Weight::Bold), 2 * text_width("Leader", 14, Weight::Bold));
    EXPECT_GT(text_width("领导者", 14, Weight::Regular), 30);
    EXPECT_EQ(text_width("", 14, Weight::Regular), 0);
}

} // namespace
} // namespace render
