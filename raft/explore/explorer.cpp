#include "raft/explore/explorer.h"

#include <algorithm>

#include "raft/check/verdict.h"
#include "raft/explore/staging.h"
#include "raft/explore/story.h"
#include "raft/sim/cursor.h"

namespace explore::inline abi {
namespace {

constexpr std::uint64_t kWorkPerTurn = 10'000;
constexpr std::uint64_t kWorkForShorterRun = 3'000'000;
constexpr int kMinClusterSize = 3; // a smaller cluster tolerates no failure
constexpr int kMaxClusterSize = 5;

sim::Config new_cluster(const Flaws& flaws, int nodes) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(nodes);
    config.options.replicate = raft::Replicate::AtOnce;
    config.time_mode = sim::TimeMode::Manual;
    if (mistakes_of(flaws).has(raft::MistakeInfo::NeedsSlowDisk)) config.timing.disk = 5 * sim::kMillisecond;
    return with_flaws(std::move(config), flaws);
}

bool needs_crashes(const Flaws& flaws) {
    return !storage_faults_of(flaws).empty() || mistakes_of(flaws).has(raft::MistakeInfo::NeedsCrashes);
}

bool breaks_only_progress(Flaws flaws) {
    std::erase(flaws, Flaw(raft::Rule::FollowLeaderOfThisTerm)); // it breaks nothing while the members stay the same
    const auto has = [&](raft::Damage damage) { return std::ranges::count(flaws, damage, damage_of) > 0; };
    return has(raft::Damage::Progress) && !has(raft::Damage::Safety);
}

bool is_within(const Bounds& inner, const Bounds& outer) {
    return inner.nodes == outer.nodes && inner.terms <= outer.terms && inner.log <= outer.log &&
           inner.crashes <= outer.crashes;
}

// Plays the scenario as any other, so that a finding does not depend on the search being right.
bool is_confirmed(const file::Scenario& scenario, const std::optional<lesson::Condition>& goal) {
    if (!goal) return !std::holds_alternative<std::monostate>(story_of(scenario).breakage);
    const sim::InputSequence inputs(scenario.inputs);
    sim::Cursor cursor(scenario.config);
    cursor.play(inputs, scenario.now.value_or(0).at);
    lesson::EventCounter events;
    events.listen_for(*goal);
    cursor.play(inputs, *scenario.until, events);
    return lesson::holds(*goal, {cursor.world(), events});
}

} // namespace

Explorer::Explorer(Request request) : request_(std::move(request)) {
    opening_.config = new_cluster(request_.flaws, request_.nodes.value_or(kMinClusterSize));
    start_ = sim::make_world(opening_.config);
    if (request_.from) play_opening(*request_.from);
    choose_narrowest_bounds();
    proof_gap_ = proof_gap_of(task_for(narrowest_, NetworkModel::Complete));
    if (past_.is_broken && !request_.goal && !request_.from->ignores_past_breakage) {
        finding_ = Finding{.scenario = opening_, .bounds = narrowest_, .is_shortest = true};
        status_ = Status::Found;
        return;
    }

    // The restricted model can find runs but proves nothing, so it is of no use for the safety of a correct cluster.
    const bool expects_no_finding = request_.flaws.empty() && !request_.goal && start_.config.options.is_correct_raft();
    if (!expects_no_finding) stages_.push_back({narrowest_, NetworkModel::Restricted});
    stages_.push_back({narrowest_, NetworkModel::Complete});
    if (!request_.goal && request_.accepts_stalls && breaks_only_progress(request_.flaws)) start_stall_search();
}

void Explorer::start_stall_search() {
    const Bounds bounds{.nodes = narrowest_.nodes,
                        .terms = request_.terms ? narrowest_.terms : narrowest_.terms + 1,
                        .log = request_.log ? narrowest_.log : narrowest_.log + 1};
    file::Scenario opening = opening_;
    SearchTask task = task_for(bounds, NetworkModel::Restricted);
    if (!request_.nodes && contains(request_.flaws, raft::Rule::CatchUpBeforeVoting)) { // a server must join
        opening.config = sim::with_spare_server(opening.config);
        task.start = sim::make_world(opening.config);
        task.bounds.nodes = task.start.node_count();
    }
    stall_search_ = std::make_unique<StallSearch>(std::move(opening), task);
    stall_bounds_ = task.bounds;
}

