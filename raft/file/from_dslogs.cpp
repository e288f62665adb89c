#include <algorithm>
#include <array>
#include <cstdlib>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <vector>

#include "raft/core/types.h"
#include "raft/file/dslogs_line.h"
#include "raft/file/foreign_log.h"
#include "raft/file/json_text.h"
#include "raft/file/text_lines.h"

namespace file {
namespace {

// Words in small letters, in which something is looked for. A place is only good for the next number.
class Words {
  public:
    explicit Words(std::string_view words) : text_(words) {
        std::ranges::transform(text_, text_.begin(),
                               [](char c) { return c >= 'A' && c <= 'Z' ? static_cast<char>(c + 32) : c; });
    }

    bool has(std::string_view part) const { return text_.find(part) != std::string::npos; }
    bool has_any(std::initializer_list<std::string_view> parts) const {
        return std::ranges::any_of(parts, [this](std::string_view part) { return has(part); });
    }
    bool starts(std::string_view part) const { return text_.starts_with(part); }

    // The number behind a name that stands as a word of its own: "t1", "t:1", "t: 1", "t=1", "vf:-1".
    std::optional<std::int64_t> number(std::string_view name) const {
        for (std::size_t at = text_.find(name); at != std::string::npos; at = text_.find(name, at + 1)) {
            const bool begins = at == 0 || !is_letter(text_[at - 1]);
            std::size_t digits = at + name.size();
            while (digits < text_.size() && (text_[digits] == ':' || text_[digits] == '=' || text_[digits] == ' '))
                ++digits;
            const std::size_t end = text_.find_first_not_of("0123456789", digits + (text_[digits] == '-' ? 1 : 0));
            const std::string found = text_.substr(digits, end == std::string::npos ? end : end - digits);
            if (begins && !found.empty() && found != "-" && found.size() < 16) return std::stoll(found);
        }
        return std::nullopt;
    }

  private:
    static bool is_letter(char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_'; }

    std::string text_;
};

// Other tests may have run before: each begins with such a line, and with a new cluster.
struct Test {
    std::string name;
    std::vector<DslogsLine> lines;
    bool failed = false;
};

std::vector<Test> read_tests(std::string_view text) {
    std::vector<Test> tests(1);
    each_line(text, [&](std::string_view line, std::size_t) {
        if (const auto read = read_dslogs_line(line)) {
            tests.back().lines.push_back(*read);
        } else if (line.starts_with("Test (")) {
            if (!tests.back().lines.empty()) tests.emplace_back();
            tests.back().name = line.substr(0, line.find(" ..."));
        } else if (line.starts_with("--- FAIL") || line.starts_with("panic:")) {
            tests.back().failed = true;
        }
    });
    return tests;
}

class Conversion {
  public:
    Converted run(std::string_view text) {
        const std::vector<Test> tests = read_tests(text);
        const auto failed =
            std::ranges::find_if(tests, [](const Test& one) { return one.failed && !one.lines.empty(); });
        const Test& test = failed != tests.end() ? *failed : tests.back();
        if (test.lines.empty()) {
            return Problem{"line 1",
                           "no line has a time, a topic and a server, expected lines such as "
                           "\"008258 VOTE S4 Granting Vote to S1 at T1\""};
        }
        std::size_t nodes = 0;
        for (const DslogsLine& line : test.lines) {
            const auto other = Words(line.words).number("s");
            nodes =
                std::max({nodes, line.server + 1,
                          other && *other >= 0 && *other < raft::kMaxNodes ? static_cast<std::size_t>(*other + 1) : 0});
        }
        if (nodes > raft::kMaxNodes) {
            return Problem{"line 1", "there is a server S" + std::to_string(nodes - 1) + ", expected S0 to S8"};
        }
        std::vector<std::size_t> names;
        for (std::size_t node = 0; node < nodes; ++node)
            names.push_back(node);
        Json head{{"event", "cluster"}, {"nodes", names}, {"at", 0}};
        if (!test.name.empty()) head["name"] = test.name;
        text_ = one_line(head) + '\n';
        const std::size_t begin = text_.size();
        // Servers print while others do: a line may come a little late.
        std::vector<DslogsLine> lines = test.lines;
        std::ranges::stable_sort(lines, {}, &DslogsLine::time);
        nodes_ = nodes;
        for (const DslogsLine& line : lines)
            take(line, lines.front().time);
        if (text_.size() > begin) return std::move(text_);
        return Problem{"line 1",
                       "no line says what a server is or does in words that are known, expected some of those "
                       "that docs/your-raft.md lists, such as \"Saved State T:1 VF:1\""};
    }

