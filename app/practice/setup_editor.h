// Logs that the user types, and the answers to the questions that exams ask about them.
#pragma once

#include <optional>
#include <string>

#include "app/practice/assumed_cluster.h"
#include "raft/practice/possibility.h"
#include "render/catalog.h"
#include "render/term_table.h"

namespace app {

struct TypedEntry {
    raft::NodeId node = 0;
    raft::Index index = 0;
};

// The runs that answer the questions: how the logs came about, how an entry is lost, and how a log is repaired.
enum class LogsRun : std::uint8_t { Origin, Loss, Repair };

class SetupEditor {
  public:
    SetupEditor();

    const std::string& text() const { return text_; }
    // While the text is invalid, the other functions describe the last valid text.
    const std::optional<practice::LogsProblem>& problem() const { return problem_; }
    const practice::TypedLogs& typed() const { return typed_; }
    // These two include the nodes that are only assumed.
    const practice::Logs& logs() const { return cluster_.logs; }
    const practice::Labels& labels() const { return cluster_.labels; }
    const render::TermTable& table() const { return table_; } // with the answers

    const practice::Possibility& possibility() const { return possibility_; }
    const practice::Caveats& caveats() const { return caveats_; }
    // True while a longer search is still to come.
    bool is_pending() const { return seconds_until_search_.has_value(); }
    // Returns whether a cluster can start with these logs. If not, there is neither a loss nor a repair.
    bool can_start() const { return can_start_; }

    // The selected entry. Its index is 0 if all logs are empty.
    const TypedEntry& entry() const { return entry_; }
    const std::optional<practice::PlayedRun>& loss() const { return loss_; } // of that entry
    const RepairNodes& repair_nodes() const { return repair_nodes_; }
    const std::optional<practice::Repair>& repair() const { return repair_; }
    // Returns nullptr if there is no such run.
    const practice::PlayedRun* run(LogsRun which) const;

    void edit(std::string text);
    // Sets the size of the cluster that two logs are part of, from 2 to raft::kMaxNodes.
    void set_cluster_size(std::size_t nodes);
    void select(const TypedEntry& entry);
    void select(const RepairNodes& nodes);
    void tick(double seconds);

  private:
    void answer();
    void search(std::size_t effort);
    void select_defaults();
    void answer_about_selection();

    std::string text_;
    std::optional<practice::LogsProblem> problem_;
    practice::TypedLogs typed_;
    std::optional<std::size_t> cluster_size_; // the user's choice, which lasts while there are two logs
    practice::TypedLogs cluster_;
    render::TermTable table_;
    practice::Possibility possibility_;
    practice::Caveats caveats_;
    std::optional<double> seconds_until_search_;
    bool can_start_ = false;
    TypedEntry entry_;
    std::optional<practice::PlayedRun> loss_;
    RepairNodes repair_nodes_;
    std::optional<practice::Repair> repair_;
};

// Returns the answer with which the run ends. Requires that the editor has that run.
std::string ending_of_run(const SetupEditor& editor, LogsRun which, const render::Catalog& catalog);

} // namespace app
