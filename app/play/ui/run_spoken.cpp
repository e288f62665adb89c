// What a screen reader hears of a RunScreen: the newest step, and the item that has the focus.
#include <span>

#include "app/framework/text/short_text.h"
#include "app/framework/text/text_analysis.h"
#include "app/play/lesson/spoken_lesson.h"
#include "app/play/text/message_card_text.h"
#include "app/play/text/spoken_text.h"
#include "app/play/ui/run_screen.h"

namespace app {

std::string RunScreen::spoken_text() const {
    if (lesson() != nullptr && !document_.policy().has_captions)
        return spoken_lesson(*lesson(), document_.session().world(), catalog(), lesson_languages());
    if (data_.events == nullptr) return {}; // before the first frame
    const Session& session = document_.session();
    const bool rests_at_stop =
        !session.playing() && (is_title_shown_ || session.past().history().stops().has_event_at(session.now()));
    if (data_.caption != nullptr && rests_at_stop) { // a stop need not have a row
        std::string text = data_.caption->text;
        if (!data_.caption->note.empty()) append_sentence(text, data_.caption->note, catalog());
        return text;
    }
    const auto past = std::span(data_.events->rows).first(data_.events->past_count);
    for (auto row = past.rbegin(); row != past.rend(); ++row) {
        if (row->is_heartbeats || row->sentences.empty()) continue;
        return seconds_text(row->at) + ": " + row->sentences.back().title;
    }
    return {};
}

std::string RunScreen::spoken_focus() const {
    const bool has_answer = view_state_.tab == Tab::Why && data_.why != nullptr && data_.why->answer;
    if (has_answer && view_state_.question) return app::spoken_text(*data_.why->answer);
    const auto& target = view_state_.keyboard_focus && view_state_.hovered ? view_state_.hovered : view_state_.selected;
    if (const render::MessageCard* card = data_.message_card; data_.message != nullptr) {
        const bool is_about_card = !target || *target == render::Target(render::MessageTarget{card->id});
        if (is_about_card) return app::spoken_text(*card, catalog());
    }
    return target ? app::spoken_text(*target, document_.session().world(), catalog()) : std::string();
}

} // namespace app
