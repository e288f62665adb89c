#include "tests/app/interface.h"

#include <gtest/gtest.h>
#include <imgui_internal.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <fstream>
#include <stdexcept>
#include <utility>

#include "app/framework/ui/item_observer.h"
#include "app/play/files/open_document.h"
#include "tests/source_folder.h"

namespace app_tests {

std::string read_text_file(const std::filesystem::path& path) {
    std::ifstream file(path);
    return {std::istreambuf_iterator<char>(file), {}};
}

void seek_to(app::Session& session, sim::Time at) {
    session.set_playing(false);
    session.apply(app::GoTo{at});
    for (int i = 0; i < 1000 && !session.settled(); ++i)
        session.tick(0);
    ASSERT_TRUE(session.settled());
    ASSERT_EQ(session.now(), at);
}

std::optional<app::Notice> notice_after(app::Session& session, const app::SessionAction& action) {
    std::optional<app::Notice> notice = session.apply(action);
    while (!session.settled())
        session.tick(0);
    return notice ? notice : session.take_notice();
}

const ImGuiWindow* window_of(std::string_view id) {
    for (const ImGuiWindow* window : ImGui::GetCurrentContext()->Windows) {
        const std::string_view path = window->Name;
        // The name of a child window begins with that of its parent and a slash.
        if (window->Active && path.substr(path.rfind('/') + 1).starts_with(id)) return window;
    }
    return nullptr;
}

std::string describe(app::Dialog dialog) {
    if (const auto of_play = dialog.as<app::PlayDialog>())
        return "PlayDialog " + std::to_string(static_cast<int>(*of_play));
    return "Dialog " + std::to_string(dialog.as<app::Dialog::Common>().value());
}

std::vector<sim::TimedInput> inputs_of(const app::Session& session) {
    return session.run().inputs(session.branch()).to_vector();
}

namespace {

render::Rect as_rect(const ImRect& box) {
    return {box.Min.x, box.Min.y, box.GetWidth(), box.GetHeight()};
}

std::string lesson_path(const std::string& name) {
    return (app_tests::assets() / "lessons" / (name + ".json")).string();
}

void queue_modifier_events(ImGuiKeyChord modifiers, bool down) {
    for (const ImGuiKey modifier : {ImGuiMod_Ctrl, ImGuiMod_Shift, ImGuiMod_Alt}) {
        if ((modifiers & modifier) != 0) ImGui::GetIO().AddKeyEvent(modifier, down);
    }
}

std::string id_of_label(std::string_view label) {
    const auto mark = label.find("###");
    return std::string(mark == std::string_view::npos ? label : label.substr(mark + 3));
}

} // namespace

class Interface::ItemRecorder : public app::ItemObserver {
  public:
    explicit ItemRecorder(std::vector<Item>& items) : items_(items) {}

  private:
    void on_item(ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) override {
        ImGuiWindow* window = ImGui::GetCurrentWindowRead();
        ImRect clipped = box;
        clipped.ClipWith(window->ClipRect);
        const bool inside = clipped.Min.x < clipped.Max.x && clipped.Min.y < clipped.Max.y;
        const bool enabled = data == nullptr || (data->ItemFlags & ImGuiItemFlags_Disabled) == 0;
        items_.push_back({.id = id,
                          .seed = window->IDStack.empty() ? 0 : window->IDStack.back(),
                          .label = {},
                          .rect = as_rect(inside ? clipped : box),
                          .full_rect = as_rect(box),
                          .enabled = enabled,
                          .visible = inside,
                          .window = window});
    }

    void on_label(ImGuiID id, std::string_view label, ImGuiItemStatusFlags status) override {
        const auto item =
            std::find_if(items_.rbegin(), items_.rend(), [id](const auto& candidate) { return candidate.id == id; });
        if (item == items_.rend()) return;
        item->label = id_of_label(label);
        item->opens_menu = (status & ImGuiItemStatusFlags_Openable) != 0;
    }

