// A program may add its own types and operators to the library's namespaces, before or after it includes the headers.
#include <ostream>

namespace raft {
struct Transport {};
} // namespace raft

#include "raft/core/log.h"

#if defined(IS_OTHER_PROJECT) && __has_include("render/scene/scene.h")
#error "raftarium::raft must not offer the rest of the repository"
#endif

namespace raft {
std::ostream& operator<<(std::ostream& out, const Entry& entry) {
    return out << entry.term;
}
} // namespace raft

void send(raft::Transport /*transport*/, std::ostream& out, const raft::Entry& entry) {
    out << entry;
}
