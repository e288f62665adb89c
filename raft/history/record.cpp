#include "raft/history/record.h"

#include <algorithm>
#include <cassert>

#include "raft/core/replication.h"
#include "raft/sim/capabilities.h"
#include "raft/sim/cuts.h"
#include "raft/sim/network.h"
#include "raft/sim/world.h"

namespace history::inline abi {
namespace {

// The words needed for a node event's entry: its term, its client and request, its command (two words), and the result.
constexpr std::size_t kEntryWords = 5;

// The words for a node event that breaks a rule: the ignored rules, the disabled ones among them, and the mistakes.
constexpr std::size_t kIgnoredWords = 3;

// The maximum words per record: four facts, the passed rules, the refusing rule, the lasting obstacle, the ignored
// rules, the entry, and its holders.
constexpr std::size_t kMaxRecordWords = 4 + 3 + kIgnoredWords + kEntryWords + 1;

std::optional<MessageRef> make_message_ref(const raft::Message* message) {
    if (message == nullptr) return std::nullopt;
    return MessageRef{static_cast<std::uint8_t>(message->body.index()), message->from, message->to};
}

bool depends_on_holders(raft::Rule rule) {
    return rule == raft::Rule::CommitOnlyOnMajority || rule == raft::Rule::CommitOnlyCurrentTerm;
}

// Consecutive pages are similar in size, so reserve an eighth more than the previous one used. shrink() tolerates twice
// that much slack, which is cheaper than copying everything.
template <class Items>
void reserve_for(Items& items, const Items& others) {
    items.reserve(others.size() + others.size() / 8);
}

template <class Items>
void shrink(Items& items) {
    if (items.capacity() > items.size() + items.size() / 4) items.shrink_to_fit();
}

// Membership changes and reads are described as entries, even if they are in no log.
bool is_about_entry(const Record& record) {
    return record.last != 0 || record.is(raft::NodeEventKind::ChangesMembers) ||
           record.is(raft::NodeEventKind::UsesMembers) || record.is(raft::NodeEventKind::QueuesRead) ||
           record.is(raft::NodeEventKind::AnswersRead);
}

// Writes the entry that a node event refers to, and its holders if the rule depends on them. Returns the next free
// word.
std::uint64_t* write_entry(const raft::Node& node, const raft::NodeEvent& event, std::uint64_t* word) {
    // An entry of term 0 is unset. It is then taken from the node's log, unless the log has no such index.
    const bool uses_event_entry = event.entry.term != 0 || event.index == 0 || event.index > node.log.last_index();
    const raft::Entry& entry = uses_event_entry ? event.entry : node.log.at(event.index);
    *word++ = entry.term;
    *word++ = static_cast<std::uint64_t>(entry.client) << 32U | entry.request;
    *word++ = static_cast<std::uint64_t>(entry.command.op);
    *word++ = static_cast<std::uint64_t>(entry.command.number);
    *word++ = static_cast<std::uint64_t>(event.result);
    if (depends_on_holders(event.reason.rule)) *word++ = raft::nodes_storing(node, event.index).bits();
    return word;
}

// Returns flags that describe what a leader sends, which its event does not say.
std::uint8_t send_flags(const raft::Node& leader, raft::NodeEventKind kind) {
    if (kind == raft::NodeEventKind::SendsSnapshot) return leader.options.snapshot_parts > 1 ? Record::kInParts : 0;
    if (kind != raft::NodeEventKind::SendsHeartbeat && kind != raft::NodeEventKind::BecomesLeader) return 0;
    bool alone = true;
    for (raft::NodeId peer = 0; peer < leader.options.nodes; ++peer) {
        if (peer == leader.id || !replicates_to(leader, peer)) continue;
        if (leader.snapshot && leader.next_index[peer] <= leader.snapshot.last_index()) return Record::kSnapshot;
        alone = false;
    }
    return alone ? Record::kAlone : 0;
}

// A leader repeats its snapshot with each heartbeat until it is answered. Returns whether this one begins a transfer
// that can succeed.
bool is_awaited_snapshot(const sim::World& world, const raft::Node& leader, const raft::NodeEvent& event) {
    const sim::Server& receiver = world.servers[event.peer];
    if (!receiver.up || receiver.paused || receiver.node.commit_index >= event.index) return false;
    const auto is_dead = [](const sim::Link& link) { return link.cut || link.loss_percent == 100; };
    if (is_dead(world.network.link(leader.id, event.peer)) || is_dead(world.network.link(event.peer, leader.id)))
        return false;
    // The transfer has begun already if it is past its first part, or if an earlier snapshot is still in flight.
    for (const raft::SnapshotTransfer& transfer : leader.outgoing_snapshots) {
        if (transfer.peer == event.peer && transfer.next_part > 1) return false;
    }
    for (const sim::InFlight* earlier : world.network.in_flight()) {
        const raft::Message& message = earlier->message;
        const bool is_snapshot = std::holds_alternative<raft::InstallSnapshot>(message.body);
        if (is_snapshot && message.to == event.peer && earlier->sent < world.now && !earlier->lost) return false;
    }
    return true;
}

} // namespace

std::uint8_t state_of(const sim::Server& server) {
    // A stopped node counts as a follower, because the role is not saved on disk.
    const auto role = static_cast<std::uint8_t>(server.up ? server.node.role : raft::Role::Follower);
    return static_cast<std::uint8_t>(role | (server.up ? Record::kUp : 0) | (server.paused ? Record::kPaused : 0));
}

void Page::write(const sim::World& world, const sim::TraceEvent& event) {
    assert(event.number == first_number_ + records_.size() && event.cause < event.number);
    Record& record = records_.emplace_back(); // filled in place, because copying a freshly written record is slow
    record.at = event.at;
    record.node = event.node;
    record.word_offset = static_cast<std::uint32_t>(words_.size());
    if (event.cause != 0) record.cause_distance = static_cast<std::uint32_t>(event.number - event.cause);
    if (const auto* message = std::get_if<sim::MessageEvent>(&event.payload))
        return write_message(world, *message, record);

    if (event.node < world.servers.size()) {
        record.state = state_of(world.servers[event.node]);
        record.term = world.servers[event.node].node.current_term;
    }
    if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
        if (acted->waits_for_disk) record.state |= Record::kWaitsForDisk;
        if (!acted->has_rule) record.state |= Record::kNoRule;
        write_node_event(world, acted->event, record);
        if (!acted->has_rule && acted->event.kind == raft::NodeEventKind::AdoptsTerm &&
            !sim::Capabilities(world).knew_state_before(event.node, event.at))
            record.flags |= Record::kFirstReport;
        return;
    }
    write_other(world, event, record);
}

