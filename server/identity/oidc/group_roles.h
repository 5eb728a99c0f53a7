// Grants that follow from the groups of the identity provider. Grants by administrators are never
// changed here.
#pragma once

#include "server/identity/oidc/group_role_repository.h"
#include "server/identity/roles/last_admin.h"
#include "server/platform/transactions/audit_log.h"

#include <optional>
#include <vector>

namespace sb::services {

/// Who has told the groups: the person's login, or the identity provider over SCIM.
enum class GroupSource { Login, Scim };

/// Deletes a grant. If a group gives the same, its grant takes that place at once, with an event.
/// Returns false if the grant did not exist.
[[nodiscard]] bool removeDirectGrant(storage::Transaction &tx, const api::UserRole &grant,
                                     std::vector<AuditEvent> &events);

[[nodiscard]] AuditEvent membershipEvent(const QUuid &userId, const QString &group,
                                         bool isSuspended);

class GroupRoles
{
public:
    /// Returns whether groups give any roles. Without that, nothing here has an effect.
    [[nodiscard]] bool areUsed(storage::Transaction &tx) const
    {
        return storage::group_roles::isUsed(tx);
    }

    /// Stores the groups that a login has told.
    void remember(storage::Transaction &tx, const QString &issuer, const QUuid &userId,
                  const QStringList &groups) const
    {
        storage::group_roles::setGroups(tx, issuer, userId, groups);
    }

    /// The roles of a group of SCIM stay with it when it gets another name. `before` is empty for a
    /// new group.
    void follow(storage::Transaction &tx, const domain::ScimGroup &group,
                const QString &before) const;

    /// Adds and removes grants, of one user or of all, until they match the stored groups. Keeps a
    /// grant without which no administrator would be left. `lastAdmin` was created before any row
    /// was locked.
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
