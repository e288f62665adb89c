#include "app/play/session/cluster_form.h"

#include <algorithm>
#include <charconv>
#include <limits>
#include <optional>

#include "raft/file/scenario/config_json.h"
#include "raft/file/text/numbers.h"
#include "raft/file/text/typed_text.h"
#include "raft/sim/input.h"
#include "raft/sim/random.h"

namespace app {
namespace {

constexpr std::int64_t kMaxInt64 = std::numeric_limits<std::int64_t>::max();
constexpr std::int64_t kMaxRandomSeed = 9999;

struct FieldBounds {
    bool is_time = true; // a time in ms; otherwise an integer
    std::int64_t min = 0;
    std::int64_t max = 0;
    std::int64_t step = 0;
};

FieldBounds bounds_of(ClusterField field) {
    constexpr sim::Time kMs = sim::kMillisecond;
    switch (field) {
        case ClusterField::ElectionMin:
        case ClusterField::ElectionMax:
        case ClusterField::Heartbeat: return {.is_time = true, .min = kMs, .max = sim::kMaxTiming, .step = 10 * kMs};
        case ClusterField::LatencyMin:
        case ClusterField::LatencyMax:
        case ClusterField::Disk: return {.is_time = true, .min = 0, .max = sim::kMaxTiming, .step = kMs};
        case ClusterField::Loss: return {.is_time = false, .min = 0, .max = 100, .step = 5};
        case ClusterField::SnapshotEvery:
            return {.is_time = false, .min = 0, .max = sim::kMaxSnapshotInterval, .step = 1};
        case ClusterField::SnapshotParts:
            return {.is_time = false, .min = 1, .max = file::kMaxSnapshotParts, .step = 1};
        case ClusterField::Seed: return {.is_time = false, .min = 0, .max = kMaxInt64, .step = 1};
    }
    return {};
}

std::string format_value(const FieldBounds& bounds, std::int64_t number) {
    return bounds.is_time ? file::write_milliseconds(number) : std::to_string(number);
}

struct FieldValue {
    std::optional<std::int64_t> value;
    bool is_number = true; // true even if it is out of range
};

FieldValue parse_field(const FieldBounds& bounds, std::string_view text) {
    if (bounds.is_time) {
        const auto parsed = file::parse_milliseconds(text);
        if (const auto* time = std::get_if<sim::Time>(&parsed)) return {.value = *time};
        return {.is_number = std::get<file::MillisecondsError>(parsed) != file::MillisecondsError::NotANumber};
    }
    std::int64_t value = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), value);
    if (end != text.data() + text.size() || error == std::errc::invalid_argument) return {.is_number = false};
    if (error != std::errc{}) return {}; // the number does not fit into 64 bits
    return {.value = value};
}

std::vector<std::pair<std::string, std::string>> range_values(const FieldBounds& bounds, std::string_view text) {
    return {{"text", std::string(text)},
            {"least", format_value(bounds, bounds.min)},
            {"most", format_value(bounds, bounds.max)}};
}

// Reads fields one by one and remembers the first error.
class Reader {
  public:
    explicit Reader(const ClusterForm& form) : form_(form) {}

    std::int64_t number(ClusterField field) {
        const FieldBounds bounds = bounds_of(field);
        const std::string text = file::normalize_text(form_.text(field));
        const FieldValue number = parse_field(bounds, text);
        if (number.value && *number.value >= bounds.min && *number.value <= bounds.max) return *number.value;
        std::string key = "setup.out_of_range";
        if (text.empty()) {
            key = "setup.empty";
        } else if (!number.is_number) {
            key = bounds.is_time ? "setup.no_time" : "setup.no_number";
        }
        fail(field, std::move(key), range_values(bounds, text));
        return bounds.min;
    }

    sim::Range range(ClusterField min_field, ClusterField max_field) {
        const sim::Range range{number(min_field), number(max_field)};
        if (range.min > range.max) {
            fail(min_field, "setup.order",
                 {{"least", file::write_milliseconds(range.min)}, {"most", file::write_milliseconds(range.max)}});
        }
        return range;
    }

    const std::optional<ClusterFormProblem>& problem() const { return problem_; }

  private:
    void fail(ClusterField field, std::string key, std::vector<std::pair<std::string, std::string>> values) {
        if (!problem_) {
            problem_ =
                ClusterFormProblem{field, {.is_error = true, .key = std::move(key), .values = std::move(values)}};
        }
    }

    const ClusterForm& form_;
    std::optional<ClusterFormProblem> problem_;
};

void read_timing(Reader& reader, sim::Timing& timing) {
    timing.election = reader.range(ClusterField::ElectionMin, ClusterField::ElectionMax);
    timing.heartbeat = reader.number(ClusterField::Heartbeat);
    timing.latency = reader.range(ClusterField::LatencyMin, ClusterField::LatencyMax);
    timing.disk = reader.number(ClusterField::Disk);
}

} // namespace

int initial_members(const ClusterForm& form) {
    return form.members == 0 ? form.nodes : std::min(form.members, form.nodes);
}

ClusterForm cluster_form_of(const Cluster& cluster) {
    const sim::Timing& timing = cluster.config.timing;
    const raft::Options& options = cluster.config.options;
    ClusterForm form{.nodes = options.nodes,
                     .members = static_cast<int>(options.initial_members.size()),
                     .replicate = options.replicate,
                     .back_up = timing.back_up,
                     .extensions = options.extensions,
                     .texts = {}};
    const auto set = [&](ClusterField field, std::int64_t number) {
        form.text(field) = format_value(bounds_of(field), number);
    };
    set(ClusterField::ElectionMin, timing.election.min);
    set(ClusterField::ElectionMax, timing.election.max);
    set(ClusterField::Heartbeat, timing.heartbeat);
    set(ClusterField::LatencyMin, timing.latency.min);
    set(ClusterField::LatencyMax, timing.latency.max);
    set(ClusterField::Disk, timing.disk);
    set(ClusterField::Loss, cluster.loss_percent);
    set(ClusterField::SnapshotEvery, options.snapshot_every);
    set(ClusterField::SnapshotParts, options.snapshot_parts);
    form.text(ClusterField::Seed) = std::to_string(cluster.config.seed);
    return form;
}

