#include "raft/file/import/tlc.h"

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/types.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/splitter.h"

namespace file::inline abi {
namespace {

// --- TLA+ values ---

// A value as TLC prints it.
struct TlaValue {
    std::string text;           // n1, 3, TRUE, a string without its quotes, or the printed form of a compound value
    std::vector<TlaValue> keys; // of a function (a :> 1 @@ b :> 2) and of a record [a |-> 1, b |-> 2]
    // The value for each key of a function or record, or the elements of a sequence <<a, b>> or a set {a, b}.
    std::vector<TlaValue> values;

    // Looks up a key in a function, or a 1-based index in a sequence. Returns null if there is no such element.
    const TlaValue* at(std::string_view key) const;
};

const TlaValue* TlaValue::at(std::string_view key) const {
    for (std::size_t i = 0; i < values.size(); ++i) {
        if (keys.empty() ? std::to_string(i + 1) == key : keys[i].text == key) return &values[i];
    }
    return nullptr;
}

bool is_space(char c) {
    return c == ' ' || c == '\n' || c == '\t' || c == '\r';
}

class TlaParser {
  public:
    explicit TlaParser(std::string_view text) : text_(text) {}

    std::optional<TlaValue> parse() {
        TlaValue value = expression();
        skip_spaces();
        if (failed_ || position_ != text_.size()) return std::nullopt;
        return value;
    }

  private:
    static constexpr int kMaxDepth = 50;

    void skip_spaces() {
        while (position_ < text_.size() && is_space(text_[position_]))
            ++position_;
    }
    bool consume(std::string_view token) {
        skip_spaces();
        if (!text_.substr(position_).starts_with(token)) return false;
        position_ += token.size();
        return true;
    }
    void expect(std::string_view token) {
        if (!consume(token)) failed_ = true;
    }

    // Parses a single value, or the pairs of a function.
    TlaValue expression() {
        skip_spaces();
        const std::size_t begin = position_;
        TlaValue value = primary();
        if (!consume(":>")) return value;
        TlaValue function;
        function.keys.push_back(std::move(value));
        function.values.push_back(primary());
        while (!failed_ && consume("@@")) {
            function.keys.push_back(primary());
            expect(":>");
            function.values.push_back(primary());
        }
        return with_source_text(std::move(function), begin);
    }

    // Parses a value in brackets of any kind, or an atom.
    TlaValue primary() {
        skip_spaces();
        const std::size_t begin = position_;
        if (++depth_ > kMaxDepth) failed_ = true;
        TlaValue value;
        if (failed_) return value;
        if (consume("(")) {
            value = expression();
            expect(")");
        } else if (consume("<<")) {
            value = with_source_text(list(">>"), begin);
        } else if (consume("{")) {
            value = with_source_text(list("}"), begin);
        } else if (consume("[")) {
            value = with_source_text(record(), begin);
        } else {
            value = atom();
        }
        --depth_;
        return value;
    }

    TlaValue list(std::string_view end) {
        TlaValue value;
        if (consume(end)) return value;
        do {
            value.values.push_back(expression());
        } while (!failed_ && consume(","));
        expect(end);
        return value;
    }

    TlaValue record() {
        TlaValue value;
        if (consume("]")) return value;
        do {
            value.keys.push_back(atom());
            expect("|->");
            value.values.push_back(expression());
        } while (!failed_ && consume(","));
        expect("]");
        return value;
    }

    // Parses a string, a number or a name.
    TlaValue atom() {
        skip_spaces();
        const std::size_t begin = position_;
        if (consume("\"")) {
            const std::size_t end = text_.find('"', position_);
            failed_ = failed_ || end == std::string_view::npos;
            if (failed_) return {};
            position_ = end + 1;
            return {.text = std::string(text_.substr(begin + 1, end - begin - 1))};
        }
        const auto is_atom_character = [](char c) {
            return (c >= '0' && c <= '9') || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_' || c == '-' ||
                   c == '.' || c == '!';
        };
        while (position_ < text_.size() && is_atom_character(text_[position_]))
            ++position_;
        if (position_ == begin) failed_ = true;
        return {.text = std::string(text_.substr(begin, position_ - begin))};
    }

