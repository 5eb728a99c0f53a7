// Operating system functions that all programs need, and that differ between Linux, macOS and
// Windows.
#pragma once

#include <chrono>
#include <cstddef>

#include <QtGlobal>

namespace sb::core {

#ifdef Q_OS_WIN
inline constexpr bool isWindows = true;
#else
inline constexpr bool isWindows = false;
#endif

#ifdef Q_OS_MACOS
inline constexpr bool isMacOs = true;
#else
inline constexpr bool isMacOs = false;
#endif

/// Prevents a crash from writing the process's memory to disk. Call it in programs that hold secret
/// values or tokens. On Linux, it also blocks debuggers run by the same user.
void forbidMemoryDumps();

/// Returns the time since boot, including any time that the machine spent asleep.
[[nodiscard]] std::chrono::milliseconds timeSinceBoot();

/// Blocks until the open file's content is on disk. On failure, returns false and sets errno. Qt
/// can only do this when it replaces a whole file.
[[nodiscard]] bool syncToDisk(int descriptor);

[[nodiscard]] std::size_t pageSize();
/// Returns whole pages, or nullptr. `size` is a multiple of pageSize().
[[nodiscard]] void *allocatePages(std::size_t size);
void freePages(void *pages) noexcept;

} // namespace sb::core
