#include "raft/sim/trace.h"

#include "raft/sim/input_fields.h"

namespace sim::inline abi {
namespace {

struct EventName {
    std::string_view operator()(const NodeActed& acted) const { return name_of(acted.event.kind); }
    std::string_view operator()(const MessageEvent& event) const { return name_of(event.kind); }
    std::string_view operator()(const TimerFiredEvent&) const { return kTimerFires; }
    std::string_view operator()(const DiskWritten&) const { return kDiskWritten; }
    std::string_view operator()(const ClientEvent& event) const { return name_of(event.kind); }
    std::string_view operator()(const InputApplied& applied) const { return name_of(applied.input); }
};

} // namespace

std::string_view name_of(const Input& input) {
    return std::visit([]<class Kind>(const Kind&) { return InputSchema<Kind>::kName; }, input);
}

std::string_view name_of(const TraceEvent& event) {
    return std::visit(EventName{}, event.payload);
}

} // namespace sim::inline abi
