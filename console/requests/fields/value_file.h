// Loads a value from a file that the user has chosen.
#pragma once

#include "shared/core/result.h"
#include "shared/core/secret_bytes.h"

#include <functional>

#include <QWidget>

namespace sb::console {

/// The server accepts values up to 1 MiB.
constexpr qint64 largestValue = 1024 * 1024;

/// Returns all bytes of the file, or an error whose message is for the user.
[[nodiscard]] core::Result<core::SecretBytes> readValueFile(const QString &path);
/// Lets the user choose a file, and passes the result of readValueFile() to `use`, unless `parent`
/// has been destroyed by then.
void askForValueFile(QWidget &parent, const QString &title,
                     const std::function<void(core::Result<core::SecretBytes>)> &use);

} // namespace sb::console
