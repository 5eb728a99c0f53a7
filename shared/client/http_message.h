#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/core/timestamp.h"

#include <chrono>
#include <optional>
#include <utility>
#include <vector>

#include <QByteArray>
#include <QUrl>

namespace sb::client {

using HttpHeaders = std::vector<std::pair<QByteArray, QByteArray>>;

struct HttpRequest
{
    QByteArray method = QByteArrayLiteral("GET");
    QUrl url = {};
    HttpHeaders headers = {};
    /// Sent if it is not empty. Its type is application/json unless `headers` sets another one.
    QByteArray body = {};
    /// The time limit from the start of the call to the last byte of the response.
    std::chrono::milliseconds timeout = std::chrono::seconds(30);
    /// A longer response is an error, which is detected before the whole response is in memory.
    qint64 maxResponseSize = 4 * 1024 * 1024;
    /// Set this for a GET that changes something. Otherwise Qt resends it if the connection breaks.
    bool hasSideEffects = false;
};

struct HttpResponse
{
    int status = 0;
    /// Names in lower case.
    HttpHeaders headers = {};
    /// Wiped on destruction, because responses can contain secret values.
    core::SecretBytes body = {};

    [[nodiscard]] std::optional<QByteArray> header(QByteArrayView lowerCaseName) const;
    /// Retry-After in seconds, given as a number or a date (RFC 9110). 0 if the header is missing.
    [[nodiscard]] int retryAfterSeconds() const;
    /// Time of the Date header, to the second. Empty without a valid one.
    [[nodiscard]] std::optional<core::Timestamp> serverTime() const;

    [[nodiscard]] QByteArrayView text() const
    {
        return {body.data(), static_cast<qsizetype>(body.size())};
    }
};

} // namespace sb::client
