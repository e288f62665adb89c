// The screen on which a teacher turns a moment of a run into a challenge.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/challenge_maker.h"
#include "app/play/commands/command_table.h"
#include "app/play/session/session.h"

namespace app {

class NewChallengeScreen final : public PageScreen, public Animated, public HasOwnCommands {
  public:
    // The challenge begins at the session's current moment.
    NewChallengeScreen(const Workspace& workspace, const Session& session);
    // Continues a draft, and stores it under a new key. `start` is its run.
    NewChallengeScreen(const Workspace& workspace, const file::Scenario& start, const RunDraft& stored);

    std::string place() const override { return "teach"; }
    std::string title() const override { return catalog_text("teacher.challenge"); }
    std::string spoken_text() const override { return title(); }
    std::vector<Command> own_commands() const override { return {Command::Save, Command::SaveWebPage}; }
    std::optional<StorageWarning> storage_warning() const override;
    void tick(const Style& style, double seconds) override;
    bool is_working() const override { return is_searching(); }

    const ChallengeMaker& maker() const { return maker_; }
    bool has_unsaved_changes() const { return maker_.draft() != saved_draft_; }

  private:
    struct Discarded {
        ChallengeDraft draft;
        std::optional<ChallengeDraft> saved_draft;
    };

    void draw_page(const PageContext& context) override;
    bool handle(const Action& action, Actions& consequences) override;
    bool is_searching() const { return maker_.status() == ChallengeMaker::Status::Searching; }
    Assignment as_assignment() const;
    void note_saved();
    void store_draft() const;

    std::string key_ = random_id(); // in TeachingFile::challenges
    ChallengeMaker maker_;
    // The draft as it was last saved or added to an assignment. That is unknown for a continued draft.
    std::optional<ChallengeDraft> saved_draft_ = ChallengeDraft{};
    std::optional<Discarded> discarded_; // for Undo, until the next change
    render::LayoutCache node_positions_;
};

} // namespace app
