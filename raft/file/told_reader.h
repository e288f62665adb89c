// Puts together a run that another program told, line by line.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "raft/file/told_messages.h"
#include "raft/file/told_node.h"

namespace file {

class ToldReader {
  public:
    // `tells_applied`: some line says what is applied. The first line says which nodes there are.
    ToldReader(const Fields& first, bool tells_applied);

    // Nodes of which no line but those of messages tells anything. What they are is inferred from what they send.
    void infer(raft::NodeSet nodes) { inferred_ = nodes; }
    const ToldNames& names() const { return cluster_.names; }

    // The next event. What is wrong with it is noted in its fields; then nothing more is to be read.
    void take(const Fields& line);

    const raft::Options& options() const { return nodes_.front().node().options; }
    sim::Time now() const { return now_; }

    // After the last line; `text` is all of them.
    std::shared_ptr<const sim::ToldRun> finish(std::string text);

  private:
    void see_time(const Field& at);
    std::uint64_t cause_of(const Fields& line) const;
    void take_sending(const Fields& line);
    void take_end(const Fields& line, bool lost);
    void take_timer(const Fields& line);
    void take_act(const sim::Input& act, const Fields& line);
    void take_deed(const std::string& kind, const Fields& line);
    void add(raft::NodeId node, const Fields& line, auto what);
    void take_first_log(const raft::Node& node);
    void add_step(raft::NodeId node, const Fields& line, std::vector<sim::ToldStep::Deed> deeds);
    void guess_actions();
    bool tells_values() const;

    ToldCluster cluster_;
    std::vector<ToldNode> nodes_;
    std::array<bool, raft::kMaxNodes> stopped_{};
    raft::NodeSet inferred_;
    ToldMessages messages_;
    sim::ToldRun run_;
    std::optional<sim::Time> begins_; // by the file's clock
    sim::Time now_ = 0;
    std::uint64_t count_ = 0;                        // of the events that the run will have
    std::map<std::uint64_t, std::uint64_t> numbers_; // theirs, by those that the file gives them
};

} // namespace file
