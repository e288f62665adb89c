#include "render/scene/sentence.h"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tests/picture/scene_checks.h"
#include "tests/render/worlds.h"

namespace render {
namespace {

// The parameter is a sentence about five nodes, with brackets around each node, entry and term that must be found.
class Mentions : public testing::TestWithParam<const char*> {};

TEST_P(Mentions, are_found_without_markup) {
    std::string plain = GetParam();
    std::erase_if(plain, [](char c) { return c == '[' || c == ']'; });
    std::string marked;
    for (const TextRun& run : with_symbols({{plain}}, {5}))
        marked += run.symbol == Mention::Kind::None ? std::string(run.text) : "[" + std::string(run.text) + "]";
    EXPECT_EQ(marked, GetParam());
}

INSTANTIATE_TEST_SUITE_P(Sentences, Mentions,
                         testing::Values("A client sends [SET 5] to [A]. [A] appends it in [term 12].",
                                         "A committed entry stays. [A] committed [ADD -2].",
                                         "[A] and [B] vote for [C]’s log. A majority is three.",
                                         "Neither F nor ABC nor C_old nor “B” is a node, and SET 9.22e18 is no entry.",
                                         "[A] 在[任期 3] 提交了 [SET 5]。"));

TEST(Sentence, fits_any_width_and_draws_an_entry_with_its_term) {
    history::Run run = render_tests::partitioned();
    const sim::World& world = run.at(render_tests::ms(310));
    for (int width = 110; width < 500; width += 13) {
        Scene scene{.area = {0, 0, static_cast<float>(width), 400}};
        const Paragraph sentence =
            layout_sentence({{"C commits SET 5 in term 1, and A, B and D apply it."}}, {5}, 20, scene.area.width);
        write(scene, sentence, {}, light_theme().text);
        draw_symbols(scene, sentence, {}, light_theme(), &world);
        picture_tests::expect_readable(scene, light_theme());
        const auto has_fill_of_term_1 = [](const Shape& shape) {
            const auto* box = std::get_if<Box>(&shape);
            return box != nullptr && box->fill == term_fill(light_theme(), 1);
        };
        EXPECT_EQ(std::ranges::count_if(scene.shapes, has_fill_of_term_1), 2) << "the entry and the term";
        EXPECT_EQ(mention_under(sentence, {10, 15}).value().text, "C"); // the point lies on the first word
    }
}

TEST(Sentence, request_of_a_client_has_no_term) {
    history::Run run = render_tests::partitioned();
    const auto shows_term = [&](const char* text) {
        Scene scene;
        draw_symbols(scene, layout_sentence({{text}}, {5}, 20, 120), {}, light_theme(), &run.at(render_tests::ms(310)));
        return std::ranges::any_of(scene.shapes, [](const Shape& shape) {
            const auto* box = std::get_if<Box>(&shape);
            return box != nullptr && box->fill == term_fill(light_theme(), 1);
        });
    };
    EXPECT_FALSE(shows_term("Client 1 sends SET 5 to C."));
    EXPECT_FALSE(shows_term("SET 5 from client 1 fails."));
    EXPECT_FALSE(shows_term("客户端 1 向 C 发送 SET 5"));
    EXPECT_TRUE(shows_term("C commits SET 5 and answers the client."));
    EXPECT_TRUE(shows_term("The client waits, and C appends SET 5."));
}

} // namespace
} // namespace render
