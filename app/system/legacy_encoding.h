// The encodings other than Unicode in which spreadsheets save CSV. A file does not say which of them it has, and most
// bytes are valid in several, so the user must name it.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "app/system/os/system.h"
#include "app/system/resumable.h"

namespace app {

struct LegacyEncoding {
    std::string_view name; // stable: --encoding and the catalog keys "encoding.NAME" use it
    int code_page = 0;     // for os::from_code_page()
};

inline constexpr auto kLegacyEncodings = std::to_array<LegacyEncoding>({
    {"windows-1252", 1252},
    {"gbk", 936},
    {"gb18030", os::kGb18030},
    {"big5", 950},
    {"shift_jis", 932},
    {"euc-kr", 949},
    {"windows-1250", 1250},
    {"windows-1251", 1251},
    {"windows-1253", 1253},
    {"windows-1254", 1254},
    {"windows-1255", 1255},
    {"windows-1256", 1256},
    {"windows-1257", 1257},
    {"windows-1258", 1258},
    {"windows-874", 874},
});

// Looks an encoding up by its name, a usual alias or the number of its code page, in any letter case. Returns nullptr
// if there is none.
const LegacyEncoding* find_legacy_encoding(std::string_view name);

struct EncodingPreview {
    const LegacyEncoding* encoding = nullptr;
    std::string names; // up to three cells as they would be read; names, if the file has any beyond ASCII
};

// Returns the encodings that a CSV file may have, in the order of kLegacyEncodings. It tests the first 64 KiB of the
// cells beyond ASCII, so a larger file may still turn out to be invalid in one of them.
Resumable<std::vector<EncodingPreview>> preview_encodings(std::string_view csv);

} // namespace app
