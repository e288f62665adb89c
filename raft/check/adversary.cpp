#include "raft/check/adversary.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <variant>

#include "raft/sim/trace.h"
#include "raft/sim/world.h"

// The short names of moments and faults must not reach other files of a unity build.
namespace check::inline abi::aiming {
namespace {

using raft::NodeId;
using raft::NodeSet;
using sim::kMillisecond;
using sim::Time;

constexpr std::size_t kMaxInputs = 150; // reactions can trigger each other without end
constexpr raft::ClientId kMaxClients = 8;

// Something that happens to a node, which is then the subject of the reaction.
enum class Moment : std::uint8_t {
    Tick, // a random time; the subject is the leader, if there is one
    Campaigns,
    Votes,
    Elected,
    AppendsRequest,
    AppendsConfiguration,
    Commits,
    RemovesConflict,
    AnswersWrite,
    QueuesRead,
    SendsTimeoutNow,
    AbortsTransfer,
    SendsSnapshot,
    ReceivesSnapshot, // or a part of it
};

// What the adversary does to the subject. `Other` in a name means a random node other than the subject.
enum class AdversaryFault : std::uint8_t {
    Crash,
    CrashOther,
    Reboot, // a crash with an immediate restart
    RebootOther,
    Pause,
    Isolate,
    IsolateOther,
    IsolateLeader,
    KeepMinority, // a partition that leaves the subject with a minority of its members
    KeepMajority, // or with a bare majority
    Hold,         // delays messages of the subject, often for several terms
    Release,      // delivers those that are still delayed
    Copy,         // duplicates the subject's newest message
    DisturbNetwork,
    TimeOutOther,
    ChangeOneMember,
    ChangeMembers,
    Transfer,
    Snapshot,
    Write,
    Read,
    ReadFromDeposed,
};

struct Reaction {
    Moment moment;
    AdversaryFault fault;
    int percent = 0;    // how often the moment triggers the fault
    Time max_delay = 0; // the fault follows up to this much later
};

// The reactions that suit each focus. A schedule uses about half of them; one that is listed twice is likelier.
using enum Moment;
using enum AdversaryFault;
constexpr std::array kLogReactions{
    Reaction{Tick, Write, 90},
    Reaction{Elected, Write, 90},
    Reaction{AppendsRequest, KeepMinority, 40},
    Reaction{Elected, KeepMajority, 60},
    Reaction{Commits, Crash, 40},
    Reaction{Commits, Isolate, 40},
    Reaction{Votes, Reboot, 40},
    Reaction{Campaigns, TimeOutOther, 40},
    Reaction{RemovesConflict, Reboot, 60},
    Reaction{Tick, Hold, 30},
    Reaction{Votes, Hold, 30},
    Reaction{Elected, Release, 60},
};
constexpr std::array kMemberReactions{
    Reaction{Elected, ChangeOneMember, 100},
    Reaction{Elected, ChangeOneMember, 100},
    Reaction{AppendsConfiguration, KeepMinority, 60},
    Reaction{AppendsConfiguration, KeepMajority, 90},
    Reaction{AppendsConfiguration, Isolate, 50},
    Reaction{AppendsConfiguration, Transfer, 30},
    Reaction{AppendsConfiguration, Snapshot, 60},
    Reaction{Commits, Isolate, 30},
    Reaction{Tick, ChangeMembers, 30},
    Reaction{Tick, ChangeOneMember, 20},
    Reaction{RemovesConflict, TimeOutOther, 60},
};
constexpr std::array kSnapshotReactions{
    Reaction{Tick, Write, 100},
    Reaction{Commits, Snapshot, 60},
    Reaction{Tick, IsolateOther, 20},
    Reaction{Tick, CrashOther, 15},
    Reaction{AppendsRequest, Isolate, 15},
    Reaction{Tick, ChangeMembers, 15},
    Reaction{SendsSnapshot, Hold, 40},
    Reaction{SendsSnapshot, Copy, 40},
    Reaction{SendsSnapshot, Transfer, 20},
    Reaction{ReceivesSnapshot, Reboot, 30},
    Reaction{Commits, Release, 20},
    Reaction{Elected, Write, 90},
};
constexpr std::array kReadReactions{
    Reaction{Tick, Read, 60},        Reaction{Elected, Read, 90},
    Reaction{Tick, Isolate, 15},     Reaction{Tick, KeepMinority, 15},
    Reaction{Tick, Pause, 10},       Reaction{Tick, Hold, 50},
    Reaction{Elected, Release, 80},  Reaction{Tick, Transfer, 40},
    Reaction{QueuesRead, Hold, 30},  Reaction{AnswersWrite, Transfer, 40},
    Reaction{Tick, RebootOther, 30}, Reaction{Campaigns, IsolateLeader, 50},
};
constexpr std::array kTransferReactions{
    Reaction{Tick, Transfer, 40},          Reaction{AnswersWrite, Transfer, 40}, Reaction{SendsTimeoutNow, Hold, 70},
    Reaction{AbortsTransfer, Release, 90}, Reaction{Elected, Release, 50},       Reaction{Campaigns, IsolateLeader, 70},
    Reaction{SendsTimeoutNow, Copy, 40},   Reaction{SendsTimeoutNow, Write, 60}, Reaction{SendsTimeoutNow, Crash, 20},
    Reaction{Tick, ChangeOneMember, 10},   Reaction{Tick, Transfer, 40},
};

std::span<const Reaction> reactions_for(Focus focus) {
    switch (focus) {
        case Focus::Log: return kLogReactions;
        case Focus::Members: return kMemberReactions;
        case Focus::Snapshots: return kSnapshotReactions;
        case Focus::Reads: return kReadReactions;
        case Focus::Transfers: return kTransferReactions;
    }
    return {};
}

std::vector<Reaction> choose_reactions(Dice& dice, Focus focus) {
    std::vector<Reaction> chosen;
    for (const Reaction& reaction : reactions_for(focus)) {
        if (dice.chance(50)) chosen.push_back(reaction);
    }
    constexpr int kLastMoment = static_cast<int>(ReceivesSnapshot);
    constexpr int kLastFault = static_cast<int>(ReadFromDeposed);
    // Arbitrary pairs cover what the tables did not foresee.
    for (int i = dice.between(0, 2); i > 0; --i) {
        chosen.push_back({static_cast<Moment>(dice.between(0, kLastMoment)),
                          static_cast<AdversaryFault>(dice.between(0, kLastFault)), dice.between(10, 60)});
    }
    for (Reaction& reaction : chosen)
        reaction.max_delay = dice.chance(70) ? 0 : dice.between(kMillisecond, 60 * kMillisecond);
    chosen.push_back({Tick, Write, dice.between(0, 40)});
    // A read is visibly stale only if it begins after a newer write was answered.
    if (focus == Focus::Reads || focus == Focus::Transfers) {
        chosen.push_back({Elected, Write, 80});
        chosen.push_back({AnswersWrite, ReadFromDeposed, 100});
    }
    return chosen;
}

std::optional<Moment> moment_of(const raft::NodeEvent& event) {
    using Kind = raft::NodeEventKind;
    switch (event.kind) {
        case Kind::StartsElection: return Campaigns;
        case Kind::GrantsVote: return Votes;
        case Kind::BecomesLeader: return Elected;
        case Kind::AppendsRequest:
            return event.entry.command.op == raft::Op::Members ? AppendsConfiguration : AppendsRequest;
        case Kind::Commits: return Commits;
        case Kind::RemovesConflict: return RemovesConflict;
        case Kind::QueuesRead: return QueuesRead;
        case Kind::SendsTimeoutNow: return SendsTimeoutNow;
        case Kind::AbortsTransfer: return AbortsTransfer;
        case Kind::SendsSnapshot: return SendsSnapshot;
        case Kind::ReceivesPart:
        case Kind::InstallsSnapshot: return ReceivesSnapshot;
        default: return std::nullopt;
    }
}

class Adversary {
  public:
    Adversary(Dice& dice, std::vector<Reaction> reactions, sim::World world, Time until)
        : dice_(dice), reactions_(std::move(reactions)), world_(std::move(world)), until_(until) {}

