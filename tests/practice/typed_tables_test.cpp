// Random logs, written in each notation and surrounded by what real tables have, are read rightly or refused.
#include <gmock/gmock.h>

#include <iostream>
#include <set>

#include "raft/core/join.h"
#include "raft/practice/logs.h"
#include "raft/sim/random.h"
#include "tests/sweep.h"

namespace practice {
namespace {

using Cells = std::vector<std::string>;

enum class Layout : std::uint8_t { Colons, Spaces, Csv, Semicolons, Tabs, Markdown, Latex };
enum class Naming : std::uint8_t { None, Numbered, Letters, ListItems, Servers, Chinese, FirstNames, Roles, Mixed };
enum class Notation : std::uint8_t {
    Terms,
    Prefixed,
    Indexed,
    Arrows,
    Parentheses,
    Pairs,
    List,
    Structs,
    GoPrint,
    GoFields
};

enum class StateLine : std::uint8_t { Unused, CommitIndex, CurrentTerm, Leader, Down };

struct WrittenTable {
    std::string clean;           // only the logs, and the indexes if nothing else gives them
    std::string text;            // with all that surrounds them
    std::vector<LineRole> roles; // by line of `text`
    TypedLogs meaning;           // of `clean`; its labels and ignored parts are not set
    TypedLogs meaning_with_state;
};

class TableWriter {
  public:
    explicit TableWriter(std::uint64_t seed) : random_(seed) {
        layout_ = one_in(3) ? Layout::Colons : static_cast<Layout>(below(7));
        naming_ = one_in(4) ? Naming::Numbered : static_cast<Naming>(below(9));
        // The later notations have commas or brackets around the log, so they do not stand in columns.
        notation_ = one_in(2) ? Notation::Terms : static_cast<Notation>(below(has_columns() ? 5 : 10));
        const bool has_dummy = notation_ == Notation::GoPrint || notation_ == Notation::GoFields;
        first_index_ = !has_dummy && one_in(6) ? 2 + below(300) : 1;
        first_name_ = below(5);
        make_logs();
    }

    WrittenTable write() {
        for (std::size_t titles = below(3); titles > 0; --titles)
            add_title();
        if (one_in(8)) add_state();
        if (first_index_ > 1 && notation_ != Notation::Structs) {
            add_header(pick({"index", "索引"}), /*is_needed=*/true);
        } else if (first_index_ == 1 && one_in(2)) {
            add_header(pick({"", "index", "Log index", "Server", "Node", "#", "Nr.", "节点", "日志索引", "Knoten"}),
                       false);
        }
        for (NodeId node = 0; node < names_.size(); ++node)
            add_log(node);
        if (one_in(3)) add_total();
        for (std::size_t lines = below(3); lines > 0; --lines)
            add_state();
        if (one_in(3)) add_question();
        return table_;
    }

  private:
    std::size_t below(std::size_t count) { return static_cast<std::size_t>(random_.next() % count); }
    bool one_in(std::size_t count) { return below(count) == 0; }
    std::string pick(std::initializer_list<const char*> texts) { return texts.begin()[below(texts.size())]; }
    bool has_columns() const { return layout_ != Layout::Colons && layout_ != Layout::Spaces; }
    bool has_free_names() const { return naming_ == Naming::FirstNames || naming_ == Naming::Mixed; }
    bool names_nodes() const { return naming_ != Naming::None && naming_ != Naming::Roles; }

    std::string name_of(NodeId node) const {
        const std::string number = std::to_string(node + 1);
        switch (naming_) {
            case Naming::None: break;
            case Naming::Numbered: return 'S' + number;
            case Naming::Letters: return std::string(1, static_cast<char>('A' + node));
            case Naming::ListItems: return {'(', static_cast<char>('a' + node), ')'};
            case Naming::Servers: return "Server " + number;
            case Naming::Chinese: return "节点" + number;
            case Naming::FirstNames: return std::array{"Ada", "Boris", "Chen", "Dana", "Emil"}[node];
            case Naming::Roles: return node == 0 ? "leader" : "follower";
            case Naming::Mixed:
                return std::array{"us-east-1", "tokyo", "us-east-2", "db01", "laptop"}[(node + first_name_) % 5];
        }
        return {};
    }

