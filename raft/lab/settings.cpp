#include "raft/lab/settings.h"

#include <algorithm>

#include "raft/core/join.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/presets.h"

namespace lab::inline abi {
namespace {

using SettingKind = SettingInfo::Kind;

constexpr auto kSettingTable = [] {
    using enum Setting;
    using enum SettingInfo::Kind;
    constexpr sim::Time kMs = sim::kMillisecond;
    constexpr sim::Time kMinute = 60 * sim::kSecond;
    constexpr Value kTimer{kMs, kMinute};
    constexpr Value kDelay{0, kMinute};
    constexpr Value kLifetime{100 * kMs, 60 * kMinute};
    constexpr Value kFollowers{0, raft::kMaxNodes - 1};
    return std::array<SettingInfo, kSettings.size()>{{
        {Preset, "preset", Choice, "The timing and extensions of a system", "none,paper,etcd,hashicorp,lab"},
        {Nodes, "nodes", Count, "The size of the cluster", "3,4,5,7,9", {1, raft::kMaxNodes}},
        {Election, "election", Range, "The election timeout", "25-50,50-100,150-300,500-1000,1000-2000", kTimer},
        {Heartbeat, "heartbeat", Time, "The heartbeat interval; auto is half of the shortest timeout",
         "10,25,50,75,100,150", kTimer, 0, "auto"},
        {Latency, "latency", Range, "The time that a message takes", "0.2-2,1-5,8-15,15-25,30-40,60-80", kDelay},
        {Loss, "loss", Percent, "The share of messages between nodes that is lost", "0,10,20,30,40,50", {0, 100}},
        {Disk, "disk", Time, "The time that a disk takes to write", "0,1,2,5,10,20", kDelay},
        {PreVote, "pre-vote", Switch, "Pre-Vote"},
        {CheckQuorum, "check-quorum", Switch, "CheckQuorum"},
        {DisregardCandidates, "disregard-candidates", Switch, "A node that hears a leader ignores candidates"},
        {NoOp, "no-op", Switch, "A leader begins its term with a no-op"},
        {SendWhileWriting, "send-while-writing", Switch, "A leader sends entries while it writes them to its disk"},
        {Reads, "reads", Choice, "How a leader answers a read", "log,read-index,lease"},
        {Replicate, "replicate", Choice, "When a leader sends a new entry", "heartbeat,at-once"},
        {BackUp, "back-up", Choice, "How far nextIndex moves back", "one,term,decrement"}, // as in raft::BackUp
        {Start, "start", Choice, "With an elected leader, or with followers whose timers are fresh",
         "leader,followers"},
        {Logs, "logs", Choice, "Whether each log is one entry shorter than the one before", "equal,different"},
        {Down, "down", Count, "The followers that are down all the time", "0,1,2,3", kFollowers},
        {Slow, "slow", Count, "The followers whose links are slow", "0,1,2,3,4", kFollowers},
        {SlowBy, "slow-by", Time, "What a slow link adds to the latency", "5,10,25,50,100", kDelay, 50 * kMs},
        {Regions, "regions", Count, "The regions, to which the nodes are assigned in turn", "1,2,3", {1, 3}, 1},
        {Distance, "distance", Time,
         "What the way from region 1 to 2 adds to the latency; from 2 to 3 it is twice that", "5,10,30,50,100", kDelay,
         30 * kMs},
        {LeaderRegion, "leader-region", Count, "The region of the first leader", "1,2,3", {1, 3}, 1},
        {BadLoss, "bad-loss", Percent, "The loss on the links of one node", "0,20,40,60,80,100", {0, 100}},
        {BadNode, "bad-node", Choice, "The role of that node at the start", "follower,leader"},
        {BadLinks, "bad-links", Choice, "Which of its links lose messages", "both,incoming,outgoing"},
        {Uptime, "uptime", Time, "The mean time until a node crashes", "5s,10s,30s,60s,300s", kLifetime, 0, "never"},
        {Downtime, "downtime", Time, "The mean time until it restarts", "1s,2s,5s,15s,30s", kLifetime, sim::kSecond},
        {Duration,
         "duration",
         Time,
         "The time over which a share or a count is measured",
         "5s,10s,20s,60s",
         {100 * kMs, 60 * kMinute},
         20 * sim::kSecond},
        {Deadline, "deadline", Time, "The time in which a write must be answered", "50,100,200,500,1000", kTimer,
         200 * kMs},
        {Limit,
         "limit",
         Time,
         "When a trial counts as unfinished; auto is 200 of the longest timeouts",
         "1s,10s,60s",
         {kMs, 60 * kMinute},
         0,
         "auto"},
    }};
}();
static_assert(std::ranges::equal(kSettingTable, kSettings, {}, &SettingInfo::setting));

constexpr std::array<std::pair<Setting, raft::Rule>, 5> kSwitchedRules{{
    {Setting::PreVote, raft::Rule::PreVote},
    {Setting::CheckQuorum, raft::Rule::CheckQuorum},
    {Setting::DisregardCandidates, raft::Rule::DisregardCandidates},
    {Setting::NoOp, raft::Rule::BeginTermWithNoOp},
    {Setting::SendWhileWriting, raft::Rule::SendWhileWriting},
}};

// Normalizes the text, and turns underscores and the dashes of typeset ranges into hyphens.
std::string hyphenated(std::string_view typed) {
    std::string text = file::normalize_name(typed);
    for (const std::string_view dash : {"_", "–", "—", "~", ".."}) {
        for (std::size_t at = text.find(dash); at != std::string::npos; at = text.find(dash))
            text.replace(at, dash.size(), "-");
    }
    return text;
}

bool remove_suffix(std::string& text, std::string_view suffix) {
    if (!text.ends_with(suffix)) return false;
    text.resize(text.size() - suffix.size());
    return true;
}

// Parses one number of a setting. If a time names its unit, this sets `in_seconds`; otherwise `in_seconds` decides.
std::optional<std::int64_t> parse_amount(const SettingInfo& setting, std::string_view typed, bool& in_seconds) {
    constexpr std::int64_t kThousand = 1000;
    std::string text = file::normalize_text(typed);
    if (setting.kind == SettingKind::Percent) remove_suffix(text, "%");
    if (setting.is_time()) {
        if (remove_suffix(text, "ms")) {
            in_seconds = false;
        } else if (remove_suffix(text, "s")) {
            in_seconds = true;
        }
    }
    // parse_milliseconds() returns the number times 1000, so it also serves for counts and percentages.
    const auto parsed = file::parse_milliseconds(file::normalize_text(text));
    const auto* thousandths = std::get_if<sim::Time>(&parsed);
    if (thousandths == nullptr || *thousandths > sim::kLatest) return std::nullopt;
    if (setting.is_time()) return *thousandths * (in_seconds ? kThousand : 1);
    if (*thousandths % kThousand != 0) return std::nullopt; // only a time may have a fraction
    return *thousandths / kThousand;
}

} // namespace

const SettingInfo& info(Setting setting) {
    return kSettingTable[static_cast<std::size_t>(setting)];
}

std::optional<Setting> find_setting(std::string_view name) {
    const auto found = std::ranges::find(kSettingTable, hyphenated(name), &SettingInfo::name);
    return found == kSettingTable.end() ? std::nullopt : std::optional(found->setting);
}

std::optional<Value> parse_value(Setting setting, std::string_view text) {
    const SettingInfo& row = info(setting);
    std::string plain = hyphenated(text);
    if (plain == "true") plain = "on";
    if (plain == "false") plain = "off";
    if (row.has_names()) {
        const std::vector<std::string_view> names = file::split_at(row.values, ',');
        const std::int64_t index = std::ranges::find(names, plain) - names.begin();
        return index < std::ssize(names) ? std::optional(Value{index, index}) : std::nullopt;
    }
    if (!plain.empty() && plain == row.name_of_zero) return Value{};
    const std::vector<std::string_view> ends = file::split_at(plain, '-');
    const std::size_t max_ends = row.kind == SettingKind::Range ? 2 : 1;
    if (ends.size() > max_ends) return std::nullopt;
    // The upper end is read first, because in "1-2 s" its unit applies to both.
    bool in_seconds = false;
    const auto max = parse_amount(row, ends.back(), in_seconds);
    const auto min = parse_amount(row, ends.front(), in_seconds);
    if (!min || !max || *min > *max || *min < row.limits.min || *max > row.limits.max) return std::nullopt;
    return Value{*min, *max};
}

std::vector<Value> parse_values(Setting setting, std::string_view text) {
    std::vector<Value> values;
    const std::string plain = file::normalize_text(text);
    for (const std::string_view part : file::split_at(plain, ',')) {
        const auto value = parse_value(setting, part);
        if (!value) return {};
        if (std::ranges::count(values, *value) == 0) values.push_back(*value);
    }
    return values;
}

std::vector<Value> offered_values(Setting setting) {
    std::vector<Value> values = parse_values(setting, info(setting).values);
    if (setting == Setting::Preset) std::erase(values, *parse_value(setting, "hashicorp"));
    if (setting == Setting::BackUp) std::erase(values, *parse_value(setting, "decrement"));
    return values;
}

std::string write_value(Setting setting, Value value) {
    const SettingInfo& row = info(setting);
    if (row.has_names()) return std::string(file::split_at(row.values, ',')[static_cast<std::size_t>(value.min)]);
    if (value.max == 0 && !row.name_of_zero.empty()) return std::string(row.name_of_zero);
    if (!row.is_time()) return std::to_string(value.min);
    if (value.min == value.max) return file::write_milliseconds(value.min);
    return file::write_milliseconds(value.min) + '-' + file::write_milliseconds(value.max);
}

std::string expected_value(Setting setting) {
    const SettingInfo& row = info(setting);
    const auto name_of_value = [setting](Value value) { return write_value(setting, value); };
    if (row.has_names()) return "one of " + raft::join(offered_values(setting), ",", name_of_value);
    const std::string limits = " from " + write_value(setting, {row.limits.min, row.limits.min}) + " to " +
                               write_value(setting, {row.limits.max, row.limits.max});
    if (!row.is_time()) return "a whole number" + limits;
    if (row.kind == SettingKind::Range)
        return "a time, or a range MIN-MAX with the smaller end first," + limits + " ms";
    return "a time" + limits + " ms" + (row.name_of_zero.empty() ? "" : ", or " + std::string(row.name_of_zero));
}

Settings::Settings(const sim::Config& config) {
    for (const SettingInfo& row : kSettingTable)
        set(row.setting, row.initial);
    read(config);
}

void Settings::read(const sim::Config& config) {
    const auto choose = [this](Setting setting, std::string_view name) { set(setting, *parse_value(setting, name)); };
    const raft::RuleSet extensions = config.options.extensions;
    set(Setting::Nodes, config.options.nodes);
    set(Setting::Election, config.timing.election);
    set(Setting::Heartbeat, config.timing.heartbeat);
    set(Setting::Latency, config.timing.latency);
    set(Setting::Disk, config.timing.disk);
    for (const auto& [setting, rule] : kSwitchedRules)
        set(setting, extensions.contains(rule) ? 1 : 0);
    choose(Setting::Reads, extensions.contains(raft::Rule::ReadIndex) ? "read-index" : "log");
    if (extensions.contains(raft::Rule::ReadByLease)) choose(Setting::Reads, "lease");
    choose(Setting::Replicate, config.options.replicate == raft::Replicate::AtOnce ? "at-once" : "heartbeat");
    set(Setting::BackUp, static_cast<int>(config.timing.back_up));
}

void Settings::apply_to(sim::Config& config) const {
    config.options.nodes = static_cast<std::uint8_t>((*this)[Setting::Nodes]);
    config.timing.election = get(Setting::Election);
    config.timing.heartbeat = (*this)[Setting::Heartbeat];
    config.timing.latency = get(Setting::Latency);
    config.timing.disk = (*this)[Setting::Disk];
    config.timing.back_up = static_cast<raft::BackUp>((*this)[Setting::BackUp]);
    config.options.replicate = is(Setting::Replicate, "at-once") ? raft::Replicate::AtOnce : raft::Replicate::Heartbeat;
    raft::RuleSet extensions;
    if (is(Setting::Reads, "lease")) extensions = {raft::Rule::ReadByLease, raft::Rule::DisregardCandidates};
    if (!is(Setting::Reads, "log")) extensions.insert(raft::Rule::ReadIndex);
    for (const auto& [setting, rule] : kSwitchedRules) {
        if ((*this)[setting] != 0) extensions.insert(rule);
    }
    config.options.extensions = extensions;
}

Value Settings::get(Setting setting) const {
    if (setting != Setting::Preset) return values_[static_cast<std::size_t>(setting)];
    // A preset matches if applying it would change nothing.
    for (const sim::ClusterPreset& preset : sim::kClusterPresets) {
        const Value value = *parse_value(setting, preset.id);
        if (is_equivalent(with(setting, value))) return value;
    }
    return {};
}

void Settings::set(Setting setting, Value value) {
    if (setting != Setting::Preset) {
        values_[static_cast<std::size_t>(setting)] = value;
        return;
    }
    const auto preset = std::ranges::find(sim::kClusterPresets, write_value(setting, value), &sim::ClusterPreset::id);
    if (preset == sim::kClusterPresets.end()) return; // "none" changes nothing
    sim::Config config;
    apply_to(config);
    config.timing.election = preset->election;
    config.timing.heartbeat = preset->heartbeat;
    config.timing.back_up = preset->back_up;
    config.options.replicate = preset->replicate;
    config.options.extensions = preset->extensions;
    read(config);
}

Settings Settings::with(Setting setting, Value value) const {
    Settings changed = *this;
    changed.set(setting, value);
    return changed;
}

std::int64_t Settings::operator[](Setting setting) const {
    constexpr std::int64_t kTimeoutsInLimit = 200;
    const std::int64_t number = get(setting).min;
    if (number == 0 && setting == Setting::Heartbeat)
        return std::max(sim::kMillisecond, get(Setting::Election).min / 2);
    if (number == 0 && setting == Setting::Limit) return kTimeoutsInLimit * get(Setting::Election).max;
    return number;
}

bool Settings::is(Setting setting, std::string_view choice) const {
    assert(parse_value(setting, choice));
    return write_value(setting, get(setting)) == choice;
}

std::int64_t Settings::max_of(Setting setting) const {
    switch (setting) {
        case Setting::Down: return (*this)[Setting::Nodes] - 1;
        case Setting::Slow: return (*this)[Setting::Nodes] - 1 - (*this)[Setting::Down];
        case Setting::Regions: return std::min((*this)[Setting::Nodes], info(setting).limits.max);
        case Setting::LeaderRegion: return (*this)[Setting::Regions];
        default:
            if (!info(setting).has_names()) return info(setting).limits.max;
            return std::ranges::count(info(setting).values, ','); // the index of the last choice
    }
}

bool Settings::is_equivalent(const Settings& other) const {
    return std::ranges::all_of(differences(*this, other), [&](Setting setting) {
        // operator[] resolves "auto". A range cannot be "auto", so two that differ are never equivalent.
        return info(setting).kind != SettingKind::Range && (*this)[setting] == other[setting];
    });
}

std::vector<Setting> differences(const Settings& a, const Settings& b) {
    std::vector<Setting> different;
    for (const Setting setting : kSettings) {
        if (setting != Setting::Preset && a.get(setting) != b.get(setting)) different.push_back(setting);
    }
    return different;
}

} // namespace lab::inline abi
