#include "raft/file/import/etcd.h"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <cstdlib>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/types.h"
#include "raft/file/text/field.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/json_writer.h"
#include "raft/file/text/splitter.h"

namespace file {
namespace {

// --- Parsing ---

struct EtcdMessage {
    std::string type;
    std::string from;
    std::string to;
    raft::Term term = 0;
    std::uint64_t index = 0;
    raft::Term log_term = 0;
    std::uint64_t entries = 0;
    std::uint64_t commit = 0;
    bool reject = false;
    std::uint64_t reject_hint = 0;
    std::string text; // the whole message as JSON text
};

struct EtcdChange {
    std::string node;
    bool adds_learner = false;
};

struct EtcdEvent {
    std::optional<double> seconds;
    std::string name;
    std::string node;
    std::string role;
    std::string vote; // "0": nobody
    raft::Term term = 0;
    std::uint64_t commit = 0;
    std::uint64_t last_index = 0;
    std::vector<std::string> voters;
    std::vector<std::string> old_voters; // the old voters in joint consensus
    std::vector<EtcdChange> changes;     // membership changes that a leader proposes
    std::optional<EtcdMessage> message;
};

std::uint64_t number_or_zero(const Field& field) {
    return field.present() ? field.unsigned_integer(0) : 0;
}

std::string text_or_empty(const Field& field) {
    return field.present() ? field.text("a text") : std::string();
}

// etcd writes node ids as strings, but a tool that processed the trace may have turned them into numbers.
std::string read_node_id(const Field& field) {
    if (!field.present()) return {};
    return number_in(*field.value()) ? std::to_string(field.unsigned_integer(0)) : field.text("the number of a node");
}

std::vector<std::string> read_node_ids(const Field& list) {
    std::vector<std::string> nodes;
    if (std::holds_alternative<std::nullptr_t>(list.value()->value)) return nodes; // Go writes a nil slice as null
    for (std::size_t i = 0; i < list.list("a list of nodes").size(); ++i)
        nodes.push_back(read_node_id(list.element(i)));
    return nodes;
}

EtcdMessage read_message(const Fields& fields) {
    return {.type = text_or_empty(fields["type"]),
            .from = read_node_id(fields["from"]),
            .to = read_node_id(fields["to"]),
            .term = number_or_zero(fields["term"]),
            .index = number_or_zero(fields["index"]),
            .log_term = number_or_zero(fields["logTerm"]),
            .entries = number_or_zero(fields["entries"]),
            .commit = number_or_zero(fields["commit"]),
            .reject = fields["reject"].present() && fields["reject"].boolean(),
            .reject_hint = number_or_zero(fields["rejectHint"]),
            .text = compact_json(*fields.as_field().value())};
}

std::vector<EtcdChange> read_changes(const Field& prop) {
    std::vector<EtcdChange> changes;
    if (!prop.present()) return changes;
    const Field cc = Fields(prop)["cc"];
    if (!cc.present()) return changes;
    const Field list = Fields(cc)["changes"];
    if (!list.present()) return changes;
    for (std::size_t i = 0; i < list.list("a list of changes").size(); ++i) {
        const Fields change(list.element(i));
        changes.push_back({read_node_id(change["nid"]), text_or_empty(change["action"]) == "AddLearner"});
    }
    return changes;
}

EtcdEvent read_event(const Fields& fields) {
    EtcdEvent event;
    event.name = text_or_empty(fields["name"]);
    event.node = read_node_id(fields["nid"]);
    if (event.node.empty()) fields["nid"].reject("the number of a node");
    event.role = text_or_empty(fields["role"]);
    event.last_index = number_or_zero(fields["log"]);
    const Fields state(fields["state"]);
    event.vote = read_node_id(state["vote"]);
    event.term = number_or_zero(state["term"]);
    event.commit = number_or_zero(state["commit"]);
    if (const Field conf = fields["conf"]; conf.present()) {
        const std::size_t lists = conf.list("the lists of voters").size();
        if (lists > 0) event.voters = read_node_ids(conf.element(0));
        if (lists > 1) event.old_voters = read_node_ids(conf.element(1));
    }
    if (event.name == "ChangeConf") event.changes = read_changes(fields["prop"]);
    if (fields["msg"].present()) event.message = read_message(Fields(fields["msg"]));
    return event;
}

EtcdEvent read_line(const Fields& line) {
    const Field inner = line["event"];
    EtcdEvent event = read_event(inner.present() ? Fields(inner) : line);
    const Field ts = line["ts"];
    const auto seconds = ts.present() ? number_in(*ts.value()) : std::nullopt;
    if (seconds) event.seconds = std::strtod(seconds->c_str(), nullptr);
    return event;
}

// Returns all events of a trace, or the problem with the first invalid one. Lines that are not events are skipped.
std::variant<std::vector<EtcdEvent>, Problem> read_etcd_events(std::string_view text) {
    std::vector<EtcdEvent> events;
    EventSplitter splitter(text);
    for (EventText event = splitter.next(); !event.text.empty(); event = splitter.next()) {
        if (event.text.find("\"nid\"") == std::string_view::npos) continue;
        const auto parsed = parse_json(event.text, event.begin);
        if (const auto* problem = std::get_if<Problem>(&parsed)) {
            if (!events.empty() && splitter.is_truncated(event)) break;
            return locate_in_event(*problem, event);
        }
        FirstProblem problem;
        events.push_back(read_line(Fields(Field(&std::get<JsonValue>(parsed), "", problem, KeyMatching::Exact))));
        if (problem.found()) return locate_in_event(*problem.get(), event);
    }
    if (!events.empty()) return events;
    return Problem{"line 1", "no line has an event, expected an object with \"name\" and \"nid\""};
}

// --- Conversion to events ---

// The terms of a node's log entries. Terms up to `start_` are unknown, and 0 also means unknown.
class LogTerms {
  public:
    std::uint64_t last() const { return start_ + terms_.size(); }
    void reset_to(std::uint64_t index) {
        start_ = index;
        terms_.clear();
    }
    // Sets the term at `index`; if it differs, drops the later entries. Returns `index` if the log changed, otherwise
    // nullopt.
    std::optional<std::uint64_t> set(std::uint64_t index, raft::Term term) {
        if (index <= start_) return std::nullopt;
        if (index <= last() && terms_[index - start_ - 1] == term) return std::nullopt;
        terms_.resize(index - start_ - 1);
        terms_.push_back(term);
        return index;
    }
    void truncate(std::uint64_t last) {
        if (last < start_) reset_to(last);
        if (last < this->last()) terms_.resize(last - start_);
    }
    raft::Term at(std::uint64_t index) const {
        return index > start_ && index <= last() ? terms_[index - start_ - 1] : 0;
    }