void Page::write_other(const sim::World& world, const sim::TraceEvent& event, Record& record) {
    if (const auto* fired = std::get_if<sim::TimerFiredEvent>(&event.payload)) {
        record.kind = Record::Kind::Timer;
        record.subkind = static_cast<std::uint8_t>(fired->timer);
        if (fired->manual) record.flags |= Record::kManual;
    } else if (const auto* written = std::get_if<sim::DiskWritten>(&event.payload)) {
        record.kind = Record::Kind::Disk;
        record.term = written->term;
        record.last = written->last_index;
        record.peer = written->voted_for;
    } else if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) {
        record.kind = Record::Kind::Client;
        record.subkind = static_cast<std::uint8_t>(client->kind);
        record.client = client->client;
        record.peer = client->node;
        if (client->from_load) record.flags |= Record::kFromLoad;
        const sim::Client* sender = sim::find_client(world, client->client);
        if (sender != nullptr && !sender->retries) record.flags |= Record::kNoRetries;
        std::uint64_t* word = words_.prepare(kMaxRecordWords);
        *word++ = static_cast<std::uint64_t>(client->command.op);
        *word++ = static_cast<std::uint64_t>(client->command.number);
        *word++ = client->request;
        *word++ = static_cast<std::uint64_t>(client->result);
        words_.commit(word);
    } else {
        record.kind = Record::Kind::Input;
        const auto& applied = std::get<sim::InputApplied>(event.payload);
        record.subkind = static_cast<std::uint8_t>(applied.input.index());
        if (world.config.time_mode == sim::TimeMode::Manual) record.flags |= Record::kManual;
        if (!sim::Capabilities(world).accepts_inputs()) record.flags |= Record::kReported;
        if (applied.same_action) record.flags |= Record::kSameAction;
        record.word_offset = static_cast<std::uint32_t>(inputs_.size());
        inputs_.push_back({applied.input, applied.unsaved, applied.timing_before, make_message_ref(applied.message),
                           sim::cuts_of(world), sim::groups_of(world)});
    }
}

