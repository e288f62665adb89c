// Checks that each message label clearly belongs to one message.

#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <limits>
#include <variant>
#include <vector>

#include "render/scene/emphasis.h"
#include "render/stage/message_text.h"
#include "tests/picture/scene_checks.h"

namespace picture_tests {

namespace {

using namespace render;

struct DrawnMessage {
    const sim::InFlight* message = nullptr;
    Point at;
    MessageTexts texts;

    bool is_labeled_by(const Text& text) const { return text.text == texts.full || text.text == texts.brief; }
};

float gap(const Rect& bounds, Point at) {
    const float x = std::max({bounds.x - at.x, at.x - bounds.right(), 0.0F});
    const float y = std::max({bounds.y - at.y, at.y - bounds.bottom(), 0.0F});
    return std::hypot(x, y);
}

std::vector<DrawnMessage> messages_of(const Scene& scene, const sim::World& world, const View& view) {
    std::vector<DrawnMessage> found;
    for (const HitArea& area : scene.hits) {
        const auto* target = std::get_if<MessageTarget>(&area.target);
        if (target == nullptr) continue;
        const sim::InFlight* message = world.network.find(target->message);
        found.push_back({message, area.a, message_texts(world, *message, *view.catalog)});
    }
    return found;
}

std::vector<Text> labels_of(const Scene& scene, const std::vector<DrawnMessage>& messages) {
    std::vector<Text> labels;
    for (const Shape& shape : scene.shapes) {
        const auto* text = std::get_if<Text>(&shape);
        const bool is_label =
            text != nullptr && text->align == Align::Left && text->weight == Weight::SemiBold &&
            std::ranges::any_of(messages, [&](const DrawnMessage& message) { return message.is_labeled_by(*text); });
        if (is_label) labels.push_back(*text);
    }
    return labels;
}

void expect_labels_near_their_messages(const std::vector<Text>& labels, const std::vector<DrawnMessage>& messages) {
    for (const Text& label : labels) {
        const Rect bounds = glyph_bounds(label);
        float own_gap = std::numeric_limits<float>::max();
        float other_gap = own_gap;
        for (const DrawnMessage& message : messages) {
            float& nearest = message.is_labeled_by(label) ? own_gap : other_gap;
            nearest = std::min(nearest, gap(bounds, message.at));
        }
        EXPECT_LT(own_gap, 2 * other_gap + label.size) << "\"" << label.text << "\" is beside another message";
        EXPECT_LT(own_gap, 6 * label.size) << "\"" << label.text << "\" is far from its message";
    }
}

void expect_gaps_between_labels(const std::vector<Text>& labels) {
    for (std::size_t i = 0; i < labels.size(); ++i) {
        for (std::size_t j = 0; j < i; ++j) {
            const Rect a = glyph_bounds(labels[i]);
            const Rect b = glyph_bounds(labels[j]);
            const bool on_one_line = a.y < b.bottom() && b.y < a.bottom();
            const float min_gap = 0.2F * labels[i].size;
            EXPECT_TRUE(!on_one_line || a.right() + min_gap < b.x || b.right() + min_gap < a.x)
                << "\"" << labels[i].text << "\" runs into \"" << labels[j].text << "\"";
        }
    }
}

// No message is labeled in both the full and the brief form, unless something is highlighted, selected or hovered:
// those labels are placed first.
void expect_one_form(const std::vector<Text>& labels, const std::vector<DrawnMessage>& messages, const View& view) {
    const bool has_focus = !view.highlighted.empty() || view.selected || view.hovered;
    if (has_focus) return;
    for (const DrawnMessage& message : messages) {
        const auto has_label = [&](const std::string& text) {
            return std::ranges::any_of(labels, [&](const Text& label) { return label.text == text; });
        };
        EXPECT_TRUE(message.texts.full == message.texts.brief || !has_label(message.texts.full) ||
                    !has_label(message.texts.brief))
            << "both \"" << message.texts.full << "\" and \"" << message.texts.brief << "\" are drawn";
    }
}

void expect_highlighted_are_labeled(const std::vector<Text>& labels, const std::vector<DrawnMessage>& messages,
                                    const View& view) {
    for (const DrawnMessage& message : messages) {
        if (!is_highlighted(view, MessageTarget{message.message->id})) continue;
        EXPECT_TRUE(std::ranges::any_of(labels, [&](const Text& label) { return message.is_labeled_by(label); }))
            << "the highlighted message lacks its label \"" << message.texts.full << "\"";
    }
}

} // namespace

void expect_labels(const Scene& scene, const sim::World& world, const View& view) {
    const std::vector<DrawnMessage> messages = messages_of(scene, world, view);
    const std::vector<Text> labels = labels_of(scene, messages);
    expect_labels_near_their_messages(labels, messages);
    expect_gaps_between_labels(labels);
    expect_one_form(labels, messages, view);
    expect_highlighted_are_labeled(labels, messages, view);
}

} // namespace picture_tests
