// Five in-memory servers of Canonical's libraft, to compare with our engine: the same latency and timers, and disk
// writes that complete instantly. It does slightly less work than ours: client requests and replies need no messages,
// and nothing is stored on disk.
#pragma once

#include <memory>

namespace bench {

class LibraftCluster {
  public:
    static constexpr int kServers = 5;

    // Runs the cluster until it has a leader.
    explicit LibraftCluster(int latency_ms);
    LibraftCluster(const LibraftCluster&) = delete;
    LibraftCluster& operator=(const LibraftCluster&) = delete;
    ~LibraftCluster();

    // Submits `count` commands in sequence, each after the previous one has been committed and applied.
    void commit(int count);

    // Advances the simulated time.
    void idle(long milliseconds);

    // How many commands the leader has applied, and how many messages have been delivered.
    long long applied() const;
    long long delivered() const;

  private:
    struct Impl;
    std::unique_ptr<Impl> impl_;
};

} // namespace bench
