// What sbctl needs of the operating system, where Linux, macOS and Windows differ.
#pragma once

#include "shared/core/result.h"

#include <functional>
#include <memory>

#include <QObject>
#include <QStringList>

namespace sb::cli {

/// Sets encodings and signals. Call it before the application object exists.
void prepareProcess();
/// Returns the words after the program's name. Needs the application object.
[[nodiscard]] QStringList wordsOf(int argc, char *argv[]);

/// Writes to standard output, and leaves no copy in a buffer.
[[nodiscard]] bool writeUnbuffered(QByteArrayView bytes);
/// True if the reader of standard output has closed it. A reader such as `head` does so shortly
/// after it has read enough. On macOS and Windows, only the next write reveals it.
[[nodiscard]] bool isReaderGone();
/// Calls `onReaderGone` as soon as isReaderGone() would be true, while the result exists.
[[nodiscard]] std::unique_ptr<QObject> watchReader(const std::function<void()> &onReaderGone);
/// Returns how many cells of a terminal the character takes.
[[nodiscard]] int cellsOfCharacter(char32_t character);

/// Returns a descriptor, or -1 with errno.
[[nodiscard]] int openForReading(const QString &path);

/// The directory of stored logins if XDG_RUNTIME_DIR is not set.
[[nodiscard]] QString usualLoginDirectory();
/// Creates the directory. Fails if other users could access it.
[[nodiscard]] core::Result<void> prepareLoginDirectory(const QString &path);

/// Whether a browser can run on this machine.
[[nodiscard]] bool hasDesktop();
[[nodiscard]] bool openInBrowser(const QString &address);

} // namespace sb::cli
