// What `sbctl` asks before votes. Several requests get one confirmation, and a vote each.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <functional>

namespace sb::cli {

[[nodiscard]] Option withoutQuestionOption();

/// Whether sbctl may ask before a vote: at a terminal, and without --yes.
[[nodiscard]] bool mayAskBeforeVote(const Invocation &given);

/// Prints the warnings before an approval. At a terminal, also shows a colleague's comment. It then
/// asks if there is a warning that isn't about the queue, and ends the command unless the answer is
/// yes.
void confirmDespiteWarnings(const Invocation &given, const api::AccessRequest &request);

/// Sends one approval with the warnings that the user has seen.
using SendApproval =
    std::function<client::ApiResult<api::AccessRequest>(const std::optional<QStringList> &)>;

/// Approves the request that the user was shown. If it has a new warning or comment by now, shows
/// that and asks again. Returns nullopt if the user declines.
[[nodiscard]] std::optional<client::ApiResult<api::AccessRequest>>
approveAsShown(Session &session, const Invocation &given, const api::AccessRequest &shown,
               const SendApproval &send);

/// Returns the command with a repeatable argument, and with the options and the help for that.
[[nodiscard]] Command forSeveralRequests(Command command);

[[nodiscard]] bool namesSeveralRequests(const Invocation &given);

/// `text` is the comment or the reason. Returns the exit code.
[[nodiscard]] int decideSeveral(Session &session, const Invocation &given, api::Decision decision,
                                const QString &text);

} // namespace sb::cli
