#include "render/scene/sentence.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "raft/core/join.h"
#include "raft/sim/logs.h"
#include "render/scene/draw.h"
#include "render/scene/format.h"
#include "render/scene/symbols.h"

namespace render {
namespace {

// Relative to the sentence's font size.
constexpr float kSymbolHeight = 1.24F;
constexpr float kSymbolMargin = 0.05F;
constexpr float kTermText = 0.93F;
constexpr float kCommandText = 0.78F;

float symbol_width(Mention::Kind kind, std::string_view text, float size) {
    if (kind == Mention::Kind::Node) return node_symbol_width(text, kSymbolHeight * size / 2);
    if (kind == Mention::Kind::Term) return term_plate(std::string(text), {}, kTermText * size).width;
    constexpr raft::Term kWidestDigit = 4;
    return entry_width({kWidestDigit, std::string(text)}, kSymbolHeight * size, kCommandText * size);
}

Rect symbol_box(const Paragraph& sentence, const Paragraph::Piece& piece, Point corner) {
    const float height = std::round(kSymbolHeight * sentence.size);
    const float middle = corner.y + (static_cast<float>(piece.line) + 0.5F) * sentence.pitch;
    return {std::round(corner.x + piece.x + kSymbolMargin * sentence.size), std::round(middle - height / 2),
            symbol_width(piece.symbol, piece.text, sentence.size), height};
}

// Returns the entry with this command, among those in the logs and those that the logs have just lost. Returns nullopt
// unless there is exactly one; its copies on several nodes count as one.
std::optional<EntrySymbol> only_entry_with(const sim::World& world, std::string_view command) {
    constexpr raft::Index kMaxSearchedEntries = 32; // in a longer log, a command hardly identifies an entry
    std::optional<EntrySymbol> found;
    sim::EntryId found_id;
    for (const sim::Server& server : world.servers) {
        const sim::RecentRemoval& removal = server.recent.removal;
        for (const bool is_removed : {false, true}) {
            const raft::EntryRange entries = is_removed ? removal.entries.entries() : sim::log_of(server).entries();
            if (entries.size() > kMaxSearchedEntries) return std::nullopt;
            const raft::Index first_index = is_removed ? removal.first : 1;
            for (std::size_t i = 0; i < entries.size(); ++i) {
                if (short_command(entries[i].command) != command) continue;
                const sim::EntryId id{first_index + i, entries[i].term};
                if (found && id != found_id) return std::nullopt;
                found_id = id;
                if (!found) found = symbol_of(entries[i], world.config.names);
                // The border is solid as soon as one node knows that the entry is committed.
                if (!is_removed && found->border != EntryBorder::Solid)
                    found->border = border_of(world, sim::AuthoritativeLog(world), {server.node.id, id.index});
            }
        }
    }
    return found;
}

// Returns whether the command in this piece is a client's request, as in "Client 1 sends SET 5". A request has no term,
// even if an entry has the same command.
bool is_request(const Paragraph& sentence, const Paragraph::Piece& command) {
    // Spaces are left out, because those at the ends of lines belong to no piece.
    std::string before;
    std::string after;
    for (const Paragraph::Piece& piece : sentence.pieces) {
        if (&piece < &command) before += piece.text;
        if (&piece > &command) after += piece.text;
    }
    std::erase(before, ' ');
    std::erase(after, ' ');
    for (const char* end_of_clause : {".", ",", ";", "。", "，", "；"}) {
        if (const std::size_t at = before.rfind(end_of_clause); at != std::string::npos) before.erase(0, at);
    }
    constexpr std::array kWords{"Client", "client", "request", "客户端", "请求"};
    const auto is_in_clause = [&](const char* word) { return before.find(word) != std::string::npos; };
    return std::ranges::any_of(kWords, is_in_clause) || before.ends_with("write") || after.starts_with("fromclient");
}

// Draws the command as its entry if the world identifies one, and otherwise in a neutral box.
void draw_command(Scene& scene, const Theme& theme, const std::string& command, Rect box, float size,
                  const sim::World* world) {
    if (const auto entry = world == nullptr ? std::nullopt : only_entry_with(*world, command)) {
        // The box is for a term of one digit, so the command shrinks for a second one.
        for (const float text_size : {kCommandText * size, 0.8F * kCommandText * size}) {
            if (entry_width(*entry, box.height, text_size) <= box.width + 0.5F) {
                draw_entry(scene, theme, *entry, box, text_size);
                return;
            }
        }
    }
    scene.shapes.emplace_back(Box{box, 0.2F * size, theme.sunken, {faded(theme.link, 0.7F), 1}});
    write_centered(scene, box.center(), command, {kTermText * size, Weight::SemiBold, Align::Center, theme.text});
}

NodeSymbol symbol_of_name(const sim::World* world, const std::string& name) {
    for (raft::NodeId node = 0; world != nullptr && node < world->node_count(); ++node) {
        if (world->config.names.of(node) == name) return symbol_of(*world, node);
    }
    return {};
}

} // namespace

std::vector<TextRun> with_symbols(const std::vector<TextRun>& runs, const SentenceNodes& nodes,
                                  const Catalog* catalog) {
    const std::string text = raft::join(runs, "", &TextRun::text);
    const std::vector<Mention> mentions =
        nodes.count > 0 ? find_mentions(text, nodes, catalog) : std::vector<Mention>{};
    std::vector<TextRun> split;
    std::size_t offset = 0; // of `rest` in `text`
    for (TextRun rest : runs) {
        const auto split_off = [&](std::size_t size, Mention::Kind symbol) {
            if (size > 0) split.push_back({rest.text.substr(0, size), rest.strong, symbol});
            rest.text.remove_prefix(size);
            offset += size;
        };
        for (const Mention& mention : mentions) {
            const bool is_inside_run =
                mention.offset >= offset && mention.offset + mention.text.size() <= offset + rest.text.size();
            if (!is_inside_run) continue;
            split_off(mention.offset - offset, Mention::Kind::None);
            split_off(mention.text.size(), mention.kind);
        }
        split_off(rest.text.size(), Mention::Kind::None);
    }
    return split;
}

float symbol_advance(const TextRun& symbol, float size) {
    return symbol_width(symbol.symbol, symbol.text, size) + 2 * kSymbolMargin * size;
}

Paragraph layout_sentence(const std::vector<TextRun>& runs, const SentenceNodes& nodes, float size, float width,
                          const Catalog* catalog) {
    const std::vector<TextRun> split = with_symbols(runs, nodes, catalog);
    return layout_paragraph(split, size, width, [crisp = crisp_size(size)](const TextRun& run) {
        if (run.symbol != Mention::Kind::None) return symbol_advance(run, crisp);
        return text_width(run.text, crisp, run.strong ? Weight::SemiBold : Weight::Regular);
    });
}

void draw_symbols(Scene& scene, const Paragraph& sentence, Point corner, const Theme& theme, const sim::World* world) {
    for (const Paragraph::Piece& piece : sentence.pieces) {
        if (piece.symbol == Mention::Kind::None) continue;
        const Mention mention{piece.symbol, std::string(piece.text)};
        const Rect box = symbol_box(sentence, piece, corner);
        if (mention.kind == Mention::Kind::Term) {
            draw_term(scene, theme, mention.number(), mention.text, box.center(), kTermText * sentence.size);
        } else if (mention.kind == Mention::Kind::Entry) {
            draw_command(scene, theme, mention.text, box, sentence.size, is_request(sentence, piece) ? nullptr : world);
        } else {
            draw_node_symbol(scene, theme, symbol_of_name(world, mention.text), mention.text, box.center(),
                             kSymbolHeight * sentence.size / 2, box.width);
        }
    }
}

std::optional<Mention> mention_under(const Paragraph& sentence, Point at) {
    for (const Paragraph::Piece& piece : sentence.pieces) {
        if (piece.symbol != Mention::Kind::None && symbol_box(sentence, piece, {}).contains(at))
            return Mention{piece.symbol, std::string(piece.text)};
    }
    return std::nullopt;
}

} // namespace render
