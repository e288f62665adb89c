// Panel data about branches: their names, and the comparison of two of them.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/panel_data/violation_cache.h"
#include "app/play/session/session.h"
#include "app/play/text/comparison_text.h"
#include "raft/history/run.h"
#include "render/scene/catalog.h"

namespace app {

// A branch with its name for lists and pictures. By default, a branch is named after the action that distinguishes it
// from its parent, and the time of that action.
struct NamedBranch {
    history::BranchId branch = 0;
    std::string name;
};

// Returns the branches that differ from their parents, newest first, except the current one. If `in_lesson`, the root
// branch belongs to the lesson and is left out.
std::vector<NamedBranch> other_branches(const Session& session, bool in_lesson, const render::Catalog& catalog);

// Returns the branch to compare with if the user names none: the current branch's parent, or else the newest branch.
// Returns nullopt if there is no other.
std::optional<history::BranchId> default_comparison_branch(const Session& session);

// Returns the name that the user gave the branch, or else the name of its first action: "Heal at 1.000 s".
std::string branch_name(const history::Run& run, history::BranchId id, const render::Catalog& catalog);
// Returns the name of the branch's first action, even if the user has renamed the branch.
std::string name_by_user_action(const history::Run& run, history::BranchId id, const render::Catalog& catalog);

// Another branch compared with the current one at the same time: where the two diverge, and what differs.
struct Comparison {
    history::BranchId branch = 0; // the other branch
    std::string current_name;
    std::string other_name;
    sim::World world;            // of the other branch, at the current time or as far as it has been simulated
    bool caught_up = false;      // the other branch has been simulated up to the current time
    std::string divergence_text; // when the branches diverge; empty if they have not diverged yet
    std::optional<history::Divergence> divergence;
    std::string current_event; // the first event on each branch that the other lacks
    std::string other_event;
    std::vector<ComparedRow> rows;
    const history::History* history = nullptr; // of the other branch
    bool is_part_of_lesson = false;            // if so, the lesson explains the difference and ends the comparison
    mutable ViolationCache violation = {};     // of the other branch
};

struct ComparisonKey {
    history::Identity current;
    history::Identity other;
    WorldVersion current_world;
    bool caught_up = false;
    std::uint64_t version = 0; // of the session, or the step of a lesson
    std::string language;

    friend bool operator==(const ComparisonKey&, const ComparisonKey&) = default;
};

// Plays the other branch along with the current one, and compares them again only after an event on either.
class ComparisonCache {
  public:
    // `compute` gets the world at `target`, which must be known.
    const Comparison& get(const ComparisonKey& key, const history::Run& run, BranchPosition target,
                          const std::function<Comparison(const sim::World&)>& compute);

    // Increases whenever the comparison is computed.
    std::uint64_t version() const { return comparison_.version(); }

  private:
    std::optional<sim::Cursor> cursor_;
    std::pair<history::Identity, std::uint64_t> cursor_source_; // `other` and `version` of the key
    Cached<std::pair<ComparisonKey, WorldVersion>, Comparison> comparison_;
};

// The `other` branch must have been simulated first; see Session::advance_other_branch.
const Comparison& compare(ComparisonCache& cache, const Session& session, history::BranchId other,
                          const render::Catalog& catalog, std::string_view language);

} // namespace app
