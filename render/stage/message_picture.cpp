#include "render/stage/message_picture.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstddef>
#include <optional>
#include <string>
#include <utility>
#include <variant>

#include "render/scene/annotations.h"
#include "render/scene/draw.h"
#include "render/scene/role_style.h"
#include "render/scene/symbols.h"
#include "render/scene/text_layout.h"
#include "render/scene/theme.h"
#include "render/stage/canvas.h"
#include "render/stage/message_outline.h"
#include "render/stage/message_text.h"

namespace render {

namespace {

// --- Labels ---

// A visible message and the text for it.
struct LabeledMessage {
    const MessagePosition* position = nullptr;
    Rect bounds;
    Color color;
    MessageTexts texts;
    bool focused = false;  // highlighted, selected or under the mouse
    bool is_minor = false; // has no label unless `focused`
};

enum class Form { Full, Brief };

constexpr float kMessageHalo = 0.45F; // thickness in em
constexpr float kDotGap = 0.3F;       // em between a dot and its label
constexpr float kLabelSpacing = 0.6F; // em between two labels on one line
constexpr float kDistanceStep = 0.7F; // em between the distances to try
constexpr float kFarDistance = 1.6F;  // em; a label further from its message may seem to belong to a node
constexpr int kDistanceSteps = 3;     // number of distances to try
constexpr int kDistanceStepsIfNeeded = 6;
constexpr std::size_t kMaxLabels = 24; // more labels are unreadable, and positioning each takes time

// A position for a label: the side of the dot, and the fractions of the label to the left of and above that point.
struct Anchor {
    Point side; // multiplied by the distance from the dot
    float left = 0;
    float above = 0;
};
constexpr std::array<Anchor, 12> kAnchors{{{{0.8F, -0.5F}, 0, 1},
                                           {{0.8F, 0.5F}, 0, 0},
                                           {{-0.8F, -0.5F}, 1, 1},
                                           {{-0.8F, 0.5F}, 1, 0},
                                           {{0, -1}, 0.5F, 1},
                                           {{0, 1}, 0.5F, 0},
                                           {{1, 0}, 0, 0.5F},
                                           {{-1, 0}, 1, 0.5F},
                                           {{0, -1}, 0.25F, 1},
                                           {{0, 1}, 0.25F, 0},
                                           {{0, -1}, 0.75F, 1},
                                           {{0, 1}, 0.75F, 0}}};

struct MessageLabel {
    const LabeledMessage* message = nullptr;
    const std::string* text = nullptr;
    Rect box;
};

const std::string& text_of(const LabeledMessage& message, Form form) {
    return form == Form::Full ? message.texts.full : message.texts.brief;
}

const raft::Message& content(const LabeledMessage& message) {
    return message.position->message->message;
}

// Returns whether one label serves both messages: they have the same text, and are parts of a broadcast or the replies
// to one.
bool shares_label(const LabeledMessage& message, const LabeledMessage& other) {
    const bool has_common_end =
        content(message).from == content(other).from || content(message).to == content(other).to;
    return has_common_end && message.texts.full == other.texts.full;
}

class MessageLabelPlacer {
  public:
    MessageLabelPlacer(const StageCanvas& canvas, const std::vector<LabeledMessage>& messages)
        : canvas_(canvas), messages_(messages), size_(crisp_size(canvas.em(kNormalText))) {}

    // Positions the labels of all messages whose `focused` flag has this value. More important kinds of messages come
    // first.
    void place_labels(bool focused) {
        std::vector<const LabeledMessage*> candidates;
        for (const LabeledMessage& message : messages_) {
            if (message.focused == focused && (focused || !message.is_minor)) candidates.push_back(&message);
        }
        const auto is_before = [](const LabeledMessage* a, const LabeledMessage* b) {
            if (a->texts.priority != b->texts.priority) return a->texts.priority > b->texts.priority;
            return content(*a).body.index() < content(*b).body.index();
        };
        std::ranges::stable_sort(candidates, is_before);
        candidates.resize(std::min(candidates.size(), kMaxLabels));
        // Messages of the same priority and type are "similar", and are placed together.
        for (auto similar = candidates.begin(); similar != candidates.end();) {
            const auto next = std::upper_bound(similar, candidates.end(), *similar, is_before);
            place_similar({similar, next});
            similar = next;
        }
    }

    void draw() const {
        for (const MessageLabel& label : placed_) {
            write_over_links(canvas_, {label.box.x, label.box.y + 0.86F * size_}, *label.text,
                             {size_, Weight::SemiBold, Align::Left, label.message->color});
        }
    }

