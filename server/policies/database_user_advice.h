// Advice for workflows that can't issue temporary database users.
#pragma once

#include "shared/api/agent_setup.h"
#include "shared/core/wording.h"

namespace sb::domain {

/// Returns advice for a workflow that doesn't allow timed access. The text ends with the command
/// that fixes the workflow.
[[nodiscard]] inline QString timedAccessAdvice(const QString &workflowName)
{
    return QStringLiteral("Requests for temporary database users are refused until the workflow %1 "
                          "allows timed access. To allow it, run: sbctl workflow update %2 "
                          "--max-access 8h")
        .arg(core::quoted(workflowName), api::settingWord(workflowName));
}

/// Returns advice for a database role that falls under the default workflow. It suggests a separate
/// rule, because allowing timed access in the default workflow would affect every secret that has
/// no rule of its own.
[[nodiscard]] inline QString protectionAdvice(const QString &secretName)
{
    return QStringLiteral(
               "Requests for temporary database users are refused until their role has a "
               "rule that allows timed access. To add one, run: sbctl protect %1 "
               "--approver EMAIL")
        .arg(api::settingWord(secretName));
}

} // namespace sb::domain
