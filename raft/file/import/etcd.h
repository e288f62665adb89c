// Imports a state trace of go.etcd.io/raft (state_trace.go, built with the tag with_tla). Each of its events holds the
// state of a node and the message that it sends or receives. A logger may have wrapped it in further fields.
#pragma once

#include <string_view>

#include "raft/file/import/foreign_log.h"

namespace file::inline abi {

ConversionResult convert_etcd(std::string_view text);

} // namespace file::inline abi
