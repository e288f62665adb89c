// Synthetic font metrics in which a character's width depends only on its class. Pixel-exact expectations in this
// directory therefore hold on every machine. Behaviour with the real fonts is tested in tests/app.
#include <array>

#include "third_party/fonts/font_runs.h"

namespace fonts {
namespace {

constexpr float kPunctuation = 0.4F;
constexpr float kDigit = 0.63F;
constexpr float kUppercase = 0.69F;
constexpr float kLowercase = 0.57F;

constexpr std::array<Run, 11> latin(float width_scale) {
    return {{{' ', '/', width_scale * kPunctuation},
             {'0', '9', width_scale * kDigit},
             {':', '@', width_scale * kPunctuation},
             {'A', 'Z', width_scale * kUppercase},
             {'[', '`', width_scale * kPunctuation},
             {'a', 'z', width_scale * kLowercase},
             {'{', '~', width_scale * kPunctuation},
             {0xA0, 0xBF, width_scale * kPunctuation},
             {0xC0, 0x24F, width_scale * kLowercase},
             {0x2010, 0x2BFF, width_scale * kDigit},
             {0xFFFD, 0xFFFD, width_scale * kDigit}}};
}

constexpr std::array kRegular = latin(1);
constexpr std::array kSemiBold = latin(1.04F);
constexpr std::array kBold = latin(1.08F);
constexpr std::array kChinese{Run{0x2E80, 0x9FFF, 1}, Run{0xFF00, 0xFFEF, 1}};

} // namespace

std::span<const Run> runs_of(Face face) {
    switch (face) {
        case Face::Regular: return kRegular;
        case Face::SemiBold: return kSemiBold;
        case Face::Bold: return kBold;
        case Face::CjkRegular:
        case Face::CjkBold: return kChinese;
        case Face::Symbols: return {};
    }
    return {};
}

} // namespace fonts
