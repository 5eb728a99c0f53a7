// What this machine knows about the lock on a secret or request, independently of what the server
// claims.
#pragma once

#include "console/style/colours.h"
#include "console/widgets/fact_list.h"
#include "shared/client/api_error.h"
#include "shared/lock/distrust.h"

namespace sb::console {

using FoundLock = core::Result<std::optional<lock::LockedSecret>>;

/// Both functions look up the lock in this machine's lock files. If they fail, no value may be sent
/// or shown.
[[nodiscard]] FoundLock ownLockOf(const api::AccessRequest &wanted);
[[nodiscard]] FoundLock ownLockAt(const api::Location &secret);
/// Fails if the secret is locked. `what` names the action that isn't possible in that case, and
/// starts the error message.
[[nodiscard]] core::Result<void> checkNotLocked(const api::Location &secret, const QString &what);

/// Calls `rule`, a check from shared/lock/distrust.h. It receives this machine's lock files, the
/// order that this machine saved for the request, and the request as the server reported it.
template <typename T>
[[nodiscard]] core::Result<T>
withOwnFiles(core::Result<T> (*rule)(const lock::OwnLocks &, const std::optional<lock::KeptOrder> &,
                                     const api::AccessRequest &),
             const api::AccessRequest &unverified)
{
    const auto locks = lock::readOwnLocks();
    if (!locks)
        return core::failure(locks);
    const auto kept = lock::findKeptOrder(unverified.id);
    if (!kept)
        return core::failure(kept);
    return rule(*locks, *kept, unverified);
}

struct CheckedExecution
{
    QString text = {};
    /// Good only if the agent's receipt confirms the change, and Bad if the receipt is missing.
    Tone tone = Tone::Info;
};

/// Verifies the server's claim that a change to a locked secret was executed. Returns std::nullopt
/// if there is no such claim.
[[nodiscard]] std::optional<CheckedExecution> checkExecution(const api::AccessRequest &unverified);
/// True if `checkExecution` couldn't confirm the change, in which case nothing about it may be
/// shown in green.
[[nodiscard]] bool lacksReceipt(const api::AccessRequest &unverified);
/// Returns true if this machine has saved any orders. The result is cached, so it's cheap enough
/// for each row of a long list, but may notice the first order up to a second late.
[[nodiscard]] bool hasKeptOrders();

/// Returns the “Protection” entry for a secret's details. Its value is empty unless the server or a
/// lock file says that the secret is locked.
[[nodiscard]] Fact lockFact(const api::Location &secret, bool isLockedOnServer);

/// Converts a local error into the result for a call that was never sent.
[[nodiscard]] std::unexpected<client::ApiError> notSent(const core::Error &why);

} // namespace sb::console