void Page::write_node_event(const sim::World& world, const raft::NodeEvent& event, Record& record) {
    record.kind = Record::Kind::NodeEvent;
    record.subkind = static_cast<std::uint8_t>(event.kind);
    record.term = event.term;
    record.peer = event.peer;
    record.last = event.index;
    record.first = event.first != 0 ? event.first : event.index;
    record.rule = event.reason.rule;
    if (event.reason.held) record.flags |= Record::kHeld;
    // An imported trace does not report the configurations, from which the leader's receivers are derived.
    if (sim::Capabilities(world).knows_all_events()) {
        const raft::Node& node = world.servers[record.node].node;
        record.flags |= send_flags(node, event.kind);
        if (event.kind == raft::NodeEventKind::SendsSnapshot && is_awaited_snapshot(world, node, event))
            record.flags |= Record::kAwaited;
    }
    if (event.repeated) record.state |= Record::kRepeated;
    std::uint64_t* const words = words_.prepare(kMaxRecordWords);
    std::uint64_t* word = words;
    for (const raft::FactValue& fact : event.reason.used_facts())
        *word++ = fact.word();
    record.body = static_cast<std::uint8_t>(word - words); // the number of facts
    if (!event.passed.empty()) {
        record.flags |= Record::kPassed;
        *word++ = event.passed.bits();
    }
    if (event.refused_by) {
        record.flags |= Record::kRefusal;
        *word++ = static_cast<std::uint64_t>(*event.refused_by);
    }
    if (event.lasting_obstacle) {
        record.state |= Record::kObstacle;
        *word++ = static_cast<std::uint64_t>(*event.lasting_obstacle);
    }
    if (!event.ignored.empty()) {
        record.flags |= Record::kIgnored;
        *word++ = event.ignored.bits();
        *word++ = event.disabled.bits();
        *word++ = event.mistakes.bits();
    }
    if (is_about_entry(record)) word = write_entry(world.servers[record.node].node, event, word);
    words_.commit(word);
}

void Page::write_message(const sim::World& world, const sim::MessageEvent& event, Record& record) {
    const sim::InFlight& in_flight = event.in_flight;
    const raft::Message& message = in_flight.message;
    record.kind = Record::Kind::Message;
    record.subkind = static_cast<std::uint8_t>(event.kind);
    record.term = message.term;
    record.body = static_cast<std::uint8_t>(message.body.index());
    const bool sent = event.kind == sim::MessageEvent::Kind::Sent;
    record.node = sent ? message.from : message.to;
    record.peer = sent ? message.to : message.from;
    if (message.from == raft::kClientSide) record.flags |= Record::kFromClient;
    if (in_flight.lost || event.kind == sim::MessageEvent::Kind::Lost) record.flags |= Record::kLost;
    if (in_flight.duplicate) record.flags |= Record::kDuplicate;
    if (message.from < world.servers.size()) record.state = state_of(world.servers[message.from]);
    const sim::MessageSummary summary = sim::summarize(message.body);
    record.first = summary.first;
    record.last = summary.last;
    record.client = summary.client;
    if (summary.positive) record.flags |= Record::kPositive;
    std::uint64_t* word = words_.prepare(kMaxRecordWords);
    *word++ = in_flight.id;
    if (sent) *word++ = static_cast<std::uint64_t>(in_flight.due);
    if (event.kind == sim::MessageEvent::Kind::Lost) *word++ = static_cast<std::uint64_t>(event.lost_by);
    words_.commit(word);
}