    std::vector<Item>& items_;
};

TempFolder::TempFolder() {
    std::string pattern = (std::filesystem::temp_directory_path() / "raftarium-test-XXXXXX").string();
    if (::mkdtemp(pattern.data()) != nullptr) path_ = pattern;
}

TempFolder::~TempFolder() {
    std::error_code error;
    if (!path_.empty()) std::filesystem::remove_all(path_, error);
}

std::filesystem::path assets() {
    return tests::source_folder() / "assets";
}

const app::Languages& languages() {
    static const auto kLoaded = app::Languages::load(assets());
    return std::get<app::Languages>(kLoaded);
}

std::vector<std::string> shipped_names(const std::string& folder) {
    std::vector<std::string> names;
    for (const auto& file : std::filesystem::directory_iterator(assets() / folder)) {
        if (file.path().extension() == ".json") names.push_back(file.path().stem().string());
    }
    std::ranges::sort(names);
    return names;
}

std::string test_name(std::string name) {
    std::ranges::replace_if(
        name, [](char c) { return c == '-' || c == '.' || c == '='; }, '_');
    return name;
}

lesson::CompiledLesson shipped_lesson(const std::string& name) {
    auto opened = app::open_file(lesson_path(name));
    auto* lesson = std::get_if<lesson::CompiledLesson>(&opened);
    if (lesson == nullptr || !lesson->defects.empty())
        throw std::runtime_error(name + " is not a valid lesson: see what `lesson check` says");
    return std::move(*lesson);
}

file::Scenario quiet_scenario(int nodes) {
    file::Scenario scenario;
    scenario.name = "Quiet";
    scenario.config.options.nodes = static_cast<std::uint8_t>(nodes);
    scenario.config.seed = 7;
    return scenario;
}

Interface::Interface(Setup setup)
    : folder_(setup.folder.empty() ? temp_folder_.path() : setup.folder),
      imgui_(ImGui::CreateContext()),
      pointing_device_(setup.pointing_device),
      render_(std::move(setup.render)) {
    ImGui::SetCurrentContext(imgui_);
    recorder_ = std::make_unique<ItemRecorder>(items_);
    ImGuiIO& io = ImGui::GetIO();
    io.IniFilename = nullptr;
    io.DeltaTime = 1.0F / 60;
    io.DisplaySize = setup.size;
    io.BackendFlags |= ImGuiBackendFlags_RendererHasTextures | ImGuiBackendFlags_RendererHasVtxOffset;
    io.ConfigErrorRecoveryEnableAssert = true;
    fonts_ = app::load_fonts();

    std::optional<lesson::CompiledLesson> lesson;
    if (!setup.lesson.empty()) lesson = shipped_lesson(setup.lesson);
    program_ = std::make_unique<app::Program>(
        app::Startup{.assets = setup.assets.empty() ? assets() : setup.assets,
                     .languages = languages(),
                     .folders = {folder_ / "config", folder_ / "state"},
                     .settings = setup.settings,
                     .file = setup.lesson.empty() ? std::string() : lesson_path(setup.lesson),
                     .scenario = std::move(setup.scenario),
                     .offers_last_run = setup.offers_last_run,
                     .platform = {.film_writer_factory = std::move(setup.film_writer_factory),
                                  .open_desktop_dialog = std::move(setup.open_desktop_dialog)},
                     .may_resume = setup.may_resume,
                     .page = setup.page,
                     .lesson = std::move(lesson),
                     .at = setup.at});
    if (setup.before_first_frame) setup.before_first_frame();
    move_to({-1000, -1000}); // outside the window, so that nothing is hovered
    run_frames();
}

Interface::~Interface() {
    ImGui::SetCurrentContext(imgui_);
    pretend_to_upload_textures();
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures)
        texture->SetTexID(ImTextureID_Invalid);
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures)
        texture->SetStatus(ImTextureStatus_Destroyed);
    program_.reset();
    recorder_.reset();
    ImGui::DestroyContext(imgui_);
}

void Interface::pretend_to_upload_textures() {
    for (ImTextureData* texture : ImGui::GetPlatformIO().Textures) {
        if (texture->Status == ImTextureStatus_WantDestroy) {
            texture->SetTexID(ImTextureID_Invalid);
            texture->SetStatus(ImTextureStatus_Destroyed);
        } else if (texture->Status != ImTextureStatus_OK && texture->Status != ImTextureStatus_Destroyed) {
            texture->SetTexID(1);
            texture->SetStatus(ImTextureStatus_OK);
        }
    }
}

// Like the real window, handles all pending input before the frame would be painted.
void Interface::run_frame() {
    ImGui::SetCurrentContext(imgui_);
    double seconds = 1.0 / 60;
    do {
        program_->prepare_frame(fonts_, 1, pointing_device_);
        items_.clear();
        ImGui::NewFrame();
        program_->frame(seconds);
        seconds = 0; // further passes belong to the same frame
        ImGui::Render();
        if (render_) {
            render_(program_->has_pending_input());
        } else {
            pretend_to_upload_textures();
        }
    } while (program_->has_pending_input());
}

void Interface::apply(const app::Action& action) {
    program_->apply(action);
    run_frames_after_input(3);
}

bool Interface::is_finished() const {
    const auto* item = program_->screen().as<app::PlaysItem>();
    return item != nullptr && item->is_finished();
}

