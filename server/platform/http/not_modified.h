// Handles If-None-Match (RFC 9110, section 13.1.2) and entity tags that proxies have modified.
#pragma once

#include "server/platform/http/request.h"
#include "server/platform/http/response.h"

namespace sb::http {

/// Takes the text between a tag's quotes and returns it as this server originally wrote it. Proxies
/// that compress a response change its tag, some to `W/"3"` and others to `"3-gzip"`, but it still
/// refers to the same version.
[[nodiscard]] QByteArray tagAsWritten(const QByteArray &opaque);

/// Returns whether If-None-Match lists the tag, which is in quotes and has no `W/`.
[[nodiscard]] bool isKnown(const QByteArray &entityTag, const Request &request);

/// Returns `response`, or a 304 if the client already has this version.
[[nodiscard]] Response unlessKnown(Response response, const Request &request);

} // namespace sb::http
