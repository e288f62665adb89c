#include "render/timeline/operations.h"

#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "raft/history/operations.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/text_layout.h"

namespace render {

namespace {

using history::Operation;
using State = sim::Client::State;

constexpr float kRowHeight = 1.35F;    // em; height of a row whose bars have text
constexpr float kTopMargin = 0.35F;    // em; distance from the lanes
constexpr float kMinLanePitch = 0.95F; // em; minimum distance between the nodes' lanes
constexpr float kMinRowHeight = 3;     // pixels
constexpr float kMinBarGap = 1.5F;     // pixels; bars with a smaller gap merge
constexpr float kMinBarWidth = 8;      // pixels; bars of this width never merge

using Operations = history::SharedList<Operation>; // of one client

// The index of the first operation that has not ended before `at`.
std::size_t first_at(const Operations& operations, sim::Time at) {
    const auto found = std::ranges::lower_bound(operations, at, {}, &Operation::ended);
    return static_cast<std::size_t>(found - operations.begin());
}

bool shows_operations(const TimelineCanvas& canvas, const Operations& operations) {
    const std::size_t first = first_at(operations, canvas.from);
    return first < operations.size() && canvas.is_visible(std::max(operations[first].started, canvas.from));
}

// The clients with visible operations. Each of them has a row.
using Rows = std::vector<const history::ClientOperations*>;
Rows operation_rows_of(const TimelineCanvas& canvas) {
    Rows rows;
    for (const history::ClientOperations& client : canvas.timeline.operations->clients()) {
        if (shows_operations(canvas, client.all)) rows.push_back(&client);
    }
    return rows;
}

// The label of an operation. Omits the result if it comes after the current time.
std::string label_of_operation(const TimelineCanvas& canvas, const Operation& operation) {
    std::string label = short_command(operation.command);
    if (operation.ended > canvas.now) return label;
    if (operation.state == State::Done) return label + " → " + short_number(operation.result);
    return label + (operation.state == State::Failed ? " ✗" : " ?");
}

class OperationPainter {
  public:
    OperationPainter(const TimelineCanvas& canvas, Rect rect) : canvas_(canvas), rect_(rect) {}

    void draw(const history::ClientOperations& client) const {
        draw_bars(client.client, client.all);
        draw_short_failures(client);
    }

  private:
    float left_of(const Operation& operation) const { return canvas_.clamped_x(operation.started); }
    float right_of(const Operation& operation) const {
        return canvas_.clamped_x(std::min({operation.ended, canvas_.timeline.to, canvas_.to}));
    }

    void draw_bars(raft::ClientId client, const Operations& operations) const {
        std::size_t i = first_at(operations, canvas_.from);
        while (i < operations.size() && canvas_.is_visible(std::max(operations[i].started, canvas_.from))) {
            const float left = left_of(operations[i]);
            float right = right_of(operations[i]);
            if (right - left >= kMinBarWidth) {
                draw_bar(client, operations[i], left, right);
                ++i;
                continue;
            }
            const std::size_t last = last_of_block(operations, i);
            right = std::max(right, right_of(operations[last]));
            draw_block(item_of(client, operations[i], last - i), left, std::max(right, left + kMinBarGap));
            i = last + 1;
        }
    }

    bool has_own_bar(const Operation& operation) const {
        return right_of(operation) - left_of(operation) >= kMinBarWidth;
    }

    // The last operation of a merged block: it includes short operations that follow closely. Advances by pixels and
    // not by operations, so that long histories are fast to draw.
    std::size_t last_of_block(const Operations& operations, std::size_t last) const {
        while (true) {
            const float limit_x = right_of(operations[last]) + kMinBarGap;
            const sim::Time until = std::min(canvas_.from + canvas_.time_of(limit_x - canvas_.lanes.x), canvas_.to);
            const auto after =
                std::upper_bound(operations.begin() + static_cast<std::ptrdiff_t>(last) + 1, operations.end(), until,
                                 [](sim::Time at, const Operation& operation) { return at < operation.started; });
            const auto next = static_cast<std::size_t>(after - operations.begin()) - 1;
            if (next == last) return last;
            if (has_own_bar(operations[next])) return next - 1;
            last = next;
        }
    }

