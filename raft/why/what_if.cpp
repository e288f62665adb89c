#include "raft/why/what_if.h"

#include "raft/history/replay.h"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "raft/sim/act.h"
#include "raft/why/acts.h"
#include "raft/why/present_leader.h"
#include "raft/why/remedies.h"

namespace why {
namespace {

using Kind = Finding::Kind;

// At most so many faults are left out in turn, the newest first.
constexpr std::size_t kMostActs = 6;

// Has the node, which has just come to lead, stepped down again, or is another term under way?
bool is_over(const sim::World& world, NodeId leader) {
    return !is_true(Leads{leader}, world) || makes_sense(HasSteppedDown{leader}, world);
}

} // namespace

WhatIf::WhatIf(const sim::Run& run, sim::Place place, const Claim& claim) : place_(place), claim_(claim) {
    const sim::World world = sim::replay(run, place).world();
    if (world.config.pace == sim::Pace::ByHand) return; // in manual mode nothing happens by itself
    leader_ = newest_leader(world);
    goal_ = Goal::of(claim, world);
    if (!goal_) return;
    line_ = run.line(place.branch).until(place.at).to_vector();
    to_try_.push_back({.kind = Kind::ByItself, .variation = {.keep = line_.size()}});
    const bool has_other_pasts = goal_->exists_in_other_futures();
    if (!has_other_pasts && !std::holds_alternative<VotesFor>(claim)) return; // what is done now may still bring a vote
    // Other futures have other committed entries, so "up to date" has no time limit that holds in all of them.
    searches_planned_ = std::holds_alternative<IsUpToDate>(claim);
    for (const std::vector<sim::Input>& act : remedies_for(conditions_of(claim, world), world))
        to_try_.push_back(done_now(act));
    struct Place {
        std::size_t first;
        std::size_t size;
    };
    std::vector<Place> faults;
    sim::each_action(sim::Line(line_), 0, [&](std::size_t first, std::size_t size) {
        const auto begin = line_.begin() + static_cast<std::ptrdiff_t>(first);
        const auto end = begin + static_cast<std::ptrdiff_t>(size);
        const bool harms = std::all_of(begin, end, [](const sim::TimedInput& one) { return is_fault(one.input); });
        if (harms && has_other_pasts) faults.push_back({first, size});
    });
    if (faults.size() > kMostActs) faults.erase(faults.begin(), faults.end() - kMostActs);
    for (auto fault = faults.rbegin(); fault != faults.rend(); ++fault) {
        std::vector<sim::Input> act;
        for (std::size_t i = fault->first; i < fault->first + fault->size; ++i)
            act.push_back(line_[i].input);
        to_try_.push_back({.kind = Kind::Without,
                           .act = std::move(act),
                           .act_at = line_[fault->first].at,
                           .variation = changed(line_, fault->first, fault->size, {}, 0)});
    }
    std::ranges::reverse(to_try_);
}

Finding WhatIf::done_now(const std::vector<sim::Input>& act) const {
    return {.kind = Kind::Now, .act = act, .act_at = place_.at, .variation = changed(line_, 0, 0, act, place_.at)};
}

std::optional<sim::Time> WhatIf::Search::next() const {
    const auto [from, to] = std::minmax(helps, fails);
    sim::Time middle = (from + (to - from) / 2) / kTrialStep * kTrialStep;
    if (middle <= from) middle += kTrialStep;
    return middle < to ? std::optional(middle) : std::nullopt;
}

Finding WhatIf::variant(const Search& search, sim::Time at) const {
    return {.kind = search.kind,
            .act = search.act,
            .act_at = at,
            .variation = changed(line_, search.first, search.size, search.act, at)};
}

// If an act helps when a fault is left out, but comes too late now, searches for times at which both help.
void WhatIf::plan_searches(const sim::Run& run) {
    searches_planned_ = true;
    const auto reached = [](const Finding& one) { return one.reached.has_value(); };
    if (std::ranges::any_of(found_, [&](const Finding& one) { return one.kind == Kind::ByItself && reached(one); }))
        return;
    const auto guilty =
        std::ranges::find_if(found_, [&](const Finding& one) { return one.kind == Kind::Without && reached(one); });
    if (guilty == found_.end()) return;
    const auto too_late =
        std::ranges::find_if(found_, [&](const Finding& one) { return one.kind == Kind::Now && !reached(one); });
    const sim::Time after = (guilty->act_at / kTrialStep + 1) * kTrialStep;
    if (after >= place_.at) return;
    if (too_late != found_.end()) {
        searches_.push_back({.kind = Kind::InTime, .act = too_late->act, .helps = after, .fails = place_.at});
    }
    const auto first = std::ranges::find(line_, guilty->act_at, &sim::TimedInput::at);
    const auto same =
        std::search(first, line_.end(), guilty->act.begin(), guilty->act.end(),
                    [](const sim::TimedInput& timed, const sim::Input& input) { return timed.input == input; });
    // Behind a repair it would be another fault: one that lasts.
    const auto repair =
        std::find_if(same, line_.end(), [](const sim::TimedInput& one) { return is_repair(one.input); });
    const sim::Time latest = repair == line_.end() ? place_.at : repair->at - kTrialStep;
    if (latest < after) return;
    std::vector<sim::Input> act; // at another time another node may lead, or none
    for (const sim::Input& input : guilty->act)
        act.push_back(as_taken(run.history(place_.branch), {guilty->act_at, input}));
    searches_.push_back({.kind = Kind::Later,
                         .act = std::move(act),
                         .first = static_cast<std::size_t>(same - line_.begin()),
                         .size = guilty->act.size(),
                         .helps = latest,
                         .fails = guilty->act_at});
}

// Chooses what to try next: the single futures first, then the binary searches. A search first checks
// that the act helps at the most promising time.
void WhatIf::plan_next(const sim::Run& run) {
    if (!to_try_.empty()) {
        trying_ = std::move(to_try_.back());
        to_try_.pop_back();
        return;
    }
    if (!searches_planned_) plan_searches(run);
    while (!searches_.empty()) {
        Search& search = searches_.back();
        if (const auto next = search.best ? search.next() : search.helps) {
            trying_ = variant(search, *next);
            return;
        }
        search.best->edge = std::abs(search.fails - search.helps) == kTrialStep;
        found_.push_back(std::move(*search.best));
        searches_.pop_back();
    }
}

// A remedy of several inputs that helps is tried without each of them: a reader takes all that is named to be needed.
void WhatIf::take_remedy(Finding tried) {
    if (whole_) {
        const bool helps = tried.reached && (!outlook_->reached || *tried.reached <= *whole_->reached);
        if (helps) whole_ = std::move(tried);
        if (!helps) ++needed_;
    } else if (tried.reached) {
        whole_ = std::move(tried);
        needed_ = 0;
    } else {
        return found_.push_back(std::move(tried));
    }
    if (whole_->act.size() > 1 && needed_ < whole_->act.size()) {
        std::vector<sim::Input> fewer = whole_->act;
        fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(needed_));
        return to_try_.push_back(done_now(fewer));
    }
    const auto is_same = [&](const Finding& one) { return one.kind == Kind::Now && one.act == whole_->act; };
    std::erase_if(to_try_, is_same);
    if (std::ranges::none_of(found_, is_same)) found_.push_back(std::move(*whole_));
    whole_.reset();
}

