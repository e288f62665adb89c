#include "app/homework/ui/encoding_choice.h"

#include <imgui.h>

#include <algorithm>

#include "app/framework/ui/rich_text.h"
#include "app/framework/ui/widgets.h"
#include "raft/core/join.h"
#include "raft/file/text/problem.h"

namespace app {
namespace {

// Returns "김민준, 이서연 · Korean (EUC-KR)", or nullopt if the samples are not valid in the encoding.
std::optional<std::string> encoding_label(const LegacyTable& table, const LegacyEncoding& encoding,
                                          const render::Catalog& catalog) {
    const std::optional<std::string> names = os::from_code_page(raft::join(table.samples, ", "), encoding.code_page);
    if (!names) return std::nullopt;
    return file::printable(*names) + " · " + std::string(catalog.get("encoding." + std::string(encoding.name)));
}

std::string encoding_text(const LegacyTable& table, const render::Catalog& catalog) {
    const char* undecoded = table.encoding == nullptr ? "marks.encoding_unknown" : "marks.encoding_wrong";
    return catalog.fill(table.is_decoded ? "marks.encoding_chosen" : undecoded, {{"file", table.file}});
}

void draw_encoding_choice(const PageContext& context, std::uint64_t key, const LegacyTable& table) {
    const Style& style = context.style;
    text_wrapped(encoding_text(table, style.catalog), style.theme.text);
    const auto chosen = table.is_decoded ? encoding_label(table, *table.encoding, style.catalog) : std::nullopt;
    const std::string preview = chosen.value_or(std::string(style.text("marks.choose_encoding")));
    if (!begin_combo(style, "###encoding", preview.c_str(), std::min(style.em * 36, ImGui::GetContentRegionAvail().x)))
        return;
    for (const LegacyEncoding& encoding : kLegacyEncodings) {
        const std::optional<std::string> label = encoding_label(table, encoding, style.catalog);
        if (label && combo_item(*label + "###" + std::string(encoding.name), &encoding == table.encoding))
            context.actions.emplace_back(ChooseEncoding{{}, key, &encoding});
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