void Interface::run_frames_after_input(int count) {
    run_frames(count - 1);
    session().finish_step();
    run_frame();
}

void Interface::run_frames(int count) {
    for (int i = 0; i < count; ++i)
        run_frame();
}

void Interface::pause_at(sim::Time at) {
    if (session().playing()) program_->apply(app::PlayOrPause{});
    program_->apply(app::GoTo{at});
    run_frames();
}

const Interface::Item* Interface::find(std::string_view id) const {
    const std::string with_hashes = "###" + std::string(id);
    const std::string plain(id);
    const auto matches = [&](const Item& item) {
        return item.label == id || item.id == ImHashStr(with_hashes.c_str(), 0, item.seed) ||
               item.id == ImHashStr(plain.c_str(), 0, item.seed);
    };
    const auto inside = std::ranges::find_if(items_, [&](const Item& item) { return item.visible && matches(item); });
    if (inside != items_.end()) return &*inside;
    const auto any = std::ranges::find_if(items_, matches);
    return any == items_.end() ? nullptr : &*any;
}

bool Interface::exists(std::string_view id) {
    return find(id) != nullptr;
}

bool Interface::enabled(std::string_view id) {
    const Item* item = find(id);
    return item != nullptr && item->enabled;
}

bool Interface::has_focus(std::string_view id) {
    const Item* item = find(id);
    return item != nullptr && imgui_->NavId == item->id;
}

std::optional<render::Rect> Interface::rect_of(std::string_view id) {
    const Item* item = find(id);
    if (item == nullptr) return std::nullopt;
    return item->rect;
}

std::vector<std::string> Interface::controls_smaller_than(float pixels) const {
    std::vector<std::string> small;
    for (const Item& item : items_) {
        const bool is_window = item.label.find('/') != std::string::npos;
        const bool is_control = item.enabled && item.visible && !item.label.empty() && !is_window;
        const float min_side = std::min(item.full_rect.width, item.full_rect.height);
        if (!is_control || min_side > pixels - 0.5F) continue;
        small.push_back(item.label + ": " + std::to_string(std::lround(item.full_rect.width)) + " × " +
                        std::to_string(std::lround(item.full_rect.height)));
    }
    return small;
}

std::vector<ImGuiID> Interface::ids() const {
    std::vector<ImGuiID> ids;
    for (const Item& item : items_)
        ids.push_back(item.id);
    std::ranges::sort(ids);
    return ids;
}

void Interface::click(std::string_view id) {
    // A dialog that has just opened is hidden until it knows its size, and a user cannot click a hidden dialog.
    const auto is_hidden = [](const ImGuiWindow* window) { return window->Active && window->Hidden; };
    for (int i = 0; i < 5 && std::ranges::any_of(imgui_->Windows, is_hidden); ++i)
        run_frames(1);
    const auto rect = rect_of(id);
    ASSERT_TRUE(rect) << "no control with the id " << id;
    click_at(rect->center());
}

void Interface::choose(std::initializer_list<std::string_view> path) {
    for (const std::string_view id : path) {
        if (const Item* item = find(id);
            item != nullptr && (!item->visible || item->rect.height < item->full_rect.height)) {
            ImGui::SetScrollFromPosY(item->window, item->full_rect.center().y - item->window->Pos.y, 0.5F);
            run_frames(2);
        }
        click(id);
    }
}

bool Interface::Item::is_control() const {
    return visible && !label.empty() && id != window->ID;
}

void Interface::move_to(render::Point at) {
    ImGui::SetCurrentContext(imgui_);
    ImGui::GetIO().AddMousePosEvent(at.x, at.y);
    if (program_) run_frames(2);
}

void Interface::click_at(render::Point at, ImGuiMouseButton button, int times) {
    move_to(at);
    for (int i = 0; i < times; ++i) {
        ImGui::GetIO().AddMouseButtonEvent(button, true);
        run_frame();
        ImGui::GetIO().AddMouseButtonEvent(button, false);
        run_frame();
    }
    run_frames_after_input(2);
}

void Interface::drag(render::Point from, render::Point to, ImGuiMouseButton button) {
    move_to(from);
    ImGui::GetIO().AddMouseButtonEvent(button, true);
    run_frame();
    for (int step = 1; step <= 8; ++step) {
        const float fraction = static_cast<float>(step) / 8;
        ImGui::GetIO().AddMousePosEvent(from.x + (to.x - from.x) * fraction, from.y + (to.y - from.y) * fraction);
        run_frame();
    }
    ImGui::GetIO().AddMouseButtonEvent(button, false);
    run_frames(2);
}

void Interface::wheel(render::Point at, float steps) {
    move_to(at);
    ImGui::GetIO().AddMouseWheelEvent(0, steps);
    run_frames(2);
}

