// A request in the few words of an inbox or of a message. They have no placeholders.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// Returns the name that a person has in a sentence.
QString shortName(const QString &name, const QString &email);
/// Returns e.g. `change 2 keys`.
QString actionText(const api::AccessRequest &request);
/// Returns `delete`, `restore` or `change`. Each is a verb, too.
QString nounOfPatch(const api::AccessRequest &request);

/// Returns e.g. `shop/prod`, or as much of that as the request has.
QString environmentText(const api::AccessRequest &request, QStringView projectName);

/// An open request must have its warnings and its expected key changes.
api::RequestSummary summaryOf(const api::AccessRequest &request, core::Timestamp now);

} // namespace sb::domain