    // Sets the value's text to its source, without whitespace.
    TlaValue with_source_text(TlaValue value, std::size_t begin) const {
        value.text.clear();
        for (const char c : text_.substr(begin, position_ - begin)) {
            if (!is_space(c)) value.text += c;
        }
        return value;
    }

    std::string_view text_;
    std::size_t position_ = 0;
    int depth_ = 0;
    bool failed_ = false;
};

// Returns nullopt if the text is not a valid value.
std::optional<TlaValue> parse_tla(std::string_view text) {
    return TlaParser(text).parse();
}

// --- Conversion to events ---

constexpr int kStepMs = 100; // ms between states; a specification has no notion of time

struct TlcState {
    std::size_t line = 0;
    std::string action; // the action that led to this state
    std::map<std::string, std::string, std::less<>> variable_texts;
    std::map<std::string, TlaValue, std::less<>> variables;

    // Specifications name their variables differently. Returns the first of these that exists, or null.
    const TlaValue* variable(std::initializer_list<std::string_view> names) const {
        for (const std::string_view name : names) {
            if (const auto found = variables.find(name); found != variables.end()) return &found->second;
        }
        return nullptr;
    }

    bool action_has(std::initializer_list<std::string_view> words) const {
        const std::string_view name = std::string_view(action).substr(0, action.find(" line "));
        return std::ranges::any_of(words,
                                   [&](std::string_view word) { return name.find(word) != std::string_view::npos; });
    }
};

// Returns the action in "State 2: <Timeout(n1) line 182 …>" or "2: <Timeout …>", or nullopt for other lines.
std::optional<std::string> read_state_line(std::string_view line) {
    if (line.starts_with("State ")) line.remove_prefix(std::string_view("State ").size());
    const std::size_t colon = line.find(": ");
    const bool numbered = colon != std::string_view::npos && colon > 0 &&
                          line.substr(0, colon).find_first_not_of("0123456789") == std::string_view::npos;
    if (!numbered) return std::nullopt;
    const std::string_view rest = line.substr(colon + 2);
    if (rest.starts_with("Stuttering") || rest.starts_with("Back to state")) return std::nullopt;
    return std::string(rest);
}

struct TlcTrace {
    std::vector<TlcState> states;
    std::string violation;     // "Invariant ElectionSafety is violated."
    std::size_t behaviors = 0; // in the whole output: with -continue, TLC prints one for each error
};

// Reads the first behavior, which is the TLA+ term for a sequence of states.
TlcTrace read_states(std::string_view text) {
    TlcTrace trace;
    constexpr std::string_view kBullet = "/\\ "; // a variable is printed as "/\ name = value"
    constexpr std::string_view kEqualsSign = " = ";
    std::string* variable = nullptr; // the text of the value that the next line may continue
    for_each_line(text, [&](std::string_view line, std::size_t number) {
        if (line.starts_with("State 1: ") || line.starts_with("1: <")) ++trace.behaviors;
        if (trace.behaviors > 1) return;
        if (line.starts_with("Error: ")) {
            variable = nullptr;
            if (trace.states.empty() && line.find("violated") != std::string_view::npos)
                trace.violation = line.substr(std::string_view("Error: ").size());
        }
        if (auto action = read_state_line(line)) {
            trace.states.push_back({.line = number, .action = std::move(*action)});
            variable = nullptr;
            return;
        }
        if (trace.states.empty()) return;
        const std::size_t equals = line.find(kEqualsSign);
        if (line.starts_with(kBullet) && equals != std::string_view::npos) {
            const std::string name(line.substr(kBullet.size(), equals - kBullet.size()));
            variable = &trace.states.back().variable_texts[name];
            *variable = line.substr(equals + kEqualsSign.size());
        } else if (line.starts_with(kBullet)) {
            variable = nullptr; // a comment from some other tool
        } else if (variable != nullptr) {
            variable->append("\n").append(line);
        }
    });
    return trace;
}

class TlcConverter {
  public:
    explicit TlcConverter(TlcTrace trace) : trace_(std::move(trace)) {}

