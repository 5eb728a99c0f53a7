// Suggestions for a name or prefix that doesn't match any secret.
#pragma once

#include "cli/core/session.h"

namespace sb::cli {

/// Returns ` Did you mean …?` with the results of a search for `name` or, if there are none, with a
/// similarly spelled secret. Returns an empty string if there is nothing to suggest.
[[nodiscard]] QString nearSecretsText(Session &session, const QString &name);

/// Returns ` Did you mean …?` with a folder that is spelled like `path`, or an empty string if
/// there is none. `path` must end in a slash.
[[nodiscard]] QString nearFolderText(Session &session, const QString &path);

/// Warns if no known path starts with `prefix`, but one would after fixing a common typing mistake.
/// Returns `prefix` unchanged.
QString checkedPrefix(Session &session, const QString &prefix);

} // namespace sb::cli
