// Reads a lock file as people write it.
#pragma once

#include "shared/lock/lock_file.h"

namespace sb::lock {

/// Reads YAML or JSON of at most 256 KiB. An error names the file and the fault.
[[nodiscard]] core::Result<LockFile> readLockFile(const QString &path);

} // namespace sb::lock
