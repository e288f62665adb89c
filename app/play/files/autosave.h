// Autosave: the file format, its crash-safe writer, the earlier runs, and when to save.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/play/session/session.h"
#include "app/system/file_system.h"
#include "app/system/os/atomic_file.h"
#include "raft/file/scenario/scenario.h"

namespace app {

// The text of an autosave file: an ordinary scenario file, laid out so that appending an input writes only a few bytes.
//
//   {
//     "raftarium": 9,
//     "until": 700            ,     padded to a fixed width, so that it can be overwritten in place
//     …
//     "inputs": [
//       { "at": 600, "do": "kill", "node": "A" }
//     , { "at": 700, "do": "heal" }           new inputs are appended here: the list comes last in the file
//     ]
//   }
//
// If the run has branches and the last one is current, the inputs of that branch come last instead.
//
// A new input overwrites the closing brackets and is followed by new ones. The separator before the input is at least
// as long as the brackets that it overwrites, so wherever such a write is interrupted, no old text follows the new
// text.
struct AutosaveText {
    std::string text;
    std::size_t until_offset = 0; // offset of the value of "until"
    bool appendable = false;      // whether inputs can be appended to the current branch
    std::string_view closing;     // the closing brackets, which the next input overwrites
};
AutosaveText autosave_text(const file::Scenario& scenario);

// Returns the text to write at `until_offset`, which always has the same length.
std::string until_text(sim::Time until);

// Reads an autosave file. After an interrupted write it returns the run without the incomplete input, whose saving was
// never confirmed.
std::optional<file::Scenario> read_autosave(std::string_view text);

// Returns whether the user has done the same in both runs, however far each of them has been played.
bool is_same_run(const file::Scenario& a, const file::Scenario& b);

// Returns whether the run has anything to lose: other settings than a new one, an input or a bookmark.
bool differs_from_default_run(const file::Scenario& scenario);

// Writes a run to disk after every input, so that a killed program loses nothing. Appending an input writes only that
// input, however long the run is; any other change writes a new file.
class AutosaveFile {
  public:
    // An empty path saves nothing.
    explicit AutosaveFile(std::filesystem::path file) : file_(std::move(file)) {}

    // Returns the run that the last session saved, or nullopt if there is none or it cannot be read.
    std::optional<file::Scenario> load_last() const;

    // Writes the whole run, creating the folder if it is missing. On failure the file is unchanged.
    std::optional<FileProblem> save(const file::Scenario& scenario);

    // Appends one input to the run that save() wrote. Returns false on failure, for example if the disk is full or
    // another program has replaced the file. The file then holds the inputs that it had, and the caller must use
    // save().
    bool append(const sim::TimedInput& input, sim::Time until);

    // The number of saved inputs on the current branch.
    std::size_t input_count() const { return input_count_; }

    const std::filesystem::path& file() const { return file_; }

    // The number of bytes written since the start, for tests.
    std::uint64_t bytes_written() const { return bytes_written_; }

  private:
    bool is_same_file() const;
    bool write_at(std::size_t offset, std::string_view bytes);

    std::filesystem::path file_;
    os::File open_file_; // open while inputs can be appended
    std::size_t size_ = 0;
    std::size_t until_offset_ = 0;
    std::size_t input_count_ = 0;
    int nodes_ = 0;
    std::string_view closing_; // the closing brackets at the end of the file
    std::uint64_t bytes_written_ = 0;
};

// Earlier runs are kept beside "last.json" as "last.1.json" (the newest) to "last.9.json".
inline constexpr int kMaxEarlierRuns = 9;

// A run that was autosaved before the current one, and was set aside when another run replaced it.
struct EarlierRun {
    std::string path;
    std::string modified; // time of the last change, in local time: "2026-11-25 14:02"
};

// Returns the earlier runs next to an autosave file, newest first. Set `include_autosave` if that file holds a run
// other than the current one and should be listed too.
std::vector<EarlierRun> earlier_runs(const std::filesystem::path& autosave, bool include_autosave);

// Saves the open run after every change, so that the next start can offer it. Tracks the file's contents to detect when
// a change only appends an input. A run never overwrites another run, not even that of another window: the older one is
// set aside first.
class Autosave {
  public:
    // An empty path saves nothing. If `offer_last_run` is set, reads the run of the last session in order to offer it.
    Autosave(std::filesystem::path file, bool offer_last_run);

    // The run of the last session, until the user accepts it; else nullptr.
    const file::Scenario* offered() const { return offered_ ? &*offered_ : nullptr; }
    std::optional<file::Scenario> release_offered() { return std::exchange(offered_, std::nullopt); }

    // Call after every change. Returns a problem only if the previous call had none.
    std::optional<FileProblem> save(const Session& session);
    // Like SharedFile::sync_soon().
    void save_soon() { has_pending_write_ = true; }
    bool has_pending_write() const { return has_pending_write_; }

    // Records the run again if no file holds it any more, as when two tabs have stored their runs at the same instant.
    // It does that once after each change, so that more tabs than there are files do not push each other out for ever.
    std::optional<FileProblem> restore_if_overwritten(const Session& session);

    // Call on exit. Saves the time at which the user left the run. Does nothing if this run was never saved.
    std::optional<FileProblem> close(const Session& session);
    // Returns whether the file holds this session's run.
    bool records(const Session& session) const { return run_ == session.run().identity(0); }

    // Call when the user continues the run of the last session.
    std::optional<FileProblem> resume(const Session& session);

    // Call when the user continues an earlier run.
    std::optional<FileProblem> resume_earlier(const EarlierRun& earlier, const Session& session);
    // Call when a tab continues its run after a reload. If a file has this run, the next change replaces that file.
    void resume_if_recorded(const Session& session);
    // Adding a server, and undoing that, changes the run's identity from `before`. Call this afterwards, so that the
    // run's file is not set aside.
    void follow(const history::Identity& before, const history::Run& run);

    // The runs that the user can go back to, the newest first, without the current run and the offered one.
    const std::vector<EarlierRun>& earlier() const { return earlier_; }
    void refresh_earlier(const Session& session);

    // Returns the new path of an autosave file that could not be read, if one has been set aside since the last call.
    std::optional<std::filesystem::path> take_set_aside() { return std::exchange(unreadable_run_, std::nullopt); }

    const AutosaveFile& writer() const { return writer_; }

  private:
    std::optional<FileProblem> set_aside_for(const file::Scenario& next);
    std::optional<FileProblem> report_once(std::optional<FileProblem> problem);
    bool is_own_file(const std::filesystem::path& path) const;
    std::optional<FileProblem> write(const file::Scenario& scenario);

    AutosaveFile writer_;
    std::optional<os::FileStatus> own_status_; // of the file that this window has last written, or found at the start
    std::vector<EarlierRun> earlier_;
    std::optional<std::filesystem::path> unreadable_run_;
    history::Identity run_; // identifies the saved run; default: the file is from the last session
    std::optional<file::Scenario> offered_;
    history::Identity inputs_identity_;
    std::uint64_t version_ = 0;          // of that input sequence, at the last save
    std::uint64_t restored_version_ = 0; // see restore_if_overwritten()
    bool has_pending_write_ = false;
    bool problem_reported_ = false;
};

} // namespace app