raft::NodeEvent Page::node_event_of(const Record& record) const {
    assert(record.kind == Record::Kind::NodeEvent);
    raft::NodeEvent event(static_cast<raft::NodeEventKind>(record.subkind), record.term,
                          {.rule = record.rule, .held = record.is(Record::kHeld)});
    event.peer = record.peer;
    event.index = record.last;
    event.first = record.first;
    event.repeated = (record.state & Record::kRepeated) != 0;
    std::size_t word = record.word_offset;
    for (std::uint8_t i = 0; i < record.body; ++i)
        event.reason.facts[i] = raft::FactValue::from_word(words_[word++]);
    if (record.is(Record::kPassed)) event.passed = raft::RuleSet(words_[word++]);
    if (record.is(Record::kRefusal)) event.refused_by = static_cast<raft::Rule>(words_[word++]);
    if (record.has_obstacle()) event.lasting_obstacle = static_cast<raft::Rule>(words_[word++]);
    if (record.is(Record::kIgnored)) {
        event.ignored = raft::RuleSet(words_[word++]);
        event.disabled = raft::RuleSet(words_[word++]);
        event.mistakes = raft::MistakeSet(static_cast<std::uint32_t>(words_[word++]));
    }
    if (!is_about_entry(record)) return event;
    // The words are in the order of write_entry().
    event.entry.term = words_[word];
    event.entry.client = static_cast<raft::ClientId>(words_[word + 1] >> 32U);
    event.entry.request = static_cast<raft::RequestNumber>(words_[word + 1]);
    event.entry.command.op = static_cast<raft::Op>(words_[word + 2]);
    event.entry.command.number = static_cast<std::int64_t>(words_[word + 3]);
    event.result = static_cast<std::int64_t>(words_[word + 4]);
    return event;
}

raft::RuleSet Page::passed_rules_of(const Record& record) const {
    return raft::RuleSet(record.is(Record::kPassed) ? words_[record.word_offset + record.body] : 0);
}

raft::NodeSet Page::holders_of(const Record& record) const {
    if (record.kind != Record::Kind::NodeEvent || record.last == 0 || !depends_on_holders(record.rule)) return {};
    // The holders are the record's last word, so skip all that write_node_event() puts before them.
    std::size_t skipped_words = record.body; // one word for each fact
    if (record.is(Record::kPassed)) ++skipped_words;
    if (record.is(Record::kRefusal)) ++skipped_words;
    if (record.has_obstacle()) ++skipped_words;
    if (record.is(Record::kIgnored)) skipped_words += kIgnoredWords;
    const std::uint64_t bits = words_[record.word_offset + skipped_words + kEntryWords];
    raft::NodeSet holders;
    for (raft::NodeId node = 0; node < raft::kMaxNodes; ++node) {
        if ((bits >> node & 1U) != 0) holders.insert(node);
    }
    return holders;
}

sim::ClientEvent Page::client_event_of(const Record& record) const {
    assert(record.kind == Record::Kind::Client);
    // The words are in the order of write_other().
    const std::uint64_t* word = &words_[record.word_offset];
    return {.kind = static_cast<sim::ClientEvent::Kind>(record.subkind),
            .client = record.client,
            .request = static_cast<raft::RequestNumber>(word[2]),
            .command = {static_cast<raft::Op>(word[0]), static_cast<std::int64_t>(word[1])},
            .node = record.peer,
            .result = static_cast<std::int64_t>(word[3]),
            .from_load = record.is(Record::kFromLoad)};
}

void Page::reserve_like(const Page& other) {
    reserve_for(records_, other.records_);
    reserve_for(words_, other.words_);
}

void Page::shrink_to_fit() {
    shrink(records_);
    shrink(words_);
    shrink(inputs_);
}

} // namespace history::inline abi
