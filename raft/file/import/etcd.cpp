#include "raft/file/import/etcd.h"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include <nlohmann/json.hpp>

#include "raft/core/join.h"
#include "raft/core/types.h"
#include "raft/file/import/etcd_events.h"
#include "raft/file/text/json_writer.h"

namespace file::inline abi {
namespace {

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

struct EtcdNode {
    bool started = false;
    bool is_loading = false; // see EtcdEvent::precedes_stored_state
    std::uint64_t commit = 0;
    std::uint64_t emitted_last_index = 0; // the end of its log according to the output so far
    Members members;
    Json emitted_state = Json::object(); // its state according to the output so far
    LogTerms terms;
    raft::Term leader_term = 0;          // its term if it was leader in the previous event, otherwise 0
    std::optional<EtcdMessage> received; // entries or a snapshot that it has not acknowledged yet
    // The terms of the entries in `received`.
    std::vector<raft::Term> received_entry_terms;
};

class EtcdConverter {
  public:
    ConversionResult run(std::string_view text) {
        auto parsed = read_etcd_events(text);
        if (const auto* problem = std::get_if<Problem>(&parsed)) return *problem;
        auto& [events, timed, skipped_lines] = std::get<EtcdEvents>(parsed);
        result_.note_skipped_lines(skipped_lines);
        result_.note_undone_events(remove_undone_events(events));
        for (const EtcdEvent& event : events)
            add_names(event);
        Json head{{"event", "cluster"}, {"nodes", names_}, {"at", 0}};
        // The first event that lists voters gives the initial members. Without one, all nodes are voters.
        Members initial{.voters = {names_.begin(), names_.end()}, .old_voters = {}, .learners = {}};
        for (const EtcdEvent& event : events) {
            const Members members = members_of(event);
            if (members.voters.empty()) continue;
            if (members.voters != initial.voters) {
                initial.voters = members.voters;
                head["members"] = members.voters;
            }
            break;
        }
        for (const std::string& name : names_)
            nodes_[name].members = initial;
        if (!omitted_names_.empty()) {
            const std::string names = raft::join(omitted_names_, ", ");
            head["name"] = "etcd, without node " + names; // at most nine nodes are supported
            result_.note_omitted_nodes(names);
        }
        write(head);
        for (const EtcdEvent& event : events) {
            if (timed) at_ = static_cast<double>(event.time.value_or(0) - events.front().time.value_or(0)) / 1e3;
            convert_event(event);
        }
        return std::move(result_);
    }

  private:
    // Node names are numbers, so "9" comes before "10".
    struct NumericOrder {
        bool operator()(const std::string& a, const std::string& b) const {
            return a.size() != b.size() ? a.size() < b.size() : a < b;
        }
    };

    void add_name(const std::string& name) {
        if (names_.contains(name)) return;
        if (names_.size() < raft::kMaxNodes) {
            names_.insert(name);
        } else {
            omitted_names_.insert(name);
        }
    }

    void add_names(const EtcdEvent& event) {
        add_name(event.node);
        const std::set<std::string, NumericOrder> voters(event.voters.begin(), event.voters.end());
        for (const std::string& voter : voters)
            add_name(voter);
    }

    // The list of voters is empty until the node has applied a configuration. ApplyConfChange lists the previous
    // voters, which are incomplete while a starting node adds them one by one.
    Members members_of(const EtcdEvent& event) const {
        Members members;
        if (event.name == "ApplyConfChange") return members;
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

    // Updates the node's view of the membership, and adds the parts that changed to `line`.
    void add_members(EtcdNode& node, const EtcdEvent& event, Json& line) const {
        Members members = members_of(event);
        if (members.voters.empty()) members = node.members;
        members.learners = learners_;
        if (members.voters != node.members.voters || members.old_voters != node.members.old_voters) {
            line["members"] = members.voters;
            if (!members.old_voters.empty()) line["old_members"] = members.old_voters;
        }
        if (members.learners != node.members.learners) line["learners"] = members.learners;
        node.members = std::move(members);
    }

    void write(const Json& line) { result_.events += one_line(line) + '\n'; }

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
        EtcdNode& node = nodes_[event.node];
        node.is_loading = event.precedes_stored_state(node.is_loading);
        if (event.name == "InitState") restart(node, event.node);
        if (node.is_loading) return;
        node.started = true;
        if (message && event.name.starts_with("Receive")) deliver(*message, node);
        const auto changed = apply_received(node, event);
        write_state_changes(node, event, changed);
        if (message && event.name.starts_with("Send")) send(*message, node);
    }

