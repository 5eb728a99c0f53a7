// Links between users and their identities at the company's identity provider.
#pragma once

#include "server/identity/oidc/external_accounts.h"
#include "server/identity/oidc/group_roles.h"
#include "server/identity/roles/access_results.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/user_identity.h"

namespace sb::services {

class IdentityAdmin
{
public:
    /// `unitOfWork` must outlive this object. `issuer` is empty without an identity provider.
    IdentityAdmin(const UnitOfWork &unitOfWork, QString issuer, QStringList emergencyUsers)
        : m_unitOfWork(unitOfWork), m_issuer(std::move(issuer)),
          m_accounts(AccountRules{.emergencyUsers = std::move(emergencyUsers)})
    {}

    /// Returns NotFound if the user is unknown or isn't linked.
    [[nodiscard]] core::Result<api::UserIdentity> get(const QUuid &userId) const;
    /// Returns what the user should know about roles that their logins can't provide.
    [[nodiscard]] QStringList warningsFor(const domain::Caller &user) const;
    /// Links the user to the person with this subject, who can then log in as the user. Any
    /// existing link is replaced, which ends the user's sessions. Returns NotFound for an unknown
    /// user, Conflict if the person is linked to another user, WrongState for a service or
    /// emergency account or if there is no identity provider, Forbidden for the caller's own
    /// account, and Escalation if domain::checkMayTakeOver fails.
    [[nodiscard]] core::Result<api::AccessResponse>
    link(const domain::CallContext &call, const QUuid &userId, const QString &subject) const;
    /// Removes the link and ends the user's sessions. Returns NotFound if there is no link, and
    /// Escalation in the same cases as `link`.
    [[nodiscard]] core::Result<api::AccessResponse> unlink(const domain::CallContext &call,
                                                           const QUuid &userId) const;

private:
    const UnitOfWork &m_unitOfWork;
    QString m_issuer;
    ExternalAccounts m_accounts;
    GroupRoles m_groupRoles;
};

} // namespace sb::services
