// Policies, targets and grants that apply to more requests once a request without a mount gets its
// store's default mount.
#pragma once

#include "server/platform/common/caller.h"

#include <QString>
#include <QStringList>

namespace sb::domain {

struct ReachGain
{
    /// `policy`, `target` or `grant`.
    QString kind = {};
    /// The name of the policy, the target's environment or the granted role.
    QString name = {};
    /// Has `project` with the project's name instead of `project_id`.
    Scope scope = {};
    /// The grant's holders, as email addresses or `group NAME`.
    QStringList holders = {};
    /// The default mounts that extend its reach.
    QStringList mounts = {};
};

/// Returns a sentence that names the rule and describes what it newly applies to.
[[nodiscard]] QString reachGainSentence(const ReachGain &gain);

} // namespace sb::domain
