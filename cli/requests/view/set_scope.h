// Helpers for commands that act on a single request. They find the right member of a set, and point
// out the members that the command didn't cover.
#pragma once

#include "cli/requests/view/set_view.h"

#include <functional>

namespace sb::cli {

/// Returns `id`, unless it's the ID of a set whose first request has been corrected. In that case,
/// returns the correction's ID.
[[nodiscard]] QUuid currentMemberId(const Session &session, const QUuid &id);
/// Like currentMemberId(), but prefers a member that still needs approval.
[[nodiscard]] QUuid unapprovedMemberId(const Session &session, const QUuid &id);

/// If `text` is the ID of a set whose first request the caller can't see, returns a member that
/// they can see. People with only an emergency role lose sight of a request once it's corrected.
[[nodiscard]] std::optional<api::AccessRequest> visibleMemberOfSet(Session &session,
                                                                   const QString &text);

/// If the request is in a set, notes on standard error that the command only covered this member.
void noteSingleMember(const api::AccessRequest &request);
/// Fetches the request first. Prints nothing if that fails.
void noteSingleMember(const Session &session, const QUuid &id);

/// Prints `heading` on standard error, followed by the other members that match `isLeft`. Prints
/// nothing if there are none.
void noteOtherMembers(const Session &session, const api::AccessRequest &request,
                      const QString &heading,
                      const std::function<bool(const api::AccessRequest &)> &isLeft);

} // namespace sb::cli
