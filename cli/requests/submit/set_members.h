// Corrections and undos of requests that belong to a set.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"

namespace sb::cli {

/// Returns the request itself. But a set keeps the ID of its first request, so if that request has
/// been corrected, returns the one that has taken its place.
[[nodiscard]] api::AccessRequest memberToCorrect(Session &session, api::AccessRequest request);

/// Returns the options with the key `value` in place of the name that a member's secret has in its
/// folder, because that's the name it was submitted with.
[[nodiscard]] Invocation withOwnNameAsValueKey(Session &session, Invocation given,
                                               const api::AccessRequest &member);

/// Warns if a correction gives one member a reason that others lack. At a terminal, also asks.
void confirmReasonOfMember(Session &session, const Invocation &given,
                           const api::AccessRequest &member, const QString &reason);

/// Ends the command if a correction adds keys to a member's whole value. Such a key probably means
/// another secret in the folder, so this lists the request for each one.
void stopAtKeysOfFolder(Session &session, const client::RequestDraft &draft,
                        const QStringList &keys);

/// Warns if only one member of a set is about to be undone. At a terminal, also asks.
/// For an undo that has failed, names the change to undo instead.
void confirmUndoOfMember(Session &session, const Invocation &given, const QUuid &id);

/// Requests a new set that undoes the written members of the set that `id` belongs to. `draft` has
/// the reason and the time. Returns the exit code.
[[nodiscard]] int undoSet(Session &session, const Invocation &given, const QUuid &id,
                          const client::RequestDraft &draft);

} // namespace sb::cli
