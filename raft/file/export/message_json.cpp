#include "raft/file/export/message_json.h"

#include <nlohmann/json.hpp>

#include "raft/core/message.h"
#include "raft/file/text/command_text.h"

namespace file::inline abi {
namespace {

Json endpoint_json(const raft::Message& message, raft::NodeId endpoint) {
    if (endpoint == raft::kClientSide) return "client " + std::to_string(raft::client_of(message));
    return node_json(endpoint);
}

struct AddMessageField {
    Json& object;

    void operator()(std::string_view name, const auto& value) const { object.emplace(name, value); }
    void operator()(std::string_view name, raft::NodeId node) const { object.emplace(name, node_json(node)); }
    void operator()(std::string_view name, raft::Outcome outcome) const {
        object.emplace(name, raft::name_of(outcome));
    }
    void operator()(std::string_view name, const std::optional<raft::Rule>& rule) const {
        if (rule) object.emplace(name, raft::info(*rule).id);
    }
    void operator()(std::string_view name, const raft::Command& command) const {
        object.emplace(name, write_command(command));
    }
    void operator()(std::string_view, const raft::Snapshot& snapshot) const { add_snapshot(object, snapshot); }
    void operator()(std::string_view name, const raft::LogSlice& entries) const {
        if (entries.empty()) return;
        const auto prev_log_index = object.at("prev_log_index").get<raft::Index>();
        object.emplace(std::string(name) + "_from", prev_log_index + 1);
        object.emplace(std::string(name) + "_to", prev_log_index + entries.size());
    }
};

} // namespace

void add_envelope(Json& object, const raft::Message& message) {
    object.emplace("type", raft::name_of(message.body));
    object.emplace("from", endpoint_json(message, message.from));
    object.emplace("to", endpoint_json(message, message.to));
}

void add_body(Json& object, const raft::Message& message) {
    if (message.round != 0) object.emplace("round", message.round);
    std::visit(
        [&](const auto& body) {
            each_field(body, [&](std::string_view name, const auto& value) {
                if (is_field_relevant(body, name)) AddMessageField{object}(name, value);
            });
        },
        message.body);
}

void add_snapshot(Json& object, const raft::Snapshot& snapshot) {
    object.emplace("last_included_index", snapshot.last_index());
    object.emplace("last_included_term", snapshot.last_term());
    object.emplace("value", snapshot.machine().value);
}

Json entry_json(raft::Index index, const raft::Entry& entry) {
    return {{"index", index}, {"term", entry.term}, {"op", write_command(entry.command)}};
}

} // namespace file::inline abi
