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
    /// HTTP/1.0, which doesn't support chunked encoding.
    bool isOldVersion = false;
    bool expectsContinue = false;
    bool chunked = false;
    /// Absent for chunked bodies. 0 when the request announces no body.
    std::optional<qint64> contentLength = {};
    /// Names in lower case, values without surrounding white space.
    std::vector<std::pair<QByteArray, QByteArray>> headers = {};
};

/// Returns the index just past the empty line that ends the head, or -1 if the head is incomplete.
/// A line ending in a bare LF also ends the head, so that the request is rejected immediately.
[[nodiscard]] qsizetype endOfHead(QByteArrayView received);

/// `head` includes the empty line. Returns BadRequest, UriTooLong, HeaderTooLarge or NotImplemented
/// on failure.
[[nodiscard]] core::Result<Head> parseHead(QByteArrayView head, const Limits &limits);

/// Returns whether `value`, a token list such as the `Connection` header, contains `token`, which
/// must be lowercase.
[[nodiscard]] bool listsToken(QByteArrayView value, QByteArrayView token);

} // namespace sb::http
