// Corrections and undos of requests that belong to a set.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

namespace sb::cli {

/// Returns the request to correct, which is usually `request` itself. A set keeps the ID of its
/// first request, so if that one has been corrected, this returns its replacement. With the set's
/// ID, --secret selects the member. If the keys could also mean another member, this asks at a
/// terminal, and ends the command otherwise.
[[nodiscard]] api::AccessRequest memberToCorrect(Session &session, const Invocation &given,
                                                 api::AccessRequest request);

/// Lets the user refer to a member's value by its secret's name within the folder, since that's how
/// they submitted it. Returns the options with that name replaced by the key `value`.
[[nodiscard]] Invocation withOwnNameAsValueKey(Session &session, Invocation given,
                                               const api::AccessRequest &member);

/// Warns if a correction gives one member a different reason from the others. At a terminal, also
/// asks for confirmation.
void confirmReasonOfMember(Session &session, const Invocation &given,
                           const api::AccessRequest &member, const QString &reason);

/// Ends the command if a correction adds keys to a member that sets a whole value. The user
/// probably meant other secrets in the folder, so this lists each secret's request.
void stopAtKeysOfFolder(Session &session, const client::RequestDraft &draft,
                        const QStringList &keys);

/// Returns whether undoing `id` means undoing its whole set. If `id` is a failed undo, points to
/// the original change and returns false.
[[nodiscard]] bool isUndoneWithSet(Session &session, const QUuid &id);

/// Requests an undo of one change, whose preview the user has accepted. Returns the exit code.
[[nodiscard]] int submitAcceptedUndo(Session &session, const Invocation &given, const QUuid &undone,
                                     const api::UndoPreview &accepted, client::RequestDraft draft);
/// Requests a new set that undoes the written members of the set that `id` belongs to. `draft` has
/// the reason and the time. Returns the exit code.
[[nodiscard]] int undoSet(Session &session, const Invocation &given, const QUuid &id,
                          const client::RequestDraft &draft);

} // namespace sb::cli
