#include "raft/file/import/trace_messages.h"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include "raft/core/join.h"
#include "raft/core/message.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/disk_check.h"

namespace file::inline abi {
namespace {

// Returns the key that pairs a send with its delivery or loss: the message's id or, if it has none, its type and both
// nodes. Messages that share a key are distinguished by their other fields.
std::string key_of(const Fields& line, const TraceNames& names) {
    if (line["message"].present()) return "id " + compact_json(*line["message"].value());
    const auto node = [&](std::string_view name) {
        const Field field = line[name].present() ? line[name] : line["node"];
        const auto found = field.present() ? names.find(*field.value()) : std::nullopt;
        return found ? std::string(1, raft::name_of(*found)) : std::string();
    };
    const std::string type = line["type"].present() ? compact_json(*line["type"].value()) : std::string();
    return type + ' ' + node("from") + ' ' + node("to");
}

const JsonValue* find_line_member(const JsonValue& line, std::string_view key) {
    const auto& members = std::get<JsonValue::Object>(line.value);
    const auto found = std::ranges::find(members, key, &JsonMember::key);
    return found == members.end() ? nullptr : &found->value;
}

// A trace gives entries either as a list or as a count. Returns the count as JSON text.
std::optional<std::string> number_of_entries(const JsonValue& entries) {
    if (const auto* list = std::get_if<JsonValue::List>(&entries.value)) return std::to_string(list->size());
    if (const auto* number = std::get_if<JsonNumber>(&entries.value)) return number->text;
    return std::holds_alternative<std::nullptr_t>(entries.value) ? std::optional<std::string>("0") : std::nullopt;
}

// Returns whether the lines of a send and of an `end` (a delivery or loss) agree on every message field that both have.
bool fields_agree(const JsonValue& sent, const JsonValue& end) {
    constexpr std::array<std::string_view, 18> kFields{
        "term",           "vote_granted",  "success",       "last_log_index", "last_log_term",
        "prev_log_index", "prev_log_term", "leader_commit", "match_index",    "conflict_term",
        "conflict_index", "entries_from",  "entries_to",    "asked_in",       "last_included_index",
        "part",           "parts",         "next_part"};
    const auto same = [&](std::string_view key) {
        const JsonValue* sent_value = find_line_member(sent, key);
        const JsonValue* end_value = find_line_member(end, key);
        return sent_value == nullptr || end_value == nullptr || compact_json(*sent_value) == compact_json(*end_value);
    };
    if (!std::ranges::all_of(kFields, same)) return false;
    const JsonValue* sent_entries = find_line_member(sent, "entries");
    const JsonValue* end_entries = find_line_member(end, "entries");
    if (sent_entries == nullptr || end_entries == nullptr) return true;
    const bool both_listed = std::holds_alternative<JsonValue::List>(sent_entries->value) &&
                             std::holds_alternative<JsonValue::List>(end_entries->value);
    return both_listed ? compact_json(*sent_entries) == compact_json(*end_entries)
                       : number_of_entries(*sent_entries) == number_of_entries(*end_entries);
}

// The maximum number of messages in flight of one type between two nodes. Beyond it, the oldest are assumed to be lost.
constexpr std::size_t kMaxInFlight = 1000;

// Returns an empty body of the alternative that has the index `kind` in raft::Body.
template <std::size_t Index = 0>
raft::Body body_of_kind(std::size_t kind) {
    if constexpr (Index < std::variant_size_v<raft::Body>) {
        return kind == Index ? raft::Body(std::in_place_index<Index>) : body_of_kind<Index + 1>(kind);
    } else {
        return {};
    }
}

constexpr bool is_client_message(std::string_view type) {
    return type.starts_with("Client");
}

raft::Body read_type(const Field& type) {
    std::vector<std::string_view> names(raft::kBodyNames.begin(), raft::kBodyNames.end());
    std::erase_if(names, is_client_message);
    const std::string expected = "one of " + raft::join(names, ", ");
    const auto found = find_name(raft::kBodyNames, type.text(expected));
    if (found == raft::kBodyNames.end() || is_client_message(*found)) {
        type.reject(expected);
        return {};
    }
    return body_of_kind(static_cast<std::size_t>(found - raft::kBodyNames.begin()));
}

// Returns the sender's log up to `last`, padded with unknown entries.
raft::Log log_up_to(raft::Index last, raft::Log log, const Field& field, WorkBudget& budget) {
    if (last < log.last_index()) log.remove_from(last + 1);
    fill_up_to(last, log, field, budget);
    return log;
}

// Reads the entries of an AppendEntries: either "entries_from" and "entries_to", or "entries" as a list or a count.
struct EntriesReader {
    const Fields& line;
    const raft::Log& log; // the sender's
    WorkBudget& budget;