// Plays the given run up to the moment at which the search starts, and records its past.
void Explorer::play_opening(const Moment& from) {
    opening_.config = with_flaws(from.config, request_.flaws);
    opening_.inputs = sim::InputSequence(from.inputs).until(from.at).to_vector();
    opening_.now = from.at;
    sim::Cursor cursor(opening_.config);
    check::Judge judge(cursor.world());
    past_.add_start(cursor.world());
    bool takes_control = false;
    const auto observe = [&](const sim::World& world, const sim::TraceEvent& event) {
        judge(world, event);
        past_(world, event);
        past_.has_forced_steps |= takes_control && std::holds_alternative<sim::NodeActed>(event.payload);
    };
    const sim::Listener listener(observe, raft::TraceLevel::Events);
    cursor.play(sim::InputSequence(opening_.inputs), from.at, listener);
    MovePlayer player(cursor.world());
    takes_control = true;
    take_control(player, from.keeps_network, listener);
    past_.is_broken = judge.verdict().is_broken();
    opening_ = continued(std::move(opening_), player);
    start_ = player.world();
    request_.nodes = start_.node_count();
}

void Explorer::choose_narrowest_bounds() {
    narrowest_ = {.nodes = start_.node_count(),
                  .terms = 1,
                  .log = 0,
                  .crashes = request_.crashes.value_or(needs_crashes(request_.flaws)),
                  .changes = request_.changes || start_.config.options.disabled_rules.has_any(raft::kMembershipGuards)};
    for (const sim::Server& server : start_.servers) {
        narrowest_.terms = std::max(narrowest_.terms, server.node.current_term);
        narrowest_.log = std::max(narrowest_.log, server.node.log.last_index());
    }
    const bool has_default_scope =
        !request_.goal && !request_.from && narrowest_.nodes == kMinClusterSize && !request_.terms && !request_.log;
    if (request_.flaws == Flaws{raft::Rule::FollowLeaderOfThisTerm} && has_default_scope) {
        // This flaw does harm only after two changes of the members. With the leader's no-op, that is three entries.
        narrowest_.changes = true;
        request_.terms = 1;
        request_.log = 3;
    }
    // A search over worlds never runs out of heartbeats, so it would never be widened. It starts wide instead.
    if (traits_of(request_.goal).needs_world) {
        request_.nodes = narrowest_.nodes;
        request_.terms = request_.terms.value_or(narrowest_.terms + 3);
        request_.log = request_.log.value_or(narrowest_.log + 3);
        narrowest_.crashes = request_.crashes.value_or(true);
    }
    narrowest_.terms =
        std::clamp(request_.terms.value_or(0), narrowest_.terms, narrowest_.terms + Processes::kMaxGrowth);
    narrowest_.log = std::clamp(request_.log.value_or(0), narrowest_.log, narrowest_.log + Processes::kMaxGrowth);
    // If both of these are given, no bound is widened. Writing a bound into the request makes it fixed.
    if (request_.terms && request_.log) {
        request_.nodes = narrowest_.nodes;
        request_.crashes = narrowest_.crashes;
    }
}

Explorer::Explorer(Explorer&&) noexcept = default;
Explorer& Explorer::operator=(Explorer&&) noexcept = default;
Explorer::~Explorer() = default;

SearchTask Explorer::task_for(const Bounds& bounds, NetworkModel model) const {
    return {.start = request_.from ? start_ : sim::make_world(new_cluster(request_.flaws, bounds.nodes)),
            .bounds = bounds,
            .model = model,
            .allowed = request_.allowed,
            .faults = storage_faults_of(request_.flaws),
            .goal = request_.goal,
            .past = past_};
}

// Returns the bounds that are wider (+1) or narrower (-1) in one respect.
std::vector<Bounds> Explorer::neighbors(const Bounds& bounds, int direction) const {
    std::vector<Bounds> result;
    const auto vary = [&]<class Value>(Value Bounds::*field, bool is_fixed, std::int64_t max) {
        const auto value = static_cast<std::int64_t>(bounds.*field) + direction;
        if (is_fixed || value < static_cast<std::int64_t>(narrowest_.*field) || value > max) return;
        Bounds& neighbor = result.emplace_back(bounds);
        neighbor.*field = static_cast<Value>(value);
    };
    const auto limit = [](std::uint64_t first) { return static_cast<std::int64_t>(first + Processes::kMaxGrowth); };
    const bool logs_grow =
        request_.allowed.writes || bounds.changes || mistakes_of(request_.flaws).has(raft::MistakeInfo::NeedsRetries);
    vary(&Bounds::log, request_.log.has_value() || !logs_grow, limit(narrowest_.log));
    vary(&Bounds::terms, request_.terms.has_value() || !request_.allowed.timeouts, limit(narrowest_.terms));
    vary(&Bounds::crashes, request_.crashes.has_value(), 1);
    vary(&Bounds::nodes, request_.nodes.has_value(), kMaxClusterSize);
    return result;
}

