// Azure Key Vault. Versions have random names and whole-second timestamps, so the agent tags the
// versions that it writes to recognize them later.
#pragma once

#include "agent/azure/azure_vault.h"
#include "agent/providers/cloud_provider.h"
#include "agent/providers/retry.h"

#include <map>
#include <mutex>

namespace sb::agent {

class AzureProvider final : public CloudProvider
{
public:
    /// Doesn't contact Azure. `random` must outlive this object.
    AzureProvider(AzureSettings settings, crypto::RandomSource &random);

    [[nodiscard]] core::Result<bool> isAtVersion(const Target &target, const QString &version,
                                                 const std::stop_token &stop) override;
    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Soft-deletes the secret. Refuses if the vault wouldn't keep it recoverable.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const StoredSecret &before,
                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<void> restore(const Target &target, const StoredSecret &deleted,
                                          const std::stop_token &stop) override;
    /// Lists secrets, with their tags as labels. Skips the private keys of certificates.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that the vault accepts the login. This needs no permissions.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    /// A secret's versions, unordered and without their values.
    using Versions = std::vector<AzureVersion>;

    struct TimedVersion
    {
        qint64 created = 0;
        /// Empty if the version list doesn't show which one is current.
        QString name = {};
    };

    [[nodiscard]] core::Result<StoredSecret> readNewest(const Target &target,
                                                        const std::stop_token &stop) override;
    [[nodiscard]] core::Result<StoredSecret> readVersion(const Target &target,
                                                         const EarlierVersion &version,
                                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<Settled> addVersion(const Target &target, const StoredSecret &before,
                                                const core::SecretBytes &bytes,
                                                const std::stop_token &stop) override;

    [[nodiscard]] core::Result<StoredSecret> readMissing(const Target &target,
                                                         const std::stop_token &stop);
    /// Returns the secret's current version. If it is disabled, it is returned without its value.
    [[nodiscard]] core::Result<AzureVersion> currentOf(const QString &name,
                                                       const std::stop_token &stop);
    /// Lists the secret's versions. Returns nullopt if there are too many, or if the agent isn't
    /// allowed to list them.
    [[nodiscard]] core::Result<std::optional<Versions>>
    versionsOf(const QString &name, const std::stop_token &stop,
               std::chrono::seconds retryTimeout = maxRetry);
    /// Finds out which version the agent's write, `own`, replaced. `known` lists the versions that
    /// existed before the write.
    [[nodiscard]] WriteRace checkRace(const AzureVersion &own, const std::optional<Versions> &known,
                                      const std::stop_token &stop);
    /// Finds a job's write by comparing values. Used if the secret had no room for the job's tag.
    [[nodiscard]] core::Result<Settled>
    findByValues(const Target &target, const Versions &later,
                 const std::function<Holds(const StoredSecret &)> &holds,
                 const std::stop_token &stop);
    /// Returns the expiry for a new version with `bytes` that follows `current`, or 0 for none. A
    /// value that is kept or restored keeps its expiry.
    [[nodiscard]] core::Result<qint64> nextExpiryOf(const Target &target,
                                                    const AzureVersion &current,
                                                    const std::optional<Versions> &versions,
                                                    const core::SecretBytes &bytes,
                                                    const std::stop_token &stop);
    [[nodiscard]] core::Result<TimedVersion> currentVersionOf(const AzureVersion &listed,
                                                              const std::stop_token &stop);

    AzureVault m_vault;
    std::mutex m_mutex;
    /// Cache of the time and name of each secret's current version, because a listing only includes
    /// the time.
    std::map<QString, TimedVersion> m_listed;
};

} // namespace sb::agent
