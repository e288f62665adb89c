// pugixml parses a buffer in one call, and keeps what precedes an error. So it gets the document in pieces. Each piece
// is preceded by the elements that are still open, and followed by an element that marks the cut:
//
//   <sheetData><row>   <c r="B7"><v>3</v></c></row><row><c>   <cut/>
//
// If the parser reaches that element, the cut is not inside markup, and the element's ancestors begin the next piece.
#include "app/system/xml_walk.h"

#include "app/system/legacy_encoding.h"
#include "app/system/long_text.h"

namespace app {
namespace {

constexpr std::size_t kXmlPieceBytes = kStepEffort.amount;

std::string_view local_name(pugi::xml_node node) {
    const std::string_view name = node.name();
    return name.substr(name.find(':') + 1);
}

// Returns where the next piece should end: before a tag if one is near, and never inside an entity or CR LF.
std::size_t likely_end_of_piece(std::string_view xml) {
    if (xml.size() <= 2 * kXmlPieceBytes) return xml.size();
    const std::string_view window = xml.substr(kXmlPieceBytes, kXmlPieceBytes);
    for (const char c : {'<', '&', '\r'}) {
        if (const std::size_t at = window.find(c); at != std::string_view::npos) return kXmlPieceBytes + at;
    }
    return 2 * kXmlPieceBytes;
}

// The piece that ends at `cut` did not parse, perhaps because it ends inside a tag or comment. Returns another end.
std::size_t better_end_of_piece(std::string_view xml, std::size_t cut, pugi::xml_parse_status error) {
    std::string_view closing;
    if (error == pugi::status_bad_comment) closing = "-->";
    if (error == pugi::status_bad_cdata) closing = "]]>";
    if (error == pugi::status_bad_pi) closing = "?>";
    if (!closing.empty()) {
        const std::size_t at = xml.find(closing, cut + 1 - closing.size());
        return at == std::string_view::npos ? xml.size() : at + closing.size();
    }
    // The cut may be inside a tag, which then begins at the last '<'. Cut before that tag. If it is the first thing in
    // the piece, that would leave nothing, so cut after it.
    const std::size_t tag = xml.rfind('<', cut - 1);
    if (tag != 0 && tag != std::string_view::npos) return tag;
    if (error == pugi::status_end_element_mismatch) return cut; // the cut is not to blame
    return std::min(xml.size(), xml.find('<', cut + 1));
}

// Converts the XML to UTF-8, and returns Read, Legacy or Undecoded. The start of the document shows which
// encoding it has, as appendix F of the XML specification describes.
Resumable<XmlOutcome> convert_to_utf8(std::string& xml) {
    constexpr std::size_t kMaxDeclarationBytes = 256;
    pugi::xml_document start;
    const pugi::xml_encoding encoding =
        start.load_buffer(xml.data(), std::min(xml.size(), kMaxDeclarationBytes), pugi::parse_declaration).encoding;
    const LegacyEncoding* declared = find_legacy_encoding(start.child("xml").attribute("encoding").value());
    if (encoding == pugi::encoding_utf16_le && xml.starts_with('<')) xml.insert(0, kUtf16LittleEndianMark);
    if (encoding == pugi::encoding_utf16_be && xml.starts_with('\0')) xml.insert(0, kUtf16BigEndianMark);
    auto decoded = co_await decode_long_unicode(xml);
    auto* unicode = std::get_if<std::string>(&decoded);
    if (declared == nullptr || !xml.starts_with("<?")) { // a byte-order mark outweighs the declaration
        if (unicode != nullptr) xml = std::move(*unicode);
        co_return unicode != nullptr ? XmlOutcome::Read : XmlOutcome::Undecoded;
    }
    // If the bytes are also valid UTF-8 and mean another text in it, the declaration is probably false.
    std::optional<std::string> text = co_await decode_long_code_page(xml, declared->code_page);
    if (!text || (unicode != nullptr && unicode->size() != text->size())) co_return XmlOutcome::Undecoded;
    xml = std::move(*text);
    co_return XmlOutcome::Legacy;
}

class XmlPiece {
  public:
    // `open` holds the start tags of the elements around the piece. Returns whether it is well formed up to its end.
    bool parse(std::string_view open, std::string_view piece, bool is_last) {
        constexpr unsigned kOptions = pugi::parse_default | pugi::parse_ws_pcdata | pugi::parse_fragment;
        // A piece cannot close more elements than it has bytes for end tags, so only that many start tags are repeated.
        // Otherwise each piece of a deeply nested document would parse all its ancestors again.
        const std::size_t reopened_bytes = std::min(open.size(), piece.size() + kXmlPieceBytes);
        open.remove_prefix(std::min(open.size(), open.find('<', open.size() - reopened_bytes)));
        buffer_.assign(open).append(piece).append(is_last ? "" : "<cut/>");
        // The terminating zero is included, because text at the very end of a buffer would lose its last byte.
        status_ =
            document_.load_buffer_inplace(buffer_.data(), buffer_.size() + 1, kOptions, pugi::encoding_utf8).status;
        piece_ = buffer_.data() + open.size();
        pugi::xml_node last = document_.root();
        while (!last.last_child().empty())
            last = last.last_child();
        // The document may have an element of the same name, but not at this address.
        cut_ = !is_last && last.name() == piece_ + piece.size() + 1 ? last : pugi::xml_node();
        // A zero byte would end the document early, without an error.
        return is_last ? status_ == pugi::status_ok && piece.find('\0') == std::string_view::npos : !cut_.empty();
    }

