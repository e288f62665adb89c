#include "raft/file/import/dslogs.h"

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/join.h"
#include "raft/core/types.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/splitter.h"

namespace file::inline abi {
namespace {

// The text of a log line in lower case and without articles, for searching keywords and numbers.
class LineText {
  public:
    explicit LineText(std::string_view text) : text_(text) {
        std::ranges::transform(text_, text_.begin(),
                               [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c; });
        for (const std::string_view article : {" a ", " the "}) {
            for (std::size_t at = text_.find(article); at != std::string::npos; at = text_.find(article, at))
                text_.erase(at, article.size() - 1);
        }
    }

    bool contains(std::string_view part) const { return text_.find(part) != std::string::npos; }
    bool contains_any(std::initializer_list<std::string_view> parts) const {
        return std::ranges::any_of(parts, [this](std::string_view part) { return contains(part); });
    }
    bool starts_with_any(std::initializer_list<std::string_view> parts) const {
        return std::ranges::any_of(parts, [this](std::string_view part) { return text_.starts_with(part); });
    }

    // Returns the text from this part on, or an empty one.
    LineText from(std::string_view part) const {
        return LineText(std::string_view(text_).substr(std::min(text_.find(part), text_.size())));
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
            const std::size_t digits_begin = std::min(text_.find_first_not_of(":= ", at + name.size()), text_.size());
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
    bool has_title = false; // the tester has announced it
    bool has_result = false;
};

// The tester starts its servers before it prints the title, so their first lines are not a test of their own. They are
// left out, because the servers of the previous test may still be printing among them.
void remove_setups(std::vector<TestRun>& tests) {
    for (std::size_t i = 0; i + 1 < tests.size(); ++i) {
        TestRun& next = tests[i + 1];
        if (tests[i].has_title || tests[i].has_result || !next.has_title || next.lines.empty()) continue;
        next.other_lines += std::exchange(tests[i].lines, {}).size();
    }
}

std::vector<TestRun> read_tests(std::string_view text) {
    constexpr std::string_view kRun = "=== RUN";
    std::vector<TestRun> tests(1);
    for_each_line(text, [&](std::string_view line, std::size_t) {
        if (const auto parsed = read_dslogs_line(line)) {
            tests.back().lines.push_back(*parsed);
        } else if (line.starts_with(kRun)) {
            line.remove_prefix(std::min(line.find_first_not_of(" \t", kRun.size()), line.size()));
            tests.push_back({.name = std::string(line.substr(0, line.find_first_of(" \t")))});
        } else if (line.starts_with("Test (") || line.starts_with("Test: ")) {
            tests.push_back({.name = std::string(line.substr(0, line.find(" ..."))), .has_title = true});
        } else if (line.starts_with("--- FAIL") || line.starts_with("panic:")) {
            tests.back().failed = tests.back().has_result = true;
        } else if (LineText(line).starts_with_any({"... passed", "--- pass", "pass", "fail", "ok ", "ok\t"})) {
            tests.back().has_result = true;
        } else if (!line.empty()) {
            ++tests.back().other_lines;
        }
    });
    remove_setups(tests);
    std::erase_if(tests,
                  [](const TestRun& test) { return test.lines.empty() && (test.name.empty() || !test.has_result); });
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
    std::array<std::uint64_t, raft::kMaxNodes> last_printed_time{};
    std::array<std::uint64_t, raft::kMaxNodes> clock_offset{};
    std::uint64_t latest = 0;
    std::vector<TimedLine> timed;
    for (DslogsLine line : lines) {
        const bool restarts = line.time + kMaxDisorder < last_printed_time.at(line.server);
        last_printed_time.at(line.server) = line.time;
        if (restarts) clock_offset.at(line.server) = latest - line.time; // the new process continues at `latest`
        line.time += clock_offset.at(line.server);
        latest = std::max(latest, line.time);
        timed.push_back({line, restarts});
    }
    std::ranges::stable_sort(timed, {}, [](const TimedLine& one) { return one.line.time; });
    return timed;
}

// What the lines so far say about a server. Unknown phrases are skipped, so any of it may be out of date.
struct LoggedServer {
    std::optional<std::int64_t> term; // nullopt: not reported since it last changed
    std::int64_t vote = -1;           // in that term; -1: none
    std::optional<std::uint64_t> last_index;
    std::uint64_t highest_commit = 0; // the highest commit index that its current process has printed
    std::uint64_t emitted_commit = 0; // the last commit index that the converter has put in an event
    std::int64_t highest_term = 0;
    bool is_new_process = false; // it has restarted, and has not saved its state or campaigned yet
};

std::size_t count_servers(const TestRun& test) {
    std::size_t nodes = 1;
    for (const DslogsLine& line : test.lines) {
        const auto peer = LineText(line.text).number_after("s");
        const bool has_peer = peer && *peer >= 0 && *peer < raft::kMaxNodes;
        nodes = std::max(nodes, line.server + 1);
        if (has_peer) nodes = std::max(nodes, static_cast<std::size_t>(*peer + 1));
    }
    return nodes;
}

class DslogsConverter {
  public:
    // `choice` says why this test of the log is shown, if the log has several.
    ConversionResult run(const TestRun& test, const std::optional<sim::TraceSource::Note>& choice) {
        result_.is_failed_test = test.failed;
        const std::size_t nodes = count_servers(test);
        if (nodes > raft::kMaxNodes) {
            return Problem{"line 1", "there is a server S" + std::to_string(nodes - 1) + ", expected S0 to S8"};
        }
        std::vector<std::size_t> names;
        for (std::size_t node = 0; node < nodes; ++node) {
            names.push_back(node);
            result_.source.labels.push_back("S" + std::to_string(node));
        }
        Json head{{"event", "cluster"}, {"nodes", names}, {"at", 0}};
        if (!test.name.empty()) head["name"] = test.name;
        result_.events = one_line(head) + '\n';
        node_count_ = nodes;
        names_leaders_ = std::ranges::any_of(
            test.lines, [](const DslogsLine& line) { return role_in(LineText(line.text), line) == "leader"; });
        const std::vector<TimedLine> lines = in_order_of_time(test.lines);
        std::size_t understood = 0;
        std::size_t about_timers = 0;
        for (const TimedLine& line : lines) {
            if (convert_line(line, lines.front().line.time)) {
                ++understood;
            } else if (line.line.topic == "TIMR") {
                ++about_timers;
            }
        }
        note_rival_leaders();
        note_doubts(understood, about_timers, lines.size(), lines.size() + test.other_lines);
        if (choice) result_.add_note(*choice);
        result_.note_skipped_lines(lines.size() - understood + test.other_lines);
        if (term_only_lines_ > 0) {
            const std::string count = std::to_string(term_only_lines_);
            result_.add_note({"only_terms", "lines of which only the term was understood: " + count, {count}});
        }
        is_understood_ = understood > 0;
        return std::move(result_);
    }