    std::vector<sim::TimedInput> run() {
        Time next_tick = 0;
        while (inputs_.size() < kMaxInputs) {
            const Time next = std::min({sim::next_due(world_), next_planned(), next_tick});
            if (next >= until_) break;
            sim::advance(world_, next, listener());
            if (next == next_tick) {
                const NodeId anyone = dice_.node(world_.node_count());
                react(Tick, sim::current_leader(world_).value_or(anyone));
                next_tick += dice_.between(20 * kMillisecond, 160 * kMillisecond);
            } else if (next == next_planned()) {
                apply_planned();
            }
        }
        return std::move(inputs_);
    }

    // Unlike run(), it lets the cluster recover from each fault before the next one.
    std::vector<sim::TimedInput> run_paced(const sim::Request& write) {
        constexpr Time kGrid = 100 * kMillisecond; // round times are easier to read, in files too
        constexpr Time kWriteInterval = 2 * sim::kSecond;
        const Time start = (world_.now / kGrid + 1) * kGrid;
        // Each write falls between two points of the grid, so that it never coincides with a fault.
        for (Time at = start + kWriteInterval + kGrid / 2; at < until_ - sim::kSecond; at += kWriteInterval)
            plan_.emplace(at, write);

        // An election should fit into one unit, and several faults into the whole time.
        const Time unit = std::clamp(2 * sim::election_timeouts(world_).max, sim::kSecond, 2 * sim::kSecond);
        const auto duration = [&](Time min, Time max) { return dice_.between(min / kGrid, max / kGrid) * kGrid; };
        play_until(start + 5 * kGrid);
        repair();
        bool is_crash = false;
        for (int count = 0;; ++count) {
            const Time at = world_.now + duration(3 * unit / 2, 2 * unit);
            fixed_outage_ = duration(2 * unit, 3 * unit);
            if (at + *fixed_outage_ + 2 * unit >= until_) break;
            play_until(at);
            is_crash = count % 2 == 0 ? dice_.chance(50) : !is_crash; // each pair has both kinds
            strike_members(is_crash);
            play_until(at + *fixed_outage_);
            repair(); // a server that was down may have become a member meanwhile
        }
        play_until(until_ - 1);
        return std::move(inputs_);
    }

