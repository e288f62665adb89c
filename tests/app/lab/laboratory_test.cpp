// The laboratory without its screen: slices, links, sentences and plots.
#include "app/lab/laboratory.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "app/lab/lab_text.h"
#include "app/program/features.h"
#include "tests/app/interface.h"
#include "tests/lab/experiments.h"
#include "tests/picture/scene_checks.h"

namespace app_tests {
namespace {

using lab_tests::shipped;

void show(app::Laboratory& laboratory, std::string_view parameters) {
    std::vector<std::string> ignored;
    laboratory.show(app::read_view(laboratory.experiment(), parameters, ignored));
    EXPECT_THAT(ignored, testing::IsEmpty());
}

void finish(app::Laboratory& laboratory) {
    while (laboratory.is_busy())
        laboratory.work([] { return true; });
}

TEST(Laboratory, shows_every_curve_after_a_few_slices_and_ends_with_the_trials_of_the_command_line) {
    app::Laboratory laboratory(shipped("failover"));
    show(laboratory, "trials=100&keep=nodes:3&sweep=pre-vote");
    // The slices are shared by four curves, so each gets a few trials.
    int slices = 20;
    laboratory.work([&] { return slices-- > 0; });
    ASSERT_EQ(laboratory.plot_request().results.size(), 4U);
    for (const app::LabResult* result : laboratory.plot_request().results)
        EXPECT_THAT(result->summary.sorted().size(), testing::AllOf(testing::Ge(2U), testing::Le(8U)));
    EXPECT_NE(laboratory.preview(), nullptr);
    finish(laboratory);
    EXPECT_EQ(laboratory.result().sample, lab_tests::sample_of(lab_tests::plan_of(laboratory.experiment()), 100));
    EXPECT_EQ(laboratory.preview()->recording.outcome, laboratory.result().summary.sorted().back());
    show(laboratory, "trials=50&nodes=3");
    EXPECT_EQ(laboratory.progress(), 1) << "the kept curve is not played again";
}

TEST(Laboratory, refuses_contradictory_settings_and_a_slider_avoids_them) {
    app::Laboratory laboratory(shipped("failover"));
    show(laboratory, "down=7");
    EXPECT_EQ(laboratory.refusal().value().location, "down");
    EXPECT_FALSE(laboratory.is_busy());
    app::LabView view = laboratory.view();
    view.set(lab::Setting::Nodes, {3, 3});
    laboratory.show(view);
    EXPECT_FALSE(laboratory.refusal());
}

TEST(Laboratory, a_refusal_names_the_slider_and_a_value_that_is_accepted) {
    app::Laboratory laboratory(shipped("reads"));
    for (const char* parameters : {"down=7", "heartbeat=1&latency=900", "start=followers"}) {
        show(laboratory, parameters);
        const lab::Refusal refusal = laboratory.refusal().value();
        const lab::Conflict conflict = refusal.conflict.value();
        for (const app::Language& language : languages().all()) {
            const std::string text = app::refusal_text(refusal, language.catalog);
            EXPECT_THAT(text, testing::HasSubstr(app::setting_name(conflict.setting, language.catalog)));
            EXPECT_THAT(text, testing::HasSubstr(
                                  app::setting_value_text(conflict.setting, conflict.allowed, language.catalog)));
        }
        app::LabView view = laboratory.view();
        view.settings.set(conflict.setting, conflict.allowed);
        laboratory.show(view);
        EXPECT_FALSE(laboratory.refusal()) << parameters;
    }
}

TEST(Laboratory, a_link_carries_the_whole_view) {
    for (const char* id : lab_tests::kShipped) {
        const lab::Experiment experiment = shipped(id);
        app::LabView view = app::answer_view(experiment);
        view.settings = lab_tests::changed(view.settings, "preset=hashicorp latency=0.25-3");
        view.keep(view.settings);
        view.sweep = lab::Setting::Disk;
        view.trials = 123;
        view.trial = 45;
        const auto link = std::get<app::ShareLink>(
            app::read_link("#lab=x&" + app::view_parameters(experiment, view) + "&down=x&lang=zh", app::features()));
        std::vector<std::string> ignored;
        EXPECT_EQ(app::read_view(experiment, link.screen_parameters, ignored), view) << id;
        EXPECT_THAT(ignored, testing::ElementsAre("down=x"));
    }
}

TEST(Laboratory, its_sentence_names_only_what_the_trials_support) {
    app::Laboratory laboratory(shipped("failover"));
    const auto sentence = [&](std::string_view parameters) {
        show(laboratory, parameters);
        finish(laboratory);
        return app::result_sentence(laboratory.experiment(), laboratory.result().summary, false, languages().get("en"));
    };
    EXPECT_THAT(sentence("trials=400"), testing::HasSubstr("99 %"));
    EXPECT_THAT(sentence("trials=100"),
                testing::AllOf(testing::HasSubstr("median"), testing::Not(testing::HasSubstr("99 %"))));
    EXPECT_THAT(sentence("trials=5"), testing::HasSubstr("too few"));
    EXPECT_EQ(sentence("trials=10&nodes=1"), "**10 of 10** trials did not finish.");
    // Amounts are in thousandths of their unit. A percentage must not be rounded up to 100.
    EXPECT_EQ(app::amount_text(99'996, lab::Unit::Percent), "99.996 %");
    EXPECT_EQ(app::amount_text(999'600, lab::Unit::Milliseconds), "1 s");
}

TEST(Laboratory, unfinished_trials_are_crosses_and_keep_the_curve_below_100_percent) {
    app::Laboratory laboratory(shipped("failover"));
    show(laboratory, "trials=100&limit=160");
    finish(laboratory);
    const render::Plot plot =
        app::plot_of(laboratory.experiment(), laboratory.plot_request(), languages().get("en")).plot;
    const auto unfinished = std::ranges::count(plot.dots, true, &render::Plot::Dot::is_unfinished);
    EXPECT_GT(unfinished, 0);
    EXPECT_EQ(plot.dots.size(), 100U);
    EXPECT_FLOAT_EQ(plot.curves.front().vertices.back().at.y, static_cast<float>(100 - unfinished) / 100);
}

TEST(Laboratory, a_curve_is_named_in_place_unless_another_one_covers_it) {
    app::Laboratory laboratory(shipped("failover"));
    const auto count_names = [&](std::string_view parameters) {
        show(laboratory, parameters);
        finish(laboratory);
        const app::Language& language = languages().get("en");
        const render::Plot plot = app::plot_of(laboratory.experiment(), laboratory.plot_request(), language).plot;
        const render::View view{.theme = &render::light_theme(), .catalog = &language.catalog, .font_size = 13};
        return std::ranges::count_if(render::plot_scene(plot, view, {0, 0, 900, 400}).scene.shapes,
                                     [&](const auto& shape) {
                                         const auto* text = std::get_if<render::Text>(&shape);
                                         return text != nullptr && text->text == plot.curves.back().name;
                                     });
    };
    // A distinct curve is named in the legend and in place. 150-301 nearly coincides with the default, 150-300.
    EXPECT_EQ(count_names("trials=40&keep=election:600-1200"), 2);
    EXPECT_EQ(count_names("trials=40&keep=election:150-301"), 1) << "only in the legend";
}

TEST(Laboratory, plots_are_readable_in_both_languages_and_themes_from_a_phone_to_a_slide) {
    for (const char* id : lab_tests::kShipped) {
        app::Laboratory laboratory(shipped(id));
        app::LabView view = app::answer_view(laboratory.experiment());
        view.trials = laboratory.experiment().unit == lab::Unit::Percent ? 1 : 40;
        laboratory.show(view);
        finish(laboratory);
        for (const app::Language& language : languages().all()) {
            SCOPED_TRACE(id + (' ' + language.code));
            const render::Theme& theme = language.code == "en" ? render::light_theme() : render::dark_theme();
            const render::View style{.theme = &theme, .catalog = &language.catalog, .font_size = 13};
            const app::PlotRequest request = laboratory.plot_request();
            picture_tests::expect_readable(
                render::plot_scene(app::plot_of(laboratory.experiment(), request, language).plot, style,
                                   {0, 0, 340, 250})
                    .scene,
                theme);
            picture_tests::expect_readable(
                app::plot_picture_of(laboratory.experiment(), request, language, style, {0, 0, 1920, 1080}), theme);
        }
    }
}

TEST(Laboratory, every_setting_and_choice_has_a_name) {
    for (const app::Language& language : languages().all()) {
        for (const lab::Setting setting : lab::kSettings) {
            for (const lab::Value value : lab::parse_values(setting, lab::info(setting).values)) {
                EXPECT_THAT(app::settings_text(lab::Settings().with(setting, value), {&setting, 1}, language.catalog),
                            testing::Not(testing::ContainsRegex("(lab|setup)\\.")));
            }
        }
    }
}

} // namespace
} // namespace app_tests
