// What this machine knows about a secret or a request, whatever the server says.
#pragma once

#include "console/style/colours.h"
#include "console/widgets/fact_list.h"
#include "shared/client/api_error.h"
#include "shared/lock/own_locks.h"

namespace sb::console {

using FoundLock = core::Result<std::optional<lock::LockedSecret>>;

/// After an error of these two, no value may be sent or shown.
[[nodiscard]] FoundLock ownLockOf(const api::AccessRequest &wanted);
[[nodiscard]] FoundLock ownLockAt(const api::Location &secret);
/// True if some store has a locked secret of this name, or may have.
[[nodiscard]] bool isNameLocked(const QString &path);
/// For an open secret with such a name.
[[nodiscard]] QString namesakeWarning();
/// Fails for a locked secret. `what` begins a sentence, and names what is not possible then.
[[nodiscard]] core::Result<void> checkNotLocked(const api::Location &secret, const QString &what);

/// Returns the kept order, or else that of the request if a lock file vouches for it. Returns
/// nullopt for a secret that is not locked.
[[nodiscard]] core::Result<std::optional<lock::Order>>
trustedOrderOf(const api::AccessRequest &request);
/// Returns the request to correct or to repeat. What it asks for comes from trustedOrderOf().
[[nodiscard]] core::Result<api::AccessRequest> asOrdered(const api::AccessRequest &request);

struct CheckedExecution
{
    QString text = {};
    /// Good only with the agent's receipt, and Bad if that is missing.
    Tone tone = Tone::Info;
};

/// Returns nullopt unless the server says that a change of a locked secret is executed.
[[nodiscard]] std::optional<CheckedExecution> checkExecution(const api::AccessRequest &request);
/// True if that check has not confirmed the change, so that nothing about it may be green.
[[nodiscard]] bool lacksReceipt(const api::AccessRequest &request);
/// Cheap enough for each row of a long list. It may notice the first order a second late.
[[nodiscard]] bool hasKeptOrders();

/// Has no value for a secret that neither the server nor a lock file calls locked.
[[nodiscard]] Fact lockFact(const api::Location &secret, bool isLockedOnServer);

/// For the callback of a call that this machine has not sent.
[[nodiscard]] tl::unexpected<client::ApiError> notSent(const core::Error &why);

} // namespace sb::console
