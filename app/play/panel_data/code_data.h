// The data for the Code tab: which step of which node it shows, and the lines of the listing that this step has run.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "app/framework/cached.h"
#include "app/play/code/execution.h"
#include "app/play/session/session.h"
#include "raft/history/message_journey.h"

namespace app {

// What the user or a lesson asks the tab to show.
struct CodeRequest {
    std::optional<raft::NodeId> chosen_node = {}; // among those that have acted; it wins over `line`
    std::string line = {};                        // see Listing::find_line_or_flaw(); a step that runs it is preferred
    bool is_pointed_at = false; // a lesson is about that line, so it stands out instead of the deciding one
    std::optional<raft::NodeId> selected_node = {}; // it is preferred to the subject of the stop
    bool shows_all = false;                         // all methods, and not only those that have run
    bool every_message = false;                     // minor events count like stops

    friend bool operator==(const CodeRequest&, const CodeRequest&) = default;
};

// All lines are indexes of Listing::lines().
struct CodeData {
    const Listing* listing = nullptr;
    raft::NodeSet nodes = {};          // those that have acted
    raft::NodeId node = raft::kNobody; // whose code this is
    std::optional<sim::Time> at = {};  // of that node's step
    std::string heading = {};          // what has made the node run it; may be empty
    std::string note = {};             // why no line is lit; may be empty

    std::vector<std::size_t> lines = {}; // in the order in which they are shown
    Execution execution = {};            // empty if no line is lit
    std::optional<std::size_t> deciding_line = {};
    std::optional<std::size_t> selected_line = {};
    std::string explanation = {}; // of the current line
    bool can_get_wrong = false;   // a flaw changes the current line, or gets its rule wrong

    // The line that the tab explains, and keeps in view.
    std::optional<std::size_t> current_line() const { return selected_line ? selected_line : deciding_line; }
};

// Returns the options whose listing the tab shows. Those of another program are unknown, so it gets plain Figure 2.
raft::Options listing_options(const sim::World& world);

class CodeCache {
  public:
    // `message` is the one whose card is open, or null. The result is valid until the next call.
    const CodeData& update(const CodeLibrary& library, const Session& session, const history::MessageJourney* message,
                           const CodeRequest& request, const render::Catalog& catalog, std::string_view language);
    // Increases whenever the data change.
    std::uint64_t version() const { return data_.version(); }

    // The steps that belong to one stop, or to one time that is no stop.
    struct Moment {
        std::vector<NodeStep> steps = {};
        std::vector<std::uint64_t> stop_events = {}; // see history::Stops::Contents::events
        bool has_too_many_events = false;            // replaying them would take too long
    };

  private:
    struct MomentKey {
        history::Identity identity;
        sim::Time at = 0;
        std::uint64_t end_of_events = 0; // an input may add events while the time stays the same
        friend bool operator==(const MomentKey&, const MomentKey&) = default;
    };
    struct DataKey {
        MomentKey moment; // with a message, it is about the end of its journey
        sim::MessageId message = 0;
        const Listing* listing = nullptr;
        CodeRequest request;
        std::string language;
        friend bool operator==(const DataKey&, const DataKey&) = default;
    };

    Cached<MomentKey, Moment> moment_;
    Cached<DataKey, CodeData> data_;
};

} // namespace app
