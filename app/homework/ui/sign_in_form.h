// The form that leads a student from a name, or from a saved hand-in, to their answers.
#pragma once

#include "app/framework/ui/page_screen.h"
#include "app/homework/answer_guard.h"
#include "app/homework/assignment/hand_in.h"

namespace app {

// The student has typed a name, and its PIN if it has one.
struct SignInStudent : ScreenAction {
    std::string name;
    std::string pin_hash;          // see Work::pin_hash
    std::optional<HandIn> hand_in; // the student continues from it
};

class SignInForm {
  public:
    // Forgets all that was typed.
    void reset();
    // Returns whether it is past the name.
    bool is_in_progress() const { return step_ != Step::Name; }
    // Takes the name from the hand-in. Anybody can make a hand-in with any name, so it does not replace a PIN.
    void begin_with(const HandIn& hand_in, const PracticeProgress& progress, Actions& actions);
    // Asks a student who has no PIN for one.
    void begin_choosing_pin(const std::string& name);

    void draw(const PageContext& context, const AssignmentWork& work);
    // Returns the catalog key of what the form asks.
    std::string question_key(const AssignmentWork& work) const;

  private:
    enum class Step : std::uint8_t { Name, Device, Pin, ForgottenPin, NewPin };

    void go_to(Step step);
    void check_name(const PracticeProgress& progress, Actions& actions);
    void finish(std::string pin_hash, Actions& actions);
    void focus_first_field(const Style& style);

    void draw_name(const PageContext& context, const AssignmentWork& work);
    void draw_device_question(const PageContext& context);
    void draw_pin(const PageContext& context, const PracticeProgress& progress);
    void draw_forgotten_pin(const PageContext& context);
    void draw_new_pin(const PageContext& context, const PracticeProgress& progress);

    Step step_ = Step::Name;
    std::string name_;
    std::optional<HandIn> hand_in_;
    std::string pin_;
    std::string repeated_pin_;
    const char* pin_problem_ = nullptr; // a catalog key
    bool wants_focus_ = false;
    int page_number_ = 0; // gives the fields new ids, because Dear ImGui keeps an undo history for each id
};

// Draws the name so that buttons can continue its row.
void student_name(const Style& style, const std::string& name);
void question_heading(const Style& style, std::string_view key);

} // namespace app
