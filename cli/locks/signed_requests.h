// Sends requests and votes, with an order and a signature where a secret is locked.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "shared/lock/new_order.h"
#include "shared/lock/plain_values.h"

namespace sb::cli {

inline constexpr QStringView noOrderToCorrectText =
    u"This secret is locked, but the request you're correcting has no order. Withdraw it and "
    u"create a new one.";

/// Returns the `--order` option, which confirms an order without a prompt.
[[nodiscard]] Option orderOption();
/// Ends the command if --order is given. Use it for a request that has no order.
void refuseOrderOption(const Invocation &given);

/// Prints which of the secrets are locked, and ends the command if an order can't be created for
/// one of them. Call this before the user types a value. `outline` has placeholders for the values,
/// and may be empty.
void announceLocks(client::RequestDraft draft, const QStringList &secrets,
                   const std::vector<client::PatchValue> &outline);
/// Ends the command if we have no lock file for the secret, but the server reports that it's locked
/// or that the agent's lock file doesn't allow the request. Without this check, the server would
/// receive the value in plaintext before refusing it.
void checkHasLock(const api::RequestPreview &preview, const client::RequestDraft &draft);

/// Sends a patch or a read. For a locked secret, signs an order and keeps it. Unencrypted values
/// are only sent after confirmPlain() has checked the secret against `intended`.
[[nodiscard]] client::ApiResult<api::AccessRequest> sendRequest(Session &session,
                                                                const client::RequestDraft &draft,
                                                                const lock::OrderOptions &options,
                                                                const lock::Secrets &intended);
/// Like sendRequest(), for an undo. `draft` provides the justification, the earliest time and the
/// request being corrected.
[[nodiscard]] client::ApiResult<api::AccessRequest>
sendUndo(Session &session, const Invocation &given, const QUuid &undoneId,
         const api::UndoPreview &accepted, client::RequestDraft draft);

/// Shows the request's order, asks for confirmation, and returns the signature for exactly what was
/// shown. Returns an empty string if the secret isn't locked.
[[nodiscard]] QString signVote(Session &session, const Invocation &given,
                               const api::AccessRequest &unverified, lock::Role role);

} // namespace sb::cli
