#include "app/program/palette.h"

#include <imgui_stdlib.h>
#include <algorithm>
#include <iterator>
#include <sstream>

#include "app/framework/ui/cards.h"
#include "app/framework/ui/dialog_window.h"
#include "app/framework/ui/widgets.h"
#include "app/program/features.h"

namespace app {
namespace {

// Converts to lower case, and replaces hyphens and underscores by spaces.
std::string search_form(std::string text) {
    std::ranges::transform(text, text.begin(),
                           [](unsigned char c) { return c == '-' || c == '_' ? ' ' : std::tolower(c); });
    return text;
}

// The entries and their order are the same in every language.
std::vector<PaletteEntry> entries_in_language(const Style& style, const MenuContext& context) {
    const Course& course = context.window.course;
    std::vector<PaletteEntry> entries;
    const auto add = [&](const Card& card) {
        entries.push_back({card.id, card.title, "", card.actions, card.caption});
    };
    for (const Place& place : places())
        add(tool_card(style, "place." + place.id, {ShowPlace{place.id}}));
    std::vector<PaletteEntry> after_course;
    for (const auto& service : context.services) {
        for (PaletteEntry& entry : service->palette_entries(style, context.window))
            (entry.follows_course ? after_course : entries).push_back(std::move(entry));
    }
    for (const Topic& topic : course.topics()) {
        if (!topic.sections.empty()) add(card_of(style, course, topic));
        for (const CourseItem* item : topic.items()) {
            if (course.topic_of(item) != &topic) continue; // an item in several topics is listed only once
            const Card card = card_of(style, course, *item);
            std::string keywords = localized_text(topic.section_of(item)->title, style.language);
            if (const std::string key = "classic." + item->id; style.catalog.contains(key))
                keywords.append(" ").append(style.text(key));
            const std::string kind = card.caption.substr(0, card.caption.find(" · "));
            entries.push_back({card.id, card.title, kind, card.actions, keywords});
        }
    }
    std::ranges::move(after_course, std::back_inserter(entries));
    return entries;
}

// Returns the entries in the current language, with keywords from all languages.
std::vector<PaletteEntry> palette_entries(const Style& style, const MenuContext& context) {
    std::vector<PaletteEntry> entries = entries_in_language(style, context);
    for (PaletteEntry& entry : entries)
        entry.keywords = search_form(entry.id);
    for (const Language& language : style.languages.all()) {
        const auto translated =
            entries_in_language({style.theme, style.languages, language.code, language.catalog, style.fonts}, context);
        for (std::size_t i = 0; i < entries.size(); ++i) {
            entries[i].keywords +=
                search_form(' ' + translated[i].title + ' ' + translated[i].remark + ' ' + translated[i].keywords);
        }
    }
    return entries;
}

} // namespace

// An entry matches if it has every word. Those whose titles have the whole query come first, the earlier the better.
std::vector<const PaletteEntry*> Palette::matches() const {
    const std::string query = search_form(query_);
    std::istringstream stream(query);
    const std::vector<std::string> words{std::istream_iterator<std::string>(stream), {}};
    std::vector<const PaletteEntry*> found;
    for (const PaletteEntry& entry : entries_) {
        const auto has = [&](const std::string& word) { return entry.keywords.find(word) != std::string::npos; };
        if (std::ranges::all_of(words, has)) found.push_back(&entry);
    }
    std::ranges::stable_sort(found, {}, [&](const PaletteEntry* entry) {
        const std::size_t position_in_title = search_form(entry->title).find(query); // npos sorts last
        const bool lacks_whole_query = entry->keywords.find(query) == std::string::npos;
        return std::pair(position_in_title, lacks_whole_query);
    });
    return found;
}

void Palette::show(const Style& style, const MenuContext& context, Actions& actions) {
    constexpr float kWidth = 46; // em
    if (!begin_dialog(style, style.text("palette.title"), "palette_window", kWidth, actions)) return;
    if (entries_.empty()) {
        entries_ = palette_entries(style, context);
        ImGui::SetKeyboardFocusHere();
    }
    ImGui::SetNextItemWidth(-FLT_MIN);
    // The empty history callback makes the field keep the focus when the up and down keys are pressed.
    const bool is_edited =
        ImGui::InputTextWithHint("###query", std::string(style.text("palette.hint")).c_str(), &query_,
                                 ImGuiInputTextFlags_CallbackHistory, [](ImGuiInputTextCallbackData*) { return 0; });
    describe_field(query_, style.text("palette.hint"));
    const bool is_entered = ImGui::IsItemFocused() && enter_pressed();
    const std::vector<const PaletteEntry*> found = matches();
    if (is_entered && found.empty()) ImGui::SetKeyboardFocusHere(-1);
    const int count = static_cast<int>(found.size());
    int move = 0;
    if (ImGui::IsKeyPressed(ImGuiKey_DownArrow)) ++move;
    if (ImGui::IsKeyPressed(ImGuiKey_UpArrow)) --move;
    selected_ = is_edited || count == 0 ? 0 : (selected_ + move + count) % count;
    {
        const DialogBody body(style);
        if (found.empty()) prose(style, style.text("palette.nothing"), style.theme.muted_text);
        for (int row = 0; row < count; ++row) {
            const PaletteEntry& entry = *found[static_cast<std::size_t>(row)];
            const bool is_pressed = list_row(style, {.id = "found_" + entry.id,
                                                     .text = entry.title,
                                                     .remark = entry.remark,
                                                     .is_highlighted = row == selected_});
            if (row == selected_ && (move != 0 || is_edited)) ImGui::SetScrollHereY();
            const bool is_chosen = is_pressed || (is_entered && row == selected_);
            if (!is_chosen) continue;
            actions.emplace_back(ShowDialog{Dialog::None});
            actions.insert(actions.end(), entry.actions.begin(), entry.actions.end());
        }
    }
    ImGui::Dummy({0, 0}); // so that the dialog ends below its body
    end_dialog();
}

} // namespace app
