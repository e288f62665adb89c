// Converts the ordinary logs of etcd servers to events: terms, roles, votes with their reasons, members and
// absences. The text may hold the lines of several members, mixed or one log after the other.
#pragma once

#include <string_view>

#include "raft/file/import/foreign_log.h"

namespace file::inline abi {

ConversionResult convert_etcd_server_log(std::string_view text, std::span<const std::size_t> first_lines);

} // namespace file::inline abi
