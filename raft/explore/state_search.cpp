#include "raft/explore/state_search.h"

#include <algorithm>
#include <numeric>

#include "raft/explore/completeness.h"

namespace explore::inline abi {
namespace {

constexpr std::uint64_t kWorkPerSimulation = 20;
constexpr std::size_t kMaxSymmetricNodes = 5;

// Nodes may be renamed only if neither the start nor the goal distinguishes them.
bool is_symmetric(const SearchTask& task) {
    const sim::Config& config = task.start.config;
    const sim::World fresh = sim::make_world(config);
    // Messages wait for a disk in the order of their receivers, which renaming would not preserve.
    const bool holds_messages =
        config.timing.disk > 0 && !config.options.mistakes.has(raft::MistakeInfo::SendsBeforeWrite);
    if (holds_messages || task.goal || task.start.servers.size() > kMaxSymmetricNodes) return false;
    const bool is_new_cluster = task.start.events == fresh.events && config.disks.empty();
    const bool has_basic_options = config.options.extensions.empty() && config.options.initial_members.empty() &&
                                   config.options.snapshot_every == 0;
    return is_new_cluster && has_basic_options;
}

// Disables ReadIndex and lease reads. The search sends no such reads, but with these extensions each heartbeat would
// get a new round number, so the states would never repeat.
SearchTask without_read_rounds(SearchTask task) {
    raft::RuleSet& extensions = task.start.config.options.extensions;
    extensions = extensions.without({raft::Rule::ReadIndex, raft::Rule::ReadByLease});
    for (sim::Server& server : task.start.servers) {
        server.node.options.extensions = extensions;
        server.node.reads = {};
    }
    return task;
}

std::vector<Permutation> all_permutations(std::size_t nodes) {
    Permutation names;
    std::iota(names.begin(), names.end(), NodeId{0});
    std::vector<Permutation> all{names};
    while (std::next_permutation(names.begin(), names.begin() + static_cast<std::ptrdiff_t>(nodes)))
        all.push_back(names);
    return all;
}

// Inserts into the sorted part of `words` that begins at `first`, unless the word is there.
void insert_sorted(StateSet::Words& words, std::size_t first, std::uint32_t word) {
    std::size_t i = words.size();
    while (i > first && words[i - 1] > word)
        --i;
    const bool is_present = i != first && words[i - 1] == word;
    if (is_present) return;
    if (i == words.size()) return words.push_back(word);
    words.insert(words.begin() + static_cast<std::ptrdiff_t>(i), word);
}

} // namespace

StateSearch::StateSearch(SearchTask task)
    : proves_(task.model == NetworkModel::Complete && !proof_gap_of(task)),
      task_(without_read_rounds(std::move(task))),
      traits_(traits_of(task_.goal)),
      nodes_(task_.start.servers.size()),
      processes_(task_),
      stale_(task_, processes_),
      goal_world_(task_.start) {
    if (is_symmetric(task_)) permutations_ = all_permutations(nodes_);
    processes_in_goal_world_.fill(~ProcessId{0});
    std::vector<MessageKey> in_flight;
    const State start = initial_state(in_flight);
    states_.insert(canonical(start), 0);
    if (is_goal(start, nullptr)) status_ = Status::Found;
}

// Builds the first state, and appends the keys of its messages, before simplification, to `in_flight`. In every state,
// `state[0]` is the id of the safety record, `state[1 + node]` is the node's process, and the messages follow.
StateSearch::State StateSearch::initial_state(std::vector<MessageKey>& in_flight) {
    const SafetyRecord record = task_.goal ? SafetyRecord() : SafetyRecord(task_.start, task_.past);
    State state{records_.add(record, record.hash())};
    for (NodeId node = 0; node < nodes_; ++node) {
        state.push_back(processes_.add(task_.start, node));
        present_nodes_[node] = &node_in(state, node);
    }
    for (const sim::InFlight* message : task_.start.network.in_flight()) {
        if (!is_deliverable(*message)) continue;
        in_flight.push_back(processes_.add(message->message));
        const MessageKey key = stale_.simplest(in_flight.back(), present_nodes_);
        if (key != StaleMessages::kDead) insert_sorted(state, 1 + nodes_, key);
    }
    return state;
}

// --- Successors ---

// Returns the lowest variant that gives an entry which no log has.
std::uint32_t StateSearch::free_variant(const State& state, NodeId writer) const {
    const raft::Node& node = node_in(state, writer);
    const raft::Index index = node.log.last_index() + 1;
    for (std::uint32_t variant = 0;; ++variant) {
        const auto has_it = [&](const raft::Log& log) {
            return index <= log.last_index() && log.at(index).client == Processes::client_for(node, variant);
        };
        bool is_used = has_it(records_[state[0]].committed);
        for (std::size_t other = 0; other < nodes_; ++other)
            is_used = is_used || has_it(node_in(state, other).log);
        if (!is_used) return variant;
    }
}

// Returns the id of the safety record after the transition. The record forgets terms to which no node can return.
std::uint32_t StateSearch::next_record(const State& state, const Transition& transition) {
    std::uint32_t id = state[0];
    if (task_.goal) return id;
    const Process& before = processes_.process(transition.before);
    const Process& after = processes_.process(transition.after);
    if (transition.is_notable) {
        id = record_after_.get(hash_of(id, transition.before, transition.after, transition.answers_read), [&] {
            SafetyRecord record = records_[id];
            record.add(before.node, after.node, transition);
            return records_.add(record, record.hash());
        });
    } else if (after.disk.current_term == before.disk.current_term) {
        return id;
    }
    // A node that restarts with an empty disk returns to term 0, so then no term may be forgotten.
    if (std::ranges::count(task_.faults, sim::StorageFault::EmptyDisk) > 0) return id;
    raft::Term lowest = after.disk.current_term;
    for (std::size_t node = 0; node < nodes_; ++node) {
        if (node != after.node.id) lowest = std::min(lowest, processes_.process(state[1 + node]).disk.current_term);
    }
    const auto cache_key = (lowest << 24U) ^ id;
    return record_without_old_terms_.get(cache_key, [&] {
        SafetyRecord record = records_[id];
        record.forget_below(lowest);
        return records_.add(record, record.hash());
    });
}

// Builds `successor_`, and returns whether it differs from `state`.
bool StateSearch::build_successor(const State& state, const Step& step) {
    const Transition& transition = step.transition;
    const bool is_delivery = step.move.kind == Move::Kind::Deliver;
    const bool is_unchanged = transition.after == transition.before && !transition.is_notable;
    if (!transition.is_possible || (is_unchanged && transition.sent.empty())) return false;

    const auto messages = messages_in(state);
    const bool is_restricted = task_.model == NetworkModel::Restricted;
    const bool loses_all = is_restricted && !is_delivery && step.move.kind != Move::Kind::EndWrite;
    if (is_unchanged && !loses_all) {
        // The node stays as it was, so the move matters only if it sends a message that the state lacks.
        const auto is_new = [&](MessageKey sent) {
            const MessageKey key = stale_.simplest(sent, present_nodes_);
            return key != StaleMessages::kDead && std::ranges::find(messages, key) == messages.end();
        };
        if (std::ranges::none_of(transition.sent, is_new)) return false;
    }
    const NodeId node = step.move.node;
    successor_.assign(state.begin(), state.begin() + static_cast<std::ptrdiff_t>(1 + nodes_));
    successor_[0] = next_record(state, transition);
    successor_[1 + node] = transition.after;
    const raft::Node* before = std::exchange(present_nodes_[node], &node_in(successor_, node));
    const auto add = [&](MessageKey message) {
        const MessageKey key = stale_.simplest(message, present_nodes_);
        if (key != StaleMessages::kDead) insert_sorted(successor_, 1 + nodes_, key);
    };
    const bool consumes = is_delivery && (is_restricted || !task_.allowed.duplicates);
    if (!loses_all) {
        for (const MessageKey message : messages) {
            if (!consumes || message != step.move.message) add(message);
        }
    }
    std::ranges::for_each(transition.sent, add);
    present_nodes_[node] = before;
    return true;
}

// Calls `visit(step)` with `successor_` set, until it returns true.
template <class Visit>
void StateSearch::for_each_successor(const State& state, bool only_deliveries, Visit visit) {
    raft::Term newest_leader_term = 0;
    local_moves_.clear();
    for (std::size_t node = 0; node < nodes_; ++node) {
        const Process& process = processes_.process(state[1 + node]);
        present_nodes_[node] = &process.node;
        if (!only_deliveries) add_local_moves(task_, traits_, process.node, process.up, local_moves_);
        if (process.node.role == raft::Role::Leader)
            newest_leader_term = std::max(newest_leader_term, process.node.current_term);
    }
    const auto try_step = [&](const Step& step) { return build_successor(state, step) && visit(step); };
    for (const MessageKey key : messages_in(state)) {
        const NodeId to = stale_.receiver_of(key);
        const Move delivery{.kind = Move::Kind::Deliver, .node = to, .message = key};
        if (try_step({delivery, processes_.deliver(state[1 + to], key)})) return;
    }
    // The input that changes the members goes to the newest leader. In a new cluster that loses no run, because an
    // older leader has not heard of the newer term, and could have made its move before that term began.
    const bool is_new_cluster = task_.start.network.next_id() == 1; // no message has been sent yet
    const raft::Options& options = task_.start.config.options;
    const bool skips_old_leaders =
        !proves_ || (is_new_cluster && !options.broken_rules().contains(raft::Rule::StepDownOnHigherTerm));
    for (const Move& move : local_moves_) {
        const bool is_old_leader = present_nodes_[move.node]->current_term < newest_leader_term;
        if (move.kind == Move::Kind::ChangeMembers && is_old_leader && skips_old_leaders) continue;
        const std::uint32_t variant = move.kind == Move::Kind::Write ? free_variant(state, move.node) : 0;
        const Transition& transition = processes_.make(state[1 + move.node], move, variant);
        // A change that has to wait can usually be requested later instead.
        const bool only_waits = move.kind == Move::Kind::ChangeMembers && !transition.changes_log;
        if (only_waits && task_.model == NetworkModel::Restricted) continue;
        if (try_step({move, transition})) return;
    }
}

// Returns whether the state meets the task's goal or, without one, violates safety. `last` is the transition that led
// to the state, or nullptr at the start.
bool StateSearch::is_goal(const State& state, const Transition* last) {
    if (task_.goal) {
        for (std::size_t node = 0; node < nodes_; ++node) {
            if (processes_in_goal_world_[node] == state[1 + node]) continue;
            processes_in_goal_world_[node] = state[1 + node];
            const Process& process = processes_.process(state[1 + node]);
            sim::Server& server = goal_world_.servers[node];
            server.node = process.node;
            server.disk = process.disk;
            server.up = process.up;
        }
        return lesson::holds(*task_.goal, {goal_world_, {}});
    }
    if (records_[state[0]].is_violated) return true;
    if (last == nullptr || !last->changes_log) return false;
    const raft::Node& before = processes_.process(last->before).node;
    const raft::Node& after = processes_.process(last->after).node;
    const bool remains_leader = before.role == raft::Role::Leader && after.role == raft::Role::Leader;
    const bool violates_append_only =
        remains_leader && first_difference(before.log, after.log) <= before.log.last_index();
    if (violates_append_only) return true;
    for (std::size_t node = 0; node < nodes_; ++node) {
        if (violates_log_matching(after.log, node_in(state, node).log)) return true;
    }
    return false;
}

Search::Status StateSearch::advance(std::uint64_t work) {
    const std::size_t simulated_before = processes_.simulated_count();
    std::uint64_t work_for_moves = 0;
    while (status_ == Status::Running &&
           work_for_moves + kWorkPerSimulation * (processes_.simulated_count() - simulated_before) < work) {
        states_.read(next_, present_);
        // In the restricted model, moves other than deliveries lose all messages, so their results do not depend on the
        // messages. They are tried only for the first state with this record and these nodes, where insert() succeeds.
        const bool only_deliveries = task_.model == NetworkModel::Restricted &&
                                     !node_in(present_, 0).options.slow_disk && !sim::has_own_disk_times(task_.start) &&
                                     !expanded_nodes_.insert(std::span(present_).first(1 + nodes_), 0);
        for_each_successor(present_, only_deliveries, [&](const Step& step) {
            work_for_moves += nodes_ - std::min<std::size_t>(nodes_, 2); // renaming costs more with more nodes
            if (states_.insert(canonical(successor_), next_) && is_goal(successor_, &step.transition))
                status_ = Status::Found;
            return status_ == Status::Found;
        });
        work_for_moves += present_.size() / 2;
        if (status_ == Status::Found) break;
        if (next_ == last_of_depth_) {
            ++depth_;
            last_of_depth_ = states_.newest();
        }
        if (next_ == states_.newest()) {
            status_ = Status::Exhausted;
            break;
        }
        next_ = states_.after(next_);
    }
    return status_;
}

// --- Symmetry ---

// Returns the permutations that sort the nodes by their signatures. There are several only if signatures are equal.
std::span<const std::uint32_t> StateSearch::sorting_permutations(const State& state) {
    std::array<std::uint32_t, kMaxSymmetricNodes> signatures{};
    for (std::size_t node = 0; node < nodes_; ++node)
        signatures[node] = processes_.signature(state[1 + node]);
    // The result depends only on how the signatures compare, so it is cached under one bit for each pair of nodes.
    std::uint64_t order = 0;
    for (std::size_t a = 0; a < nodes_; ++a) {
        for (std::size_t b = 0; b < nodes_; ++b)
            order = order << 1U | (signatures[a] < signatures[b] ? 1U : 0U);
    }
    return permutation_lists_[permutation_list_of_order_.get(order, [&] {
        std::vector<std::uint32_t>& list = permutation_lists_.emplace_back();
        for (std::uint32_t i = 0; i < permutations_.size(); ++i) {
            std::array<std::uint32_t, kMaxSymmetricNodes> renamed{};
            for (std::size_t node = 0; node < nodes_; ++node)
                renamed[permutations_[i][node]] = signatures[node];
            if (std::ranges::is_sorted(std::span(renamed).first(nodes_))) list.push_back(i);
        }
        return static_cast<std::uint32_t>(permutation_lists_.size() - 1);
    })];
}

void StateSearch::rename(const State& state, std::uint32_t permutation, State& renamed) {
    constexpr std::uint64_t kRecordIdKind = 0;
    constexpr std::uint64_t kProcessIdKind = 1;
    constexpr std::uint64_t kMessageIdKind = 2;
    const Permutation& names = permutations_[permutation];
    // Records, processes and messages share one cache, whose key packs the id, the permutation and the kind of id.
    const auto remember = [&](std::uint64_t kind, std::uint32_t id, auto compute) {
        return renamed_.get(std::uint64_t{id} << 16U | permutation << 2U | kind, compute);
    };
    renamed.resize(1 + nodes_);
    renamed[0] = remember(kRecordIdKind, state[0], [&] {
        SafetyRecord record = records_[state[0]];
        for (SafetyRecord::Election& election : record.elections)
            election.leader = names[election.leader];
        return records_.add(record, record.hash());
    });
    for (std::size_t node = 0; node < nodes_; ++node) {
        const ProcessId id = state[1 + node];
        renamed[1 + names[node]] = remember(kProcessIdKind, id, [&] { return processes_.renamed_process(id, names); });
    }
    for (const MessageKey key : messages_in(state)) {
        const auto renamed_key = remember(kMessageIdKind, key, [&] { return processes_.renamed_message(key, names); });
        insert_sorted(renamed, 1 + nodes_, renamed_key);
    }
}

// Returns the same state for all states that differ only in the names of the nodes.
const StateSearch::State& StateSearch::canonical(const State& state) {
    if (permutations_.empty()) return state;
    const State* best = nullptr;
    for (const std::uint32_t permutation : sorting_permutations(state)) {
        if (permutation == 0) { // the identity, which comes first if it is in the list
            best = &state;
            continue;
        }
        rename(state, permutation, candidate_);
        if (best != nullptr && *best <= candidate_) continue;
        best_.swap(candidate_);
        best = &best_;
    }
    return *best;
}

// --- Results ---

// Finds the moves again from the start, because the stored states have renamed nodes and simplified messages.
std::vector<Move> StateSearch::moves_to(StateSet::Position position) {
    std::vector<StateSet::Position> chain;
    for (; position != 0; position = states_.parent_of(position))
        chain.push_back(position);
    std::vector<MessageKey> sent; // by number
    State state = initial_state(sent);
    std::vector<Move> moves;
    const auto number_of = [&](MessageKey key) {
        // Prefer the newest message, and one that has not arrived yet.
        std::optional<std::uint32_t> found;
        for (auto number = static_cast<std::uint32_t>(sent.size()); number-- > 0;) {
            if (stale_.simplest(sent[number], present_nodes_) != key) continue;
            const auto delivers = [&](const Move& move) {
                return move.kind == Move::Kind::Deliver && move.message == number;
            };
            if (std::ranges::none_of(moves, delivers)) return number;
            found = found.value_or(number);
        }
        return found.value_or(0);
    };
    State wanted;
    for (auto link = chain.rbegin(); link != chain.rend(); ++link) {
        states_.read(*link, wanted);
        for_each_successor(state, false, [&](const Step& step) {
            if (canonical(successor_) != wanted) return false;
            Move move = step.move;
            if (move.kind == Move::Kind::Deliver) move.message = number_of(move.message);
            moves.push_back(move);
            sent.insert(sent.end(), step.transition.sent.begin(), step.transition.sent.end());
            return true;
        });
        state = successor_;
    }
    return moves;
}

std::vector<StateSet::Position> StateSearch::states_with_distinct_nodes() const {
    std::vector<StateSet::Position> positions;
    StateSet seen;
    State state;
    for (StateSet::Position position = 0;; position = states_.after(position)) {
        states_.read(position, state);
        if (seen.insert(std::span(state).subspan(1, nodes_), 0)) positions.push_back(position);
        if (position == states_.newest()) return positions;
    }
}

std::vector<const raft::Node*> StateSearch::nodes_in(StateSet::Position position) const {
    State state;
    states_.read(position, state);
    std::vector<const raft::Node*> nodes(nodes_);
    for (std::size_t node = 0; node < nodes_; ++node)
        nodes[node] = &node_in(state, node);
    return nodes;
}

std::size_t StateSearch::bytes() const {
    return states_.bytes() + expanded_nodes_.bytes() + processes_.bytes() + records_.size() * sizeof(raft::LogChunk) +
           renamed_.bytes() + record_after_.bytes() + record_without_old_terms_.bytes();
}

} // namespace explore::inline abi
