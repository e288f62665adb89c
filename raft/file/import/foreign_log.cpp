#include "raft/file/import/foreign_log.h"

#include "raft/core/plural.h"
#include "raft/file/import/conversion_header.h"
#include "raft/file/import/dslogs.h"
#include "raft/file/import/etcd.h"
#include "raft/file/import/etcd_server_line.h"
#include "raft/file/import/etcd_server_log.h"
#include "raft/file/import/tlc.h"
#include "raft/file/import/trace_json.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace file::inline abi {
namespace {

bool is_etcd_state_event(std::string_view line) {
    return line.find_first_of("{[\"") == 0 && line.find("\"nid\"") != std::string_view::npos;
}

// A server that traces its state also writes its ordinary log. If a text has both, the more detailed trace is used.
bool is_only_etcd_server_log(std::string_view text) {
    bool has_state_events = false;
    for_each_line(text, [&](std::string_view line, std::size_t) { has_state_events |= is_etcd_state_event(line); });
    return !has_state_events && is_etcd_server_log(text);
}

bool has_any_of(std::string_view line, std::initializer_list<std::string_view> parts) {
    return std::ranges::any_of(parts, [&](std::string_view part) { return line.find(part) != std::string_view::npos; });
}

// The library's own sentences, and the names that Consul, Nomad and Vault give to its logger, as text or as JSON.
bool is_hashicorp_line(std::string_view line) {
    const bool changes_role = has_any_of(line, {"Node at "}) && has_any_of(line, {"entering "});
    return changes_role ||
           has_any_of(line, {"heartbeat timeout reached, starting election",
                             "Election timeout reached, restarting election", " agent.server.raft: ", " nomad.raft: ",
                             " storage.raft: ", "\"agent.server.raft\"", "\"nomad.raft\"", "\"storage.raft\""});
}

// The library adds "raft_id" to each line. The file name alone would not do, because students have a raft.rs too.
bool is_raft_rs_line(std::string_view line) {
    return has_any_of(line, {"raft_id"}) && has_any_of(line, {"raft.rs:", "raft::raft", "region_id", " at term "});
}

ConversionResult convert_text(ForeignLog kind, std::string_view text, std::span<const std::size_t> first_lines) {
    switch (kind) {
        case ForeignLog::Dslogs: return convert_dslogs(text);
        case ForeignLog::Etcd:
            return is_only_etcd_server_log(text) ? convert_etcd_server_log(text, first_lines) : convert_etcd(text);
        case ForeignLog::Tlc: return convert_tlc(text);
    }
    return {};
}

} // namespace

void Conversion::add_note(sim::TraceSource::Note note) {
    if (std::ranges::count(source.notes, note.id, &sim::TraceSource::Note::id) > 0) return;
    notes.push_back(note.text);
    source.notes.push_back(std::move(note));
}

void Conversion::note_omitted_nodes(const std::string& names) {
    add_note({"omitted", "at most 9 nodes can be shown, so these are left out: " + names, {names}});
}

void Conversion::note_skipped_lines(std::size_t count) {
    if (count == 0) return;
    const std::string number = std::to_string(count);
    add_note({"skipped", raft::pluralize(count, "line was", "lines were") + " not understood", {number}});
}

void Conversion::note_undone_events(std::size_t count) {
    if (count == 0) return;
    const std::string number = std::to_string(count);
    add_note({"undone",
              raft::pluralize(count, "line is", "lines are") +
                  " left out: a node restarted before it had stored that change",
              {number}});
}

std::string normalize_log(std::string_view log) {
    const auto text = decode_text(std::string(log));
    const auto* decoded = std::get_if<std::string>(&text);
    return normalize_spaces(decoded == nullptr ? log : *decoded);
}

// Other output, from a test or from TLC's startup, may precede the log.
std::optional<ForeignLog> detect_log_format(std::string_view text) {
    std::optional<ForeignLog> kind;
    const std::string log = normalize_log(text);
    for_each_line(log, [&](std::string_view line, std::size_t) {
        if (kind) return;
        if (is_etcd_state_event(line)) kind = ForeignLog::Etcd;
        const bool is_state = line.starts_with("State 1:") || line.starts_with("1: <");
        if (is_state || line.starts_with("TLC2 Version")) kind = ForeignLog::Tlc;
        if (read_dslogs_line(line)) kind = ForeignLog::Dslogs;
    });
    if (!kind && is_etcd_server_log(log)) kind = ForeignLog::Etcd;
    return kind;
}

std::optional<Problem> find_unsupported_log(std::string_view text) {
    std::optional<Problem> problem;
    for_each_line(normalize_log(text), [&](std::string_view line, std::size_t number) {
        if (problem) return;
        std::string library;
        if (is_hashicorp_line(line)) library = "hashicorp/raft (Consul, Nomad, Vault)";
        if (is_raft_rs_line(line)) library = "raft-rs (TiKV)";
        if (library.empty()) return;
        problem = Problem{"line " + std::to_string(number),
                          "is from " + library +
                              ", whose logs Raftarium does not read, expected lines with time, node, term and role in "
                              "the format of docs/events.md"};
    });
    return problem;
}

bool looks_like_run(std::string_view text) {
    const std::string log = normalize_log(text);
    return first_event(log).starts_with('{') || starts_trace(log) || detect_log_format(text) ||
           find_unsupported_log(text);
}

ConversionResult convert(ForeignLog kind, std::string_view log, std::span<const std::size_t> first_lines) {
    ConversionResult result = convert_text(kind, normalize_log(log), first_lines);
    if (auto* conversion = std::get_if<Conversion>(&result)) {
        detail::add_to_header(conversion->source, conversion->events);
        for (Conversion& test : conversion->other_tests)
            detail::add_to_header(test.source, test.events);
    }
    return result;
}

} // namespace file::inline abi
