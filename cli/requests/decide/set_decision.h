// Approves, rejects or withdraws a set with one confirmation.
#pragma once

#include "cli/core/command_table.h"
#include "cli/core/session.h"
#include "shared/api/access_request.h"

#include <optional>

namespace sb::cli {

enum class SetStep { Approve, Emergency, Reject, Withdraw };

[[nodiscard]] Option wholeSetOption();

struct SetDecision
{
    SetStep step = SetStep::Approve;
    /// The comment or the reason.
    QString text = {};
    /// If the user named several members, only they are decided.
    QList<QUuid> only = {};
};

/// Applies the decision to the set that `named` belongs to, and returns the exit code. Returns
/// std::nullopt without changing anything if the command should continue with just `named`. That
/// happens if `named` isn't in a set, if a script named only this member, or if the user isn't
/// allowed to take the step, which we leave to the server to explain.
[[nodiscard]] std::optional<int> decideSet(Session &session, const Invocation &given,
                                           const api::AccessRequest &named,
                                           const SetDecision &decision);

} // namespace sb::cli
