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

/// Confirms an order in place of the question.
[[nodiscard]] Option orderOption();

/// Call it before a value is typed. Says which of the secrets are locked, and ends the command if
/// no order can be made for one. `outline` has placeholders for the values, and may be empty.
void announceLocks(client::RequestDraft draft, const QStringList &secrets,
                   const std::vector<client::PatchValue> &outline);
/// Ends the command if only the server knows that the secret is locked, or that the agent's lock
/// file does not allow the request. It would get the value in plain, and then refuse it.
void checkHasLock(const api::RequestPreview &preview, const client::RequestDraft &draft);

/// Sends a patch or a read. For a locked secret, signs an order and keeps it. A plain value is sent
/// only after confirmPlain() with `intended`.
[[nodiscard]] client::ApiResult<api::AccessRequest> sendRequest(Session &session,
                                                                const client::RequestDraft &draft,
                                                                const lock::OrderOptions &options,
                                                                const lock::Secrets &intended);
/// The same for an undo. `draft` has the justification, the time and the corrected request.
[[nodiscard]] client::ApiResult<api::AccessRequest>
sendUndo(Session &session, const Invocation &given, const QUuid &undoneId,
         const api::UndoPreview &accepted, client::RequestDraft draft);

/// Shows the order of the request, asks, and returns the signature of what it has shown. Returns
/// nothing for a secret that is not locked.
[[nodiscard]] QString signVote(Session &session, const Invocation &given,
                               const api::AccessRequest &unverified, lock::Role role);

} // namespace sb::cli
