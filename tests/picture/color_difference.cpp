#include "tests/picture/color_difference.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <numbers>

namespace picture_tests {
namespace {

constexpr double kPi = std::numbers::pi;
using Triple = std::array<double, 3>;
using Matrix = std::array<Triple, 3>;

constexpr std::array<Matrix, 4> kVisionMatrices{{
    {{{1, 0, 0}, {0, 1, 0}, {0, 0, 1}}},
    {{{0.152286, 1.052583, -0.204868}, {0.114503, 0.786281, 0.099216}, {-0.003882, -0.048116, 1.051998}}},
    {{{0.367322, 0.860646, -0.227968}, {0.280085, 0.672501, 0.047413}, {-0.011820, 0.042940, 0.968881}}},
    {{{1.255528, -0.076749, -0.178779}, {-0.078411, 0.930809, 0.147602}, {0.004733, 0.691367, 0.303900}}},
}};
// From linear sRGB to CIE XYZ, relative to the white of D65.
constexpr Matrix kToXyz{
    {{0.4339499, 0.3762090, 0.1898411}, {0.2126729, 0.7151522, 0.0721750}, {0.0177566, 0.1094680, 0.8727754}}};

Triple multiply(const Matrix& matrix, const Triple& vector) {
    Triple product{};
    for (std::size_t i = 0; i < 3; ++i)
        product[i] = matrix[i][0] * vector[0] + matrix[i][1] * vector[1] + matrix[i][2] * vector[2];
    return product;
}

double linear(std::uint8_t component) {
    const double value = component / 255.0;
    return value <= 0.04045 ? value / 12.92 : std::pow((value + 0.055) / 1.055, 2.4);
}

// L*, a*, b*.
Triple lab_of(render::Color color, Vision vision) {
    Triple perceived = multiply(kVisionMatrices[static_cast<std::size_t>(vision)],
                                {linear(color.r), linear(color.g), linear(color.b)});
    for (double& component : perceived)
        component = std::clamp(component, 0.0, 1.0);
    Triple xyz = multiply(kToXyz, perceived);
    for (double& component : xyz)
        component = component > 0.008856 ? std::cbrt(component) : 7.787 * component + 16.0 / 116;
    return {116 * xyz[1] - 16, 500 * (xyz[0] - xyz[1]), 200 * (xyz[1] - xyz[2])};
}

double hue_angle(double a, double b) {
    const double angle = a == 0 && b == 0 ? 0 : std::atan2(b, a);
    return angle < 0 ? angle + 2 * kPi : angle;
}

} // namespace

// NOLINTBEGIN(readability-identifier-naming): the names of the publication: L lightness, C chroma, h hue.
double difference(render::Color first, render::Color second, Vision vision) {
    const auto [L1, a1, b1] = lab_of(first, vision);
    const auto [L2, a2, b2] = lab_of(second, vision);
    const auto chroma_weight = [](double C) {
        return std::sqrt(std::pow(C, 7) / (std::pow(C, 7) + std::pow(25.0, 7)));
    };
    const double G = 0.5 * (1 - chroma_weight((std::hypot(a1, b1) + std::hypot(a2, b2)) / 2));
    const double C1 = std::hypot(a1 * (1 + G), b1);
    const double C2 = std::hypot(a2 * (1 + G), b2);
    const double h1 = hue_angle(a1 * (1 + G), b1);
    const double h2 = hue_angle(a2 * (1 + G), b2);
    const bool grey = C1 * C2 == 0;
    const double hue_difference = h2 - h1;
    const double dh = grey                    ? 0
                      : hue_difference > kPi  ? hue_difference - 2 * kPi
                      : hue_difference < -kPi ? hue_difference + 2 * kPi
                                              : hue_difference;
    const double dH = 2 * std::sqrt(C1 * C2) * std::sin(dh / 2);
    const double L = (L1 + L2) / 2;
    const double C = (C1 + C2) / 2;
    double h = grey ? h1 + h2 : (h1 + h2) / 2;
    if (!grey && std::abs(hue_difference) > kPi) h += h < kPi ? kPi : -kPi;
    const double T = 1 - 0.17 * std::cos(h - kPi / 6) + 0.24 * std::cos(2 * h) + 0.32 * std::cos(3 * h + kPi / 30) -
                     0.2 * std::cos(4 * h - 63 * kPi / 180);
    const double SL = 1 + 0.015 * (L - 50) * (L - 50) / std::sqrt(20 + (L - 50) * (L - 50));
    const double SC = 1 + 0.045 * C;
    const double SH = 1 + 0.015 * C * T;
    const double blue = (h * 180 / kPi - 275) / 25;
    const double RT = -2 * chroma_weight(C) * std::sin(2 * (30 * kPi / 180) * std::exp(-blue * blue));
    const double l = (L2 - L1) / SL;
    const double c = (C2 - C1) / SC;
    return std::sqrt(l * l + c * c + dH / SH * (dH / SH) + RT * c * (dH / SH));
}
// NOLINTEND(readability-identifier-naming)

} // namespace picture_tests
