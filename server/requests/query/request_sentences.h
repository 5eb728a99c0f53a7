// The sentences about a request that all clients show. A time in them is written as
// `{time:2027-01-09T21:00:00Z}`, and a `{` of a user's text as `{{`. api::withLocalTimes reads
// both.
#pragma once

#include "server/inventory/secret_facts.h"
#include "shared/api/access_request.h"

namespace sb::domain {

/// The same as model::warningText, with what the request or its store changes in that text.
QString warningTextFor(const api::AccessRequest &request, const QString &code,
                       const QString &aboutGroups);
/// Adds a code to `warnings`, with its text and its level.
void addWarning(api::AccessRequest &request, const QString &code);
/// Adds the warnings about the secret and about the keys in `changes`.
void addSecretWarnings(api::AccessRequest &request, const SecretFacts &facts,
                       const std::optional<api::KeyChanges> &changes);

/// Signs that the agents of an approved request have stopped, before they count as offline.
struct JobDelay
{
    bool isUntaken = false;
    bool isAbandoned = false;
};

/// Sets `progressText` and `approvalEffect` from the other members, so these must be complete.
void addSentences(api::AccessRequest &request, const QUuid &readerId, core::Timestamp now,
                  JobDelay delay = {});

} // namespace sb::domain
