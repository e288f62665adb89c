#include "raft/why/what_if/what_if.h"

#include "raft/history/replay.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>
#include <utility>

#include "raft/sim/input_group.h"
#include "raft/why/safety/present_leader.h"
#include "raft/why/what_if/remedies.h"

namespace why::inline abi {
namespace {

using FindingKind = Finding::Kind;

// The maximum number of faults to omit in turn, newest first.
constexpr std::size_t kMaxFaults = 6;

// Returns whether a newly elected leader has already stepped down, or a later term has begun.
bool is_leadership_over(const sim::World& world, NodeId leader) {
    return !is_true(Leads{leader}, world) || is_applicable(HasSteppedDown{leader}, world);
}

} // namespace

WhatIf::WhatIf(const history::Run& run, history::BranchTime position, const Claim& claim, const Answer& answer)
    : position_(position), claim_(claim), reached_by_itself_(answer.reached) {
    const history::WorldAt present(run, position);
    const sim::World& world = *present;
    if (world.config.time_mode == sim::TimeMode::Manual) return; // in manual mode nothing happens by itself
    if (answer.reached && *answer.reached <= position.at + kMinImprovement) return; // nothing can be much faster
    goal_ = Goal::of(claim, world);
    if (!goal_) return;
    original_inputs_ = run.inputs(position.branch).until(position.at).to_vector();
    const bool can_change_past = goal_->exists_in_other_branches();
    // An input applied now may still win the vote.
    if (!can_change_past && !std::holds_alternative<VotesFor>(claim)) return;
    // Alternative runs commit different entries, so "up to date" has no time limit that holds in all of them.
    searches_planned_ = answer.reached || std::holds_alternative<IsUpToDate>(claim);
    for (const std::vector<sim::Input>& inputs : remedies_for(answer.statements, world))
        to_try_.push_back(applied_now(inputs));
    struct GroupRange {
        std::size_t first;
        std::size_t size;
    };
    std::vector<GroupRange> faults;
    sim::for_each_input_group(sim::InputSequence(original_inputs_), 0, [&](std::size_t first, std::size_t size) {
        const auto begin = original_inputs_.begin() + static_cast<std::ptrdiff_t>(first);
        const auto end = begin + static_cast<std::ptrdiff_t>(size);
        const bool is_all_faults =
            std::all_of(begin, end, [](const sim::TimedInput& timed) { return is_fault(timed.input); });
        if (is_all_faults && can_change_past) faults.push_back({first, size});
    });
    if (faults.size() > kMaxFaults) faults.erase(faults.begin(), faults.end() - kMaxFaults);
    for (auto fault = faults.rbegin(); fault != faults.rend(); ++fault) {
        std::vector<sim::Input> inputs;
        for (std::size_t i = fault->first; i < fault->first + fault->size; ++i)
            inputs.push_back(original_inputs_[i].input);
        to_try_.push_back({.kind = FindingKind::Without,
                           .inputs = std::move(inputs),
                           .inputs_at = original_inputs_[fault->first].at,
                           .variation = make_variation(original_inputs_, fault->first, fault->size, {}, 0)});
    }
    std::ranges::reverse(to_try_);
}

Finding WhatIf::applied_now(const std::vector<sim::Input>& inputs) const {
    return {.kind = FindingKind::Now,
            .inputs = inputs,
            .inputs_at = position_.at,
            .variation = make_variation(original_inputs_, 0, 0, inputs, position_.at)};
}

std::optional<sim::Time> WhatIf::Search::next() const {
    const auto [from, to] = std::minmax(helps_at, fails_at);
    sim::Time middle = (from + (to - from) / 2) / kTrialStep * kTrialStep;
    if (middle <= from) middle += kTrialStep;
    return middle < to ? std::optional(middle) : std::nullopt;
}

Finding WhatIf::variant(const Search& search, sim::Time at) const {
    return {.kind = search.kind,
            .inputs = search.inputs,
            .inputs_at = at,
            .variation = make_variation(original_inputs_, search.first, search.size, search.inputs, at)};
}

// If omitting a fault helps but a remedy applied now comes too late, searches for the times at which the remedy still
// helps and at which the fault does no harm.
void WhatIf::plan_searches(const history::Run& run) {
    searches_planned_ = true;
    const auto reached = [](const Finding& finding) { return finding.reached.has_value(); };
    const auto culprit = std::ranges::find_if(
        results_, [&](const Finding& finding) { return finding.kind == FindingKind::Without && reached(finding); });
    if (culprit == results_.end()) return;
    const auto too_late = std::ranges::find_if(
        results_, [&](const Finding& finding) { return finding.kind == FindingKind::Now && !reached(finding); });
    const sim::Time after = (culprit->inputs_at / kTrialStep + 1) * kTrialStep;
    if (after >= position_.at) return;
    if (too_late != results_.end()) {
        searches_.push_back(
            {.kind = FindingKind::InTime, .inputs = too_late->inputs, .helps_at = after, .fails_at = position_.at});
    }
    const auto first = std::ranges::find(original_inputs_, culprit->inputs_at, &sim::TimedInput::at);
    const auto fault_begin =
        std::search(first, original_inputs_.end(), culprit->inputs.begin(), culprit->inputs.end(),
                    [](const sim::TimedInput& timed, const sim::Input& input) { return timed.input == input; });
    // Moved past a repair, it would be a different fault: one that is never repaired.
    const auto repair = std::find_if(fault_begin, original_inputs_.end(),
                                     [](const sim::TimedInput& timed) { return is_repair(timed.input); });
    const sim::Time latest = repair == original_inputs_.end() ? position_.at : repair->at - kTrialStep;
    if (latest < after) return;
    std::vector<sim::Input> inputs; // At another time a different node may be leader, or none.
    for (const sim::Input& input : culprit->inputs)
        inputs.push_back(resolved_input(run.history(position_.branch), {culprit->inputs_at, input}));
    searches_.push_back({.kind = FindingKind::Later,
                         .inputs = std::move(inputs),
                         .first = static_cast<std::size_t>(fault_begin - original_inputs_.begin()),
                         .size = culprit->inputs.size(),
                         .helps_at = latest,
                         .fails_at = culprit->inputs_at});
}

// Chooses what to try next: the single trials first, then the binary searches. A search first checks that the inputs
// help at the most promising time.
void WhatIf::plan_next(const history::Run& run) {
    if (!working_remedy_ && searches_.empty() && findings().size() == kMaxFindings) return;
    if (!to_try_.empty()) {
        current_ = std::move(to_try_.back());
        to_try_.pop_back();
        return;
    }
    if (!searches_planned_) plan_searches(run);
    while (!searches_.empty()) {
        Search& search = searches_.front();
        if (const auto next = search.best ? search.next() : search.helps_at) {
            current_ = variant(search, *next);
            return;
        }
        results_.push_back(std::move(*search.best));
        searches_.clear(); // together with the omitted fault, there are enough findings
    }
}

// A successful remedy with several inputs is retried without each of them, because the reader assumes that every listed
// input is needed.
void WhatIf::add_remedy_result(Finding result) {
    if (working_remedy_) {
        const bool helps = result.reached && (!reached_by_itself_ || *result.reached <= *working_remedy_->reached);
        if (helps) working_remedy_ = std::move(result);
        if (!helps) ++needed_inputs_;
    } else if (result.reached) {
        working_remedy_ = std::move(result);
        needed_inputs_ = 0;
    } else {
        return results_.push_back(std::move(result));
    }
    if (working_remedy_->inputs.size() > 1 && needed_inputs_ < working_remedy_->inputs.size()) {
        std::vector<sim::Input> fewer = working_remedy_->inputs;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(needed_inputs_));
        return to_try_.push_back(applied_now(fewer));
    }
    // The remaining remedies are less specific.
    std::erase_if(to_try_, [](const Finding& finding) { return finding.kind == FindingKind::Now; });
    results_.push_back(std::move(*working_remedy_));
    working_remedy_.reset();
}

