// The operating system functions that differ between Linux, macOS and Windows.
#pragma once

#include "shared/core/result.h"

#include <functional>
#include <memory>

#include <QObject>
#include <QStringList>

namespace sb::cli {

/// Sets up encodings and signals. Call this before creating the application object.
void prepareProcess();
/// Returns the arguments after the program's name. Requires the application object.
[[nodiscard]] QStringList wordsOf(int argc, char *argv[]);

/// Writes to standard output without leaving a copy in a buffer.
[[nodiscard]] bool writeUnbuffered(QByteArrayView bytes);
/// Returns whether the process reading standard output has closed it, as `head` does shortly after
/// it has read enough. On macOS and Windows, a closed pipe is only detected by the next write.
[[nodiscard]] bool isReaderGone();
/// Calls `onReaderGone` as soon as isReaderGone() would return true. Watches for as long as the
/// returned object exists.
[[nodiscard]] std::unique_ptr<QObject> watchReader(const std::function<void()> &onReaderGone);
/// Returns the character's width in terminal cells.
[[nodiscard]] int cellsOfCharacter(char32_t character);

/// Returns a file descriptor, or -1 with errno set.
[[nodiscard]] int openForReading(const QString &path);

/// The directory of stored logins if XDG_RUNTIME_DIR is not set.
[[nodiscard]] QString usualLoginDirectory();
/// Creates the directory. Fails if other users could access it.
[[nodiscard]] core::Result<void> prepareLoginDirectory(const QString &path);

/// Whether a browser can run on this machine.
[[nodiscard]] bool hasDesktop();
[[nodiscard]] bool openInBrowser(const QString &address);

} // namespace sb::cli
