#include "raft/history/run.h"

#include <algorithm>
#include <cassert>
#include <iterator>

namespace history::inline abi {
namespace {

constexpr std::size_t kAllInputsOfBranch = ~std::size_t{0};

// Returns those of a branch's first `count` inputs that are not inherited.
std::span<const sim::TimedInput> own_inputs_among_first(std::size_t count, const Run::Branch& branch) {
    const std::span<const sim::TimedInput> own_inputs = branch.inputs;
    const std::size_t own_count = count > branch.inherited ? count - branch.inherited : 0;
    return own_inputs.first(std::min(own_inputs.size(), own_count));
}

// True if the events are the same apart from their numbers. The contents of entries and messages need no comparison:
// they follow from the clients' requests.
bool is_same(const RecordedEvent& ours, const RecordedEvent& theirs) {
    const Record& a = ours.record;
    const Record& b = theirs.record;
    const bool same = a.at == b.at && a.term == b.term && a.first == b.first && a.last == b.last &&
                      a.client == b.client && a.kind == b.kind && a.subkind == b.subkind && a.node == b.node &&
                      a.peer == b.peer && a.rule == b.rule && a.flags == b.flags && a.body == b.body &&
                      a.state == b.state;
    if (!same) return false;
    if (a.is(sim::MessageEvent::Kind::Sent)) return ours.page.due_of(a) == theirs.page.due_of(b);
    if (a.is(sim::MessageEvent::Kind::Lost)) return ours.page.lost_by(a) == theirs.page.lost_by(b);
    if (a.kind == Record::Kind::Input) return ours.page.input_of(a) == theirs.page.input_of(b);
    if (a.kind != Record::Kind::Client) return true;
    const sim::ClientEvent our_event = ours.page.client_event_of(a);
    const sim::ClientEvent their_event = theirs.page.client_event_of(b);
    return our_event.request == their_event.request && our_event.command == their_event.command &&
           our_event.result == their_event.result;
}

} // namespace

Run::Run(const sim::Config& config, std::vector<sim::TimedInput> inputs) : config_(config) {
    add_root(std::move(inputs));
}

Run Run::with_inputs(BranchId branch, std::vector<sim::TimedInput> new_inputs) const {
    const sim::InputSequence old_inputs = inputs(branch);
    std::size_t common_count = 0;
    while (common_count < old_inputs.size() && common_count < new_inputs.size() &&
           old_inputs[common_count] == new_inputs[common_count])
        ++common_count;
    // The history can be reused as far as it is known, but only before the first input that differs.
    sim::Time diverges_at = history(branch).known_until() + 1;
    if (common_count < old_inputs.size()) diverges_at = std::min(diverges_at, old_inputs[common_count].at);
    if (common_count < new_inputs.size()) diverges_at = std::min(diverges_at, new_inputs[common_count].at);
    Run other(config_);
    other.max_events_ = max_events_;
    other.shares_backlogs_ = shares_backlogs_;
    other.branches_.clear(); // drops the empty branch that the constructor made
    const BranchId root_id = other.add({.inputs = std::move(new_inputs)});
    Branch& root = *other.branches_[root_id];
    const sim::InputSequence sequence(root.inputs);
    root.history = diverges_at > 0 ? history(branch).fork(diverges_at - 1, sequence) : History(config_);
    root.history->identity_ = root.identity;
    root.history->extend(sequence, root.history->known_until(), 1); // applies the inputs at its start
    return other;
}

Run Run::until(BranchId branch, sim::Position position) const {
    Run past = with_inputs(branch, inputs(branch).first(inputs_applied_at(branch, position)).to_vector());
    past.max_events_ = std::max(max_events_, kMaxEvents);
    past.at(position.at);
    return past;
}

Run Run::clone() const {
    Run other(config_);
    other.max_events_ = max_events_;
    other.shares_backlogs_ = shares_backlogs_;
    other.branches_.clear(); // drops the empty branch that the constructor made
    for (BranchId id = 0; id < branches_.size(); ++id) {
        const auto& [name, parent, forked_at, inherited, own_inputs, deleted, identity, known] = *branches_[id];
        Branch copy{name, parent, forked_at, inherited, own_inputs, deleted, identity, std::nullopt};
        if (known) {
            copy.history = known->fork(known->known_until(), inputs(id));
            copy.history->identity_ = identity;
            copy.history->recorded_ = known->recorded_;
        }
        other.branches_.push_back(std::make_unique<Branch>(std::move(copy)));
    }
    return other;
}

void Run::add_server(raft::NodeId neighbor) {
    const raft::NodeId server = config_.options.nodes;
    config_ = sim::with_spare_server(config_);
    view_.reset();
    std::vector<BranchTime> known;
    for (BranchId id = 0; id < branches_.size(); ++id) {
        Branch& branch = *branches_[id];
        if (branch.history) known.push_back({id, branch.history->known_until()});
        branch.history.reset();
        branch.identity = Identity::make();
        for (sim::TimedInput& timed : branch.inputs) {
            auto* partition = std::get_if<sim::Partition>(&timed.input);
            if (partition != nullptr) partition->group[server] = partition->group[neighbor];
        }
    }
    for (const BranchTime position : known)
        at(position); // plays the branch again
}

BranchId Run::add(Branch branch) {
    if (!std::ranges::is_sorted(branch.inputs, {}, &sim::TimedInput::at)) {
        std::ranges::stable_sort(branch.inputs, {}, &sim::TimedInput::at);
    }
    branch.identity = Identity::make();
    branches_.push_back(std::make_unique<Branch>(std::move(branch)));
    return branches_.size() - 1;
}

BranchId Run::add_root(std::vector<sim::TimedInput> inputs, std::string name) {
    const BranchId id = add({.name = std::move(name), .parent = std::nullopt, .inputs = std::move(inputs)});
    ensure_history(id);
    return id;
}

BranchId Run::fork(BranchTime from, std::vector<sim::TimedInput> inputs, std::string name) {
    return add({.name = std::move(name),
                .parent = from.branch,
                .forked_at = from.at,
                .inherited = inputs_until(from),
                .inputs = std::move(inputs)});
}

BranchId Run::fork_before(BranchId branch, std::size_t input, std::vector<sim::TimedInput> replacement) {
    const sim::InputSequence all = inputs(branch);
    assert(input < all.size() || !replacement.empty());
    sim::Time at = input < all.size() ? all[input].at : sim::kNever;
    if (!replacement.empty()) at = std::min(at, replacement.front().at);
    // The new branch forks just before that time, so it needs its own copy of the remaining inputs at that time.
    const std::size_t shared = all.count_until(at - 1);
    std::vector<sim::TimedInput> own_inputs;
    for (std::size_t i = shared; i < input; ++i)
        own_inputs.push_back(all[i]);
    own_inputs.insert(own_inputs.end(), std::make_move_iterator(replacement.begin()),
                      std::make_move_iterator(replacement.end()));
    if (at > 0) return fork({branch, at - 1}, std::move(own_inputs));
    return add_root(std::move(own_inputs));
}

bool Run::drop_newest(BranchId branch) {
    const bool is_newest = branch > 0 && branch + 1 == branches_.size();
    if (!is_newest) return false;
    if (view_ && view_->branch == branch) view_.reset();
    branches_.pop_back();
    return true;
}

sim::InputSequence Run::inputs(BranchId id) const {
    std::vector<std::span<const sim::TimedInput>> segments; // the newest first
    std::size_t count = kAllInputsOfBranch; // how many of the current branch's inputs belong to the sequence
    for (std::optional<BranchId> current = id; current && count > 0; current = branches_[*current]->parent) {
        const Branch& branch = *branches_[*current];
        segments.push_back(own_inputs_among_first(count, branch));
        count = std::min(count, branch.inherited);
    }
    sim::InputSequence sequence;
    for (auto segment = segments.rbegin(); segment != segments.rend(); ++segment)
        sequence.append(*segment);
    return sequence;
}

// Searches from the end, where the position nearly always is, and so avoids building the whole input sequence.
std::size_t Run::inputs_until(BranchTime position) const {
    std::size_t count = kAllInputsOfBranch;
    for (std::optional<BranchId> current = position.branch; current && count > 0;
         current = branches_[*current]->parent) {
        const Branch& branch = *branches_[*current];
        const auto own_inputs = own_inputs_among_first(count, branch);
        if (!own_inputs.empty() && own_inputs.front().at <= position.at) {
            const auto after = std::ranges::upper_bound(own_inputs, position.at, {}, &sim::TimedInput::at);
            return branch.inherited + static_cast<std::size_t>(after - own_inputs.begin());
        }
        count = std::min(count, branch.inherited);
    }
    return 0;
}

std::size_t Run::inputs_after(BranchTime position) const {
    const Branch& branch = *branches_[position.branch];
    return branch.inherited + branch.inputs.size() - inputs_until(position);
}

std::size_t Run::inputs_applied_at(BranchId branch, sim::Position position) const {
    const std::uint64_t action = history(branch).stops().action_after(position);
    if (action == 0) return inputs_until({branch, position.at});
    // An input without an effect has no event, so only a replay tells which input the event belongs to.
    const sim::InputSequence all = inputs(branch);
    sim::Cursor cursor = position.at == 0 ? sim::Cursor(config_) : nearest_cursor({branch, position.at - 1});
    std::size_t first = all.count_until(position.at - 1); // of the group that is tried next
    while (true) {
        const std::size_t end = all.end_of_group(first);
        cursor.play(all.first(end), position.at);
        if (cursor.world().events >= action) return first;
        first = end;
    }
}

std::optional<BranchId> Run::forked_from(BranchId id) const {
    const Branch& branch = *branches_[id];
    std::optional<BranchId> origin = branch.parent;
    while (origin && branches_[*origin]->parent && branch.forked_at < branches_[*origin]->forked_at)
        origin = branches_[*origin]->parent;
    return origin;
}

// A branch always has a higher id than the one it was forked from, so one pass in order finds them all.
std::vector<BranchId> Run::with_descendants(BranchId id) const {
    std::vector<BranchId> found{id};
    for (BranchId later = id + 1; later < branches_.size(); ++later) {
        const auto origin = forked_from(later);
        if (!branches_[later]->deleted && origin && std::ranges::binary_search(found, *origin)) found.push_back(later);
    }
    return found;
}

void Run::set_deleted(const std::vector<BranchId>& branches, bool deleted) {
    for (const BranchId id : branches)
        branches_[id]->deleted = deleted;
}

// Replaces the branch with the higher number by its parent until both are the same.
sim::Time Run::common_until(BranchId a, BranchId b) const {
    sim::Time common = sim::kNever;
    while (a != b) {
        const Branch& later = *branches_[std::max(a, b)];
        if (!later.parent) return -1;
        common = std::min(common, later.forked_at);
        if (a > b) {
            a = *later.parent;
        } else {
            b = *later.parent;
        }
    }
    return common;
}

bool Run::is_end_of_branch(BranchTime position) const {
    const auto forks_later = [&](const std::unique_ptr<Branch>& other) {
        return other->parent == position.branch && other->forked_at >= position.at;
    };
    return position.at == known_until(position.branch) && inputs_after(position) == 0 &&
           std::ranges::none_of(branches_, forks_later);
}

bool Run::is_resuming_after(BranchTime position) const {
    const Branch& branch = *branches_[position.branch];
    const auto inherits_resume = [&](const std::unique_ptr<Branch>& other) {
        return other->parent == position.branch && other->forked_at > position.at;
    };
    return branch.history && branch.history->next_moment_ && branch.history->known_until() == position.at &&
           !branch.inputs.empty() && branch.inputs.back().at == position.at + 1 &&
           std::ranges::none_of(branches_, inherits_resume);
}

BranchId Run::plan(BranchTime position, const std::vector<sim::Input>& group) {
    const BranchId id = is_end_of_branch(position) || is_resuming_after(position) ? position.branch : fork(position);
    for (const sim::Input& input : group)
        branches_[id]->inputs.push_back({position.at + 1, input, &input != &group.front()});
    return id;
}

void Run::append_inputs(BranchId branch, const std::vector<sim::TimedInput>& later) {
    assert(later.empty() || later.front().at > known_until(branch));
    std::vector<sim::TimedInput>& own_inputs = branches_[branch]->inputs;
    own_inputs.insert(own_inputs.end(), later.begin(), later.end());
}

BranchId Run::record(BranchTime position, const sim::Input& input, bool same_action) {
    at(position); // plays the branch up to the position
    const BranchId id = is_end_of_branch(position) ? position.branch : fork(position);
    History& history = ensure_history(id);
    branches_[id]->inputs.push_back({position.at, input, same_action});
    history.apply_input(branches_[id]->inputs.back());
    history.extend(inputs(id), position.at, 1);
    return id;
}

History& Run::ensure_history(BranchId id) {
    Branch& branch = *branches_[id];
    if (branch.history) return *branch.history;
    // The source is the branch that knows most of the shared past. That is nearly always the parent.
    std::optional<BranchId> source = branch.parent;
    sim::Time known = -1; // the time up to which `source` knows the shared past; -1: not at all
    const auto consider = [&](BranchId other) {
        if (!branches_[other]->history) return;
        const History& candidate = *branches_[other]->history;
        sim::Time shared = std::min(common_until(id, other), candidate.known_until());
        // A keyframe at the time of a fork may already contain inputs that only the other branch has.
        if (other != branch.parent && shared > 0 && candidate.keyframe_at_or_before(shared).start.now() == shared)
            --shared;
        if (shared > known) source = other;
        known = std::max(known, shared);
    };
    if (branch.parent) {
        consider(*branch.parent);
        for (BranchId other = 0; other < branches_.size() && known < branch.forked_at; ++other)
            consider(other);
    }
    branch.history = known < 0 ? History(config_) : branches_[*source]->history->fork(known, inputs(id));
    branch.history->identity_ = branch.identity;
    branch.history->extend(inputs(id), branch.history->known_until(), 1); // applies the inputs at its start
    return *branch.history;
}

sim::Time Run::known_until(BranchId id) const {
    sim::Time known = sim::kNever;
    const Branch* branch = branches_[id].get();
    // Climb to the nearest branch that has a history. A branch without a parent always has one.
    for (; !branch->history; branch = branches_[*branch->parent].get())
        known = std::min(known, branch->forked_at);
    return std::min(known, branch->history->known_until());
}

sim::Time Run::next_event(BranchTime position) const {
    const History& branch_history = history(position.branch);
    assert(position.at <= branch_history.known_until());
    const std::uint64_t next = branch_history.first_event_at(position.at + 1);
    return next <= branch_history.event_count() ? branch_history.event(next).record.at
                                                : branch_history.newest().next_time(inputs(position.branch));
}

std::uint64_t Run::remaining_capacity() const {
    std::uint64_t recorded = 0;
    for (const auto& branch : branches_)
        recorded += branch->history ? branch->history->recorded_ : 0;
    return max_events_ - std::min(recorded, max_events_);
}

bool Run::play_towards(BranchTime position, std::uint64_t max_events) {
    History& history = ensure_history(position.branch);
    if (position.at <= history.known_until()) return true;
    history.shares_backlogs_ = shares_backlogs_;
    if (max_events_ == kUnlimited) history.discard_pages(inputs(position.branch));
    max_events = std::min(max_events, remaining_capacity());
    return max_events > 0 && history.extend(inputs(position.branch), position.at, max_events);
}

const sim::World& Run::at(BranchTime position) {
    assert(position.at >= 0 && position.branch < branches_.size());
    while (!play_towards(position, ~std::uint64_t{0}) && !full()) {
        // Each call plays further, until the position is known or the run is full.
    }
    const History& branch_history = history(position.branch);
    if (position.at >= branch_history.known_until()) return branch_history.newest_world();
    const sim::Cursor& nearest = nearest_cursor(position);
    if (nearest.has_completed(inputs(position.branch), position.at)) return nearest.world();
    if (!view_ || &nearest != &view_->cursor) view_.emplace(View{position.branch, nearest});
    view_->cursor.play(inputs(position.branch), position.at);
    return view_->cursor.world();
}

const sim::Cursor& Run::nearest_cursor(BranchTime position) const {
    const History& branch_history = history(position.branch);
    if (position.at >= branch_history.known_until()) return branch_history.newest();
    const sim::Cursor& keyframe = branch_history.keyframe_at_or_before(position.at).start;
    const bool is_view_nearer = view_ && view_->branch == position.branch && view_->cursor.now() <= position.at &&
                                view_->cursor.now() >= keyframe.now();
    return is_view_nearer ? view_->cursor : keyframe;
}

std::optional<Divergence> find_divergence(const Run& run, BranchId first, BranchId second, sim::Time until) {
    const sim::Time common = run.common_until(first, second);
    if (common == sim::kNever) return std::nullopt;
    const sim::Time last = std::min({until, run.known_until(first), run.known_until(second)});
    // Start at `common` itself: one of the branches may have an input at exactly that time.
    const EventRange first_events = run.history(first).events(std::max<sim::Time>(common, 0), last);
    const EventRange second_events = run.history(second).events(std::max<sim::Time>(common, 0), last);
    auto ours = first_events.begin();
    auto theirs = second_events.begin();
    while (ours != first_events.end() && theirs != second_events.end() && is_same(*ours, *theirs)) {
        ++ours;
        ++theirs;
    }
    const sim::Time next_in_first = ours == first_events.end() ? sim::kNever : (*ours).record.at;
    const sim::Time next_in_second = theirs == second_events.end() ? sim::kNever : (*theirs).record.at;
    if (next_in_first == sim::kNever && next_in_second == sim::kNever) return std::nullopt;
    Divergence divergence{.at = std::min(next_in_first, next_in_second), .in_first = {}, .in_second = {}};
    if (next_in_first == divergence.at) divergence.in_first = (*ours).number();
    if (next_in_second == divergence.at) divergence.in_second = (*theirs).number();
    return divergence;
}

} // namespace history::inline abi