  private:
    bool has_label(const LabeledMessage& message) const {
        return std::ranges::any_of(placed_,
                                   [&](const MessageLabel& label) { return shares_label(*label.message, message); });
    }

    // True if the label cannot be mistaken for that of another message. Messages in the same colour need more
    // distance, unless they are less important: a heartbeat must not hide the label of a message beside it.
    bool is_unambiguous(const Rect& box, const LabeledMessage& message) const {
        const auto gap = [&](const LabeledMessage& candidate) {
            const Point at = candidate.position->at;
            const float x = std::max({box.x - at.x, at.x - box.right(), 0.0F});
            const float y = std::max({box.y - at.y, at.y - box.bottom(), 0.0F});
            return std::hypot(x, y) - candidate.bounds.height / 2;
        };
        const float own_gap = gap(message) + canvas_.em(0.2F);
        return std::ranges::none_of(messages_, [&](const LabeledMessage& other) {
            if (&other == &message) return false;
            if (shares_label(message, other)) return gap(other) < gap(message);
            const bool is_rival = other.color == message.color && other.texts.priority >= message.texts.priority;
            const float min_gap = is_rival ? own_gap : 0.5F * own_gap;
            return gap(other) < min_gap;
        });
    }

    // True if the label is so far from its message that it seems to belong to the name of another node.
    bool is_near_other_node(const Rect& box, const LabeledMessage& message, float offset) const {
        if (offset < canvas_.em(kFarDistance)) return false;
        for (std::size_t i = 0; i < canvas_.layout.nodes.size(); ++i) {
            const auto node = static_cast<raft::NodeId>(i);
            if (node == content(message).from || node == content(message).to) continue;
            const NodeLayout& node_layout = canvas_.layout.nodes[i];
            if (overlap(grown(box, offset), node_layout.label)) return true;
        }
        return false;
    }

    // Returns the label at the first position around its message that is free and unambiguous, if there is one.
    std::optional<MessageLabel> find_position(const FreeSpace& space, const LabeledMessage& message, Form form) const {
        const std::string& text = text_of(message, form);
        const float width = text_width(text, size_, Weight::SemiBold);
        const float height = 1.1F * size_;
        const bool highlighted = canvas_.is_highlighted(MessageTarget{message.position->message->id});
        const float min_offset = message.bounds.height / 2 + canvas_.em(highlighted ? kMessageHalo + 0.1F : kDotGap);
        const Point at = message.position->at;
        const bool is_needed = message.focused || message.texts.priority == MessagePriority::Rare;
        const int steps = is_needed ? kDistanceStepsIfNeeded : kDistanceSteps;
        // Try the right-hand side of the path first, at every distance: a label that changes sides is hard to read.
        const Point right{-message.position->heading.y, message.position->heading.x};
        for (const bool on_right : {true, false}) {
            for (int step = 0; step < steps; ++step) {
                const float offset = min_offset + canvas_.em(kDistanceStep * static_cast<float>(step));
                for (const bool on_links : {false, true}) {
                    for (const Anchor& anchor : kAnchors) {
                        const bool is_anchor_on_right = dot(anchor.side, right) > 0;
                        if (is_anchor_on_right != on_right) continue;
                        const Rect box{at.x + offset * anchor.side.x - width * anchor.left,
                                       at.y + offset * anchor.side.y - height * anchor.above, width, height};
                        if (!space.is_free(box) || (!on_links && space.is_crossed(box))) continue;
                        if (is_near_other_node(box, message, offset - message.bounds.height / 2)) continue;
                        if (is_unambiguous(box, message)) return MessageLabel{&message, &text, box};
                    }
                }
            }
        }
        return std::nullopt;
    }

    void add_label(FreeSpace& space, const MessageLabel& label) {
        const float spacing = canvas_.em(kLabelSpacing);
        space.occupy({label.box.x - spacing, label.box.y, label.box.width + 2 * spacing, label.box.height});
        placed_.push_back(label);
    }

