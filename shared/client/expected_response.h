// Recognizes the server's success responses. A gateway can send 200 with JSON of its own, and that
// must never pass for a confirmation.
#pragma once

#include "shared/client/http_message.h"

#include <QByteArrayList>

namespace sb::client {

/// Returns the limit for JSON values in the response. A page of 1,000 requests has tens of
/// thousands. HttpClient limits the bytes.
[[nodiscard]] qsizetype maxValuesIn(const HttpResponse &response);

/// Returns whether a server of any release could have sent this 2xx response. `path` may include a
/// query. Always true for GET, whose callers check the body as they read it.
[[nodiscard]] bool isExpectedResponse(const QByteArray &method, const QString &path,
                                      const HttpResponse &response);

/// `{…}` in the pattern matches any one segment.
[[nodiscard]] bool matchesRoute(const QByteArray &pattern, const QByteArrayList &segments);

} // namespace sb::client
