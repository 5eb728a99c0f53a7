// What all programs need of the operating system, where Linux, macOS and Windows differ.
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

/// For programs whose memory holds secret values and tokens. A crash then writes no memory to the
/// disk. Linux also keeps out the debuggers of the same user.
void forbidMemoryDumps();

/// Also counts the time while the machine sleeps.
[[nodiscard]] std::chrono::milliseconds timeSinceBoot();

/// Returns when the content of the open file is on the disk, or false with errno. Qt can wait for
/// the disk only when it replaces a whole file.
[[nodiscard]] bool syncToDisk(int descriptor);

[[nodiscard]] std::size_t pageSize();
/// Returns whole pages, or nullptr. `size` is a multiple of pageSize().
[[nodiscard]] void *allocatePages(std::size_t size);
void freePages(void *pages) noexcept;

} // namespace sb::core
