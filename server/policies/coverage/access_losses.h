// Who loses a role when objects are removed, and what else depends on them. This only compares two
// states. Who holds what in each of them is the database's answer.
#pragma once

#include "server/platform/common/caller.h"
#include "server/policies/coverage/rule_set.h"
#include "shared/api/access_loss.h"

#include <map>
#include <vector>

namespace sb::domain {

/// A grant to a user or to a group.
struct NamedHolding
{
    /// An address, or the name of the group.
    QString holder = {};
    bool isGroup = false;
    QString role = {};
    Scope scope = {};
    bool isByHand = false;
    /// The user's groups that have this role in this scope.
    QStringList viaGroups = {};
    std::optional<core::Timestamp> endsAt = {};
};

/// A GitOps mapping that names a project or an environment.
struct OwnedMapping
{
    QString application = {};
    Scope selector = {};
};

struct AccessSnapshot : RuleSet
{
    std::vector<NamedHolding> holdings = {};
    std::vector<OwnedMapping> mappings = {};
    QList<QUuid> watchedEnvironments = {};
    /// By the name of the role.
    std::map<QString, QStringList> permissions = {};
};

/// Names holders and scopes only to a caller who may list users or read the audit trail.
[[nodiscard]] std::vector<api::AccessLoss>
lossesBetween(const AccessSnapshot &before, const AccessSnapshot &after, const Caller &caller);

} // namespace sb::domain
