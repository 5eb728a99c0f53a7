// Resolves secrets for the short commands, which take a name instead of a type and a path.
#pragma once

#include "cli/requests/submit/request_targets.h"
#include "shared/api/resolved_secret.h"

namespace sb::cli {

/// Folds --store, --kv-mount and --kv-prefix into `name`, because the server and the lock files
/// must check the secret's full location.
[[nodiscard]] QString nameWithPlace(const Invocation &given, const QString &name);

/// Replaces the name in --project with its ID, so that it isn't looked up for every secret.
[[nodiscard]] Invocation withProjectId(Session &session, Invocation given);

/// Returns a request for the secret that the server resolved `name` to, with the options applied.
[[nodiscard]] RequestTarget resolvedTarget(Session &session, Invocation given, const QString &name,
                                           const api::ResolvedSecret &secret);

/// Returns a request for each name, with the options applied. Requires a login. Ends the command
/// unless each name resolves to exactly one secret.
[[nodiscard]] RequestTargets namedTargets(Session &session, const Invocation &given,
                                          const QStringList &secretNames);

/// Replaces the argument `name`, if there is one, with the arguments `provider` and `secret` and
/// the options for the secret's store and mount. Requests use namedTargets(), which checks lock
/// files.
[[nodiscard]] Invocation withTypeAndPath(Session &session, Invocation given);

} // namespace sb::cli
