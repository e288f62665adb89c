#include "app/framework/ui/cards.h"

#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "render/figures/thumbnail.h"

namespace app {
namespace {

// In em.
constexpr float kMinCardWidth = 22;
constexpr float kCardPadding = 0.6F;
constexpr float kCardTextGap = 0.3F;
constexpr float kCardProgressHeight = 0.35F;

TextStyle card_title_style(const Style& style, const Card& card) {
    return {style, card.item == nullptr ? kTitle : kNormal, render::Weight::SemiBold};
}

// Relative to the card's corner.
struct CardLayout {
    render::Rect picture;
    render::Rect text;
    float title_height = 0;
    float height = 0;
};

float card_picture_height(const Style& style, const Card& card) {
    if (card.picture.empty()) return 0;
    const bool is_large = card.item == nullptr && !is_stacked(style);
    return std::round(style.em * (is_large ? 6.2F : 5.2F));
}

CardLayout layout_of(const Style& style, const Card& card, float width) {
    const float padding = std::round(style.em * kCardPadding);
    const float picture_height = card_picture_height(style, card);
    CardLayout layout{.picture = {padding, padding, std::round(picture_height * 1.25F), picture_height}};
    layout.text.x = layout.picture.right() + std::round(style.em * 0.9F);
    // An item's card needs space for its check mark on the right.
    layout.text.width = width - layout.text.x - (card.item == nullptr ? 2 : 3.5F) * padding;
    const float progress_height_in_em = card.progress ? 1 : 0;
    layout.text.height =
        wrapped_height(card.caption, layout.text.width) + style.em * (kCardTextGap + progress_height_in_em);
    const TextStyle text_style = card_title_style(style, card);
    layout.title_height = wrapped_height(card.title, layout.text.width);
    layout.text.height += layout.title_height;
    layout.height = std::round(std::max(picture_height, layout.text.height + padding) + 2 * padding);
    return layout;
}

void draw_grid_card(const Style& style, const Course& course, const Card& card, ImVec2 size, Actions& actions) {
    const render::Theme& theme = style.theme;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    // The text before the id is for screen readers.
    const std::string label = card.title + ". " + card.caption + "###" + card.id;
    if (ImGui::InvisibleButton(label.c_str(), size, ImGuiButtonFlags_EnableNav))
        actions.insert(actions.end(), card.actions.begin(), card.actions.end());
    if (card.item != nullptr && course.is_done(*card.item)) accessible_tooltip(style.text("spoken.done"));
    if (!ImGui::IsItemVisible()) return;
    const bool is_hovered = ImGui::IsItemHovered();
    if (is_hovered) ImGui::SetMouseCursor(ImGuiMouseCursor_Hand);
    if (is_hovered && card.item != nullptr) {
        const std::string about = course.kind_of(*card.item).about(*card.item, style.languages.get(style.language));
        if (!about.empty()) item_tooltip(style, about);
    }

    CardLayout layout = layout_of(style, card, size.x);
    layout.picture.y = std::round((size.y - layout.picture.height) / 2);
    // Text beside a picture is centered in the row. Without a picture, it stays at the top.
    layout.text.y = std::round(((card.picture.empty() ? layout.height : size.y) - layout.text.height) / 2);
    const sim::World* world = course.picture(card.picture);
    render::Scene scene = world == nullptr ? render::Scene{} : render::thumbnail_scene(*world, theme, layout.picture);
    const float rounding = style.em * kCardPadding;
    scene.shapes.insert(scene.shapes.begin(), {card_frame(style, size, is_hovered, card.is_highlighted),
                                               render::Box{layout.picture, rounding, theme.background, {}}});
    if (card.progress) {
        const float height = std::round(style.em * kCardProgressHeight);
        render::Rect bar{layout.text.x, layout.text.bottom() - height, layout.text.width, height};
        scene.shapes.emplace_back(render::Box{bar, height / 2, theme.ring_track, {}});
        bar.width *= *card.progress;
        if (bar.width > 0) scene.shapes.emplace_back(render::Box{bar, height / 2, theme.text, {}});
    }
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts, {corner.x, corner.y});
    if (card.item != nullptr && course.is_done(*card.item))
        draw_check_mark(style, {corner.x + size.x - style.em * 1.2F, corner.y + style.em * 1.2F}, CheckMark::Done);
    const ImVec2 at{corner.x + layout.text.x, corner.y + layout.text.y};
    draw_wrapped({at.x, std::round(at.y + layout.title_height + style.em * kCardTextGap)}, layout.text.width,
                 card.caption, theme.muted_text);
    const TextStyle text_style = card_title_style(style, card);
    draw_wrapped(at, layout.text.width, card.title, theme.text);
}

} // namespace

