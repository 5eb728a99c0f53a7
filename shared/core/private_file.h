// Files that hold secrets. Only their owner can write them, and each write replaces the whole file
// or nothing.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <QByteArrayView>
#include <QString>

namespace sb::core {

/// Checks whether writePrivateFile() is likely to succeed. Call it before creating a secret that
/// would be lost if the write failed. It creates a temporary file with room for `bytes` next to
/// `path`, and removes it again. The file at `path` isn't changed.
[[nodiscard]] Result<void> probePrivateFile(const QString &path, qint64 bytes = 0);

/// Writes a temporary file with mode 0600 next to `path`, syncs it to disk and renames it to
/// `path`. After a crash, the file has either its old or its new content. Fails with Unavailable
/// and the system's reason. It also fails if `path` isn't a regular file or belongs to another
/// user.
[[nodiscard]] Result<void> writePrivateFile(const QString &path, QByteArrayView content);

/// Reads a file that only its owner can write, and only its owner and group can read. Fails with
/// NotFound if it doesn't exist, with Forbidden if its permissions are too open (the message
/// suggests a fix), and with Unavailable for other errors.
[[nodiscard]] Result<SecretBytes> readPrivateFile(const QString &path);

/// Creates the directory with mode 0700, or sets that mode on an existing one. The parent must
/// exist. Returns Unavailable with the system's reason.
[[nodiscard]] Result<void> makePrivateDirectory(const QString &path);

} // namespace sb::core