    ConversionResult run() {
        if (trace_.states.empty()) return Problem{"line 1", "no TLC state follows, expected \"State 1: <…>\""};
        if (trace_.behaviors > 1) {
            const std::string count = std::to_string(trace_.behaviors);
            result_.add_note({"error_traces", "contains " + count + " error traces; the first is used", {count}});
        }
        std::size_t skipped_lines = 0;
        for (TlcState& state : trace_.states) {
            for (const auto& [name, text] : state.variable_texts) {
                auto value = parse_tla(text);
                // TLC may print unrelated text after an empty line.
                if (!value) value = parse_tla(std::string_view(text).substr(0, text.find("\n\n")));
                if (value) {
                    state.variables.emplace(name, std::move(*value));
                } else {
                    const auto inner_line_breaks =
                        std::ranges::count(text.substr(0, text.find_last_not_of('\n')), '\n');
                    skipped_lines += static_cast<std::size_t>(inner_line_breaks) + 1;
                }
            }
        }
        result_.note_skipped_lines(skipped_lines);
        const TlcState& first = trace_.states.front();
        const std::string location = "line " + std::to_string(first.line);
        const TlaValue* terms = first.variable({"currentTerm", "current_term", "term"});
        if (terms == nullptr || terms->values.empty()) {
            return Problem{location,
                           "does not give each node's term, expected a variable such as "
                           "\"/\\ currentTerm = (n1 :> 1 @@ n2 :> 1)\""};
        }
        for (std::size_t i = 0; i < terms->values.size(); ++i)
            nodes_.push_back(terms->keys.empty() ? std::to_string(i + 1) : terms->keys[i].text);
        if (nodes_.size() > raft::kMaxNodes) {
            return Problem{location, "has " + std::to_string(nodes_.size()) + " nodes, expected 1 to 9"};
        }
        Json head{{"event", "cluster"}, {"nodes", nodes_}, {"at", 0}};
        if (!trace_.violation.empty()) head["name"] = "TLC: " + trace_.violation;
        write(head);
        previous_nodes_.resize(nodes_.size(), Json::object());
        highest_commits_.resize(nodes_.size());
        for (const TlcState& state : trace_.states) {
            convert_state(state);
            previous_state_ = &state;
            now_ += kStepMs;
        }
        if (lowers_commit_) {
            result_.add_note(
                {"commit_decreases", "a commitIndex decreases without a restart; its highest value is kept"});
        }
        return std::move(result_);
    }

  private:
    void write(const Json& line) { result_.events += one_line(line) + '\n'; }

    bool is_node(const std::string& name) const { return std::ranges::count(nodes_, name) > 0; }

    // A step consumes a message, changes a node and sends further messages, in that order.
    void convert_state(const TlcState& state) {
        std::vector<Json> sent;
        if (const TlaValue* messages = state.variable({"messages", "msgs", "network"})) {
            diff_messages(*messages, state, sent);
        }
        for (std::size_t node = 0; node < nodes_.size(); ++node) {
            const Json current = node_json(state, nodes_[node]);
            const Json& previous = previous_nodes_[node];
            const bool restarts = is_restart(state, previous, current);
            if (restarts) write({{"at", now_}, {"event", "restart"}, {"node", nodes_[node]}});
            // After a restart, the line must repeat all but the log. In a new term, it must repeat all but the log and
            // the commit index.
            const bool is_reset = restarts || previous.value("term", Json()) != current.value("term", Json());
            Json line{{"at", now_}, {"node", nodes_[node]}};
            for (const auto& [key, value] : current.items()) {
                const bool must_repeat = is_reset && key != "log" && (restarts || key != "commit");
                if (must_repeat || !previous.contains(key) || previous[key] != value) line[key] = value;
            }
            if (restarts) highest_commits_[node] = 0;
            keep_highest_commit(highest_commits_[node], line);
            const bool has_changes = line.size() > 2; // more than "at" and "node"
            if (has_changes) write(line);
            previous_nodes_[node] = current;
        }
        for (const Json& message : sent)
            write(message);
        ended_messages_.clear();
    }

