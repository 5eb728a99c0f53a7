// HashiCorp Vault or OpenBao with KV version 2. Writes whole bundles with `cas` (check-and-set).
// For large bundles, it only sends the changes.
#pragma once

#include "agent/providers/provider.h"
#include "agent/vault/vault_channel.h"
#include "agent/vault/vault_settings.h"
#include "shared/crypto/random_source.h"
#include "shared/outbound/vault/session.h"

#include <mutex>
#include <vector>

#include <QSet>

namespace sb::agent {

/// True for a mount or base path such as `a/b`. Empty segments, `.`, `..` and characters that a
/// proxy might interpret are not allowed.
[[nodiscard]] bool isPlainPath(const QString &path);

class VaultProvider final : public Provider
{
public:
    /// `random` must outlive this object.
    VaultProvider(VaultSettings settings, crypto::RandomSource &random);

    [[nodiscard]] core::Result<StoredSecret> read(const Target &target,
                                                  const std::stop_token &stop) override;
    [[nodiscard]] core::Result<StoredSecret> readEarlier(const Target &target,
                                                         const EarlierVersion &version,
                                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteResult write(const Target &target, const StoredSecret &before,
                                    const core::SecretBytes &content,
                                    const std::stop_token &stop) override;
    /// Deletes only the version in `before`, so that a restore doesn't revive versions that someone
    /// else deleted.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const StoredSecret &before,
                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<void> restore(const Target &target, const StoredSecret &deleted,
                                          const std::stop_token &stop) override;
    /// Checks the version that follows `version`, because that is the only one that our write can
    /// have created.
    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Lists secrets with their current version and its times, and their custom metadata as labels.
    /// Skips secrets whose current version is deleted. Retries each call while Vault is
    /// unavailable, because a long listing is likely to run into an outage.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that Vault is unsealed and accepts the agent's token.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

    [[nodiscard]] QString defaultMount() const override { return m_settings.kvMount; }

    /// Only set if the agent was configured with a token. With any other method, it simply logs in
    /// again.
    [[nodiscard]] std::optional<core::Timestamp> accessEnd() const override
    {
        return m_session.lastDay();
    }

private:
    struct Place
    {
        QString mount = {};
        /// Prefix from the payload. It is part of the ref, unlike the agent's own prefix.
        QString prefix = {};
    };

    struct Entry
    {
        QString mount = {};
        /// Path below the mount, with all prefixes.
        QString name = {};
        /// Path of the secret's data for a VaultCall.
        QString path = {};
    };

    [[nodiscard]] core::Result<Place> placeOf(const QJsonObject &config) const;
    [[nodiscard]] core::Result<Entry> entryOf(const Target &target) const;
    /// Returns InvalidValue if Vault reports that the mount is not KV version 2.
    [[nodiscard]] core::Result<void> checkMount(VaultChannel &channel, const QString &mount,
                                                const std::stop_token &stop);
    /// Returns InvalidValue if a proxy would alter a character in the name on its way to Vault.
    [[nodiscard]] core::Result<void> checkPathArrives(VaultChannel &channel, const Entry &entry,
                                                      const std::stop_token &stop);
    /// See callVault().
    [[nodiscard]] core::Result<client::HttpResponse>
    call(VaultChannel &channel, const VaultCall &wanted, const std::stop_token &stop);
    /// Fetches the given version of the secret, or the latest if `version` is unset. The response
    /// has status 200 or 404.
    [[nodiscard]] core::Result<client::HttpResponse> getData(VaultChannel &channel,
                                                             const Entry &entry,
                                                             std::optional<qint64> version,
                                                             const std::stop_token &stop);
    /// Writes only the changes. Returns nullopt if Vault doesn't accept PATCH from this agent.
    [[nodiscard]] std::optional<WriteResult> patch(VaultChannel &channel, const Entry &entry,
                                                   const StoredSecret &before,
                                                   const core::SecretBytes &content,
                                                   const std::stop_token &stop);
    /// Deletes or undeletes one version. `action` is `delete` or `undelete`.
    [[nodiscard]] WriteStep<void> markVersion(const Target &target, const QString &action,
                                              const QString &version, const std::stop_token &stop);
    /// Runs the calls in parallel. Each response has status 200, 403 or 404.
    [[nodiscard]] core::Result<std::vector<client::HttpResponse>>
    callAll(VaultChannel &channel, const std::vector<VaultCall> &wanted,
            const std::stop_token &stop);

    const VaultSettings m_settings;
    crypto::RandomSource &m_random;
    vault::Session m_session;
    std::mutex m_mutex;
    /// Mounts that are known to be KV version 2. Guarded by m_mutex.
    QSet<QString> m_checked;
};

} // namespace sb::agent
