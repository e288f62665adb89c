#include "app/practice/setup_editor.h"

#include <algorithm>
#include <utility>

#include "app/practice/practice_text.h"
#include "app/practice/quiz_table.h"

namespace app {
namespace {

// Each keystroke gets a search of a few milliseconds. The full one waits until the user pauses.
constexpr std::size_t kEffortPerKeystroke = practice::kFullEffort / 30;
constexpr double kPauseSeconds = 0.6;

} // namespace

SetupEditor::SetupEditor() {
    edit("1 1 2 2 4\n1 1 2 2\n1 1 2\n1 1 3\n1");
}

const practice::PlayedRun* SetupEditor::run(LogsRun which) const {
    if (which == LogsRun::Repair) return repair_ ? &repair_->run : nullptr;
    const std::optional<practice::PlayedRun>& run = which == LogsRun::Loss ? loss_ : possibility_.run;
    return run ? &*run : nullptr;
}

void SetupEditor::edit(std::string text) {
    text_ = std::move(text);
    auto parsed = practice::read_typed_logs(text_);
    const auto* problem = std::get_if<practice::LogsProblem>(&parsed);
    problem_ = problem == nullptr ? std::nullopt : std::optional(*problem);
    if (problem_) return;
    const practice::TypedLogs before = std::exchange(typed_, std::get<practice::TypedLogs>(std::move(parsed)));
    if (!is_leader_and_follower(typed_)) cluster_size_.reset();
    if (typed_.logs != before.logs || typed_.labels != before.labels || typed_.leader != before.leader) answer();
}

void SetupEditor::set_cluster_size(std::size_t nodes) {
    cluster_size_ = nodes;
    answer();
}

void SetupEditor::answer() {
    cluster_ = assumed_cluster(typed_, cluster_size_);
    search(kEffortPerKeystroke);
    const bool is_decided = possibility_.is_possible().has_value();
    seconds_until_search_ = is_decided ? std::nullopt : std::optional(kPauseSeconds);
    can_start_ = can_start_with(cluster_);
    table_ = table_of(logs());
    table_.growable_to = practice::kMaxEntries;
    add_voters(table_, logs());
    if (can_start_) table_.safe = practice::safe_entries(logs());
    select_defaults();
    answer_about_selection();
}

void SetupEditor::search(std::size_t effort) {
    possibility_ = practice::possibility_of(logs(), effort);
    caveats_ = practice::caveats_of(logs(), possibility_);
}

// Selects the unsafe entry with the most copies, and the nodes of the repair.
void SetupEditor::select_defaults() {
    const raft::Index safe_count = table_.safe ? table_.safe->size() : 0;
    const auto best = std::ranges::max_element(logs(), {}, [&](const practice::LogRow& row) {
        const auto shares_first_unsafe_entry = [&](const practice::LogRow& other) {
            return practice::common_prefix_length(row.terms, other.terms) > safe_count;
        };
        const auto copies = std::ranges::count_if(logs(), shares_first_unsafe_entry);
        return std::pair(copies, row.terms.size()); // the length breaks ties
    });
    entry_.node = static_cast<raft::NodeId>(best - logs().begin());
    entry_.index = std::min<raft::Index>(safe_count + 1, logs()[entry_.node].terms.size());
    repair_nodes_ = default_repair_nodes(cluster_, typed_.logs.size());
}

void SetupEditor::select(const TypedEntry& entry) {
    if (entry.node >= typed_.logs.size()) return;
    entry_ = {entry.node, std::min<raft::Index>(entry.index, logs()[entry.node].terms.size())};
    answer_about_selection();
}

void SetupEditor::select(const RepairNodes& nodes) {
    if (std::max(nodes.leader, nodes.follower) >= logs().size()) return;
    // If the follower is chosen as the leader, the two swap their roles.
    repair_nodes_ = {nodes.leader, nodes.leader == nodes.follower ? repair_nodes_.leader : nodes.follower};
    answer_about_selection();
}

void SetupEditor::answer_about_selection() {
    // The loss starts where the run that produces the logs ends. There, the nodes' current terms may be higher than
    // the terms of their entries.
    const practice::Logs& start = possibility_.run ? possibility_.run->logs : logs();
    loss_ = can_start_ && entry_.index > 0 ? practice::run_that_loses(start, entry_.node, entry_.index) : std::nullopt;
    repair_ = can_start_ ? practice::repair_of(logs(), repair_nodes_.leader, repair_nodes_.follower) : std::nullopt;
}

void SetupEditor::tick(double seconds) {
    if (!seconds_until_search_) return;
    *seconds_until_search_ -= seconds;
    if (*seconds_until_search_ > 0) return;
    seconds_until_search_.reset();
    search(practice::kFullEffort);
    answer_about_selection();
}

std::string ending_of_run(const SetupEditor& editor, LogsRun which, const render::Catalog& catalog) {
    if (which == LogsRun::Origin) return std::string(catalog.get("exam.end_origin"));
    if (which == LogsRun::Repair) {
        const RepairNodes& nodes = editor.repair_nodes();
        return repair_ending(nodes.leader, nodes.follower, editor.repair()->kept, catalog);
    }
    const TypedEntry& entry = editor.entry();
    return loss_ending(entry.index, editor.logs()[entry.node].terms[static_cast<std::size_t>(entry.index - 1)],
                       catalog);
}

} // namespace app