std::variant<Cluster, ClusterFormProblem> read_cluster_form(const ClusterForm& form, const sim::Config& base) {
    Reader reader(form);
    Cluster cluster{.config = base};
    cluster.config.options.nodes = static_cast<std::uint8_t>(form.nodes);
    const int members = initial_members(form);
    cluster.config.options.initial_members = members < form.nodes ? raft::NodeSet::first(members) : raft::NodeSet();
    cluster.config.options.replicate = form.replicate;
    cluster.config.options.extensions = form.extensions;
    cluster.config.timing.back_up = form.back_up;
    read_timing(reader, cluster.config.timing);
    cluster.loss_percent = static_cast<int>(reader.number(ClusterField::Loss));
    cluster.config.options.snapshot_every = static_cast<std::uint32_t>(reader.number(ClusterField::SnapshotEvery));
    cluster.config.options.snapshot_parts = static_cast<std::uint32_t>(reader.number(ClusterField::SnapshotParts));
    cluster.config.seed = static_cast<std::uint64_t>(reader.number(ClusterField::Seed));
    if (reader.problem()) return *reader.problem();
    return cluster;
}

std::variant<Cluster, ClusterFormProblem> read_timing(const ClusterForm& form, const sim::Config& base) {
    Reader reader(form);
    Cluster cluster{.config = base};
    read_timing(reader, cluster.config.timing);
    cluster.config.options.snapshot_every = static_cast<std::uint32_t>(reader.number(ClusterField::SnapshotEvery));
    if (reader.problem()) return *reader.problem();
    return cluster;
}

std::optional<sim::Range> parse_duration(std::string_view typed, sim::Time min) {
    std::string text = file::normalize_name(typed);
    const auto remove_unit = [&](std::string_view unit) {
        const bool has_it = text.ends_with(unit);
        if (has_it) text.resize(text.size() - unit.size());
        return has_it;
    };
    const bool is_in_seconds = !remove_unit("ms") && !remove_unit("毫秒") && (remove_unit("s") || remove_unit("秒"));
    const sim::Time scale = is_in_seconds ? sim::kSecond / sim::kMillisecond : 1;
    for (const std::string_view dash : {"–", "~", "..", "to"}) {
        if (const std::size_t at = text.find(dash); at != std::string::npos) text.replace(at, dash.size(), "-");
    }
    std::vector<sim::Time> ends;
    for (const std::string_view part : file::split_at(text, '-')) {
        const auto parsed = file::parse_milliseconds(file::normalize_text(part));
        const auto* time = std::get_if<sim::Time>(&parsed);
        if (time == nullptr || *time > sim::kMaxTiming / scale) return std::nullopt;
        ends.push_back(*time * scale);
    }
    if (ends.size() > 2 || ends.front() < min || ends.front() > ends.back()) return std::nullopt;
    return sim::Range{ends.front(), ends.back()};
}

void step_field(ClusterForm& form, ClusterField field, int direction) {
    const FieldBounds bounds = bounds_of(field);
    const FieldValue current = parse_field(bounds, file::normalize_text(form.text(field)));
    const std::int64_t value = std::clamp(current.value.value_or(bounds.min), bounds.min, bounds.max);
    // Round to the next multiple of the step: from 1 ms to 10 ms, not to 11.
    std::int64_t next = value / bounds.step * bounds.step;
    if (direction > 0) {
        const bool would_exceed_max = next > bounds.max - bounds.step; // the sum could overflow
        next = would_exceed_max ? bounds.max : next + bounds.step;
    }
    if (direction < 0 && next == value) next -= bounds.step;
    form.text(field) = format_value(bounds, std::clamp(next, bounds.min, bounds.max));
}

void randomize_seed(ClusterForm& form) {
    const FieldValue current =
        parse_field(bounds_of(ClusterField::Seed), file::normalize_text(form.text(ClusterField::Seed)));
    const auto old = current.value.value_or(0);
    sim::Random random(static_cast<std::uint64_t>(old));
    std::int64_t next = random.between(1, kMaxRandomSeed);
    while (next == old)
        next = random.between(1, kMaxRandomSeed);
    form.text(ClusterField::Seed) = std::to_string(next);
}

void apply_preset(ClusterForm& form, const sim::ClusterPreset& preset) {
    // Go through a Cluster, so that the numbers are formatted as in every other form.
    Cluster cluster;
    cluster.config.timing.election = preset.election;
    cluster.config.timing.heartbeat = preset.heartbeat;
    cluster.config.options.snapshot_every = preset.snapshot_every;
    const ClusterForm preset_form = cluster_form_of(cluster);
    for (const ClusterField field :
         {ClusterField::ElectionMin, ClusterField::ElectionMax, ClusterField::Heartbeat, ClusterField::SnapshotEvery}) {
        form.text(field) = preset_form.text(field);
    }
    form.replicate = preset.replicate;
    // The table keeps ByOne for the paper, because stored experiments of the laboratory name that preset.
    form.back_up = preset.id == "paper" ? raft::BackUp::Decrement : preset.back_up;
    form.extensions = preset.extensions;
}

bool matches_preset(const ClusterForm& form, const sim::ClusterPreset& preset) {
    ClusterForm other = form;
    apply_preset(other, preset);
    return other == form;
}

} // namespace app
