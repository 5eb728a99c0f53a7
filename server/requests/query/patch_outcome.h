// What users learn about a patch that has ended without a result.
#pragma once

#include "server/requests/access_request.h"

#include <QString>

namespace sb::domain {

/// Outcome of a patch whose values an agent may have written.
inline const QString unknownOutcome = QStringLiteral("unknown");

/// Returns what users can check in the secret store, in full sentences. Empty unless the outcome is
/// unknown.
QString whatToCheck(const AccessRequest &request);

/// Returns e.g. `An agent may have deleted the secret.`
QString unknownOutcomeText(const api::AccessRequest &request);

/// Returns whether an executed delete has taken another version than the approved one.
bool hasDeletedOtherVersion(const api::AccessRequest &request);

} // namespace sb::domain