    // Ongaro's specification lets an old AppendEntries lower a follower's commitIndex, which does no harm: the entries
    // stay committed.
    void keep_highest_commit(std::uint64_t& highest, Json& line) {
        if (!line.contains("commit") || !line["commit"].is_number()) return;
        const auto commit = line["commit"].get<std::uint64_t>();
        if (commit >= highest) {
            highest = commit;
        } else {
            line.erase("commit");
            lowers_commit_ = true;
        }
    }

    // TLC calls every step "Next" if that formula is more than a disjunction of actions, as in Ongaro's specification.
    // So a restart and a lost message are also recognized by their effects.
    bool is_restart(const TlcState& state, const Json& before, const Json& after) const {
        if (before.empty() || before == after || !ended_messages_.empty()) return false;
        const bool forgets_commit = before.value("commit", Json(0)) != 0 && after.value("commit", Json()) == 0;
        return state.action_has({"Restart"}) || (forgets_commit && after.value("role", "") == "follower");
    }

    // Returns whether a message that left the network in this step was lost. Unless the action's name decides, it was
    // lost if the step neither `sends` a message nor changes the receiver.
    bool is_lost(const TlcState& state, const std::string& receiver, bool sends) const {
        if (state.action_has({"Drop", "Lose"})) return true;
        if (sends || state.action_has({"Receive", "Recv", "Handle", "Deliver"})) return false;
        const auto text_at_receiver = [&](const TlaValue* variable) {
            const bool is_by_node = variable != nullptr && variable->values.size() == nodes_.size();
            const TlaValue* value = is_by_node ? variable->at(receiver) : nullptr;
            return value == nullptr ? std::string() : value->text;
        };
        return std::ranges::all_of(state.variables, [&](const auto& variable) {
            return text_at_receiver(&variable.second) == text_at_receiver(previous_state_->variable({variable.first}));
        });
    }

    // Returns the value as a JSON number if it is one, and otherwise as a string.
    static Json number_json(const TlaValue& value) {
        const bool is_number = !value.text.empty() && value.text.size() < 16 &&
                               value.text.find_first_not_of("0123456789") == std::string::npos;
        return is_number ? Json(std::stoull(value.text)) : Json(value.text);
    }

    // An entry is either a bare term, or a record whose first field other than "term" is taken as the command.
    static Json log_json(const TlaValue& log) {
        Json entries = Json::array();
        for (const TlaValue& entry : log.values) {
            const TlaValue* term = entry.at("term");
            Json written{{"term", number_json(term != nullptr ? *term : entry)}};
            for (std::size_t i = 0; i < entry.keys.size(); ++i) {
                if (entry.keys[i].text != "term" && !written.contains("op"))
                    written["op"] = number_json(entry.values[i]);
            }
            entries.push_back(std::move(written));
        }
        return entries;
    }

    Json by_node(const TlaValue& indexes) const {
        Json object = Json::object();
        for (const std::string& node : nodes_) {
            const TlaValue* index = indexes.at(node);
            const Json number = index == nullptr ? Json() : number_json(*index);
            if (number.is_number()) object[node] = number;
        }
        return object;
    }

