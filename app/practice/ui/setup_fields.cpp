#include "app/practice/ui/setup_fields.h"

#include <imgui_internal.h>
#include <imgui_stdlib.h>

#include <algorithm>
#include <cmath>

#include "app/framework/text/short_text.h"
#include "app/framework/ui/widgets.h"
#include "app/practice/practice_text.h"
#include "app/practice/ui/pasted_lines.h"
#include "raft/sim/logs.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/symbols.h"

namespace app {
namespace {

constexpr float kEntryInset = 0.16F;  // em; between the entries and the border of their field
constexpr float kCommandSize = 0.85F; // em

// Gives fields a thin border and no fill while the object exists.
class QuietFrame {
  public:
    QuietFrame(const Style& style, bool is_invalid) {
        ImGui::PushStyleVar(ImGuiStyleVar_FrameBorderSize, is_invalid ? 2 : 1);
        ImGui::PushStyleVarX(ImGuiStyleVar_FramePadding, std::round(0.45F * style.em));
        ImGui::PushStyleColor(ImGuiCol_Border, to_u32(is_invalid ? style.theme.trouble_text : style.theme.border));
        ImGui::PushStyleColor(ImGuiCol_FrameBg, to_u32(style.theme.surface));
    }
    QuietFrame(const QuietFrame&) = delete;
    QuietFrame& operator=(const QuietFrame&) = delete;
    ~QuietFrame() {
        ImGui::PopStyleColor(2);
        ImGui::PopStyleVar(2);
    }
};

void setup_field(const Style& style, const SetupField& field, std::string& text) {
    const QuietFrame frame(style, field.is_invalid);
    ImGui::SetNextItemWidth(field.width);
    std::string typed = text;
    ImGui::InputTextWithHint(field.id.c_str(), field.hint.c_str(), &typed,
                             field.selects_all ? ImGuiInputTextFlags_AutoSelectAll : 0);
    if (!ImGui::IsKeyPressed(ImGuiKey_Escape)) text = std::move(typed); // Dear ImGui reverts the text on Escape
    describe_field(text, field.name);
}

// The id does not depend on the node's name, which may be changing.
std::string node_field_id(std::string_view field, raft::NodeId node) {
    return "###" + std::string(field) + '_' + raft::name_of(node);
}

void label_before_field(const Style& style, std::string_view key) {
    ImGui::AlignTextToFramePadding();
    text_colored(style.text(key), style.theme.muted_text);
    ImGui::SameLine();
}

// Adds an item of this width. Its text is centered, and shrinks to fit.
void column_heading(const Style& style, std::string_view words, float width) {
    const float size = style.em * (style.presenting ? kNormal : kSmall);
    ImGui::Dummy({width, std::round(1.3F * size)});
    const std::string text(words);
    const render::TextFormat format{size, render::Weight::Regular, render::Align::Center, style.theme.muted_text};
    render::Scene scene;
    render::write_centered(scene, item_rect().center(), text,
                           render::fitted(format, text, width + ImGui::GetStyle().ItemSpacing.x / 2));
    render::paint(scene, *ImGui::GetWindowDrawList(), style.fonts);
}

// An entry has the command that any row gives it, as it has in the run. `term` is the one in the field, which may be
// newer than the last valid set-up.
render::EntrySymbol entry_symbol(const Setup& setup, const TypedEntry& entry, raft::Term term) {
    const std::vector<raft::Disk>& disks = setup.scenario.config.disks;
    if (entry.node >= disks.size() || !sim::contains_entry(disks[entry.node].log, {entry.index, term})) return {term};
    return render::symbol_of(disks[entry.node].log.at(entry.index), {});
}

std::string duration_hint(const sim::Range& range) {
    const std::string text = render::milliseconds(range);
    return text.substr(0, text.find(' ')); // the unit stands beside the field
}

} // namespace

bool SetupFields::has_problem(Field field, NodePair nodes) const {
    const std::optional<SetupProblem>& problem = editor_.problem();
    return problem && problem->field == field && NodePair(problem->node, problem->other) == nodes;
}

std::string SetupFields::spoken_name(std::string_view key, raft::NodeId node) const {
    return node_name(node, style_.catalog) + ' ' + std::string(style_.text(key));
}

// --- Nodes ---

void SetupFields::draw_nodes() {
    draw_name_choices();
    if (view_.shows_text) draw_text_box();
    draw_pasted_lines(context_, editor_, view_.shows_text);
    prose(style_, editor_.reading_notes(style_.catalog), style_.theme.text, kSmall);
    ImGui::PushStyleVarY(ImGuiStyleVar_ItemSpacing, std::round(0.25F * style_.em));
    choose_columns();
    // A class reads the logs from afar, so the rows grow while most of the panel stays free for an answer.
    const float row_height = std::min(
        2.9F * style_.em, 0.34F * ImGui::GetWindowHeight() / std::max(5.0F, static_cast<float>(form_.node_count)));
    const float growth = columns_.has_two_lines ? 0 : std::max(0.0F, row_height - ImGui::GetFrameHeight());
    ImGui::PushStyleVarY(ImGuiStyleVar_FramePadding, ImGui::GetStyle().FramePadding.y + std::floor(growth / 2));
    choose_entry_width();
    draw_headings();
    for (raft::NodeId node = 0; node < form_.node_count; ++node)
        draw_node_row(node);
    ImGui::PopStyleVar(2);
    draw_node_buttons();
}

// A choice sets only the first name, because the others continue it.
void SetupFields::draw_name_choices() {
    const sim::NodeNames current = form_.names();
    for (const std::string first : {"", "S1", "P1", "(a)"}) {
        const sim::NodeNames names(std::span(&first, 1));
        const std::string label = names.of(0) + ", " + names.of(1) + "###names_" + names.of(0);
        if (!first.empty()) {
            continue_row(style_, label);
        } else if (!is_stacked(style_)) {
            label_before_field(style_, "situation.names");
        }
        if (!segment_button(style_, label, names == current)) continue;
        for (NodeForm& node : form_.nodes)
            node.name.clear();
        form_.nodes[0].name = first;
    }
    const std::string label = style_.imgui_label("situation.paste", "paste_text");
    continue_row(style_, label);
    if (!is_stacked(style_))
        ImGui::SetCursorPosX(ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x - button_width(style_, label));
    if (!segment_button(style_, label, view_.shows_text)) return;
    view_.shows_text = !view_.shows_text;
    if (view_.shows_text) {
        view_.focus = SetupView::Focus::Text;
    } else if (editor_.needs_typing()) {
        context_.actions.emplace_back(EditLogs{{}, ""});
    }
}

void SetupFields::draw_text_box() {
    prose(style_, style_.text("exam.about"), style_.theme.muted_text, kSmall);
    std::string text = editor_.text();
    const QuietFrame frame(style_, editor_.text_problem().has_value());
    if (view_.focus == SetupView::Focus::Text) {
        focus_next_item();
        view_.focus = SetupView::Focus::None;
    }
    const float height = (is_stacked(style_) ? 2 : 4) * ImGui::GetTextLineHeight() + ImGui::GetFrameHeight();
    const bool is_edited = ImGui::InputTextMultiline("###logs_text", &text, {-FLT_MIN, height});
    describe_text_area(text, style_.text("situation.text"));
    if (is_edited) context_.actions.emplace_back(EditLogs{{}, std::move(text)});
}

void SetupFields::choose_columns() {
    constexpr float kMinLogWidth = 9; // em
    constexpr float kMinEntryWidth = 1.1F;
    const float em = style_.em;
    const float gap = ImGui::GetStyle().ItemSpacing.x;
    Columns& c = columns_;
    c = {.name = std::max(3 * em, style_.touch_size),
         .term = std::max(2.6F * em, style_.touch_size),
         .vote = 4.2F * em,
         .commit_index = 5.3F * em,
         .timeout = 5.8F * em,
         .leader = std::max(2.7F * em, style_.touch_size),
         .up = std::max(ImGui::GetTextLineHeight() + 2, style_.touch_size)};
    for (raft::NodeId node = 0; node < editor_.logs().size(); ++node) {
        c.name = std::max(c.name, text_width(node_name(node, style_.catalog)) + em);
        c.entry_count = std::max(c.entry_count, editor_.logs()[node].terms.size() -
                                                    static_cast<std::size_t>(editor_.setup().cluster.assumed_entries));
    }
    const auto entries = static_cast<float>(c.entry_count);
    const float other_fields = c.term + c.vote + c.commit_index + c.timeout + 4 * gap;
    c.log = ImGui::GetContentRegionAvail().x - c.name - c.leader - c.up - 3 * gap;
    c.has_two_lines = c.log - other_fields < std::max(kMinLogWidth, kMinEntryWidth * entries) * em;
    if (!c.has_two_lines) c.log -= other_fields;
}

// Requires the final height of the rows, because a low entry has its command beside its term.
void SetupFields::choose_entry_width() {
    const float inset = std::round(kEntryInset * style_.em);
    const float height = ImGui::GetFrameHeight() - 2 * inset;
    float width = 2.7F * style_.em;
    for (raft::NodeId node = 0; node < editor_.logs().size(); ++node) {
        const practice::Terms& terms = editor_.logs()[node].terms;
        for (auto i = static_cast<std::size_t>(editor_.setup().cluster.assumed_entries); i < terms.size(); ++i) {
            const render::EntrySymbol symbol = entry_symbol(editor_.setup(), {node, i + 1}, terms[i]);
            width = std::max(width, render::entry_width(symbol, height, kCommandSize * style_.em) + inset + 1);
        }
    }
    // Some of the field stays free, so that a click there edits the log while clicks on entries select them.
    columns_.entry = std::floor(std::min(width, columns_.log / (static_cast<float>(columns_.entry_count) + 0.8F)));
}

void SetupFields::draw_headings() {
    const float gap = ImGui::GetStyle().ItemSpacing.x;
    column_heading(style_, style_.text("situation.name"), columns_.name);
    ImGui::SameLine();
    const float log_x = ImGui::GetCursorPosX();
    for (std::size_t i = 0; i < columns_.entry_count; ++i) {
        ImGui::SetCursorPosX(log_x + kEntryInset * style_.em / 2 + gap / 2 + columns_.entry * static_cast<float>(i));
        column_heading(style_, std::to_string(form_.assumed_entries + i + 1), columns_.entry - gap);
        ImGui::SameLine();
    }
    ImGui::SetCursorPosX(log_x);
    column_heading(style_, columns_.entry_count == 0 ? style_.text("situation.log_heading") : "", columns_.log);
    ImGui::SameLine();
    if (!columns_.has_two_lines) {
        draw_state_headings();
        ImGui::SameLine();
    }
    column_heading(style_, style_.text("situation.leader"), columns_.leader);
    ImGui::SameLine();
    column_heading(style_, style_.text("situation.up"), columns_.up);
}

void SetupFields::draw_state_headings() {
    column_heading(style_, style_.text("logs.term"), columns_.term);
    ImGui::SameLine();
    column_heading(style_, "votedFor", columns_.vote);
    ImGui::SameLine();
    column_heading(style_, "commitIndex", columns_.commit_index);
    ImGui::SameLine();
    column_heading(style_, style_.text("situation.timeout"), columns_.timeout);
}

// Enter moves on to the same field of the next node.
void SetupFields::draw_node_field(std::string_view column, raft::NodeId node, SetupField field, std::string& text) {
    field.id = node_field_id(column, node);
    if (view_.next_field == field.id) {
        focus_next_item();
        view_.next_field.clear();
    }
    setup_field(style_, field, text);
    const bool is_entered = ImGui::IsKeyPressed(ImGuiKey_Enter) || ImGui::IsKeyPressed(ImGuiKey_KeypadEnter);
    if (!is_entered || !ImGui::IsItemDeactivated()) return;
    view_.has_entered_field = true;
    if (node + 1U < form_.node_count) view_.next_field = node_field_id(column, static_cast<raft::NodeId>(node + 1));
}

// The checkbox is centered in a column of this width. Its text has the key "situation." + `column`.
bool SetupFields::draw_checkbox(std::string_view column, raft::NodeId node, float width, bool& value) {
    const ImVec2 corner = ImGui::GetCursorPos();
    const float height = ImGui::GetFrameHeight();
    ImGui::BeginGroup();
    ImGui::Dummy({width, height});
    ImGui::SetCursorPos(
        {corner.x + std::floor((width - columns_.up) / 2), corner.y + std::floor((height - columns_.up) / 2)});
    ImGui::PushStyleVarY(ImGuiStyleVar_FramePadding, (columns_.up - ImGui::GetTextLineHeight()) / 2);
    const bool is_changed = checkbox(style_, node_field_id(column, node).c_str(), &value);
    ImGui::PopStyleVar();
    name_item(spoken_name("situation." + std::string(column), node));
    ImGui::EndGroup();
    return is_changed;
}

void SetupFields::draw_node_row(raft::NodeId node) {
    NodeForm& fields = form_.nodes[node];
    const auto field = [&](Field which, const char* column, std::string name, std::string hint, float width,
                           std::string& text) {
        draw_node_field(column, node, {{}, std::move(name), std::move(hint), width, has_problem(which, {node, 0})},
                        text);
    };
    const auto state_fields = [&] {
        const sim::Config& config = editor_.setup().scenario.config;
        const bool is_read = node < config.disks.size();
        field(Field::Term, "term", spoken_name("logs.term", node),
              std::to_string(is_read ? config.disks[node].current_term : 0), columns_.term, fields.term);
        ImGui::SameLine();
        draw_vote_field(node);
        ImGui::SameLine();
        field(Field::CommitIndex, "commit", node_name(node, style_.catalog) + " commitIndex",
              std::to_string(is_read ? sim::initial_state(config, node).commit_index : 0), columns_.commit_index,
              fields.commit_index);
        ImGui::SameLine();
        field(Field::Timeout, "timeout", spoken_name("situation.timeout", node),
              duration_hint(form_.base.config.timing.election), columns_.timeout, fields.timeout);
    };
    field(Field::Name, "name", spoken_name("situation.name", node), form_.names().of(node), columns_.name, fields.name);
    ImGui::SameLine();
    const float log_x = ImGui::GetCursorPosX();
    draw_log_field(node);
    ImGui::SameLine();
    if (!columns_.has_two_lines) {
        state_fields();
        ImGui::SameLine();
    }
    // A node cannot be both down and a leader.
    if (draw_checkbox("leader", node, columns_.leader, fields.is_leader) && fields.is_leader) fields.is_up = true;
    ImGui::SameLine();
    if (draw_checkbox("up", node, columns_.up, fields.is_up) && !fields.is_up) fields.is_leader = false;
    if (columns_.has_two_lines) {
        const float width = columns_.term + columns_.vote + columns_.commit_index + columns_.timeout +
                            3 * ImGui::GetStyle().ItemSpacing.x;
        const float x = std::clamp(ImGui::GetCursorPosX() + ImGui::GetContentRegionAvail().x - width,
                                   ImGui::GetCursorPosX(), log_x);
        ImGui::SetCursorPosX(x);
        draw_state_headings();
        ImGui::SetCursorPosX(x);
        state_fields();
        ImGui::Spacing();
    }
}

// A log is typed as text, and is shown as entries while its field does not have the keyboard.
void SetupFields::draw_log_field(raft::NodeId node) {
    NodeForm& fields = form_.nodes[node];
    const bool is_typed_in = ImGui::GetActiveID() == ImGui::GetID(node_field_id("log", node).c_str());
    const std::optional<practice::TypedLogs> log = is_typed_in ? std::nullopt : read_log_field(fields.log);
    const bool shows_entries = log && log->logs[0].terms.size() <= columns_.entry_count;
    ImGui::BeginGroup();
    ImGui::PushStyleColor(ImGuiCol_Text, shows_entries ? 0 : to_u32(style_.theme.text));
    if (view_.open_question == LogsQuestion::Safe) ImGui::SetNextItemAllowOverlap();
    draw_node_field("log", node,
                    {.name = spoken_name("situation.log", node),
                     .hint = std::string(style_.text("situation.empty")),
                     .width = columns_.log,
                     .is_invalid = has_problem(Field::Log, {node, 0}),
                     .selects_all = false},
                    fields.log);
    ImGui::PopStyleColor();
    if (shows_entries) draw_entries(node, log->logs[0].terms, item_rect());
    ImGui::EndGroup();
}

// The bars mark the entries that the open answer is about. Returns nullopt if it has no bars, and render::kNone if this
// entry has none.
std::optional<render::Color> SetupFields::bar_color(const TypedEntry& entry) const {
    const render::Theme& theme = style_.theme;
    if (!editor_.is_readable() || entry.node >= editor_.logs().size()) return std::nullopt;
    if (view_.open_question == LogsQuestion::Committed && editor_.commit_bounds())
        return entry.index <= editor_.commit_bounds()->max_commit_indexes[entry.node] ? theme.leader : render::kNone;
    if (view_.open_question != LogsQuestion::Safe || !editor_.safe_entries()) return std::nullopt;
    const EntryFate fate = editor_.fate_of(entry);
    if (fate == EntryFate::Open) return render::kNone;
    return fate == EntryFate::Safe ? theme.leader : theme.trouble;
}

// While the answer about safety is open, a click selects an entry.
void SetupFields::draw_entries(raft::NodeId node, const practice::Terms& terms, render::Rect field) {
    const render::Theme& theme = style_.theme;
    const float inset = std::round(kEntryInset * style_.em);
    render::Scene scene;
    for (std::size_t i = 0; i < terms.size(); ++i) {
        const TypedEntry entry{node, form_.assumed_entries + i + 1};
        const std::optional<render::Color> bar = bar_color(entry);
        const render::Rect box{field.x + inset + columns_.entry * static_cast<float>(i), field.y + inset,
                               columns_.entry - inset, field.height - 2 * inset};
        const render::EntrySymbol symbol = entry_symbol(editor_.setup(), entry, terms[i]);
        render::draw_entry(scene, theme, symbol, box, (symbol.command.empty() ? 1 : kCommandSize) * style_.em);
        if (!bar) continue;
        scene.shapes.emplace_back(render::Box{{box.x, box.bottom() + 1, box.width, 1.6F * inset}, 0, *bar, {}});
        if (view_.open_question != LogsQuestion::Safe) continue;
        const bool is_selected = entry == editor_.entry();
        if (is_selected) scene.shapes.emplace_back(render::Box{box, inset, render::kNone, {theme.text, 0.8F * inset}});
        ImGui::SetCursorScreenPos({box.x, field.y});
        const std::string index = std::to_string(entry.index);
        if (ImGui::InvisibleButton((node_field_id("entry", node) + index).c_str(), {columns_.entry, field.height},
                                   ImGuiButtonFlags_EnableNav))
            context_.actions.emplace_back(SelectLogEntry{{}, entry});
        name_item(spoken_name("logs.index", node) + ' ' + index);
        mark_item_on(is_selected);
    }
    render::paint(scene, *ImGui::GetWindowDrawList(), style_.fonts);
}

void SetupFields::draw_vote_field(raft::NodeId node) {
    std::optional<raft::NodeId>& vote = form_.nodes[node].vote;
    const std::vector<raft::Disk>& disks = editor_.setup().scenario.config.disks;
    const raft::NodeId effective = vote.value_or(node < disks.size() ? disks[node].voted_for : raft::kNobody);
    const std::string preview = effective == raft::kNobody ? "–" : style_.catalog.names().brief(effective);
    const std::string id = node_field_id("vote", node);
    const ImGuiID item = ImGui::GetID(id.c_str());
    const QuietFrame frame(style_, editor_.vote_problem() && editor_.vote_problem()->node == node);
    ImGui::PushStyleColor(ImGuiCol_Text, vote ? to_u32(style_.theme.text) : ImGui::GetColorU32(ImGuiCol_TextDisabled));
    if (begin_combo(style_, id.c_str(), preview.c_str(), columns_.vote)) {
        ImGui::PushStyleColor(ImGuiCol_Text, to_u32(style_.theme.text));
        if (combo_item(style_.imgui_label("situation.automatic", "automatic"), !vote)) vote.reset();
        if (combo_item(style_.imgui_label("app.nobody", "nobody"), vote == raft::kNobody)) vote = raft::kNobody;
        for (raft::NodeId candidate = 0; candidate < form_.node_count; ++candidate) {
            if (combo_item(node_name(candidate, style_.catalog) + node_field_id("for", candidate), vote == candidate))
                vote = candidate;
        }
        ImGui::PopStyleColor();
        end_combo();
    }
    ImGui::PopStyleColor();
    if (AccessibleNode* combo = accessible_item(item)) combo->name = node_name(node, style_.catalog) + " votedFor";
}

void SetupFields::draw_node_buttons() {
    ImGui::SetCursorPosY(ImGui::GetCursorPosY() + std::round(0.25F * style_.em));
    if (page_button(context_,
                    {.key = "exam.add_node", .is_enabled = form_.node_count < raft::kMaxNodes, .begins_row = true}))
        ++form_.node_count;
    if (page_button(context_, {.key = "exam.remove_node", .is_enabled = form_.node_count > 1})) --form_.node_count;
    if (page_button(context_, {"exam.clear"})) {
        form_ = SetupForm(form_.base);
        view_ = {};
    }
}

// --- Links ---

void SetupFields::draw_link_choice() {
    const sim::NodeNames& names = style_.catalog.names();
    const auto link_name = [&](NodePair ends) { return names.brief(ends.first) + " – " + names.brief(ends.second); };
    const QuietFrame frame(style_, /*is_invalid=*/false);
    if (!begin_combo(style_, "###link", link_name(view_.link).c_str(),
                     std::max(5.8F * style_.em, text_width(link_name(view_.link)) + 2 * style_.em)))
        return;
    for (raft::NodeId a = 0; a < form_.node_count; ++a) {
        for (auto b = static_cast<raft::NodeId>(a + 1); b < form_.node_count; ++b) {
            const NodePair ends{a, b};
            if (combo_item(link_name(ends) + node_field_id("link", a) + raft::name_of(b), ends == view_.link))
                view_.link = ends;
        }
    }
    end_combo();
}

void SetupFields::draw_links() {
    if (form_.node_count < 2) return;
    if (view_.link.second >= form_.node_count) view_.link = {0, 1};
    const float width = 4.2F * style_.em;
    const auto unit = [&] {
        ImGui::SameLine();
        text_colored("ms", style_.theme.muted_text);
    };

    label_before_field(style_, "situation.link");
    draw_link_choice();
    ImGui::SameLine();
    LinkForm& link = form_.links[view_.link];
    if (view_.focus == SetupView::Focus::LinkDelay) {
        focus_next_item();
        view_.focus = SetupView::Focus::None;
    }
    const SetupField delay{.id = node_field_id("delay", view_.link.first) + raft::name_of(view_.link.second),
                           .name = std::string(style_.text("situation.delay")),
                           .hint = duration_hint(editor_.setup().scenario.config.timing.latency),
                           .width = width,
                           .is_invalid = has_problem(Field::LinkDelay, view_.link)};
    setup_field(style_, delay, link.delay);
    view_.is_editing_link = ImGui::IsItemActive();
    unit();
    const std::string cut = style_.imgui_label("situation.cut", "cut_link");
    continue_row(style_, cut);
    if (segment_button(style_, cut, link.is_cut)) link.is_cut = !link.is_cut;
    if (link == LinkForm{}) form_.links.erase(view_.link);

    label_before_field(style_, "situation.other_links");
    setup_field(
        style_,
        {"###other_delay", "", duration_hint(form_.base.config.timing.latency), width, has_problem(Field::Delay, {})},
        form_.delay);
    unit();
}

} // namespace app
