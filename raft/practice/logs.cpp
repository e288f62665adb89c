#include "raft/practice/logs.h"

#include <algorithm>
#include <array>
#include <utility>

#include "raft/core/join.h"
#include "raft/sim/disk_check.h"

namespace practice::inline abi {

std::variant<Logs, LogsProblem> parse_logs(std::string_view text) {
    auto typed = read_typed_logs(text);
    if (const auto* problem = std::get_if<LogsProblem>(&typed)) return *problem;
    return std::get<TypedLogs>(std::move(typed)).logs;
}

std::string_view marker_of(LineRole role) {
    switch (role) {
        case LineRole::Log: return "[log]";
        case LineRole::Indexes: return "[indexes]";
        case LineRole::State: return "[state]";
        case LineRole::Remark: break;
    }
    return "[remark]";
}

std::string label_of(NodeId node, const Labels& labels) {
    return node < labels.size() ? labels[node] : std::string(1, raft::name_of(node));
}

std::string write_terms(const Terms& terms) {
    if (terms.empty()) return "-";
    return raft::join(terms, " ", [](Term term) { return std::to_string(term); });
}

std::string write_entries(const Terms& terms, const Commands& commands) {
    if (terms.empty()) return write_terms(terms);
    const auto is_read_back = [](const std::string& entry, const std::string& command) {
        // An entry may be read in another way at the end of a log.
        return std::ranges::all_of(std::array{"", " 1"}, [&](const char* rest) {
            const auto read = read_typed_logs("A: " + entry + rest);
            const auto* typed = std::get_if<TypedLogs>(&read);
            return typed != nullptr && !typed->commands[0].empty() && typed->commands[0][0] == command;
        });
    };
    std::vector<std::string> entries;
    for (std::size_t i = 0; i < terms.size(); ++i) {
        std::string& entry = entries.emplace_back(std::to_string(terms[i]));
        if (i >= commands.size() || commands[i].empty()) continue;
        for (const std::string_view opening : {"(", "(cmd: "}) {
            const std::string written = std::string(opening) + commands[i] + ')';
            if (!is_read_back('1' + written, commands[i])) continue;
            entry += written;
            break;
        }
    }
    return raft::join(entries, " ");
}

std::string write_logs(const Logs& logs) {
    std::string text = raft::join(logs, "\n", [](const LogRow& row) {
        std::string line = write_terms(row.terms);
        if (row.current_term) line += " @" + std::to_string(*row.current_term);
        if (row.is_down) line += " (down)";
        return line;
    });
    // Without any label, a row could be taken for the indexes or a total, or the first column for the nodes' numbers.
    if (logs.size() == 1) return text;
    const auto read = parse_logs(text);
    const auto* problem = std::get_if<LogsProblem>(&read);
    if (problem != nullptr && problem->kind == LogsProblem::Kind::TwoReadings) return write_labelled_logs(logs, {});
    return text;
}

std::string write_labelled_logs(const Logs& logs, const Labels& labels) {
    std::vector<std::string> lines(logs.size());
    for (NodeId node = 0; node < logs.size(); ++node)
        lines[node] = label_of(node, labels) + ": " + write_logs({logs[node]});
    std::string text = raft::join(lines, "\n");
    const auto read = parse_logs(text);
    const bool is_read_back = std::holds_alternative<Logs>(read) && std::get<Logs>(read) == logs;
    if (is_read_back || labels.empty()) return text;
    // These labels would change how the text is read, so the default letters replace them.
    return write_labelled_logs(logs, {});
}

Terms terms_of(const raft::Log& log) {
    Terms terms;
    for (const raft::Entry& entry : log.entries())
        terms.push_back(entry.term);
    return terms;
}

raft::Log log_of(const Terms& terms) {
    raft::Log log;
    for (const Term term : terms)
        log.append(raft::entry_of_term(term));
    return log;
}

Index common_prefix_length(const Terms& a, const Terms& b) {
    return static_cast<Index>(std::ranges::mismatch(a, b).in1 - a.begin());
}

Term highest_term(const Logs& logs) {
    Term highest = 0;
    for (const LogRow& row : logs) {
        highest = std::max(highest, row.current_term.value_or(0));
        for (const Term term : row.terms)
            highest = std::max(highest, term);
    }
    return highest;
}

sim::Config cluster_with(const Logs& logs) {
    sim::Config config;
    config.options.nodes = static_cast<std::uint8_t>(logs.size());
    for (const LogRow& row : logs) {
        config.disks.push_back(
            {.current_term = row.current_term.value_or(highest_term(logs)), .log = log_of(row.terms)});
    }
    sim::complete_votes(config, {});
    return config;
}

bool gets_vote(const Terms& candidate, const Terms& voter) {
    return last_position(candidate) >= last_position(voter);
}

bool can_reach(const Logs& logs, NodeId from, NodeId to) {
    return !logs[from].is_down && !logs[to].is_down && !logs[from].cut_off_from.contains(to);
}

raft::NodeSet voters_of(const Logs& logs, NodeId candidate) {
    raft::NodeSet voters;
    for (NodeId voter = 0; voter < logs.size(); ++voter) {
        if (can_reach(logs, candidate, voter) && gets_vote(logs[candidate].terms, logs[voter].terms))
            voters.insert(voter);
    }
    return voters;
}

bool is_majority(const Logs& logs, raft::NodeSet nodes) {
    return nodes.size() >= raft::majority_of(static_cast<int>(logs.size()));
}

raft::NodeSet electable_nodes(const Logs& logs) {
    raft::NodeSet nodes;
    for (NodeId node = 0; node < logs.size(); ++node) {
        if (is_majority(logs, voters_of(logs, node))) nodes.insert(node);
    }
    return nodes;
}

} // namespace practice::inline abi
