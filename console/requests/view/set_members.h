// Loads the members of a set, and lists them on a request's page.
#pragma once

#include "console/parts/card_line.h"
#include "console/requests/text/set_text.h"
#include "console/session/session.h"
#include "shared/api/decision.h"

namespace sb::console {

/// Fetches a set's members with all their details, oldest first.
void fetchSetMembers(Session &session, const QUuid &setId, client::CallSlot &slot,
                     const client::ResponseCallback<SetMembers> &done);

/// Returns the comments from a preview. It has none for reads that the user can't decide, so those
/// get each colleague's latest comment.
[[nodiscard]] Sentence commentsOnMembers(const SetMembers &members,
                                         const std::vector<api::DecisionConcern> &previewed);

/// Returns a line for each member. Each name is a link, except that of `shown`.
[[nodiscard]] std::vector<CardLine> linesOfMembers(const SetMembers &members, const QUuid &shown,
                                                   const std::function<void(const QUuid &)> &open);
/// Returns a line that counts the members that the user can't see. It is empty if there are none.
[[nodiscard]] CardLine lineOfHiddenMembers(const SetMembers &members);
/// Returns a line for the set's page that says where to comment or correct, or why there is no
/// undo.
[[nodiscard]] CardLine lineOfSetHint(const SetMembers &members);

} // namespace sb::console