    // Returns whether run() has understood any line.
    bool is_understood() const { return is_understood_; }

  private:
    // Decides what may be judged. A skipped line could explain what looks like a violation in the others. Skipped
    // lines about timers do not count: they change no state, and are often the bulk of a log.
    void note_doubts(std::size_t understood, std::size_t about_timers, std::size_t by_servers, std::size_t total) {
        const std::string advice =
            ", so the picture may be wrong and no property is judged; the recipe for the MIT labs in docs/your-raft.md "
            "writes a complete trace";
        const bool is_mostly_skipped = 2 * understood < by_servers - about_timers;
        if (is_mostly_skipped) {
            const std::vector counts{std::to_string(understood), std::to_string(total)};
            result_.add_note({"mostly_skipped",
                              "only " + counts[0] + " of " + counts[1] + " lines were understood" + advice, counts});
        } else if (leaders_by_term_.empty()) {
            result_.add_note({"no_leader", "no line was understood to name a leader and its term" + advice});
        } else if (!names_leaders_) {
            result_.add_note({"inferred_leaders",
                              "no line was understood to name a leader; the first sender of AppendEntries in each term "
                              "is shown as one, and is not judged"});
        }
        if (has_killed_instance_) {
            result_.add_note({"old_instance",
                              "lines with a lower term than their server had reached are left out, since a killed "
                              "instance may print on; at most election_safety is judged"});
        }
        if (lowers_commit_) {
            result_.add_note(
                {"commit_decreases",
                 "a commit index decreases; its highest value is kept, since restarts may not be printed"});
        }
        const bool is_unusable = is_mostly_skipped || leaders_by_term_.empty();
        // A killed instance that still prints casts no doubt on the leaders: it is cut off, so it wins no election.
        result_.source.doubts_leaders = is_unusable || !names_leaders_;
        result_.source.doubts_states = is_unusable || has_killed_instance_;
    }

