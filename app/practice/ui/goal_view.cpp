#include "app/practice/ui/goal_view.h"

#include <imgui.h>
#include <algorithm>
#include <cmath>

#include "app/framework/ui/rich_text.h"
#include "render/scene/draw.h"
#include "render/scene/symbols.h"

namespace app {
namespace {

// Returns the right edge of what it draws.
float draw_goal_node(render::Scene& scene, const Style& style, const lesson::Challenge::GoalNode& wanted, float x,
                     float height) {
    const float gap = std::round(height * 0.12F);
    const float text_size = style.em * kSmall;
    const render::NodeSymbol node{wanted.node, render::displayed_role_of(wanted.role, true)};
    const render::Point center{x + height / 2, height / 2};
    if (wanted.node != raft::kNobody) {
        render::draw_node_symbol(scene, style.theme, node, style.catalog.names().brief(wanted.node), center,
                                 height * 0.45F);
    } else {
        render::draw_node_body(scene, style.theme, node, center, height * 0.45F, height * 0.045F);
        if (wanted.role == raft::Role::Leader) render::draw_star(scene, center, height * 0.27F, style.theme.leader);
    }
    x += height;
    if (wanted.term) {
        const std::string text = style.catalog.fill("practice.goal_term", {{"term", std::to_string(*wanted.term)}});
        const float width = render::term_plate(text, {}, text_size).width;
        render::draw_term(scene, style.theme, *wanted.term, text, {x + gap + width / 2, center.y}, text_size);
        x += gap + width;
    }
    const auto add_entry = [&](raft::Term term) {
        const render::Rect box{x + gap, height * 0.1F, height * 0.8F, height * 0.8F};
        render::draw_entry(scene, style.theme, {term}, box, text_size);
        x = box.right();
        return box;
    };
    std::ranges::for_each(wanted.log, add_entry);
    if (wanted.lacks) render::strike_through(scene, style.theme, add_entry(*wanted.lacks));
    return x;
}

// Draws the picture at the right end of the current line if it fits there. Returns its width, or 0.
float draw_goal_picture(const Style& style, const lesson::Challenge& challenge, float height, float max_width) {
    render::Scene scene;
    float width = 0;
    for (const lesson::Challenge::GoalNode& wanted : challenge.picture)
        width = draw_goal_node(scene, style, wanted, width + std::round(height * 0.35F), height);
    if (width > max_width) return 0;
    const ImVec2 corner = ImGui::GetCursorScreenPos();
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts,
                  {std::floor(corner.x + ImGui::GetContentRegionAvail().x - width - 2), corner.y});
    return width;
}

// The milestones, and then the goal.
std::vector<std::string> goal_texts(const PageContext& context, const lesson::Challenge& challenge) {
    std::vector<std::string> texts;
    for (const lesson::Challenge::Goal& goal : challenge.conditions())
        texts.push_back(context.text(goal.text));
    if (!challenge.goals.empty()) return texts;
    texts.push_back(challenge.violation.empty() ? std::string(context.style.text("practice.break_property"))
                                                : context.text(challenge.violation));
    return texts;
}

bool is_reached(const practice::Attempt& attempt, std::size_t goal) {
    return goal < attempt.reached().size() && attempt.reached()[goal];
}

} // namespace

void goal_list(const PageContext& context, const practice::Attempt& attempt) {
    const Style& style = context.style;
    const float height = std::round(style.em * 2);
    draw_goal_picture(style, attempt.challenge(), height, ImGui::GetContentRegionAvail().x - 3 * style.em);
    section_heading(style, style.text("practice.goal"));
    const std::vector<std::string> texts = goal_texts(context, attempt.challenge());
    for (std::size_t i = 0; i < texts.size(); ++i) {
        check_mark(style, is_reached(attempt, i) ? CheckMark::Done : CheckMark::Open);
        prose(style, texts[i], style.theme.text);
    }
}

void goal_strip(const PageContext& context, const practice::Attempt& attempt) {
    const Style& style = context.style;
    const std::vector<std::string> texts = goal_texts(context, attempt.challenge());
    const float indent = std::round(style.em * 0.4F);
    ImGui::Indent(indent);
    prose(style, style.catalog.fill("practice.goal_is", {{"goal", texts.back()}}), style.theme.text);
    const float height = std::round(style.em * 1.6F);
    const float bottom = ImGui::GetCursorPosY() + height;
    if (texts.size() > 1) {
        std::size_t next = 0;
        const std::size_t last_milestone = texts.size() - 2; // the last text is the goal
        while (next < last_milestone && is_reached(attempt, next))
            ++next;
        check_mark(style, is_reached(attempt, next) ? CheckMark::Done : CheckMark::Open);
        const TextStyle text_style(style, kSmall);
        const std::string text = ellipsize(lesson::strip_markup(texts[next]), ImGui::GetContentRegionAvail().x);
        draw_goal_picture(style, attempt.challenge(), height, ImGui::GetContentRegionAvail().x - text_width(text));
        const ImVec2 corner = ImGui::GetCursorScreenPos();
        ImGui::GetWindowDrawList()->AddText({corner.x, corner.y + std::round(style.em * 0.2F)},
                                            to_u32(style.theme.muted_text), text.c_str());
        accessible_text(text, {corner.x, corner.y, text_width(text), height});
        ImGui::NewLine();
    } else {
        draw_goal_picture(style, attempt.challenge(), height, ImGui::GetContentRegionAvail().x);
    }
    ImGui::Unindent(indent);
    ImGui::SetCursorPosY(bottom + std::round(style.em * 0.25F));
    const ImVec2 left = ImGui::GetCursorScreenPos();
    ImGui::GetWindowDrawList()->AddRectFilled({left.x, left.y - 1}, {left.x + ImGui::GetContentRegionAvail().x, left.y},
                                              to_u32(style.theme.border));
}

} // namespace app
