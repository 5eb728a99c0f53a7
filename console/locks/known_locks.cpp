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

Result<void> checkNotLocked(const api::Location &secret, const QString &what)
{
    return lock::readOwnLocks().andThen(
        [&](const lock::OwnLocks &locks) { return lock::checkNotLocked(locks, secret, what); });
}

std::optional<CheckedExecution> checkExecution(const AccessRequest &unverified)
{
    static const QMap<lock::Execution, Tone> tones{{lock::Execution::Confirmed, Tone::Good},
                                                   {lock::Execution::Unchecked, Tone::Info},
                                                   {lock::Execution::WithoutOrder, Tone::Warning}};
    const auto check = lock::checkExecution(unverified);
    if (!check)
        return {};
    QString text = check->text;
    if (check->orderedAt)
        text += u' ' + tr("You signed this change on %1.").arg(exactText(*check->orderedAt));
    return CheckedExecution{text, tones.value(check->result, Tone::Bad)};
}

bool lacksReceipt(const AccessRequest &unverified)
{
    const auto checked = checkExecution(unverified);
    return checked && checked->tone != Tone::Good;
}

bool hasKeptOrders()
{
    static bool hasAny = false;
    static QDeadlineTimer nextCheck;
    if (!hasAny && nextCheck.hasExpired()) {
        hasAny = !lock::keptRequestIds().isEmpty();
        nextCheck.setRemainingTime(std::chrono::seconds(1));
    }
    return hasAny;
}

Fact lockFact(const api::Location &secret, bool isLockedOnServer)
{
    const auto locked = ownLockAt(secret);
    Fact fact{.name = tr("Protection")};
    if (locked && *locked)
        fact.value = tr("Locked. The agent acts on this secret only with a signed order.");
    else if (isLockedOnServer)
        fact.value =
            locked ? tr("Locked. To sign, add its lock file under “Locks…” in the menu (F10).")
                   : tr("Locked. %1").arg(locked.error().message);
    return fact;
}

std::unexpected<client::ApiError> notSent(const core::Error &why)
{
    // Always use NotInLock, because problemText() replaces the message for other codes.
    return client::apiFailure(
        {.kind = client::ApiError::Kind::Refused,
         .error = {.code = core::ErrorCode::NotInLock, .message = why.message}});
}

} // namespace sb::console
