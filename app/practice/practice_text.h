// The texts of practice: logs, questions, and the reasons for their answers. They may contain **bold** words.
#pragma once

#include <string>

#include "app/homework/assignment/assignment.h"
#include "render/scene/catalog.h"

namespace app {

// --- Logs ---

std::string logs_problem_text(const practice::LogsProblem& problem, const render::Catalog& catalog);
// Asks for the role of a doubtful line, where the user can choose it with a button.
std::string doubtful_line_question(const practice::TypedLine& line, const render::Catalog& catalog);
// Says which entries were assumed and which parts of the text were not used. It is empty if there are none.
std::string reading_notes(const practice::TypedLogs& typed, const render::Catalog& catalog);

// What every answer about the logs assumes. Only the first `typed_count` logs were typed, and the others are empty.
// `given` has the current terms as the question gives them.
std::string assumptions_text(const practice::ClusterState& state, const practice::Logs& given, std::size_t typed_count,
                             const render::Catalog& catalog);
// What the answer about safety assumes in addition.
std::string safety_assumption_text(const practice::ClusterState& state, const render::Catalog& catalog);
// A generated question names no leader, and does not ask what is committed.
std::string quiz_assumptions_text(const practice::Logs& logs, const render::Catalog& catalog);

// "Yes", "No" or "Undecided".
std::string_view possibility_verdict(const practice::Possibility& possibility, const render::Catalog& catalog);
std::string possibility_reason(const practice::Possibility& possibility, const practice::Caveats& caveats,
                               const practice::Logs& logs, const render::Catalog& catalog);

// One text for each step of the run.
std::vector<std::string> played_run_texts(const practice::PlayedRun& run, const render::Catalog& catalog);

// These return the last sentence of a run that "Show me" plays. It answers the question.
std::string election_ending(const practice::Logs& logs, const render::Catalog& catalog);
std::string loss_ending(raft::Index index, raft::Term term, const render::Catalog& catalog);
std::string repair_ending(raft::NodeId leader, raft::NodeId follower, raft::Index kept, const render::Catalog& catalog);

std::string electable_text(const practice::Logs& logs, const render::Catalog& catalog);
// Which entries are safe, which will be lost, and how the next one can be. It runs the engine.
std::string safe_text(const practice::ClusterState& state, const practice::Caveats& caveats,
                      const render::Catalog& catalog);
// Says only which entries are safe and which will be lost. `safe` is the result of practice::safe_entries.
std::string safe_entries_text(const practice::Logs& logs, const practice::Terms& safe, const practice::Caveats& caveats,
                              const render::Catalog& catalog);
// "Yes" for an entry that can be lost, with its copies if a majority stores it.
std::string loss_verdict(const practice::Logs& logs, raft::NodeId node, raft::Index index,
                         const render::Catalog& catalog);
// `loss` is the result of practice::run_that_loses.
std::string loss_text(const practice::PlayedRun& loss, const render::Catalog& catalog);
std::string repair_text(const practice::Repair& repair, raft::NodeId follower, const practice::Logs& logs,
                        const render::Catalog& catalog);
// Like repair_text(), but it says why a leader of the state has to win another term for that.
std::string repair_text_in(const practice::ClusterState& state, const practice::Repair& repair, raft::NodeId follower,
                           const render::Catalog& catalog);

// --- Questions ---

std::string exercise_title(const Exercise& exercise, std::string_view language, const render::Catalog& catalog);
// "2 points".
std::string worth_text(int points, const render::Catalog& catalog);

} // namespace app
