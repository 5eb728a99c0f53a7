// Messages for a patch that ended without a result.
#pragma once

#include "server/requests/access_request.h"

#include <QString>

namespace sb::domain {

/// Outcome of a patch whose values an agent may have written.
inline const QString unknownOutcome = QStringLiteral("unknown");

/// Returns advice on what to check in the secret store, in full sentences. Empty unless the outcome
/// is unknown.
QString whatToCheck(const AccessRequest &request);

/// Returns e.g. `An agent may have deleted the secret.`
QString unknownOutcomeText(const api::AccessRequest &request);

/// Returns whether an executed delete removed a different version from the one that was approved.
bool hasDeletedOtherVersion(const api::AccessRequest &request);

/// Returns the message for a failed rollout. Everyone who can see the request gets it, so it names
/// no Argo CD application. Only the requester may see application names (maySeeRollout).
QString rolloutFailureText();

} // namespace sb::domain