    void restart(EtcdNode& node, const std::string& name) {
        if (!node.started) return;
        Json line = new_line(name);
        line["event"] = "restart";
        write(line);
        node.emitted_state = Json::object();
        node.leader_term = 0;
        node.received.reset();
    }

    // Applies the request that the node received last, if this event shows its effect. Returns the first index at which
    // the log changed.
    std::optional<std::uint64_t> apply_received(EtcdNode& node, const EtcdEvent& event) {
        if (!node.received || node.received->term != event.term) return std::nullopt;
        const EtcdMessage& request = *node.received;
        if (request.type == "MsgSnap") {
            // A node that restores a snapshot applies its configuration before it answers. One that already has the
            // snapshot's last entry keeps its log.
            const std::uint64_t index = request.entries; // for MsgSnap, this is the snapshot's last index
            const bool restores = node.commit < index && event.commit == index && event.last_index == index &&
                                  (event.name == "ApplyConfChange" || node.terms.last() != index);
            if (restores) {
                pending_snapshot_ = index;
                node.terms.reset_to(index);
            }
            return std::nullopt;
        }
        const std::optional<EtcdMessage>& answer = event.message;
        if (!answer || answer->type != "MsgAppResp" || answer->to != request.from) return std::nullopt;
        // A request that starts below the commit index is acknowledged without looking at its entries.
        const bool appends = !answer->reject && request.index >= node.commit && request.index <= node.terms.last();
        std::optional<std::uint64_t> first;
        for (std::size_t i = 0; appends && i < node.received_entry_terms.size(); ++i) {
            const auto changed = node.terms.set(request.index + i + 1, node.received_entry_terms[i]);
            if (!first) first = changed;
        }
        node.received.reset();
        return first;
    }

    void write_state_changes(EtcdNode& node, const EtcdEvent& event, std::optional<std::uint64_t> first_changed) {
        const bool is_leader = event.role == "StateLeader";
        Json state = Json::object();
        state["term"] = event.term;
        state["role"] = "follower";
        if (event.role == "StateCandidate") state["role"] = "candidate";
        if (is_leader) state["role"] = "leader";
        if (event.vote != "0") {
            state["voted_for"] = event.vote;
        } else if (omitted_names_.empty()) { // otherwise it may have voted for an omitted node
            state["voted_for"] = nullptr;
        }
        Json line = new_line(event.node);
        // A line with a new term must repeat the role and the vote.
        const bool is_new_term = node.emitted_state.value("term", Json()) != state["term"];
        for (const auto& [key, value] : state.items()) {
            if (is_new_term || !node.emitted_state.contains(key) || node.emitted_state[key] != value) line[key] = value;
        }
        add_members(node, event, line);
        if (pending_snapshot_) line["snapshot"] = *pending_snapshot_;
        pending_snapshot_.reset();
        // Entries that a leader appends have its term.
        const raft::Term new_entry_term = node.leader_term == event.term ? event.term : 0;
        add_log(node, event.last_index, new_entry_term, first_changed, line);
        node.commit = event.commit;
        state["commit"] = node.commit;
        if (!node.emitted_state.contains("commit") || node.emitted_state["commit"] != state["commit"])
            line["commit"] = state["commit"];
        const std::size_t base_keys = at_.is_null() ? 1 : 2; // "node", and "at" if the trace has times
        if (line.size() > base_keys) write(line);
        node.emitted_state = std::move(state);
        node.leader_term = is_leader ? event.term : 0;
    }

