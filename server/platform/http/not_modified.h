// Entity tags that proxies have changed, and If-None-Match (RFC 9110, section 13.1.2).
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::http {

/// Returns the text between a tag's quotes as this server wrote it. Proxies that compress a
/// response change its tag, some to `W/"3"`, others to `"3-gzip"`. The version stays the same.
[[nodiscard]] QByteArray tagAsWritten(const QByteArray &opaque);

/// Returns `response`, or a 304 if the client already has this version.
[[nodiscard]] Response unlessKnown(Response response, const Request &request);

} // namespace sb::http
