// Strict parser for request heads (RFC 9112). Rejects everything that two parsers could interpret
// differently.
#pragma once

#include "server/platform/http/limits.h"
#include "server/platform/http/request.h"

#include <optional>
#include <utility>
#include <vector>

#include <QByteArray>

namespace sb::http {

struct Head
{
    Method method = Method::Other;
    QByteArray methodName = {};
    /// Origin form, as sent.
    QByteArray target = {};
    bool keepAlive = true;
    /// HTTP/1.0, which has no chunked coding.
    bool isOldVersion = false;
    bool expectsContinue = false;
    bool chunked = false;
    /// Absent for chunked bodies. 0 when the request announces no body.
    std::optional<qint64> contentLength = {};
    /// Names in lower case, values without surrounding white space.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
};

/// Returns the index after the empty line that ends the head, or -1 while the head is incomplete. A
/// line that ends with a bare LF also ends the head, so that it is rejected at once.
[[nodiscard]] qsizetype endOfHead(QByteArrayView received);

/// `head` includes the empty line. Returns BadRequest, UriTooLong, HeaderTooLarge or NotImplemented
/// on failure.
[[nodiscard]] core::Result<Head> parseHead(QByteArrayView head, const Limits &limits);

/// Returns whether `value`, a list of tokens such as `Connection`, contains `token` (lower case).
[[nodiscard]] bool listsToken(QByteArrayView value, QByteArrayView token);

} // namespace sb::http
