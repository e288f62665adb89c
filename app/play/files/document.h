// The open document: a run or a lesson, and the file that it came from.
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

#include "app/framework/user_files.h"
#include "app/play/lesson/lesson_actions.h"
#include "app/play/lesson/lesson_player.h"
#include "app/play/lesson/run_policy.h"
#include "app/play/session/session.h"
#include "app/play/session/view_actions.h"

namespace app {

struct Origin {
    std::string file; // where it was opened or saved; may be empty
    // The name in the library of bundled scenarios or lessons; empty for other files.
    std::string name;
};

// The lesson that the user is making from a run. The bookmarks of the run are its steps.
struct LessonDraft {
    std::string key; // empty unless the draft is stored
    std::string title;
};

class Document {
  public:
    // `speed` is the user's playback speed. A lesson shows nothing before the first GoToStep.
    Document(const file::Scenario& scenario, Origin origin, double speed);
    Document(lesson::CompiledLesson lesson, Origin origin, double speed);

    // Returns the user's playback speed, without what a lesson or play_faster() has done to it.
    double speed_of_next_run() const { return lesson_ ? speed_before_lesson_ : session_.speed() / speed_factor_; }
    // Multiplies the playback speed for this run only.
    void play_faster(double factor);
    // The factor that play_faster() applied; 1 for other runs.
    double speed_factor() const { return speed_factor_; }

    const Origin& origin() const { return origin_; }
    Session& session() { return session_; }
    const Session& session() const { return session_; }
    const LessonPlayer* lesson() const { return lesson_ ? &*lesson_ : nullptr; }
    LessonDraft& lesson_draft() { return lesson_draft_; }

    // The title of the last lesson, if its world is still shown after the user left it; else empty.
    const lesson::Texts& last_lesson_title() const { return last_lesson_title_; }

    RunPolicy policy() const { return policy_of(lesson()); }

    std::optional<Notice> apply(const SessionAction& action);
    void apply(const LessonAction& action, const LessonOptions& options); // only with a lesson

    // Returns the lesson action that a view action implies, if any, such as the answer that a click on a node chooses.
    std::optional<LessonAction> as_lesson_action(const ViewAction& action) const;

    // See LessonPlayer::skip_to. Requires a lesson.
    void skip_to_step(std::size_t step, bool asks) { lesson_->skip_to(session_, step, asks); }
    // Advances the lesson by `seconds` of real time.
    void tick_lesson(double seconds, const LessonOptions& options); // only with a lesson, after session().tick()

    // The run was saved to this path, which is its file from now on.
    void saved_as(std::string path);

    // The user's file from which the run was opened or to which it was saved; may be empty.
    const std::string& saved_file() const { return user_file_.path(); }
    // Returns the catalog key of the reason why saving must ask before it replaces that file, or an empty text.
    std::string_view reason_to_confirm_saving() const;
    // Like saved_file(), but empty if there is such a reason.
    std::string replaceable_file() const { return reason_to_confirm_saving().empty() ? saved_file() : std::string(); }
    bool has_unsaved_changes() const { return user_file_.is_outdated(session_.version()); }

    // Returns the path that a file dialog proposes. `fallback_folder` is used if the document has no user file.
    std::string suggested_path(Dialog dialog, const std::filesystem::path& fallback_folder) const;

  private:
    void leave_lesson();
    // Empty for a bundled file.
    std::string user_path() const { return origin_.name.empty() ? origin_.file : std::string(); }

    Origin origin_;
    Session session_;
    SavedFile user_file_;
    bool file_has_more_than_run_ = false;
    std::optional<LessonPlayer> lesson_;
    lesson::Texts last_lesson_title_;
    LessonDraft lesson_draft_;
    double speed_before_lesson_ = kDefaultSpeed; // the speed to restore after the lesson
    double speed_factor_ = 1;
};

} // namespace app
