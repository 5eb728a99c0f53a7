// The secrets of the short commands, which take names in place of a type and a path.
#pragma once

#include "cli/requests/request_targets.h"
#include "shared/api/resolved_secret.h"

namespace sb::cli {

/// The server and the lock files must judge the whole place, so the options become part of the
/// name.
[[nodiscard]] QString nameWithPlace(const Invocation &given, const QString &name);

/// Returns a request for the secret that the server found under `name`, with what the options say.
[[nodiscard]] RequestTarget resolvedTarget(Session &session, Invocation given, const QString &name,
                                           const api::ResolvedSecret &secret);

/// Returns a request for each name, with what the options say. Logs in. Ends the command unless
/// each name means one secret.
[[nodiscard]] RequestTargets namedTargets(Session &session, const Invocation &given,
                                          const QStringList &secretNames);

/// Replaces the argument `name`, if there is one, with the arguments `provider` and `secret` and
/// the options for the secret's store and mount. Requests use namedTargets(), which checks lock
/// files.
[[nodiscard]] Invocation withTypeAndPath(Session &session, Invocation given);

} // namespace sb::cli