    static TimelineItem item_of(raft::ClientId client, const Operation& operation, std::size_t merged_count = 0) {
        return {.kind = TimelineItem::Kind::Request,
                .at = operation.started,
                .ended = operation.ended,
                .merged_count = static_cast<std::uint32_t>(merged_count),
                .target = ClientTarget{client}};
    }

    void draw_block(const TimelineItem& item, float left, float right) const {
        const Rect rect{left, rect_.y, right - left, rect_.height};
        canvas_.scene.shapes.emplace_back(Box{.rect = rect, .rounding = 0, .fill = canvas_.theme.client, .stroke = {}});
        canvas_.scene.hits.push_back({.target = item.target, .a = {}, .b = {}, .radius = 0, .rect = rect});
        canvas_.add_item(item, rect);
    }

    void draw_bar(raft::ClientId client, const Operation& operation, float left, float right) const {
        const Rect rect{left, rect_.y, right - left, rect_.height};
        const bool shows_outcome = operation.ended <= canvas_.now || operation.started > canvas_.now;
        const bool is_wrong = canvas_.view.violation.is_wrong({client, operation.ended});
        const bool is_failure =
            shows_outcome && (is_wrong || operation.state == State::Failed || operation.state == State::Unknown);
        const float line_width = std::min(canvas_.em(0.1F), 0.25F * rect_.height);
        Stroke stroke{is_failure ? canvas_.theme.trouble : canvas_.theme.client, line_width};
        // A dashed outline means that it is not known when, or whether, the operation took effect.
        if (!shows_outcome || operation.state == State::Unknown) stroke.dash = stroke.gap = canvas_.em(0.25F);
        const float inset = line_width / 2;
        canvas_.scene.shapes.emplace_back(Box{
            .rect = {rect.x + inset, rect.y + inset, std::max(rect.width - line_width, 0.5F), rect.height - line_width},
            .rounding = std::min(0.25F * rect.height, 0.3F * rect.width),
            .fill = is_wrong ? faded(canvas_.theme.trouble, 0.12F) : canvas_.theme.surface,
            .stroke = stroke});
        canvas_.scene.hits.push_back({.target = ClientTarget{client}, .a = {}, .b = {}, .radius = 0, .rect = rect});
        canvas_.add_item(item_of(client, operation), rect);
        write_label(operation, rect, is_failure);
    }

    void write_label(const Operation& operation, const Rect& rect, bool is_failure) const {
        const float size = crisp_size(canvas_.em(canvas_.view.presenting ? kNormalText : kSmallText));
        if (rect.height < 1.2F * size || operation.started > canvas_.now) return;
        const float right = std::min(rect.right(), canvas_.clamped_x(canvas_.now)); // the rest is darkened
        const float available_width = right - rect.x - canvas_.em(0.6F);
        for (const std::string& label : {label_of_operation(canvas_, operation), short_command(operation.command)}) {
            if (text_width(label, size, Weight::SemiBold) > available_width) continue;
            write(canvas_.scene, {(rect.x + right) / 2, rect.center().y + 0.5F * kCapHeight * size}, label,
                  {size, Weight::SemiBold, Align::Center,
                   is_failure ? canvas_.theme.trouble_text : canvas_.theme.client_text});
            return;
        }
    }

    // Emphasises failed and possibly failed operations that are too short for their own bars.
    void draw_short_failures(const history::ClientOperations& client) const {
        const auto requested_before = [&](std::uint32_t index, sim::Time at) { return client.all[index].started < at; };
        float last_x = -1e9F;
        auto next =
            std::lower_bound(client.unsuccessful.begin(), client.unsuccessful.end(), canvas_.from, requested_before);
        for (; next != client.unsuccessful.end(); ++next) {
            const Operation& operation = client.all[*next];
            if (!canvas_.is_visible(operation.started) || operation.ended > canvas_.now) break;
            const float left = left_of(operation);
            if (right_of(operation) - left >= kMinBarWidth || left - last_x < kMinBarWidth) continue;
            last_x = left;
            canvas_.scene.shapes.emplace_back(Box{.rect = {left, rect_.y, kMinBarGap, rect_.height},
                                                  .rounding = 0,
                                                  .fill = canvas_.theme.trouble,
                                                  .stroke = {}});
        }
    }

