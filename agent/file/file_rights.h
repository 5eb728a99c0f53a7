// Preserves a file's permissions when it is replaced.
#pragma once

#include <QByteArray>

namespace sb::agent {

/// Copies the owner, group, mode and ACL of the file `name` in `directory` to the open file `made`,
/// as far as needed for the same users to be able to read it. Returns false and sets errno if this
/// user isn't allowed to do that. Returns true if there is no old file.
[[nodiscard]] bool keepReaders(int made, int directory, const QByteArray &name);

} // namespace sb::agent