  private:
    std::uint64_t start_ = 0;
    std::vector<raft::Term> terms_;
};

// The cluster membership as one node sees it.
struct Members {
    std::set<std::string> voters;
    std::set<std::string> old_voters; // in joint consensus
    std::set<std::string> learners;
};

struct Node {
    bool started = false;
    Members members;
    Json last_state = Json::object(); // the state that was written last
    LogTerms terms;
    raft::Term leader_term = 0;          // its term if it was leader in the previous event, otherwise 0
    std::optional<EtcdMessage> received; // entries or a snapshot that it has not acknowledged yet
    std::vector<raft::Term> entry_terms;
};

class EtcdConverter {
  public:
    ConversionResult run(std::string_view text) {
        auto parsed = read_etcd_events(text);
        if (const auto* problem = std::get_if<Problem>(&parsed)) return *problem;
        auto& events = std::get<std::vector<EtcdEvent>>(parsed);
        for (const EtcdEvent& event : events)
            add_names(event);
        // Nodes write concurrently, so events may be out of order.
        const bool timed =
            std::ranges::all_of(events, [](const EtcdEvent& event) { return event.seconds.has_value(); });
        if (timed) std::ranges::stable_sort(events, {}, [](const EtcdEvent& event) { return *event.seconds; });
        Json head{{"event", "cluster"}, {"nodes", names_}, {"at", 0}};
        Members first{.voters = {names_.begin(), names_.end()}, .old_voters = {}, .learners = {}};
        for (const EtcdEvent& event : events) {
            const Members members = members_of(event);
            if (members.voters.empty()) continue;
            if (members.voters != first.voters) head["members"] = first.voters = members.voters;
            break;
        }
        for (const std::string& name : names_)
            nodes_[name].members = first;
        if (!omitted_names_.empty()) {
            std::string names;
            for (const std::string& name : omitted_names_)
                names += (names.empty() ? "" : ", ") + name;
            head["name"] = "etcd, without node " + names; // at most nine nodes are supported
        }
        write(head);
        for (const EtcdEvent& event : events) {
            at_ = timed ? Json(std::round((*event.seconds - *events.front().seconds) * 1e6) / 1e3) : Json();
            convert_event(event);
        }
        return std::move(text_);
    }

