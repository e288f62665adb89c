#include "render/stage/message_text.h"

#include <string_view>
#include <utility>
#include <variant>

#include "raft/sim/capabilities.h"
#include "render/scene/format.h"

namespace render {

namespace {

class MessageTextBuilder {
  public:
    MessageTextBuilder(const sim::World& world, const raft::Message& message, const Catalog& catalog)
        : world_(world), message_(message), catalog_(catalog) {}

    MessageTexts operator()(const raft::RequestVote&) const {
        return {catalog_.fill("message.request_vote", {{"term", std::to_string(message_.term)}}),
                std::string(catalog_.get("message.request_vote_brief")), MessagePriority::Vote};
    }

    // A pre-vote request asks about the next term.
    MessageTexts operator()(const raft::RequestPreVote&) const {
        return {catalog_.fill("message.request_pre_vote", {{"term", std::to_string(message_.term + 1)}}),
                std::string(catalog_.get("message.request_pre_vote_brief")), MessagePriority::Vote};
    }

    MessageTexts operator()(const raft::RequestPreVoteReply& reply) const {
        const std::string text(
            catalog_.get(reply.vote_granted ? "message.pre_vote_granted" : "message.pre_vote_refused"));
        return {text, text, MessagePriority::Vote};
    }

    MessageTexts operator()(const raft::RequestVoteReply& reply) const {
        return {
            with_term(catalog_.get(reply.vote_granted ? "message.vote_granted" : "message.vote_refused")),
            with_term(catalog_.get(reply.vote_granted ? "message.vote_granted_brief" : "message.vote_refused_brief")),
            MessagePriority::Vote};
    }

    MessageTexts operator()(const raft::AppendEntries& request) const {
        const raft::Index first = request.prev_log_index + 1;
        const raft::Index last = request.prev_log_index + request.entries.size();
        if (request.entries.size() == 1)
            return append_entries_texts("message.entry", {{"index", std::to_string(last)}});
        if (!request.entries.empty()) {
            return append_entries_texts("message.entries",
                                        {{"first", std::to_string(first)}, {"last", std::to_string(last)}});
        }
        if (has_new_commit(request))
            return append_entries_texts("message.commit", {{"index", std::to_string(request.leader_commit)}});
        const std::string_view heartbeat = catalog_.get("message.heartbeat");
        const std::string text = is_in_receivers_term() ? std::string(heartbeat) : joined(heartbeat, term_text());
        return {text, text, MessagePriority::Routine};
    }

    MessageTexts operator()(const raft::AppendEntriesReply& reply) const {
        if (reply.refuses_term()) {
            const std::string text = catalog_.fill("message.newer_term", {{"term", std::to_string(message_.term)}});
            return {text, text, MessagePriority::Entry};
        }
        const bool changes_progress = !reply.success || acknowledges_more(reply);
        const MessagePriority priority = changes_progress ? MessagePriority::Entry : MessagePriority::Routine;
        std::string text(catalog_.get("message.success"));
        if (!reply.success) {
            text = catalog_.fill("message.mismatch", {{"index", std::to_string(reply.prev_log_index)}});
        } else if (reply.match_index > 0) {
            text = catalog_.fill("message.stored", {{"index", std::to_string(reply.match_index)}});
        }
        text = with_term(text);
        return {text, text, priority};
    }

    MessageTexts operator()(const raft::InstallSnapshot& request) const {
        const std::string covered_range = covered_text(request.snapshot.last_index());
        std::string text = catalog_.fill("message.snapshot", {{"entries", covered_range}});
        if (request.parts == 1 && sim::Capabilities(world_).knows_snapshot_contents()) {
            text = joined(text,
                          catalog_.fill("message.value", {{"value", short_number(request.snapshot.machine().value)}}));
        }
        if (request.parts > 1) {
            text = joined(text, catalog_.fill("message.part", {{"part", std::to_string(request.part)},
                                                               {"parts", std::to_string(request.parts)}}));
        }
        std::string brief = with_term(text);
        return {joined("InstallSnapshot", brief), brief, MessagePriority::Rare};
    }