    // The simulation calls this with each event.
    void operator()(const sim::World&, const sim::TraceEvent& event) {
        if (const auto* acted = std::get_if<sim::NodeActed>(&event.payload)) {
            if (const auto moment = moment_of(acted->event)) react(*moment, event.node);
        } else if (const auto* client = std::get_if<sim::ClientEvent>(&event.payload)) {
            if (client->kind == sim::ClientEvent::Kind::Done && client->command.op != raft::Op::Get)
                react(AnswersWrite, client->node);
        }
    }

  private:
    struct AimedFault {
        AdversaryFault fault;
        NodeId subject;
    };

    sim::Listener listener() { return sim::Listener(*this, raft::TraceLevel::Events).with(&no_checks_); }

    Time next_planned() const { return std::min(heal_at_, plan_.empty() ? sim::kNever : plan_.begin()->first); }

    // Requires that the world is at next_planned().
    void apply_planned() {
        if (world_.now == heal_at_) {
            heal_at_ = sim::kNever;
            return apply(sim::Heal{});
        }
        const auto due = plan_.extract(plan_.begin());
        std::visit([&](const auto& action) { apply(action); }, due.mapped());
    }

    void play_until(Time until) {
        while (next_planned() <= until) {
            sim::advance(world_, next_planned(), listener());
            apply_planned();
        }
        sim::advance(world_, until, listener());
    }

    // A server outside the cluster stays as it is, because one that has missed its removal would disturb the others.
    void repair() {
        const raft::Configuration configuration = sim::configuration_of(world_);
        for (NodeId node = 0; node < world_.node_count(); ++node) {
            if (!configuration.contains(node)) continue;
            apply(sim::Restart{node});
            apply(sim::Resume{node});
        }
        apply(sim::Heal{});
    }

    // A majority stays connected, unless the cluster has fewer than three members.
    void strike_members(bool is_crash) {
        const NodeSet members = sim::configuration_of(world_).members;
        const NodeId anyone = dice_.one_of(members);
        const NodeId subject = dice_.chance(65) ? sim::current_leader(world_).value_or(anyone) : anyone;
        const bool has_spare_failure = members.size() >= 5;
        if (is_crash || members.size() == 1) {
            apply(AimedFault{Crash, subject});
            if (has_spare_failure && dice_.chance(30))
                apply(AimedFault{Crash, dice_.one_of(members.without({subject}))});
        } else if (has_spare_failure && dice_.chance(70)) {
            separate(with_members(subject, dice_.between(2, (members.size() - 1) / 2)));
        } else {
            apply(AimedFault{Isolate, subject});
        }
    }

