// Azure Key Vault. Its versions have random names and times in whole seconds, so the agent marks
// its own with a tag.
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
    /// Makes no call. `random` must outlive this object.
    AzureProvider(AzureSettings settings, crypto::RandomSource &random);

    [[nodiscard]] core::Result<bool> isAtVersion(const Target &target, const QString &version,
                                                 const std::stop_token &stop) override;
    [[nodiscard]] core::Result<Settled>
    settle(const Target &target, const QString &version, const StoredSecret &now,
           const std::function<Holds(const StoredSecret &)> &holds,
           const std::stop_token &stop) override;
    /// Refuses in a vault that would not keep the deleted secret.
    [[nodiscard]] WriteStep<void> remove(const Target &target, const StoredSecret &before,
                                         const std::stop_token &stop) override;
    [[nodiscard]] WriteStep<void> restore(const Target &target, const StoredSecret &deleted,
                                          const std::stop_token &stop) override;
    /// Returns tags as labels. Leaves out the keys of certificates.
    [[nodiscard]] core::Result<std::vector<ListedSecret>>
    list(const ListTarget &target, const std::stop_token &stop) override;
    /// Checks that the vault accepts the login. It needs no right for that.
    [[nodiscard]] core::Result<void> probe(const std::stop_token &stop) override;

private:
    /// Without values, and in no order.
    using Versions = std::vector<AzureVersion>;

    struct TimedVersion
    {
        qint64 created = 0;
        /// Empty if the versions do not tell which one is current.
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
    /// Also returns a version that is disabled, but without its value.
    [[nodiscard]] core::Result<AzureVersion> currentOf(const QString &name,
                                                       const std::stop_token &stop);
    /// Returns nullopt if they are too many, or if the agent may not list them.
    [[nodiscard]] core::Result<std::optional<Versions>>
    versionsOf(const QString &name, const std::stop_token &stop,
               std::chrono::seconds retryTimeout = maxRetry);
    /// Finds out which version `own` has replaced. `known` are those that were there before it.
    [[nodiscard]] WriteRace checkRace(const AzureVersion &own, const std::optional<Versions> &known,
                                      const std::stop_token &stop);
    /// Finds the write of a job that had no room for its tag.
    [[nodiscard]] core::Result<Settled>
    findByValues(const Target &target, const Versions &later,
                 const std::function<Holds(const StoredSecret &)> &holds,
                 const std::stop_token &stop);
    /// Returns the expiry of the version that follows `current` and has `bytes`, or 0 for none. A
    /// value that stays, or comes back, keeps its expiry.
    [[nodiscard]] core::Result<qint64> nextExpiryOf(const Target &target,
                                                    const AzureVersion &current,
                                                    const std::optional<Versions> &versions,
                                                    const core::SecretBytes &bytes,
                                                    const std::stop_token &stop);
    [[nodiscard]] core::Result<TimedVersion> currentVersionOf(const AzureVersion &listed,
                                                              const std::stop_token &stop);

    AzureVault m_vault;
    std::mutex m_mutex;
    /// The time and name of each secret's current version in the last listing, which has only the
    /// time.
    std::map<QString, TimedVersion> m_listed;
};

} // namespace sb::agent