    // Quotes the servers, which is possible even if too little was understood to judge them.
    void note_rival_leaders() {
        for (const auto& [term, leaders] : leaders_by_term_) {
            if (term == 0 || leaders.size() < 2) continue;
            const std::string names =
                raft::join(leaders, ", ", [this](std::size_t server) { return result_.source.labels.at(server); });
            const std::string number = std::to_string(term);
            return result_.add_note(
                {"rival_leaders", "several servers say that they lead term " + number + ": " + names, {number, names}});
        }
    }

    // Returns whether the line was understood.
    bool convert_line(const TimedLine& timed, std::uint64_t begin) {
        const DslogsLine& line = timed.line;
        const LineText text(line.text);
        LoggedServer& server = servers_.at(line.server);
        if (timed.restarts) {
            events_.push_back({{"event", "restart"}});
            if (server.emitted_commit > 0) events_.push_back({{"commit", 0}});
            server.highest_commit = server.emitted_commit = 0;
            server.is_new_process = true;
        }
        const bool is_understood = extract_events(text, line) || timed.restarts;
        for (const Json& event : events_) {
            Json written{{"at", static_cast<double>(line.time - begin) / 10}};
            if (!event.contains("from")) written["node"] = line.server;
            written.update(event);
            result_.events += one_line(written) + '\n';
        }
        events_.clear();
        return is_understood;
    }

    // Returns the server's own term after the line. The prefix may have been printed before the term changed. A term in
    // the text counts only in a known phrase, because it may be that of a message or an entry.
    std::optional<std::int64_t> term_in(const LineText& text, const DslogsLine& line) const {
        const std::string_view role = role_in(text, line);
        const bool is_known = !role.empty() || vote_recipient(text, line) || text.contains("saved state");
        if (!is_known) return line.term;
        const std::string_view keyword = role.empty() ? "vote" : role;
        const LineText phrase = line.term ? text.from(keyword) : text; // skips the term in the prefix
        const std::int64_t phrase_term = phrase.number_after_any({"t", "term"}).value_or(-1);
        const std::int64_t term = std::max(line.term.value_or(-1), phrase_term);
        if (term < 0) return std::nullopt;
        return term;
    }

    // Records the line's term, or returns false if it is outdated. In the labs before 2026, a server that the test has
    // killed and replaced keeps printing its old term. And a new one prints term 0 until it has read its state.
    bool accept_term(std::int64_t term, const LineText& text, const DslogsLine& line) {
        LoggedServer& server = servers_.at(line.server);
        const bool has_read_state = text.contains("saved state") || role_in(text, line) == "candidate";
        const bool restarted_in_this_term = server.is_new_process && has_read_state && term > 0;
        if (term < server.highest_term && !restarted_in_this_term) {
            if (term > 0 && !server.is_new_process) has_killed_instance_ = true;
            return false;
        }
        server.highest_term = term;
        server.is_new_process = false;
        return true;
    }

    // Returns whether the line was understood.
    bool extract_events(const LineText& text, const DslogsLine& line) {
        LoggedServer& server = servers_.at(line.server);
        Json state = Json::object();
        if (const auto term = term_in(text, line)) {
            if (!accept_term(*term, text, line)) return true; // understood, but left out
            state["term"] = *term;
            if (server.term != term) server.vote = -1;
            server.term = term;
        }
        extract_role(text, line, state);
        extract_votes(text, line, state);
        const auto vote = text.number_after("vf");
        if (vote && accept_vote(server, *vote, state)) state["voted_for"] = *vote < 0 ? Json() : Json(*vote);
        extract_log(line.text, server, state);
        const bool has_commit = extract_commit(text, server, state);
        const bool has_only_term = state.size() == 1 && state.contains("term") && !has_commit;
        if (!state.empty()) events_.push_back(std::move(state));
        extract_message(text, line);
        if (has_only_term && events_.size() == 1) ++term_only_lines_;
        return !events_.empty() || has_commit;
    }

    // Records the vote, or returns false if its term or its candidate is unknown.
    // A vote without a term belongs to the term that was reported last, unless that term has another vote.
    bool accept_vote(LoggedServer& server, std::int64_t vote, const Json& event) const {
        const bool fits = server.term && (server.vote < 0 || server.vote == vote);
        if ((!event.contains("term") && !fits) || vote >= static_cast<std::int64_t>(node_count_)) return false;
        server.vote = vote;
        return true;
    }

