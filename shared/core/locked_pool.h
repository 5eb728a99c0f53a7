// Memory for secrets. As far as the system's limits allow, it's never swapped and is left out of
// core dumps.
#pragma once

#include <cstddef>

namespace sb::core {

/// Returns zeroed memory. Throws std::bad_alloc.
[[nodiscard]] unsigned char *takeLocked(std::size_t size);
/// Wipes and frees memory from `takeLocked`. `size` must be the size that was requested.
void giveLocked(unsigned char *memory, std::size_t size) noexcept;

} // namespace sb::core
