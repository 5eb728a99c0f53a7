// Groups that an identity provider manages over SCIM 2.0 (RFC 7644). They give roles to their
// members only through group roles that an administrator has created (GroupRoles).
#pragma once

#include "server/identity/oidc/group_roles.h"
#include "server/identity/scim/scim_user_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class ScimGroups
{
public:
    /// `unitOfWork` must outlive this object.
    explicit ScimGroups(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    // All of the methods below that make changes return InvalidField for an invalid value or an
    // unknown member, and Conflict if another group has the same name or externalId.

    struct WithMembers
    {
        domain::ScimGroup group = {};
        /// IDs of SCIM users.
        QStringList members = {};
    };

    [[nodiscard]] core::Result<WithMembers> create(const domain::CallContext &call,
                                                   const QJsonObject &resource) const;
    /// Applies the operations to the group. Returns NotFound for an unknown group.
    [[nodiscard]] core::Result<void>
    change(const domain::CallContext &call, const QUuid &id,
           const std::vector<domain::ScimOperation> &operations) const;
    /// Like `change`, but returns the updated group.
    [[nodiscard]] core::Result<WithMembers>
    replace(const domain::CallContext &call, const QUuid &id,
            const std::vector<domain::ScimOperation> &operations) const;
    /// Deletes the group, so its members lose its roles. Returns NotFound for an unknown group.
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call, const QUuid &id) const;

    /// Returns NotFound for an unknown group.
    [[nodiscard]] core::Result<WithMembers> get(const QUuid &id) const;
    /// Returns InvalidQuery for an attribute that cannot be searched.
    [[nodiscard]] core::Result<storage::ScimList<domain::ScimGroup>>
    list(const std::optional<domain::ScimFilter> &filter, const storage::ScimSlice &slice) const;

private:
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    changeIn(storage::Transaction &tx, const domain::CallContext &call, const QUuid &id,
             const std::vector<domain::ScimOperation> &operations) const;
    [[nodiscard]] WithMembers groupIn(storage::Transaction &tx, const QUuid &id) const;
    [[nodiscard]] core::Result<std::vector<AuditEvent>>
    settle(storage::Transaction &tx, const domain::ScimGroup &before,
           const domain::ScimGroupChange &change, const LastAdmin &lastAdmin) const;

    const UnitOfWork &m_unitOfWork;
    GroupRoles m_groupRoles;
};

} // namespace sb::services