  private:
    struct NumericOrder {
        bool operator()(const std::string& a, const std::string& b) const {
            return a.size() != b.size() ? a.size() < b.size() : a < b;
        }
    };

    void add_name(const std::string& name) {
        if (names_.contains(name)) return;
        (names_.size() < raft::kMaxNodes ? names_ : omitted_names_).insert(name);
    }

    void add_names(const EtcdEvent& event) {
        add_name(event.node);
        const std::set<std::string, NumericOrder> voters(event.voters.begin(), event.voters.end());
        std::ranges::for_each(voters, [this](const std::string& voter) { add_name(voter); });
    }

    // The list of voters is empty until the node has applied a configuration.
    Members members_of(const EtcdEvent& event) const {
        Members members;
        const auto is_known = [this](const std::string& voter) { return names_.contains(voter); };
        std::ranges::copy_if(event.voters, std::inserter(members.voters, members.voters.end()), is_known);
        std::ranges::copy_if(event.old_voters, std::inserter(members.old_voters, members.old_voters.end()), is_known);
        return members;
    }

    // A leader logs the change that it proposes, and each node logs when it applies the change.
    void track_learners(const EtcdEvent& event) {
        if (event.name == "ApplyConfChange") learners_ = pending_learners_;
        if (event.name != "ChangeConf") return;
        pending_learners_ = learners_;
        for (const EtcdChange& change : event.changes) {
            if (change.adds_learner && names_.contains(change.node)) {
                pending_learners_.insert(change.node);
            } else {
                pending_learners_.erase(change.node);
            }
        }
    }

    void add_members(Node& node, const EtcdEvent& event, Json& line) const {
        Members members = members_of(event);
        if (members.voters.empty()) return;
        members.learners = learners_;
        if (members.voters != node.members.voters || members.old_voters != node.members.old_voters) {
            line["members"] = members.voters;
            if (!members.old_voters.empty()) line["old_members"] = members.old_voters;
        }
        if (members.learners != node.members.learners) line["learners"] = members.learners;
        node.members = std::move(members);
    }

    void write(const Json& line) { text_ += one_line(line) + '\n'; }

    Json new_line(const std::string& node) const {
        Json line = Json::object();
        if (!at_.is_null()) line["at"] = at_;
        if (!node.empty()) line["node"] = node;
        return line;
    }

