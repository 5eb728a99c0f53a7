// Advice for a name or a prefix that means no secret.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Returns ` Did you mean …?` with the secrets that a search for the name finds, or else with the
/// one that is spelt alike. Empty if there is none.
[[nodiscard]] QString nearSecretsText(Session &session, const QString &name);

/// Returns ` Did you mean …?` with the folder that is spelt like `path`, which ends in a slash.
/// Empty if there is none.
[[nodiscard]] QString nearFolderText(Session &session, const QString &path);

/// Warns if no known path begins with the prefix, but one would without a habit of typing. Returns
/// the prefix as it is.
QString checkedPrefix(Session &session, const QString &prefix);

} // namespace sb::cli
