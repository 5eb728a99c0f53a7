// Code shared by Azure Key Vault, Google Secret Manager and AWS Parameter Store. A secret is a
// single value, which may be a JSON object. These stores have no conditional writes, so the agent
// can detect a lost race but not prevent it.
#pragma once

#include "agent/providers/provider.h"
#include "shared/crypto/random_source.h"

namespace sb::agent {

/// Returns a version as reads and patches see it: with the single key `value`, unless the content
/// is a JSON object and the target addresses its members.
[[nodiscard]] StoredSecret cloudSecretOf(const Target &target, const core::SecretBytes &bytes,
                                         const QString &version);
/// Returns the StoredSecret for a secret that doesn't exist. See StoredSecret::place for `place`.
[[nodiscard]] StoredSecret missingInCloud(const Target &target, const QString &place);
/// Returns the read result for a secret whose newest version is disabled, for example after a leak.
/// Fails unless the job is a patch of the whole content, a delete or a restore, which don't need
/// that version. `cloud` is `Azure` or `Google`.
[[nodiscard]] core::Result<StoredSecret>
disabledInCloud(const Target &target, const QString &version, const QString &cloud);

/// Returns the result of a write that started from version `read` and created version `number`, for
/// stores that number their versions.
[[nodiscard]] Settled numberedWriteOf(const QString &read, qint64 number);
/// Checks that `version.next` was really created by the patch being undone, because a recreated
/// secret starts at version 1 again. Fails unless its creation time, `created`, matches the time of
/// the patch, and returns a remark if that is uncertain. `tenant` is the cloud's term for an
/// account.
[[nodiscard]] core::Result<QString> checkUndoneVersion(const EarlierVersion &version,
                                                       core::Timestamp created,
                                                       const QString &cloud, const QString &tenant);

/// Subclasses must also implement `settle`. Checking the current secret (`now`) isn't enough there,
/// because other versions may have been written before and after the job's.
class CloudProvider : public Provider
{
public:
    [[nodiscard]] core::Result<StoredSecret> read(const Target &target,
                                                  const std::stop_token &stop) final;
    [[nodiscard]] core::Result<StoredSecret> readEarlier(const Target &target,
                                                         const EarlierVersion &version,
                                                         const std::stop_token &stop) final;
    [[nodiscard]] std::optional<Outline> outlineOf(const Target &target, const StoredSecret &before,
                                                   const core::SecretBytes &content) const final;
    /// Sends the write at most once. If the response is lost, polls for the write until it can no
    /// longer arrive, and only then returns Unavailable.
    [[nodiscard]] WriteResult write(const Target &target, const StoredSecret &before,
                                    const core::SecretBytes &content,
                                    const std::stop_token &stop) final;

    [[nodiscard]] bool bindsWrites() const final { return false; }

protected:
    /// `random` must outlive this object.
    CloudProvider(QString type, crypto::RandomSource &random)
        : m_type(std::move(type)), m_random(random)
    {}

    [[nodiscard]] crypto::RandomSource &random() const { return m_random; }

    /// The next three methods are only called with a validated target.
    [[nodiscard]] virtual core::Result<StoredSecret> readNewest(const Target &target,
                                                                const std::stop_token &stop) = 0;
    [[nodiscard]] virtual core::Result<StoredSecret> readVersion(const Target &target,
                                                                 const EarlierVersion &version,
                                                                 const std::stop_token &stop) = 0;
    /// Reads the secret again, and returns Conflict unless it is still at the version of `before`.
    /// Then adds a version with CloudChannel::change(), and finds out which version it replaced.
    /// Must not fail once the store has confirmed the write.
    [[nodiscard]] virtual WriteStep<Settled> addVersion(const Target &target,
                                                        const StoredSecret &before,
                                                        const core::SecretBytes &bytes,
                                                        const std::stop_token &stop) = 0;

    [[nodiscard]] core::Result<void> check(const Target &target) const;

private:
    [[nodiscard]] core::Result<core::SecretBytes> bytesOf(const StoredSecret &before,
                                                          const core::SecretBytes &content) const;
    /// Polls for a write whose response was lost. Returns nullopt if it doesn't show up in time.
    [[nodiscard]] std::optional<Settled> awaitLostWrite(const Target &target,
                                                        const QString &version,
                                                        const core::SecretBytes &bytes,
                                                        const std::stop_token &stop);

    const QString m_type;
    crypto::RandomSource &m_random;
};

} // namespace sb::agent
