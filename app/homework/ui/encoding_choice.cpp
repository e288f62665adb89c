#include "app/homework/ui/encoding_choice.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"

namespace app {
namespace {

std::string encoding_name(const LegacyEncoding& encoding, const render::Catalog& catalog) {
    return std::string(catalog.get("encoding." + std::string(encoding.name)));
}

std::string encoding_text(const LegacyTable& table, const render::Catalog& catalog) {
    if (table.is_workbook)
        return catalog.fill("marks.encoding_invalid", {{"file", table.file + " (" + table.place + ')'}});
    const char* undecoded = table.encoding == nullptr ? "marks.encoding_unknown" : "marks.encoding_wrong";
    return catalog.fill(table.is_decoded ? "marks.encoding_chosen" : undecoded, {{"file", table.file}});
}

void draw_encoding_choice(const PageContext& context, const LegacyTable& table) {
    const Style& style = context.style;
    text_wrapped(encoding_text(table, style.catalog), style.theme.text);
    if (table.is_workbook) return;
    const EncodingPreview* chosen = table.chosen_preview();
    const std::string label = chosen != nullptr ? encoding_name(*chosen->encoding, style.catalog)
                                                : std::string(style.text("marks.choose_encoding"));
    if (!begin_combo(style, "###encoding", label.c_str(), std::min(style.em * 30, ImGui::GetContentRegionAvail().x)))
        return;
    for (const EncodingPreview& preview : table.previews) {
        const std::string item = preview.names + " · " + encoding_name(*preview.encoding, style.catalog);
        if (combo_item(item + "###" + std::string(preview.encoding->name), &preview == chosen))
            context.actions.emplace_back(ChooseEncoding{{}, table.key, preview.encoding});
    }
    end_combo();
}

} // namespace

void draw_encoding_choices(const PageContext& context, const Marking& marking) {
    for (const LegacyTable* table : marking.legacy_tables()) {
        ImGui::PushID(std::to_string(table->key).c_str());
        const auto draw = [&] { draw_encoding_choice(context, *table); };
        if (table->is_decoded) {
            draw();
        } else {
            tinted_box(context.style, context.style.theme.candidate, draw);
        }
        ImGui::PopID();
    }
}

std::string spoken_encoding_choices(const Marking& marking, const render::Catalog& catalog) {
    std::string text;
    for (const LegacyTable* table : marking.legacy_tables()) {
        if (!table->is_decoded) text += encoding_text(*table, catalog) + ' ';
    }
    return text;
}

} // namespace app