render::Point Interface::on_stage(const render::Target& target) {
    for (const render::HitArea& area : memory().stage.hits) {
        if (area.target != target) continue;
        const render::Point middle =
            area.rect ? area.rect->center() : render::Point{(area.a.x + area.b.x) / 2, (area.a.y + area.b.y) / 2};
        return middle + memory().stage_corner;
    }
    ADD_FAILURE() << "the target is not on the stage";
    return {};
}

void Interface::key(ImGuiKey key, ImGuiKeyChord modifiers) {
    ImGui::SetCurrentContext(imgui_);
    ImGuiIO& io = ImGui::GetIO();
    queue_modifier_events(modifiers, true);
    io.AddKeyEvent(key, true);
    run_frames(2);
    io.AddKeyEvent(key, false);
    queue_modifier_events(modifiers, false);
    run_frames_after_input(2);
}

void Interface::queue(ImGuiKey key, ImGuiKeyChord modifiers) {
    ImGui::SetCurrentContext(imgui_);
    ImGuiIO& io = ImGui::GetIO();
    queue_modifier_events(modifiers, true);
    io.AddKeyEvent(key, true);
    io.AddKeyEvent(key, false);
    queue_modifier_events(modifiers, false);
}

void Interface::queue(std::string_view text) {
    ImGui::SetCurrentContext(imgui_);
    ImGuiIO& io = ImGui::GetIO();
    for (const char character : text) {
        // The slash key stands in for every character that is not a lowercase letter.
        const bool has_key = character >= 'a' && character <= 'z';
        const auto key = static_cast<ImGuiKey>(has_key ? ImGuiKey_A + (character - 'a') : ImGuiKey_Slash);
        io.AddKeyEvent(key, true);
        io.AddInputCharacter(static_cast<unsigned>(static_cast<unsigned char>(character)));
        io.AddKeyEvent(key, false);
    }
}

void Interface::type(std::string_view text) {
    ImGui::SetCurrentContext(imgui_);
    ImGui::GetIO().AddInputCharactersUTF8(std::string(text).c_str());
    run_frames(2);
}

void Interface::press(std::string_view key_name) {
    ImGuiKeyChord modifiers = 0;
    for (const auto& [name, modifier] : {std::pair(std::string_view("Ctrl "), ImGuiMod_Ctrl),
                                         {std::string_view("Shift "), ImGuiMod_Shift},
                                         {std::string_view("Alt "), ImGuiMod_Alt}}) {
        if (!key_name.starts_with(name)) continue;
        modifiers |= modifier;
        key_name.remove_prefix(name.size());
    }
    const bool is_letter = key_name.front() >= 'A' && key_name.front() <= 'Z';
    if (key_name.size() == 1 && modifiers == 0 && !is_letter) return type(key_name);
    constexpr std::array<std::pair<std::string_view, ImGuiKey>, 10> kNamed{{{"←", ImGuiKey_LeftArrow},
                                                                            {"→", ImGuiKey_RightArrow},
                                                                            {"↑", ImGuiKey_UpArrow},
                                                                            {"↓", ImGuiKey_DownArrow},
                                                                            {"PgUp", ImGuiKey_PageUp},
                                                                            {"PgDn", ImGuiKey_PageDown},
                                                                            {"Del", ImGuiKey_Delete},
                                                                            {"Esc", ImGuiKey_Escape},
                                                                            {"+", ImGuiKey_Equal},
                                                                            {"−", ImGuiKey_Minus}}};
    const auto named = std::ranges::find(kNamed, key_name, &std::pair<std::string_view, ImGuiKey>::first);
    if (named != kNamed.end()) return key(named->second, modifiers);
    // A key that is not in the table is looked up by the name that ImGui gives it.
    int found = ImGuiKey_NamedKey_BEGIN;
    while (found < ImGuiKey_NamedKey_END && key_name != ImGui::GetKeyName(ImGuiKey(found)))
        ++found;
    ASSERT_LT(found, ImGuiKey_NamedKey_END) << key_name << " is not a key";
    key(static_cast<ImGuiKey>(found), modifiers);
}

void Interface::in_frame(const std::function<void()>& body) {
    ImGui::SetCurrentContext(imgui_);
    program_->prepare_frame(fonts_, 1, pointing_device_);
    items_.clear();
    ImGui::NewFrame();
    body();
    ImGui::Render();
    pretend_to_upload_textures();
}

void Interface::resize(ImVec2 size) {
    ImGui::SetCurrentContext(imgui_);
    ImGui::GetIO().DisplaySize = size;
    run_frames(4);
}

} // namespace app_tests
