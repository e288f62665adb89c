#include "app/framework/ui/node_collector.h"

#include <algorithm>

#include "app/framework/ui/style.h"

namespace app {
namespace {

using AccessibleRole = AccessibleNode::Role;

// Removes the padding of a label, and an arrow that only decorates it.
std::string_view trimmed(std::string_view text) {
    constexpr std::string_view kArrow = "▸";
    if (text.ends_with(kArrow)) text.remove_suffix(kArrow.size());
    text.remove_prefix(std::min(text.size(), text.find_first_not_of(' ')));
    return text.substr(0, text.find_last_not_of(' ') + 1);
}

// A tooltip may end with a keyboard shortcut in parentheses. Returns where that begins, or else the tooltip's size.
std::size_t start_of_keys(std::string_view tooltip) {
    const std::size_t in_english = tooltip.find("  (");
    const std::size_t in_chinese = tooltip.ends_with("）") ? tooltip.rfind("（") : std::string_view::npos;
    return std::min({in_english, in_chinese, tooltip.size()});
}

// Returns whether the label is empty or has only signs such as "?" or "…", which say nothing when they are read aloud.
bool lacks_words(std::string_view label) {
    while (!label.empty()) {
        const auto [code, bytes] = render::first_character(label);
        const bool is_ascii_sign = code < '0' || (code > '9' && code < 'A');
        const bool is_symbol = code == U'×' || (code >= 0x2000 && code < 0x2C00); // from punctuation to arrows
        if (!is_ascii_sign && !is_symbol) return false;
        label.remove_prefix(bytes);
    }
    return true;
}

void append_words(std::string& text, std::string_view more) {
    if (!text.empty()) text += ' ';
    text += more;
}

// Names a control that has no label: by the entry before it, or else by its tooltip. The rest of the tooltip becomes
// its description.
void complete_name(NodeCollector::Entry& entry, const NodeCollector::Entry* before) {
    AccessibleNode& node = entry.node;
    std::string_view tooltip = entry.tooltip;
    const bool needs_label = node.name.empty() && (node.is_field() || node.role == AccessibleRole::Combo);
    const bool follows_in_window = before != nullptr && before->source.window == entry.source.window;
    if (needs_label && follows_in_window) {
        const AccessibleRole role = before->node.role;
        const bool is_label =
            role == AccessibleRole::Text || role == AccessibleRole::Radio || role == AccessibleRole::Checkbox;
        if (role == AccessibleRole::Heading || (is_label && tooltip.empty())) node.name = before->node.name;
    }
    if (lacks_words(node.name) && !tooltip.empty()) {
        node.name = tooltip.substr(0, start_of_keys(tooltip));
        tooltip = trimmed(tooltip.substr(node.name.size()));
    }
    if (!tooltip.empty()) append_words(node.description, tooltip);
}

// A screen reader begins at the title. If a screen has none, a heading that precedes all text becomes the title. If a
// picture was drawn before the title, as in a task, the title moves to the front.
void put_title_first(std::vector<NodeCollector::Entry>& entries) {
    const auto first_with = [&](AccessibleRole role) {
        return std::ranges::find(entries, role, [](const NodeCollector::Entry& entry) { return entry.node.role; });
    };
    const auto title = first_with(AccessibleRole::Title);
    if (title == entries.end()) {
        const auto heading = first_with(AccessibleRole::Heading);
        if (heading < first_with(AccessibleRole::Text)) heading->node.role = AccessibleRole::Title;
    } else if (first_with(AccessibleRole::Picture) < title) {
        std::rotate(entries.begin(), title, title + 1);
    }
}

// The controls in the popup of an open combo box are its options, whichever widget has drawn them.
void mark_options(std::vector<NodeCollector::Entry>& entries) {
    const NodeCollector::Entry* combo = nullptr;
    for (NodeCollector::Entry& entry : entries) {
        AccessibleNode& node = entry.node;
        if (node.role == AccessibleRole::Combo && node.is_expanded == true) combo = &entry;
        if (combo == nullptr || !node.is_control()) continue;
        const ImGuiWindow& window = *entry.source.window;
        if ((window.Flags & ImGuiWindowFlags_Popup) == 0 || window.ParentWindow != combo->source.window) continue;
        node.role = AccessibleRole::Option;
        node.is_on = node.is_on.value_or(false);
        node.group = combo->node.key;
        node.group_name = combo->node.name;
    }
}

} // namespace

NodeCollector::NodeCollector(const Style& style)
    : bold_font_(style.fonts.bold), normal_font_size_(ImGui::GetStyle().FontSizeBase) {
    // Widgets that are scrolled out of view would otherwise return before they report their labels.
    ImGui::GetCurrentContext()->ItemUnclipByLog = true;
}

NodeCollector::~NodeCollector() {
    ImGui::GetCurrentContext()->ItemUnclipByLog = false;
}

NodeCollector* NodeCollector::current() {
    return dynamic_cast<NodeCollector*>(innermost());
}

NodeCollector::Entry& NodeCollector::add(ImGuiID id, const render::Rect& rect) {
    Entry& entry = entries_.emplace_back();
    entry.node.area = area;
    entry.node.group = group;
    entry.node.group_name = group_name;
    entry.node.rect = rect;
    entry.source = {id, ImGui::GetCurrentWindowRead()};
    return entry;
}

NodeCollector::Entry* NodeCollector::find(ImGuiID id) {
    if (id == 0) return nullptr;
    const auto found =
        std::find_if(entries_.rbegin(), entries_.rend(), [id](const Entry& entry) { return entry.source.id == id; });
    return found == entries_.rend() ? nullptr : &*found;
}

void NodeCollector::on_item(ImGuiID id, const ImRect& box, const ImGuiLastItemData* data) {
    if (data == nullptr || (!entries_.empty() && entries_.back().source.id == id)) return;
    // A field of several lines is reported again as a child window, after its scroll bar if it has one.
    const bool is_field = (data->ItemFlags & ImGuiItemFlags_Inputable) != 0;
    if (is_field && find(id) != nullptr) return;
    Entry& entry = add(id, {box.Min.x, box.Min.y, box.GetWidth(), box.GetHeight()});
    entry.is_pointer_only = (data->ItemFlags & ImGuiItemFlags_NoNav) != 0;
    entry.node.is_disabled = (data->ItemFlags & ImGuiItemFlags_Disabled) != 0;
    if (is_field) entry.node.role = AccessibleRole::TextField;
}

void NodeCollector::on_label(ImGuiID id, std::string_view label, ImGuiItemStatusFlags status) {
    Entry* entry = find(id);
    if (entry == nullptr || entry->is_pointer_only) return;
    AccessibleNode& node = entry->node;
    node.name = trimmed(label.substr(0, label.find("##")));
    if (node.role == AccessibleRole::None) node.role = AccessibleRole::Button;
    // Dear ImGui calls every menu item checkable, so only a check mark shows that it is a switch.
    if ((status & ImGuiItemStatusFlags_Checked) != 0) node.is_on = true;
    if ((status & ImGuiItemStatusFlags_Openable) != 0) node.is_expanded = (status & ImGuiItemStatusFlags_Opened) != 0;
}

// Large bold text looks like a heading, so screen readers get it as one.
bool NodeCollector::is_in_heading_font() const {
    return ImGui::GetFont() == bold_font_ && ImGui::GetFontSize() > 1.1F * normal_font_size_;
}

void NodeCollector::add_text(std::string_view text, const render::Rect& rect) {
    text = trimmed(text == shortened_text ? whole_text : text);
    if (text.empty()) return;
    if (!entries_.empty() && entries_.back().source.window == ImGui::GetCurrentWindowRead()) {
        Entry& last = entries_.back();
        AccessibleNode& node = last.node;
        const bool has_label = node.is_control() || node.role == AccessibleRole::Code;
        if (has_label && node.rect.contains({rect.x + 1, rect.y + 1})) {
            if (node.name.empty()) last.is_named_by_text = true;
            if (last.is_named_by_text) append_words(node.name, text);
            return;
        }
        // The parts of a line, such as a name and its value, are read together.
        const bool continues_line = rect.x > node.rect.x && rect.y == node.rect.y;
        if (node.role == AccessibleRole::Text && continues_line) {
            node.rect.width = rect.right() - node.rect.x;
            append_words(node.name, text);
            return;
        }
    }
    AccessibleNode& node = add(0, rect).node;
    node.role = is_in_heading_font() ? AccessibleRole::Heading : AccessibleRole::Text;
    node.name = text;
}

void NodeCollector::set_role_of_text(AccessibleNode::Role role) {
    if (entries_.empty()) return;
    AccessibleNode& last = entries_.back().node;
    if (last.role == AccessibleRole::Text || last.role == AccessibleRole::Heading) last.role = role;
}

std::vector<NodeCollector::Entry> NodeCollector::finish() {
    ImGuiWindow* dialog = ImGui::GetTopMostPopupModal();
    if (dialog != nullptr && !dialog->Active) dialog = nullptr;
    std::erase_if(entries_, [dialog](const Entry& entry) {
        ImGuiWindow* window = entry.source.window;
        const bool is_covered = dialog != nullptr && !ImGui::IsWindowWithinBeginStackOf(window, dialog);
        const bool is_in_tooltip = (window->RootWindow->Flags & ImGuiWindowFlags_Tooltip) != 0;
        return entry.node.role == AccessibleRole::None || is_covered || is_in_tooltip;
    });
    put_title_first(entries_);
    ImGuiStorage counts;
    const Entry* before = nullptr;
    for (Entry& entry : entries_) {
        AccessibleNode& node = entry.node;
        const auto& [id, window] = entry.source;
        if (node.is_control()) complete_name(entry, before);
        before = &entry;
        if (dialog != nullptr) node.area = AccessibleNode::Area::Dialog;
        node.is_in_popup = (window->RootWindow->Flags & ImGuiWindowFlags_Popup) != 0;
        node.is_being_edited = node.is_field() && id == ImGui::GetActiveID();
        if (entry.is_secret) node.value.clear();
        // The key is a hash of the role, the id, and the number of such nodes so far. A text has no id and uses that of
        // its window, so it keeps its key when its words change. A field's key is its id, by which NativeField names
        // it.
        const ImGuiID kind = ImHashData(&node.role, sizeof node.role, id != 0 ? id : window->ID);
        int& count_of_kind = *counts.GetIntRef(kind);
        ++count_of_kind;
        node.key = node.is_field() ? id : ImHashData(&count_of_kind, sizeof count_of_kind, kind);
    }
    mark_options(entries_);
    return std::move(entries_);
}

} // namespace app