void WhatIf::add_result(Finding result) {
    if (result.kind == FindingKind::Now) return add_remedy_result(std::move(result));
    if (result.kind != FindingKind::InTime && result.kind != FindingKind::Later) {
        results_.push_back(std::move(result));
        return;
    }
    Search& search = searches_.front();
    if (result.reached) {
        search.helps_at = result.inputs_at;
        search.best = std::move(result);
    } else if (!search.best) {
        searches_.erase(searches_.begin()); // it does not help even at the most promising time
    } else {
        search.fails_at = result.inputs_at;
    }
}

std::vector<Finding> WhatIf::findings() const {
    std::vector<Finding> found;
    std::ranges::copy_if(results_, std::back_inserter(found),
                         [](const Finding& result) { return result.reached.has_value(); });
    std::ranges::stable_sort(found, {}, &Finding::kind);
    found.resize(std::min(found.size(), kMaxFindings));
    return found;
}

bool WhatIf::advance(const history::Run& run, std::uint64_t events) {
    if (!goal_) return true;
    if (!current_) {
        plan_next(run);
        if (!current_) return true;
    }
    if (trial_ == nullptr) {
        const sim::Time latest =
            reached_by_itself_ ? *reached_by_itself_ - kMinImprovement - 1 : position_.at + kTrialDuration;
        trial_ = std::make_unique<Trial>(run, position_.branch, current_->variation, *goal_, position_.at, latest);
    }
    if (!trial_->advance(events)) return false;
    const auto* leads = std::get_if<Leads>(&claim_);
    const bool is_deposed = leads != nullptr && is_leadership_over(trial_->world(), leads->node);
    if (!is_deposed) current_->reached = trial_->at();
    current_->leader = newest_leader(trial_->world()).value_or(raft::kNobody);
    current_->by_now = trial_->at() == position_.at && !goal_->is_permanent();
    trial_.reset();
    add_result(std::move(*std::exchange(current_, std::nullopt)));
    return false;
}

} // namespace why::inline abi
