#include "shared/client/http_message.h"

#include "shared/core/http_date.h"

#include <algorithm>

#include <QDateTime>

namespace sb::client {

namespace {

constexpr int maxRetryAfter = 3600;
constexpr qint64 microsPerMillisecond = 1000;
constexpr qint64 microsPerSecond = 1'000'000;

} // namespace

std::optional<QByteArray> HttpResponse::header(QByteArrayView lowerCaseName) const
{
    for (const auto &[name, value] : headers) {
        if (name == lowerCaseName)
            return value;
    }
    return std::nullopt;
}

int HttpResponse::retryAfterSeconds() const
{
    const auto value = header("retry-after");
    if (!value)
        return 0;
    bool isNumber = false;
    const qint64 seconds = value->trimmed().toLongLong(&isNumber);
    if (isNumber)
        return static_cast<int>(std::clamp<qint64>(seconds, 0, maxRetryAfter));
    const auto time = core::timestampFromHttpDate(*value);
    if (!time)
        return 0;
    // Use the server's clock if the response has a Date header.
    const auto now = serverTime().value_or(
        core::Timestamp{QDateTime::currentMSecsSinceEpoch() * microsPerMillisecond});
    const qint64 left = (time->micros - now.micros + microsPerSecond - 1) / microsPerSecond;
    return static_cast<int>(std::clamp<qint64>(left, 0, maxRetryAfter));
}

std::optional<core::Timestamp> HttpResponse::serverTime() const
{
    return core::timestampFromHttpDate(header("date").value_or(QByteArray()));
}

} // namespace sb::client
