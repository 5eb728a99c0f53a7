// What Azure Key Vault and Google Secret Manager have in common. A secret is one value, which may
// be a JSON object. No write can be bound to a version, so the agent notices a lost race, but
// cannot prevent it.
#pragma once

#include "agent/providers/provider.h"
#include "shared/crypto/random_source.h"

namespace sb::agent {

/// Returns a version as reads and patches see it. It has the only key `value`, unless it is a JSON
/// object and the target means its members.
[[nodiscard]] StoredSecret cloudSecretOf(const Target &target, const core::SecretBytes &bytes,
                                         const QString &version);
/// `place` is as in StoredSecret.
[[nodiscard]] StoredSecret missingInCloud(const Target &target, const QString &place);
/// For a secret whose newest version is disabled, as after a leak. Only a patch of the whole
/// content, a delete and a restore can do without that version. `cloud` is `Azure` or `Google`.
[[nodiscard]] core::Result<StoredSecret>
disabledInCloud(const Target &target, const QString &version, const QString &cloud);

/// A derived class also implements `settle`. That must not trust `now` alone, because other
/// versions may have come before and after the job's.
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
    /// Sends at most once. Without an answer, it looks for the write until that cannot arrive any
    /// more. Only then does it return Unavailable.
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

    /// The next three get a valid target.
    [[nodiscard]] virtual core::Result<StoredSecret> readNewest(const Target &target,
                                                                const std::stop_token &stop) = 0;
    [[nodiscard]] virtual core::Result<StoredSecret> readVersion(const Target &target,
                                                                 const EarlierVersion &version,
                                                                 const std::stop_token &stop) = 0;
    /// Reads again, and returns Conflict unless the secret still has the version of `before`. Then
    /// adds a version by CloudChannel::change(), and finds out which one it has replaced. Once the
    /// store has confirmed the write, it must succeed.
    [[nodiscard]] virtual WriteStep<Settled> addVersion(const Target &target,
                                                        const StoredSecret &before,
                                                        const core::SecretBytes &bytes,
                                                        const std::stop_token &stop) = 0;

    [[nodiscard]] core::Result<void> check(const Target &target) const;

private:
    [[nodiscard]] core::Result<core::SecretBytes> bytesOf(const StoredSecret &before,
                                                          const core::SecretBytes &content) const;
    /// Returns nullopt if the write has not shown up in time.
    [[nodiscard]] std::optional<Settled> awaitLostWrite(const Target &target,
                                                        const QString &version,
                                                        const core::SecretBytes &bytes,
                                                        const std::stop_token &stop);

    const QString m_type;
    crypto::RandomSource &m_random;
};

} // namespace sb::agent
