#include "app/homework/ui/sign_in_form.h"

#include <imgui.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <utility>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "app/homework/assignment/student_names.h"

namespace app {
namespace {

// Returns the catalog key of what is wrong with the typed name, or nullptr.
const char* name_problem(const std::string& name, lesson::SignIn kind) {
    if (name.size() > kMaxNameBytes) return "practice.name_too_long";
    const std::string plain = normalized_student(name);
    const bool lacks_digit = !plain.empty() && plain.find_first_of("0123456789") == std::string::npos;
    return kind == lesson::SignIn::Number && lacks_digit ? "practice.not_a_number" : nullptr;
}

bool is_field_entered() {
    return ImGui::IsItemDeactivated() && enter_pressed();
}

// Returns whether the user has pressed Enter in the field. `key` is its id, and the catalog key of its name.
bool pin_field(const Style& style, const std::string& key, std::string& pin) {
    constexpr float kWidth = 14; // em
    ImGui::SetNextItemWidth(std::min(style.em * kWidth, ImGui::GetContentRegionAvail().x));
    ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, 1);
    ImGui::InputTextWithHint(("###" + key).c_str(), std::string(style.text(key)).c_str(), &pin,
                             ImGuiInputTextFlags_Password | ImGuiInputTextFlags_CharsDecimal);
    ImGui::PopStyleVar();
    std::string dots;
    for (std::size_t i = 0; i < pin.size(); ++i)
        dots += "•";
    describe_field(dots, style.text(key));
    return is_field_entered();
}

void explanation(const Style& style, std::string_view key, render::Color color) {
    const std::string text =
        style.catalog.fill(key, {{"min", std::to_string(kMinPinDigits)}, {"max", std::to_string(kMaxPinDigits)}});
    prose(style, text, color, kSmall);
}

} // namespace

// --- The steps ---

void SignInForm::go_to(Step step) {
    step_ = step;
    pin_.clear();
    repeated_pin_.clear();
    pin_problem_ = nullptr;
    wants_focus_ = true;
    ++page_number_;
}

void SignInForm::reset() {
    go_to(Step::Name);
    name_.clear();
    hand_in_.reset();
}

void SignInForm::begin_with(const HandIn& hand_in, const PracticeProgress& progress, Actions& actions) {
    const bool has_forgotten_pin = step_ == Step::ForgottenPin && name_key(name_) == name_key(hand_in.student);
    name_ = hand_in.student;
    hand_in_ = hand_in;
    if (has_forgotten_pin) {
        go_to(Step::NewPin);
    } else {
        check_name(progress, actions);
    }
}

void SignInForm::begin_choosing_pin(const std::string& name) {
    name_ = name;
    go_to(Step::NewPin);
}

void SignInForm::check_name(const PracticeProgress& progress, Actions& actions) {
    switch (guard_of(progress, name_)) {
        case Guard::Unknown: return go_to(Step::Device);
        case Guard::None: return finish("", actions);
        case Guard::Pin: return go_to(Step::Pin);
    }
}

void SignInForm::finish(std::string pin_hash, Actions& actions) {
    actions.emplace_back(SignInStudent{{}, name_, std::move(pin_hash), hand_in_});
}

std::string SignInForm::question_key(const AssignmentWork& work) const {
    const auto kind = static_cast<std::size_t>(work.assignment().settings.sign_in);
    switch (step_) {
        case Step::Name: return "practice.sign_in_" + std::string(lesson::kSignInNames[kind]);
        case Step::Device: return "sign_in.device";
        case Step::Pin: return "sign_in.enter_pin";
        case Step::ForgottenPin: return "sign_in.forgotten";
        case Step::NewPin: return "sign_in.choose_pin";
    }
    return {};
}

// --- Drawing ---

void SignInForm::draw(const PageContext& context, const AssignmentWork& work) {
    const Style& style = context.style;
    const PracticeProgress& progress = work.progress();
    // Another window may have answered the question meanwhile.
    if (step_ == Step::Device && guard_of(progress, name_) == Guard::Pin) go_to(Step::Pin);
    if (is_in_progress()) {
        // The student should notice a slip in the name before it gets a PIN.
        student_name(style, name_);
        if (page_button(context, {"sign_in.cancel"})) reset();
    }
    if (is_in_progress()) question_heading(style, question_key(work));
    ImGui::PushID(page_number_);
    switch (step_) {
        case Step::Name: draw_name(context, work); break;
        case Step::Device: draw_device_question(context); break;
        case Step::Pin: draw_pin(context, progress); break;
        case Step::ForgottenPin: draw_forgotten_pin(context); break;
        case Step::NewPin: draw_new_pin(context, progress); break;
    }
    ImGui::PopID();
}

// On a touch screen, the keyboard would cover the form.
void SignInForm::focus_first_field(const Style& style) {
    if (ImGui::IsWindowAppearing()) wants_focus_ = true;
    // Dear ImGui would keep the popup of a dialog that has just closed, and that would swallow the next click.
    if (ImGui::IsPopupOpen("", ImGuiPopupFlags_AnyPopup)) return;
    if (std::exchange(wants_focus_, false) && style.touch_size <= 0) focus_next_item();
}

