#include "app/practice/quiz_table.h"

#include <algorithm>
#include "app/practice/quiz_text.h"

namespace app {
namespace {

using practice::Quiz;
using render::TermTable;

TermTable::Row node_row(const raft::Node& node, std::string_view note_key) {
    return {.node = node.id,
            .terms = practice::terms_of(node.log),
            .note_key = note_key,
            .is_leader = node.role == raft::Role::Leader,
            .commit_index = node.commit_index,
            .configuration_index = node.configuration_index};
}

// A request names one entry of its sender's log. The entries before it are unknown, and get the term 0.
TermTable::Row request_row(raft::NodeId sender, raft::Index index, raft::Term term, std::string_view label_key) {
    TermTable::Row row{.node = sender,
                       .terms = practice::Terms(static_cast<std::size_t>(index)),
                       .note_key = "quiz.row_message",
                       .message = render::NamedEntry{index, label_key},
                       .compared = index};
    if (index > 0) row.terms.back() = term;
    return row;
}

TermTable::Row request_row(raft::NodeId sender, const raft::AppendEntries& request) {
    TermTable::Row row = request_row(sender, request.prev_log_index, request.prev_log_term, "opened.prev");
    row.is_leader = true;
    for (const raft::Entry& entry : request.entries.entries())
        row.terms.push_back(entry.term);
    return row;
}

// `leader` is the quiz's node, before or after its step. Each follower's row ends at its matchIndex.
TermTable leader_table(const Quiz& quiz, const raft::Node& leader) {
    TermTable table{{node_row(quiz.node, {})}};
    table.rows.front().commit_index = leader.commit_index;
    for (raft::NodeId id = 0; id < leader.options.nodes; ++id) {
        if (id == leader.id || !quiz.node.configuration.contains(id)) continue;
        // A leader that has committed its own removal steps down, and forgets what it has counted.
        raft::Index match = std::max(leader.match_index[id], quiz.node.match_index[id]);
        if (leader.role != raft::Role::Leader && id == quiz.message.from)
            match = *raft::acknowledged_by(quiz.message.body);
        TermTable::Row row{.node = id,
                           .terms = table.rows.front().terms,
                           .match_index = match,
                           .configuration_index = quiz.node.configuration_index};
        row.terms.resize(static_cast<std::size_t>(match));
        table.rows.push_back(std::move(row));
    }
    return table;
}

raft::Index last_index_before_term(const practice::Terms& terms, raft::Term term) {
    return static_cast<raft::Index>(std::ranges::lower_bound(terms, term) - terms.begin());
}

// Highlights the entries that show why the logs cannot occur.
void highlight_obstacle(TermTable& table, const practice::Obstacle& obstacle) {
    using enum practice::Obstacle::Kind;
    const raft::Index last_shared =
        practice::common_prefix_length(table.rows[obstacle.node].terms, table.rows[obstacle.other].terms);
    for (TermTable::Row& row : table.rows) {
        if (obstacle.kind == NoElection) {
            // The candidate and its voters would have compared these entries.
            const bool is_involved = row.node == obstacle.node || obstacle.refusers.contains(row.node);
            if (is_involved) row.highlighted = {last_index_before_term(row.terms, obstacle.term)};
            continue;
        }
        if (row.node != obstacle.node && row.node != obstacle.other) continue;
        if (obstacle.kind == TermsDecrease) {
            row.highlighted = {obstacle.index - 1, obstacle.index};
        } else if (obstacle.kind == LogMatching) {
            row.highlighted = {last_shared + 1, obstacle.index};
        } else if (obstacle.kind == TwoLeaders) {
            // This is the first entry of the term that the two logs do not share.
            row.highlighted = {std::max(last_shared, last_index_before_term(row.terms, obstacle.term)) + 1};
        }
    }
}

// Highlights the entries that the node has compared.
void highlight_reason(TermTable& table, const raft::Judgement& reason) {
    for (TermTable::Row& row : table.rows) {
        if (reason.rule == raft::Rule::VoteOnlyIfUpToDate) row.highlighted = {row.terms.size()};
        if (const auto index = value_of(reason, raft::Fact::PrevIndex)) row.highlighted = {*index};
        const auto entry = value_of(reason, raft::Fact::EntryIndex);
        const bool found_no_conflict = reason.rule == raft::Rule::RemoveConflicts && !reason.held;
        if (entry && !found_no_conflict) row.highlighted = {*entry};
    }
}

} // namespace

render::TermTable table_of(const practice::Logs& logs) {
    render::TermTable table;
    for (raft::NodeId node = 0; node < logs.size(); ++node)
        table.rows.push_back({node, logs[node].terms, logs[node].current_term});
    return table;
}

void add_voters(render::TermTable& table, const practice::Logs& logs) {
    for (render::TermTable::Row& row : table.rows) {
        const raft::NodeSet voters = practice::voters_of(logs, row.node);
        row.voters = practice::is_majority(logs, voters) ? voters : raft::NodeSet();
    }
}

TermTable table_of(const Quiz& quiz) {
    if (!quiz.is_about_message()) return table_of(quiz.logs);
    TermTable table{{node_row(quiz.node, "quiz.row_log")}};
    if (const auto* vote = std::get_if<raft::RequestVote>(&quiz.message.body)) {
        table.rows.push_back(request_row(quiz.message.from, vote->last_log_index, vote->last_log_term, "opened.last"));
        table.rows.front().compared = quiz.node.log.last_index();
    } else if (const auto* request = std::get_if<raft::AppendEntries>(&quiz.message.body)) {
        table.rows.push_back(request_row(quiz.message.from, *request));
        table.rows.front().compared = request->prev_log_index;
    } else if (!quiz.is_about_rejection()) {
        table = leader_table(quiz, quiz.node);
    }
    return table;
}

TermTable answered_table_of(const Quiz& quiz) {
    using enum Quiz::Kind;
    const bool is_about_acknowledgment = quiz.is_about_reply() && !quiz.is_about_rejection();
    TermTable table = is_about_acknowledgment ? leader_table(quiz, quiz.after) : table_of(quiz);
    if (quiz.possibility.obstacle) highlight_obstacle(table, *quiz.possibility.obstacle);
    if (quiz.kind == Electable || quiz.kind == Safe) add_voters(table, quiz.logs);
    if (quiz.kind == Safe) table.safe = practice::safe_entries({quiz.logs});
    if (quiz.kind == Repair) {
        const raft::Index kept =
            practice::common_prefix_length(quiz.logs[quiz.leader].terms, quiz.logs[quiz.follower].terms);
        table.rows[quiz.leader].highlighted = {kept};
        table.rows[quiz.follower].highlighted = {kept};
    }
    if (quiz.is_about_message() && quiz.kind != Read) highlight_reason(table, quiz.decision.judgement);
    if (quiz.retry) table.rows.push_back(request_row(quiz.node.id, *quiz.retry));
    if (std::holds_alternative<raft::AppendEntries>(quiz.message.body))
        table.rows.push_back(node_row(quiz.after, "quiz.row_after"));
    // The node may have stopped before it compared the logs, so only the highlights remain.
    for (TermTable::Row& row : table.rows)
        row.compared = 0;
    return table;
}

std::string question_as_text(const practice::Quiz& quiz, const render::Catalog& catalog) {
    std::string text;
    for (const render::TermTable::Row& row : table_of(quiz).rows) {
        // The row of the message is left out, because the facts below describe it.
        if (!row.message) text += raft::name_of(row.node) + (": " + practice::write_terms(row.terms)) + ". ";
    }
    for (const std::string& fact : quiz_facts(quiz, catalog))
        text += fact + ' ';
    return text + quiz_question(quiz, catalog);
}

} // namespace app
