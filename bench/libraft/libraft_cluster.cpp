#include "bench/libraft/libraft_cluster.h"

extern "C" {
#include <raft.h>
}

#include <array>
#include <climits>
#include <cstdlib>
#include <cstring>
#include <limits>
#include <string>
#include <vector>

namespace bench {
namespace {

constexpr unsigned kElectionMs = 150; // libraft draws up to twice that
constexpr unsigned kHeartbeatMs = 50;
constexpr std::size_t kPayload = 16; // bytes per command, the same as ours

void check(int error) {
    if (error != 0) std::abort();
}

void* allocate(std::size_t bytes) {
    void* memory = raft_malloc(bytes);
    if (memory == nullptr) std::abort();
    return memory;
}

// Copies entries for a receiver, which takes ownership of them and of their data as one batch.
raft_entry* copy_of(const raft_entry* entries, unsigned count) {
    if (count == 0) return nullptr;
    std::size_t bytes = 0;
    for (unsigned i = 0; i < count; ++i)
        bytes += entries[i].buf.len;
    auto* copies = static_cast<raft_entry*>(allocate(count * sizeof(raft_entry)));
    auto* data = static_cast<char*>(allocate(bytes));
    void* const batch = data;
    for (unsigned i = 0; i < count; ++i) {
        copies[i] = entries[i];
        copies[i].buf.base = data;
        copies[i].batch = batch;
        std::memcpy(data, entries[i].buf.base, entries[i].buf.len);
        data += entries[i].buf.len;
    }
    return copies;
}

} // namespace

struct LibraftCluster::Impl {
    struct Server {
        Impl* cluster = nullptr;
        raft_io io{};
        raft_fsm fsm{};
        raft node{};
        raft_io_tick_cb tick = nullptr;
        raft_io_recv_cb receive = nullptr;
        std::string address;
        raft_buffer configuration{};
        long long value = 0;
    };
    struct InFlight {
        long due = 0;
        raft_id to = 0;
        raft_message message{};
    };
    struct Completion {
        raft_io_send* send = nullptr;
        raft_io_append* append = nullptr;
        raft_io_send_cb send_cb = nullptr;
        raft_io_append_cb append_cb = nullptr;
    };

    int latency;
    long now = 0;
    long next_tick = kHeartbeatMs;
    std::array<Server, kServers> servers;
    std::vector<InFlight> messages; // a FIFO queue, since all have the same latency
    std::size_t queue_head = 0;
    std::vector<Completion> completions;
    unsigned random_state = 1;
    bool answered = false;
    long long delivered = 0;

    static Server& server_of(raft_io* io) { return *static_cast<Server*>(io->impl); }
    Server& server(raft_id id) { return servers[id - 1]; }

    explicit Impl(int latency_ms) : latency(latency_ms) {
        raft_configuration configuration;
        raft_configuration_init(&configuration);
        for (int i = 0; i < kServers; ++i) {
            servers[i].address = std::to_string(i + 1);
            check(raft_configuration_add(&configuration, i + 1, servers[i].address.c_str(), RAFT_VOTER));
        }
        for (int i = 0; i < kServers; ++i)
            start(servers[i], i + 1, configuration);
        raft_configuration_close(&configuration);
        while (leader() == nullptr)
            play_next(std::numeric_limits<long>::max());
    }

    ~Impl() {
        for (Server& server : servers)
            raft_close(&server.node, [](raft*) {});
        for (; queue_head < messages.size(); ++queue_head)
            drop(messages[queue_head].message);
        for (Server& server : servers)
            raft_free(server.configuration.base);
    }

    static void drop(const raft_message& message) {
        if (message.type != RAFT_IO_APPEND_ENTRIES || message.append_entries.n_entries == 0) return;
        raft_free(message.append_entries.entries[0].batch);
        raft_free(message.append_entries.entries);
    }

    void start(Server& server, raft_id id, const raft_configuration& configuration) {
        server.cluster = this;
        server.io.version = 2;
        server.io.impl = &server;
        server.io.init = [](raft_io*, raft_id, const char*) { return 0; };
        server.io.close = [](raft_io* io, raft_io_close_cb cb) { cb(io); };
        server.io.load = load;
        server.io.start = [](raft_io* io, unsigned, raft_io_tick_cb tick, raft_io_recv_cb receive) {
            server_of(io).tick = tick;
            server_of(io).receive = receive;
            return 0;
        };
        server.io.bootstrap = [](raft_io* io, const raft_configuration* conf) {
            return raft_configuration_encode(conf, &server_of(io).configuration);
        };
        server.io.recover = [](raft_io*, const raft_configuration*) { return 0; };
        server.io.set_term = [](raft_io*, raft_term) { return 0; };
        server.io.set_vote = [](raft_io*, raft_id) { return 0; };
        server.io.send = send;
        server.io.append = [](raft_io* io, raft_io_append* request, const raft_entry*, unsigned, raft_io_append_cb cb) {
            server_of(io).cluster->completions.push_back({.append = request, .append_cb = cb});
            return 0;
        };
        server.io.truncate = [](raft_io*, raft_index) { return 0; };
        server.io.time = [](raft_io* io) { return static_cast<raft_time>(server_of(io).cluster->now); };
        server.io.random = [](raft_io* io, int min, int max) {
            unsigned& state = server_of(io).cluster->random_state;
            state = state * 1664525U + 1013904223U;
            return min + static_cast<int>((state >> 8U) % static_cast<unsigned>(max - min));
        };
        server.fsm.version = 1;
        server.fsm.data = &server;
        server.fsm.apply = [](raft_fsm* fsm, const raft_buffer* buffer, void** result) {
            auto* target = static_cast<Server*>(fsm->data);
            long long number = 0;
            std::memcpy(&number, buffer->base, sizeof number);
            target->value += number;
            *result = &target->value;
            return 0;
        };
        check(raft_init(&server.node, &server.io, &server.fsm, id, server.address.c_str()));
        raft_set_election_timeout(&server.node, kElectionMs);
        raft_set_heartbeat_timeout(&server.node, kHeartbeatMs);
        raft_set_snapshot_threshold(&server.node, UINT_MAX);
        check(raft_bootstrap(&server.node, &configuration));
        check(raft_start(&server.node));
    }

