#include "server/requests/expiry.h"

#include <algorithm>

namespace sb::domain {

namespace {

qint64 bounded(qint64 seconds)
{
    return std::clamp(seconds, qint64{0}, maxTtlSeconds);
}

} // namespace

qint64 pendingTtlSeconds(const Snapshot &snapshot, RequestType type)
{
    const qint64 seconds = type == RequestType::Patch ? std::min(snapshot.requestTtlSeconds,
                                                                 snapshot.wrapTtlCreatedSeconds)
                                                      : snapshot.requestTtlSeconds;
    return bounded(seconds);
}

qint64 approvedTtlSeconds(const Snapshot &snapshot)
{
    return bounded(snapshot.wrapTtlApprovedSeconds);
}

qint64 revealTtlSeconds(const Snapshot &snapshot)
{
    return bounded(snapshot.revealTtlSeconds.value_or(snapshot.wrapTtlApprovedSeconds));
}

} // namespace sb::domain
