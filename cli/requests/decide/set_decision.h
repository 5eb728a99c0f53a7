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

/// Takes the step for the set that `named` belongs to, and returns the exit code. Returns nullopt
/// without changing anything if the command should continue with `named` alone: it isn't in a set,
/// a script has only named this member, or the caller can't take the step and the server should say
/// why.
[[nodiscard]] std::optional<int> decideSet(Session &session, const Invocation &given,
                                           const api::AccessRequest &named,
                                           const SetDecision &decision);

} // namespace sb::cli
