// Messages about a request that all clients display. Times are encoded as
// `{time:2027-01-09T21:00:00Z}`, and a `{` in user text is escaped as `{{`. api::withLocalTimes
// decodes both.
#pragma once

#include "server/inventory/secret_facts.h"
#include "shared/api/access_request.h"

namespace sb::domain {

/// Like model::warningText, but tailored to the request and its store.
QString warningTextFor(const api::AccessRequest &request, const QString &code,
                       const QString &aboutGroups);
/// Adds a code to `warnings`, with its text and its level.
void addWarning(api::AccessRequest &request, const QString &code);
/// Adds `other_request_waits` for a secret with too many open changes to compare them all.
void warnOfManyOpenChanges(api::AccessRequest &request, int moreThan);
/// Adds the warnings about the secret and about the keys in `changes`.
void addSecretWarnings(api::AccessRequest &request, const SecretFacts &facts,
                       const std::optional<api::KeyChanges> &changes);

/// Early signs that the agents for an approved request have stopped working, even though they don't
/// count as offline yet.
struct JobDelay
{
    bool isUntaken = false;
    bool isAbandoned = false;
};

/// Derives `progressText` and `approvalEffect` from the other fields, which must already be set.
void addSentences(api::AccessRequest &request, const QUuid &readerId, core::Timestamp now,
                  JobDelay delay = {});

/// Whether the change sets named keys in a store where applications expect plain values. If the
/// secret doesn't exist yet, it would be created as a JSON object. False once people have approved
/// the request.
[[nodiscard]] bool wouldCreateJson(const api::AccessRequest &request);

} // namespace sb::domain
