// Accounts of people whom an identity provider names, at a login or over SCIM. Only the provider's
// own IDs find an account. An e-mail address does not, because it can be given to somebody else.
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
    /// An account with the same e-mail address is linked if the provider has verified the address.
    bool linksVerifiedEmail = false;
    /// Normalised addresses of accounts for emergencies. The provider has no power over them.
    QStringList emergencyUsers = {};
    RequestEnder endRequests = {};
};

struct FoundAccount
{
    /// Set if the person cannot log in. No other member is valid then.
    std::optional<domain::LoginFault> fault = {};
    QUuid userId = {};
    /// The account has the person's e-mail address, but it is linked only after a proof of its
    /// password.
    bool needsPassword = false;
    /// Another account of the person, which is closed now. Its groups belong to `userId`.
    std::optional<QUuid> closed = {};
    std::vector<AuditEvent> events = {};
};

/// Why an identity may be linked to an existing account.
enum class LinkReason { OwnersPassword, VerifiedEmail, Scim, Administrator };

/// Returns whether SCIM keeps the user out. Without a SCIM token, only administrators decide.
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

    /// Finds, creates or links the account of a person who logs in, and updates its name and
    /// address. The caller writes the events in the same transaction, and rolls it back after a
    /// fault.
    [[nodiscard]] FoundAccount find(storage::Transaction &tx, const domain::ExternalPerson &person,
                                    const std::optional<LastAdmin> &lastAdmin) const;
    /// Finds or creates the account of a person whom SCIM names for the first time. Returns
    /// Conflict if another account has the address, or if the account already belongs to a user of
    /// SCIM.
    [[nodiscard]] core::Result<FoundAccount> provision(storage::Transaction &tx,
                                                       const domain::ExternalPerson &person) const;
    /// Gives the account the person's name and address. Keeps an address that another user has.
    /// Does not change accounts for emergencies.
    [[nodiscard]] std::vector<AuditEvent> follow(storage::Transaction &tx, const api::User &user,
                                                 const domain::ExternalPerson &person,
                                                 const QString &cause) const;

    [[nodiscard]] bool isForEmergencies(const api::User &user) const
    {
        return m_rules.emergencyUsers.contains(user.email);
    }

    /// Ends all ways into the account that somebody else may know: the password with its second
    /// factor, sessions and API tokens. Adds to `metadata` what has ended.
    void endAccess(storage::Transaction &tx, const QUuid &userId, QJsonObject &metadata) const;

    /// Links an identity to an account. Unless its owner has proven the password, this ends all
    /// other ways into the account, because somebody else may know them, and removes the second
    /// factor of the password. Otherwise it only removes a password that the owner has never
    /// replaced, with its sessions. Returns nullopt if one of both is already linked.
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
    void unite(storage::Transaction &tx, storage::ProvisionedUser provisioned, FoundAccount &found,
               const LastAdmin &lastAdmin) const;
    [[nodiscard]] bool isLeaverWithAddress(storage::Transaction &tx, const api::User &holder,
                                           const domain::ExternalPerson &person) const;
    [[nodiscard]] bool isSomebodyElse(storage::Transaction &tx, const QUuid &userId,
                                      const domain::ExternalPerson &person) const;
    [[nodiscard]] AuditEvent freeAddress(storage::Transaction &tx, const api::User &leaver) const;

    AccountRules m_rules;
    AccountSwitch m_switch;
};

} // namespace sb::services
