#include "raft/file/import/etcd_events.h"

#include <algorithm>
#include <map>
#include <utility>

#include "raft/file/import/date_time.h"
#include "raft/file/text/field.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/splitter.h"

namespace file::inline abi {
namespace {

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

EtcdMessage read_etcd_message(const Fields& fields) {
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
    if (fields["msg"].present()) event.message = read_etcd_message(Fields(fields["msg"]));
    return event;
}

EtcdEvent read_line(const Fields& line) {
    const Field inner = line["event"];
    EtcdEvent event = read_event(inner.present() ? Fields(inner) : line);
    const Field ts = line["ts"];
    const auto seconds = ts.present() ? number_in(*ts.value()) : std::nullopt;
    if (seconds) event.time = time_of_seconds(*seconds);
    const auto* text = ts.present() ? std::get_if<std::string>(&ts.value()->value) : nullptr;
    if (const auto date = text != nullptr ? read_date_time(*text) : std::nullopt) event.time = date->time;
    return event;
}

// Finds the events that restarts undid. A node's changes are handed out with a Ready, and are stored before the next.
class UndoneEvents {
  public:
    explicit UndoneEvents(const std::vector<EtcdEvent>& events) : events_(events), is_undone_(events.size()) {}

    std::vector<bool> find() {
        for (std::size_t i = 0; i < events_.size(); ++i) {
            const EtcdEvent& event = events_[i];
            Process& process = processes_[event.node];
            if (event.message && event.name.starts_with("Receive")) last_received_[event.message->text] = i;
            process.traces_ready = process.traces_ready || event.name == "Ready";
            const bool was_loading = std::exchange(process.is_loading, event.precedes_stored_state(process.is_loading));
            if (process.is_loading) continue;
            if (was_loading) {
                if (process.traces_ready) undo(process.events, event);
                process.events.clear();
            }
            process.events.push_back(i);
        }
        return std::move(is_undone_);
    }

  private:
    struct Process {
        std::vector<std::size_t> events; // since it started
        bool is_loading = false;
        bool traces_ready = false;
    };

    // Marks nothing if the node lost what it must have stored.
    void undo(const std::vector<std::size_t>& before, const EtcdEvent& restored) {
        int readies = 0;
        for (auto position = before.rbegin(); position != before.rend(); ++position) {
            const EtcdEvent& event = events_[*position];
            if (event.term == restored.term && event.vote == restored.vote && event.last_index == restored.last_index) {
                std::for_each(before.rbegin(), position, [this](std::size_t i) { is_undone_[i] = true; });
                return;
            }
            if (event.name == "Ready") ++readies;
            if (readies > 1 || is_received_promise(*position)) return;
        }
    }

    bool is_received_promise(std::size_t i) const {
        const std::optional<EtcdMessage>& message = events_[i].message;
        if (!message || !events_[i].name.starts_with("Send") || message->reject) return false;
        if (message->type != "MsgVoteResp" && message->type != "MsgAppResp") return false;
        const auto received = last_received_.find(message->text);
        return received != last_received_.end() && received->second > i;
    }

    const std::vector<EtcdEvent>& events_;
    std::vector<bool> is_undone_;
    std::map<std::string, Process> processes_;
    std::map<std::string, std::size_t> last_received_; // keyed by the full text of the message
};

} // namespace

std::variant<EtcdEvents, Problem> read_etcd_events(std::string_view text) {
    EtcdEvents trace;
    std::vector<EtcdEvent>& events = trace.events;
    EventSplitter splitter(text);
    for (EventText event = splitter.next(); !event.text.empty(); event = splitter.next()) {
        if (event.text.find("\"nid\"") == std::string_view::npos) {
            ++trace.skipped_lines;
            continue;
        }
        const auto parsed = parse_json(event.text, event.begin);
        if (const auto* problem = std::get_if<Problem>(&parsed)) {
            if (!events.empty() && splitter.is_truncated(event)) break;
            return locate_in_event(*problem, event);
        }
        FirstProblem problem;
        events.push_back(read_line(Fields(Field(&std::get<JsonValue>(parsed), "", problem, KeyMatching::Exact))));
        if (problem.found()) return locate_in_event(*problem.get(), event);
    }
    if (events.empty()) {
        return Problem{
            "line 1",
            "no line has an event, expected an object with \"name\" and \"nid\", or a line of a server's log "
            "such as \"8e9e05c52164694d became leader at term 2\""};
    }
    // Nodes write concurrently, so events may be out of order.
    trace.timed = std::ranges::all_of(events, [](const EtcdEvent& event) { return event.time.has_value(); });
    if (trace.timed) std::ranges::stable_sort(events, {}, &EtcdEvent::time);
    return trace;
}

std::size_t remove_undone_events(std::vector<EtcdEvent>& events) {
    const std::vector<bool> is_undone = UndoneEvents(events).find();
    std::vector<EtcdEvent> kept;
    for (std::size_t i = 0; i < events.size(); ++i) {
        if (!is_undone[i]) kept.push_back(std::move(events[i]));
    }
    events = std::move(kept);
    return is_undone.size() - events.size();
}

} // namespace file::inline abi
