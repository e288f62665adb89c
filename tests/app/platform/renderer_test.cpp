// Drawing only what has changed gives the same pixels as drawing everything. These tests use the system's OpenGL.
#include "app/platform/renderer.h"

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <imgui_internal.h>

#include <algorithm>
#include <array>
#include <cstring>
#include <memory>
#include <optional>
#include <random>

#include "app/platform/desktop/offscreen.h"
#include "app/platform/framebuffer.h"
#include "app/platform/pixels.h"
#include "tests/app/interface.h"
#include "tests/app/monkey.h"
#include "tests/milliseconds.h"
#include "tests/sweep.h"

#ifdef __linux__
// These are null without AddressSanitizer.
extern "C" [[gnu::weak]] void disable_leak_check() __asm__("__lsan_disable");
extern "C" [[gnu::weak]] void enable_leak_check() __asm__("__lsan_enable");
#else
constexpr void (*disable_leak_check)() = nullptr;
constexpr void (*enable_leak_check)() = nullptr;
#endif

namespace {

using app::Framebuffer;
using app_tests::Interface;

// Draws each frame of the current ImGui context twice: only its changes, and completely.
class FrameComparison {
  public:
    explicit FrameComparison(Framebuffer::Layout layout) : layout_(layout) { renderer_.begin_frame(); }

    app::Renderer& renderer() { return renderer_; }
    // The share of all pixels so far that were drawn again.
    double redrawn_share() const { return redrawn_pixels_ / all_pixels_; }

    // Returns the rectangles that were drawn again.
    std::vector<render::PixelRect> compare(render::Color background) {
        ImDrawData& frame = *ImGui::GetDrawData();
        const render::PixelRect viewport = render::viewport_of(frame);
        if (!changed_ || changed_->width() != viewport.width() || changed_->height() != viewport.height()) {
            changed_.emplace(viewport.width(), viewport.height(), layout_);
            complete_.emplace(viewport.width(), viewport.height(), layout_);
            EXPECT_TRUE(changed_->is_complete());
        }
        std::vector<render::PixelRect> rects;
        read_after(*changed_, actual_, [&] { rects = renderer_.draw(frame, background); });
        read_after(*complete_, expected_, [&] { app::draw_complete_frame(frame, background); });
        expect_same_pixels(viewport);
        all_pixels_ += viewport.width() * viewport.height();
        for (const render::PixelRect& rect : rects)
            redrawn_pixels_ += rect.width() * rect.height();
        return rects;
    }

  private:
    using Pixels = std::vector<std::uint8_t>;

    static void read_after(const Framebuffer& framebuffer, Pixels& pixels, const std::function<void()>& draw) {
        const Framebuffer::ScopedBinding binding(framebuffer);
        draw();
        pixels.resize(4 * static_cast<std::size_t>(framebuffer.width()) *
                      static_cast<std::size_t>(framebuffer.height()));
        glReadPixels(0, 0, framebuffer.width(), framebuffer.height(), GL_RGBA, GL_UNSIGNED_BYTE, pixels.data());
    }

    void expect_same_pixels(const render::PixelRect& viewport) const {
        if (actual_ == expected_ || testing::Test::HasFailure()) return;
        const auto [actual, expected] = std::ranges::mismatch(actual_, expected_);
        const auto pixel = (actual - actual_.begin()) / 4;
        ADD_FAILURE() << fmt::format("frame {}: pixel {}, {} from the bottom left has {} in a channel, expected {}",
                                     ImGui::GetFrameCount(), pixel % viewport.width(), pixel / viewport.width(),
                                     *actual, *expected);
    }

    app::Renderer renderer_{app::Redraw::Changes};
    Framebuffer::Layout layout_;
    std::optional<Framebuffer> changed_;
    std::optional<Framebuffer> complete_;
    Pixels actual_;
    Pixels expected_;
    double redrawn_pixels_ = 0;
    double all_pixels_ = 0;
};

// Mesa never frees a few hundred bytes, which count as leaks once it is unloaded.
class IgnoredLeaks {
  public:
    IgnoredLeaks() {
        if (disable_leak_check != nullptr) disable_leak_check();
    }
    IgnoredLeaks(const IgnoredLeaks&) = delete;
    IgnoredLeaks& operator=(const IgnoredLeaks&) = delete;
    ~IgnoredLeaks() {
        if (enable_leak_check != nullptr) enable_leak_check();
    }
};

class WithOpenGl : public testing::Test {
  protected:
    void SetUp() override { ASSERT_TRUE(context_.is_current()) << "no OpenGL: is Mesa installed?"; }

