// One mount of the database secrets engine in Vault or OpenBao. Its roles are the secrets. Only
// `createUser` calls `creds/`.
#pragma once

#include "agent/providers/database_user_source.h"
#include "agent/vault/vault_channel.h"

namespace sb::agent {

class VaultDatabase final : public Provider, public DatabaseUserSource
{
public:
    explicit VaultDatabase(VaultSettings settings);

    /// For inspections. Reports whether the role exists, and its keys with empty values.
    [[nodiscard]] core::Result<StoredSecret> read(const Target &target,
                                                  const std::stop_token &stop) override;
    /// Always fails.
    [[nodiscard]] WriteResult write(const Target &target, const StoredSecret &before,
                                    const core::SecretBytes &content,
                                    const std::stop_token &stop) override;
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks the agent's token and the type of the mount.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

    [[nodiscard]] std::optional<core::Timestamp> accessEnd() const override
    {
        return m_session.lastDay();
    }

    [[nodiscard]] DatabaseUserSource *databaseUsers() override { return this; }

    [[nodiscard]] core::Result<CreatedDatabaseUser>
    createUser(const Target &target, const QString &name, BootClock::time_point end,
               const std::stop_token &stop) override;
    [[nodiscard]] core::Result<bool> hasLease(const QString &leaseId, const QString &issuer,
                                              const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<void> revokeLease(const QString &leaseId,
                                              const std::stop_token &stop) override;

private:
    /// A token for one database user. Vault revokes a lease when the token that created it expires,
    /// so each user gets its own.
    struct UserToken
    {
        core::SecretBytes token = {};
        BootClock::time_point endsAt = {};
    };

    /// Calls Vault with the agent's own token.
    [[nodiscard]] core::Result<client::HttpResponse>
    call(VaultChannel &channel, const VaultCall &wanted, const std::stop_token &stop);
    /// Checks that the mount belongs to the database engine, and returns its accessor.
    [[nodiscard]] core::Result<QString> checkMount(VaultChannel &channel,
                                                   const std::stop_token &stop);
    [[nodiscard]] core::Result<void> checkLeaseId(const QString &leaseId) const;
    [[nodiscard]] core::Result<QStringList> roles(const std::stop_token &stop);
    [[nodiscard]] core::Result<UserToken> createToken(VaultChannel &channel, const QString &name,
                                                      BootClock::time_point end,
                                                      const std::stop_token &stop);
    [[nodiscard]] core::Result<CreatedDatabaseUser>
    fetchCredentials(VaultChannel &channel, const Target &target, const UserToken &own,
                     const std::stop_token &stop) const;

    const VaultSettings m_settings;
    vault::Session m_session;
};

} // namespace sb::agent