void WhatIf::take(Finding tried) {
    if (tried.kind == Kind::Now) return take_remedy(std::move(tried));
    if (tried.kind != Kind::InTime && tried.kind != Kind::Later) {
        found_.push_back(std::move(tried));
        return;
    }
    Search& search = searches_.back();
    if (tried.reached) {
        search.helps = tried.act_at;
        search.best = std::move(tried);
    } else if (!search.best) {
        searches_.pop_back(); // it does not help even at the most promising time
    } else {
        search.fails = tried.act_at;
    }
}

bool WhatIf::look(const sim::Run& run, std::uint64_t events) {
    if (!goal_) return true;
    if (!trying_) {
        plan_next(run);
        if (!trying_) return true;
    }
    if (trial_ == nullptr) {
        trial_ = std::make_unique<Trial>(run, place_.branch, trying_->variation, *goal_, place_.at, place_.at + kTried);
    }
    if (!trial_->look(events)) return false;
    trying_->reached = trial_->at();
    trying_->gone = !trial_->at() && goal_->is_gone(trial_->world());
    const auto* leads = std::get_if<Leads>(&claim_);
    trying_->over = trial_->at() && leads != nullptr && is_over(trial_->world(), leads->node);
    const auto leader = newest_leader(trial_->world());
    if (trial_->at() && std::holds_alternative<HasLeadersLog>(claim_) && leader != leader_) trying_->leader = *leader;
    trying_->by_now = trial_->at() == place_.at && !goal_->stays();
    if (trying_->kind == Kind::ByItself) {
        outlook_ = outlook_after(*trial_, claim_, sim::replay(run, place_).world());
    }
    trial_.reset();
    take(std::move(*std::exchange(trying_, std::nullopt)));
    return false;
}

} // namespace why