    const TimelineCanvas& canvas_;
    Rect rect_;
};

bool waits_at(const Operations& operations, sim::Time at) {
    const std::size_t first = first_at(operations, at);
    return first < operations.size() && operations[first].started <= at;
}

// Draws a graph of the number of clients that are waiting for a reply.
void draw_waiting_graph(const TimelineCanvas& canvas, const Rows& rows, const Rect& rect) {
    const float step = std::max(3.0F, canvas.em(0.25F));
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    for (float x = rect.x; x < rect.right(); x += step) {
        const sim::Time at = canvas.from + canvas.time_of(x + step / 2 - canvas.lanes.x);
        if (at > end) break;
        const auto waiting = std::ranges::count_if(rows, [&](const auto* row) { return waits_at(row->all, at); });
        if (waiting == 0) continue;
        const float fraction = static_cast<float>(waiting) / static_cast<float>(rows.size());
        const float height = std::max(1.0F, std::round(fraction * rect.height));
        canvas.scene.shapes.emplace_back(Box{.rect = {x, rect.bottom() - height, step, height},
                                             .rounding = 0,
                                             .fill = canvas.theme.client,
                                             .stroke = {}});
    }
}

// Writes the clients' numbers to the left of their rows. If the rows are too short or there are none, draws one icon
// for all.
void draw_row_names(const TimelineCanvas& canvas, const Rows& rows, const Rect& rect, float pitch) {
    const float size = crisp_size(canvas.em(canvas.view.presenting ? kNormalText : kSmallText));
    const float x = canvas.lanes.x - canvas.em(1.2F);
    if (rows.empty() || pitch < size) {
        canvas.scene.shapes.emplace_back(Circle{
            {x, rect.center().y}, canvas.em(0.4F), canvas.theme.surface, {canvas.theme.client, canvas.em(0.14F)}});
        return;
    }
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const float y = rect.y + (static_cast<float>(i) + 0.5F) * pitch;
        write(canvas.scene, {x, y + 0.5F * kCapHeight * size}, std::to_string(rows[i]->client),
              {size, Weight::Bold, Align::Center, canvas.theme.client_text});
        canvas.scene.hits.push_back({.target = ClientTarget{rows[i]->client},
                                     .a = {},
                                     .b = {},
                                     .radius = 0,
                                     .rect = Rect{canvas.scene.area.x, y - pitch / 2,
                                                  canvas.lanes.x - canvas.scene.area.x - canvas.em(0.3F), pitch}});
    }
}

} // namespace

float height_of_operations(const TimelineCanvas& canvas) {
    const std::size_t clients = canvas.timeline.operations->clients().size();
    if (clients == 0) return 0;
    const float height = canvas.em(kTopMargin + (clients == 1 ? 1 : 2) * kRowHeight);
    const auto lanes = static_cast<float>(std::max<std::size_t>(canvas.timeline.outline->node_count(), 1));
    const float lane_pitch = (canvas.lanes.height - height) / lanes;
    const bool lanes_fit = lane_pitch >= std::max(canvas.em(kMinLanePitch), canvas.min_pitch());
    return lanes_fit ? height : 0;
}

void draw_operations(const TimelineCanvas& canvas) {
    if (canvas.operations_height <= 0) return;
    const float top_margin = canvas.em(kTopMargin);
    const Rect rect{canvas.lanes.x, canvas.lanes.bottom() + top_margin, canvas.lanes.width,
                    canvas.operations_height - top_margin};
    const Rows rows = operation_rows_of(canvas);
    const auto count = static_cast<float>(std::max<std::size_t>(rows.size(), 1));
    const float pitch = std::min(rect.height / count, canvas.em(kRowHeight));
    draw_row_names(canvas, rows, rect, pitch);
    if (pitch < kMinRowHeight) return draw_waiting_graph(canvas, rows, rect);
    const float gap = std::min(canvas.em(0.1F), 0.25F * pitch);
    for (std::size_t i = 0; i < rows.size(); ++i) {
        const float y = rect.y + static_cast<float>(i) * pitch;
        OperationPainter(canvas, {rect.x, y + gap / 2, rect.width, pitch - gap}).draw(*rows[i]);
    }
}

} // namespace render
