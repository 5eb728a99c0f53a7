// Manages the accounts of people who come from an identity provider, through a login or SCIM.
// Accounts are identified only by the provider's own IDs, not by email address, because an address
// can be reassigned to someone else.
#pragma once

#include "server/identity/oidc/id_token_rules.h"
#include "server/identity/oidc/oidc_rules.h"
#include "server/identity/scim/scim_user_repository.h"
#include "server/identity/users/account_switch.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/transactions/audit_log.h"

#include <optional>
#include <vector>

namespace sb::services {

struct AccountRules
{
    /// The first login of a person creates the account.
    bool createsUsers = true;
    /// Whether a login is linked to an existing account with the same email address, provided that
    /// the provider has verified the address.
    bool linksVerifiedEmail = false;
    /// Normalized email addresses of the emergency accounts. The provider has no control over them.
    QStringList emergencyUsers = {};
    RequestEnder endRequests = {};
};

struct FoundAccount
{
    /// Set if the person cannot log in. No other member is valid then.
    std::optional<domain::LoginFault> fault = {};
    QUuid userId = {};
    /// The account has the person's email address, but will only be linked once they enter its
    /// password.
    bool needsPassword = false;
    /// A second account of the same person, which has just been closed. Its groups now belong to
    /// `userId`.
    std::optional<QUuid> closed = {};
    std::vector<AuditEvent> events = {};
};

/// Why an identity may be linked to an existing account.
enum class LinkReason { OwnersPassword, VerifiedEmail, Scim, Administrator };

/// Returns whether SCIM blocks the user from logging in. Always false if no SCIM token exists,
/// because then only administrators decide who may log in.
[[nodiscard]] bool isShutOut(storage::Transaction &tx,
                             const std::optional<storage::ProvisionedUser> &user);

class ExternalAccounts
{
public:
    explicit ExternalAccounts(AccountRules rules)
        : m_rules(std::move(rules)), m_switch(m_rules.endRequests)
    {}

    /// Returns whether `find` needs a LastAdmin.
    [[nodiscard]] bool followScim(storage::Transaction &tx) const
    {
        return storage::scim_users::isUsed(tx);
    }

    /// Finds, creates or links the account of a person who is logging in, and updates its name and
    /// email address. The caller must write the events in the same transaction, and roll it back if
    /// `fault` is set.
    [[nodiscard]] FoundAccount find(storage::Transaction &tx, const domain::ExternalPerson &person,
                                    const std::optional<LastAdmin> &lastAdmin) const;
    /// Finds or creates the account for a person that SCIM is provisioning for the first time.
    /// Returns Conflict if another account has the email address, or if the account already belongs
    /// to a SCIM user.
    [[nodiscard]] core::Result<FoundAccount> provision(storage::Transaction &tx,
                                                       const domain::ExternalPerson &person) const;
    /// Updates the account's name and email address to match the person's. Keeps the old address if
    /// another user has the new one. Emergency accounts are never changed.
    [[nodiscard]] std::vector<AuditEvent> follow(storage::Transaction &tx, const api::User &user,
                                                 const domain::ExternalPerson &person,
                                                 const QString &cause) const;

    [[nodiscard]] bool isForEmergencies(const api::User &user) const
    {
        return m_rules.emergencyUsers.contains(user.email);
    }

    /// Revokes every credential of the account that someone else might know: the password and its
    /// second factor, sessions and API tokens. Records what was revoked in `metadata`.
    void endAccess(storage::Transaction &tx, const QUuid &userId, QJsonObject &metadata) const;

    /// Links an identity to an account. Returns nullopt if either is already linked.
    ///
    /// If the owner has proven the account's password, this only removes an initial password that
    /// they never replaced, along with its sessions. In all other cases, it revokes all of the
    /// account's other credentials, including the password's second factor, because someone else
    /// may know them.
    [[nodiscard]] std::optional<AuditEvent> link(storage::Transaction &tx, const QUuid &userId,
                                                 const QString &issuer, const QString &subject,
                                                 LinkReason reason) const;

private:
    [[nodiscard]] FoundAccount known(storage::Transaction &tx, const QUuid &userId,
                                     const domain::ExternalPerson &person) const;
    [[nodiscard]] FoundAccount created(storage::Transaction &tx,
                                       const domain::ExternalPerson &person) const;
    [[nodiscard]] FoundAccount sameAddress(storage::Transaction &tx,
                                           const storage::UserWithPassword &user,
                                           const domain::ExternalPerson &person) const;
    [[nodiscard]] FoundAccount firstLogin(storage::Transaction &tx, const QUuid &userId,
                                          const domain::ExternalPerson &person) const;
    void mergeAccounts(storage::Transaction &tx, storage::ProvisionedUser provisioned,
                       FoundAccount &found, const LastAdmin &lastAdmin) const;
    [[nodiscard]] bool isLeaverWithAddress(storage::Transaction &tx, const api::User &holder,
                                           const domain::ExternalPerson &person) const;
    [[nodiscard]] bool isSomebodyElse(storage::Transaction &tx, const QUuid &userId,
                                      const domain::ExternalPerson &person) const;
    [[nodiscard]] AuditEvent freeAddress(storage::Transaction &tx, const api::User &leaver) const;

    AccountRules m_rules;
    AccountSwitch m_switch;
};

} // namespace sb::services