    // The first entry of every log is the configuration.
    static int load(raft_io* io, raft_term* term, raft_id* voted_for, raft_snapshot** snapshot, raft_index* start,
                    raft_entry** entries, std::size_t* count) {
        const raft_entry first{.term = 1, .type = RAFT_CHANGE, .buf = server_of(io).configuration, .batch = nullptr};
        *term = 1;
        *voted_for = 0;
        *snapshot = nullptr;
        *start = 1;
        *entries = copy_of(&first, 1);
        *count = 1;
        return 0;
    }

    static int send(raft_io* io, raft_io_send* request, const raft_message* message, raft_io_send_cb cb) {
        Server& from = server_of(io);
        Impl& cluster = *from.cluster;
        InFlight& sent =
            cluster.messages.emplace_back(InFlight{cluster.now + cluster.latency, message->server_id, *message});
        sent.message.server_id = from.node.id;
        sent.message.server_address = from.address.c_str();
        if (message->type == RAFT_IO_APPEND_ENTRIES) {
            const raft_append_entries& body = message->append_entries;
            sent.message.append_entries.entries = copy_of(body.entries, body.n_entries);
        }
        cluster.completions.push_back({.send = request, .send_cb = cb});
        return 0;
    }

    // Completes the pending disk and network requests, after the library call has returned.
    void finish_requests() {
        for (std::size_t i = 0; i < completions.size(); ++i) {
            const Completion completion = completions[i];
            if (completion.send != nullptr) completion.send_cb(completion.send, 0);
            if (completion.append != nullptr) completion.append_cb(completion.append, 0);
        }
        completions.clear();
    }

    // Plays the next event. Returns false if none is due by `until`.
    bool play_next(long until) {
        const bool message_first = queue_head < messages.size() && messages[queue_head].due <= next_tick;
        const long next = message_first ? messages[queue_head].due : next_tick;
        if (next > until) return false;
        now = next;
        if (message_first) {
            InFlight arrived = messages[queue_head++];
            ++delivered;
            if (queue_head == messages.size() || queue_head > 1000) {
                messages.erase(messages.begin(), messages.begin() + static_cast<std::ptrdiff_t>(queue_head));
                queue_head = 0;
            }
            Server& to = server(arrived.to);
            to.receive(&to.io, &arrived.message);
            finish_requests();
        } else {
            next_tick += kHeartbeatMs;
            for (Server& server : servers) {
                server.tick(&server.io);
                finish_requests();
            }
        }
        return true;
    }

    Server* leader() {
        for (Server& server : servers) {
            if (raft_state(&server.node) == RAFT_LEADER) return &server;
        }
        return nullptr;
    }

    void commit_one() {
        struct raft_apply request {};
        request.data = this;
        raft_buffer buffer{.base = allocate(kPayload), .len = kPayload};
        const std::array<long long, 2> command{1, 0};
        std::memcpy(buffer.base, command.data(), kPayload);
        answered = false;
        check(raft_apply(&leader()->node, &request, &buffer, 1, [](struct raft_apply* applied, int status, void*) {
            check(status);
            static_cast<Impl*>(applied->data)->answered = true;
        }));
        finish_requests();
        while (!answered)
            play_next(std::numeric_limits<long>::max());
    }
};

LibraftCluster::LibraftCluster(int latency_ms) : impl_(std::make_unique<Impl>(latency_ms)) {}
LibraftCluster::~LibraftCluster() = default;

void LibraftCluster::commit(int count) {
    for (int i = 0; i < count; ++i)
        impl_->commit_one();
}

void LibraftCluster::idle(long milliseconds) {
    const long until = impl_->now + milliseconds;
    while (impl_->play_next(until)) {
    }
    impl_->now = until;
}

long long LibraftCluster::applied() const {
    const Impl::Server* leader = impl_->leader();
    return leader == nullptr ? 0 : leader->value;
}

long long LibraftCluster::delivered() const {
    return impl_->delivered;
}

} // namespace bench
