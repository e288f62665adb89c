#include "raft/file/import/trace_reader.h"

#include <algorithm>
#include <array>
#include <deque>
#include <iterator>
#include <type_traits>
#include <utility>

#include "raft/file/import/conversion_header.h"
#include "raft/file/import/trace_fields.h"
#include "raft/file/import/trace_votes.h"
#include "raft/file/scenario/input_groups.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/disk_check.h"
#include "raft/sim/input_fields.h"
#include "raft/sim/world.h"

namespace file::inline abi {
namespace {

// --- Inputs that affect processes and links ---

// Whether an imported trace may report inputs of this kind.
template <class InputType>
constexpr bool kIsImportable =
    sim::kActsOn<InputType> == sim::ActsOn::Process || sim::kActsOn<InputType> == sim::ActsOn::Links;

template <class Link>
Link read_link(const Fields& line, const TraceNames& names) {
    Link link{.from = names.node(line["from"]), .to = names.node(line["to"])};
    if (link.from == link.to) line["to"].reject("a node other than \"from\"");
    if (line["both"].present()) link.both = line["both"].boolean();
    return link;
}

// Each node that is not listed forms its own group. The number of a group is the lowest id in it.
sim::Partition read_partition(const Field& groups, const TraceNames& names) {
    sim::Partition partition;
    const auto nodes = static_cast<std::size_t>(names.count());
    for (std::size_t node = 0; node < nodes; ++node)
        partition.group[node] = static_cast<std::uint8_t>(node);
    const std::size_t count = groups.list("a list of groups such as [\"AB\", \"CDE\"]").size();
    for (std::size_t i = 0; i < count && !groups.problem().found(); ++i) {
        const raft::NodeSet group = names.nodes(groups.element(i));
        std::optional<std::uint8_t> first;
        for (std::size_t node = 0; node < nodes; ++node) {
            if (!group.contains(static_cast<raft::NodeId>(node))) continue;
            if (!first) first = static_cast<std::uint8_t>(node);
            partition.group[node] = *first;
        }
    }
    return partition;
}

template <class InputType>
InputType read_traced_input(const Fields& line, const TraceNames& names) {
    if constexpr (std::is_same_v<InputType, sim::Partition>) {
        return read_partition(line["groups"], names);
    } else if constexpr (requires(InputType kind) { kind.both; }) {
        return read_link<InputType>(line, names);
    } else if constexpr (requires(InputType kind) { kind.node; }) {
        return {.node = names.node(line["node"])};
    } else {
        static_assert(std::is_empty_v<InputType>);
        return {};
    }
}

// Returns nullopt if the event is not an importable input.
std::optional<sim::Input> read_trace_input(std::string_view kind, const Fields& line, const TraceNames& names) {
    std::optional<sim::Input> input;
    sim::any_input_kind([&]<class InputType>(const InputType*) {
        if constexpr (kIsImportable<InputType>) {
            if (kind == sim::InputSchema<InputType>::kName) input = read_traced_input<InputType>(line, names);
        }
        return input.has_value();
    });
    return input;
}

// --- Reading lines ---

// How long a majority has been connected at the event "end", unless its line says so.
constexpr sim::Time kDefaultCalm = 3 * sim::kSecond;

// Returns whether an imported trace ignores this kind of event. These are the scenario header, client events, disk
// events, and all inputs except those for processes and links.
bool is_ignored_event(std::string_view kind) {
    return kind == "scenario" || kind == sim::kDiskWritten ||
           std::ranges::find(sim::kClientEventNames, kind) != sim::kClientEventNames.end() ||
           sim::any_input_kind([&]<class InputType>(const InputType*) {
               return !kIsImportable<InputType> && kind == sim::InputSchema<InputType>::kName;
           });
}

// Recognizes a client name such as "client 1", as our own runs write it.
bool is_client(const Field& endpoint) {
    const auto* name = endpoint.present() ? std::get_if<std::string>(&endpoint.value()->value) : nullptr;
    return name != nullptr && name->starts_with("client ");
}

// Returns how many simulator events this trace event produces.
std::size_t count_events(const sim::ImportedStep& step) {
    return step.node_events.size();
}
std::size_t count_events(const auto&) {
    return 1;
}

bool is_about_silence(std::optional<raft::NodeEventKind> kind) {
    return kind == raft::NodeEventKind::FallsSilent || kind == raft::NodeEventKind::IsHeardAgain;
}

bool is_leader_report(std::optional<raft::NodeEventKind> kind) {
    return kind == raft::NodeEventKind::IsNamedLeader || kind == raft::NodeEventKind::IsLostAsLeader;
}

bool changes_log(std::optional<raft::NodeEventKind> kind) {
    using enum raft::NodeEventKind;
    return kind == AppendsRequest || kind == AppendsEntries || kind == RemovesConflict || kind == InstallsSnapshot;
}

// A line that gives the term of the entry which it applies shows that no change of that entry is still to be reported.
bool confirms_log(std::optional<raft::NodeEventKind> kind, const Fields& line, const raft::Node& node) {
    return kind == raft::NodeEventKind::Applies && line["entry_term"].present() &&
           node.last_applied <= node.log.last_index() &&
           number_in(*line["entry_term"].value()) == std::to_string(node.log.term_at(node.last_applied));
}

} // namespace

bool reports_node_state(std::string_view kind) {
    const auto event = raft::value_named<raft::NodeEventKind>(raft::kNodeEventNames, kind);
    return kind.empty() || kind == "state" || (event && !is_about_silence(event) && !is_leader_report(event));
}

TraceReader::TraceReader(const Fields& header, bool reports_applied) {
    cluster_.reports_applied = reports_applied;
    cluster_.names.read(header["nodes"]);
    if (header["at"].present()) start_time_ = read_timestamp(header["at"]);
    raft::Options options{.nodes = static_cast<std::uint8_t>(std::max(cluster_.names.count(), 1))};
    if (header["members"].present()) options.initial_members = cluster_.names.members(header["members"]);
    for (raft::NodeId node = 0; node < options.nodes; ++node)
        nodes_.emplace_back(raft::start_from({}, node, options));
    trace_.source = detail::read_source(header["conversion"]);
    trace_.term_known_from.fill(sim::kNever);
    trace_.known_from.fill(sim::kNever);
    trace_.log_known_from.fill(sim::kNever);
}

// A line without a time happens one millisecond after the previous line. Time 0 is reserved for the state before the
// first event.
void TraceReader::advance_time(const Field& at) {
    if (!at.present()) {
        now_ += sim::kMillisecond;
        written_time_ = now_;
        return;
    }
    const sim::Time timestamp = read_timestamp(at);
    // A large value is an absolute date; otherwise the clock starts at 0.
    if (!start_time_) start_time_ = timestamp > sim::kLatest ? timestamp : 0;
    if (!trace_.source.clock_start) {
        if (const auto date = date_in(at)) trace_.source.clock_start = *start_time_ + date->zone;
    }
    const sim::Time time = std::max<sim::Time>(timestamp - *start_time_, 1);
    if (time + sim::kMaxClockSkew < now_) {
        at.reject("lines in time order: the previous one is at " + write_milliseconds(now_ + *start_time_));
    }
    if (time > sim::kLatest) at.reject("at most " + write_milliseconds(sim::kLatest) + " ms after the first line");
    written_time_ = time;
    now_ = std::max(now_, time);
}

std::uint64_t TraceReader::cause_of(const Fields& line) const {
    const Field cause = line["cause"];
    if (!cause.present() || std::holds_alternative<std::nullptr_t>(cause.value()->value)) return 0;
    const auto found = event_numbers_.find(cause.unsigned_integer(0));
    return found == event_numbers_.end() ? 0 : found->second;
}

void TraceReader::add(raft::NodeId node, const Fields& line, auto payload) {
    if (line.as_field().problem().found()) return;
    const std::size_t events = count_events(payload);
    trace_.events.push_back({now_, node, cause_of(line), std::move(payload), event_count_ + 1, line_});
    if (line["n"].present() && events > 0) event_numbers_.try_emplace(line["n"].unsigned_integer(0), event_count_ + 1);
    event_count_ += events;
}

std::optional<Problem> TraceReader::read_lines(TraceLines& lines, std::string& text) {
    std::deque<TraceLines::Line> ahead; // from the present line on
    const LinesAhead line_at = [&](std::size_t distance) -> JsonValue* {
        while (ahead.size() <= distance) {
            std::optional<TraceLines::Line> line = lines.problem() ? std::nullopt : lines.next();
            if (!line) return nullptr;
            append_line(*line, text);
            if (auto* object = std::get_if<JsonValue::Object>(&line->value.value))
                keys_.normalize(*object, cluster_.names, static_cast<std::uint32_t>(line->source.begin.line));
            ahead.push_back(std::move(*line));
        }
        return &ahead[distance].value;
    };
    for (; line_at(0) != nullptr; ahead.pop_front()) {
        const TraceLines::Line& line = ahead.front();
        line_ = static_cast<std::uint32_t>(line.source.begin.line);
        FirstProblem problem;
        const Fields fields(Field(&line.value, "", problem, KeyMatching::Exact));
        if (!problem.found()) read_event(fields, line_at);
        if (problem.found()) return locate_in_event(*problem.get(), line.source);
        if (trace_.events.size() > kMaxTraceEvents) return too_many_events(line_);
    }
    return lines.problem();
}

void TraceReader::read_event(const Fields& line, const LinesAhead& line_at) {
    const std::string kind = kind_of_event(line);
    if (kind == sim::kDiskWritten && line["node"].present()) {
        if (const auto node = cluster_.names.find(*line["node"].value()))
            nodes_[*node].read_disk_write(line, cluster_.names);
    }
    const bool is_frequent = kind == "state" || kind.starts_with("message_");
    if (!is_frequent && is_ignored_event(kind)) return;
    advance_time(line["at"]);
    if (kind == "state" && line["node"].present()) {
        const auto node = cluster_.names.find(*line["node"].value());
        if (node && running_.contains(*node))
            split_steps_.join(nodes_[*node].node(), written_time_ + start_time_.value_or(0), line_at, cluster_);
    }
    if (kind == "message_sent") {
        read_send(line);
    } else if (kind == "message_delivered" || kind == "message_lost") {
        read_delivery_or_loss(line, kind == "message_lost");
    } else if (kind == "timer_fires") {
        read_timer(line);
    } else if (kind == "end") {
        read_end(line);
    } else if (const auto input = is_frequent ? std::nullopt : read_trace_input(kind, line, cluster_.names)) {
        add_input(*input, line);
    } else {
        read_node_event(kind, line);
    }
}

void TraceReader::read_send(const Fields& line) {
    if (is_client(line["from"]) || is_client(line["to"])) return;
    const raft::NodeId node = cluster_.names.node(line["from"].present() ? line["from"] : line["node"]);
    if (!inferred_nodes_.contains(node)) {
        return add(node, line, messages_.read_send(line, node, trace_.events.size(), nodes_, cluster_));
    }
    // The trace never reports this node's state, so the state is inferred from what the node sends.
    if (stopped_.at(node)) add_input(sim::Restart{node}, line);
    set_silent(node, false, line);
    // The inferred step is added before the send, so the send's index is one higher.
    sim::ImportedSend send = messages_.read_send(line, node, trace_.events.size() + 1, nodes_, cluster_);
    if (!line.as_field().problem().found()) add_step(node, line, nodes_[node].infer_from(send.message, cluster_));
    add(node, line, std::move(send));
}

void TraceReader::read_delivery_or_loss(const Fields& line, bool lost) {
    if (is_client(line["from"]) || is_client(line["to"])) return;
    auto [end, message] = messages_.read_delivery_or_loss(line, lost, now_, trace_.events, nodes_, cluster_);
    if (line.as_field().problem().found()) return;
    const auto* append = std::get_if<raft::AppendEntries>(&message.body);
    if (append != nullptr && !lost) {
        const ReceivedEntries received{message.from, append->prev_log_index + 1, append->entries};
        nodes_[message.to].receive(received);
        if (!received.entries.empty()) deliveries_[event_count_ + 1] = received;
    }
    add(message.to, line, std::move(end));
}

void TraceReader::read_end(const Fields& line) {
    // A stuck cluster may write nothing, so only this line can say how long it has been stuck.
    if (!line["at"].present()) return line["at"].reject("the time at which the trace ends");
    const Field calm = line["calm"];
    trace_.ends.push_back({now_, calm.present() ? calm.time(sim::kMillisecond, sim::kLatest) : kDefaultCalm, line_});
}

void TraceReader::read_timer(const Fields& line) {
    const Field timer = line["timer"];
    const bool heartbeat = timer.present() && timer.name("\"election\" or \"heartbeat\"") == "heartbeat";
    add(cluster_.names.node(line["node"]), line,
        sim::ImportedTimer{heartbeat ? raft::Timer::Heartbeat : raft::Timer::Election});
}

void TraceReader::add_input(const sim::Input& input, const Fields& line) {
    if (line.as_field().problem().found()) return;
    const raft::NodeId node = std::visit(
        [](const auto& alternative) -> raft::NodeId {
            if constexpr (requires { alternative.node; }) return alternative.node;
            return raft::kNobody;
        },
        input);
    const bool stops = std::holds_alternative<sim::Kill>(input);
    sim::ImportedInput imported{input};
    if (stops && line["undone"].present() && std::holds_alternative<JsonValue::Object>(line["undone"].value()->value)) {
        nodes_[node].undo_unstored(line["undone"], cluster_);
        const raft::Node& stored = nodes_[node].node();
        imported.disk = {stored.current_term, stored.voted_for, stored.log};
    }
    if (stops || std::holds_alternative<sim::Restart>(input)) {
        nodes_[node].reset_volatile_state();
        trace_.states.push_back(nodes_[node].node()); // so that no later step shares a state with an earlier process
        stopped_.at(node) = stops;
        restarted_.at(node) = true;
        running_.remove(node);
        silent_.at(node) = false;
        trace_.complete_until.at(node) = stops ? sim::kNever : now_;
    }
    trace_.inputs.emplace_back(event_count_ + 1, input);
    add(node, line, std::move(imported));
}

void TraceReader::read_node_event(const std::string& kind, const Fields& line) {
    const auto event_kind = raft::value_named<raft::NodeEventKind>(raft::kNodeEventNames, kind);
    if (kind == "cluster") return line["event"].reject("it only in the first line, because a trace holds one run");
    if (!event_kind && kind != "state") {
        return line["event"].reject(
            "\"state\", \"becomes_leader\", \"message_sent\" or another that docs/events.md names");
    }
    const raft::NodeId id = cluster_.names.node(line["node"]);
    if (line.as_field().problem().found()) return;
    if (is_leader_report(event_kind)) return read_leader_report(id, *event_kind, line);
    set_silent(id, event_kind == raft::NodeEventKind::FallsSilent, line);
    if (is_about_silence(event_kind)) return;
    // A stopped node that does something must have restarted.
    if (stopped_.at(id)) add_input(sim::Restart{id}, line);
    running_.insert(id);
    TraceNode& node = nodes_[id];
    const raft::Node before = node.node();
    const bool was_commit_assumed = node.is_commit_assumed();
    const bool was_applied_assumed = node.is_applied_assumed();
    if (event_kind == raft::NodeEventKind::AppendsEntries) {
        if (const auto delivery = deliveries_.find(cause_of(line)); delivery != deliveries_.end())
            node.receive(delivery->second);
    }
    std::vector<sim::ImportedStep::ReportedEvent> node_events = node.apply_line(line, event_kind, nodes_, cluster_);
    node.track_unlisted_commits(line, event_kind, now_);
    if (was_commit_assumed && node.node().commit_index < before.commit_index)
        correct_assumption(id, &raft::Node::commit_index, line);
    if (was_applied_assumed && node.node().last_applied < before.last_applied)
        correct_assumption(id, &raft::Node::last_applied, line);
    trace_.known_from.at(id) = std::min(trace_.known_from.at(id), now_);
    const std::uint64_t first_event = node_events.empty() ? 0 : event_count_ + 1; // events are numbered from 1
    if (line["term"].present()) trace_.term_known_from.at(id) = std::min(trace_.term_known_from.at(id), now_);
    trace_.complete_until.at(id) = std::max(trace_.complete_until.at(id), now_ - sim::kMaxClockSkew);
    if (line["log"].present() || changes_log(event_kind) || confirms_log(event_kind, line, node.node())) {
        const bool may_be_longer = event_kind == raft::NodeEventKind::InstallsSnapshot && !line["log"].present();
        trace_.log_reports.at(id).push_back({now_, node.node().current_term, node.node().role, node.node().log,
                                             first_event, std::exchange(restarted_.at(id), false), may_be_longer});
        record_reported_entries(node.node());
    }
    if (cluster_.nodes_with_log.contains(id) && trace_.log_known_from.at(id) == sim::kNever)
        backfill_first_log(node.node());
    if (line["log"].present() && node.node().commit_index > node.node().log.last_index())
        trace_.short_logs.emplace_back(now_, id);
    const bool has_step = !node_events.empty() || node.node() != before;
    if (has_step) add_step(id, line, std::move(node_events));
    if (!line.as_field().problem().found()) add_report(id, line, event_kind, has_step);
    mark_doubtful_order(id, line, first_event);
}

void TraceReader::add_report(raft::NodeId id, const Fields& line, std::optional<raft::NodeEventKind> kind,
                             bool has_step) {
    using enum raft::NodeEventKind;
    const raft::Node& node = nodes_[id].node();
    std::optional<std::size_t>& state = last_states_.at(id);
    if (!has_step && (!state || trace_.states[*state] != node)) {
        state = trace_.states.size();
        trace_.states.push_back(node);
    }
    const auto has = [&line](std::string_view key) { return line[key].present(); };
    sim::StateReport report{
        .at = now_,
        .state_index = *state,
        .position = trace_.events.size() - (has_step ? 1 : 0),
        .line = line_,
        .has_step = has_step,
        .is_late = written_time_ < previous_lines_.at(id).time,
        .gives_term = has("term"),
        .gives_role =
            has("role") || kind == StartsElection || kind == BecomesLeader || kind == AdoptsTerm || kind == StepsDown,
        .gives_vote = has("voted_for") || kind == StartsElection || kind == GrantsVote || kind == ErasesVote,
        .gives_log = has("log") || changes_log(kind),
        .gives_commit = has("commit") || kind == Commits || kind == LearnsCommit,
        .gives_members = has("members") || kind == UsesMembers,
        .installs_snapshot = kind == InstallsSnapshot && !has("log")};
    if (kind == MatchAdvances) report.gives_match.insert(cluster_.names.node_or_nobody(line["peer"]));
    if (has("match")) {
        const Fields match(line["match"]);
        for (raft::NodeId peer = 0; peer < nodes_.size(); ++peer) {
            if (match[cluster_.names.all()[peer]].present()) report.gives_match.insert(peer);
        }
    }
    trace_.state_reports.at(id).push_back(report);
}

// What others say about a node is used only until the node reports its own state.
void TraceReader::read_leader_report(raft::NodeId leader, raft::NodeEventKind kind, const Fields& line) {
    const bool is_named = kind == raft::NodeEventKind::IsNamedLeader;
    TraceNode& node = nodes_[leader];
    raft::NodeEvent event(kind, is_named ? line["term"].unsigned_integer(1, sim::kMaxTerm) : node.node().current_term,
                          {});
    event.peer = cluster_.names.node(line["peer"]);
    if (event.peer == leader) line["peer"].reject("a node other than \"node\"");
    if (line.as_field().problem().found() || trace_.known_from.at(leader) != sim::kNever) return;
    std::vector<sim::LeaderReport>& reports = trace_.leader_reports.at(leader);
    if (!reports.empty()) reports.back().until = std::min(reports.back().until, now_);
    if (is_named) {
        if (stopped_.at(leader)) add_input(sim::Restart{leader}, line);
        set_silent(leader, false, line);
        reports.push_back({.at = now_, .term = event.term, .reporter = event.peer});
        node.assume_leadership(event.term, nodes_[event.peer].node().configuration);
    } else {
        node.reset_volatile_state();
    }
    trace_.states.push_back(node.node());
    add(leader, line, sim::ImportedStep{trace_.states.size() - 1, {{event}}});
}

// Marks an event as doubtful in two cases. Its line is older than an earlier line of the node, because threads may
// write out of order. Or its line has no term, and the next line, at the same time, gives a term that may belong to it.
void TraceReader::mark_doubtful_order(raft::NodeId node, const Fields& line, std::uint64_t first_event) {
    PreviousLine& previous = previous_lines_.at(node);
    if (written_time_ < previous.time) trace_.doubtful_events.insert(first_event);
    const bool is_bare_term = line["term"].present() && !line["role"].present() && !line["event"].present();
    if (written_time_ == previous.time && is_bare_term && first_event != 0)
        trace_.doubtful_events.insert(previous.event_without_term);
    previous.time = std::max(written_time_, previous.time);
    previous.event_without_term = line["term"].present() ? 0 : first_event;
}

// Records that the node falls silent or is heard again. Unlike add_step(), it does not mark the state as known.
void TraceReader::set_silent(raft::NodeId node, bool is_silent, const Fields& line) {
    if (stopped_.at(node) || silent_.at(node) == is_silent) return;
    silent_.at(node) = is_silent;
    trace_.states.push_back(nodes_[node].node());
    const raft::NodeEvent event(is_silent ? raft::NodeEventKind::FallsSilent : raft::NodeEventKind::IsHeardAgain,
                                trace_.states.back().current_term, {});
    add(node, line, sim::ImportedStep{trace_.states.size() - 1, {{event}}});
}

// The node has reported a lower index than was assumed for it, so its states since its restart are lowered too.
void TraceReader::correct_assumption(raft::NodeId node, raft::Index raft::Node::*index, const Fields& line) {
    for (auto event = trace_.events.rbegin(); event != trace_.events.rend(); ++event) {
        if (!cluster_.budget.charge_visit(1, line.as_field())) return;
        if (event->node != node) continue;
        const auto* input = std::get_if<sim::ImportedInput>(&event->payload);
        if (input != nullptr && std::holds_alternative<sim::Restart>(input->input)) return;
        const auto* step = std::get_if<sim::ImportedStep>(&event->payload);
        if (step == nullptr) continue;
        raft::Index& assumed = trace_.states[step->state_index].*index;
        assumed = std::min(assumed, nodes_[node].node().*index);
    }
}

// A leader appends entries only in its own term. So when the trace first reports its log, it has had all older entries
// since its election. This adds them to the states that were recorded since then.
void TraceReader::backfill_first_log(const raft::Node& node) {
    trace_.log_known_from.at(node.id) = now_;
    if (node.role != raft::Role::Leader) return;
    raft::Log older = node.log;
    raft::Index first_own_index = older.last_index() + 1;
    while (first_own_index > 1 && older.term_at(first_own_index - 1) >= node.current_term)
        --first_own_index;
    if (first_own_index <= older.last_index()) older.remove_from(first_own_index);
    for (auto event = trace_.events.rbegin(); event != trace_.events.rend(); ++event) {
        const auto* step = std::get_if<sim::ImportedStep>(&event->payload);
        if (step == nullptr || event->node != node.id) continue;
        raft::Node& earlier = trace_.states[step->state_index];
        if (earlier.role != raft::Role::Leader || earlier.current_term != node.current_term) return;
        earlier.log = older;
        trace_.log_known_from.at(node.id) = event->at;
    }
}

void TraceReader::add_step(raft::NodeId id, const Fields& line,
                           std::vector<sim::ImportedStep::ReportedEvent> node_events) {
    const raft::Node& node = nodes_[id].node();
    trace_.known_from.at(id) = std::min(trace_.known_from.at(id), now_);
    if (node.current_term > 0) trace_.term_known_from.at(id) = std::min(trace_.term_known_from.at(id), now_);
    if (trace_.states.empty() || trace_.states.back() != node) trace_.states.push_back(node);
    last_states_.at(id) = trace_.states.size() - 1;
    add(id, line, sim::ImportedStep{.state_index = trace_.states.size() - 1, .node_events = std::move(node_events)});
}

// Returns whether the logs contain commands and all of them are Raftarium's own, so that the state machine values can
// be computed.
bool TraceReader::values_are_known() const {
    bool has_entries = false;
    for (const TraceNode& node : nodes_) {
        if (node.node().log.uniform_prefix_length() > 0) return false;
        for (const raft::Entry& entry : node.node().log.entries()) {
            if (entry.command.op == raft::Op::Other) return false;
            has_entries = true;
        }
    }
    return has_entries;
}

// Each entry is looked at only when it is new, because every line may repeat the whole log.
void TraceReader::record_reported_entries(const raft::Node& node) {
    const std::vector<sim::LogReport>& reports = trace_.log_reports.at(node.id);
    const raft::Index changed =
        reports.size() < 2 ? 1 : raft::first_difference(reports[reports.size() - 2].log, node.log);
    trace_.highest_reported_index = std::max(trace_.highest_reported_index, node.log.last_index());
    raft::Index& end = trace_.log_ends[node.log.last_term()];
    end = std::max(end, node.log.last_index());
    const raft::Index first = std::max<raft::Index>(changed, node.log.uniform_prefix_length() + 1);
    for (raft::Index index = first; index <= node.log.last_index(); ++index) {
        trace_.has_entry_terms |= node.log.term_at(index) != 0;
        trace_.has_commands |= node.log.at(index).command != raft::kUnknownEntry.command;
    }
}

void TraceReader::note_ignored_keys() {
    std::vector<sim::TraceSource::Note>& notes = trace_.source.notes;
    const sim::UnreadKeys& unread = trace_.unread_keys = keys_.unread();
    const auto add_note = [&notes](const std::string& written, const std::string& meant) {
        notes.push_back({"misspelt_key",
                         "the key \"" + written + "\" is ignored; it may be meant as \"" + meant + '"',
                         {written, meant}});
    };
    if (unread.misspelt) {
        add_note(unread.misspelt->written, unread.misspelt->meant);
    } else if (!unread.entries.empty() && cluster_.nodes_with_log.empty()) {
        add_note(unread.entries, "log");
    } else if (const auto& ignored = keys_.ignored()) {
        add_note(ignored->first, ignored->second);
    }
    if (unread.commands.empty()) return;
    notes.push_back({"unread_commands",
                     "the key \"" + unread.commands +
                         "\" of entries is ignored; commands are compared only if they are under \"op\" or \"command\"",
                     {unread.commands}});
}

// A trace does not record input groups, so they are guessed.
void TraceReader::guess_input_groups() {
    std::vector<sim::TimedInput> inputs;
    for (const sim::ImportedEvent& event : trace_.events) {
        if (const auto* reported = std::get_if<sim::ImportedInput>(&event.payload))
            inputs.push_back({event.at, reported->input});
    }
    file::guess_input_groups(inputs);
    auto guessed = inputs.begin();
    for (sim::ImportedEvent& event : trace_.events) {
        if (auto* reported = std::get_if<sim::ImportedInput>(&event.payload))
            reported->same_action = (guessed++)->same_action;
    }
}

std::shared_ptr<const sim::ImportedTrace> TraceReader::finish(std::string text, sim::LineOrigins origins,
                                                              const SkippedLines& skipped) {
    guess_input_groups();
    note_ignored_keys();
    std::ranges::move(skipped.notes(), std::back_inserter(trace_.source.notes));
    trace_.text = std::move(text);
    trace_.origins = std::move(origins);
    trace_.names = cluster_.names.all();
    trace_.given_fields = messages_.take_given_fields();
    const raft::NodeSet all = raft::NodeSet::first(static_cast<int>(nodes_.size()));
    if (cluster_.reports_applied) cluster_.details.at(static_cast<std::size_t>(sim::Detail::Applied)) = all;
    if (values_are_known()) cluster_.details.at(static_cast<std::size_t>(sim::Detail::Value)) = all;
    trace_.details = cluster_.details;
    if (cluster_.omits_entries && !cluster_.reports_snapshots) {
        for (const TraceNode& node : nodes_)
            trace_.unlisted_commits.at(node.node().id) = node.unlisted_commits();
    }
    raft::NodeSet nodes_reporting_votes;
    for (const TraceNode& node : nodes_) {
        if (node.reports_votes()) nodes_reporting_votes.insert(node.node().id);
    }
    count_votes(trace_, nodes_reporting_votes);
    return std::make_shared<const sim::ImportedTrace>(std::move(trace_));
}

} // namespace file::inline abi
