#include "raft/file/import/dslogs.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/types.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/splitter.h"

namespace file {

// --- Parsing a line ---

namespace {

bool is_digit(char c) {
    return c >= '0' && c <= '9';
}

constexpr std::string_view kWordSeparators = " \t";

std::string_view take_word(std::string_view& text) {
    text.remove_prefix(std::min(text.find_first_not_of(kWordSeparators), text.size()));
    const std::string_view word = text.substr(0, text.find_first_of(kWordSeparators));
    text.remove_prefix(word.size());
    return word;
}

template <class Number>
bool read_number(std::string_view digits, Number& number) {
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return error == std::errc{} && end == digits.data() + digits.size();
}

// Go's log package prefixes each line with the date and time unless the program calls log.SetFlags(0): "2026/03/01
// 14:05:09.123456 008258 VOTE S4 …".
void skip_date(std::string_view& line) {
    for (const char separator : {'/', ':'}) {
        std::string_view rest = line;
        const std::string_view word = take_word(rest);
        const auto is_date_character = [&](char c) { return is_digit(c) || c == separator || c == '.'; };
        const bool is_date = std::ranges::count(word, separator) == 2 && std::ranges::all_of(word, is_date_character);
        if (is_date) line = rest;
    }
}

} // namespace

std::optional<DslogsLine> read_dslogs_line(std::string_view line) {
    DslogsLine parsed;
    skip_date(line);
    const std::string_view time = take_word(line);
    constexpr std::size_t kMinDigits = 6;
    if (time.size() < kMinDigits || !std::ranges::all_of(time, is_digit) || !read_number(time, parsed.time)) return {};
    parsed.topic = take_word(line);
    const auto is_topic_character = [](char c) { return is_digit(c) || (c >= 'A' && c <= 'Z') || c == '_'; };
    if (parsed.topic.size() != 4 || !std::ranges::all_of(parsed.topic, is_topic_character)) return {};
    std::string_view server = take_word(line);
    while (!server.empty() && (server.back() == ':' || server.back() == ',')) // "S1:"
        server.remove_suffix(1);
    if (!server.starts_with('S') || !read_number(server.substr(1), parsed.server)) return {};
    line.remove_prefix(std::min(line.find_first_not_of(kWordSeparators), line.size()));
    parsed.text = line;
    return parsed;
}

// --- Conversion to events ---

namespace {

// The text of a log line in lower case, for searching keywords and numbers.
class LineText {
  public:
    explicit LineText(std::string_view text) : text_(text) {
        std::ranges::transform(text_, text_.begin(),
                               [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
    }

    bool contains(std::string_view part) const { return text_.find(part) != std::string::npos; }
    bool contains_any(std::initializer_list<std::string_view> parts) const {
        return std::ranges::any_of(parts, [this](std::string_view part) { return contains(part); });
    }
    bool starts_with_any(std::initializer_list<std::string_view> parts) const {
        return std::ranges::any_of(parts, [this](std::string_view part) { return text_.starts_with(part); });
    }

    // Returns the number that follows the first of these names that the text has.
    std::optional<std::int64_t> number_after_any(std::initializer_list<std::string_view> names) const {
        for (const std::string_view name : names) {
            if (const auto number = number_after(name)) return number;
        }
        return std::nullopt;
    }

    // Returns the number that follows `name` at the start of a word: "t1", "t:1", "t: 1", "t=1", "vf:-1".
    std::optional<std::int64_t> number_after(std::string_view name) const {
        for (std::size_t at = text_.find(name); at != std::string::npos; at = text_.find(name, at + 1)) {
            const bool at_word_start = at == 0 || !is_word_character(text_[at - 1]);
            std::size_t digits_begin = at + name.size();
            while (digits_begin < text_.size() &&
                   (text_[digits_begin] == ':' || text_[digits_begin] == '=' || text_[digits_begin] == ' '))
                ++digits_begin;
            const std::size_t end =
                text_.find_first_not_of("0123456789", digits_begin + (text_[digits_begin] == '-' ? 1 : 0));
            const std::string found = text_.substr(digits_begin, end == std::string::npos ? end : end - digits_begin);
            if (at_word_start && !found.empty() && found != "-" && found.size() < 16) return std::stoll(found);
        }
        return std::nullopt;
    }

  private:
    static bool is_word_character(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; }

    std::string text_;
};

// The output of one test. A log may contain several, each with a new cluster. `go test -v` starts one with "=== RUN",
// and the tester with "Test (3A): …" or "Test: …".
struct TestRun {
    std::string name;
    std::vector<DslogsLine> lines;
    std::size_t other_lines = 0; // neither a server's nor the tester's
    bool failed = false;
};

std::vector<TestRun> read_tests(std::string_view text) {
    constexpr std::string_view kRun = "=== RUN";
    std::vector<TestRun> tests(1);
    for_each_line(text, [&](std::string_view line, std::size_t) {
        if (const auto parsed = read_dslogs_line(line)) {
            tests.back().lines.push_back(*parsed);
        } else if (line.starts_with("Test (") || line.starts_with("Test: ") || line.starts_with(kRun)) {
            if (!tests.back().lines.empty()) tests.emplace_back();
            std::string_view rest = line.substr(line.starts_with(kRun) ? kRun.size() : 0);
            tests.back() = {
                .name = std::string(line.starts_with(kRun) ? take_word(rest) : line.substr(0, line.find(" ...")))};
        } else if (line.starts_with("--- FAIL") || line.starts_with("panic:")) {
            tests.back().failed = true;
        } else if (!line.empty() &&
                   !LineText(line).starts_with_any({"... passed", "--- pass", "pass", "fail", "ok ", "ok\t"})) {
            ++tests.back().other_lines;
        }
    });
    std::erase_if(tests, [](const TestRun& test) { return test.lines.empty(); });
    return tests;
}

struct TimedLine {
    DslogsLine line;
    bool restarts = false; // the first line of a server's new process
};

// Servers print concurrently, so lines may be slightly out of order. A server that is a process of its own counts its
// time from 0 again when it restarts.
std::vector<TimedLine> in_order_of_time(const std::vector<DslogsLine>& lines) {
    constexpr std::uint64_t kMaxDisorder = 1000; // 100 ms
    std::array<std::uint64_t, raft::kMaxNodes> previous{};
    std::array<std::uint64_t, raft::kMaxNodes> start{};
    std::uint64_t latest = 0;
    std::vector<TimedLine> timed;
    for (DslogsLine line : lines) {
        const bool restarts = line.time + kMaxDisorder < std::exchange(previous.at(line.server), line.time);
        if (restarts) start.at(line.server) = latest - line.time;
        line.time += start.at(line.server);
        latest = std::max(latest, line.time);
        timed.push_back({line, restarts});
    }
    std::ranges::stable_sort(timed, {}, [](const TimedLine& one) { return one.line.time; });
    return timed;
}

// What the lines so far say about a server. Lines in other words are skipped, so any of it may be out of date, and a
// line that contradicts it is evidence only if it is complete in itself.
struct Server {
    std::optional<std::int64_t> term; // nullopt: not reported since it last changed
    std::int64_t vote = -1;           // in that term
    std::optional<std::uint64_t> last_index;
    std::uint64_t commit = 0;
    std::uint64_t written_commit = 0;
};

class DslogsConverter {
  public:
    ConversionResult run(std::string_view text) {
        const std::vector<TestRun> tests = read_tests(text);
        if (tests.empty()) {
            return Problem{"line 1",
                           "no line has a time, a topic and a server, expected lines such as "
                           "\"008258 VOTE S4 Granting Vote to S1 at T1\""};
        }
        const TestRun& test = choose(tests);
        std::size_t nodes = 0;
        for (const DslogsLine& line : test.lines) {
            const auto peer = LineText(line.text).number_after("s");
            nodes = std::max({nodes, line.server, line.server + 1,
                              peer && *peer >= 0 && *peer < raft::kMaxNodes ? static_cast<std::size_t>(*peer + 1) : 0});
        }
        if (nodes > raft::kMaxNodes) {
            return Problem{"line 1", "there is a server S" + std::to_string(nodes - 1) + ", expected S0 to S8"};
        }
        std::vector<std::size_t> names;
        for (std::size_t node = 0; node < nodes; ++node)
            names.push_back(node);
        Json head{{"event", "cluster"}, {"nodes", names}, {"at", 0}};
        if (!test.name.empty()) head["name"] = test.name;
        result_.events = one_line(head) + '\n';
        nodes_ = nodes;
        const std::vector<TimedLine> lines = in_order_of_time(test.lines);
        std::size_t understood = 0;
        for (const TimedLine& line : lines) {
            if (convert_line(line, lines.front().line.time)) ++understood;
        }
        result_.note_skipped_lines(lines.size() - understood + test.other_lines);
        if (understood > 0) return std::move(result_);
        return Problem{"line 1",
                       "no line describes a server's state or action in a known form, expected one of those "
                       "that docs/your-raft.md lists, such as \"Saved State T:1 VF:1\""};
    }

  private:
    const TestRun& choose(const std::vector<TestRun>& tests) {
        const auto failed = std::ranges::find_if(tests, &TestRun::failed);
        const TestRun& test = failed != tests.end() ? *failed : tests.back();
        if (tests.size() > 1) {
            result_.notes.push_back("contains " + std::to_string(tests.size()) + " tests; the " +
                                    (test.failed ? "first that failed" : "last") + " is used" +
                                    (test.name.empty() ? "" : ": " + test.name));
        }
        return test;
    }

    // Returns whether the line was understood.
    bool convert_line(const TimedLine& timed, std::uint64_t begin) {
        const DslogsLine& line = timed.line;
        const LineText text(line.text);
        Server& server = servers_.at(line.server);
        if (timed.restarts) {
            events_.push_back({{"event", "restart"}});
            if (server.written_commit > 0) events_.push_back({{"commit", 0}});
            server.commit = server.written_commit = 0;
        }
        Json state = Json::object();
        extract_message(text, line);
        extract_role(text, line, state);
        extract_votes(text, line);
        if (text.contains("saved state") || text.starts_with_any({"t:", "t="})) extract_term(text, server, state);
        const auto vote = text.number_after("vf");
        if (vote && accept_vote(server, *vote, state)) state["voted_for"] = *vote < 0 ? Json() : Json(*vote);
        extract_log(line.text, server, state);
        const bool has_commit = extract_commit(text, server, state);
        if (!state.empty()) events_.push_back(std::move(state));
        for (const Json& event : events_) {
            Json written{{"at", static_cast<double>(line.time - begin) / 10}};
            if (!event.contains("from")) written["node"] = line.server;
            written.update(event);
            result_.events += one_line(written) + '\n';
        }
        return !std::exchange(events_, {}).empty() || has_commit;
    }

    static void extract_term(const LineText& text, Server& server, Json& event) {
        const auto term = text.number_after_any({"t", "term"});
        if (!term || *term < 0) return;
        event["term"] = *term;
        if (std::exchange(server.term, term) != term) server.vote = -1;
    }

    // A vote without a term belongs to the term that was reported last, unless that term has another vote.
    bool accept_vote(Server& server, std::int64_t vote, const Json& event) const {
        const bool fits = server.term && (server.vote < 0 || server.vote == vote);
        if ((!event.contains("term") && !fits) || vote >= static_cast<std::int64_t>(nodes_)) return false;
        server.vote = vote;
        return true;
    }

    static std::string_view role_in(const LineText& text) {
        for (const std::string_view role : {"leader", "candidate", "follower"}) {
            for (const std::string_view verb : {"converting to ", "converted to ", "convert to ", "becoming ",
                                                "becomes ", "became ", "become ", "-> "}) {
                const std::string phrase = std::string(verb) + std::string(role);
                if (text.contains(phrase) && !text.contains_any({"not " + phrase, "n't " + phrase})) return role;
            }
        }
        const bool campaigns =
            text.contains_any({"starting election", "starts election", "start election", "calling election"});
        return campaigns && !text.contains_any({"not start", "not call"}) ? "candidate" : "";
    }

    void extract_role(const LineText& text, const DslogsLine& line, Json& state) {
        const std::string_view role = role_in(text);
        if (role.empty()) return;
        Server& server = servers_.at(line.server);
        const auto self = static_cast<std::int64_t>(line.server);
        extract_term(text, server, state);
        // A line without a term belongs to the term in which the server voted for itself.
        const bool has_term = state.contains("term") || (role != "follower" && server.term && server.vote == self);
        if (has_term || role == "follower") state["role"] = role;
        if (role == "candidate" && state.contains("term")) server.vote = self;
        // An election begins a new term, and stepping down may do so.
        if (role != "leader" && !state.contains("term") && server.vote != self) server.term.reset();
    }

    void extract_votes(const LineText& text, const DslogsLine& line) {
        if (text.contains_any({"not ", "n't ", "refus", "reject", "deny", "denie", "already", "false"})) return;
        const auto is_peer = [&](std::optional<std::int64_t> peer) {
            return peer && *peer >= 0 && static_cast<std::size_t>(*peer) < nodes_ &&
                   static_cast<std::size_t>(*peer) != line.server;
        };
        const auto candidate = text.number_after_any(
            {"granting vote to s", "granted vote to s", "grants vote to s", "voted for s", "votes for s"});
        const auto voter = text.contains("got vote") ? text.number_after("s") : std::nullopt;
        if (candidate && is_peer(candidate)) {
            Server& server = servers_.at(line.server);
            Json vote{{"event", "grants_vote"}, {"peer", *candidate}};
            extract_term(text, server, vote);
            if (accept_vote(server, *candidate, vote)) events_.push_back(std::move(vote));
        } else if (voter && is_peer(voter)) {
            events_.push_back({{"event", "counts_vote"}, {"peer", *voter}});
        }
    }

    // The log may be printed later than the commit index, and a restart within one process is not printed at all. So a
    // commit index beyond the log waits for it, and a lower one is skipped. Returns whether the line's was taken.
    bool extract_commit(const LineText& text, Server& server, Json& state) {
        const std::int64_t printed = text.number_after("ci").value_or(-1);
        const bool is_taken = printed >= 0 && static_cast<std::uint64_t>(printed) >= server.commit;
        const std::string note =
            "a commit index decreases; its highest value is kept, since restarts may not be printed";
        if (printed >= 0 && !is_taken && std::ranges::count(result_.notes, note) == 0) result_.notes.push_back(note);
        if (is_taken) server.commit = static_cast<std::uint64_t>(printed);
        const bool is_in_log = server.commit <= server.last_index.value_or(server.commit);
        if (is_in_log && (is_taken || server.commit > server.written_commit))
            state["commit"] = server.written_commit = server.commit;
        return is_taken;
    }

    // "-> S0 Sending PLI: 0 PLT: 0 N: 0 LC: 0 - []"
    void extract_message(const LineText& text, const DslogsLine& line) {
        const auto to = text.number_after("-> s");
        const auto prev_log_index = text.number_after("pli");
        const bool known =
            to && *to >= 0 && static_cast<std::size_t>(*to) < nodes_ && prev_log_index && *prev_log_index >= 0;
        if (!known || static_cast<std::size_t>(*to) == line.server) return;
        Json message{{"event", "message_sent"},
                     {"type", "AppendEntries"},
                     {"from", line.server},
                     {"to", *to},
                     {"prev_log_index", *prev_log_index}};
        for (const auto& [name, key] : {std::pair("plt", "prev_log_term"), std::pair("lc", "leader_commit")}) {
            const auto value = text.number_after(name);
            if (value && *value >= 0) message[key] = *value;
        }
        const Json entries = parse_entries(line.text);
        if (entries.is_array()) message["entries"] = entries;
        events_.push_back(std::move(message));
    }

    // Parses "Saved Log (-1, 0) [{<nil> 0} {101 1}]": the index before the first listed entry, its term, and the
    // entries as Go prints them.
    void extract_log(std::string_view text, Server& server, Json& state) {
        const std::size_t at = std::min(text.find("Log ("), text.find("LOG: ("));
        if (at == std::string_view::npos) return;
        const std::string_view after_parenthesis = text.substr(text.find('(', at) + 1);
        Json entries = parse_entries(text.substr(at));
        if (!entries.is_array()) return;
        constexpr std::size_t kMaxDigits = 15;
        const std::uint64_t snapshot =
            std::strtoull(std::string(after_parenthesis.substr(0, kMaxDigits)).c_str(), nullptr, 10);
        const bool has_snapshot = !after_parenthesis.starts_with('-') && snapshot > 0;
        if (has_snapshot) state["snapshot"] = snapshot;
        // A program whose log starts with a dummy entry also keeps a dummy in place of the snapshot, with the
        // snapshot's term.
        const bool is_dummy = !entries.empty() &&
                              (entries[0]["term"] == 0 || (has_dummies_ && has_snapshot && entries[0]["op"].is_null()));
        has_dummies_ = has_dummies_ || is_dummy;
        if (is_dummy) state["first"] = 0;
        server.last_index = (has_snapshot ? snapshot : 0) + entries.size() - (is_dummy ? 1 : 0);
        state["log"] = std::move(entries);
    }

    // Parses "[{101 1} {102 1}]", in which each entry is a command and a term. Returns null for any other text.
    static Json parse_entries(std::string_view text) {
        const std::size_t open = text.find('[');
        const std::size_t close = text.rfind(']');
        if (open == std::string_view::npos || close == std::string_view::npos || close < open) return {};
        std::string_view list = text.substr(open + 1, close - open - 1);
        Json entries = Json::array();
        while (!list.empty()) {
            const std::size_t end = list.find('}');
            if (!list.starts_with('{') || end == std::string_view::npos) return {};
            const std::string_view entry = list.substr(1, end - 1);
            const std::size_t space = entry.rfind(' ');
            if (space == std::string_view::npos) return {};
            const std::string_view term = entry.substr(space + 1);
            const bool is_term =
                !term.empty() && term.size() < 16 && term.find_first_not_of("0123456789") == std::string_view::npos;
            if (!is_term) return {};
            const std::string_view op = entry.substr(0, space);
            entries.push_back({{"term", std::stoull(std::string(term))}, {"op", op == "<nil>" ? Json() : Json(op)}});
            list.remove_prefix(end + 1);
            list.remove_prefix(std::min(list.find_first_not_of(' '), list.size()));
        }
        return entries;
    }

    std::size_t nodes_ = 0;
    bool has_dummies_ = false;
    std::vector<Json> events_; // events of the current line
    std::array<Server, raft::kMaxNodes> servers_;
    Conversion result_;
};

} // namespace

ConversionResult convert_dslogs(std::string_view text) {
    return DslogsConverter().run(text);
}

} // namespace file
