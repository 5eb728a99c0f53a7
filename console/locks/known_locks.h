// What this machine knows about a secret or a request, whatever the server says.
#pragma once

#include "console/style/colours.h"
#include "console/widgets/fact_list.h"
#include "shared/client/api_error.h"
#include "shared/lock/distrust.h"

namespace sb::console {

using FoundLock = core::Result<std::optional<lock::LockedSecret>>;

/// After an error of these two, no value may be sent or shown.
[[nodiscard]] FoundLock ownLockOf(const api::AccessRequest &wanted);
[[nodiscard]] FoundLock ownLockAt(const api::Location &secret);
/// Fails for a locked secret. `what` begins a sentence, and names what is not possible then.
[[nodiscard]] core::Result<void> checkNotLocked(const api::Location &secret, const QString &what);

/// Applies a rule of shared/lock/distrust.h to this machine's files and to what the server says.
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
    /// Good only with the agent's receipt, and Bad if that is missing.
    Tone tone = Tone::Info;
};

/// Returns nullopt unless the server says that a change of a locked secret is executed.
[[nodiscard]] std::optional<CheckedExecution> checkExecution(const api::AccessRequest &unverified);
/// True if that check has not confirmed the change, so that nothing about it may be green.
[[nodiscard]] bool lacksReceipt(const api::AccessRequest &unverified);
/// Cheap enough for each row of a long list. It may notice the first order a second late.
[[nodiscard]] bool hasKeptOrders();

/// Has no value for a secret that neither the server nor a lock file calls locked.
[[nodiscard]] Fact lockFact(const api::Location &secret, bool isLockedOnServer);

/// For the callback of a call that this machine has not sent.
[[nodiscard]] tl::unexpected<client::ApiError> notSent(const core::Error &why);

} // namespace sb::console