    std::string command_of(std::size_t position, Term term) const {
        const std::string value = std::to_string(100 * term + 7 * position + 100);
        if (notation_ == Notation::GoPrint || notation_ == Notation::GoFields) return value;
        const std::string variable(1, "xyz"[position % 3]);
        if (notation_ == Notation::Arrows) return variable + "←" + std::to_string(term + position);
        return notation_ == Notation::Parentheses ? variable + '=' + value : "";
    }

    // Most logs share a beginning with the first. A few have a term that decreases, as in an exercise.
    void make_logs() {
        TypedLogs& typed = table_.meaning;
        typed.assumed_entries = first_index_ - 1;
        const std::size_t count = 2 + below(4);
        for (NodeId node = 0; node < count; ++node) {
            Terms terms = node == 0 ? Terms{1 + below(2)} : shown_[0];
            if (node > 0) terms.resize(one_in(8) ? below(terms.size() + 1) : 1 + below(terms.size()));
            // A single "(1,2)" is a list of two terms.
            if (node == 0 && notation_ == Notation::Pairs) terms.push_back(terms[0]);
            for (std::size_t more = below(node == 0 ? 7 : 3); more > 0; --more)
                terms.push_back(one_in(40) ? 1 : (terms.empty() ? 1 : terms.back()) + below(5) / 2);
            Commands& commands = typed.commands.emplace_back();
            for (std::size_t i = 0; i < terms.size() && !command_of(0, 1).empty(); ++i)
                commands.push_back(command_of(i, terms[i]));
            typed.logs.push_back({Terms(first_index_ - 1, 1)});
            typed.logs.back().terms.insert(typed.logs.back().terms.end(), terms.begin(), terms.end());
            typed.states.push_back({.is_leader = naming_ == Naming::Roles && node == 0});
            width_ = std::max(width_, terms.size());
            shown_.push_back(terms);
            names_.push_back(name_of(node));
        }
        table_.meaning_with_state = typed;
    }

    std::string entry_text(std::size_t position, Term number) const {
        const std::string term = std::to_string(number);
        const std::string index = std::to_string(first_index_ + position);
        const std::string command = command_of(position, number);
        switch (notation_) {
            case Notation::Terms:
            case Notation::List: break;
            case Notation::Prefixed: return 'T' + term;
            case Notation::Indexed: return index + ':' + term;
            case Notation::Arrows: return term + ' ' + command;
            case Notation::Parentheses: return term + '(' + command + ')';
            case Notation::Pairs: return '(' + index + ',' + term + ')';
            case Notation::Structs: return "{Index:" + index + " Term:" + term + '}';
            case Notation::GoPrint: return '{' + term + ' ' + command + '}';
            case Notation::GoFields: return "{Term:" + term + " Command:" + command + '}';
        }
        return term;
    }

    std::string row_text(const std::string& label, Cells cells) const {
        if (!has_columns()) {
            const std::string values = raft::join(cells, " ");
            if (label.empty()) return values;
            return cells.empty() ? label : label + (layout_ == Layout::Colons ? ": " : "  ") + values;
        }
        cells.resize(std::max(cells.size(), width_));
        if (naming_ != Naming::None || !label.empty()) cells.insert(cells.begin(), label);
        switch (layout_) {
            case Layout::Csv: return raft::join(cells, ",");
            case Layout::Semicolons: return raft::join(cells, ";");
            case Layout::Tabs: return raft::join(cells, "\t");
            case Layout::Markdown: return "| " + raft::join(cells, " | ") + " |";
            default: return raft::join(cells, " & ") + " \\\\";
        }
    }

    void add_line(const std::string& line, LineRole role, bool is_needed = false) {
        const char* const line_end = layout_ == Layout::Csv ? "\r\n" : "\n";
        if (is_needed) table_.clean += line + line_end;
        table_.text += line + line_end;
        table_.roles.push_back(role);
        if (!one_in(10)) return;
        table_.text += (one_in(2) ? "" : row_text("", {})) + line_end;
        table_.roles.push_back(LineRole::Remark);
    }

    // A spreadsheet puts a sentence into a cell of its own.
    void add_sentence(const std::string& sentence, LineRole role) {
        add_line(has_columns() && one_in(2) ? row_text(sentence, {}) : sentence, role);
    }

