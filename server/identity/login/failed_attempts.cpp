#include "server/identity/login/failed_attempts.h"

#include "server/platform/common/address_block.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::Result;
using storage::Transaction;

namespace {

const QString anonymous = u"anonymous"_s;
/// Number of attempts that this row represents in addition to its own.
const QString earlierAttempts = u"attempts_before"_s;

} // namespace

void FailedAttempts::record(const domain::CallContext &call, const QString &subject,
                            AuditEvent event) const
{
    event.status = AuditStatus::Denied;
    event.actor = anonymous;
    event.metadata.insert(u"address"_s, call.peerAddress);
    const storage::FailedAttempt attempt{.subject = m_key.ofFailedAttempt(subject),
                                         .address = addressBlock(call.peerAddress),
                                         .action = event.action,
                                         .resource = event.resource};
    // The result can be ignored, because the counter update never returns an error.
    (void)m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto unreported = storage::failed_attempts::count(tx, attempt);
        if (!unreported)
            return MaybeAudited<bool>{.whyNone = AuditExemption::LoginCounters};
        AuditEvent countedEvent = event;
        if (*unreported > 0)
            countedEvent.metadata.insert(earlierAttempts, *unreported);
        return MaybeAudited<bool>{.value = true, .events = {std::move(countedEvent)}};
    });
}

std::vector<AuditEvent> unreportedEvents(const storage::FinishedAttempts &finished)
{
    std::vector<AuditEvent> events;
    events.reserve(finished.unreported.size());
    for (const auto &[like, count] : finished.unreported)
        events.push_back({.action = like.action,
                          .resource = like.resource,
                          .metadata = {{u"address"_s, like.address}, {earlierAttempts, count}},
                          .status = AuditStatus::Denied,
                          .actor = anonymous});
    return events;
}

} // namespace sb::services
