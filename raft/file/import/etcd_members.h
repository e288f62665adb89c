// Sorts the lines of etcd server logs by member, and puts each member's lines in the order in which it wrote them.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "raft/file/import/etcd_server_line.h"
#include "raft/file/import/foreign_log.h"

namespace file::inline abi::detail {

struct RaftLine {
    EtcdServerLine line;
    sim::Time time = 0;
    bool restarts = false; // this is the first line after a restart
};

struct MemberLogs {
    std::map<std::string, std::vector<RaftLine>> raft_lines; // by id; none is empty
    // Sorted by time. Each has a time, and an author if the line or its position in the text shows it. A file that
    // names no author at all gets a placeholder, such as "file 2".
    std::vector<EtcdProcessLine> process_lines;
};

// Returns whether the line starts a member from a restored snapshot. Only such a member knows its peers at once in term
// 1, because no leader is elected before term 2.
bool starts_from_backup(const EtcdServerLine& line);

// Adds notes to `conversion` about the lines that are left out or reordered. For `first_lines`, see convert().
MemberLogs read_member_logs(std::string_view text, std::span<const std::size_t> first_lines, Conversion& conversion);

} // namespace file::inline abi::detail