    Json node_json(const TlcState& state, const std::string& node) const {
        Json object = Json::object();
        const auto with_variable = [&](std::initializer_list<std::string_view> names, auto callback) {
            const TlaValue* all = state.variable(names);
            const TlaValue* value = all == nullptr ? nullptr : all->at(node);
            if (value != nullptr) callback(*value);
        };
        with_variable({"currentTerm", "current_term", "term"},
                      [&](const TlaValue& value) { object["term"] = number_json(value); });
        with_variable({"state", "role", "leadershipState"}, [&](const TlaValue& value) {
            // The first letter is left out, because it may be in either case.
            const bool is_leader = value.text.find("eader") != std::string::npos;
            const bool is_candidate = value.text.find("andidate") != std::string::npos;
            object["role"] = "follower";
            if (is_candidate) object["role"] = "candidate";
            if (is_leader) object["role"] = "leader";
        });
        with_variable({"votedFor", "voted_for"}, [&](const TlaValue& value) {
            object["voted_for"] = is_node(value.text) ? Json(value.text) : Json();
        });
        with_variable({"log"}, [&](const TlaValue& value) { object["log"] = log_json(value); });
        with_variable({"commitIndex", "commit_index"},
                      [&](const TlaValue& value) { object["commit"] = number_json(value); });
        if (object.value("role", "") == "candidate") {
            with_variable({"votesGranted"}, [&](const TlaValue& value) {
                Json granted = Json::array();
                for (const TlaValue& voter : value.values)
                    granted.push_back(voter.text);
                object["votes"] = Json{{"granted", std::move(granted)}};
            });
        }
        if (object.value("role", "") == "leader") {
            with_variable({"matchIndex"}, [&](const TlaValue& value) { object["match"] = by_node(value); });
            with_variable({"nextIndex"}, [&](const TlaValue& value) { object["next"] = by_node(value); });
        }
        return object;
    }

    // Writes an event for each message that has left the network, and appends the new messages to `sent`.
    // `messages` is either a bag (each message with its count) or a set.
    void diff_messages(const TlaValue& messages, const TlcState& state, std::vector<Json>& sent) {
        struct CountedMessage {
            const TlaValue* value;
            std::size_t copies;
        };
        std::map<std::string, CountedMessage> current; // keyed by the message's text
        const bool is_bag = !messages.keys.empty();
        for (std::size_t i = 0; i < messages.values.size(); ++i) {
            const TlaValue& message = is_bag ? messages.keys[i] : messages.values[i];
            const Json copies = is_bag ? number_json(messages.values[i]) : Json(1);
            current[message.text] = {&message, copies.is_number() ? copies.get<std::size_t>() : 0};
        }
        const bool sends = std::ranges::any_of(current, [this](const auto& message) {
            return std::min(message.second.copies, kMaxCopies) > in_flight_[message.first].size();
        });
        const bool is_duplicated_by_network = state.action_has({"Duplicate"});
        for (auto& [text, waiting] : in_flight_) {
            const auto found = current.find(text);
            const std::size_t remaining = found == current.end() ? 0 : found->second.copies;
            while (waiting.size() > remaining) {
                Json end_event = std::move(waiting.front());
                waiting.pop_front();
                if (end_event.is_null()) continue;
                end_event["at"] = now_;
                end_event["event"] =
                    is_lost(state, end_event.value("to", ""), sends) ? "message_lost" : "message_delivered";
                write(end_event);
                ended_messages_.push_back(std::move(end_event));
            }
        }
        for (const auto& [text, message] : current) {
            std::deque<Json>& waiting = in_flight_[text];
            while (waiting.size() < std::min<std::size_t>(message.copies, kMaxCopies)) {
                Json line = message_json(*message.value);
                if (!line.is_null()) line["message"] = ++message_count_;
                waiting.push_back(line);
                if (line.is_null() || is_duplicated_by_network) continue;
                sent.push_back(std::move(line));
            }
        }
    }