  private:
    IgnoredLeaks ignored_leaks_;
    app::OffscreenContext context_;
};

// The whole interface, with every frame compared.
class RenderedInterface {
  public:
    RenderedInterface(app_tests::Setup setup, Framebuffer::Layout layout) {
        setup.before_first_frame = [&] { comparison_.emplace(layout); };
        setup.render = [this](bool is_skipped) {
            if (is_skipped) return comparison_->renderer().skip_frame();
            comparison_->compare(ui_ ? ui_->program().theme().background : render::Color{});
        };
        ui_ = std::make_unique<Interface>(std::move(setup));
    }
    RenderedInterface(const RenderedInterface&) = delete;
    RenderedInterface& operator=(const RenderedInterface&) = delete;
    ~RenderedInterface() { comparison_.reset(); } // it needs the ImGui context

    Interface& ui() { return *ui_; }
    double redrawn_share() const { return comparison_->redrawn_share(); }

  private:
    std::optional<FrameComparison> comparison_;
    std::unique_ptr<Interface> ui_;
};

class RandomSession : public WithOpenGl, public testing::WithParamInterface<unsigned> {};

TEST_P(RandomSession, leaves_no_stale_pixel) {
    const unsigned seed = GetParam();
    app_tests::Setup setup{.scenario = app_tests::quiet_scenario(), .size = {700, 450}};
    if (seed % 3 == 1) setup.lesson = "log-repair";
    if (seed % 3 == 2) setup.page = "place=learn";
    RenderedInterface rendered(setup, seed % 2 == 0 ? Framebuffer::Layout::LikeWindow : Framebuffer::Layout::Default);
    Interface& ui = rendered.ui();
    app_tests::Monkey monkey(seed, ui);
    std::mt19937 random(seed);
    const auto random_from = [&](unsigned min, unsigned max) {
        return static_cast<float>(min + random() % (max - min));
    };
    // Every session has these, whatever the monkey does.
    std::array<std::function<void()>, 7> changes{
        [&] {
            ui.wheel({ImGui::GetIO().DisplaySize.x - 50, ImGui::GetIO().DisplaySize.y / 2}, -1);
        },
        [&] {
            ui.press("Esc");
            ui.click_at({ImGui::GetIO().DisplaySize.x - 25, 20}); // the main menu
        },
        [&] { ui.apply(app::SwitchTheme{}); },
        [&] { ui.apply(app::SwitchLanguage{}); }, // adds glyphs to the font atlas
        [&] { ui.apply(app::TextLarger{}); },     // adds so many that the atlas must grow
        [&] {
            ui.resize({random_from(400, 800), random_from(400, 500)});
        },
        [&] {
            const float scale = random_from(5, 9) / 4;
            ImGui::GetIO().DisplayFramebufferScale = {scale, scale};
        },
    };
    for (std::uint64_t round = 0; round < tests::run_count(2, 12) && !HasFailure(); ++round) {
        for (std::size_t i = 0; i < changes.size(); ++i) {
            changes[(seed + i) % changes.size()]();
            if (ui.session().now() > 30 * sim::kSecond) ui.apply(app::GoToStart{});
            monkey.random_input();
            ui.run_frames(2);
        }
    }
    EXPECT_LT(rendered.redrawn_share(), 0.8) << "so many frames were complete that the comparison means little";
}

INSTANTIATE_TEST_SUITE_P(Seeds, RandomSession, testing::Range(0U, tests::by_size(3U, 12U)));

using PaintedPicture = WithOpenGl;

TEST_F(PaintedPicture, leaves_no_destroyed_context_current) {
    ImGuiContext* const before = ImGui::GetCurrentContext();
    ImGui::SetCurrentContext(nullptr); // as on the command line
    EXPECT_TRUE(std::holds_alternative<app::PictureBytes>(app::paint_picture({}, 16, 16, {})));
    EXPECT_EQ(ImGui::GetCurrentContext(), nullptr);
    ImGui::SetCurrentContext(before);
}

using Redrawing = WithOpenGl;

TEST_F(Redrawing, of_a_quiet_cluster_leaves_most_pixels_alone) {
    RenderedInterface rendered(
        {.scenario = app_tests::quiet_scenario(), .settings = {.timeline = false}, .size = {960, 540}, .at = 600 * kMs},
        Framebuffer::Layout::LikeWindow);
    rendered.ui().apply(app::PlayOrPause{});
    rendered.ui().run_frames(60);
    EXPECT_GT(rendered.ui().session().now(), 640 * kMs);
    EXPECT_LT(rendered.redrawn_share(), 0.15);
}

// Returns the area of all triangles of the last frame, divided by that of the window.
double overdraw() {
    const ImDrawData& frame = *ImGui::GetDrawData();
    double area = 0;
    for (const ImDrawList* list : frame.CmdLists) {
        for (const ImDrawCmd& command : list->CmdBuffer) {
            const auto corner = [&](unsigned index) {
                const ImDrawIdx vertex = list->IdxBuffer.Data[command.IdxOffset + index];
                const ImVec4& clip = command.ClipRect;
                return ImClamp(list->VtxBuffer.Data[command.VtxOffset + vertex].pos, {clip.x, clip.y},
                               {clip.z, clip.w});
            };
            for (unsigned first = 0; first < command.ElemCount; first += 3)
                area += static_cast<double>(ImTriangleArea(corner(first), corner(first + 1), corner(first + 2)));
        }
    }
    return area / static_cast<double>(frame.DisplaySize.x * frame.DisplaySize.y);
}

// The frame is cleared with the theme's background, so nothing needs to paint that.
TEST(Frame, paints_fewer_pixels_than_the_window_has) {
    Interface ui({.scenario = app_tests::quiet_scenario(), .size = {1280, 720}});
    for (const char* link : {"#place=play", "#place=learn", "#lesson=walkthrough&beat=40", "#question=safe"}) {
        ui.apply(app::OpenLink{link});
        EXPECT_LT(overdraw(), 1) << link;
    }
}

// Frames that the program rarely makes, drawn directly into a draw list.
class DrawList : public WithOpenGl {
  protected:
    static constexpr ImU32 kRed = IM_COL32(255, 0, 0, 200);
    static constexpr ImU32 kBlue = IM_COL32(0, 0, 255, 200);