    MessageTexts operator()(const raft::InstallSnapshotReply& reply) const {
        if (reply.next_part != 0) {
            const std::string text =
                with_term(catalog_.fill("message.next_part", {{"part", std::to_string(reply.next_part)}}));
            return {text, text, MessagePriority::Entry};
        }
        const bool stored = reply.match_index != 0;
        const std::string text =
            stored ? with_term(catalog_.fill("message.stored", {{"index", std::to_string(reply.match_index)}}))
                   : catalog_.fill("message.newer_term", {{"term", std::to_string(message_.term)}});
        return {text, text, MessagePriority::Entry};
    }

    MessageTexts operator()(const raft::TimeoutNow&) const {
        const std::string text = with_term("TimeoutNow");
        return {text, text, MessagePriority::Rare};
    }

    MessageTexts operator()(const raft::ClientRequest& request) const {
        std::string text = short_command(request.command) + number_suffix(world_, request.client, request.request);
        return {text, text, MessagePriority::Client};
    }

    MessageTexts operator()(const raft::ClientReply& reply) const {
        std::string text;
        if (reply.outcome == raft::Outcome::Done) {
            text = catalog_.fill("message.done", {{"result", short_number(reply.result)}});
        } else if (reply.outcome == raft::Outcome::Lost) {
            text = catalog_.get("message.lost");
        } else if (reply.outcome == raft::Outcome::TransfersLeadership) {
            text = catalog_.get("message.hands_over");
        } else if (reply.leader < raft::kMaxNodes) {
            text = catalog_.fill("message.ask", {{"node", catalog_.names().of(reply.leader)}});
        } else {
            text = catalog_.get("message.no_leader");
        }
        text += number_suffix(world_, reply.client, reply.request);
        return {text, text, MessagePriority::Client};
    }

  private:
    using Values = std::initializer_list<std::pair<std::string_view, std::string_view>>;

    static std::string joined(std::string_view first, std::string_view second) {
        return std::string(first) + " · " + std::string(second);
    }

    std::string term_text() const {
        return catalog_.fill("message.of_term", {{"term", std::to_string(message_.term)}});
    }

    // True if the receiver is a client or is in the message's term. The text then omits the term.
    bool is_in_receivers_term() const {
        return message_.to >= world_.servers.size() || world_.servers[message_.to].node.current_term == message_.term;
    }

    // The sender's term comes first: after an entry it could be mistaken for the entry's term.
    std::string with_term(std::string_view text) const {
        return is_in_receivers_term() ? std::string(text) : joined(term_text(), text);
    }

    MessageTexts append_entries_texts(std::string_view key, Values values) const {
        std::string brief = with_term(catalog_.fill(key, values));
        std::string full = joined(catalog_.get("message.append_entries"), brief);
        return {std::move(full), std::move(brief), MessagePriority::Entry};
    }

    bool has_new_commit(const raft::AppendEntries& request) const {
        if (message_.to >= world_.servers.size()) return false;
        const sim::Server& receiver = world_.servers[message_.to];
        return receiver.up && request.leader_commit > receiver.node.commit_index;
    }

    bool acknowledges_more(const raft::AppendEntriesReply& reply) const {
        if (message_.to >= world_.servers.size() || message_.from >= raft::kMaxNodes) return false;
        const raft::Node& leader = world_.servers[message_.to].node;
        return leader.role == raft::Role::Leader && reply.match_index > leader.match_index[message_.from];
    }

    const sim::World& world_;
    const raft::Message& message_;
    const Catalog& catalog_;
};

} // namespace

MessageTexts message_texts(const sim::World& world, const raft::Message& message, const Catalog& catalog) {
    return std::visit(MessageTextBuilder(world, message, catalog), message.body);
}

MessageTexts message_texts(const sim::World& world, const sim::InFlight& in_flight, const Catalog& catalog) {
    MessageTexts texts = message_texts(world, in_flight.message, catalog);
    const auto* request = std::get_if<raft::ClientRequest>(&in_flight.message.body);
    const sim::Client* client = request == nullptr ? nullptr : sim::find_client(world, request->client);
    // The client's count applies only to its latest attempt, with which its wait began.
    if (client == nullptr || retry_count(*client) == 0 || in_flight.cause < client->retry_cause) return texts;
    texts.brief = catalog.fill("message.retry", {{"count", std::to_string(retry_count(*client))}});
    texts.full += " · " + texts.brief;
    return texts;
}

} // namespace render
