// What this machine knows of locks and orders. It counts for more than what the server says.
// Each function ends the command if a file cannot be read.
#pragma once

#include "cli/core/session.h"
#include "shared/lock/kept_orders.h"
#include "shared/lock/own_locks.h"

namespace sb::cli {

template <typename T> T orRefuse(core::Result<T> result)
{
    return orStop(std::move(result), exit_codes::refused);
}

/// For an error of this machine that ends only one of several calls.
[[nodiscard]] tl::unexpected<client::ApiError> refusedHere(const core::Error &error);

/// Reads the files once, so that a secret that was shown as locked stays so.
[[nodiscard]] const lock::OwnLocks &ownLocks();
[[nodiscard]] std::optional<lock::LockedSecret> lockOf(const api::AccessRequest &wanted);
/// Returns a request that only names the secret.
[[nodiscard]] api::AccessRequest requestNaming(const api::Location &secret);
/// Ends the command if the secret is locked. `what` is what is not possible then.
void refuseIfLocked(const api::AccessRequest &wanted, const QString &what);

[[nodiscard]] std::optional<lock::KeptOrder> keptOrderOf(const QUuid &requestId);

/// Like lookUpRequest(), but the server cannot lead the short ID of a kept order elsewhere.
[[nodiscard]] QUuid findRequest(Session &session, const QString &text);
/// The result has `id`, whichever the server names.
[[nodiscard]] client::ApiResult<api::AccessRequest> fetchRequest(const Session &session,
                                                                 const QUuid &id);

/// For a request without a kept order: ends the command if it has an order, or is for a locked
/// secret. `verb` is what the person wants to do with it.
void refuseOrderOfOthers(const api::AccessRequest &request, const QString &verb);

/// With a kept order, the result has from the server only what no order says.
[[nodiscard]] api::AccessRequest requestToCorrect(const Session &session, const QUuid &id);

} // namespace sb::cli
