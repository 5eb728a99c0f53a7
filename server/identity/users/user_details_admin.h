// Changes or erases users' names and email addresses. The email address is also the login name.
#pragma once

#include "server/identity/oidc/external_accounts.h"
#include "server/platform/transactions/unit_of_work.h"
#include "shared/api/name_erasure.h"
#include "shared/api/user.h"

namespace sb::services {

class UserDetailsAdmin
{
public:
    /// `unitOfWork` must outlive this object. `issuer` is empty without an identity provider.
    UserDetailsAdmin(const UnitOfWork &unitOfWork, QString issuer, AccountRules rules)
        : m_unitOfWork(unitOfWork), m_issuer(std::move(issuer)), m_accounts(std::move(rules))
    {}

    /// Changes a user's name or email address. Returns NotFound for an unknown user, InvalidValue
    /// if the name or address is invalid or neither is given, and Conflict if another user has the
    /// address. Returns WrongState if the provider would undo the change, or if the server's
    /// settings refer to the old address.
    ///
    /// Whoever has the new address at the identity provider may gain access to the account
    /// (SB_OIDC_LINK_VERIFIED_EMAIL). Changing the address can therefore fail with Escalation
    /// (domain::checkMayTakeOver) or, for the caller's own account, with FreshLoginRequired.
    [[nodiscard]] core::Result<void> change(const domain::CallContext &call, const QUuid &id,
                                            const api::UserEdit &edit) const;

    /// Replaces the name and email address of a disabled account with a placeholder. Returns
    /// NotFound for an unknown user, Escalation in the same cases as changing the address, and
    /// Conflict if another account has the placeholder. Returns WrongState if the account is
    /// enabled, active in SCIM, or an emergency account.
    [[nodiscard]] core::Result<api::NameErasure> eraseName(const domain::CallContext &call,
                                                           const QUuid &id) const;

private:
    [[nodiscard]] core::Result<void> checkErasable(storage::Transaction &tx,
                                                   const api::User &user) const;
    [[nodiscard]] core::Result<MaybeAudited<bool>> changeIn(storage::Transaction &tx,
                                                            const domain::CallContext &call,
                                                            const QUuid &id,
                                                            const api::UserEdit &edit) const;
    [[nodiscard]] core::Result<void> checkNewAddress(storage::Transaction &tx,
                                                     const domain::CallContext &call,
                                                     const domain::Caller &actor,
                                                     const api::User &before,
                                                     const QString &email) const;
    [[nodiscard]] bool followsProvider(storage::Transaction &tx, const api::User &user) const;

    const UnitOfWork &m_unitOfWork;
    QString m_issuer;
    ExternalAccounts m_accounts;
};

} // namespace sb::services
