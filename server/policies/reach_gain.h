// Policies, targets and grants that reach further once a request without a mount gets the default
// mount of its store.
#pragma once

#include "server/platform/common/caller.h"

#include <QString>
#include <QStringList>

namespace sb::domain {

struct ReachGain
{
    /// `policy`, `target` or `grant`.
    QString kind = {};
    /// Of the policy, of the target's environment, or of the granted role.
    QString name = {};
    /// It has `project` with a name in place of `project_id`.
    Scope scope = {};
    /// Those who have the grant: addresses, and `group NAME`.
    QStringList holders = {};
    /// The default mounts that it gains by. Empty before the upgrade.
    QStringList mounts = {};
};

/// Returns `grant of the role “approver” to “ada@example.org” (environment “prod”)`.
[[nodiscard]] QString reachGainText(const ReachGain &gain);
/// Returns a sentence that also says what it gains.
[[nodiscard]] QString reachGainSentence(const ReachGain &gain);

} // namespace sb::domain
