// What the console needs of the desktop, where Linux and Windows differ.
#pragma once

#include <cstdio>
#include <functional>
#include <optional>

#include <QObject>

namespace sb::console {

/// Returns false when there is no display, because Qt would abort. Help needs no display.
[[nodiscard]] bool findDisplay(int argc, char *argv[]);
/// Writes a line for the person who has started the program. On Windows it appears in a message
/// box if nobody reads the stream.
void report(std::FILE *stream, const QString &line);
/// Lets the console that runs already take the focus from this program.
void yieldFocus();

/// Whether the system's theme is dark. Returns nullopt if only its palette tells.
[[nodiscard]] std::optional<bool> isDesktopDark();
/// Calls `onChange` when isDesktopDark() may have changed, while `context` exists.
void watchDesktopTheme(QObject *context, const std::function<void()> &onChange);

} // namespace sb::console
