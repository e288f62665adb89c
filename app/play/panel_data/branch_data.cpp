#include "app/play/panel_data/branch_data.h"

#include <algorithm>

#include "app/framework/text/short_text.h"
#include "app/play/session/branch_tree.h"
#include "app/play/text/event_text.h"
#include "app/play/text/input_group_text.h"
#include "raft/history/replay.h"

namespace app {
namespace {

bool has_input(const sim::InputSequence& inputs, const sim::TimedInput& input) {
    for (std::size_t end = inputs.count_until(input.at); end > 0 && inputs[end - 1].at == input.at; --end) {
        if (inputs[end - 1] == input) return true;
    }
    return false;
}

std::vector<history::BranchId> other_branch_ids(const Session& session, bool in_lesson) {
    std::vector<history::BranchId> branches;
    const history::Run& run = session.run();
    for (history::BranchId id = run.branch_count(); id-- > 0;) {
        if (id == session.branch() || !run.has(id)) continue;
        if (is_distinct(run, id, in_lesson)) branches.push_back(id);
    }
    return branches;
}

} // namespace

// A branch is named after its first input that the parent lacks. If it has none, it is named after the first input of
// the parent that it omits.
std::string name_by_user_action(const history::Run& run, history::BranchId id, const render::Catalog& catalog) {
    if (id == 0) return std::string(catalog.get("futures.first"));
    const history::Run::Branch& branch = run.branch(id);
    const sim::InputSequence inputs = run.inputs(id);
    // A branch without a parent is compared with the root.
    const sim::InputSequence parent = run.inputs(branch.parent.value_or(0));
    std::size_t shared = branch.inherited; // the number of inputs with which both begin
    while (shared < inputs.size() && shared < parent.size() && inputs[shared] == parent[shared])
        ++shared;

    const bool is_prefix_of_parent = shared == inputs.size();
    if (is_prefix_of_parent) {
        const bool lacks_only_last_action = shared < parent.size() && parent.end_of_group(shared) == parent.size();
        if (!lacks_only_last_action) {
            const sim::Time last = inputs.empty() ? 0 : inputs.back().at;
            return catalog.fill("futures.nothing_done", {{"time", seconds_text(std::max(branch.forked_at, last))}});
        }
    }

    std::size_t first_new = shared;
    while (first_new < inputs.size() && has_input(parent, inputs[first_new]))
        ++first_new;
    // The branch may repeat an action that the parent has once at that time.
    if (first_new == inputs.size() && shared == parent.size()) first_new = shared;
    const bool omitted = first_new == inputs.size();
    const sim::InputSequence& source = omitted ? parent : inputs;
    const std::size_t index = omitted ? shared : first_new;
    const std::string action_name =
        capitalized(input_group_name(source, index, run.config().options.nodes, catalog), catalog.names());
    return catalog.fill(omitted ? "futures.without" : "futures.name",
                        {{"time", seconds_text(source[index].at)}, {"what", action_name}});
}

std::string branch_name(const history::Run& run, history::BranchId id, const render::Catalog& catalog) {
    const std::string& user_name = run.branch(id).name;
    return user_name.empty() ? name_by_user_action(run, id, catalog) : user_name;
}

std::vector<NamedBranch> other_branches(const Session& session, bool in_lesson, const render::Catalog& catalog) {
    std::vector<NamedBranch> branches;
    for (const history::BranchId id : other_branch_ids(session, in_lesson))
        branches.push_back({id, branch_name(session.run(), id, catalog)});
    return branches;
}

std::optional<history::BranchId> default_comparison_branch(const Session& session) {
    // The lesson's own branch is a candidate too. Branches without actions are not, because they equal their parents.
    const std::vector<history::BranchId> branches = other_branch_ids(session, /*in_lesson=*/false);
    for (auto parent = session.run().branch(session.branch()).parent; parent;
         parent = session.run().branch(*parent).parent) {
        if (std::ranges::find(branches, *parent) != branches.end()) return parent;
    }
    return branches.empty() ? std::nullopt : std::optional(branches.front());
}

namespace {

// Returns the title of the event with this number or, without a number, a text that says nothing happened.
std::string event_title(const history::History& history, std::optional<std::uint64_t> number,
                        const render::Catalog& catalog) {
    if (!number) return std::string(catalog.get("compared.nothing_then"));
    const auto [page, record] = history.event(*number);
    const std::string title = sentence_of(page, record, history.newest_world().node_count(), catalog).title;
    // The same message may be lost on only one of the branches.
    const bool lost = record.is(sim::MessageEvent::Kind::Sent) && record.is(history::Record::kLost);
    return lost ? catalog.fill("compared.will_be_lost", {{"what", title}}) : title;
}

Comparison comparison_of(const Session& session, history::BranchId other, const sim::World& world, bool caught_up,
                         const render::Catalog& catalog) {
    const history::Run& run = session.run();
    const history::BranchTime position{session.branch(), session.now()};
    Comparison comparison{.branch = other,
                          .current_name = branch_name(run, position.branch, catalog),
                          .other_name = branch_name(run, other, catalog),
                          .world = world,
                          .caught_up = caught_up,
                          .divergence_text = {},
                          .divergence = history::find_divergence(run, position.branch, other, position.at),
                          .current_event = {},
                          .other_event = {},
                          .rows = {},
                          .history = &run.history(other)};
    if (caught_up) comparison.rows = compare_worlds(session.world(), comparison.world, catalog);
    if (const auto& divergence = comparison.divergence) {
        comparison.divergence_text = catalog.fill("compared.part_at", {{"time", seconds_text(divergence->at)}});
        comparison.current_event = event_title(session.history(), divergence->in_first, catalog);
        comparison.other_event = event_title(run.history(other), divergence->in_second, catalog);
    }
    return comparison;
}

} // namespace

const Comparison& ComparisonCache::get(const ComparisonKey& key, const history::Run& run, BranchPosition target,
                                       const std::function<Comparison(const sim::World&)>& compute) {
    const std::pair source(key.other, key.version);
    const history::BranchTime time{target.branch, target.position.at};
    const sim::InputSequence inputs =
        run.inputs(target.branch).first(run.inputs_applied_at(target.branch, target.position));
    const sim::Time keyframe = run.history(time.branch).keyframe_at_or_before(time.at).start.now();
    // Playing on is cheaper than a replay if the cursor is between the last keyframe and the wanted position.
    const bool can_play_on = cursor_ && cursor_source_ == source && keyframe <= cursor_->now() &&
                             cursor_->now() <= time.at && cursor_->inputs_applied() <= inputs.size();
    if (!can_play_on) {
        const bool is_between_actions = target.position.actions != sim::kAllActions;
        cursor_ = is_between_actions ? history::replay_before(run, time) : history::replay(run, time);
        cursor_source_ = source;
    }
    cursor_->play(inputs, time.at);
    const sim::World& world = cursor_->world();
    comparison_.get({key, version_of(world)}, [&] { return compute(world); });
    comparison_.value().world.now = world.now; // time passes between events too
    return comparison_.value();
}

const Comparison& compare(ComparisonCache& cache, const Session& session, history::BranchId other,
                          const render::Catalog& catalog, std::string_view language) {
    const history::Run& run = session.run();
    const bool caught_up = run.known_until(other) >= session.now();
    const ComparisonKey key{.current = session.identity(),
                            .other = run.identity(other),
                            .current_world = version_of(session.world()),
                            .caught_up = caught_up,
                            .version = session.version(),
                            .language = std::string(language)};
    return cache.get(key, run, {other, caught_up ? session.position() : run.known_until(other)},
                     [&](const sim::World& world) { return comparison_of(session, other, world, caught_up, catalog); });
}

} // namespace app
