#include "shared/lock/distrust.h"

#include "shared/lock/order_request.h"

#include <algorithm>

namespace sb::lock {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

/// Fails if a request without a kept order is signed or may be for a locked secret. `verb` is what
/// the user wants to do with it.
Result<void> checkNeedsNoOrder(const OwnLocks &locks, const AccessRequest &unverified,
                               const QString &verb)
{
    if (!unverified.isSigned() && !mayBeLocked(locks, unverified))
        return {};
    return failure(
        ErrorCode::SignatureRequired,
        u"This secret is locked, and this machine does not have the request's signed order. %1 it "
        u"on the machine where you created it, or create a new request."_s.arg(verb));
}

AccessRequest withFieldsOf(const Order &order, const AccessRequest &unverified)
{
    AccessRequest ordered = requestOf(order);
    ordered.effectiveRef = order.secret.effectiveRef;
    ordered.kvMount = order.secret.kvMount;
    // Orders don't contain these fields, so they remain the server's unverified claims.
    ordered.id = unverified.id;
    ordered.status = unverified.status;
    ordered.mayCorrect = unverified.mayCorrect;
    ordered.projectId = unverified.projectId;
    ordered.environment = unverified.environment;
    ordered.dueAt = unverified.dueAt;
    if (!order.undo.isEmpty()) {
        ordered.undoesId = unverified.undoesId.value_or(QUuid());
        ordered.undone = unverified.undone;
    }
    return ordered;
}

} // namespace

Result<void> checkNewId(const std::optional<KeptOrder> &kept, const std::optional<Order> &sent)
{
    if (kept && kept->order != sent)
        return failure(
            ErrorCode::Conflict,
            u"The server gave this request the same ID as an earlier one. Do not trust it."_s);
    return {};
}

Result<void> checkMayReveal(const OwnLocks &locks, const std::optional<KeptOrder> &kept,
                            const AccessRequest &unverified)
{
    if (!kept)
        return checkNeedsNoOrder(locks, unverified, u"Reveal"_s);
    if (!kept->order.isRead())
        return failure(ErrorCode::NotFound, u"This is a change request. Specify a read request."_s);
    if (kept->down.isEmpty())
        return failure(
            ErrorCode::WrapConsumed,
            u"These values have already been revealed. To see them again, create a new request."_s);
    return {};
}

Result<AccessRequest> requestAsOrdered(const OwnLocks &locks, const std::optional<KeptOrder> &kept,
                                       const AccessRequest &unverified)
{
    if (kept)
        return withFieldsOf(kept->order, unverified);
    if (unverified.mayCorrect.value_or(false)) {
        if (const auto open = checkNeedsNoOrder(locks, unverified, u"Correct"_s); !open)
            return failure(open);
    }
    const auto found = knownOrderOf(locks, unverified);
    if (!found)
        return failure(found);
    const std::optional<KnownOrder> &known = *found;
    return known ? withFieldsOf(known->order, unverified) : unverified;
}

Result<std::optional<Order>> orderToUndo(const OwnLocks &locks,
                                         const std::optional<KeptOrder> &kept,
                                         const AccessRequest &unverified)
{
    if (kept)
        return std::optional(kept->order);
    if (!unverified.isSigned()) {
        if (mayBeLocked(locks, unverified))
            return failure(ErrorCode::SignatureRequired,
                           notPossibleText.arg(u"Undoing a change without an order"_s));
        return std::optional<Order>();
    }
    // We don't verify the signature, because the requester may have since been removed from the
    // lock file. The agent only undoes changes that are in its journal.
    const auto order = orderFrom(unverified.order.toUtf8());
    if (!order)
        return failure(order);
    // Use the order's email address for the comparison, because the server shows the requester's
    // current one, which may have changed.
    AccessRequest asSigned = unverified;
    asSigned.requesterEmail = order->by;
    if (const auto same = checkMatchesOrder(asSigned, *order); !same)
        return failure(same);
    return std::optional(*order);
}

bool showsValues(const AccessRequest &unverified)
{
    if (!unverified.keyChanges || unverified.isSigned() ||
        std::ranges::all_of(unverified.keyChanges->keys, &QString::isEmpty,
                            &api::KeyChange::valueText))
        return false;
    const auto locks = readOwnLocks();
    const auto kept = findKeptOrder(unverified.id);
    return locks && kept && !*kept && !mayBeLocked(*locks, unverified);
}

} // namespace sb::lock
