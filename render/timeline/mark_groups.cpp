#include "render/timeline/mark_groups.h"

#include <algorithm>
#include <variant>
#include <vector>

#include "raft/sim/input_group.h"

namespace render {

namespace {

// The timeline is divided into cells of this width, each with space for this many marks.
constexpr float kCellWidth = 8; // em
constexpr std::size_t kMaxMarksPerCell = 5;

// Returns whether the input acts on a single message, write or retry. There can be many such inputs.
bool is_manual_step(const sim::Input& input) {
    const sim::InputTraits traits = sim::traits_of(input);
    return traits.acts_on == sim::ActsOn::Message ||
           (traits.meaning == sim::InputMeaning::Trigger && traits.acts_on != sim::ActsOn::Timer);
}

MarkGroup::Kind kind_of(const sim::Input& input) {
    if (is_manual_step(input)) return MarkGroup::Kind::Manual;
    return std::holds_alternative<sim::Request>(input) ? MarkGroup::Kind::Request : MarkGroup::Kind::Input;
}

std::size_t size_of_first_action(std::span<const history::Mark* const> marks) {
    std::size_t size = 1;
    while (size < marks.size() && marks[size]->same_action)
        ++size;
    return size;
}

bool is_one_input_group(std::span<const history::Mark* const> marks) {
    if (marks.size() == 1) return true; // the common case
    std::vector<sim::Input> inputs;
    for (const history::Mark* mark : marks)
        inputs.push_back(mark->input);
    return sim::is_named_group(inputs);
}

// Simultaneous input groups share a position, so only the most important one gets a label, with a count of the others.
void label_most_important(std::span<MarkGroup> groups) {
    if (groups.size() < 2) return;
    MarkGroup& most_important = *std::ranges::min_element(groups, {}, &MarkGroup::kind);
    for (MarkGroup& group : groups)
        group.unlabeled = &group != &most_important;
    most_important.merged_count = static_cast<std::uint32_t>(groups.size() - 1);
}

// Merges groups of one kind in one cell into the first visible one. Returns by how many the count of groups decreases.
std::size_t merge_into_first(std::span<MarkGroup*> similar, sim::Time from) {
    if (similar.size() < 2) return 0;
    MarkGroup* first = nullptr;
    for (MarkGroup* group : similar) {
        if (group->at < from) continue;
        if (first == nullptr && !group->unlabeled) {
            first = group;
            continue;
        }
        if (!group->unlabeled) { // otherwise a simultaneous group already counts it
            first->merged_count += group->merged_count + 1;
            first->last_term = std::max(first->last_term, group->last_term);
            first->kind = std::min(first->kind, group->kind);
        }
        group->marks = {};
    }
    return similar.size() - 1;
}

} // namespace

InputTone tone_of(const sim::Input& input) {
    const sim::InputTraits traits = sim::traits_of(input);
    switch (traits.meaning) {
        case sim::InputMeaning::Fault:
        case sim::InputMeaning::Disturbance: return InputTone::Fault;
        case sim::InputMeaning::Repair:
        case sim::InputMeaning::Setting:
        case sim::InputMeaning::Maintenance: return InputTone::Harmless;
        case sim::InputMeaning::Trigger:
            return traits.acts_on == sim::ActsOn::Timer ? InputTone::Timer : InputTone::Harmless;
        case sim::InputMeaning::ClientRequest: return InputTone::Client;
    }
    return InputTone::Harmless;
}

MarkGroups::MarkGroups(const TimelineCanvas& canvas) {
    const history::SharedList<history::Mark>& marks = canvas.timeline.outline->marks();
    // Read the entire first cell even if it begins before the visible range, so that scrolling does not change how
    // crowded it is.
    const sim::Time cell_duration = std::max<sim::Time>(1, canvas.time_of(canvas.em(kCellWidth)));
    const sim::Time end = std::min(canvas.to, canvas.timeline.to);
    const auto first =
        std::ranges::lower_bound(marks, canvas.from / cell_duration * cell_duration, {}, &history::Mark::at);
    const auto last = std::ranges::upper_bound(marks, end, {}, &history::Mark::at);
    if (first >= last) return;
    marks_.reserve(static_cast<std::size_t>(last - first));
    raft::Term labeled_term = 0;
    for (auto batch = first; batch != last;) {
        const auto next = std::find_if(batch, last, [&](const history::Mark& mark) { return mark.at != batch->at; });
        const std::size_t first_input = marks_.size();
        for (auto mark = batch; mark != next; ++mark) {
            if (mark->kind == history::Mark::Kind::ByUser) marks_.push_back(&*mark);
        }
        const std::size_t input_count = marks_.size() - first_input;
        add_simultaneous_inputs(std::span(marks_).subspan(first_input, input_count));
        for (auto mark = batch; mark != next; ++mark) {
            if (mark->kind == history::Mark::Kind::ByUser) continue;
            // A term that has been won is marked at its leader. Wins after the current time do not count, because the
            // past must look the same in every branch.
            const bool is_leader = mark->kind == history::Mark::Kind::Leader;
            if (!is_leader && canvas.timeline.outline->won_at(mark->term) <= canvas.now) continue;
            marks_.push_back(&*mark);
            if (!is_leader && try_join_last(*mark)) continue;
            // A later candidate of the same term, or a leader that is elected after the current time, gets a line but
            // no label.
            const bool already_labeled = mark->term == labeled_term;
            if (mark->at >= canvas.from) labeled_term = mark->term;
            groups_.push_back({.kind = is_leader ? MarkGroup::Kind::Leader : MarkGroup::Kind::NewTerm,
                               .at = mark->at,
                               .marks = std::span(marks_).last(1),
                               .last_term = mark->term,
                               .unlabeled = already_labeled});
        }
        batch = next;
    }
    merge_crowded(canvas);
    std::erase_if(groups_, [&](const MarkGroup& group) { return group.marks.empty() || group.at < canvas.from; });
}

// Timers that expire together begin one term, however many candidates there are.
bool MarkGroups::try_join_last(const history::Mark& mark) {
    if (groups_.empty()) return false;
    MarkGroup& last = groups_.back();
    if (last.kind != MarkGroup::Kind::NewTerm || last.at != mark.at || last.last_term != mark.term) return false;
    last.marks = std::span(marks_).last(last.marks.size() + 1);
    return true;
}

void MarkGroups::add_simultaneous_inputs(std::span<const history::Mark* const> marks) {
    const std::size_t first_group = groups_.size();
    const auto add = [&](std::span<const history::Mark* const> inputs_of_group) {
        const MarkGroup::Kind kind = kind_of(inputs_of_group.back()->input);
        // In manual mode there is one such input for every message, so they are hidden.
        const bool hidden =
            inputs_of_group.back()->in_manual_mode && inputs_of_group.size() == 1 && kind == MarkGroup::Kind::Manual;
        if (!hidden) groups_.push_back({.kind = kind, .at = inputs_of_group.back()->at, .marks = inputs_of_group});
    };
    while (!marks.empty()) {
        const auto action = marks.first(size_of_first_action(marks));
        marks = marks.subspan(action.size());
        if (is_one_input_group(action)) {
            add(action);
        } else {
            for (std::size_t i = 0; i < action.size(); ++i)
                add(action.subspan(i, 1));
        }
    }
    label_most_important(std::span(groups_).subspan(first_group));
}

void MarkGroups::merge_crowded(const TimelineCanvas& canvas) {
    const sim::Time cell_duration = std::max<sim::Time>(1, canvas.time_of(canvas.em(kCellWidth)));
    const auto is_request = [](const MarkGroup& group) { return group.kind == MarkGroup::Kind::Request; };
    const auto is_manual = [](const MarkGroup& group) { return group.kind == MarkGroup::Kind::Manual; };
    const auto is_input = [](const MarkGroup& group) { return group.kind == MarkGroup::Kind::Input; };
    const auto is_term = [](const MarkGroup& group) { return group.is_term(); };
    std::vector<MarkGroup*> similar;
    for (auto first = groups_.begin(); first != groups_.end();) {
        const auto next = std::find_if(first, groups_.end(), [&](const MarkGroup& group) {
            return group.at / cell_duration != first->at / cell_duration;
        });
        auto count = static_cast<std::size_t>(next - first);
        const auto merge = [&](const auto& matches) {
            if (count <= kMaxMarksPerCell) return;
            similar.clear();
            for (auto group = first; group != next; ++group) {
                if (matches(*group)) similar.push_back(&*group);
            }
            count -= merge_into_first(similar, canvas.from);
        };
        merge(is_request);
        merge(is_manual);
        merge(is_term);
        merge(is_input);
        first = next;
    }
}

} // namespace render