    void SetUp() override {
        WithOpenGl::SetUp();
        if (HasFatalFailure()) return;
        ImGui::SetCurrentContext(ImGui::CreateContext());
        ImGui::GetIO().IniFilename = nullptr;
        ImGui::GetIO().DisplaySize = {200, 150};
        comparison_.emplace(Framebuffer::Layout::Default);
    }
    void TearDown() override {
        if (!comparison_) return;
        comparison_.reset();
        ImGui::DestroyContext();
    }

    // Returns the rectangles that were drawn again.
    std::vector<render::PixelRect> draw(const std::function<void(ImDrawList&)>& add, render::Color background = {}) {
        ImGui::NewFrame();
        add(*ImGui::GetBackgroundDrawList());
        ImGui::Render();
        return comparison_->compare(background);
    }

    static void add_square(ImDrawList& list, ImU32 color) { list.AddRectFilled({10, 10}, {50, 50}, color); }

    FrameComparison& comparison() { return *comparison_; }

  private:
    std::optional<FrameComparison> comparison_;
};

TEST_F(DrawList, that_is_unchanged_draws_nothing) {
    const auto add = [](ImDrawList& list) { add_square(list, kRed); };
    EXPECT_FALSE(draw(add).empty());
    EXPECT_TRUE(draw(add).empty());
    EXPECT_FALSE(draw(add, {255, 255, 255}).empty());
    EXPECT_FALSE(draw([](ImDrawList&) {}, {255, 255, 255}).empty());
}

TEST_F(DrawList, changes_with_the_order_of_its_shapes) {
    for (const auto& colors : {std::pair{kRed, kBlue}, std::pair{kBlue, kRed}}) {
        const auto rects = draw([&](ImDrawList& list) {
            add_square(list, colors.first);
            add_square(list, colors.second);
        });
        EXPECT_FALSE(rects.empty());
    }
}

TEST_F(DrawList, changes_with_its_clip_rectangle_at_any_scale) {
    for (const float scale : {1.0F, 1.1F, 1.25F, 2.0F}) {
        ImGui::GetIO().DisplayFramebufferScale = {scale, scale};
        for (int step = 0; step < 30; ++step) {
            const float edge = 15 + 0.7F * static_cast<float>(step);
            draw([&](ImDrawList& list) {
                list.PushClipRect({edge, edge}, {edge + 12.6F, edge + 12.6F});
                add_square(list, kRed);
                list.PopClipRect();
            });
        }
    }
    EXPECT_LT(comparison().redrawn_share(), 0.3);
}

TEST_F(DrawList, changes_with_its_texture_even_in_a_skipped_frame) {
    ImFontAtlas& atlas = *ImGui::GetIO().Fonts;
    ImFontAtlasRect texels;
    const auto add_image = [&](ImDrawList& list) {
        list.AddImage(atlas.TexRef, {10, 10}, {18, 18}, texels.uv0, texels.uv1);
    };
    draw([&](ImDrawList& list) {
        atlas.AddCustomRect(8, 8, &texels);
        add_image(list);
    });
    ImGui::NewFrame();
    std::memset(atlas.TexData->GetPixelsAt(texels.x, texels.y + 4), 255, std::size_t{4} * texels.w);
    ImFontAtlasTextureBlockQueueUpload(&atlas, atlas.TexData, texels.x, texels.y + 4, texels.w, 1);
    comparison().renderer().skip_frame();
    EXPECT_FALSE(draw(add_image).empty());
    draw(add_image);
    EXPECT_TRUE(draw(add_image).empty());
}

} // namespace
