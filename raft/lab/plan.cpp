#include "raft/lab/plan.h"

#include <algorithm>

#include "raft/file/scenario/format.h"
#include "raft/file/scenario/input_json.h"
#include "raft/file/text/command_text.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/lab/topology.h"
#include "raft/lesson/condition_json.h"
#include "raft/sim/input_group.h"

namespace lab::inline abi {
namespace {

using detail::Topology;
using file::Field;
using file::Fields;

// --- What the file says ---

Measure read_measure(const Field& field, int nodes) {
    using enum Measure::Kind;
    const Fields fields(field);
    fields.allow_only({"time_until", "whether", "until", "time_while", "count", "requests"});
    const auto condition = [&](std::string_view key) { return lesson::read_condition(fields[key], nodes); };
    if (fields["whether"].present()) {
        fields.allow_only({"whether", "until"});
        Measure measure{Whether, condition("whether")};
        if (fields["until"].present()) measure.until = condition("until");
        return measure;
    }
    // Returns whether the key is present, and if so rejects all others.
    const auto accept_sole_key = [&](std::string_view key) {
        if (fields[key].present()) fields.allow_only({key});
        return fields[key].present();
    };
    if (accept_sole_key("time_until")) return {.kind = TimeUntil, .until = condition("time_until")};
    if (accept_sole_key("time_while")) return {TimeWhile, condition("time_while")};
    if (accept_sole_key("count")) {
        Measure measure{Count, condition("count")};
        if (!std::holds_alternative<lesson::Happened>(measure.condition))
            fields["count"].reject("a condition with \"event\"");
        return measure;
    }
    if (accept_sole_key("requests")) {
        const auto command = file::parse_typed_command(fields["requests"].text("a command"));
        if (!command) fields["requests"].reject("\"SET n\", \"ADD n\" or \"GET\"");
        return {.kind = Requests, .command = command.value_or(raft::Command{})};
    }
    field.reject("one of the keys time_until, whether, time_while, count and requests");
    return {};
}

// Reads the world as if it had the number of nodes that the settings give.
void read_world(const Field& field, Plan& plan) {
    file::JsonValue world = field.present() ? *field.value() : file::JsonValue{file::JsonValue::Object{}};
    if (auto* members = std::get_if<file::JsonValue::Object>(&world.value)) {
        std::erase_if(*members, [](const file::JsonMember& member) { return file::is_same_name(member.key, "nodes"); });
        members->push_back({"nodes", {file::JsonNumber{std::to_string(plan.settings[Setting::Nodes])}}});
    }
    const Fields fields(Field(&world, field.path(), field.problem()));
    fields.allow_only({"nodes", "timing", "replicate", "snapshot_every", "snapshot_parts", "rules_off", "mistakes",
                       "additions", "members", "spare_servers", "disks", "inputs"});
    plan.config = file::read_config(fields);
    plan.settings.apply_to(plan.config);
    sim::Timing timing = plan.config.timing;
    if (fields["inputs"].present())
        plan.preparation = file::read_inputs(fields["inputs"], plan.config.options.nodes, timing, file::kLessonFormat);
}

void read_scenario_parts(const Fields& root, Plan& plan) {
    read_world(root["world"], plan);
    const int nodes = plan.config.options.nodes;
    sim::Timing timing = plan.config.timing;
    for (const sim::TimedInput& input : plan.preparation)
        sim::update_timing(input.input, timing);
    if (root["begin"].present()) plan.begin = lesson::read_condition(root["begin"], nodes);
    if (root["inputs"].present()) plan.inputs = file::read_relative_inputs(root["inputs"], nodes, timing);
    plan.measure = read_measure(root["measure"], nodes);
}

// Gives the probes the lowest client ids that no input uses: one for each probe that can be within its deadline at the
// same time. If all ids are used, they get the highest.
void choose_clients(Plan& plan) {
    std::vector<bool> is_used(sim::kMaxClientId + 1);
    for (const auto* inputs : {&plan.preparation, &plan.inputs}) {
        for (const sim::TimedInput& timed : *inputs) {
            if (const auto* request = std::get_if<sim::Request>(&timed.input)) is_used[request->client] = true;
            if (const auto* load = std::get_if<sim::Load>(&timed.input)) is_used[load->client] = true;
        }
    }
    const std::int64_t needed = 1 + (plan.settings[Setting::Deadline] - 1) / kProbeInterval;
    plan.clients.clear();
    for (raft::ClientId id = 1; id <= sim::kMaxClientId && std::ssize(plan.clients) < needed; ++id) {
        if (!is_used[id]) plan.clients.push_back(id);
    }
    if (plan.clients.empty()) plan.clients = {sim::kMaxClientId};
}

// --- What the settings add ---

// Makes each running node's log one entry shorter than the one before. The first leader has the longest, as in the
// experiment of §9.3.
void give_different_logs(sim::Config& config, const Topology& topology) {
    std::size_t length = config.options.nodes;
    config.disks.assign(config.options.nodes, {.current_term = 1});
    for (const raft::NodeId node : topology.running()) {
        while (config.disks[node].log.last_index() < length)
            config.disks[node].log.append(raft::entry_of_term(1));
        --length;
    }
    sim::complete_votes(config, {});
}

std::vector<sim::TimedInput> inputs_at_start(const Plan& plan, const Topology& topology) {
    std::vector<sim::TimedInput> inputs;
    for (const raft::NodeId node : topology.down())
        inputs.push_back({0, sim::Kill{node}});
    const sim::Range latency = plan.config.timing.latency;
    for (const raft::NodeId from : topology.running()) {
        for (const raft::NodeId to : topology.running()) {
            const sim::Time extra = from == to ? 0 : topology.extra_latency(from, to);
            if (extra > 0)
                inputs.push_back({0, sim::Latency{sim::Range{latency.min + extra, latency.max + extra}, from, to}});
        }
    }
    if (plan.elects_leader) inputs.push_back({0, sim::FireTimer{topology.leader()}});
    return inputs;
}

// Returns the node whose links lose more than the others, if there is one.
std::optional<raft::NodeId> node_with_bad_links(const Settings& settings, const Topology& topology) {
    if (settings[Setting::BadLoss] <= settings[Setting::Loss]) return std::nullopt;
    return settings.is(Setting::BadNode, "leader") ? topology.leader() : topology.running().back();
}

// A sim::Loss without a node would also lose the messages of clients, so every input here names a node.
std::vector<sim::Loss> loss_inputs(const Settings& settings, const Topology& topology) {
    std::vector<sim::Loss> inputs;
    const auto loss = static_cast<int>(settings[Setting::Loss]);
    for (const raft::NodeId from : topology.running()) {
        if (loss > 0) inputs.push_back({loss, from, {}});
    }
    const auto node = node_with_bad_links(settings, topology);
    if (!node) return inputs;
    const auto bad_loss = static_cast<int>(settings[Setting::BadLoss]);
    // The first input covers the outgoing links and the second the incoming ones. The choice "both" adds both.
    if (!settings.is(Setting::BadLinks, "incoming")) inputs.push_back({bad_loss, node, {}});
    if (!settings.is(Setting::BadLinks, "outgoing")) inputs.push_back({bad_loss, {}, node});
    return inputs;
}

raft::NodeSet nodes_unlike_first_leader(const Settings& settings, const Topology& topology) {
    const auto bad_node = node_with_bad_links(settings, topology);
    const raft::NodeId leader = topology.leader();
    raft::NodeSet nodes;
    for (const raft::NodeId node : topology.running()) {
        const bool differs_in_loss = (node == bad_node) != (leader == bad_node);
        if (differs_in_loss || topology.extra_latency(leader, node) > 0) nodes.insert(node);
    }
    return nodes;
}

// The shortest interval at which a node's timer fires.
sim::Time timer_period(const Settings& settings) {
    return std::min(settings[Setting::Heartbeat], settings.get(Setting::Election).min);
}

// A freshly elected leader is healthier than the cluster is in the long run, so a trial first lets that wear off.
sim::Time warm_up_time(const Plan& plan, const Topology& topology) {
    const Settings& settings = plan.settings;
    // These describe the state in which the measurement begins, and a warm-up would destroy that state.
    const bool has_timed_preparation = !plan.preparation.empty() && plan.preparation.back().at > 0;
    if (!plan.elects_leader || plan.has_different_logs || has_timed_preparation) return 0;
    const bool has_random_faults = !plan.losses.empty() || settings[Setting::Uptime] > 0;
    if (plan.measure.until && !has_random_faults) return 0;

    constexpr int kWarmUpTimeouts = 5;
    // It can take many elections until the leadership settles at a node with bad links, or away from it.
    constexpr int kTimeoutsWithBadLinks = 60;
    constexpr sim::Time kMinWarmUp = 2 * sim::kSecond;
    constexpr int kMaxWarmUpPeriods = 10'000; // leaves most of kMaxTrialEvents to the measurement
    const sim::Time timeout = settings.get(Setting::Election).max;
    sim::Time time = kWarmUpTimeouts * timeout;
    if (!plan.measure.until) {
        if (node_with_bad_links(settings, topology)) time = kTimeoutsWithBadLinks * timeout;
        time = std::max(time, kMinWarmUp);
    }
    return std::min(time, kMaxWarmUpPeriods * std::min(timer_period(settings), kProbeInterval));
}

// --- Limits ---

std::optional<Conflict> find_contradiction(const Experiment& experiment, const Settings& settings) {
    for (const Setting setting : kSettings) {
        const std::int64_t max = settings.max_of(setting);
        if (setting != Setting::Preset && settings.get(setting).max > max)
            return Conflict{setting, Conflict::Reason::Cluster, {max, max}};
    }
    for (const Setting setting : experiment.fixed) {
        const Value required = experiment.settings.get(setting);
        if (settings.get(setting) != required) return Conflict{setting, Conflict::Reason::Fixed, required};
    }
    return std::nullopt;
}

// Finds a setting that would make a trial too large.
std::optional<Conflict> find_excess(const Plan& plan) {
    using enum Setting;
    const Settings& settings = plan.settings;
    const sim::Time period = timer_period(settings);
    // Timers that fire faster than messages arrive fill the network, and so the memory.
    constexpr std::int64_t kMaxPeriodsInFlight = 200;
    const sim::Time max_delay = kMaxPeriodsInFlight * period;
    for (const Setting delay : {Latency, Disk, SlowBy, Distance}) {
        if (settings.get(delay).max > max_delay)
            return Conflict{delay, Conflict::Reason::Timers, {max_delay, max_delay}};
    }
    constexpr std::int64_t kEventsPerHeartbeat = 6; // for each node
    const sim::Time max_duration =
        period * (static_cast<std::int64_t>(kMaxTrialEvents) / (kEventsPerHeartbeat * settings[Nodes]));
    if (!plan.measure.until && settings[Duration] > max_duration)
        return Conflict{Duration, Conflict::Reason::Timers, {max_duration, max_duration}};
    return std::nullopt;
}

Refusal refusal_for(const Conflict& conflict, const Settings& settings) {
    const auto [setting, reason, allowed] = conflict;
    const std::string value = write_value(setting, allowed) + (info(setting).is_time() && allowed.max > 0 ? " ms" : "");
    std::string message = "is " + write_value(setting, settings.get(setting)) + ", expected ";
    switch (reason) {
        case Conflict::Reason::Cluster: message += "at most " + value + " in this cluster"; break;
        case Conflict::Reason::Timers: message += "at most " + value + " with timers this short"; break;
        case Conflict::Reason::Fixed: message += value + " in this experiment"; break;
    }
    return {{std::string(info(setting).name), message}, conflict};
}

} // namespace

Unit Measure::unit() const {
    switch (kind) {
        case Kind::TimeUntil: return Unit::Milliseconds;
        case Kind::Whether: return Unit::YesOrNo;
        case Kind::Count: return Unit::Count;
        case Kind::TimeWhile:
        case Kind::Requests: break;
    }
    return Unit::Percent;
}

std::variant<Plan, Refusal> make_plan(const Experiment& experiment, const Settings& settings) {
    if (const auto conflict = find_contradiction(experiment, settings)) return refusal_for(*conflict, settings);
    Plan plan{.settings = settings,
              .elects_leader = settings.is(Setting::Start, "leader"),
              .has_different_logs = settings.is(Setting::Logs, "different")};
    file::FirstProblem problem;
    read_scenario_parts(Fields(Field(&experiment.json, "", problem)), plan);
    if (problem.found()) return Refusal{*problem.get()};
    if (const auto conflict = find_excess(plan)) return refusal_for(*conflict, settings);

    const Topology topology(settings);
    for (const raft::NodeId node : topology.running())
        plan.running.insert(node);
    choose_clients(plan);
    if (plan.has_different_logs) give_different_logs(plan.config, topology);
    const std::vector<sim::TimedInput> first = inputs_at_start(plan, topology);
    plan.preparation.insert(plan.preparation.begin(), first.begin(), first.end());
    plan.losses = loss_inputs(settings, topology);
    plan.warm_up = warm_up_time(plan, topology);
    if (plan.measure.kind == Measure::Kind::Requests) {
        constexpr std::int64_t kEventsPerProbe = 25; // for each node
        const std::int64_t probes = (plan.warm_up + settings[Setting::Duration]) / kProbeInterval;
        plan.max_events += static_cast<std::uint64_t>(probes * kEventsPerProbe * settings[Setting::Nodes]);
    }
    if (plan.elects_leader) plan.unlike_first_leader = nodes_unlike_first_leader(settings, topology);
    const auto is_first_crash = [](const sim::TimedInput& timed) {
        return timed.at == 0 && std::holds_alternative<sim::Kill>(timed.input);
    };
    const auto after_crashes = std::ranges::find_if_not(plan.inputs, is_first_crash);
    plan.first_crashes = static_cast<std::size_t>(after_crashes - plan.inputs.begin());
    return plan;
}

} // namespace lab::inline abi