    // Makes the node's log end at `last`, and adds the change to `line`. Missing entries get `new_entry_term`, which is
    // 0 if it is unknown.
    static void add_log(EtcdNode& node, std::uint64_t last, raft::Term new_entry_term,
                        std::optional<std::uint64_t> first_changed, Json& line) {
        LogTerms& terms = node.terms;
        const std::uint64_t previous_last = node.emitted_last_index;
        node.emitted_last_index = last;
        terms.truncate(last);
        if (last > terms.last() && !first_changed) first_changed = terms.last() + 1;
        if (last > terms.last() + kMaxTrackedEntries) {
            terms.reset_to(last);
            first_changed.reset();
        }
        while (terms.last() < last)
            terms.set(terms.last() + 1, new_entry_term);
        Json list = Json::array();
        // The changed entries are listed if one replaces an entry or has a known term. Otherwise `last` is enough.
        bool needs_list = first_changed && *first_changed <= std::min(previous_last, last);
        for (std::uint64_t index = first_changed.value_or(last + 1); index <= last; ++index) {
            needs_list = needs_list || terms.at(index) != 0;
            list.push_back(terms.at(index) != 0 ? Json(terms.at(index)) : Json());
        }
        if (needs_list) {
            line["first"] = last + 1 - list.size();
            line["log"] = std::move(list);
        } else if (last != previous_last) {
            line["log"] = last;
        }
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

    void send(const EtcdMessage& message, const EtcdNode& sender) {
        SentMessage sent{.number = ++message_count_, .entry_terms = {}};
        const bool has_entries = message.type == "MsgApp";
        const std::uint64_t entries = has_entries ? std::min(message.entries, kMaxTrackedEntries) : 0;
        for (std::uint64_t i = 1; i <= entries; ++i)
            sent.entry_terms.push_back(sender.terms.at(message.index + i));
        Json line = message_json(message);
        if (!line.is_null()) {
            line["message"] = sent.number;
            const bool are_terms_known = std::ranges::find(sent.entry_terms, raft::Term{0}) == sent.entry_terms.end();
            if (has_entries) line["entries"] = are_terms_known ? Json(sent.entry_terms) : Json(entries);
            write(line);
        }
        in_flight_[message.text].push_back(std::move(sent));
    }

    void deliver(const EtcdMessage& message, EtcdNode& receiver) {
        std::deque<SentMessage>& waiting = in_flight_[message.text];
        SentMessage sent{.number = 0, .entry_terms = {}};
        if (waiting.empty()) { // the trace lacks the send, so the terms of the entries are unknown
            sent.number = ++message_count_;
            sent.entry_terms.resize(std::min(message.entries, kMaxTrackedEntries));
        } else {
            sent = std::move(waiting.front());
            waiting.pop_front();
        }
        const bool has_entries = message.type == "MsgApp";
        receiver.received.reset();
        if (has_entries || message.type == "MsgSnap") {
            receiver.received = message;
            receiver.received_entry_terms = has_entries ? sent.entry_terms : std::vector<raft::Term>();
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
    std::map<std::string, EtcdNode> nodes_;
    std::map<std::string, std::deque<SentMessage>> in_flight_; // keyed by the full text of the message
    std::uint64_t message_count_ = 0;
    // The last index of a restored snapshot that has not been written yet.
    std::optional<std::uint64_t> pending_snapshot_;
    Json at_; // the time of the current event in ms; null if the trace has no times
    Conversion result_;
};

} // namespace

ConversionResult convert_etcd(std::string_view text) {
    return EtcdConverter().run(text);
}

} // namespace file::inline abi
