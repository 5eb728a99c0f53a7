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
    // The counter update returns no errors.
    (void)m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto untold = storage::failed_attempts::count(tx, attempt);
        if (!untold)
            return MaybeAudited<bool>{.whyNone = AuditExemption::LoginCounters};
        AuditEvent told = event;
        if (*untold > 0)
            told.metadata.insert(earlierAttempts, *untold);
        return MaybeAudited<bool>{.value = true, .events = {std::move(told)}};
    });
}

std::vector<AuditEvent> untoldEvents(const storage::FinishedAttempts &finished)
{
    std::vector<AuditEvent> events;
    events.reserve(finished.untold.size());
    for (const auto &[like, count] : finished.untold)
        events.push_back({.action = like.action,
                          .resource = like.resource,
                          .metadata = {{u"address"_s, like.address}, {earlierAttempts, count}},
                          .status = AuditStatus::Denied,
                          .actor = anonymous});
    return events;
}

} // namespace sb::services
