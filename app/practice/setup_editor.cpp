#include "app/practice/setup_editor.h"

#include <algorithm>
#include <tuple>
#include <utility>

#include "app/framework/text/languages.h"
#include "app/practice/practice_text.h"
#include "raft/core/join.h"

namespace app {
namespace {

// Each keystroke gets a search of a few milliseconds. The full one waits until the user pauses.
constexpr std::size_t kEffortPerKeystroke = practice::kFullEffort / 30;
constexpr double kPauseSeconds = 0.6;

sim::World preview_of(file::Scenario scenario) {
    for (raft::Disk& disk : scenario.config.disks)
        disk = {.current_term = disk.current_term};
    for (std::size_t node = 0; node < scenario.config.initial_states.size(); ++node) {
        sim::InitialState& state = scenario.config.initial_states[node];
        state = {.is_leader = state.is_leader && scenario.config.disks[node].current_term > 0};
    }
    sim::World world = sim::make_world(scenario.config);
    for (const sim::TimedInput& timed : scenario.inputs)
        sim::apply(world, timed.input);
    return world;
}

} // namespace

SetupEditor::SetupEditor(SetupForm form, std::string text)
    : form_(std::move(form)), text_(std::move(text)), typed_{.assumed_entries = form_.assumed_entries} {
    read_text();
    read_form();
}

std::string SetupEditor::reading_notes(const render::Catalog& catalog) const {
    std::string notes = app::reading_notes(typed_, catalog);
    std::vector<std::string> renamed;
    for (std::size_t node = 0; node < typed_.labels.size(); ++node) {
        const std::string& name = form_.nodes[node].name;
        if (name != typed_.labels[node]) renamed.push_back(name + " = “" + typed_.labels[node] + "”");
    }
    if (!renamed.empty()) {
        append_sentence(notes,
                        catalog.fill("situation.renamed", {{"names", raft::join(renamed, catalog.get("exam.comma"))}}),
                        catalog);
    }
    if (is_leader_and_follower(typed_)) append_sentence(notes, catalog.get("situation.third_node"), catalog);
    return notes;
}

EntryFate SetupEditor::fate_of(const TypedEntry& entry) const {
    const raft::Index common = practice::common_prefix_length(logs()[entry.node].terms, *safe_entries_);
    if (entry.index <= common) return EntryFate::Safe;
    return common < safe_entries_->size() ? EntryFate::Doomed : EntryFate::Open;
}

const practice::PlayedRun* SetupEditor::run(LogsRun which) const {
    if (which == LogsRun::Repair) return repair_ ? &repair_->run : nullptr;
    const std::optional<practice::PlayedRun>& run = which == LogsRun::Loss ? loss_ : possibility_.run;
    return run ? &*run : nullptr;
}

void SetupEditor::edit(SetupForm form) {
    // Trying another term, leader or commit index keeps the text, so that the fields do not move.
    const auto from_text = [](const NodeForm& node) { return std::tie(node.name, node.log); };
    const bool matches_text = form.node_count == form_.node_count && form.assumed_entries == form_.assumed_entries &&
                              std::ranges::equal(form.nodes, form_.nodes, {}, from_text, from_text);
    form_before_text_.reset();
    if (!matches_text) {
        text_.clear();
        text_lines_.clear();
        text_problem_.reset();
        typed_ = {.assumed_entries = form.assumed_entries};
    }
    form_ = std::move(form);
    read_form();
}

void SetupEditor::edit(std::string text) {
    if (text_.empty()) form_before_text_ = form_;
    text_ = std::move(text);
    text_problem_.reset();
    if (text_.empty() && form_before_text_) return edit(*form_before_text_);
    if (!read_text()) return;
    form_.fill_from(typed_);
    form_.node_count = assumed_cluster(typed_, std::nullopt).logs.size();
    read_form();
}

// Returns whether the text has logs.
bool SetupEditor::read_text() {
    text_lines_ = practice::roles_of_lines(text_);
    auto parsed = practice::read_typed_logs(text_);
    if (const auto* problem = std::get_if<practice::LogsProblem>(&parsed)) {
        if (problem->kind != practice::LogsProblem::Kind::NoLog) text_problem_ = *problem;
        return false;
    }
    typed_ = std::get<practice::TypedLogs>(std::move(parsed));
    return true;
}

void SetupEditor::read_form() {
    auto read = read_setup_form(form_);
    const auto* problem = std::get_if<SetupProblem>(&read);
    problem_ = problem == nullptr ? std::nullopt : std::optional(*problem);
    // A stored form may have a problem, but there must be a last valid set-up.
    if (problem_ && !logs().empty()) return;
    if (problem_) read = read_setup_form(SetupForm(form_.base));
    const Setup before = std::exchange(setup_, std::get<Setup>(std::move(read)));
    preview_ = preview_of(setup_.scenario);
    if (state() != before.state || setup_.cluster.commands != before.cluster.commands) answer();
    check_votes();
}

void SetupEditor::check_votes() {
    const sim::Config& config = setup_.scenario.config;
    vote_problem_ = safe_entries_ ? sim::find_problem(config) : std::nullopt;
    leader_problem_ = safe_entries_ ? sim::find_state_problem(config) : std::nullopt;
}

void SetupEditor::answer() {
    search(kEffortPerKeystroke);
    const bool is_decided = possibility_.is_possible().has_value();
    seconds_until_search_ = is_decided ? std::nullopt : std::optional(kPauseSeconds);
    select_defaults();
    answer_about_selection();
}

void SetupEditor::search(std::size_t effort) {
    possibility_ = possibility_with_commands(setup_.cluster, state(), effort);
    caveats_ = caveats_about(state(), possibility_);
    const bool is_searched = possibility_.run || effort == practice::kFullEffort;
    commit_bounds_.reset();
    if (is_searched && !possibility_.obstacle) commit_bounds_ = practice::commit_bounds_of(state(), effort);
    // Impossible logs may be started, to see what Raft makes of them. An impossible leader or commit index may not.
    const bool can_start = can_start_with(setup_.cluster, state()) && !(possibility_.obstacle && state().has_states());
    safe_entries_ = can_start ? std::optional(practice::safe_entries(state())) : std::nullopt;
}

// Selects the unsafe entry with the most copies, and the nodes of the repair.
void SetupEditor::select_defaults() {
    const raft::Index safe_count = safe_entries_ ? safe_entries_->size() : 0;
    const auto best = std::ranges::max_element(logs(), {}, [&](const practice::LogRow& row) {
        const auto shares_first_unsafe_entry = [&](const practice::LogRow& other) {
            return practice::common_prefix_length(row.terms, other.terms) > safe_count;
        };
        const auto copies = std::ranges::count_if(logs(), shares_first_unsafe_entry);
        return std::pair(copies, row.terms.size()); // the length breaks ties
    });
    entry_.node = static_cast<raft::NodeId>(best - logs().begin());
    entry_.index = std::min<raft::Index>(safe_count + 1, logs()[entry_.node].terms.size());
    repair_nodes_ = default_repair_nodes(setup_.cluster, logs().size());
}

void SetupEditor::select(const TypedEntry& entry) {
    if (entry.node >= logs().size()) return;
    entry_ = {entry.node, std::min<raft::Index>(entry.index, logs()[entry.node].terms.size())};
    answer_about_selection();
}

void SetupEditor::select(const RepairNodes& nodes) {
    if (std::max(nodes.leader, nodes.follower) >= logs().size()) return;
    // If the follower is chosen as the leader, the two swap their roles.
    repair_nodes_ = {nodes.leader, nodes.leader == nodes.follower ? repair_nodes_.leader : nodes.follower};
    if (!practice::can_reach(logs(), repair_nodes_.leader, repair_nodes_.follower))
        repair_nodes_ = default_repair_nodes({.logs = logs(), .leader = nodes.leader}, logs().size());
    answer_about_selection();
}

void SetupEditor::answer_about_selection() {
    loss_.reset();
    repair_.reset();
    if (!safe_entries_) return;
    loss_ = practice::run_that_loses(state_after_origin(state(), possibility_), entry_.node, entry_.index);
    repair_ = practice::repair_of(logs_before_repair(state(), repair_nodes_.leader), repair_nodes_.leader,
                                  repair_nodes_.follower, raft::BackUp::Decrement);
}

void SetupEditor::tick(double seconds) {
    if (!seconds_until_search_) return;
    *seconds_until_search_ -= seconds;
    if (*seconds_until_search_ > 0) return;
    seconds_until_search_.reset();
    search(practice::kFullEffort);
    check_votes();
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
