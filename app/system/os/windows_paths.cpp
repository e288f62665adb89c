// Makes std::filesystem::path read a std::string as UTF-8, as it does on every other system.
//
// The C++ library of mingw-w64 writes paths as UTF-8, but reads them with mbrtowc, and the C library that comes with
// Windows has no UTF-8 locale for that. So the linker sends those calls here (--wrap=mbrtowc).
#include <cwchar>
#include <string_view>
#include <utility>

#include "raft/core/utf8.h"

// A character beyond the BMP takes two calls. The first leaves its last byte, and the second surrogate in `state`.
extern "C" std::size_t __wrap_mbrtowc(wchar_t* out, const char* bytes, std::size_t size, std::mbstate_t* state) {
    if (*state != 0) {
        *out = static_cast<wchar_t>(std::exchange(*state, 0));
        return 1;
    }
    const raft::Character character = raft::first_character({bytes, size});
    if (character.code < 0x10000) {
        *out = static_cast<wchar_t>(character.code);
        return character.code == 0 ? 0 : character.bytes;
    }
    const char32_t offset = character.code - 0x10000;
    *out = static_cast<wchar_t>(0xD800 + (offset >> 10U));
    *state = static_cast<std::mbstate_t>(0xDC00 + (offset & 0x3FFU));
    return character.bytes - 1;
}
