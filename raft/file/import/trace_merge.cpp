#include "raft/file/import/trace_merge.h"

#include <algorithm>
#include <map>
#include <optional>
#include <string_view>
#include <utility>

#include "raft/file/import/trace_fields.h"
#include "raft/file/import/trace_names.h"
#include "raft/file/text/field.h"
#include "raft/file/text/json_value.h"
#include "raft/file/text/splitter.h"

namespace file::inline abi {
namespace {

struct Line {
    std::string text; // an object, and a line end
    LineSource source;
    sim::Time time = 0; // never less than that of an earlier line of its file
};

JsonValue* find_mutable_member(JsonValue& object, std::string_view key) {
    auto& members = std::get<JsonValue::Object>(object.value);
    const auto found = std::ranges::find(members, key, &JsonMember::key);
    return found == members.end() ? nullptr : &found->value;
}

void set_member(JsonValue& object, std::string_view key, JsonValue value) {
    if (JsonValue* member = find_mutable_member(object, key)) {
        *member = std::move(value);
    } else {
        std::get<JsonValue::Object>(object.value).push_back({std::string(key), std::move(value)});
    }
}

class TraceMerger {
  public:
    explicit TraceMerger(std::span<const TraceFile> files) : files_(files) {}

    std::variant<MergedText, TraceFileProblem> run() {
        for (std::size_t file = 0; file < files_.size(); ++file) {
            if (const auto problem = read(file)) return TraceFileProblem{files_[file].name, *problem};
        }
        if (const auto problem = find_overlap()) return *problem;
        std::ranges::stable_sort(lines_, {}, &Line::time);
        if (shares_numbers_) separate_numbers();
        JsonValue::List nodes;
        for (const std::string& name : names_)
            nodes.push_back({name});
        set_member(head_, "nodes", {std::move(nodes)});
        if (origin_) set_member(head_, "at", origin_->second);
        MergedText merged{compact_json(head_) + '\n', {head_source_}, skipped_};
        for (const Line& line : lines_) {
            merged.text += line.text;
            merged.sources.push_back(line.source);
        }
        return merged;
    }

  private:
    // When a file reports the state of a node.
    struct Period {
        sim::Time begin = 0;
        sim::Time end = 0;
        LineSource source;
    };

    std::optional<Problem> read(std::size_t file) {
        if (auto excess = find_excess_events(files_[file].text)) return excess;
        TraceLines events(files_[file].text, short_name(files_[file]));
        std::optional<TraceNames> names;
        std::optional<sim::Time> time;
        while (std::optional<TraceLines::Line> event = events.next()) {
            Line line{{}, {file, event->source.begin.line}};
            FirstProblem problem;
            const Fields fields(Field(&event->value, "", problem, KeyMatching::Exact));
            const bool is_head = !names;
            if (is_head) {
                read_head(fields, names.emplace());
            } else if (fields["at"].present()) {
                time = std::max(time, std::optional(read_timestamp(fields["at"])));
            } else if (!time) {
                fields["at"].reject("a time, by which the files can be merged");
            }
            line.time = time.value_or(0);
            if (!is_head) observe(fields, *names, line);
            if (problem.found()) return locate_in_event(*problem.get(), event->source);
            if (!is_head) {
                append_line(*event, line.text);
                lines_.push_back(std::move(line));
            } else if (file == 0) {
                head_ = std::move(event->value);
                head_source_ = line.source;
            }
        }
        events.add_skipped_to(skipped_);
        return events.problem();
    }

    void read_head(const Fields& head, TraceNames& names) {
        names.read(head["nodes"]);
        for (const std::string& name : names.all()) {
            if (std::ranges::count(names_, name) == 0) names_.push_back(name);
        }
        if (!head["at"].present()) return;
        const sim::Time origin = read_timestamp(head["at"]);
        if (!origin_ || origin < origin_->first) origin_.emplace(origin, *head["at"].value());
    }

    void observe(const Fields& fields, const TraceNames& names, const Line& line) {
        const std::size_t file = line.source.file;
        if (fields["n"].present()) {
            const auto first = number_files_.try_emplace(compact_json(*fields["n"].value()), file).first;
            shares_numbers_ = shares_numbers_ || first->second != file;
        }
        const auto node = fields["node"].present() ? names.find(*fields["node"].value()) : std::nullopt;
        if (!node || !reports_node_state(fields["event"].present() ? fields["event"].name("an event's name") : ""))
            return;
        std::vector<Period>& periods = periods_[names.all()[*node]];
        if (periods.empty() || periods.back().source.file != file)
            periods.push_back({line.time, line.time, line.source});
        periods.back().end = line.time;
    }

    // Files that report the same node at the same time belong to different runs.
    std::optional<TraceFileProblem> find_overlap() {
        for (auto& [node, periods] : periods_) {
            std::ranges::stable_sort(periods, {},
                                     [](const Period& period) { return std::pair(period.begin, period.end); });
            const auto earlier =
                std::ranges::adjacent_find(periods, [](const Period& a, const Period& b) { return b.begin < a.end; });
            if (earlier == periods.end()) continue;
            const LineSource later = (earlier + 1)->source;
            return TraceFileProblem{
                files_[later.file].name,
                {"line " + std::to_string(later.line), "reports node " + printable(node) + " at the same time as " +
                                                           printable(files_[earlier->source.file].name) +
                                                           ", expected the files of one run, one for each process"}};
        }
        return std::nullopt;
    }

    // Each process has numbered its own lines, so a cause refers to a line of the same file.
    void separate_numbers() {
        std::map<std::pair<std::size_t, std::string>, std::size_t> numbers;
        for (Line& line : lines_) {
            auto event = std::get<JsonValue>(parse_json(line.text));
            for (const std::string_view key : {"n", "cause"}) {
                JsonValue* value = find_mutable_member(event, key);
                const auto old_number = value != nullptr ? number_in(*value) : std::nullopt;
                if (!old_number) continue;
                const auto number = numbers.try_emplace({line.source.file, *old_number}, numbers.size() + 1).first;
                value->value = JsonNumber{std::to_string(number->second)};
            }
            line.text = compact_json(event) + '\n';
        }
    }

    std::span<const TraceFile> files_;
    JsonValue head_;
    LineSource head_source_;
    SkippedLines skipped_;
    std::vector<std::string> names_;
    std::optional<std::pair<sim::Time, JsonValue>> origin_; // the earliest, and as it was written
    std::vector<Line> lines_;
    std::map<std::string, std::vector<Period>> periods_; // by node
    std::map<std::string, std::size_t> number_files_;    // the first file that uses each "n"
    bool shares_numbers_ = false;
};

} // namespace

std::variant<MergedText, TraceFileProblem> merge_traces(std::span<const TraceFile> files) {
    return TraceMerger(files).run();
}

} // namespace file::inline abi
