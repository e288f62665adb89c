#include "app/homework/ui/encoding_choice.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

// Returns "김민준, 이서연 · Korean (EUC-KR)".
std::string encoding_label(const EncodingPreview& preview, const render::Catalog& catalog) {
    return preview.names + " · " + std::string(catalog.get("encoding." + std::string(preview.encoding->name)));
}

std::string encoding_text(const LegacyTable& table, const render::Catalog& catalog) {
    const char* undecoded = table.encoding == nullptr ? "marks.encoding_unknown" : "marks.encoding_wrong";
    return catalog.fill(table.is_decoded ? "marks.encoding_chosen" : undecoded, {{"file", table.file}});
}

void draw_encoding_choice(const PageContext& context, std::uint64_t key, const LegacyTable& table) {
    const Style& style = context.style;
    text_wrapped(encoding_text(table, style.catalog), style.theme.text);
    const EncodingPreview* chosen = table.chosen_preview();
    const std::string label =
        chosen != nullptr ? encoding_label(*chosen, style.catalog) : std::string(style.text("marks.choose_encoding"));
    if (!begin_combo(style, "###encoding", label.c_str(), std::min(style.em * 48, ImGui::GetContentRegionAvail().x)))
        return;
    for (const EncodingPreview& preview : table.previews) {
        if (combo_item(encoding_label(preview, style.catalog) + "###" + std::string(preview.encoding->name),
                       &preview == chosen))
            context.actions.emplace_back(ChooseEncoding{{}, key, preview.encoding});
    }
    end_combo();
}

} // namespace

void draw_encoding_choices(const PageContext& context, const Marking& marking) {
    const render::Theme& theme = context.style.theme;
    for (const auto& entry : marking.legacy_tables()) {
        ImGui::PushID(std::to_string(entry.first).c_str());
        tinted_box(context.style, entry.second.is_decoded ? theme.follower : theme.candidate,
                   [&] { draw_encoding_choice(context, entry.first, entry.second); });
        ImGui::PopID();
    }
}

std::string spoken_encoding_choices(const Marking& marking, const render::Catalog& catalog) {
    std::string text;
    for (const auto& [key, table] : marking.legacy_tables()) {
        if (!table.is_decoded) text += encoding_text(table, catalog) + ' ';
    }
    return text;
}

} // namespace app
