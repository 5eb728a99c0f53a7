// Prompts for the secret that a request is about.
#pragma once

#include "cli/core/session.h"
#include "shared/api/resolved_secret.h"
#include "shared/lock/plain_values.h"

namespace sb::cli {

/// Sets the draft's store. An empty `name` selects the store that is or once was `default`.
void setStoreName(client::RequestDraft &draft, const QString &name);

/// Sets the draft's location to the one that the server resolved `name` to. Returns the secrets
/// that the user is considered to have typed, for confirmPlain(). Ends the command if a lock file
/// doesn't allow the server to choose the location.
[[nodiscard]] lock::Secrets fillFromResolved(const QString &name, const api::ResolvedSecret &secret,
                                             client::RequestDraft &draft);

/// Offers the known secrets, and also accepts any other path or name. Sets the provider, its
/// options, the store, the project and the environment in `draft`. If the user types a path, adds
/// it to `typed`. Returns false after Ctrl+D.
[[nodiscard]] bool askForSecret(Session &session, client::RequestDraft &draft,
                                lock::Secrets &typed);

} // namespace sb::cli
