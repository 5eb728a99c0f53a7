#include "server/kms/kms_channel.h"

#include <algorithm>
#include <thread>

#include <QLoggingCategory>
#include <QRandomGenerator>

namespace sb::kms {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::Result;
using outbound::HttpsResponse;
using std::chrono::milliseconds;

namespace {

Q_LOGGING_CATEGORY(kmsLog, "sb.kms")

constexpr int tooManyRequests = 429;

bool isFinal(const Result<HttpsResponse> &response)
{
    if (response)
        return response->status < 500 && response->status != tooManyRequests;
    return response.error().code != ErrorCode::Unavailable;
}

} // namespace

core::Failure unavailable(const QString &reason)
{
    qCWarning(kmsLog, "%s", qPrintable(reason));
    return core::failure(core::Error{.code = ErrorCode::Unavailable,
                                     .message = u"The key service is not available. Try again."_s,
                                     .internal = reason,
                                     .retryAfterSeconds = 2});
}

core::Failure notOurs()
{
    return core::failure(ErrorCode::InvalidValue,
                         u"This data key was encrypted by a different key service."_s);
}

Result<HttpsResponse> KmsChannel::call(const Attempt &attempt)
{
    if (Clock::now().time_since_epoch().count() < m_restUntil.load())
        return unavailable(u"the key service failed recently"_s);
    const auto until = Clock::now() + m_times.deadline;
    milliseconds pause = m_times.firstPause;
    QString reason;
    for (;;) {
        const auto left = std::chrono::duration_cast<milliseconds>(until - Clock::now());
        auto response = attempt(std::clamp(left, milliseconds(1), m_times.oneTry));
        if (isFinal(response)) {
            if (!response)
                return unavailable(response.error().message);
            m_failures = 0;
            return response;
        }
        // An attempt whose timeout was cut short by the deadline may simply run out of time, so
        // don't let its error replace an earlier reason.
        if (reason.isEmpty() || left >= m_times.oneTry)
            reason = response ? m_explain(*response) : response.error().message;
        // Half of the delay is random, so that servers do not all retry at the same time.
        const auto jitter =
            milliseconds(QRandomGenerator::global()->bounded(qint64(pause.count()) + 1));
        const auto wait = pause / 2 + jitter / 2;
        if (Clock::now() + wait >= until) {
            failed();
            return unavailable(reason);
        }
        std::this_thread::sleep_for(wait);
        pause *= 2;
    }
}

void KmsChannel::failed()
{
    if (++m_failures < m_times.failuresBeforeRest)
        return;
    m_restUntil = (Clock::now() + m_times.rest).time_since_epoch().count();
}

} // namespace sb::kms
