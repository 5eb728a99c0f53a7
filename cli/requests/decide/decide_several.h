// Decides a batch of requests with one confirmation and a separate vote for each.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "cli/requests/decide/vote_questions.h"
#include "shared/api/access_request.h"

namespace sb::cli {

/// Extends `command` to accept multiple requests, and adds the related option and help text.
[[nodiscard]] Command forSeveralRequests(Command command);

[[nodiscard]] bool namesSeveralRequests(const Invocation &given);

/// Approves or rejects the batch. `text` is the comment or the reason. Returns the exit code.
[[nodiscard]] int decideSeveral(Session &session, const Invocation &given, api::Decision decision,
                                const QString &text);

} // namespace sb::cli