    pugi::xml_parse_status status() const { return status_; }

    // Visits the nodes up to the cut, and keeps `open` up to date. Returns false if the visitor is full.
    Resumable<bool> walk(XmlVisitor& visitor, std::string& open) const {
        constexpr Effort kNodeEffort{16};
        const auto leave = [&](pugi::xml_node node) {
            if (node.type() != pugi::node_element) return;
            visitor.end(local_name(node));
            open.resize(open.rfind('<'));
        };
        for (pugi::xml_node node = document_.first_child(); !node.empty() && node != cut_;) {
            if (node.type() != pugi::node_element) {
                visitor.text(local_name(node.parent()), node.value());
            } else if (!is_reopened(node)) {
                visitor.begin(local_name(node), node);
                open.append("<").append(node.name()).append(">");
            }
            if (visitor.is_full()) co_return false;
            co_await kNodeEffort;
            if (!node.first_child().empty()) {
                node = node.first_child();
                continue;
            }
            for (leave(node); node.next_sibling().empty() && !node.parent().empty(); leave(node))
                node = node.parent();
            node = node.next_sibling();
        }
        co_return true;
    }

  private:
    bool is_reopened(pugi::xml_node element) const { return element.name() < piece_; }

    std::string buffer_;
    pugi::xml_document document_; // it points into `buffer_`
    const char* piece_ = nullptr; // in `buffer_`
    pugi::xml_node cut_;
    pugi::xml_parse_status status_ = pugi::status_ok;
};

} // namespace

Resumable<XmlOutcome> walk_xml(std::string xml, XmlVisitor& visitor) {
    const XmlOutcome decoding = co_await convert_to_utf8(xml);
    if (decoding == XmlOutcome::Undecoded) {
        xml = co_await decode_only_ascii(xml);
    }
    XmlPiece piece;
    std::string open;
    for (std::string_view rest = xml; !rest.empty();) {
        std::size_t size = likely_end_of_piece(rest);
        bool is_well_formed = piece.parse(open, rest.substr(0, size), size == rest.size());
        if (!is_well_formed && size < rest.size()) {
            const std::size_t cut = std::exchange(size, better_end_of_piece(rest, size, piece.status()));
            if (size > cut + kMaxXmlMarkupBytes) co_return XmlOutcome::TooLarge;
            is_well_formed = piece.parse(open, rest.substr(0, size), size == rest.size());
        }
        co_await Effort{size};
        const bool has_room = co_await piece.walk(visitor, open);
        if (!has_room) co_return XmlOutcome::TooLarge;
        if (!is_well_formed) co_return XmlOutcome::Malformed;
        rest.remove_prefix(size);
    }
    co_return open.empty() ? decoding : XmlOutcome::Malformed;
}

} // namespace app