void SignInForm::draw_name(const PageContext& context, const AssignmentWork& work) {
    const Style& style = context.style;
    const std::string_view question = style.text(question_key(work));
    section_heading(style, question);
    focus_first_field(style);
    if (auto typed = text_field("###student", question, name_)) name_ = std::move(*typed);
    const bool is_entered = is_field_entered();

    const char* problem = name_problem(name_, work.assignment().settings.sign_in);
    if (problem != nullptr) {
        explanation(style, problem, style.theme.trouble_text);
    } else {
        explanation(style, "practice.name_first", style.theme.text);
    }
    const bool is_valid = problem == nullptr && !normalized_student(name_).empty();
    const bool is_pressed =
        page_button(context, {.key = "practice.begin", .is_enabled = is_valid, .is_primary = true, .begins_row = true});
    if (is_pressed || (is_entered && is_valid)) check_name(work.progress(), context.actions);
    action_button(context, {"practice.resume"}, ShowDialog{Dialog::Open});
}

// Neither answer is highlighted or has a key, so that nobody gives one out of habit.
void SignInForm::draw_device_question(const PageContext& context) {
    const Style& style = context.style;
    explanation(style, "sign_in.device_about", style.theme.text);
    if (list_row(style, {"sign_in.shared", std::string(style.text("sign_in.shared")), "▸"})) go_to(Step::NewPin);
    if (list_row(style, {"sign_in.own", std::string(style.text("sign_in.own")), "▸"})) finish("", context.actions);
}

void SignInForm::draw_pin(const PageContext& context, const PracticeProgress& progress) {
    const Style& style = context.style;
    focus_first_field(style);
    const bool is_entered = pin_field(style, "sign_in.pin", pin_);
    if (pin_problem_ != nullptr) {
        explanation(style, pin_problem_, style.theme.trouble_text);
    } else {
        explanation(style, "sign_in.pin_about", style.theme.text);
    }
    const bool is_pressed = page_button(
        context, {.key = "practice.begin", .is_enabled = !pin_.empty(), .is_primary = true, .begins_row = true});
    if (page_button(context, {"sign_in.forgotten"})) return go_to(Step::ForgottenPin);
    if (pin_.empty() || !(is_pressed || is_entered)) return;
    if (auto hash = find_pin_hash(progress, name_, pin_)) return finish(std::move(*hash), context.actions);
    go_to(Step::Pin);
    pin_problem_ = "sign_in.wrong_pin";
}

// Both ways on need a new PIN. Otherwise the name alone would open the new answers, and hide the guarded ones.
void SignInForm::draw_forgotten_pin(const PageContext& context) {
    const Style& style = context.style;
    const auto choice = [&](const char* key) { return list_row(style, {key, std::string(style.text(key)), "▸"}); };
    explanation(style, "sign_in.forgotten_about", style.theme.text);
    if (hand_in_) {
        if (choice("sign_in.use_hand_in")) go_to(Step::NewPin);
    } else {
        if (choice("practice.resume")) context.actions.emplace_back(ShowDialog{Dialog::Open});
        if (choice("sign_in.start_again")) go_to(Step::NewPin);
    }
    if (choice("sign_in.try_again")) go_to(Step::Pin);
}

void SignInForm::draw_new_pin(const PageContext& context, const PracticeProgress& progress) {
    const Style& style = context.style;
    focus_first_field(style);
    if (pin_field(style, "sign_in.pin", pin_)) focus_next_item();
    const bool is_entered = pin_field(style, "sign_in.repeat_pin", repeated_pin_);
    if (is_valid_pin(pin_) && pin_ == repeated_pin_) pin_problem_ = nullptr;
    if (pin_problem_ != nullptr) explanation(style, pin_problem_, style.theme.trouble_text);
    explanation(style, "sign_in.choose_pin_about", style.theme.text);
    const bool is_pressed = page_button(
        context, {.key = "sign_in.set_pin", .is_enabled = !pin_.empty(), .is_primary = true, .begins_row = true});
    if (!is_pressed && !is_entered) return;
    if (is_valid_pin(pin_) && pin_ == repeated_pin_)
        return finish(hash_of_chosen_pin(progress, name_, pin_), context.actions);
    const char* problem = is_valid_pin(pin_) ? "sign_in.pins_differ" : "sign_in.invalid_pin";
    go_to(Step::NewPin);
    pin_problem_ = problem;
}

void student_name(const Style& style, const std::string& name) {
    ImGui::AlignTextToFramePadding();
    text_colored(ellipsize(file::printable(name), ImGui::GetContentRegionAvail().x), style.theme.text);
}

void question_heading(const Style& style, std::string_view key) {
    ImGui::Spacing();
    const TextStyle text_style(style, kNormal, render::Weight::Bold);
    text_wrapped(style.text(key), style.theme.text);
    mark_text_as(AccessibleNode::Role::Heading);
}

} // namespace app