    // Returns whether the phrase is a fact about the line's server, unlike "to become leader" and "-> leader S0".
    static bool is_stated(const std::string& phrase, const LineText& text) {
        constexpr std::array kQualifiers{"not ",  "n't ",     "to ",  "before ", "else ",
                                         "from ", "without ", "may ", "can ",    "will "};
        return text.contains(phrase) && !text.number_after(phrase + " s") &&
               std::ranges::none_of(kQualifiers, [&](const char* word) { return text.contains(word + phrase); });
    }

    // Returns the role that the line's server takes, or an empty string if the line reports none.
    static std::string_view role_in(const LineText& text, const DslogsLine& line) {
        const auto subject = text.number_after("s");
        if (subject && std::cmp_not_equal(*subject, line.server)) {
            // The role may be that of another server, as in "S1 hears that S0 became leader".
            if (text.contains("s" + std::to_string(*subject) + " bec")) return "";
        }
        for (const std::string_view role : {"leader", "candidate", "follower"}) {
            for (const std::string_view verb : {"converting to ", "converted to ", "convert to ", "becoming ",
                                                "becomes ", "became ", "become ", "-> "}) {
                const std::string phrase = std::string(verb) + std::string(role);
                if (is_stated(phrase, text)) return role;
            }
        }
        const bool campaigns =
            text.contains_any({"starting election", "starts election", "start election", "calling election"});
        return campaigns && !text.contains_any({"not start", "not call"}) ? "candidate" : "";
    }

    void extract_role(const LineText& text, const DslogsLine& line, Json& state) {
        const std::string_view role = role_in(text, line);
        if (role.empty()) return;
        LoggedServer& server = servers_.at(line.server);
        const auto self = static_cast<std::int64_t>(line.server);
        // A line without a term belongs to the term in which the server voted for itself.
        const bool has_term = state.contains("term") || (role != "follower" && server.term && server.vote == self);
        if (has_term || role == "follower") state["role"] = role;
        if (has_term && role == "leader") leaders_by_term_[*server.term].insert(line.server);
        if (role == "candidate" && state.contains("term")) server.vote = self;
        // A new candidate or follower may be in a new term. If the line does not give it, the recorded term is
        // forgotten, unless the server has voted for itself in that term.
        if (role != "leader" && !state.contains("term") && server.vote != self) server.term.reset();
    }

    // Returns the server after one of these phrases, unless the line negates it.
    std::optional<std::int64_t> peer_after(std::initializer_list<std::string_view> phrases, const LineText& text,
                                           const DslogsLine& line) const {
        if (text.contains_any({"not ", "n't ", "refus", "reject", "deny", "denie", "already", "false"}))
            return std::nullopt;
        const std::int64_t peer = text.number_after_any(phrases).value_or(-1);
        if (peer < 0 || std::cmp_greater_equal(peer, node_count_) || std::cmp_equal(peer, line.server))
            return std::nullopt;
        return peer;
    }

    std::optional<std::int64_t> vote_recipient(const LineText& text, const DslogsLine& line) const {
        return peer_after({"granting vote to s", "granted vote to s", "grants vote to s", "voted for s", "votes for s"},
                          text, line);
    }

    void extract_votes(const LineText& text, const DslogsLine& line, const Json& state) {
        const auto vote_event = [&](const char* name, std::int64_t peer) {
            Json event{{"event", name}, {"peer", peer}};
            if (state.contains("term")) event["term"] = state["term"];
            return event;
        };
        if (const auto candidate = vote_recipient(text, line)) {
            Json grant = vote_event("grants_vote", *candidate);
            if (accept_vote(servers_.at(line.server), *candidate, grant)) events_.push_back(std::move(grant));
        } else if (text.contains("got vote")) {
            if (const auto voter = peer_after({"s"}, text, line)) events_.push_back(vote_event("counts_vote", *voter));
        }
    }

    // The log may be printed later than the commit index, and a restart within one process is not printed at all. So a
    // commit index beyond the log waits for it, and a lower one is skipped. Returns whether the line's commit index was
    // taken.
    bool extract_commit(const LineText& text, LoggedServer& server, Json& state) {
        const std::int64_t printed = text.number_after("ci").value_or(-1);
        const bool is_taken = printed >= 0 && static_cast<std::uint64_t>(printed) >= server.highest_commit;
        if (printed >= 0 && !is_taken) lowers_commit_ = true;
        if (is_taken) server.highest_commit = static_cast<std::uint64_t>(printed);
        const bool is_in_log = server.highest_commit <= server.last_index.value_or(server.highest_commit);
        if (is_in_log && (is_taken || server.highest_commit > server.emitted_commit))
            state["commit"] = server.emitted_commit = server.highest_commit;
        return is_taken;
    }