    // Places the labels of similar messages in one form: the full form if all of them fit, otherwise the form in which
    // fewer are omitted.
    void place_similar(const std::vector<const LabeledMessage*>& similar) {
        const std::size_t old_count = placed_.size();
        const auto try_all = [&](Form form, FreeSpace& space) {
            int omitted = 0;
            for (const LabeledMessage* message : similar) {
                if (has_label(*message)) continue;
                if (const std::optional<MessageLabel> label = find_position(space, *message, form)) {
                    add_label(space, *label);
                } else {
                    ++omitted;
                }
            }
            return omitted;
        };
        FreeSpace space_if_full = canvas_.space;
        const int omitted = try_all(Form::Full, space_if_full);
        const bool has_brief = std::ranges::any_of(
            similar, [](const LabeledMessage* message) { return message->texts.brief != message->texts.full; });
        if (omitted > 0 && has_brief) {
            const std::vector<MessageLabel> full_labels{placed_.begin() + static_cast<std::ptrdiff_t>(old_count),
                                                        placed_.end()};
            placed_.resize(old_count);
            FreeSpace space_if_brief = canvas_.space;
            if (try_all(Form::Brief, space_if_brief) < omitted) {
                canvas_.space = std::move(space_if_brief);
                return;
            }
            placed_.resize(old_count);
            placed_.insert(placed_.end(), full_labels.begin(), full_labels.end());
        }
        canvas_.space = std::move(space_if_full);
    }

    const StageCanvas& canvas_;
    const std::vector<LabeledMessage>& messages_;
    float size_;
    std::vector<MessageLabel> placed_;
};

// Draws the text next to messages. A label must be nearer to its own message than to any other and must not cover
// anything; otherwise it is left out. All messages of a kind use the same form, full or brief.
void draw_message_labels(const StageCanvas& canvas, const std::vector<LabeledMessage>& messages) {
    MessageLabelPlacer labels(canvas, messages);
    labels.place_labels(/*focused=*/true);
    labels.place_labels(/*focused=*/false);
    labels.draw();
}

// --- Messages ---

constexpr float kAimRadius = 1.5F; // in em; makes the hit area about as large as a fingertip

constexpr float kCrossStart = 0.7F; // the fraction of a lost message's path after which its cross appears

struct MessageStyle {
    float radius = 0;
    RoleColors colors;
    bool hollow = false;
    bool positive = true; // only for hollow ones: ✓ or ✕
};

RoleColors sender_colors(const StageCanvas& canvas, const sim::InFlight& in_flight) {
    const raft::Message& message = in_flight.message;
    const Theme& theme = canvas.theme;
    if (is_client_message(message)) return {theme.client, theme.surface, theme.client_text};
    // The role when the message was sent; the sender may have another one now.
    return colors_of(theme, displayed_role_of(in_flight.sender_role, true));
}

// Returns whether the message is a reply that says yes or one that says no; nullopt for a request.
std::optional<bool> answer_of(const raft::Body& body) {
    if (const auto* reply = std::get_if<raft::AppendEntriesReply>(&body)) return reply->success;
    if (const auto* reply = std::get_if<raft::InstallSnapshotReply>(&body))
        return reply->match_index != 0 || reply->next_part != 0;
    if (const auto* reply = std::get_if<raft::RequestVoteReply>(&body)) return reply->vote_granted;
    if (const auto* reply = std::get_if<raft::RequestPreVoteReply>(&body)) return reply->vote_granted;
    if (const auto* reply = std::get_if<raft::ClientReply>(&body)) return reply->outcome == raft::Outcome::Done;
    return std::nullopt;
}

// Heartbeats and their replies are routine, and smaller than the messages that change something.
MessageStyle message_style(const StageCanvas& canvas, const sim::InFlight& in_flight, bool is_routine) {
    const raft::Body& body = in_flight.message.body;
    const RoleColors colors = sender_colors(canvas, in_flight);
    if (const std::optional<bool> answer = answer_of(body))
        return {.radius = canvas.em(is_routine ? 0.46F : 0.78F), .colors = colors, .hollow = true, .positive = *answer};
    if (std::holds_alternative<raft::InstallSnapshot>(body)) return {canvas.em(0.95F), colors};
    return {canvas.em(is_routine ? 0.36F : 0.52F), colors};
}

// Returns how close a message is to being lost: 0 when it is sent, 1 where it is lost. Returns 0 for a message that
// will arrive.
float loss_progress(const MessagePosition& position) {
    if (position.just_lost || position.is_lost_on_restored_link) return 1;
    return position.message->lost ? position.progress : 0;
}

// A lost message fades as it approaches the point where it is lost.
float opacity_of(const MessagePosition& position) {
    return 1 - 0.75F * loss_progress(position);
}

void draw_trail(const StageCanvas& canvas, const MessagePosition& position, const MessageStyle& style) {
    if (position.is_waiting || position.just_lost || style.hollow) return;
    constexpr std::array kOpacity{0.29F, 0.23F, 0.17F, 0.11F, 0.05F};
    const float traveled = std::min(canvas.em(5) * position.progress, position.since_bend);
    for (std::size_t i = 0; i < kOpacity.size(); ++i) {
        const float step = static_cast<float>(i + 1);
        const float offset = std::min(canvas.em(0.38F), traveled / 5) * step;
        canvas.scene.shapes.emplace_back(Circle{position.at - position.heading * offset,
                                                style.radius * (0.88F - 0.13F * step),
                                                faded(style.colors.line, kOpacity[i] * opacity_of(position)),
                                                {}});
    }
}

void draw_loss(const StageCanvas& canvas, const MessagePosition& position) {
    const float loss = loss_progress(position);
    if (loss < kCrossStart) return;
    const float growth = (loss - kCrossStart) / (1 - kCrossStart);
    draw_cross(canvas.scene, position.at, canvas.em(0.2F + 0.22F * growth),
               {faded(canvas.theme.trouble, 0.4F + 0.6F * growth), canvas.em(0.15F)});
}

// Draws the arrowhead that shows the direction of a message even in a still picture.
void draw_heading(const StageCanvas& canvas, const MessageOutline& outline, const MessageStyle& style) {
    const MessagePosition& position = outline.position;
    if (loss_progress(position) >= kCrossStart) return;
    const float length = std::min(canvas.em(0.72F), 1.5F * style.radius);
    float gap = outline.is_disc ? 0.05F : 0.15F; // em
    if (canvas.is_highlighted(MessageTarget{position.message->id})) gap = kMessageHalo;
    const Point base = outline.front() + position.heading * canvas.em(gap);
    const Point tip = base + position.heading * length;
    const Point half_base = Point{-position.heading.y, position.heading.x} * (0.45F * length);
    canvas.scene.shapes.emplace_back(
        Polygon{{tip, base + half_base, base - half_base}, faded(style.colors.line, opacity_of(position)), {}});
    canvas.space.occupy(rect_around(between(base, tip, 0.4F), 0.8F * length, 0.8F * length));
}

// Returns whether the message is still so close to its sender that its label would cover it.
bool is_at_sender(const StageCanvas& canvas, const MessagePosition& position) {
    constexpr float kLabelStart = 0.08F; // fraction of the path
    const raft::Message& message = position.message->message;
    if (message.to != raft::kClientSide) return position.progress < kLabelStart;
    // The path to a client is so long that a paused answer rests before kLabelStart, but it needs its label.
    return distance(position.at, canvas.layout_of(message.from).center) < canvas.layout.outer_radius() + canvas.em();
}

// The first entries of a message, side by side, and the number of those that do not fit.
struct CarriedEntries {
    std::vector<EntrySymbol> entries;
    std::string rest; // "+3"; empty if all entries are shown
    float cell_width = 0;
    float rest_width = 0;
    float height = 0;

