#include "server/requests/submit/signed_submission.h"

#include "server/agents/store_link_repository.h"
#include "server/locks/reported_locks.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"
#include "shared/lock/order_keys.h"
#include "shared/lock/order_request.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

const QString orderPointer = u"/order"_s;

/// Returns the values in the same sequence as the keys in the signed order.
Result<std::vector<SubmittedValue>> valuesOfOrder(const lock::Order &order,
                                                  std::vector<SubmittedValue> sealed)
{
    std::ranges::sort(sealed, lock::isKeyBefore, &SubmittedValue::keyName);
    const auto isValueOf = [](const SubmittedValue &value, const QString &key) {
        return value.keyName == key && value.value.size() >= lock::sealBytes;
    };
    if (!std::ranges::equal(sealed, order.set, isValueOf))
        return failure(ErrorCode::InvalidValue,
                       u"must have one sealed value for each “set” line of the order"_s,
                       u"/sealed_values"_s);
    for (const lock::GeneratedKey &each : order.generate)
        sealed.push_back(
            {.keyName = each.key,
             .generate = api::GeneratedValue{.length = each.length, .alphabet = each.alphabet},
             .pointer = orderPointer});
    for (const QString &key : order.remove)
        sealed.push_back({.keyName = key, .isRemoved = true, .pointer = orderPointer});
    return sealed;
}

/// Rejects an order that has expired or is dated in the future, because the agent would refuse it
/// or leave it waiting.
Result<void> checkOrderTime(const lock::Order &order, core::Timestamp now)
{
    constexpr std::int64_t maxSkewSeconds = 300;
    if (order.until > now && order.made <= now.plusSeconds(maxSkewSeconds))
        return {};
    return failure(ErrorCode::InvalidValue,
                   u"The order has expired or is dated in the future. Check your system clock."_s,
                   orderPointer);
}

/// Rejects an order for another store than the one that the requester chose. A client can't tell
/// which store a lock file means if the file has no name for it.
Result<void> checkOrderStore(Transaction &tx, const QUuid &agentId, const api::Location &ordered,
                             const QString &chosen)
{
    const auto served = storage::store_links::listServed(tx, agentId, ordered.providerType);
    const auto store = std::ranges::find(served, ordered.clusterName.value_or(QString()),
                                         &storage::ServedStore::reportedName);
    if (store == served.end() ||
        storage::store_links::findHolder(tx, ordered.providerType, chosen) == store->storeId)
        return {};
    return failure(ErrorCode::InvalidTarget,
                   u"Your lock file covers this path in the store %1, but you chose %2. Specify "
                   u"%1, or ask an administrator to rename the other store."_s.arg(
                       core::quoted(store->name), core::quoted(chosen)),
                   u"/cluster_name"_s);
}

} // namespace

Result<domain::AccessRequest> SignedSubmission::submit(const domain::CallContext &call,
                                                       Submission sent) const
{
    const auto order = lock::orderFrom(sent.order.toUtf8());
    if (!order)
        return failure(ErrorCode::InvalidValue, order.error().message, orderPointer);
    if (const auto inTime = checkOrderTime(*order, core::SystemClock().now()); !inTime)
        return failure(inTime);
    if (order->undo.isEmpty() == sent.undoesId.has_value())
        return failure(ErrorCode::InvalidValue,
                       u"is required for an undo and not allowed otherwise"_s, u"/undoes_id"_s);
    const auto target = m_unitOfWork.read(call, [&](Transaction &tx) {
        return checkSignature(tx, call.actor, *order, sent.signatures.front(), lock::Role::Request);
    });
    if (!target)
        return failure(target);
    if (const QString chosen = sent.clusterName.value_or(QString()); !chosen.isEmpty()) {
        const auto same = m_unitOfWork.read(call, [&](Transaction &tx) {
            return checkOrderStore(tx, target->agentId, order->secret, chosen);
        });
        if (!same)
            return failure(same);
    }
    auto values = valuesOfOrder(*order, std::move(sent.values));
    if (!values)
        return failure(values);
    Submission wanted{lock::requestOf(*order), std::move(*values), target->approvals};
    wanted.orderAgentId = target->agentId;
    wanted.signatures = sent.signatures;
    wanted.correctsId = sent.correctsId;
    wanted.undoesId = sent.undoesId;
    wanted.dueAt = sent.dueAt;
    wanted.projectId = sent.projectId;
    wanted.environment = sent.environment;
    if (const auto added = wanted.undoesId ? addUndone(call, *order, wanted) : Result<void>();
        !added)
        return failure(added);
    return m_submission.submit(call, wanted);
}

Result<void> SignedSubmission::addUndone(const domain::CallContext &call, const lock::Order &order,
                                         Submission &undo) const
{
    const auto usual = m_undo.submissionFor(call, undo.undoesId.value(), undo);
    if (!usual)
        return failure(usual);
    undo.undone = usual->undone;
    undo.targetKeys = usual->targetKeys;
    undo.projectId = usual->projectId;
    undo.environment = usual->environment;
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<void> {
        const auto request = storage::requests::find(tx, undo.undoesId.value());
        const auto undone = lock::orderFrom(request ? request->order.toUtf8() : QByteArray());
        if (undone && lock::idOf(*undone) == order.undo && undone->secret == order.secret)
            return {};
        return failure(ErrorCode::InvalidValue, u"must be the request for the order being undone"_s,
                       u"/undoes_id"_s);
    });
}

} // namespace sb::services