    // Returns null for messages from a node to itself, and for message types that are not in Figure 2.
    Json message_json(const TlaValue& message) const {
        const auto field = [&](std::initializer_list<std::string_view> names) -> const TlaValue* {
            for (const std::string_view name : names) {
                if (const TlaValue* found = message.at(name)) return found;
            }
            return nullptr;
        };
        const TlaValue* type = field({"mtype", "type"});
        const TlaValue* from = field({"msource", "src", "from", "source"});
        const TlaValue* to = field({"mdest", "dst", "to", "dest"});
        if (type == nullptr || from == nullptr || to == nullptr) return {};
        const bool is_reply =
            type->text.find("Resp") != std::string::npos || type->text.find("Reply") != std::string::npos;
        const bool is_vote = type->text.find("RequestVote") != std::string::npos;
        const bool is_append = type->text.find("AppendEntries") != std::string::npos;
        const bool between_nodes = from->text != to->text && is_node(from->text) && is_node(to->text);
        if (!between_nodes || (!is_vote && !is_append)) return {};
        Json line{{"at", now_}, {"event", "message_sent"}, {"message", 0}};
        line["type"] = std::string(is_vote ? "RequestVote" : "AppendEntries") + (is_reply ? "Reply" : "");
        line["from"] = from->text;
        line["to"] = to->text;
        const auto add = [&](std::string_view key, std::initializer_list<std::string_view> names) {
            const TlaValue* value = field(names);
            if (value == nullptr) return;
            const bool is_boolean = value->text == "TRUE" || value->text == "FALSE";
            line[std::string(key)] = is_boolean ? Json(value->text == "TRUE") : number_json(*value);
        };
        add("term", {"mterm", "term"});
        add("last_log_index", {"mlastLogIndex", "lastLogIndex"});
        add("last_log_term", {"mlastLogTerm", "lastLogTerm"});
        add("vote_granted", {"mvoteGranted", "voteGranted"});
        add("prev_log_index", {"mprevLogIndex", "prevLogIndex"});
        add("prev_log_term", {"mprevLogTerm", "prevLogTerm"});
        add("leader_commit", {"mcommitIndex", "commitIndex", "leaderCommit"});
        add("success", {"msuccess", "success"});
        add("match_index", {"mmatchIndex", "matchIndex"});
        const TlaValue* entries = field({"mentries", "entries"});
        if (entries != nullptr) line["entries"] = log_json(*entries);
        if (line.contains("success") && line["success"] == false) add_rejected_index(line);
        const bool lacks_result = is_reply && !line.contains(is_vote ? "vote_granted" : "success");
        return lacks_result ? Json() : line;
    }

    // If the rejected request has the same term as the reply, its previous entry did not match. Adds that index to the
    // reply.
    void add_rejected_index(Json& rejection) const {
        for (const Json& request : ended_messages_) {
            const bool is_matching_request = request["from"] == rejection["to"] && request["to"] == rejection["from"];
            if (is_matching_request && request.contains("prev_log_index") &&
                request.value("term", Json()) == rejection["term"]) {
                rejection["prev_log_index"] = request["prev_log_index"];
            }
        }
    }

    static constexpr std::size_t kMaxCopies = 100; // further copies of a message are ignored

    TlcTrace trace_;
    std::vector<std::string> nodes_;
    std::vector<Json> previous_nodes_; // each node as of the previous state
    // Maps a message's text to the send event of each copy. The event is null if message_json() leaves it out.
    std::map<std::string, std::deque<Json>> in_flight_;
    std::vector<Json> ended_messages_; // those that were delivered or lost in this step
    std::uint64_t message_count_ = 0;
    std::vector<std::uint64_t> highest_commits_; // of each node since it started
    bool lowers_commit_ = false;
    int now_ = 0;
    const TlcState* previous_state_ = nullptr;
    Conversion result_;
};

} // namespace

ConversionResult convert_tlc(std::string_view text) {
    return TlcConverter(read_states(text)).run();
}

} // namespace file::inline abi
