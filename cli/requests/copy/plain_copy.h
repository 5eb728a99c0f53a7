// Plain settings in a copy. Their values come from a comparison instead of a read, and a hidden
// value must not end up among them by accident.
#pragma once

#include "cli/requests/copy/copy_checks.h"
#include "cli/requests/submit/folder.h"

namespace sb::cli {

/// The values to copy from one secret.
using SourceValues = std::vector<client::RevealedValue>;

/// Returns the source's current values, or std::nullopt if the copy needs a read. Ends the command
/// if a plain value couldn't be refreshed. Updates `copy` if it learns the source's keys.
[[nodiscard]] std::optional<SourceValues> fetchPlainValues(Session &session,
                                                           const Invocation &given, Copy &copy);
/// Like the above, for copies of whole values between two folders.
[[nodiscard]] std::optional<std::vector<SourceValues>>
fetchPlainValues(Session &session, const std::vector<Copy> &copies, const Folder &source,
                 const Folder &destination);

/// Ends the command if the source no longer has the values that fetchPlainValues() returned,
/// because a prompt can wait for hours.
void checkStillCurrent(Session &session, const Invocation &given, Copy copy,
                       const SourceValues &values);
void checkStillCurrent(Session &session, const std::vector<Copy> &copies, const Folder &source,
                       const Folder &destination, const std::vector<SourceValues> &values);

/// Ends the command unless the user accepts that hidden values will become plain. Skips the
/// warnings in `shown`, and adds the others to it.
void confirmExposedValues(const Session &session, const Invocation &given,
                          const std::vector<Copy> &copies, QStringList &shown);

} // namespace sb::cli
