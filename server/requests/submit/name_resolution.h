// Resolves a user-entered name to a secret (shared/api/secret_name.h).
#pragma once

#include "server/platform/transactions/unit_of_work.h"
#include "server/requests/submit/secret_place.h"
#include "shared/api/resolved_secret.h"
#include "shared/api/secret_name.h"

namespace sb::services {

/// Resolves `text` to a secret. Besides a secret name, it may be the secret's name in Vault, or at
/// least 8 characters of its ID. Returns InvalidTarget, NotFound, or ClusterAmbiguous if more than
/// one interpretation matches.
///
/// Like a submission, this function chooses among the stores in which the caller may request or
/// list the secret. Apart from that, the result depends only on secrets that the caller may list.
[[nodiscard]] core::Result<api::ResolvedSecret> resolveSecretName(const UnitOfWork &unitOfWork,
                                                                  const domain::CallContext &call,
                                                                  const QString &text);
/// The same inside a transaction. `names` must have all stores.
[[nodiscard]] core::Result<api::ResolvedSecret> resolveSecretName(storage::Transaction &tx,
                                                                  const domain::Caller &caller,
                                                                  const api::SecretNames &names,
                                                                  const QString &text);

/// Returns InvalidTarget if a change would create a secret whose path matches the name (or Vault
/// name) of another secret that the caller may list.
[[nodiscard]] core::Result<void>
checkPathIsNoName(storage::Transaction &tx, const domain::Caller &caller, const SecretPlace &found);

} // namespace sb::services