    void react(Moment moment, NodeId subject) {
        for (const Reaction& reaction : reactions_) {
            if (reaction.moment != moment || !dice_.chance(reaction.percent)) continue;
            plan_.emplace(world_.now + dice_.between(Time{0}, reaction.max_delay), AimedFault{reaction.fault, subject});
        }
    }

    // A replay runs everything that is due before it applies an input, so this must do the same.
    void apply(const sim::Input& input) {
        sim::advance(world_, world_.now, listener());
        if (breaks_lease(world_.config, input) || !sim::has_effect(world_, input)) return;
        inputs_.push_back({world_.now, input});
        sim::apply(world_, input, listener());
    }

    void apply(const AimedFault& aimed) {
        const NodeId subject = aimed.subject;
        const NodeSet others = NodeSet::first(world_.node_count()).without({subject});
        const NodeId other = others.empty() ? subject : dice_.one_of(others);
        const int members = world_.servers[subject].node.configuration.members.size();
        switch (aimed.fault) {
            case Crash: return interrupt(sim::Kill{subject}, sim::Restart{subject}, outage());
            case CrashOther: return interrupt(sim::Kill{other}, sim::Restart{other}, outage());
            case Reboot: return interrupt(sim::Kill{subject}, sim::Restart{subject}, 0);
            case RebootOther: return interrupt(sim::Kill{other}, sim::Restart{other}, 0);
            case Pause: return interrupt(sim::Pause{subject}, sim::Resume{subject}, outage());
            case Isolate: return separate({subject});
            case IsolateOther: return separate({other});
            case IsolateLeader: return separate({sim::current_leader(world_).value_or(other)});
            case KeepMinority: return separate(with_members(subject, dice_.between(1, std::max(1, members / 2))));
            case KeepMajority: return separate(with_members(subject, raft::majority_of(members)));
            case Hold: return hold(subject);
            case Release: return release();
            case Copy: return copy(subject);
            case DisturbNetwork: return apply(random_network_fault(dice_, world_.node_count()));
            case TimeOutOther: return apply(sim::FireTimer{other});
            case ChangeOneMember: return change_one_member(subject, dice_.chance(85) ? other : subject);
            case ChangeMembers:
                return apply(sim::ChangeMembers{random_members(dice_, world_.node_count()), dice_.chance(40)});
            case Transfer: return apply(sim::TransferLeadership{other});
            case Snapshot: return apply(sim::TakeSnapshot{subject});
            case Write: return request(subject, {raft::Op::Add, dice_.between(1, 100)});
            case Read: return request(subject, {raft::Op::Get, 0});
            case ReadFromDeposed: return read_from_other_leaders(subject);
        }
    }

    // Most outages are long enough for an election or two.
    Time outage() {
        if (fixed_outage_) return *fixed_outage_;
        const Time timeout = world_.config.timing.election.max;
        return dice_.between(timeout / 2, 3 * timeout);
    }

    void interrupt(const sim::Input& fault, const sim::Input& repair, Time duration) {
        apply(fault);
        plan_.emplace(world_.now + duration, repair);
    }

    // Returns a random set that contains the node, and in all `count` members of the node's configuration.
    NodeSet with_members(NodeId node, int count) {
        const NodeSet members = world_.servers[node].node.configuration.members;
        return dice_.some_of(members.without({node}), count - (members.contains(node) ? 1 : 0)).union_with({node});
    }

    void separate(NodeSet group) {
        sim::Partition partition;
        for (NodeId node = 0; node < world_.node_count(); ++node)
            partition.group[node] = group.contains(node) ? 1 : 2;
        apply(partition);
        heal_at_ = world_.now + outage();
    }

    // Returns the messages that the node has in flight to other nodes, the newest last.
    std::vector<sim::MessageId> messages_from(NodeId node) const {
        std::vector<sim::MessageId> ids;
        for (const sim::InFlight* in_flight : world_.network.in_flight()) {
            const raft::Message& message = in_flight->message;
            const bool is_held = std::ranges::find(held_, in_flight->id) != held_.end();
            if (message.from == node && message.to != raft::kClientSide && !in_flight->lost && !is_held)
                ids.push_back(in_flight->id);
        }
        return ids;
    }