bool reminder_rows(const Style& style, const Workspace& workspace, std::string_view place, std::size_t max_count,
                   Actions& actions) {
    std::vector<Reminder> all;
    for (const Feature& feature : workspace.features) {
        if (feature.reminders != nullptr)
            std::ranges::move(feature.reminders(workspace, place), std::back_inserter(all));
    }
    const float size = ImGui::GetFrameHeight();
    for (const Reminder& reminder : std::span(all).first(std::min(all.size(), max_count))) {
        if (list_row(style, {.id = "continue_" + reminder.id,
                             .text = reminder.text,
                             .remark = "▸",
                             .is_highlighted = true,
                             .reserved_width = reminder.dismiss ? size + ImGui::GetStyle().ItemSpacing.x : 0}))
            actions.push_back(reminder.open);
        if (!reminder.dismiss) continue;
        ImGui::SameLine();
        if (icon_button(style, ("###dismiss_" + reminder.id).c_str(), Icon::Close, {size, size}))
            actions.push_back(*reminder.dismiss);
        item_tooltip(style, style.text("practice.dismiss"));
    }
    return !all.empty();
}

render::Box card_frame(const Style& style, ImVec2 size, bool is_hovered, bool is_highlighted) {
    const render::Theme& theme = style.theme;
    return {{1, 1, size.x - 2, size.y - 2},
            style.em * kCardPadding,
            theme.surface,
            {is_hovered || is_highlighted ? theme.text : theme.border, is_highlighted ? 2.0F : 1.0F}};
}

std::string minutes_text(const Style& style, int minutes) {
    return style.catalog.fill("course.minutes", {{"minutes", std::to_string(minutes)}});
}

Card card_of(const Style& style, const Course& course, const CourseItem& item) {
    std::string caption(style.text("kind." + std::string(item.kind)));
    if (item.minutes > 0) caption += " · " + minutes_text(style, item.minutes);
    if (const std::string rating = course.kind_of(item).rating_text(item); !rating.empty()) caption += " · " + rating;
    return {.id = item.key(),
            .title = course.title(item, style.languages.get(style.language)),
            .caption = caption,
            .actions = {course.action_to_open(item)},
            .picture = item.key(),
            .item = &item};
}

std::vector<Card> cards_of(const Style& style, const Course& course, const std::vector<const CourseItem*>& items) {
    std::vector<Card> cards;
    cards.reserve(items.size());
    for (const CourseItem* item : items)
        cards.push_back(card_of(style, course, *item));
    return cards;
}

Card card_of(const Style& style, const Course& course, const Topic& topic) {
    Card card = tool_card(style, "topic." + topic.id, {ShowTopic{topic.id}});
    const std::vector<const CourseItem*> items = topic.cards();
    card.picture = topic.picture.empty() && !items.empty() ? items.front()->key() : topic.picture;
    const auto done = std::ranges::count_if(items, [&](const CourseItem* item) { return course.is_done(*item); });
    if (topic.place == "learn" && !items.empty())
        card.progress = static_cast<float>(done) / static_cast<float>(items.size());
    return card;
}

Card tool_card(const Style& style, const std::string& key, Actions actions) {
    return {key, std::string(style.text(key)), std::string(style.text(key + ".about")), std::move(actions)};
}

std::vector<Card> topic_cards(const Style& style, const Course& course, std::string_view place) {
    std::vector<Card> cards;
    for (const Topic& topic : course.topics()) {
        if (topic.place == place && &topic != &course.core_path() && !topic.sections.empty())
            cards.push_back(card_of(style, course, topic));
    }
    return cards;
}

std::string next_item_text(const Style& style, const Course& course, const CourseItem& item) {
    return style.catalog.fill("kind." + std::string(item.kind) + ".next",
                              {{"title", course.title(item, style.languages.get(style.language))}});
}

void card_grid(const Style& style, const Course& course, std::string_view heading, const std::vector<Card>& cards,
               Actions& actions, int max_columns) {
    const float gap = std::round(style.em * (is_stacked(style) ? 0.5F : 1));
    if (!heading.empty()) {
        ImGui::Dummy({0, gap / 2});
        const TextStyle text_style(style, kTitle, render::Weight::Bold);
        text_wrapped(heading, style.theme.text);
    }
    const float available_width = ImGui::GetContentRegionAvail().x + gap;
    const auto columns = static_cast<std::size_t>(
        std::clamp(static_cast<int>(available_width / (kMinCardWidth * style.em)), 1, max_columns));
    const float width = std::floor(available_width / static_cast<float>(columns)) - gap;
    ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing, {gap, gap});
    for (std::size_t first = 0; first < cards.size(); first += columns) {
        const auto row = std::span(cards).subspan(first, std::min(columns, cards.size() - first));
        float height = 0;
        for (const Card& card : row)
            height = std::max(height, layout_of(style, card, width).height);
        for (const Card& card : row) {
            if (&card != &row.front()) ImGui::SameLine();
            draw_grid_card(style, course, card, {width, height}, actions);
        }
    }
    ImGui::PopStyleVar();
}

void topic_sections(const Style& style, const Course& course, const Topic* topic, Actions& actions) {
    if (topic == nullptr) return;
    for (const Topic::Section& section : topic->sections) {
        card_grid(style, course, localized_text(section.title, style.language), cards_of(style, course, section.items),
                  actions);
    }
}

} // namespace app
