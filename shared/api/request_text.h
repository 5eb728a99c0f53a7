// Descriptions of a request, so that all programs use the same wording.
#pragma once

#include "shared/api/access_request.h"

#include <functional>

namespace sb::api {

/// Fills in the placeholders in `progressText`, `approvalEffect` or one of `warningTexts`.
/// `{time:2027-01-09T21:00:00Z}` is formatted in local time, and `{{` becomes `{`.
[[nodiscard]] QString withLocalTimes(const QString &text);

/// Returns a text for each warning of the request, even if the server has sent only its code.
[[nodiscard]] QStringList warningLines(const AccessRequest &request);

/// Returns one line about the request's history, or an empty string. The line contains user-chosen
/// names. `ago` formats a time like `3 days ago`.
[[nodiscard]] QString historyText(const AccessRequest &request,
                                  const std::function<QString(core::Timestamp)> &ago);

/// Returns the URL of a request's page. Empty if `pagesUrl` is empty.
[[nodiscard]] QString requestUrl(const QString &pagesUrl, const QUuid &id);
/// Returns the URL of a secret's page. Empty if `pagesUrl` is empty.
[[nodiscard]] QString secretUrl(const QString &pagesUrl, const QUuid &id);

} // namespace sb::api
