// The random runs for all tests of texts. They use most options and every kind of input, and about half of them have
// a flaw: a disabled rule, a mistake or a disk that loses data. Most are like a lecture: a
// small cluster and a few inputs, many of them just before the moment at which the run is looked at.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <vector>

#include "raft/sim/choices.h"
#include "raft/sim/cursor.h"
#include "raft/sim/random.h"
#include "tests/sim/random_scenario.h"

namespace sim::testing {

struct VariedRun {
    Config config;
    std::vector<TimedInput> inputs; // in order of time; some may follow `moment`
    Time moment = 0;                // a good time to look at the run or to ask a question
};

// Plays the run while it generates it, so that inputs can name a stopped node or a message that is in flight. Each
// feature is used in only some runs, and often in those: faults that are all present at once hide each other (Groce et
// al., "Swarm Testing", 2012).
class RunGenerator {
  public:
    explicit RunGenerator(std::uint64_t seed, bool has_all_flaws = true)
        : random_(mix_bits(seed)),
          flaws_(mix_bits(~seed)),
          has_all_flaws_(has_all_flaws),
          run_{random_config(), {}, 0} {}

    VariedRun generate() {
        run_.moment = milliseconds(250, 2000);
        if (random_.chance(4)) run_.moment = milliseconds(0, 250);
        const std::vector<Source> sources = random_sources();
        const std::vector<Time> times = random_times();
        if (times.front() >= 100 * kMillisecond && random_.chance(60)) add(100 * kMillisecond, FireTimer{0});
        for (const Time at : times) {
            cursor_.play(InputSequence(run_.inputs), at);
            add(at, (this->*pick(sources))());
            if (random_.chance(8)) add(at, (this->*pick(sources))(), true);
            if (world().config.time_mode == TimeMode::Manual) make_choices(at);
        }
        return run_;
    }

  private:
    using Source = Input (RunGenerator::*)();

    const World& world() const { return cursor_.world(); }
    int nodes() const { return run_.config.options.nodes; }
    Time milliseconds(Time min, Time max) { return random_.between(min, max) * kMillisecond; }
    NodeId any_node() { return static_cast<NodeId>(random_.between(0, nodes() - 1)); }
    NodeId node_or_leader() { return random_.chance(35) ? kTheLeader : any_node(); }
    raft::ClientId any_client() { return static_cast<raft::ClientId>(random_.between(1, 3)); }
    std::optional<NodeId> maybe_node() { return random_.chance(50) ? std::optional(any_node()) : std::nullopt; }

    template <class List>
    typename List::value_type pick(const List& list) {
        return list[static_cast<std::size_t>(random_.between(0, std::ssize(list) - 1))];
    }

    // Prefers a node that satisfies `wanted`.
    template <class Wanted>
    NodeId node_that(Wanted wanted) {
        std::vector<NodeId> found;
        for (const Server& server : world().servers) {
            if (wanted(server)) found.push_back(server.node.id);
        }
        return found.empty() ? any_node() : pick(found);
    }

    // Returns all nodes but one, or any set that is not empty.
    raft::NodeSet random_members(int count) {
        if (count == 1 || random_.chance(35))
            return raft::NodeSet(static_cast<std::uint16_t>(random_.between(1, (1 << count) - 1)));
        raft::NodeSet members = raft::NodeSet::first(count);
        members.remove(static_cast<NodeId>(random_.between(0, count - 1)));
        return members;
    }

    Config random_config() {
        Config config;
        config.seed = random_.next();
        raft::Options& options = config.options;
        options.nodes = random_.chance(50) ? 3 : 5;
        if (random_.chance(30)) options.nodes = static_cast<std::uint8_t>(random_.between(1, raft::kMaxNodes));
        options.replicate = random_.chance(50) ? raft::Replicate::AtOnce : raft::Replicate::Heartbeat;
        if (random_.chance(35)) options.snapshot_every = static_cast<std::uint32_t>(random_.between(1, 4));
        if (random_.chance(35)) options.snapshot_parts = static_cast<std::uint32_t>(random_.between(2, 3));
        if (random_.chance(20)) options.initial_members = random_members(options.nodes);
        if (random_.chance(55)) {
            for (const raft::RuleInfo& rule : raft::kExtensions) {
                if (random_.chance(35)) options.extensions.insert(rule.rule);
            }
        }
        if (options.extensions.contains(raft::Rule::ReadByLease))
            options.extensions.insert(raft::Rule::DisregardCandidates);
        for (std::int64_t i = random_.chance(30) ? random_.between(1, 2) : 0; i > 0; --i)
            options.disabled_rules.insert(pick(raft::kSwitchableRules).rule);
        if (random_.chance(30)) config.timing.max_entries = 1;
        if (random_.chance(30)) config.timing.back_up = raft::BackUp::ByTerm;
        if (random_.chance(25)) config.timing.disk = milliseconds(5, 40);
        if (random_.chance(15)) config.timing = random_timing(random_);
        if (random_.chance(3)) config.time_mode = TimeMode::Manual;
        if (random_.chance(8)) config.disks = random_disks(options.nodes);
        if (has_all_flaws_) add_mistakes(config);
        return config;
    }

