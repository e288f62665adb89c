// The lesson card: the text of the step, its question, and the Back and Next buttons. It is in a strip below the stage,
// or beside the stage in a short, wide window such as a phone in landscape orientation.
#pragma once

#include "app/framework/action.h"
#include "app/framework/ui/sentence_symbols.h"
#include "app/framework/ui/style.h"
#include "app/play/ui/lesson/lesson_buttons.h"
#include "app/play/ui/shared/run_context.h"
#include "render/scene/geometry.h"

namespace app {

// The positions of the card's parts, relative to the top left corner of the strip. After the user has taken over, only
// the row of buttons exists.
struct LessonCardPlan {
    float height = 0; // of the strip
    render::Rect card;
    render::Rect chapter = {};
    render::Rect text = {};
    render::Rect row = {}; // the row with the dots and the buttons
    LessonButtonsPlan buttons = {};
    float text_size = 1; // the same at every step; relative to Style::em
};

// The space available for the card. A strip below the stage uses only part of the height; a column beside the stage
// uses all of it.
struct CardSpace {
    float width = 0;
    float height = 0;
    bool column = false;

    friend bool operator==(const CardSpace&, const CardSpace&) = default;
};

// Measures the longest step, and gives every step its text size and its height, so that neither the stage nor the
// buttons move. An object serves one lesson.
class LessonCard {
  public:
    LessonCardPlan plan(const Style& style, const RunContent& context, const CardSpace& space);

  private:
    struct Conditions {
        float em = 0;
        float text_scale = 0;
        float touch_size = 0;
        bool presenting = false;
        CardSpace space;
        CardLanguages languages;

        friend bool operator==(const Conditions&, const Conditions&) = default;
    };
    struct Measurement {
        Conditions conditions;
        float text_size = 1;   // relative to Style::em
        float body_height = 0; // of the longest step, in pixels
    };
    void measure(const Style& style, const RunContent& context, const CardSpace& space);

    Measurement measurement_;
};

// Chooses how the card's text shows nodes: as plain text, as symbols without roles, or as symbols with their roles.
SymbolScope card_symbols(const Style& style, const RunContent& context);

// Fills the current ImGui window, which must have the planned size. If `focus` is true, the first choice or the Next
// button gets the keyboard focus.
void lesson_card(const Style& style, const RunContext& context, const LessonCardPlan& plan, bool focus,
                 Actions& actions);

} // namespace app
