// Recognizes the server's success responses. A gateway can send 200 with JSON of its own, and that
// must never be mistaken for a confirmation.
#pragma once

#include "shared/client/http_message.h"

#include <QByteArrayList>

namespace sb::client {

/// Returns the maximum number of JSON values to parse from the response. It's high because a page
/// of 1,000 requests has tens of thousands, and HttpClient already limits the size in bytes.
[[nodiscard]] qsizetype maxValuesIn(const HttpResponse &response);

/// Returns whether a server of any release could have sent this 2xx response. `path` may include a
/// query. Always true for GET, whose callers check the body as they read it.
[[nodiscard]] bool isExpectedResponse(const QByteArray &method, const QString &path,
                                      const HttpResponse &response);

/// `{…}` in the pattern matches any one segment.
[[nodiscard]] bool matchesRoute(const QByteArray &pattern, const QByteArrayList &segments);

} // namespace sb::client
