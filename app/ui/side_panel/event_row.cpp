#include "app/ui/side_panel/event_row.h"

#include <algorithm>
#include <cmath>

#include "app/text/short_text.h"
#include "app/ui/shared/wrapped_text.h"

namespace app {
namespace {

constexpr std::size_t kMostHeights = 5000;

// In em.
constexpr float kPadding = 0.26F;    // above and below the text
constexpr float kOpenPadding = 0.5F; // the same for the current row
constexpr float kAboveHeading = 0.9F;
constexpr float kBelowHeading = 0.3F;
constexpr float kBar = 0.27F;
constexpr float kBarX = 0.65F;
constexpr float kTextX = 1.6F;

render::Color color_of(const render::Theme& theme, sim::Tone tone) {
    switch (tone) {
        case sim::Tone::Follower: return theme.follower;
        case sim::Tone::Candidate: return theme.candidate;
        case sim::Tone::Leader: return theme.leader;
        case sim::Tone::Client: return theme.client;
        case sim::Tone::Trouble: return theme.trouble;
        case sim::Tone::Quiet: break;
    }
    return theme.border;
}

// In em. On a touch screen a row of one line is as high as a touch target.
float padding_of(const Style& style, RowTime when) {
    if (when == RowTime::Now) return kOpenPadding;
    return std::max(kPadding, (style.finger / style.em - kSmall) / 2);
}

float fold_height(const Style& style) {
    return std::max(std::round(ImGui::GetTextLineHeight() * 1.2F), style.finger);
}

} // namespace

void EventRowPainter::begin(const Style& style, float width, sim::Time latest) {
    const TextStyle text_style(style, kSmall);
    // Wide enough for every time in the list.
    const float time = std::max(app::text_width("00.000 s"), app::text_width(seconds_text(latest)));
    const Layout layout{.width = width, .em = style.em, .time_width = time};
    if (layout == layout_) return;
    layout_ = layout;
    for (auto& heights : heights_)
        heights.clear();
}

float EventRowPainter::text_x(PieceKind kind) const {
    if (kind == PieceKind::Heading) return layout_.em * kBarX;
    return layout_.em * (kind == PieceKind::Part ? kTextX + 1 : kTextX);
}

// Titles leave space for the time at the right end.
float EventRowPainter::text_width(PieceKind kind) const {
    const bool beside_time = kind == PieceKind::Title || kind == PieceKind::Heavy || kind == PieceKind::Quiet;
    return layout_.width - text_x(kind) - layout_.em * 0.6F -
           (beside_time ? layout_.time_width + layout_.em * 0.6F : 0);
}

namespace {

TextStyle text_style(const Style& style, bool small, bool strong) {
    return {style, small ? kSmall : kNormal, strong ? render::Weight::SemiBold : render::Weight::Regular};
}

} // namespace

float EventRowPainter::height_of(const Style& style, const Piece& piece) {
    const bool small = piece.kind >= PieceKind::Quiet;
    const TextStyle letters =
        text_style(style, small, piece.kind == PieceKind::Heading || piece.kind == PieceKind::Heavy);
    if (piece.kind == PieceKind::Fold) return fold_height(style);
    auto& known = heights_.at(static_cast<std::size_t>(piece.kind));
    if (const auto found = known.find(piece.words); found != known.end()) return found->second;
    if (known.size() > kMostHeights) known.clear();
    return known.emplace(piece.words, wrapped_height(piece.words, text_width(piece.kind))).first->second;
}

// Adds the foldable parts: the inputs that were done at once, or the steps that one row stands for.
void EventRowPainter::add_folds(const Style& style, const ListedEvent& event, const Sentence& said,
                                const sim::UnfoldedRows& unfolded, std::vector<Piece>& pieces) {
    const render::Color muted = style.theme.muted_text;
    const auto fold = [&](std::string words, const Action& press, bool open) -> Piece& {
        return pieces.emplace_back(
            Piece{.kind = PieceKind::Fold, .words = std::move(words), .color = muted, .press = press, .open = open});
    };
    const auto counted = [&](std::string_view key, std::size_t count) {
        return style.words.fill(key, {{"count", std::to_string(count)}});
    };
    fold(std::string(style.word("why.title")), AskWhyNot{}, false).id = "###row_why";
    if (event.rounds) fold(std::string(style.word("rounds.show")), ToggleSmallEvents{}, false);
    if (event.folds != 0) {
        fold(counted(event.of_entries ? "act.entries" : "act.steps", event.steps), FoldEvent{event.folds},
             event.unfolded);
    }
    if (said.parts.empty()) return;
    const bool open = unfolded.contains(said.number);
    fold(counted("act.parts", said.parts.size()), FoldEvent{said.number}, open);
    if (!open) return;
    for (const std::string& part : said.parts)
        pieces.push_back({.kind = PieceKind::Part, .words = part, .above = 0.1F, .color = style.theme.text});
}

std::vector<EventRowPainter::Piece> EventRowPainter::pieces_of(const Style& style, const ListedEvent& event,
                                                               RowTime when, const sim::UnfoldedRows& unfolded) {
    using enum ListedEvent::Weight;
    const render::Theme& theme = style.theme;
    const bool quiet = event.weight == Quiet;
    const bool open = when == RowTime::Now;
    const PieceKind title = quiet                           ? PieceKind::Quiet
                            : event.weight == Heavy || open ? PieceKind::Heavy
                                                            : PieceKind::Title;
    std::vector<Piece> pieces;
    for (const Sentence& said : event.said) {
        const bool muted = when == RowTime::Later || (quiet && !open);
        pieces.push_back({.kind = title,
                          .words = said.title,
                          .above = pieces.empty() ? 0 : 0.2F,
                          .color = muted ? theme.muted_text : theme.text,
                          .tone = when == RowTime::Later ? sim::Tone::Quiet : said.tone});
        if (!open) continue;
        const auto add = [&](const std::string& words, render::Color color) {
            if (!words.empty())
                pieces.push_back({.kind = PieceKind::Small, .words = words, .above = 0.15F, .color = color});
        };
        add(said.detail, theme.text);
        add(said.citation, theme.follower_text);
        add_folds(style, event, said, unfolded, pieces);
    }
    if (!open && !event.tells_all) return pieces;
    for (const std::string& also : event.also)
        pieces.push_back({.kind = PieceKind::Small, .words = also, .above = 0.1F, .color = theme.muted_text});
    return pieces;
}

float EventRowPainter::height_of_heading(const Style& style, const ListedEvent& event) {
    if (event.heading.empty()) return 0;
    const float words = height_of(style, Piece{.kind = PieceKind::Heading, .words = event.heading});
    return std::round(words + layout_.em * (kAboveHeading + kBelowHeading));
}

float EventRowPainter::height_of(const Style& style, const ListedEvent& event, RowTime when,
                                 const sim::UnfoldedRows& unfolded) {
    float height = layout_.em * padding_of(style, when) * 2;
    for (const Piece& piece : pieces_of(style, event, when, unfolded))
        height += height_of(style, piece) + piece.above * layout_.em;
    return std::round(height);
}

void EventRowPainter::draw_heading(const Style& style, const ListedEvent& event, ImVec2 corner) {
    const TextStyle letters = text_style(style, false, true);
    draw_wrapped({corner.x + text_x(PieceKind::Heading), std::round(corner.y + layout_.em * kAboveHeading)},
                 text_width(PieceKind::Heading), event.heading, style.theme.text);
}

void EventRowPainter::draw(const Style& style, const Piece& piece, ImVec2 corner, Actions& actions) const {
    const TextStyle letters = text_style(style, piece.kind >= PieceKind::Quiet,
                                         piece.kind == PieceKind::Heading || piece.kind == PieceKind::Heavy);
    if (piece.kind != PieceKind::Fold) {
        draw_wrapped(corner, text_width(piece.kind), piece.words, piece.color);
        return;
    }
    const float em = style.em;
    const float height = fold_height(style);
    const ImVec2 after = ImGui::GetCursorScreenPos();
    ImGui::SetCursorScreenPos(corner);
    const float content_width = std::max(app::text_width(piece.words) + em * 1.2F, style.finger);
    const ImVec2 size{std::min(text_width(PieceKind::Small), content_width), height};
    if (ImGui::InvisibleButton(piece.id, size, ImGuiButtonFlags_EnableNav)) actions.emplace_back(*piece.press);
    const ImU32 color = packed(ImGui::IsItemHovered() ? style.theme.text : piece.color);
    ImGui::SetCursorScreenPos(after);
    ImGui::Dummy({0, 0});
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const ImVec2 c{corner.x + em * 0.35F, corner.y + height / 2};
    const float r = em * 0.26F;
    if (piece.open) {
        list.AddTriangleFilled({c.x - r, c.y - r * 0.6F}, {c.x, c.y + r * 0.7F}, {c.x + r, c.y - r * 0.6F}, color);
    } else {
        list.AddTriangleFilled({c.x - r * 0.6F, c.y - r}, {c.x - r * 0.6F, c.y + r}, {c.x + r * 0.7F, c.y}, color);
    }
    list.AddText({corner.x + em, corner.y + (height - ImGui::GetTextLineHeight()) / 2}, color, piece.words.c_str());
}

void EventRowPainter::draw(const Style& style, const ListedEvent& event, RowTime when,
                           const sim::UnfoldedRows& unfolded, ImVec2 corner, float height,
                           std::optional<render::Color> fill, Actions& actions) {
    const float em = layout_.em;
    const float padding = em * padding_of(style, when);
    const std::vector<Piece> pieces = pieces_of(style, event, when, unfolded);
    ImDrawList& list = *ImGui::GetWindowDrawList();
    if (fill) list.AddRectFilled(corner, {corner.x + layout_.width, corner.y + height}, packed(*fill), em * 0.45F);

    // A coloured bar beside the texts of each event.
    float y = corner.y + padding;
    std::optional<sim::Tone> tone;
    float bar_from = y;
    const float bar = corner.x + std::round(em * kBarX);
    const auto end_bar = [&](float to) {
        if (!tone) return;
        list.AddRectFilled({bar, bar_from}, {bar + std::round(em * kBar), to}, packed(color_of(style.theme, *tone)),
                           em * kBar / 2);
    };
    ImGui::PushID("###pieces");
    for (std::size_t i = 0; i < pieces.size(); ++i) {
        const Piece& piece = pieces[i];
        if (piece.tone) end_bar(y);
        y += piece.above * em;
        if (piece.tone) {
            tone = piece.tone;
            bar_from = y;
        }
        if (piece.kind == PieceKind::Fold) ImGui::PushID(static_cast<int>(i));
        draw(style, piece, {corner.x + text_x(piece.kind), std::round(y)}, actions);
        if (piece.kind == PieceKind::Fold) ImGui::PopID();
        y += height_of(style, piece);
    }
    ImGui::PopID();
    end_bar(y);
    const TextStyle text_style(style, kSmall);
    const std::string time = seconds_text(event.at);
    list.AddText({corner.x + layout_.width - app::text_width(time) - em * 0.6F, corner.y + padding + em * 0.1F},
                 packed(style.theme.muted_text), time.c_str());
}

} // namespace app