    void convert_event(const EtcdEvent& event) {
        if (!names_.contains(event.node)) return;
        const std::optional<EtcdMessage>& message = event.message;
        track_learners(event);
        Node& node = nodes_[event.node];
        if (event.name == "InitState") {
            if (node.started) {
                Json restart = new_line(event.node);
                restart["event"] = "restart";
                write(restart);
            }
            node.started = true;
        }
        const bool acknowledges = event.name == "SendAppendEntriesResponse" && message && !message->reject;
        const auto changed = acknowledges ? accept(node, *message) : std::nullopt;
        if (message && event.name.starts_with("Receive")) deliver(*message, node);
        write_state_changes(node, event, changed);
        if (message && event.name.starts_with("Send")) send(*message, node);
    }

    // Applies the request that the node now acknowledges. Returns the first index at which its log changed.
    std::optional<std::uint64_t> accept(Node& node, const EtcdMessage& answer) {
        if (!node.received || answer.to != node.received->from) return std::nullopt;
        const EtcdMessage request = *std::exchange(node.received, std::nullopt);
        if (request.type == "MsgSnap") {
            snapshot_ = request.entries;
            node.terms.reset_to(*snapshot_);
            return std::nullopt;
        }
        std::optional<std::uint64_t> first;
        std::uint64_t index = request.index;
        for (const raft::Term term : node.entry_terms) {
            const auto changed = node.terms.set(++index, term);
            if (!first) first = changed;
        }
        return first;
    }

    void write_state_changes(Node& node, const EtcdEvent& event, std::optional<std::uint64_t> changed) {
        const bool is_leader = event.role == "StateLeader";
        Json state = Json::object();
        state["term"] = event.term;
        state["role"] = is_leader ? "leader" : event.role == "StateCandidate" ? "candidate" : "follower";
        if (event.vote != "0") {
            state["voted_for"] = event.vote;
        } else if (omitted_names_.empty()) { // otherwise it may have voted for an omitted node
            state["voted_for"] = nullptr;
        }
        Json line = new_line(event.node);
        for (const auto& [key, value] : state.items()) {
            if (!node.last_state.contains(key) || node.last_state[key] != value) line[key] = value;
        }
        if (line.contains("term") && state.contains("voted_for")) line["voted_for"] = state["voted_for"];
        add_members(node, event, line);
        if (snapshot_) line["snapshot"] = *std::exchange(snapshot_, std::nullopt);
        add_log(node, event.last_index, node.leader_term == event.term ? event.term : 0, changed, line);
        state["commit"] = std::min(event.commit, node.terms.last());
        if (!node.last_state.contains("commit") || node.last_state["commit"] != state["commit"])
            line["commit"] = state["commit"];
        const std::size_t base_keys = at_.is_null() ? 1 : 2;
        if (line.size() > base_keys) write(line);
        node.last_state = std::move(state);
        node.leader_term = is_leader ? event.term : 0;
    }

    // Entries that a leader appends have its term. If the terms of new entries are unknown, only the last index is
    // written.
    static void add_log(Node& node, std::uint64_t last, raft::Term leader_term, std::optional<std::uint64_t> changed,
                        Json& line) {
        LogTerms& terms = node.terms;
        const bool shorter = last < terms.last();
        terms.truncate(last);
        if (last > terms.last() && !changed) changed = terms.last() + 1;
        const bool is_large_gap = last > terms.last() + kMaxTrackedEntries;
        if (is_large_gap) terms.reset_to(last);
        while (terms.last() < last)
            terms.set(terms.last() + 1, leader_term);
        if (!changed || *changed > last) {
            if (shorter) line["log"] = last;
            return;
        }
        Json list = Json::array();
        bool known = !is_large_gap;
        for (std::uint64_t index = *changed; known && index <= last; ++index) {
            known = terms.at(index) != 0;
            list.push_back(terms.at(index));
        }
        if (known) line["first"] = *changed;
        line["log"] = known ? std::move(list) : Json(last);
    }