    void read(raft::AppendEntries& append) const {
        const Field listed = line["entries"];
        if (listed.present()) {
            const bool is_list = !std::holds_alternative<JsonNumber>(listed.value()->value);
            if (is_list) return read_list(listed, append);
            return read_range(append.prev_log_index + 1,
                              append.prev_log_index + listed.unsigned_integer(0, kMaxEntries), listed, append);
        }
        if (!line["entries_from"].present()) return;
        const raft::Index first = line["entries_from"].unsigned_integer(1, sim::kMaxTerm);
        const Field last = line["entries_to"];
        read_range(first, last.unsigned_integer(first, first + kMaxEntries), last, append);
    }

  private:
    static constexpr std::uint64_t kMaxEntries = 1'000'000;

    void read_list(const Field& entries, raft::AppendEntries& append) const {
        raft::Log carried = log_prefix(append.prev_log_index, entries);
        const std::size_t count = list_size(entries, "a list of entries, or their number");
        for (std::size_t i = 0; i < count && !entries.problem().found(); ++i)
            carried.append(read_trace_entry(entries.element(i)));
        if (!entries.problem().found()) append.entries = carried.slice_from(append.prev_log_index + 1);
    }

    // Takes the entries from the sender's log, or uses unknown entries where the trace has not reported them.
    void read_range(raft::Index first, raft::Index last, const Field& field, raft::AppendEntries& append) const {
        if (last < first || field.problem().found()) return;
        append.prev_log_index = first - 1;
        if (last <= log.last_index()) {
            append.entries = log.slice(first, last);
            return;
        }
        raft::Log carried = log_prefix(first - 1, field);
        fill_up_to(last, carried, field, budget);
        if (!field.problem().found()) append.entries = carried.slice(first, last);
    }

    // The entries of a slice keep their log indexes, so they are cut from a log that has this prefix before them.
    raft::Log log_prefix(raft::Index last, const Field& field) const { return log_up_to(last, log, field, budget); }
};

// Reads the fields of a message body, and clears `is_complete` if one is missing.
struct ReadBody {
    const Fields& line;
    const TraceNames& names;
    bool& is_complete;