    void add_title() {
        add_sentence(pick({"Raft logs",
                           "Raft",
                           "Figure 7",
                           "Question 2",
                           "Lab 3",
                           "Round 2",
                           "Attempt 2",
                           "Case 1",
                           "Fall 2024",
                           "Leader election",
                           "Log replication with 5 servers",
                           "3 servers, 2 failures",
                           "n = 5",
                           "Homework 4: Raft",
                           "Consider these logs:",
                           "# Logs after the crash",
                           "Part A",
                           "Scenario 2",
                           "CS 244",
                           "2024-05-01",
                           "Logs",
                           "After 2 elections",
                           "各节点的日志",
                           "图 7",
                           "第3题",
                           "习题 2",
                           "共 5 个节点"}),
                     LineRole::Remark);
    }

    void add_question() {
        add_sentence(pick({"Who can be elected?", "a) Which entries are committed?", "Can entry 2 be lost?",
                           "Answer:", "2 points", "Page 3", "Hint: count to 3", "Explain your answer.",
                           "哪些条目已提交？", "谁能在任期 5 当选？"}),
                     LineRole::Remark);
    }

    void add_header(const std::string& heading, bool is_needed) {
        Cells indexes;
        for (std::size_t i = 0, count = std::max<std::size_t>(width_, 3) + below(2); i < count; ++i)
            indexes.push_back(std::to_string(first_index_ + i));
        // Without labels, a table has no column for them. A bare header is then the same text as a further log, which
        // it is taken to be if another log begins like it.
        const auto begins_like_header = [](const Terms& terms) { return common_prefix_length(terms, {1, 2}) == 2; };
        const bool heads_labels = heading == "Server" || heading == "Node" || heading == "节点";
        if (naming_ == Naming::None &&
            (heads_labels || (heading.empty() && std::ranges::any_of(shown_, begins_like_header))))
            return;
        if (has_free_names() && heading == "Knoten" && std::ranges::any_of(shown_, begins_like_header)) return;
        add_line(row_text(heading, indexes), LineRole::Indexes, is_needed);
        if (layout_ == Layout::Markdown) add_line("|---|---|---|", LineRole::Remark);
    }

    void add_log(NodeId node) {
        Cells cells;
        if (notation_ == Notation::GoPrint) cells.emplace_back("{0 <nil>}");
        if (notation_ == Notation::GoFields) cells.emplace_back("{Term:0 Command:<nil>}");
        for (std::size_t i = 0; i < shown_[node].size(); ++i)
            cells.push_back(entry_text(i, shown_[node][i]));
        if (notation_ >= Notation::List)
            cells = {'[' + raft::join(cells, notation_ == Notation::List ? ", " : " ") + ']'};
        if (cells.empty() && (naming_ == Naming::None || one_in(2))) cells = {"-"};
        add_line(row_text(names_[node], cells), LineRole::Log, /*is_needed=*/true);
    }

    // The number of logs that have each index.
    void add_total() {
        Cells counts;
        for (std::size_t i = 0; i < width_; ++i)
            counts.push_back(
                std::to_string(std::ranges::count_if(shown_, [i](const Terms& terms) { return terms.size() > i; })));
        std::string label = pick({"Total", "Copies", "合计", "副本数", "Stored", "Anzahl", ""});
        // "2 2" below two logs without labels is the very text of a third log. Nor is a single log ever totalled.
        const bool is_like_log = label.empty() && naming_ == Naming::None && counts.front() == counts.back();
        if (is_like_log || counts.front() == "1") label = "Sum";
        add_line(row_text(label, counts), LineRole::Remark);
    }

