// Maintains the grants that are derived from the identity provider's groups. Grants made by
// administrators are never changed here.
#pragma once

#include "server/identity/oidc/group_role_repository.h"
#include "server/identity/roles/last_admin.h"
#include "server/platform/transactions/audit_log.h"

#include <optional>
#include <vector>

namespace sb::services {

/// Where the groups came from: the person's login, or the identity provider through SCIM.
enum class GroupSource { Login, Scim };

/// Deletes a grant. If the user also gets the same role and scope from a group, a group-derived
/// grant immediately takes its place, and an event is added to `events`. Returns false if the grant
/// didn't exist.
[[nodiscard]] bool removeDirectGrant(storage::Transaction &tx, const api::UserRole &grant,
                                     std::vector<AuditEvent> &events);

[[nodiscard]] AuditEvent membershipEvent(const QUuid &userId, const QString &group,
                                         bool isSuspended);

class GroupRoles
{
public:
    /// Returns whether any roles are granted through groups. If not, nothing in this class has any
    /// effect.
    [[nodiscard]] bool areUsed(storage::Transaction &tx) const
    {
        return storage::group_roles::isUsed(tx);
    }

    /// Stores the groups that were reported at a login, or nullopt if there were too many.
    void remember(storage::Transaction &tx, const QString &issuer, const QUuid &userId,
                  const std::optional<QStringList> &groups) const
    {
        storage::group_roles::setGroups(tx, issuer, userId, groups);
    }

    /// Keeps a SCIM group's roles attached to it when it is renamed. `before` is the old name, or
    /// empty for a new group.
    void follow(storage::Transaction &tx, const domain::ScimGroup &group,
                const QString &before) const;

    /// Adds and removes grants, for one user or for all, until they match the stored groups. Keeps
    /// a grant if removing it would leave no administrator. `lastAdmin` must have been created
    /// before any row was locked.
    [[nodiscard]] std::vector<AuditEvent> apply(storage::Transaction &tx,
                                                const std::optional<QUuid> &userId,
                                                const LastAdmin &lastAdmin,
                                                GroupSource source = GroupSource::Login) const;

private:
    /// Restores the lapsed grant if its user is the last administrator, and returns whether it did.
    [[nodiscard]] bool keepsLastAdmin(storage::Transaction &tx, const api::UserRole &lapsed,
                                      const LastAdmin &lastAdmin) const;
};

} // namespace sb::services
