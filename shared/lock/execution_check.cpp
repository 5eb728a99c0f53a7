#include "shared/lock/execution_check.h"

#include "shared/lock/kept_orders.h"
#include "shared/lock/order_keys.h"
#include "shared/lock/order_request.h"
#include "shared/lock/own_locks.h"

namespace sb::lock {

using namespace Qt::StringLiterals;

namespace {

/// True if the receipt is valid and the request matches the order. A receipt only confirms the
/// order, so it must not be shown with a different change.
bool isConfirmed(api::AccessRequest request, const KeptOrder &kept)
{
    // Ignore the justification, which may have been removed from the request since.
    request.justification = requestOf(kept.order).justification;
    return checkMatchesOrder(request, kept.order) &&
           isReceipt(kept.down, QByteArray::fromBase64(request.receipt.toLatin1()));
}

} // namespace

std::optional<ExecutionCheck> checkExecution(const api::AccessRequest &unverified)
{
    using enum Execution;
    if (unverified.status != api::RequestStatus::Executed)
        return {};
    const auto kept = findKeptOrder(unverified.id);
    if (!kept)
        return ExecutionCheck{Unconfirmed, u"%1 %2"_s.arg(unconfirmedText, kept.error().message)};
    const std::optional<KeptOrder> &own = *kept;
    if (!unverified.isPatch() && (!own || own->order.isRead()))
        return {};
    if (own)
        return isConfirmed(unverified, *own)
                   ? ExecutionCheck{Confirmed, confirmedText.toString(), own->order.made}
                   : ExecutionCheck{Unconfirmed, unconfirmedText.toString()};
    if (unverified.isSigned())
        return ExecutionCheck{Unchecked, uncheckedText.toString()};
    if (const auto locks = readOwnLocks(); !locks || mayBeLocked(*locks, unverified))
        return ExecutionCheck{WithoutOrder, withoutOrderText.toString()};
    return {};
}

} // namespace sb::lock
