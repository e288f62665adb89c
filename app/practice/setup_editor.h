// The situation that the user sets up, and the answers to the questions that exams ask about its logs.
#pragma once

#include <optional>
#include <string>

#include "app/practice/assumed_cluster.h"
#include "app/practice/setup_form.h"
#include "raft/practice/commits.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/world.h"
#include "render/scene/catalog.h"

namespace app {

struct TypedEntry {
    raft::NodeId node = 0;
    raft::Index index = 0;

    friend bool operator==(const TypedEntry&, const TypedEntry&) = default;
};

enum class EntryFate : std::uint8_t {
    Safe,
    Open,
    Doomed, // it or an earlier entry conflicts with a safe one
};

// The runs that answer the questions: how the logs came about, how an entry is lost, and how a log is repaired.
enum class LogsRun : std::uint8_t { Origin, Loss, Repair };

class SetupEditor {
  public:
    // `text` is the one from which the nodes of the form were filled in, if any.
    explicit SetupEditor(SetupForm form = SetupForm(), std::string text = {});

    const SetupForm& form() const { return form_; }
    const std::optional<SetupProblem>& problem() const { return problem_; }
    // The text from which the nodes were filled in. It is empty once the user has changed their names or logs.
    const std::string& text() const { return text_; }
    const std::optional<practice::LogsProblem>& text_problem() const { return text_problem_; }
    // Returns whether the text has a problem that choosing the role of a line cannot solve.
    bool needs_typing() const {
        return text_problem_ && (!text_problem_->doubtful_line || text_problem_->doubtful_line->has_several_rows);
    }
    const std::vector<practice::TypedLine>& text_lines() const { return text_lines_; }
    // Says how the text was read, and what was assumed. It is empty if there is nothing to say.
    std::string reading_notes(const render::Catalog& catalog) const;
    // Returns whether all fields and the text are valid. If not, the functions below describe the last valid set-up.
    bool is_readable() const { return !problem_ && !text_problem_; }

    const Setup& setup() const { return setup_; }
    const practice::Logs& logs() const { return setup_.cluster.logs; }
    const practice::ClusterState& state() const { return setup_.state; }
    // The world at the start of the run, but without logs, votes and commit indexes, which may be impossible.
    const sim::World& preview() const { return preview_; }
    const std::optional<sim::DiskProblem>& vote_problem() const { return vote_problem_; }
    // The votes that the user has chosen contradict a leader.
    const std::optional<sim::StateProblem>& leader_problem() const { return leader_problem_; }
    bool can_start() const { return is_readable() && safe_entries_ && !vote_problem_ && !leader_problem_; }

    const practice::Possibility& possibility() const { return possibility_; }
    const practice::Caveats& caveats() const { return caveats_; }
    // True while a longer search is still to come.
    bool is_pending() const { return seconds_until_search_.has_value(); }
    // Returns nullopt if no cluster can start in this state. In that case run() has no run
    // that loses an entry or repairs a log.
    const std::optional<practice::Terms>& safe_entries() const { return safe_entries_; }
    // Returns nullopt if the state is impossible, or while a search is pending.
    const std::optional<practice::CommitBounds>& commit_bounds() const { return commit_bounds_; }
    // Requires safe_entries().
    EntryFate fate_of(const TypedEntry& entry) const;

    // The selected entry. Its index is 0 if all logs are empty.
    const TypedEntry& entry() const { return entry_; }
    const std::optional<practice::PlayedRun>& loss() const { return loss_; } // of that entry
    const RepairNodes& repair_nodes() const { return repair_nodes_; }
    const std::optional<practice::Repair>& repair() const { return repair_; }
    // Returns nullptr if there is no such run.
    const practice::PlayedRun* run(LogsRun which) const;

    void edit(SetupForm form);
    // Emptying the text brings back the nodes that it has replaced.
    void edit(std::string text);
    void select(const TypedEntry& entry);
    void select(const RepairNodes& nodes);
    void tick(double seconds);

  private:
    bool read_text();
    void read_form();
    void check_votes();
    void answer();
    void search(std::size_t effort);
    void select_defaults();
    void answer_about_selection();

    SetupForm form_;
    std::optional<SetupProblem> problem_;
    std::string text_;
    std::optional<practice::LogsProblem> text_problem_;
    std::vector<practice::TypedLine> text_lines_;
    practice::TypedLogs typed_; // from `text_`
    std::optional<SetupForm> form_before_text_;
    Setup setup_;
    sim::World preview_;
    std::optional<sim::DiskProblem> vote_problem_;
    std::optional<sim::StateProblem> leader_problem_;
    practice::Possibility possibility_;
    std::optional<practice::CommitBounds> commit_bounds_;
    practice::Caveats caveats_;
    std::optional<double> seconds_until_search_;
    std::optional<practice::Terms> safe_entries_;
    TypedEntry entry_;
    std::optional<practice::PlayedRun> loss_;
    RepairNodes repair_nodes_;
    std::optional<practice::Repair> repair_;
};

// Returns the answer with which the run ends. Requires that the editor has that run.
std::string ending_of_run(const SetupEditor& editor, LogsRun which, const render::Catalog& catalog);

} // namespace app
