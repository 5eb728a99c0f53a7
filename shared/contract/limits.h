// Limits of the server that clients must respect.
#pragma once

#include <cstddef>

namespace sb::contract {

/// Largest number of keys that a request may name.
inline constexpr std::ptrdiff_t maxKeysOfRequest = 100;

/// The maximum number of keys that a read request may return if it doesn't name any.
inline constexpr std::size_t maxKeysOfRead = 1000;

inline constexpr std::size_t maxValueBytes = std::size_t{1024} * 1024;

} // namespace sb::contract
