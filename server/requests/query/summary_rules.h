// Short descriptions of a request for inboxes and notifications. They contain no placeholders.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// Returns the name to use for a person in a sentence.
QString shortName(const QString &name, const QString &email);
/// Returns e.g. `change 2 keys`.
QString actionText(const api::AccessRequest &request);
/// Returns the action with the preposition that precedes the secret's name, e.g. `change 2 keys
/// in`.
QString actionBeforeName(const api::AccessRequest &request);
/// Returns `delete`, `restore` or `change`. Each also works as a verb.
QString nounOfPatch(const api::AccessRequest &request);

/// Returns e.g. `shop/prod`, omitting any part that the request doesn't have.
QString environmentText(const api::AccessRequest &request, QStringView projectName);

/// Returns the request's summary. For an open request, the warnings and expected key changes must
/// already be set.
api::RequestSummary summaryOf(const api::AccessRequest &request, core::Timestamp now);

} // namespace sb::domain
