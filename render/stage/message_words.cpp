#include "render/stage/message_words.h"

#include <string_view>
#include <utility>
#include <variant>

#include "render/short_words.h"
#include "render/stage/request_number.h"

namespace render {

namespace {

class WordsOf {
  public:
    WordsOf(const sim::World& world, const raft::Message& message, const Words& words)
        : world_(world), message_(message), words_(words) {}

    MessageWords operator()(const raft::RequestVote&) const {
        return {words_.fill("message.request_vote", {{"term", std::to_string(message_.term)}}),
                std::string(words_.get("message.request_vote_brief")), Weightiness::Vote};
    }

    // It asks about the next term.
    MessageWords operator()(const raft::RequestPreVote&) const {
        return {words_.fill("message.request_pre_vote", {{"term", std::to_string(message_.term + 1)}}),
                std::string(words_.get("message.request_pre_vote_brief")), Weightiness::Vote};
    }

    MessageWords operator()(const raft::RequestPreVoteReply& reply) const {
        const std::string text(
            words_.get(reply.vote_granted ? "message.pre_vote_granted" : "message.pre_vote_refused"));
        return {text, text, Weightiness::Vote};
    }

    MessageWords operator()(const raft::RequestVoteReply& reply) const {
        return {with_term(words_.get(reply.vote_granted ? "message.vote_granted" : "message.vote_refused")),
                with_term(words_.get(reply.vote_granted ? "message.vote_granted_brief" : "message.vote_refused_brief")),
                Weightiness::Vote};
    }

    MessageWords operator()(const raft::AppendEntries& request) const {
        const raft::Index first = request.prev_log_index + 1;
        const raft::Index last = request.prev_log_index + request.entries.size();
        if (request.entries.size() == 1) return entry_words("message.entry", {{"index", std::to_string(last)}});
        if (!request.entries.empty())
            return entry_words("message.entries", {{"first", std::to_string(first)}, {"last", std::to_string(last)}});
        if (has_new_commit(request))
            return entry_words("message.commit", {{"index", std::to_string(request.leader_commit)}});
        const std::string_view heartbeat = words_.get("message.heartbeat");
        const std::string text = is_of_receivers_term() ? std::string(heartbeat) : joined(heartbeat, term());
        return {text, text, Weightiness::Routine};
    }

    MessageWords operator()(const raft::AppendEntriesReply& reply) const {
        if (reply.refuses_term()) {
            const std::string text = words_.fill("message.newer_term", {{"term", std::to_string(message_.term)}});
            return {text, text, Weightiness::Entry};
        }
        const bool news = !reply.success || acknowledges_more(reply);
        const Weightiness weight = news ? Weightiness::Entry : Weightiness::Routine;
        std::string text(words_.get("message.success"));
        if (!reply.success) {
            text = words_.fill("message.mismatch", {{"index", std::to_string(reply.prev_log_index)}});
        } else if (reply.match_index > 0) {
            text = words_.fill("message.stored", {{"index", std::to_string(reply.match_index)}});
        }
        text = with_term(text);
        return {text, text, weight};
    }

    MessageWords operator()(const raft::InstallSnapshot& request) const {
        const std::string covered = covered_text(request.snapshot.last_index());
        std::string text = words_.fill("message.snapshot", {{"entries", covered}});
        if (request.parts == 1 && !world_.config.told) {
            text =
                joined(text, words_.fill("message.value", {{"value", short_number(request.snapshot.machine().value)}}));
        }
        if (request.parts > 1) {
            text = joined(text, words_.fill("message.part", {{"part", std::to_string(request.part)},
                                                             {"parts", std::to_string(request.parts)}}));
        }
        std::string brief = with_term(text);
        return {joined("InstallSnapshot", brief), brief, Weightiness::Entry};
    }

    MessageWords operator()(const raft::InstallSnapshotReply& reply) const {
        if (reply.next_part != 0) {
            const std::string text =
                with_term(words_.fill("message.next_part", {{"part", std::to_string(reply.next_part)}}));
            return {text, text, Weightiness::Entry};
        }
        const bool stored = reply.match_index != 0;
        const std::string text =
            stored ? with_term(words_.fill("message.stored", {{"index", std::to_string(reply.match_index)}}))
                   : words_.fill("message.newer_term", {{"term", std::to_string(message_.term)}});
        return {text, text, Weightiness::Entry};
    }

    MessageWords operator()(const raft::TimeoutNow&) const {
        const std::string text = with_term("TimeoutNow");
        return {text, text, Weightiness::Vote};
    }

    MessageWords operator()(const raft::ClientRequest& request) const {
        std::string text = short_command(request.command) + number_suffix(world_, request.client, request.request);
        return {text, text, Weightiness::Client};
    }

    MessageWords operator()(const raft::ClientReply& reply) const {
        std::string text;
        if (reply.outcome == raft::Outcome::Done) {
            text = words_.fill("message.done", {{"result", short_number(reply.result)}});
        } else if (reply.outcome == raft::Outcome::Lost) {
            text = words_.get("message.lost");
        } else if (reply.outcome == raft::Outcome::HandsOver) {
            text = words_.get("message.hands_over");
        } else if (reply.leader < raft::kMaxNodes) {
            text = words_.fill("message.ask", {{"node", node_name(reply.leader)}});
        } else {
            text = words_.get("message.no_leader");
        }
        text += number_suffix(world_, reply.client, reply.request);
        return {text, text, Weightiness::Client};
    }

  private:
    using Values = std::initializer_list<std::pair<std::string_view, std::string_view>>;

    static std::string joined(std::string_view one, std::string_view other) {
        return std::string(one) + " · " + std::string(other);
    }

    std::string term() const { return words_.fill("message.of_term", {{"term", std::to_string(message_.term)}}); }

    // The term is left out if the receiver is in the same term.
    bool is_of_receivers_term() const {
        return message_.to >= world_.servers.size() || world_.servers[message_.to].node.current_term == message_.term;
    }

    // The sender's term comes first: after an entry it could be mistaken for the entry's term.
    std::string with_term(std::string_view text) const {
        return is_of_receivers_term() ? std::string(text) : joined(term(), text);
    }

    MessageWords entry_words(std::string_view key, Values values) const {
        std::string brief = with_term(words_.fill(key, values));
        std::string whole = joined(words_.get("message.append_entries"), brief);
        return {std::move(whole), std::move(brief), Weightiness::Entry};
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
    const Words& words_;
};

} // namespace

MessageWords message_words(const sim::World& world, const raft::Message& message, const Words& words) {
    return std::visit(WordsOf(world, message, words), message.body);
}

} // namespace render
