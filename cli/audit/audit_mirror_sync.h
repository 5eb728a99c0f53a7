// Qt cannot wait for the disk, unless it replaces a whole file.
#pragma once

namespace sb::cli {

/// Returns when the content of the open file is on the disk, or false with errno.
[[nodiscard]] bool syncToDisk(int descriptor);

} // namespace sb::cli
