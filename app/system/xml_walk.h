// Walks through XML in steps, with pugixml, which expands no entities but XML's own.
#pragma once

#include <cstdint>
#include <pugixml.hpp>
#include <string>
#include <string_view>

#include "app/system/resumable.h"

namespace app {

// Of a tag, a comment or a CDATA section, which must be parsed in one step. docs/homework.md states it.
inline constexpr std::size_t kMaxXmlMarkupBytes = std::size_t{4} << 20U;

// Names come without their namespace prefixes, which each program chooses for itself.
class XmlVisitor {
  public:
    XmlVisitor() = default;
    XmlVisitor(const XmlVisitor&) = delete;
    XmlVisitor& operator=(const XmlVisitor&) = delete;
    virtual ~XmlVisitor() = default;

    // `element` is for its attributes, and is valid only during the call.
    virtual void begin(std::string_view name, const pugi::xml_node& element) = 0;
    virtual void end(std::string_view name) = 0;
    // A text may come in several calls.
    virtual void text(std::string_view parent_name, std::string_view text) = 0;
    // Returns whether the walk should end as XmlOutcome::TooLarge.
    virtual bool is_full() const = 0;
};

enum class XmlOutcome : std::uint8_t {
    Read,
    Legacy,    // it was read in the legacy encoding that it declares; nothing confirms that the declaration is true
    Undecoded, // its encoding is unsupported or does not fit; it is visited as decode_only_ascii() returns it
    Malformed, // what precedes the error has been visited
    TooLarge,
};

// The XML is read as UTF-8, unless its start shows UTF-16 or declares one of kLegacyEncodings.
Resumable<XmlOutcome> walk_xml(std::string xml, XmlVisitor& visitor);

} // namespace app
