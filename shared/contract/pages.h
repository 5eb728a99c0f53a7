// The size of a list's pages.
#pragma once

#include <cstddef>

namespace sb::contract {

/// Clients reject a larger response.
inline constexpr std::ptrdiff_t maxResponseBytes = std::ptrdiff_t{32} * 1024 * 1024;

/// Marks a page that was cut short because of its size. Its value is the `limit` with which to
/// fetch the missing rows.
inline constexpr char remainingLimitHeader[] = "X-Remaining-Limit";

} // namespace sb::contract