    // Each mistake comes with the setting in which it matters.
    void add_mistakes(Config& config) {
        raft::MistakeSet& mistakes = config.options.mistakes;
        for (int chance = 27; flaws_.chance(chance); chance = 15) {
            const auto index = static_cast<std::size_t>(flaws_.between(0, std::ssize(raft::kMistakes) - 1));
            mistakes.insert(raft::kMistakes[index].mistake);
        }
        if (mistakes.has(raft::MistakeInfo::NeedsSlowDisk) && config.timing.disk == 0)
            config.timing.disk = flaws_.between(5, 40) * kMillisecond;
        const bool has_any_size = config.options.initial_members.empty() && config.disks.empty();
        if (mistakes.has(raft::MistakeInfo::AcceptsHalf) && has_any_size)
            config.options.nodes = static_cast<std::uint8_t>(2 * flaws_.between(1, 3));
    }

    StorageFault random_storage_fault() {
        if (!has_all_flaws_ || !flaws_.chance(15)) return StorageFault::None;
        return kStorageFaults[static_cast<std::size_t>(flaws_.between(0, std::ssize(kStorageFaults) - 1))];
    }

    // Each log is a prefix of one log, on one node followed by entries of a term that the others have not seen.
    std::vector<raft::Disk> random_disks(int count) {
        std::vector<raft::Disk> disks(static_cast<std::size_t>(count));
        for (raft::Disk& disk : disks) {
            disk.current_term = 2;
            for (std::int64_t i = 1, length = random_.between(0, 4); i <= length; ++i)
                disk.log.append({.term = 1, .command = {.op = raft::Op::Set, .number = i}});
        }
        for (std::int64_t i = random_.between(0, 2); i > 0; --i)
            disks.back().log.append({.term = 2, .command = {.op = raft::Op::Set, .number = 9}});
        return disks;
    }

    // A source that is listed twice is used twice as often.
    std::vector<Source> random_sources() {
        std::vector<Source> sources{&RunGenerator::write, &RunGenerator::write, &RunGenerator::timeout};
        const auto include = [&](int percent, std::size_t weight, Source source) {
            if (random_.chance(percent)) sources.insert(sources.end(), weight, source);
        };
        const raft::Options& options = run_.config.options;
        include(options.mistakes.has(raft::MistakeInfo::NeedsCrashes) ? 100 : 65, 2, &RunGenerator::process_fault);
        include(65, 2, &RunGenerator::link_fault);
        include(25, 1, &RunGenerator::network_change);
        include(20, 2, &RunGenerator::message_fault);
        const bool reads_matter = !options.extensions.empty() || options.mistakes.has(raft::MistakeInfo::NeedsReads);
        include(reads_matter ? 70 : 20, 2, &RunGenerator::read);
        include(25, 1, &RunGenerator::load);
        include(25, 1, &RunGenerator::snapshot);
        include(options.initial_members.empty() ? 25 : 80, 3, &RunGenerator::change_members);
        include(25, 1, &RunGenerator::transfer);
        include(20, 1, &RunGenerator::timing_change);
        include(8, 1, &RunGenerator::time_mode_change);
        return sources;
    }

    std::vector<Time> random_times() {
        std::vector<Time> times;
        const Time start = run_.moment > 250 * kMillisecond ? 130 * kMillisecond : 0;
        for (std::int64_t i = random_.chance(70) ? random_.between(2, 12) : random_.between(12, 40); i > 0; --i) {
            if (!times.empty() && random_.chance(25)) { // while the previous input takes effect
                times.push_back(times.back() + milliseconds(0, 40));
            } else if (random_.chance(25)) {
                times.push_back(std::max<Time>(0, run_.moment - milliseconds(0, 60)));
            } else {
                times.push_back(random_.between(start, run_.moment));
            }
        }
        for (std::int64_t i = random_.chance(25) ? random_.between(1, 3) : 0; i > 0; --i)
            times.push_back(run_.moment + milliseconds(1, 500));
        std::ranges::sort(times);
        return times;
    }

    void add(Time at, const Input& input, bool same_action = false) {
        cursor_.play(InputSequence(run_.inputs), at);
        run_.inputs.push_back({at, input, same_action});
        cursor_.apply_next(run_.inputs.back());
    }

