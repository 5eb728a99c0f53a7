// Desktop functions that are implemented differently on Linux and Windows.
#pragma once

#include <cstdio>
#include <functional>
#include <optional>

#include <QObject>

namespace sb::console {

/// Checks that a display is available, because Qt would abort without one. The help options don't
/// need a display.
[[nodiscard]] bool findDisplay(int argc, char *argv[]);
/// Writes a line for the person who started the program. On Windows, it appears in a message box
/// unless the stream is redirected.
void report(std::FILE *stream, const QString &line);
/// Allows an already running console to take the focus from this process.
void yieldFocus();

/// Whether the system theme is dark. Returns nullopt if that can only be inferred from the palette.
[[nodiscard]] std::optional<bool> isDesktopDark();
/// Calls `onChange` when isDesktopDark() may have changed, while `context` exists.
void watchDesktopTheme(QObject *context, const std::function<void()> &onChange);

} // namespace sb::console
