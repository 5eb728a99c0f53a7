#include "console/locks/known_locks.h"

#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/lock/execution_check.h"
#include "shared/lock/kept_orders.h"
#include "shared/lock/order_request.h"

#include <QDeadlineTimer>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using core::failure;
using core::Result;

FoundLock ownLockOf(const AccessRequest &wanted)
{
    const auto locks = lock::readOwnLocks();
    if (!locks)
        return failure(locks);
    return lock::findLock(*locks, wanted);
}

FoundLock ownLockAt(const api::Location &secret)
{
    return ownLockOf(lock::requestOf({.secret = secret}));
}

bool isNameLocked(const QString &path)
{
    const auto locks = lock::readOwnLocks();
    return !locks || lock::isNameLocked(*locks, path);
}

QString namesakeWarning()
{
    return tr("Not locked: the server will see the values. This name is locked in another place, "
              "so check provider, store and mount.");
}

Result<void> checkNotLocked(const api::Location &secret, const QString &what)
{
    const auto locked = ownLockAt(secret);
    if (!locked)
        return failure(locked);
    if (*locked)
        return failure(core::ErrorCode::SignatureRequired, lock::notPossibleText.arg(what));
    return {};
}

Result<std::optional<lock::Order>> trustedOrderOf(const AccessRequest &request)
{
    const auto kept = lock::findKeptOrder(request.id);
    if (!kept)
        return failure(kept);
    if (const auto &own = *kept)
        return std::optional(own->order);
    const auto locks = lock::readOwnLocks();
    if (!locks)
        return failure(locks);
    const auto known = lock::knownOrderOf(*locks, request);
    if (!known)
        return failure(known);
    const auto &signedByOthers = *known;
    return signedByOthers ? std::optional(signedByOthers->order) : std::nullopt;
}

Result<AccessRequest> asOrdered(const AccessRequest &request)
{
    const auto trusted = trustedOrderOf(request);
    if (!trusted)
        return failure(trusted);
    const std::optional<lock::Order> &order = *trusted;
    if (!order)
        return request;
    AccessRequest ordered = lock::requestOf(*order);
    ordered.effectiveRef = order->secret.effectiveRef;
    ordered.kvMount = order->secret.kvMount;
    // No order says these.
    ordered.id = request.id;
    ordered.status = request.status;
    ordered.mayCorrect = request.mayCorrect;
    ordered.projectId = request.projectId;
    ordered.environment = request.environment;
    ordered.dueAt = request.dueAt;
    if (!order->undo.isEmpty()) {
        ordered.undoesId = request.undoesId.value_or(QUuid());
        ordered.undone = request.undone;
    }
    return ordered;
}

std::optional<CheckedExecution> checkExecution(const AccessRequest &request)
{
    static const QMap<lock::Execution, Tone> tones{{lock::Execution::Confirmed, Tone::Good},
                                                   {lock::Execution::Unchecked, Tone::Info},
                                                   {lock::Execution::WithoutOrder, Tone::Warning}};
    const auto check = lock::checkExecution(request);
    if (!check)
        return {};
    QString text = check->text;
    if (check->orderedAt)
        text += u' ' + tr("You signed this change on %1.").arg(exactText(*check->orderedAt));
    return CheckedExecution{text, tones.value(check->result, Tone::Bad)};
}

bool lacksReceipt(const AccessRequest &request)
{
    const auto checked = checkExecution(request);
    return checked && checked->tone != Tone::Good;
}

bool hasKeptOrders()
{
    static bool hasAny = false;
    static QDeadlineTimer nextLook;
    if (!hasAny && nextLook.hasExpired()) {
        hasAny = !lock::keptRequestIds().isEmpty();
        nextLook.setRemainingTime(std::chrono::seconds(1));
    }
    return hasAny;
}

Fact lockFact(const api::Location &secret, bool isLockedOnServer)
{
    const auto locked = ownLockAt(secret);
    Fact fact{.name = tr("Protection")};
    if (locked && *locked)
        fact.value = tr("Locked. The agent acts only on signed orders.");
    else if (isLockedOnServer)
        fact.value = locked ? tr("Locked. To sign, add its lock file under “Session”, “Locks…”.")
                            : tr("Locked. %1").arg(locked.error().message);
    return fact;
}

tl::unexpected<client::ApiError> notSent(const core::Error &why)
{
    // Other codes have a text of their own in problemText().
    return client::apiFailure(
        {.kind = client::ApiError::Kind::Refused,
         .error = {.code = core::ErrorCode::NotInLock, .message = why.message}});
}

} // namespace sb::console
