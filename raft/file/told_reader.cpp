#include "raft/file/told_reader.h"

#include <algorithm>
#include <array>
#include <utility>

#include "raft/file/action_guess.h"
#include "raft/file/milliseconds.h"
#include "raft/file/told_acts.h"
#include "raft/file/told_votes.h"
#include "raft/sim/input_fields.h"
#include "raft/sim/world.h"

namespace file {
namespace {

constexpr std::size_t kMostEvents = 300'000;

// Clocks of several threads or machines differ: so much earlier than the line before it a line may be.
constexpr sim::Time kMostBack = sim::kSecond;

// Events of our own runs that the picture of another program's run is without: those of clients and disks, and all
// inputs but those for processes and links.
bool is_left_out(std::string_view kind) {
    return kind == "scenario" || kind == sim::kDiskWritten ||
           std::ranges::find(sim::kClientEventNames, kind) != sim::kClientEventNames.end() ||
           sim::any_input_kind(
               [&]<class Kind>(const Kind*) { return !kMayBeTold<Kind> && kind == sim::InputForm<Kind>::kName; });
}

// Milliseconds, with as many decimals as the clock of that program has.
sim::Time read_moment(const Field& field) {
    std::string text = number_in(*field.value()).value_or("");
    const std::size_t point = text.find('.');
    const bool is_plain = text.find_first_of("eE") == std::string::npos;
    if (point != std::string::npos && is_plain) text.resize(std::min(text.size(), point + 4));
    const auto time = parse_milliseconds(text);
    if (const auto* fine = std::get_if<sim::Time>(&time)) return *fine;
    field.refuse("a number of ms");
    return 0;
}

// "client 1", as our own runs have it.
bool is_client(const Field& end) {
    const auto* name = end.present() ? std::get_if<std::string>(&end.value()->value) : nullptr;
    return name != nullptr && name->starts_with("client ");
}

// In how many events of the run it comes out.
std::size_t events_of(const sim::ToldStep& step) {
    return step.deeds.size();
}
std::size_t events_of(const auto&) {
    return 1;
}

} // namespace

ToldReader::ToldReader(const Fields& first, bool tells_applied) {
    cluster_.tells_applied = tells_applied;
    cluster_.names.read(first["nodes"]);
    if (first["at"].present()) begins_ = read_moment(first["at"]);
    raft::Options options{.nodes = static_cast<std::uint8_t>(std::max(cluster_.names.count(), 1))};
    if (first["members"].present()) options.first_members = cluster_.names.members(first["members"]);
    for (raft::NodeId node = 0; node < options.nodes; ++node)
        nodes_.emplace_back(raft::start_from({}, node, options));
    run_.known_from.fill(sim::kNever);
    run_.log_known_from.fill(sim::kNever);
}

// A line without a time happens a millisecond after the one before it. At 0 nothing was told yet.
void ToldReader::see_time(const Field& at) {
    if (!at.present()) {
        now_ += sim::kMillisecond;
        return;
    }
    const sim::Time told = read_moment(at);
    if (!begins_) begins_ = told > sim::kLatest ? told : 0; // a date, or the time since some start
    const sim::Time time = std::max<sim::Time>(told - *begins_, 1);
    if (time + kMostBack < now_) {
        at.refuse("lines in order of time: the one before is at " + write_milliseconds(now_ + *begins_));
    }
    if (time > sim::kLatest) at.refuse("at most " + write_milliseconds(sim::kLatest) + " ms after the first line");
    now_ = std::max(now_, time);
}

std::uint64_t ToldReader::cause_of(const Fields& line) const {
    const Field cause = line["cause"];
    if (!cause.present() || std::holds_alternative<std::nullptr_t>(cause.value()->value)) return 0;
    const auto found = numbers_.find(cause.natural(0));
    return found == numbers_.end() ? 0 : found->second;
}

void ToldReader::add(raft::NodeId node, const Fields& line, auto what) {
    if (line.whole().problem().found()) return;
    const std::size_t events = events_of(what);
    run_.events.push_back({.at = now_, .node = node, .cause = cause_of(line), .what = std::move(what)});
    if (line["n"].present() && events > 0) numbers_.try_emplace(line["n"].natural(0), count_ + 1);
    count_ += events;
}

void ToldReader::take(const Fields& line) {
    const Field event = line["event"];
    const std::string kind = event.present() ? event.name("an event's name") : "state";
    if (is_left_out(kind)) return;
    see_time(line["at"]);
    if (kind == "message_sent") {
        take_sending(line);
    } else if (kind == "message_delivered" || kind == "message_lost") {
        take_end(line, kind == "message_lost");
    } else if (kind == "timer_fires") {
        take_timer(line);
    } else if (const auto act = read_told_act(kind, line, cluster_.names)) {
        take_act(*act, line);
    } else {
        take_deed(kind, line);
    }
    if (run_.events.size() <= kMostEvents) return;
    event.problem().add("", "too many events, expected at most " + std::to_string(kMostEvents));
}

void ToldReader::take_sending(const Fields& line) {
    if (is_client(line["from"]) || is_client(line["to"])) return;
    const raft::NodeId node = cluster_.names.node(line["from"].present() ? line["from"] : line["node"]);
    if (!inferred_.contains(node)) {
        return add(node, line, messages_.send(line, node, run_.events.size(), nodes_, cluster_));
    }
    sim::ToldSending sending = messages_.send(line, node, run_.events.size() + 1, nodes_, cluster_);
    if (!line.whole().problem().found()) add_step(node, line, nodes_[node].infer_from(sending.message));
    add(node, line, std::move(sending));
}

void ToldReader::take_end(const Fields& line, bool lost) {
    if (is_client(line["from"]) || is_client(line["to"])) return;
    auto [end, message] = messages_.end(line, lost, now_, run_.events, nodes_, cluster_);
    if (line.whole().problem().found()) return;
    const auto* append = std::get_if<raft::AppendEntries>(&message.body);
    if (append != nullptr && !lost) {
        nodes_[message.to].receive({message.from, append->prev_log_index + 1, append->entries});
    }
    add(message.to, line, std::move(end));
}

void ToldReader::take_timer(const Fields& line) {
    const Field timer = line["timer"];
    const bool heartbeat = timer.present() && timer.name("\"election\" or \"heartbeat\"") == "heartbeat";
    add(cluster_.names.node(line["node"]), line,
        sim::ToldTimer{heartbeat ? raft::Timer::Heartbeat : raft::Timer::Election});
}

void ToldReader::take_act(const sim::Input& act, const Fields& line) {
    if (line.whole().problem().found()) return;
    const raft::NodeId node = std::visit(
        [](const auto& one) -> raft::NodeId {
            if constexpr (requires { one.node; }) return one.node;
            return raft::kNobody;
        },
        act);
    const bool stops = std::holds_alternative<sim::Kill>(act);
    if (stops || std::holds_alternative<sim::Restart>(act)) {
        nodes_[node].forget();
        stopped_.at(node) = stops;
    }
    run_.acts.emplace_back(count_ + 1, act);
    add(node, line, sim::ToldInput{act});
}

void ToldReader::take_deed(const std::string& kind, const Fields& line) {
    const auto deed = raft::value_named<raft::NodeEventKind>(raft::kNodeEventNames, kind);
    if (!deed && kind != "state") {
        return line["event"].refuse(
            "\"state\", \"becomes_leader\", \"message_sent\" or another that docs/events.md names");
    }
    const raft::NodeId id = cluster_.names.node(line["node"]);
    if (line.whole().problem().found()) return;
    // A node that does something runs.
    if (stopped_.at(id)) take_act(sim::Restart{id}, line);
    ToldNode& node = nodes_[id];
    const raft::Node before = node.node();
    std::vector<sim::ToldStep::Deed> deeds = node.take(line, deed, nodes_, cluster_);
    run_.known_from.at(id) = std::min(run_.known_from.at(id), now_);
    if (cluster_.logs.contains(id) && run_.log_known_from.at(id) == sim::kNever) take_first_log(node.node());
    if (deeds.empty() && node.node() == before) return;
    add_step(id, line, std::move(deeds));
}

// A leader appends only entries of its own term. So if it first tells its log now, it has had the others since its
// election.
void ToldReader::take_first_log(const raft::Node& node) {
    run_.log_known_from.at(node.id) = now_;
    if (node.role != raft::Role::Leader) return;
    raft::Log older = node.log;
    raft::Index own = older.last_index() + 1;
    while (own > 1 && older.term_at(own - 1) >= node.current_term)
        --own;
    if (own <= older.last_index()) older.remove_from(own);
    for (auto event = run_.events.rbegin(); event != run_.events.rend(); ++event) {
        const auto* step = std::get_if<sim::ToldStep>(&event->what);
        if (step == nullptr || event->node != node.id) continue;
        raft::Node& then = run_.states[step->after];
        if (then.role != raft::Role::Leader || then.current_term != node.current_term) return;
        then.log = older;
        run_.log_known_from.at(node.id) = event->at;
    }
}

void ToldReader::add_step(raft::NodeId id, const Fields& line, std::vector<sim::ToldStep::Deed> deeds) {
    const raft::Node& node = nodes_[id].node();
    run_.known_from.at(id) = std::min(run_.known_from.at(id), now_);
    if (run_.states.empty() || run_.states.back() != node) run_.states.push_back(node);
    add(id, line, sim::ToldStep{.after = run_.states.size() - 1, .deeds = std::move(deeds)});
}

// Where the commands are ours, so is what comes of them.
bool ToldReader::tells_values() const {
    bool any = false;
    for (const ToldNode& node : nodes_) {
        if (node.node().log.equal_at_start() > 0) return false;
        for (const raft::Entry& entry : node.node().log.entries()) {
            if (entry.command.op == raft::Op::Other) return false;
            any = true;
        }
    }
    return any;
}

// Lines of events do not say which inputs are one user action.
void ToldReader::guess_actions() {
    std::vector<sim::TimedInput> inputs;
    for (const sim::ToldEvent& event : run_.events) {
        if (const auto* told = std::get_if<sim::ToldInput>(&event.what)) inputs.push_back({event.at, told->input});
    }
    file::guess_actions(inputs);
    auto guessed = inputs.begin();
    for (sim::ToldEvent& event : run_.events) {
        if (auto* told = std::get_if<sim::ToldInput>(&event.what)) told->same_action = (guessed++)->same_action;
    }
}

std::shared_ptr<const sim::ToldRun> ToldReader::finish(std::string text) {
    guess_actions();
    run_.text = std::move(text);
    run_.names = cluster_.names.all();
    run_.whole = messages_.take_whole();
    const raft::NodeSet all = raft::NodeSet::first(static_cast<int>(nodes_.size()));
    if (cluster_.tells_applied) cluster_.details.at(static_cast<std::size_t>(sim::Detail::Applied)) = all;
    if (tells_values()) cluster_.details.at(static_cast<std::size_t>(sim::Detail::Value)) = all;
    run_.details = cluster_.details;
    raft::NodeSet tell_votes;
    for (const ToldNode& node : nodes_) {
        if (node.tells_votes()) tell_votes.insert(node.node().id);
    }
    run_.minorities = find_minorities(run_, tell_votes);
    return std::make_shared<const sim::ToldRun>(std::move(run_));
}

} // namespace file