  private:
    void take(const DslogsLine& line, std::uint64_t begin) {
        const Words words(line.words);
        Json now = Json::object();
        see_message(words, line);
        see_role(words, now);
        see_votes(words, line);
        if (words.has("saved state") || words.starts("t:") || words.starts("t=")) see_term(words, now);
        if (const auto vote = words.number("vf")) now["voted_for"] = *vote < 0 ? Json() : Json(*vote);
        if (const auto commit = words.number("ci")) now["commit"] = *commit;
        see_log(line.words, now);
        if (!now.empty()) events_.push_back(std::move(now));
        for (Json& event : events_) {
            Json written{{"at", static_cast<double>(line.time - begin) / 10}};
            if (!event.contains("from")) written["node"] = line.server;
            written.update(event);
            text_ += one_line(written) + '\n';
        }
        events_.clear();
    }

    static void see_term(const Words& words, Json& now) {
        auto term = words.number("t");
        if (!term) term = words.number("term");
        if (term && *term >= 0) now["term"] = *term;
    }

    static void see_role(const Words& words, Json& now) {
        constexpr std::array<std::string_view, 3> kRoles{"follower", "candidate", "leader"};
        for (const std::string_view role : kRoles) {
            for (const std::string_view verb :
                 {"converting to ", "converted to ", "convert to ", "becoming ", "becomes ", "became ", "become "}) {
                if (words.has(std::string(verb) + std::string(role))) now["role"] = role;
            }
        }
        if (words.has_any({"starting election", "starts election", "start election", "calling election"})) {
            now["role"] = "candidate";
        }
        if (now.contains("role")) see_term(words, now);
    }

    void see_votes(const Words& words, const DslogsLine& line) {
        const auto other = words.number("s");
        if (!other || *other < 0 || static_cast<std::size_t>(*other) >= nodes_) return;
        if (static_cast<std::size_t>(*other) == line.server) return;
        if (words.has_any(
                {"granting vote to s", "granted vote to s", "grants vote to s", "voted for s", "votes for s"})) {
            Json vote{{"event", "grants_vote"}, {"peer", *other}};
            see_term(words, vote);
            events_.push_back(std::move(vote));
        } else if (words.has("got vote")) {
            events_.push_back({{"event", "counts_vote"}, {"peer", *other}});
        }
    }

    // "-> S0 Sending PLI: 0 PLT: 0 N: 0 LC: 0 - []"
    void see_message(const Words& words, const DslogsLine& line) {
        const auto to = words.number("-> s");
        const auto previous = words.number("pli");
        const bool known = to && *to >= 0 && static_cast<std::size_t>(*to) < nodes_ && previous && *previous >= 0;
        if (!known || static_cast<std::size_t>(*to) == line.server) return;
        Json message{{"event", "message_sent"},
                     {"type", "AppendEntries"},
                     {"from", line.server},
                     {"to", *to},
                     {"prev_log_index", *previous}};
        for (const auto& [name, key] : {std::pair("plt", "prev_log_term"), std::pair("lc", "leader_commit")}) {
            const auto value = words.number(name);
            if (value && *value >= 0) message[key] = *value;
        }
        const Json entries = entries_in(line.words);
        if (entries.is_array()) message["entries"] = entries;
        events_.push_back(std::move(message));
    }

    // "Saved Log (-1, 0) [{<nil> 0} {101 1}]": behind which index the list begins, its term, and the entries as Go
    // prints them.
    void see_log(std::string_view words, Json& now) {
        const std::size_t at = std::min(words.find("Log ("), words.find("LOG: ("));
        if (at == std::string_view::npos) return;
        const std::string_view covered = words.substr(words.find('(', at) + 1);
        Json entries = entries_in(words.substr(at));
        if (!entries.is_array()) return;
        constexpr std::size_t kMostDigits = 15;
        const std::uint64_t snapshot = std::strtoull(std::string(covered.substr(0, kMostDigits)).c_str(), nullptr, 10);
        const bool has_snapshot = !covered.starts_with('-') && snapshot > 0;
        if (has_snapshot) now["snapshot"] = snapshot;
        // A program that begins its log with a dummy keeps one in the place of the snapshot, with the term of that.
        const bool is_dummy = !entries.empty() &&
                              (entries[0]["term"] == 0 || (has_dummies_ && has_snapshot && entries[0]["op"].is_null()));
        has_dummies_ = has_dummies_ || is_dummy;
        if (is_dummy) now["first"] = 0;
        now["log"] = std::move(entries);
    }

    // "[{101 1} {102 1}]": each the command, then the term. Null where that is not what stands there.
    static Json entries_in(std::string_view words) {
        const std::size_t open = words.find('[');
        const std::size_t close = words.rfind(']');
        if (open == std::string_view::npos || close == std::string_view::npos || close < open) return {};
        std::string_view list = words.substr(open + 1, close - open - 1);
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
    std::vector<Json> events_; // of the line that is read
    std::string text_;
};

} // namespace

Converted convert_dslogs(std::string_view text) {
    return Conversion().run(text);
}

} // namespace file