    // Returns null for message types that are not in Figure 2, and for messages from a node to itself.
    Json message_json(const EtcdMessage& message) const {
        const std::string& type = message.type;
        Json line = new_line("");
        line["event"] = "message_sent";
        line["from"] = message.from;
        line["to"] = message.to;
        line["term"] = message.term;
        const bool are_known = names_.contains(message.from) && names_.contains(message.to);
        if (message.from == message.to || !are_known) return {};
        if (type == "MsgVote") {
            line["type"] = "RequestVote";
            line["last_log_index"] = message.index;
            line["last_log_term"] = message.log_term;
        } else if (type == "MsgVoteResp") {
            line["type"] = "RequestVoteReply";
            line["vote_granted"] = !message.reject;
        } else if (type == "MsgApp") {
            line["type"] = "AppendEntries";
            line["prev_log_index"] = message.index;
            line["prev_log_term"] = message.log_term;
            line["leader_commit"] = message.commit;
        } else if (type == "MsgHeartbeat") {
            line["type"] = "AppendEntries";
            line["leader_commit"] = message.commit;
            line["entries"] = 0;
        } else if (type == "MsgAppResp" || type == "MsgHeartbeatResp") {
            line["type"] = "AppendEntriesReply";
            line["success"] = !message.reject;
            if (message.reject) line["last_log_index"] = message.reject_hint;
            if (type == "MsgAppResp") line[message.reject ? "prev_log_index" : "match_index"] = message.index;
        } else {
            return {};
        }
        return line;
    }

    struct SentMessage {
        std::uint64_t number = 0;
        std::vector<raft::Term> entry_terms;
    };

    void send(const EtcdMessage& message, const Node& sender) {
        SentMessage sent{.number = ++message_count_, .entry_terms = {}};
        const bool has_entries = message.type == "MsgApp";
        const std::uint64_t entries = has_entries ? std::min(message.entries, kMaxTrackedEntries) : 0;
        for (std::uint64_t i = 1; i <= entries; ++i)
            sent.entry_terms.push_back(sender.terms.at(message.index + i));
        Json line = message_json(message);
        if (!line.is_null()) {
            line["message"] = sent.number;
            const bool known = std::ranges::find(sent.entry_terms, raft::Term{0}) == sent.entry_terms.end();
            if (has_entries) line["entries"] = known ? Json(sent.entry_terms) : Json(entries);
            write(line);
        }
        in_flight_[message.text].push_back(std::move(sent));
    }

    void deliver(const EtcdMessage& message, Node& receiver) {
        std::deque<SentMessage>& waiting = in_flight_[message.text];
        SentMessage sent{.number = 0, .entry_terms = {}};
        if (waiting.empty()) {
            sent.number = ++message_count_;
            sent.entry_terms.resize(std::min(message.entries, kMaxTrackedEntries));
        } else {
            sent = std::move(waiting.front());
            waiting.pop_front();
        }
        const bool has_entries = message.type == "MsgApp";
        if (has_entries || message.type == "MsgSnap") {
            receiver.received = message;
            receiver.entry_terms = has_entries ? sent.entry_terms : std::vector<raft::Term>();
        }
        Json line = message_json(message);
        if (line.is_null()) return;
        line["event"] = "message_delivered";
        line["message"] = sent.number;
        if (has_entries) line["entries"] = message.entries;
        write(line);
    }

    static constexpr std::uint64_t kMaxTrackedEntries = 100'000; // longer ranges are not tracked entry by entry

    std::set<std::string, NumericOrder> names_;
    std::set<std::string, NumericOrder> omitted_names_;
    std::set<std::string> learners_;
    std::set<std::string> pending_learners_; // the learners once the change is applied
    std::map<std::string, Node> nodes_;
    std::map<std::string, std::deque<SentMessage>> in_flight_; // keyed by the full text of the message
    std::uint64_t message_count_ = 0;
    std::optional<std::uint64_t> snapshot_;
    Json at_;
    std::string text_;
};

} // namespace

ConversionResult convert_etcd(std::string_view text) {
    return EtcdConverter().run(text);
}

} // namespace file
