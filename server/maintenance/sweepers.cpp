#include "server/maintenance/sweepers.h"

#include "server/identity/login/failed_attempts.h"
#include "server/maintenance/housekeeping_repository.h"

namespace sb::sweepers {

using namespace Qt::StringLiterals;
using services::MaybeAudited;

namespace {

constexpr int rowsAtOnce = 1000;

/// Failed attempts are audited at most once a minute, and each event includes the count of earlier
/// attempts. Once the attempts stop, no later event reports the last minute's count, so we write it
/// here.
Swept auditRemainingAttempts(const services::UnitOfWork &unitOfWork)
{
    const auto minutes = unitOfWork.write(
        systemCall(), [&](storage::Transaction &tx) -> core::Result<MaybeAudited<int>> {
            const auto finished = storage::failed_attempts::takeFinished(tx, rowsAtOnce);
            return MaybeAudited<int>{.value = finished.minutes,
                                     .events = services::unreportedEvents(finished),
                                     .whyNone = services::AuditExemption::LoginCounters};
        });
    return {.changed = minutes.value_or(0), .more = minutes.value_or(0) == rowsAtOnce};
}

Swept forgetOld(const services::UnitOfWork &unitOfWork)
{
    const auto forgotten = unitOfWork.write(
        systemCall(),
        [&](storage::Transaction &tx) -> core::Result<MaybeAudited<storage::Forgotten>> {
            MaybeAudited<storage::Forgotten> outcome{
                .value = storage::housekeeping::forgetOld(tx, rowsAtOnce)};
            // Counters and stored responses are exempt from the audit trail.
            if (outcome.value.sessions > 0 || outcome.value.issuedDeks > 0)
                outcome.events.push_back(
                    {.action = u"housekeeping.sweep"_s,
                     .resource = u"database:self"_s,
                     .metadata = {{u"sessions"_s, outcome.value.sessions},
                                  {u"issued_deks"_s, outcome.value.issuedDeks}}});
            return outcome;
        });
    const storage::Forgotten counts = forgotten.value_or(storage::Forgotten{});
    const bool more = counts.sessions == rowsAtOnce || counts.idempotencyKeys == rowsAtOnce ||
                      counts.loginCounters == rowsAtOnce || counts.callRates == rowsAtOnce ||
                      counts.issuedDeks == rowsAtOnce || counts.notifications == rowsAtOnce;
    return {.changed = counts.total(), .more = more};
}

} // namespace

void addHousekeeping(Sweepers &sweepers, const services::UnitOfWork &unitOfWork)
{
    sweepers.add(u"housekeeping"_s, std::chrono::minutes(10), [&unitOfWork] {
        const Swept attempts = auditRemainingAttempts(unitOfWork);
        const Swept others = forgetOld(unitOfWork);
        return Swept{.changed = attempts.changed + others.changed,
                     .more = attempts.more || others.more};
    });
}

void addRewindWatch(Sweepers &sweepers, services::RewindWatch &watch)
{
    sweepers.addShared(u"rewind-watch"_s, services::RewindWatch::refreshInterval,
                       [&watch] { return Swept{.changed = watch.refresh() ? 1 : 0}; });
}

} // namespace sb::sweepers
