#include "raft/practice/logs.h"

#include <algorithm>
#include <charconv>

#include "raft/file/text/typed_text.h"
#include "raft/sim/disk_check.h"

namespace practice {
namespace {

std::vector<std::string_view> split(std::string_view text, std::string_view separators) {
    std::vector<std::string_view> parts;
    for (std::size_t begin = 0; begin < text.size();) {
        const std::size_t end = std::min(text.find_first_of(separators, begin), text.size());
        if (end > begin) parts.push_back(text.substr(begin, end - begin));
        begin = end + 1;
    }
    return parts;
}

bool is_number(std::string_view word) {
    return !word.empty() && word.find_first_not_of("0123456789") == std::string_view::npos;
}

std::optional<Term> parse_term(std::string_view word, Term min) {
    Term term = 0;
    const bool is_read =
        is_number(word) && std::from_chars(word.data(), word.data() + word.size(), term).ec == std::errc{};
    return is_read && term >= min && term <= kMaxTerm ? std::optional(term) : std::nullopt;
}

std::variant<LogRow, LogsProblem> parse_row(std::string line) {
    line = file::normalize_name(line);
    if (const std::size_t at = line.find('@'); at != std::string::npos) line.replace(at, 1, " term ");
    if (const std::size_t colon = line.find(':'); colon < line.find("term")) line.erase(0, colon + 1);
    // A number is a label only as "1.", "1)" or "(1)", and only before other words.
    const std::size_t label_end = line.find_first_not_of("0123456789", line.starts_with('(') ? 1 : 0);
    if (label_end < line.size() - 1 && (line[label_end] == '.' || line[label_end] == ')')) line.erase(0, label_end + 1);
    const std::vector<std::string_view> words = split(line, " \t,()[]{}:=");
    LogRow row;
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string_view word = words[i];
        const bool is_label = i == 0 && word != "term" && word.front() >= 'a' && word.front() <= 'z';
        if (is_label || word == "-" || word == "empty") continue;
        const bool is_current = word == "term" && i + 1 < words.size();
        // No term has three digits, so these are terms without spaces.
        const std::size_t length = is_number(word) && word.size() > 2 ? 1 : word.size();
        for (std::size_t first = 0; first < word.size(); first += length) {
            const std::string_view digits = is_current ? words[++i] : word.substr(first, length);
            const std::optional<Term> term = parse_term(digits, is_current ? 0 : 1);
            if (!term) return LogsProblem{.kind = LogsProblem::Kind::NotATerm, .word = std::string(digits)};
            is_current ? void(row.current_term = term) : row.terms.push_back(*term);
        }
        if (row.terms.size() > kMaxEntries) return LogsProblem{.kind = LogsProblem::Kind::TooManyEntries};
    }
    return row;
}

} // namespace

std::variant<Logs, LogsProblem> parse_logs(std::string_view text) {
    Logs logs;
    for (const std::string_view line : split(text, "\r\n/|;")) {
        if (file::normalize_name(line).empty()) continue;
        if (logs.size() == raft::kMaxNodes) return LogsProblem{LogsProblem::Kind::TooManyLogs, logs.size() + 1};
        auto row = parse_row(std::string(line));
        if (auto* problem = std::get_if<LogsProblem>(&row))
            return LogsProblem{problem->kind, logs.size() + 1, problem->word};
        logs.push_back(std::get<LogRow>(std::move(row)));
    }
    if (logs.empty()) return LogsProblem{};
    return logs;
}

std::string write_terms(const Terms& terms) {
    std::string text;
    for (const Term term : terms)
        text += (text.empty() ? "" : " ") + std::to_string(term);
    return text.empty() ? "-" : text;
}

std::string write_logs(const Logs& logs) {
    std::string text;
    for (const LogRow& row : logs) {
        text += (text.empty() ? "" : "\n") + write_terms(row.terms);
        if (row.current_term) text += " @" + std::to_string(*row.current_term);
    }
    return text;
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

raft::NodeSet voters_of(const Logs& logs, NodeId candidate) {
    raft::NodeSet voters;
    for (NodeId voter = 0; voter < logs.size(); ++voter) {
        if (gets_vote(logs[candidate].terms, logs[voter].terms)) voters.insert(voter);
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

} // namespace practice