Explorer::Stage* Explorer::find_stage(const Bounds& bounds, NetworkModel model) {
    const auto found = std::ranges::find_if(
        stages_, [&](const Stage& stage) { return stage.bounds == bounds && stage.model == model; });
    return found == stages_.end() ? nullptr : &*found;
}

// Returns the open stage that has had the least work. The work of a stage is weighted, so that unpromising bounds get
// fewer turns.
Explorer::Stage* Explorer::next_stage() {
    const int entries_for_changes = contains(request_.flaws, raft::Rule::ChangeOneAtATime) ? 2 : 0;
    const auto cost = [&](const Stage& stage) {
        const Bounds& bounds = stage.bounds;
        const auto extra_terms = static_cast<int>(bounds.terms - narrowest_.terms);
        const auto extra_entries = static_cast<int>(bounds.log - narrowest_.log);
        // More entries help only if leaders change, and more elections only if logs differ. So a stage is unpromising
        // if one of these two bounds has grown far more than the other.
        const int imbalance =
            std::max({0, extra_entries - extra_terms - entries_for_changes, extra_terms - 3 * extra_entries - 1});
        // Changes of members need a server to spare.
        const int extra_nodes = std::max(0, bounds.nodes - narrowest_.nodes - (bounds.changes ? 1 : 0));
        // Each doubling of the cost halves the stage's share of the turns.
        const int doublings = (stage.model == NetworkModel::Complete ? 3 : 0) +
                              (bounds.crashes != narrowest_.crashes ? 4 : 0) + 2 * imbalance + 3 * extra_nodes;
        return stage.work << static_cast<unsigned>(std::min(doublings, 20));
    };
    Stage* next = nullptr;
    for (Stage& stage : stages_) {
        if (stage.state == Stage::State::Open && (next == nullptr || cost(stage) < cost(*next))) next = &stage;
    }
    return next;
}

// Opens each wider stage whose narrower neighbors are all exhausted.
void Explorer::widen(Bounds bounds, NetworkModel model) {
    for (const Bounds& wider : neighbors(bounds, +1)) {
        std::uint64_t work = 0; // the new stage inherits the highest work of its narrower neighbors
        const bool is_due = std::ranges::all_of(neighbors(wider, -1), [&](const Bounds& narrower) {
            const Stage* stage = find_stage(narrower, model);
            if (stage != nullptr) work = std::max(work, stage->work);
            return stage != nullptr && stage->state == Stage::State::Exhausted;
        });
        if (is_due) stages_.push_back({wider, model, work});
    }
}

// Makes the stage's moves the finding if a replay confirms them, and then finishes or looks for a shorter run.
void Explorer::on_found(Stage& stage) {
    Finding finding{
        .scenario = {}, .moves = stage.search->moves(), .bounds = stage.bounds, .is_shortest = stage.proves};
    finding.move_count = finding.moves.size();
    const sim::World start = task_for(stage.bounds, stage.model).start;
    file::Scenario opening = opening_;
    opening.config.options.nodes = start.config.options.nodes;
    stage.state = Stage::State::Abandoned;
    stage.search.reset();
    // The reordered run is easier to follow, so it is tried first. The verbatim one is the fallback.
    for (const Ending ending : {Ending::AtLastMove, Ending::Verbatim}) {
        finding.scenario = continued(opening, explore::stage(start, finding.moves, ending));
        if (!is_confirmed(finding.scenario, request_.goal)) continue;
        finding_ = std::move(finding);
        if (stage.model == NetworkModel::Complete || finding_->moves.empty() || traits_of(request_.goal).needs_world)
            return finish();
        // Only the complete model can tell whether there is a shorter run.
        const Bounds bounds = stage.bounds;
        for (Stage& other : stages_) {
            if (other.state == Stage::State::Open) other.state = Stage::State::Abandoned;
            other.search.reset();
        }
        stages_.push_back({bounds, NetworkModel::Complete});
        work_left_for_shorter_run_ = kWorkForShorterRun;
        return;
    }
    if (stage.proves) proof_gap_ = ProofGap::Replay;
}

