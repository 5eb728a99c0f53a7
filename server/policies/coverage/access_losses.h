// Works out who loses a role when objects are removed, and what else depends on those objects. This
// only compares two snapshots. The database determines who holds which roles in each one.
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
    /// The user's email address, or the group's name.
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
    /// Each role's permissions, keyed by role name.
    std::map<QString, QStringList> permissions = {};
};

/// Returns the losses between two snapshots. Holders and scopes are only named if the caller may
/// list users or read the audit trail.
[[nodiscard]] std::vector<api::AccessLoss>
lossesBetween(const AccessSnapshot &before, const AccessSnapshot &after, const Caller &caller);

} // namespace sb::domain
