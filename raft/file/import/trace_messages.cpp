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

// Returns a hash other than 0 (FNV-1a).
std::uint32_t hash_of_json(const JsonValue& value, std::uint32_t hash = 2'166'136'261U) {
    const auto add = [&hash](std::string_view text) {
        for (const char c : text)
            hash = (hash ^ static_cast<unsigned char>(c)) * 16'777'619U;
        hash *= 16'777'619U; // marks the end of the text
    };
    if (const auto* number = std::get_if<JsonNumber>(&value.value)) {
        add(number->text);
    } else if (const auto* text = std::get_if<std::string>(&value.value)) {
        add(*text);
    } else if (const auto* list = std::get_if<JsonValue::List>(&value.value)) {
        for (const JsonValue& element : *list)
            hash = hash_of_json(element, hash);
    } else if (const auto* object = std::get_if<JsonValue::Object>(&value.value)) {
        for (const JsonMember& member : *object)
            hash = hash_of_json(member.value, hash);
    } else {
        add(compact_json(value));
    }
    return std::max(hash, 1U);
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

TraceMessages::Signature TraceMessages::signature_of(const Fields& line, const TraceNames& names) {
    static constexpr std::array<std::string_view, 19> kFields{"term",
                                                              "vote_granted",
                                                              "success",
                                                              "last_log_index",
                                                              "last_log_term",
                                                              "prev_log_index",
                                                              "prev_log_term",
                                                              "leader_commit",
                                                              "match_index",
                                                              "conflict_term",
                                                              "conflict_index",
                                                              "entries_from",
                                                              "entries_to",
                                                              "asked_in",
                                                              "last_included_index",
                                                              "part",
                                                              "parts",
                                                              "next_part",
                                                              "type"};
    enum Slot : std::uint8_t { From = kFields.size(), To, EntryCount, EntryList };
    static_assert(EntryList + 1 == std::tuple_size_v<Signature>);
    Signature signature{};
    for (const auto& [key, value] : std::get<JsonValue::Object>(line.as_field().value()->value)) {
        const std::string_view name = key;
        if (const auto* field = std::ranges::find(kFields, name); field != kFields.end()) {
            signature[static_cast<std::size_t>(field - kFields.begin())] = hash_of_json(value);
        } else if (name == "from" || name == "to") {
            if (const auto node = names.find(value)) signature[name == "from" ? From : To] = *node + 1U;
        } else if (name == "entries") { // a list, their number, or null for none
            const auto* list = std::get_if<JsonValue::List>(&value.value);
            const std::string count = list != nullptr ? std::to_string(list->size()) : number_in(value).value_or("0");
            signature[EntryCount] = hash_of_json({count});
            if (list != nullptr) signature[EntryList] = hash_of_json(value);
        }
    }
    // An "AppendEntries" is also an "appendentries", so the type's spelling must not tell messages apart.
    if (line["type"].present()) signature[kFields.size() - 1] = hash_of_json({line["type"].name("a message's type")});
    return signature;
}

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
    const auto has = [&line](std::string_view key) { return line[key].present(); };
    sim::GivenFields& given = given_.back();
    given = {.all = is_complete, .term = has("term")};
    if (std::holds_alternative<raft::RequestVote>(message.body)) {
        given.last_log = has("last_log_index") && has("last_log_term");
        cluster.requested_terms.at(from).insert(message.term);
    } else if (std::holds_alternative<raft::AppendEntries>(message.body)) {
        given.prev_log_index = has("prev_log_index");
        given.prev_log_term = has("prev_log_term");
        given.leader_commit = has("leader_commit");
    } else {
        given.match_index = has("match_index");
    }
    return message;
}

sim::ImportedSend TraceMessages::read_send(const Fields& line, raft::NodeId node, std::size_t event_index,
                                           const std::vector<TraceNode>& nodes, TraceCluster& cluster) {
    given_.emplace_back();
    Queue& waiting = in_flight_[key_of(line, cluster.names)];
    const sim::MessageId number = given_.size(); // messages are numbered from 1
    waiting.push_back({number, event_index, signature_of(line, cluster.names)});
    if (waiting.size() > kMaxInFlight) waiting.erase(waiting.begin());
    return {.message = read_message(line, node, nodes, cluster)};
}

// Removes and returns the oldest send that agrees with every field of the line.
std::optional<TraceMessages::InFlight> TraceMessages::take_matching_send(const Fields& line, const Signature& signature,
                                                                         const TraceNames& names) {
    const auto found = in_flight_.find(key_of(line, names));
    if (found == in_flight_.end()) return std::nullopt;
    Queue& waiting = found->second;
    const auto agree = [](std::uint32_t a, std::uint32_t b) { return a == 0 || b == 0 || a == b; };
    auto match = std::ranges::find_if(
        waiting, [&](const InFlight& candidate) { return std::ranges::equal(candidate.signature, signature, agree); });
    // An id decides even if the fields differ, unless the line describes a message of its own. Each process may have
    // numbered its messages from 1.
    const bool is_whole = line["type"].present() && line["from"].present();
    if (match == waiting.end() && line["message"].present() && !is_whole) match = waiting.begin();
    if (match == waiting.end()) return std::nullopt;
    const InFlight sent = *match;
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
    const Signature signature = signature_of(line, cluster.names);
    const auto sent = take_matching_send(line, signature, cluster.names);
    if (!sent) { // the trace did not report the send, so this line introduces the message
        given_.emplace_back();
        end.message = given_.size();
        const raft::NodeId from = cluster.names.node(line["from"]);
        end.unreported = read_message(line, from, nodes, cluster);
        return {end, end.unreported};
    }
    end.message = sent->number;
    const auto repeats = [](std::uint32_t of_send, std::uint32_t own) { return of_send == 0 || own != 0; };
    // Refusals differ in their optional hints, and it does not matter which of them has arrived.
    const auto is_false = [&line](std::string_view key) { return line[key].present() && !line[key].boolean(); };
    const bool is_refusal = line["term"].present() && (is_false("success") || is_false("vote_granted"));
    end.is_guessed =
        !line["message"].present() && !is_refusal && !std::ranges::equal(sent->signature, signature, repeats);
    auto& send_event = std::get<sim::ImportedSend>(events[sent->event_index].payload);
    send_event.due = at;
    send_event.cut = end.lost_by == sim::LostBy::Cut;
    // A message to a stopped receiver does arrive, so it is not lost on the way.
    send_event.lost = lost && end.lost_by != sim::LostBy::Stopped;
    return {end, send_event.message};
}

} // namespace file::inline abi