void Explorer::take_turn(Stage& stage, std::uint64_t work) {
    if (!stage.search) stage.search = make_search(task_for(stage.bounds, stage.model));
    const Search::Status status = stage.search->advance(work);
    stage.work += work;
    stage.proves = stage.search->proves();
    stage.coverage = {stage.bounds, stage.search->state_count(), stage.search->depth()};
    if (finding_) {
        // This stage looks for a shorter run. It can stop once it has tried all runs with fewer moves than the finding.
        const bool is_deep_enough = stage.search->depth() + 1 >= finding_->move_count;
        finding_->is_shortest = stage.proves && is_deep_enough;
        work_left_for_shorter_run_ -= std::min(work, work_left_for_shorter_run_);
        const bool is_over = work_left_for_shorter_run_ == 0 || status == Search::Status::Exhausted;
        if (is_deep_enough || (is_over && status != Search::Status::Found)) return finish();
    }
    if (status == Search::Status::Found) return on_found(stage);
    if (status == Search::Status::Running) return limit_memory();
    stage.state = Stage::State::Exhausted;
    stage.coverage.depth.reset();
    stage.search.reset();
    widen(stage.bounds, stage.model);
}

// Gives up the largest search if all searches together use too much memory.
void Explorer::limit_memory() {
    const auto bytes = [](const Stage& stage) { return stage.search ? stage.search->bytes() : 0; };
    std::size_t total = 0;
    for (const Stage& stage : stages_)
        total += bytes(stage);
    if (total <= request_.max_bytes) return;
    Stage& largest = *std::ranges::max_element(stages_, {}, bytes);
    largest.state = Stage::State::OutOfMemory;
    largest.search.reset();
}

void Explorer::advance_stall_search(std::uint64_t work) {
    const Search::Status status = stall_search_->advance(work);
    if (status == Search::Status::Found) {
        finding_ = Finding{stall_search_->scenario(), {}, stall_search_->move_count(), stall_bounds_};
        finish();
    }
    if (status != Search::Status::Running) stall_search_.reset();
}

void Explorer::finish() {
    const auto any_stage = [&](auto predicate) { return std::ranges::any_of(stages_, predicate); };
    const auto proves_widest_bounds = [&](const Stage& stage) {
        return stage.proves && stage.state == Stage::State::Exhausted && neighbors(stage.bounds, +1).empty();
    };
    if (finding_) {
        status_ = Status::Found;
    } else if (any_stage(proves_widest_bounds)) {
        status_ = Status::Proved;
    } else {
        const bool lacks_memory =
            any_stage([](const Stage& stage) { return stage.state == Stage::State::OutOfMemory; });
        status_ = lacks_memory ? Status::OutOfMemory : Status::NotFound;
    }
    for (Stage& stage : stages_)
        stage.search.reset();
}

Explorer::Status Explorer::advance(std::uint64_t work) {
    for (std::uint64_t done = 0; done < work && status_ == Status::Running; done += kWorkPerTurn) {
        if (stall_search_) {
            advance_stall_search(kWorkPerTurn);
        } else if (Stage* stage = next_stage()) {
            take_turn(*stage, kWorkPerTurn);
        } else {
            finish();
        }
    }
    return status_;
}

std::uint64_t Explorer::state_count() const {
    std::uint64_t count = 0;
    for (const Stage& stage : stages_)
        count += stage.coverage.states;
    return count;
}

std::vector<Coverage> Explorer::coverage() const {
    const auto is_proved = [](const Stage& stage) { return stage.proves && stage.state == Stage::State::Exhausted; };
    std::vector<Coverage> widest;
    for (const Stage& stage : stages_) {
        const auto covers = [&](const Stage& other) {
            return &other != &stage && is_proved(other) && is_within(stage.bounds, other.bounds);
        };
        const bool has_given_bounds = stage.proves && neighbors(stage.bounds, +1).empty();
        if ((is_proved(stage) || has_given_bounds) && std::ranges::none_of(stages_, covers))
            widest.push_back(stage.coverage);
    }
    return widest;
}

} // namespace explore::inline abi
