// How different two colours look, also to colour-blind people.
#pragma once

#include "render/scene/scene.h"

namespace picture_tests {

enum class Vision { Normal, Protanopia, Deuteranopia, Tritanopia };

// CIEDE2000 (G. Sharma, W. Wu, E. N. Dalal, 2005) of the colours as they are seen with this vision (G. M. Machado,
// M. M. Oliveira, L. A. F. Fernandes, 2009). About 2 is just visible; 100 is black and white.
double difference(render::Color a, render::Color b, Vision vision);

} // namespace picture_tests
