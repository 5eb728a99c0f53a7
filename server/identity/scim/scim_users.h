// Users that an identity provider manages over SCIM 2.0 (RFC 7644). Each has an account.
#pragma once

#include "server/identity/oidc/external_accounts.h"
#include "server/identity/oidc/group_roles.h"
#include "server/platform/transactions/unit_of_work.h"

#include <functional>

namespace sb::services {

struct ScimUserRules
{
    AccountRules accounts = {};
    /// Empty without an identity provider.
    QString issuer = {};
    /// True if the provider's SCIM externalId is also the subject of its tokens.
    bool isSubject = true;
};

/// Deactivating a user disables their account (AccountSwitch). Reactivating them only enables it if
/// SCIM was what disabled it. SCIM can't touch emergency accounts, service accounts, or accounts
/// that the provider hasn't created or identified.
class ScimUsers
{
public:
    /// `unitOfWork` must outlive this object.
    ScimUsers(const UnitOfWork &unitOfWork, ScimUserRules rules)
        : m_unitOfWork(unitOfWork), m_rules(std::move(rules)), m_accounts(m_rules.accounts),
          m_switch(m_rules.accounts.endRequests)
    {}

    // All methods that make changes return InvalidField for an invalid value, Conflict if another
    // user has the same userName, externalId or email address, and LastAdmin if nobody would be
    // left to grant roles.

    [[nodiscard]] core::Result<domain::ScimUser> create(const domain::CallContext &call,
                                                        const QJsonObject &resource) const;
    /// Applies the operations to the user. Returns NotFound for an unknown user, and Forbidden for
    /// an emergency account or an attempt to set a different person's externalId.
    [[nodiscard]] core::Result<domain::ScimUser>
    change(const domain::CallContext &call, const QUuid &id,
           const std::vector<domain::ScimOperation> &operations) const;
    /// Disables the account, but keeps it and its history. Returns the same errors as `change`.
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call, const QUuid &id) const;

    /// Returns NotFound for an unknown or deleted user.
    [[nodiscard]] core::Result<domain::ScimUser> get(const QUuid &id) const;
    /// Returns InvalidQuery for an attribute that cannot be searched.
    [[nodiscard]] core::Result<storage::ScimList<domain::ScimUser>>
    list(const std::optional<domain::ScimFilter> &filter, const storage::ScimSlice &slice) const;

private:
    using Events = std::vector<AuditEvent>;

    [[nodiscard]] domain::ExternalPerson personOf(const domain::ScimUser &user) const;
    [[nodiscard]] std::optional<QString> ownerOf(storage::Transaction &tx,
                                                 const storage::ProvisionedUser &user) const;
    [[nodiscard]] core::Result<void> checkChange(storage::Transaction &tx,
                                                 const storage::ProvisionedUser &before,
                                                 const domain::ScimUser &after) const;
    [[nodiscard]] core::Result<void> checkAddress(storage::Transaction &tx, const QUuid &accountId,
                                                  const domain::ScimUser &user) const;
    /// Saves the SCIM user and updates the account to match.
    [[nodiscard]] core::Result<Events> settle(storage::Transaction &tx,
                                              const storage::ProvisionedUser &before,
                                              const domain::ScimUser &after,
                                              const LastAdmin &lastAdmin) const;
    [[nodiscard]] Events leaveGroups(storage::Transaction &tx, const storage::ProvisionedUser &user,
                                     const LastAdmin &lastAdmin) const;

    const UnitOfWork &m_unitOfWork;
    ScimUserRules m_rules;
    ExternalAccounts m_accounts;
    AccountSwitch m_switch;
    GroupRoles m_groupRoles;
};

} // namespace sb::services
