// Length of passwords. The server enforces it; the console saves a round trip.
#pragma once

#include <QtGlobal>

namespace sb::console {

inline constexpr qsizetype minPasswordCharacters = 12;

} // namespace sb::console