    void operator()(std::string_view name, std::uint64_t& number) const {
        const Field field = line[name];
        if (field.present()) number = field.unsigned_integer(0, sim::kMaxTerm);
        is_complete = is_complete && field.present();
    }
    // Boolean fields are required, because a reply is drawn as either yes or no.
    void operator()(std::string_view name, bool& value) const { value = line[name].boolean(); }
    void operator()(std::string_view name, std::optional<raft::Rule>& rule) const {
        const Field field = line[name];
        if (field.present()) rule = raft::find_rule(field.text("a rule's id"));
    }
    void operator()(std::string_view, raft::LogSlice&) const {} // read by EntriesReader
    void operator()(std::string_view, raft::Snapshot&) const {} // read by read_body() for InstallSnapshot
    void operator()(std::string_view, auto&) const {}           // fields of client messages
};

void read_body(const Fields& line, const raft::Log& log, raft::AppendEntries& append, TraceCluster& cluster,
               bool& is_complete) {
    each_field(append, ReadBody{line, cluster.names, is_complete});
    EntriesReader{line, log, cluster.budget}.read(append);
}

// As in Raftarium's own events, a rejection without an index means that the request's term was stale.
void read_body(const Fields& line, const raft::Log&, raft::AppendEntriesReply& reply, TraceCluster& cluster,
               bool& is_complete) {
    reply.success = line["success"].boolean();
    each_field(reply, [&](std::string_view name, auto& value) {
        bool is_present = true;
        ReadBody{line, cluster.names, is_present}(name, value);
        is_complete = is_complete && (is_present || !raft::is_field_relevant(reply, name));
    });
}

void read_body(const Fields& line, const raft::Log& log, raft::InstallSnapshot& install, TraceCluster& cluster,
               bool& is_complete) {
    if (line["part"].present()) install.part = line["part"].unsigned_integer(1, sim::kMaxTerm);
    if (line["parts"].present()) install.parts = line["parts"].unsigned_integer(install.part, sim::kMaxTerm);
    const Field last = line["last_included_index"];
    const Field value = line["value"];
    is_complete = last.present() && value.present();
    if (!last.present()) return;
    const raft::Index index = last.unsigned_integer(1, sim::kMaxTerm);
    raft::StateMachine machine;
    if (value.present()) machine.value = read_value(value);
    const raft::Log covered = last.problem().found() ? raft::Log() : log_up_to(index, log, last, cluster.budget);
    if (!last.problem().found()) install.snapshot = raft::Snapshot(covered, index, machine);
}

// Fields that are meaningful only in some messages may be missing.
void read_body(const Fields& line, const raft::Log&, auto& body, TraceCluster& cluster, bool& is_complete) {
    each_field(body, [&](std::string_view name, auto& value) {
        if (raft::is_field_relevant(body, name) || line[name].present())
            ReadBody{line, cluster.names, is_complete}(name, value);
    });
}

sim::LostBy read_lost_by(const Field& field) {
    if (!field.present()) return sim::LostBy::Nothing;
    const std::string_view expected = "\"cut\", \"chance\", \"stopped\" or \"hand\"";
    const std::string name = field.name(expected);
    const auto lost_by = raft::value_named<sim::LostBy>(sim::kLostByNames, name);
    if (!lost_by || name.empty()) field.reject(expected);
    return lost_by.value_or(sim::LostBy::Nothing);
}

} // namespace

raft::Message TraceMessages::read_message(const Fields& line, raft::NodeId from, const std::vector<TraceNode>& nodes,
                                          TraceCluster& cluster) {
    const TraceNames& names = cluster.names;
    const Field to = line["to"].present() ? line["to"] : line["node"];
    raft::Message message{.from = from, .to = names.node(to)};
    if (message.from == message.to) to.reject("a node other than the sender");
    const raft::Node& sender = nodes[from].node();
    message.term = sender.current_term;
    if (line["term"].present()) message.term = line["term"].unsigned_integer(0, sim::kMaxTerm);
    message.body = read_type(line["type"]);
    if (line.as_field().problem().found()) return message;
    bool is_complete = true;
    std::visit(
        [&](auto& body) { read_body(line, nodes[from].log_as_leader_of(message.term), body, cluster, is_complete); },
        message.body);
    is_complete_.back() = is_complete;
    return message;
}

sim::ImportedSend TraceMessages::read_send(const Fields& line, raft::NodeId node, std::size_t event_index,
                                           const std::vector<TraceNode>& nodes, TraceCluster& cluster) {
    is_complete_.push_back(false);
    const bool has_id = line["message"].present();
    Queue& waiting = in_flight_[key_of(line, cluster.names)];
    const sim::MessageId number = is_complete_.size(); // messages are numbered from 1
    waiting.push_back({number, event_index, has_id ? JsonValue() : *line.as_field().value()});
    if (waiting.size() > kMaxInFlight) waiting.pop_front();
    return {.message = read_message(line, node, nodes, cluster)};
}

// Removes and returns the oldest send that agrees with every field of the line.
std::optional<TraceMessages::InFlight> TraceMessages::take_matching_send(const Fields& line, const TraceNames& names) {
    const auto found = in_flight_.find(key_of(line, names));
    if (found == in_flight_.end()) return std::nullopt;
    Queue& waiting = found->second;
    const bool has_id = line["message"].present();
    const auto match = std::ranges::find_if(waiting, [&](const InFlight& candidate) {
        return has_id || fields_agree(candidate.line, *line.as_field().value());
    });
    if (match == waiting.end()) return std::nullopt;
    InFlight sent = std::move(*match);
    waiting.erase(match);
    if (waiting.empty()) in_flight_.erase(found);
    return sent;
}

TraceMessages::EndedMessage TraceMessages::read_delivery_or_loss(const Fields& line, bool lost, sim::Time at,
                                                                 std::vector<sim::ImportedEvent>& events,
                                                                 const std::vector<TraceNode>& nodes,
                                                                 TraceCluster& cluster) {
    sim::ImportedMessageEnd end{.message = 0, .lost = lost};
    if (lost) end.lost_by = read_lost_by(line["lost_by"]);
    const auto sent = take_matching_send(line, cluster.names);
    if (!sent) { // the trace did not report the send, so this line introduces the message
        is_complete_.push_back(false);
        end.message = is_complete_.size();
        const raft::NodeId from = cluster.names.node(line["from"]);
        end.unreported = read_message(line, from, nodes, cluster);
        return {end, end.unreported};
    }
    end.message = sent->number;
    auto& send_event = std::get<sim::ImportedSend>(events[sent->event_index].payload);
    send_event.due = at;
    send_event.cut = end.lost_by == sim::LostBy::Cut;
    // A message to a stopped receiver does arrive, so it is not lost on the way.
    send_event.lost = lost && end.lost_by != sim::LostBy::Stopped;
    return {end, send_event.message};
}

} // namespace file::inline abi