    void add_state() {
        TypedLogs& typed = table_.meaning_with_state;
        const auto node = static_cast<NodeId>(below(names_.size()));
        const std::string name = naming_ == Naming::ListItems ? names_[node].substr(1, 1) : names_[node];
        const auto kind = static_cast<StateLine>(below(5));
        // A second line of one kind could contradict the first, and a leader that is down does not lead.
        const StateLine subject = kind == StateLine::Down ? StateLine::Leader : kind;
        if (kind != StateLine::Unused && !given_state_.insert(subject).second) return;
        Cells values;
        for (std::size_t i = 0; i < names_.size(); ++i)
            values.push_back(std::to_string(below(5) + 1));
        if (kind == StateLine::Unused) {
            add_line(row_text(pick({"nextIndex", "matchIndex", "lastApplied", "next index", "match_index"}), values),
                     LineRole::State);
        } else if (kind == StateLine::CommitIndex) {
            for (std::size_t i = 0; i < values.size(); ++i)
                typed.states[i].commit_index = std::stoull(values[i]);
            add_line(row_text(pick({"commitIndex", "commit index", "commit_index", "提交索引"}), values),
                     LineRole::State);
        } else if (kind == StateLine::CurrentTerm) {
            for (std::size_t i = 0; i < values.size(); ++i)
                typed.logs[i].current_term = std::stoull(values[i]);
            add_line(row_text(pick({"currentTerm", "Current term", "当前任期", "term"}), values), LineRole::State);
        } else if (kind == StateLine::Leader && names_nodes()) {
            typed.states[node].is_leader = true;
            add_sentence(one_in(3) ? "Leader: " + name : name + pick({" is the leader", " 是领导者"}), LineRole::State);
        } else if (names_nodes()) {
            typed.logs[node].is_down = true;
            add_sentence(name + pick({" is down", " has crashed.", " 已宕机"}), LineRole::State);
        }
    }

    sim::Random random_;
    Layout layout_;
    Naming naming_;
    Notation notation_;
    std::size_t first_index_;
    std::size_t first_name_;   // of mixed names
    std::vector<Terms> shown_; // the logs from the first index on
    Cells names_;
    std::size_t width_ = 0;
    std::set<StateLine> given_state_;
    WrittenTable table_;
};

bool means(const TypedLogs& read, const TypedLogs& meant) {
    return read.logs == meant.logs && read.states == meant.states && read.commands == meant.commands &&
           read.assumed_entries == meant.assumed_entries && !read.is_renumbered;
}

// Gives each doubtful line its true role, as the messages ask. Returns the text and whether they offered that role.
std::pair<std::string, bool> settled(const WrittenTable& table) {
    std::string text = table.text;
    bool is_offered = true;
    for (std::size_t step = 0; step < table.roles.size(); ++step) {
        const auto read = read_typed_logs(text);
        const auto* problem = std::get_if<LogsProblem>(&read);
        if (problem == nullptr || !problem->doubtful_line) break;
        const TypedLine& line = *problem->doubtful_line;
        const LineRole role = table.roles[line.number - 1];
        is_offered = is_offered && (line.role == role || line.other_role == role);
        text = with_role(text, line.number, role);
    }
    return {text, is_offered};
}

TEST(RandomTables, are_read_as_they_are_meant_or_refused_until_their_doubts_are_settled) {
    const std::uint64_t count = tests::run_count(800, 20'000);
    std::uint64_t clean_refusals = 0;
    std::uint64_t doubts = 0;
    std::uint64_t other_refusals = 0;
    for (std::uint64_t seed = 1; seed <= count && !HasFailure(); ++seed) {
        const WrittenTable table = TableWriter(seed).write();
        SCOPED_TRACE(table.text);
        const auto clean = read_typed_logs(table.clean);
        if (const auto* typed = std::get_if<TypedLogs>(&clean)) {
            EXPECT_TRUE(means(*typed, table.meaning)) << table.clean;
        } else {
            ++clean_refusals;
        }
        auto read = read_typed_logs(table.text);
        if (const auto* problem = std::get_if<LogsProblem>(&read)) {
            ++(problem->doubtful_line ? doubts : other_refusals);
            if (!problem->doubtful_line) continue;
            const auto [text, is_offered] = settled(table);
            EXPECT_TRUE(is_offered);
            read = read_typed_logs(text);
            if (std::holds_alternative<LogsProblem>(clean) && std::holds_alternative<LogsProblem>(read)) continue;
            ASSERT_TRUE(std::holds_alternative<TypedLogs>(read)) << text;
        }
        EXPECT_TRUE(means(std::get<TypedLogs>(read), table.meaning_with_state));
        if (const auto* typed = std::get_if<TypedLogs>(&clean)) {
            EXPECT_EQ(std::get<TypedLogs>(read).labels, typed->labels);
        }
    }
    std::cout << count << " tables: " << doubts << " doubts, " << other_refusals << " other refusals; "
              << clean_refusals << " refusals of the clean table\n";
    EXPECT_LT(clean_refusals, count / 50);
    EXPECT_LT(other_refusals, count / 50);
    EXPECT_LT(doubts, count * 2 / 5);
}

} // namespace
} // namespace practice
