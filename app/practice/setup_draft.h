// The fields of the set-up screen, persisted across launches.
#pragma once

#include <deque>

#include "app/framework/shared_file.h"
#include "app/practice/setup_form.h"

namespace app {

// After a change, the caller stores it with sync_soon(). If several windows change it, the last one wins.
class SetupDraft final : public SharedFile {
  public:
    // With an empty path, nothing is persisted.
    explicit SetupDraft(std::filesystem::path file) : SharedFile(std::move(file)) { sync(); }

    SetupForm form;
    std::string text; // see SetupEditor::text()

    // The fields before each of the latest changes, and before each undo since. They outlive the screen, but are not
    // persisted.
    struct Version {
        SetupForm form;
        std::string text;
    };
    std::deque<Version> earlier;
    std::deque<Version> undone;

  private:
    nlohmann::json to_json() const override;
    void load(const nlohmann::json& root) override;
    nlohmann::json merge(const JsonVersions& root) const override;
};

} // namespace app