    // Holds the newest message and some others. None is held beyond the end of the faults.
    void hold(NodeId node) {
        const std::vector<sim::MessageId> ids = messages_from(node);
        for (const sim::MessageId id : ids) {
            if (id != ids.back() && dice_.chance(50)) continue;
            held_.push_back(id);
            apply(sim::Delay{id, dice_.between(Time{1}, until_ - world_.now)});
        }
    }

    void release() {
        for (const sim::MessageId id : std::exchange(held_, {})) {
            if (dice_.chance(70)) {
                apply(sim::Deliver{id});
            } else {
                held_.push_back(id);
            }
        }
    }

    void copy(NodeId node) {
        const std::vector<sim::MessageId> ids = messages_from(node);
        if (ids.empty()) return;
        apply(sim::Copy{ids.back()});
        if (dice_.chance(50)) hold(node);
    }

    void change_one_member(NodeId leader, NodeId server) {
        NodeSet members = world_.servers[leader].node.configuration.members;
        if (members.contains(server)) {
            members.remove(server);
        } else {
            members.insert(server);
        }
        if (!members.empty()) apply(sim::ChangeMembers{members, dice_.chance(85)});
    }

    void request(NodeId to, const raft::Command& command) {
        const raft::ClientId client = sim::free_client(world_);
        if (client <= kMaxClients) apply(sim::Request{client, to, command});
    }

    void read_from_other_leaders(NodeId leader) {
        for (NodeId node = 0; node < world_.node_count(); ++node) {
            if (node != leader && world_.servers[node].node.role == raft::Role::Leader)
                request(node, {raft::Op::Get, 0});
        }
    }

    Dice& dice_;
    const std::vector<Reaction> reactions_;
    sim::World world_;
    const Time until_;
    sim::StepChecks no_checks_{.enabled = false}; // the steps are checked later, when the schedule is replayed
    std::multimap<Time, std::variant<AimedFault, sim::Input>> plan_;
    Time heal_at_ = sim::kNever;
    std::optional<Time> fixed_outage_; // run_paced() chooses each duration before its fault
    std::vector<sim::MessageId> held_;
    std::vector<sim::TimedInput> inputs_;
};

} // namespace
} // namespace check::inline abi::aiming

namespace check::inline abi {

void adapt_to_focus(Dice& dice, Focus focus, sim::Config& config) {
    using raft::Rule;
    raft::Options& options = config.options;
    if (dice.chance(80)) options.nodes = static_cast<std::uint8_t>(dice.between(3, 5));
    switch (focus) {
        case Focus::Log:
            // An entry of an old term is replicated alone only if messages are small.
            if (dice.chance(50)) config.timing.max_entries = 1;
            return;
        case Focus::Members:
            // Two configurations that each differ from the old one by one server can have disjoint majorities only if
            // the old size is even.
            if (dice.chance(50)) options.nodes = 4;
            if (dice.chance(30)) options.initial_members = random_members(dice, options.nodes);
            return;
        case Focus::Snapshots:
            options.snapshot_every = static_cast<std::uint32_t>(dice.between(0, 4));
            options.snapshot_parts = static_cast<std::uint32_t>(dice.between(1, 3));
            return;
        case Focus::Reads:
        case Focus::Transfers:
            if (dice.chance(70)) options.replicate = raft::Replicate::AtOnce; // a write must fit into a lease
            options.extensions.insert_all(dice.chance(50)
                                              ? raft::RuleSet{Rule::ReadIndex}
                                              : raft::RuleSet{Rule::ReadByLease, Rule::DisregardCandidates});
            return;
    }
}

std::vector<sim::TimedInput> aimed_faults(Dice& dice, Focus focus, const sim::Config& config, sim::Time until) {
    return aiming::Adversary(dice, aiming::choose_reactions(dice, focus), sim::make_world(config), until).run();
}

std::vector<sim::TimedInput> paced_faults(Dice& dice, const sim::World& world, const sim::Request& write,
                                          sim::Time until) {
    std::vector<sim::TimedInput> inputs = aiming::Adversary(dice, {}, world, until).run_paced(write);
    // Simultaneous inputs are one action, such as the crash of two nodes.
    for (std::size_t i = 1; i < inputs.size(); ++i)
        inputs[i].same_action = inputs[i].at == inputs[i - 1].at;
    return inputs;
}

} // namespace check::inline abi
