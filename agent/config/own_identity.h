// The identity that an agent generates when it enrolls with a token, and later renews. Each step is
// saved to disk before the server learns of it, so that the agent can resume after a crash at any
// point.
#pragma once

#include "agent/config/agent_config.h"
#include "shared/crypto/random_source.h"

#include <QByteArray>
#include <QDateTime>

namespace sb::agent {

class OwnIdentity
{
public:
    /// Returns NotFound if there is no file.
    [[nodiscard]] static core::Result<OwnIdentity> open(const QString &path);

    /// Null before the enrollment.
    [[nodiscard]] const QUuid &agentId() const { return m_agentId; }

    [[nodiscard]] const core::SecretBytes &secret() const { return m_secret; }

    /// False for a file written by “sbctl agent create”, whose secret the operator rotates.
    [[nodiscard]] bool isRenewable() const { return m_madeAt.isValid(); }

    /// True if the agent must renew the secret, because it is older than 30 days.
    [[nodiscard]] bool isDue() const;

    /// True if the server may have accepted the next secret already.
    [[nodiscard]] bool hasNext() const { return !m_next.isEmpty(); }

    /// Returns the next secret, first generating and storing one if there is none.
    [[nodiscard]] core::Result<core::SecretBytes> prepareNext(crypto::RandomSource &random);
    /// Switches to the next secret and saves the change. Call this once the server has accepted it.
    [[nodiscard]] core::Result<void> adoptNext();

    /// Switches to the other secret that the server may know: the next one if a response was lost,
    /// or the previous one if a backup was restored. Saves nothing to disk. Returns false if there
    /// is no other secret.
    [[nodiscard]] bool takeOther();
    /// Call this when the server accepts the current secret. Saves it if it came from `takeOther`.
    [[nodiscard]] core::Result<void> keep();

    /// Enrolls with the token in `config`, and stores the new identity in `config`. Blocks until
    /// the server responds.
    [[nodiscard]] static core::Result<void> enroll(AgentConfig &config,
                                                   crypto::RandomSource &random);

private:
    [[nodiscard]] core::Result<void> store() const;

    QString m_path;
    QUuid m_agentId;
    core::SecretBytes m_secret;
    core::SecretBytes m_next;
    core::SecretBytes m_before;
    bool m_isOther = false;
    QDateTime m_madeAt;
};

/// Returns the SHA-256 of an agent's secret in hexadecimal, as the server stores it.
[[nodiscard]] QByteArray hashOfSecret(const core::SecretBytes &secret);

} // namespace sb::agent
