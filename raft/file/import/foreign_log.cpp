#include "raft/file/import/foreign_log.h"

#include "raft/file/import/dslogs.h"
#include "raft/file/import/etcd.h"
#include "raft/file/import/tlc.h"
#include "raft/file/text/splitter.h"
#include "raft/file/text/text_encoding.h"
#include "raft/file/text/typed_text.h"

namespace file {
namespace {

// Undoes the changes that an editor, a shell or a web page may have made. An unknown encoding is tolerated, because
// such bytes occur only in text that the converters ignore.
std::string normalize_log(std::string_view log) {
    const auto text = decode_text(std::string(log));
    const auto* decoded = std::get_if<std::string>(&text);
    return normalize_spaces(decoded == nullptr ? log : *decoded);
}

} // namespace

// Other output, from a test or from TLC's startup, may precede the log.
std::optional<ForeignLog> detect_log_format(std::string_view text) {
    std::optional<ForeignLog> kind;
    for_each_line(normalize_log(text), [&](std::string_view line, std::size_t) {
        if (kind) return;
        const bool is_json = line.find_first_of("{[\"") == 0;
        if (is_json && line.find("\"nid\"") != std::string_view::npos) kind = ForeignLog::Etcd;
        const bool is_state = line.starts_with("State 1:") || line.starts_with("1: <");
        if (is_state || line.starts_with("TLC2 Version")) kind = ForeignLog::Tlc;
        if (read_dslogs_line(line)) kind = ForeignLog::Dslogs;
    });
    return kind;
}

bool looks_like_run(std::string_view text) {
    return first_event(normalize_log(text)).starts_with('{') || detect_log_format(text);
}

ConversionResult convert(ForeignLog kind, std::string_view log) {
    const std::string text = normalize_log(log);
    switch (kind) {
        case ForeignLog::Dslogs: return convert_dslogs(text);
        case ForeignLog::Etcd: return convert_etcd(text);
        case ForeignLog::Tlc: return convert_tlc(text);
    }
    return {};
}

} // namespace file