    float width() const { return cell_width * static_cast<float>(entries.size()) + rest_width; }
};

// Returns the terms of the entries in at most this many cells. The number of the others takes one of the cells.
CarriedEntries carried_terms(const raft::AppendEntries& request, const sim::NodeNames& names, std::size_t max_cells,
                             float text_size) {
    const raft::EntryRange entries = request.entries.entries();
    const std::size_t count = entries.size() <= max_cells ? entries.size() : max_cells - 1;
    CarriedEntries carried;
    carried.height = 1.6F * text_size;
    for (std::size_t i = 0; i < count; ++i) {
        const bool is_committed = request.prev_log_index + 1 + i <= request.leader_commit;
        carried.entries.push_back(
            symbol_of(entries[i], names, is_committed ? EntryBorder::Solid : EntryBorder::Dashed));
        carried.cell_width = std::max(
            {carried.cell_width, 0.8F * carried.height, entry_width({entries[i].term}, carried.height, text_size)});
    }
    if (count < entries.size()) {
        carried.rest = "+" + std::to_string(entries.size() - count);
        carried.rest_width = text_width(carried.rest, crisp_size(text_size), Weight::Regular) + 0.4F * text_size;
    }
    return carried;
}

// Returns the entries to draw for a message; none if it is drawn as a dot. They shrink where they would cover another
// message or something in `space`.
CarriedEntries carried_entries(const StageCanvas& canvas, const MessagePosition& position,
                               const std::vector<MessagePosition>& messages, FreeSpace& space) {
    constexpr std::size_t kMaxCells = 3;
    constexpr std::size_t kCrowdedCells = 2;
    const auto* request = std::get_if<raft::AppendEntries>(&position.message->message.body);
    if (request == nullptr || request->entries.empty() || loss_progress(position) >= kCrossStart) return {};
    const float size = small_text_size(canvas);
    CarriedEntries carried = carried_terms(*request, canvas.catalog.names(), kMaxCells, size);
    // Only a single entry shows its command.
    if (request->entries.size() == 1) carried.cell_width = entry_width(carried.entries.front(), carried.height, size);
    const Rect wanted = rect_around(position.at, carried.width(), carried.height);
    const auto is_covered = [&](const MessagePosition& other) {
        return &other != &position && grown(wanted, 0.45F * wanted.height).contains(other.at);
    };
    if (!space.is_free(wanted) || std::ranges::any_of(messages, is_covered))
        carried = carried_terms(*request, canvas.catalog.names(), kCrowdedCells, size);
    space.occupy(rect_around(position.at, carried.width(), carried.height));
    return carried;
}

void draw_carried_entries(const StageCanvas& canvas, const MessageOutline& outline, const CarriedEntries& carried) {
    const Rect bounds = outline.bounds();
    const float size = small_text_size(canvas);
    if (canvas.is_highlighted(MessageTarget{outline.position.message->id}))
        draw_halo(canvas.scene, canvas.theme, grown(bounds, canvas.em(0.25F)), canvas.em());
    if (!carried.rest.empty()) {
        canvas.scene.shapes.emplace_back(Box{bounds, 0.25F * size, canvas.theme.surface, {canvas.theme.link, 1}});
        write_centered(canvas.scene, {bounds.right() - carried.rest_width / 2, bounds.center().y}, carried.rest,
                       {size, Weight::Regular, Align::Center, canvas.theme.muted_text});
    }
    Rect cell{bounds.x, bounds.y, carried.cell_width, bounds.height};
    for (const EntrySymbol& entry : carried.entries) {
        draw_entry(canvas.scene, canvas.theme, entry, cell, size);
        cell.x += cell.width;
    }
}

void draw_message_dot(const StageCanvas& canvas, const MessagePosition& position, const MessageStyle& style) {
    const float opacity = opacity_of(position);
    const MessageTarget target{position.message->id};
    if (canvas.is_highlighted(target))
        draw_halo(canvas.scene, canvas.theme, position.at, style.radius, canvas.em(kMessageHalo));
    const Color color = faded(style.colors.line, opacity);
    if (style.hollow) {
        canvas.scene.shapes.emplace_back(
            Circle{position.at, style.radius, faded(canvas.theme.surface, opacity), {color, canvas.em(0.13F)}});
        draw_answer(canvas.scene, position.at, style.radius, style.positive,
                    faded(style.positive ? canvas.theme.leader : canvas.theme.text, opacity));
    } else {
        if (std::holds_alternative<raft::InstallSnapshot>(position.message->message.body)) {
            const Point half{0.9F * style.radius, 0.75F * style.radius};
            draw_card_stack(canvas.scene, {position.at.x - half.x, position.at.y - half.y, 2 * half.x, 2 * half.y},
                            color, faded(canvas.theme.surface, opacity));
        } else {
            canvas.scene.shapes.emplace_back(Circle{position.at, style.radius, color, {}});
        }
        if (position.message->duplicate) {
            // Mark the second copy of a duplicated message with an inner ring.
            canvas.scene.shapes.emplace_back(
                Circle{position.at, 0.5F * style.radius, kNone, {canvas.theme.surface, canvas.em(0.1F)}});
        }
    }
    draw_loss(canvas, position);
}

// Adds the hit area of a message, and an outline if it is selected or hovered.
void add_message_target(const StageCanvas& canvas, const MessagePosition& position, Rect bounds) {
    const MessageTarget target{position.message->id};
    if (const bool selected = canvas.is_selected(target); selected || canvas.is_hovered(target)) {
        const Stroke stroke{faded(canvas.theme.text, selected ? 1 : 0.55F), canvas.em(0.12F)};
        const Rect outline = grown(bounds, canvas.em(0.2F));
        const bool is_dot = bounds.width == bounds.height;
        if (is_dot) {
            canvas.scene.shapes.emplace_back(Circle{position.at, outline.width / 2, kNone, stroke});
        } else {
            canvas.scene.shapes.emplace_back(Box{outline, canvas.em(0.35F), kNone, stroke});
        }
    }
    canvas.scene.hits.push_back({.target = target,
                                 .a = position.at,
                                 .b = position.at,
                                 .radius = std::max(bounds.height / 2, canvas.em(0.5F)) + canvas.em(0.2F),
                                 .rect = {},
                                 .aim_radius = std::max(canvas.em(kAimRadius), bounds.width / 2)});
}

// What moves draws the eye anyway, and is hard to follow if it is pale. So only a comparison dims messages.
StageCanvas canvas_for_message(const StageCanvas& canvas, const MessagePosition& position) {
    return canvas.view.compared_with != nullptr ? canvas.for_target(MessageTarget{position.message->id}) : canvas;
}

struct MessageAppearance {
    MessageTexts texts;
    MessageStyle style;
    CarriedEntries carried;
};

MessageOutline message_outline(const StageCanvas& canvas, const MessagePosition& position,
                               const MessageAppearance& appearance) {
    if (const CarriedEntries& carried = appearance.carried; !carried.entries.empty())
        return {.position = position, .half_size = {carried.width() / 2, carried.height / 2}, .is_disc = false};
    // The cross of a lost message is larger than a small dot.
    const float cross_radius = loss_progress(position) > 0 ? canvas.em(0.5F) : 0;
    const float radius = std::max(appearance.style.radius, cross_radius);
    return {.position = position, .half_size = {radius, radius}};
}

} // namespace

void draw_messages(const StageCanvas& canvas, const std::vector<MessagePosition>& messages) {
    std::vector<MessageAppearance> appearances;
    std::vector<MessageOutline> outlines;
    FreeSpace space_for_entries = canvas.space;
    for (const MessagePosition& position : messages) {
        if (!is_message_visible(canvas.view.visible, position.message->message)) continue;
        MessageTexts texts = message_texts(canvas.world, *position.message, canvas.catalog);
        const MessageStyle style = message_style(canvas_for_message(canvas, position), *position.message,
                                                 texts.priority == MessagePriority::Routine);
        if (position.is_lost_on_restored_link) {
            texts.brief = canvas.catalog.get("message.lost_in_cut_brief");
            texts.full = canvas.catalog.get("message.lost_in_cut");
        }
        appearances.push_back(
            {std::move(texts), style, carried_entries(canvas, position, messages, space_for_entries)});
        outlines.push_back(message_outline(canvas, position, appearances.back()));
    }
    pass_oncoming(outlines, canvas.em());

    // Trails and arrowheads lie below all messages.
    for (std::size_t i = 0; i < outlines.size(); ++i) {
        const MessageStyle& style = appearances[i].style;
        draw_trail(canvas, outlines[i].position,
                   {std::min(style.radius, canvas.em(0.56F)), style.colors, style.hollow});
        draw_heading(canvas, outlines[i], style);
    }

    std::vector<LabeledMessage> labeled;
    labeled.reserve(outlines.size());
    for (std::size_t i = 0; i < outlines.size(); ++i) {
        auto& [texts, style, carried] = appearances[i];
        const MessagePosition& position = outlines[i].position;
        const MessageTarget target{position.message->id};
        const StageCanvas themed = canvas_for_message(canvas, position);
        const Rect bounds = outlines[i].bounds();
        const bool is_routine = texts.priority == MessagePriority::Routine;
        if (carried.entries.empty()) draw_message_dot(themed, position, style);
        canvas.space.occupy(bounds);
        if (position.just_lost) continue;
        add_message_target(themed, position, bounds);
        // Stepping pauses at the moment when a rare message is sent, so such a message needs its label at once.
        const bool is_early =
            is_at_sender(canvas, position) && !position.is_waiting && texts.priority != MessagePriority::Rare;
        const bool is_in_background = canvas.view.dim_rest && !is_emphasized(canvas.view, canvas.world, target);
        labeled.push_back(
            {.position = &position,
             .bounds = bounds,
             .color = position.is_lost_on_restored_link ? themed.theme.trouble_text : style.colors.text,
             .texts = std::move(texts),
             .focused = canvas.is_highlighted(target) || canvas.is_selected(target) || canvas.is_hovered(target),
             .is_minor = is_routine || is_early || is_in_background});
    }
    // A heartbeat that leaves at the same time must not hide an entry.
    for (std::size_t i = 0; i < outlines.size(); ++i) {
        const CarriedEntries& carried = appearances[i].carried;
        if (!carried.entries.empty())
            draw_carried_entries(canvas_for_message(canvas, outlines[i].position), outlines[i], carried);
    }
    draw_message_labels(canvas, labeled);
}

} // namespace render
