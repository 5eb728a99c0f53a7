// Locally stored locks and orders, which take precedence over anything that the server says. Each
// function ends the command if a file can't be read.
#pragma once

#include "cli/core/named_objects.h"
#include "cli/core/session.h"
#include "shared/lock/kept_orders.h"
#include "shared/lock/own_locks.h"

namespace sb::cli {

template <typename T> T orRefuse(core::Result<T> result)
{
    return orStop(std::move(result), exit_codes::refused);
}

/// Wraps a local error as an API error, so that it fails a single call instead of ending the
/// command.
[[nodiscard]] std::unexpected<client::ApiError> refusedHere(const core::Error &error);

/// Returns the user's lock files. They're read only once, so that a secret that was shown as locked
/// stays locked.
[[nodiscard]] const lock::OwnLocks &ownLocks();
[[nodiscard]] std::optional<lock::LockedSecret> lockOf(const api::AccessRequest &wanted);

[[nodiscard]] std::optional<lock::KeptOrder> keptOrderOf(const QUuid &requestId);

/// Like lookUpRequest(), but checks the locally kept orders first, so that the server can't resolve
/// the short ID of one of them to a different request.
[[nodiscard]] QUuid findRequest(Session &session, const QString &text,
                                const ObjectRoutes &routes = requestRoutes);
/// Gives a fetched request the ID that we asked for, regardless of which ID the server returned.
[[nodiscard]] api::AccessRequest withId(api::AccessRequest request, const QUuid &id);
/// Fetches a request. See withId().
[[nodiscard]] client::ApiResult<api::AccessRequest> fetchRequest(const Session &session,
                                                                 const QUuid &id);
/// Like fetchRequest(), but for a teammate's change that the caller can't open, returns the parts
/// that are needed to undo it. With `orSetMember`, a set's ID can return another member if the
/// first one isn't available.
[[nodiscard]] client::ApiResult<api::AccessRequest>
fetchChange(const Session &session, const QUuid &id, bool orSetMember = false);

} // namespace sb::cli
