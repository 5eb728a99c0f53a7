#include "server/requests/sets/set_membership.h"

#include "server/requests/sets/set_repository.h"
#include "server/requests/sets/set_rules.h"
#include "shared/api/later_text.h"
#include "shared/core/clock.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

Result<void> inheritSet(Transaction &tx, const AccessRequest &corrected, AccessRequest &correction)
{
    if (!corrected.setId)
        return {};
    if (corrected.isPatch() && !corrected.isPending())
        return failure(ErrorCode::NotPending,
                       u"This request is part of a set that has been approved, so it can no longer "
                       u"be corrected. Withdraw the set and submit a new one."_s);
    if (auto fits = domain::checkCanBeInSet(correction); !fits)
        return fits;
    // Lock the set explicitly, because locking a read doesn't lock its set.
    if (!corrected.isPatch())
        storage::sets::lock(tx, *corrected.setId);
    if (storage::sets::findMemberFor(tx, *corrected.setId, correction.secretId.value()) !=
        corrected.id)
        return failure(ErrorCode::InvalidValue,
                       u"This request is part of a set, so its correction must be for the same "
                       u"secret."_s,
                       u"/target_secret_ref"_s);
    correction.setId = corrected.setId;
    correction.setSize = corrected.setSize;
    const core::Timestamp now = core::SystemClock().now();
    // Clients resend the set's scheduled time. Once it has passed, there is nothing to wait for.
    if (correction.notBefore == corrected.notBefore && !api::waitsUntil(corrected, now))
        correction.notBefore.reset();
    return domain::checkMatchesMember(correction, corrected, now);
}

} // namespace sb::services