    // Triggers some pending events of manual mode, mostly the oldest.
    void make_choices(Time at) {
        for (std::int64_t i = random_.between(0, 10); i > 0; --i) {
            const std::vector<Choice> pending = choices(world());
            if (pending.empty()) return;
            add(at, random_.chance(70) ? pending.front().input : pick(pending).input);
        }
    }

    Input write() {
        if (random_.chance(8)) return Retry{any_client()};
        return Request{
            any_client(), maybe_node(), {random_.chance(50) ? raft::Op::Add : raft::Op::Set, random_.between(1, 9)}};
    }

    Input read() { return Request{static_cast<raft::ClientId>(any_client() + 1), maybe_node(), {raft::Op::Get, 0}}; }

    Input load() {
        const auto per_second = static_cast<std::uint16_t>(random_.chance(20) ? 0 : random_.between(2, 40));
        const raft::Command command =
            random_.chance(25) ? raft::Command{raft::Op::Get, 0} : raft::Command{raft::Op::Add, 1};
        return Load{any_client(), per_second, maybe_node(), command};
    }

    Input timeout() { return FireTimer{any_node()}; }

    Input process_fault() {
        const bool any_stopped = !std::ranges::all_of(world().servers, &Server::up);
        if (random_.chance(any_stopped ? 50 : 5))
            return Restart{node_that([](const Server& server) { return !server.up; }), random_storage_fault()};
        const bool any_paused = std::ranges::any_of(world().servers, &Server::paused);
        if (random_.chance(any_paused ? 50 : 5))
            return Resume{node_that([](const Server& server) { return server.paused; })};
        return random_.chance(65) ? Input{Kill{node_or_leader()}} : Input{Pause{node_or_leader()}};
    }

    Input link_fault() {
        if (nodes() == 1) return Heal{};
        const NodeId from = any_node();
        const auto to = static_cast<NodeId>((from + random_.between(1, nodes() - 1)) % nodes());
        switch (random_.between(0, 9)) {
            case 0:
            case 1: return Isolate{node_or_leader()};
            case 2:
            case 3: return Cut{from, to, random_.chance(40)};
            case 4: return Loss{100, from, to};
            case 5: return RestoreLink{from, to, random_.chance(50)};
            case 6: return random_partition(random_);
            default: return Heal{};
        }
    }

    Input network_change() {
        const std::optional<NodeId> end = maybe_node();
        const std::optional<NodeId> from = random_.chance(50) ? end : std::nullopt;
        const std::optional<NodeId> to = from ? std::nullopt : end;
        switch (random_.between(0, 2)) {
            case 0: return Loss{static_cast<int>(random_.between(0, 5) * 10), from, to};
            case 1: return Duplicate{static_cast<int>(random_.between(0, 5) * 10)};
            default: return Latency{Range{milliseconds(0, 20), milliseconds(20, 120)}, from, to};
        }
    }

    Input message_fault() {
        std::vector<MessageId> in_flight;
        for (const Choice& choice : choices(world())) {
            if (const auto* deliver = std::get_if<Deliver>(&choice.input))
                in_flight.push_back(std::get<MessageId>(deliver->message));
        }
        const MessageId message = in_flight.empty() ? 1 : pick(in_flight);
        switch (random_.between(0, 4)) {
            case 0: return Deliver{message};
            case 1: return Drop{message};
            case 2: return Copy{message};
            case 3: return Delay{message, milliseconds(1, 500)};
            default: return EndWrite{any_node()};
        }
    }

    Input snapshot() {
        if (random_.chance(25)) return SetSnapshotEvery{static_cast<std::uint32_t>(random_.between(0, 3))};
        return TakeSnapshot{node_or_leader()};
    }

    Input change_members() {
        return ChangeMembers{random_.chance(30) ? raft::NodeSet::first(nodes()) : random_members(nodes()),
                             random_.chance(50)};
    }

    Input transfer() { return TransferLeadership{any_node()}; }

    Input timing_change() {
        if (random_.chance(30)) return SetTiming{random_timing(random_)};
        const bool extreme = random_.chance(30);
        return SetClock{node_or_leader(), static_cast<int>(extreme ? random_.between(kSlowestClock, kFastestClock)
                                                                   : random_.between(30, 300))};
    }

    Input time_mode_change() {
        return SetTimeMode{world().config.time_mode == TimeMode::Manual ? TimeMode::Timed : TimeMode::Manual};
    }

    Random random_;
    Random flaws_;       // mistakes and storage faults
    bool has_all_flaws_; // otherwise only disabled rules
    VariedRun run_;
    Cursor cursor_{run_.config};
};

inline VariedRun varied_run(std::uint64_t seed) {
    return RunGenerator(seed).generate();
}

// For tests of what Raft guarantees. The run may still have disabled rules.
inline VariedRun run_without_mistakes(std::uint64_t seed) {
    return RunGenerator(seed, false).generate();
}

} // namespace sim::testing
