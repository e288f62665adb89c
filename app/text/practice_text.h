// The texts of practice: moves, questions, and the reasons for their answers. They may contain **bold** words.
#pragma once

#include <string>

#include "raft/history/history.h"
#include "raft/practice/assignment.h"
#include "raft/practice/attempt.h"
#include "render/catalog.h"

namespace app {

// --- Challenges ---

// "C gets A’s RequestVote". `attempt` is the state before the move.
std::string move_text(const practice::PlayerMove& move, const practice::Attempt& attempt,
                      const render::Catalog& catalog);

// What the nodes did after this time. Without `gives_reason` it does not reveal which rule a node has broken.
std::string move_effect_text(const history::History& history, sim::Time after, bool gives_reason,
                             const render::Catalog& catalog);

// --- Logs ---

std::string logs_problem_text(const practice::LogsProblem& problem, const render::Catalog& catalog);

// What every answer about the logs assumes.
std::string assumptions_text(const practice::Logs& logs, const render::Catalog& catalog);

// "Yes", "No" or "Undecided".
std::string_view possibility_verdict(const practice::Possibility& possibility, const render::Catalog& catalog);
std::string possibility_reason(const practice::Possibility& possibility, const practice::Caveats& caveats,
                               const practice::Logs& logs, const render::Catalog& catalog);

// One text for each step of the run.
std::vector<std::string> played_run_texts(const practice::PlayedRun& run, const render::Catalog& catalog);

std::string electable_text(const practice::Logs& logs, const render::Catalog& catalog);
// Which entries are safe, which will be lost, and how the next one can be. It runs the engine.
std::string safe_text(const practice::Logs& logs, const practice::Caveats& caveats, const render::Catalog& catalog);
// Returns an empty text if the caveats name no old leader.
std::string old_leader_text(const practice::Logs& logs, const practice::Caveats& caveats,
                            const render::Catalog& catalog);
// "Yes" for an entry that can be lost, with its copies if a majority stores it.
std::string loss_verdict(const practice::Logs& logs, raft::NodeId node, raft::Index index,
                         const render::Catalog& catalog);
// `loss` is the result of practice::run_that_loses.
std::string loss_text(const practice::PlayedRun& loss, const render::Catalog& catalog);
std::string repair_text(const practice::Repair& repair, raft::NodeId follower, const practice::Logs& logs,
                        const render::Catalog& catalog);

// --- Questions ---

std::string exercise_title(const practice::Exercise& exercise, std::string_view language,
                           const render::Catalog& catalog);

// For a question about a message: the state of the node and the message. Otherwise empty.
std::vector<std::string> quiz_facts(const practice::Quiz& quiz, const render::Catalog& catalog);
std::string quiz_question(const practice::Quiz& quiz, const render::Catalog& catalog);
// `choice` is one of the quiz's, or an answer that joins several.
std::string choice_text(const practice::Quiz& quiz, const std::string& choice, const render::Catalog& catalog);
// It may run the engine.
std::string quiz_reason(const practice::Quiz& quiz, const render::Catalog& catalog);

} // namespace app