    // Reads an AppendEntries from a line such as "-> S0 Sending PLI: 0 PLT: 0 N: 0 LC: 0 - []"
    void extract_message(const LineText& text, const DslogsLine& line) {
        const auto to = text.number_after("-> s");
        const auto prev_log_index = text.number_after("pli");
        const bool known =
            to && *to >= 0 && static_cast<std::size_t>(*to) < node_count_ && prev_log_index && *prev_log_index >= 0;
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
        const auto term = line.term ? line.term : text.number_after("t");
        if (term && *term > 0) {
            message["term"] = *term;
            infer_leader(line.server, *term);
        }
        const Json entries = parse_entries(line.text);
        if (entries.is_array()) message["entries"] = entries;
        events_.push_back(std::move(message));
    }

    // If no line names a leader, the first server that sends AppendEntries in a term leads it.
    void infer_leader(std::size_t sender, std::int64_t term) {
        LoggedServer& server = servers_.at(sender);
        if (names_leaders_ || term < server.highest_term || leaders_by_term_.contains(term)) return;
        leaders_by_term_[term] = {sender};
        server.term = server.highest_term = term;
        server.vote = static_cast<std::int64_t>(sender);
        events_.push_back({{"term", term}, {"role", "leader"}});
    }

    // Parses "Saved Log (-1, 0) [{<nil> 0} {101 1}]": the index before the first listed entry, its term, and the
    // entries as Go prints them.
    void extract_log(std::string_view text, LoggedServer& server, Json& state) {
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

    std::size_t node_count_ = 0;
    std::size_t term_only_lines_ = 0; // lines of which nothing else was understood
    bool is_understood_ = false;
    bool has_dummies_ = false;
    bool names_leaders_ = false; // some line says that its server becomes leader
    bool has_killed_instance_ = false;
    bool lowers_commit_ = false;
    std::map<std::int64_t, std::set<std::size_t>> leaders_by_term_;
    std::vector<Json> events_; // events of the current line
    std::array<LoggedServer, raft::kMaxNodes> servers_;
    Conversion result_;
};

} // namespace

ConversionResult convert_dslogs(std::string_view text) {
    const std::vector<TestRun> tests = read_tests(text);
    if (std::ranges::all_of(tests, [](const TestRun& test) { return test.lines.empty(); })) {
        return Problem{"line 1",
                       "no line has a time, a topic and a server, expected lines such as "
                       "\"008258 VOTE S4 Granting Vote to S1 at T1\""};
    }
    const auto failed = std::ranges::find_if(tests, &TestRun::failed);
    const TestRun& usual = failed != tests.end() ? *failed : tests.back();
    // The note says why a test is shown. Any but the usual one is shown only if it does not pass the check.
    const auto note_on = [&](const TestRun& test) -> std::optional<sim::TraceSource::Note> {
        if (tests.size() == 1) return std::nullopt;
        auto [id, choice] = std::pair("unpassed_test", "first that does not pass the check");
        if (&test == &usual && test.failed) std::tie(id, choice) = std::pair("failed_test", "first that failed");
        if (&test == &usual && !test.failed) std::tie(id, choice) = std::pair("last_test", "last");
        const std::string count = std::to_string(tests.size());
        const std::string name = test.name.empty() ? "" : ": " + test.name;
        return {
            {id, "contains " + count + " tests, which were all checked; the " + choice + " is used" + name, {count}}};
    };
    std::vector<Conversion> conversions;
    bool is_understood = false;
    for (const TestRun& test : tests) {
        DslogsConverter converter;
        ConversionResult result = converter.run(test, note_on(test));
        if (std::holds_alternative<Problem>(result)) return result;
        conversions.push_back(std::get<Conversion>(std::move(result)));
        is_understood = is_understood || converter.is_understood();
    }
    if (!is_understood) {
        return Problem{"line 1",
                       "no line describes a server's state or action in a known form, expected one of those "
                       "that docs/your-raft.md lists, such as \"Saved State T:1 VF:1\", or a trace by its recipe"};
    }
    const auto position = conversions.begin() + (&usual - tests.data());
    Conversion shown = std::move(*position);
    conversions.erase(position);
    shown.other_tests = std::move(conversions);
    return shown;
}

} // namespace file::inline abi
