// The identity that an agent makes with an enrollment token, and renews. Each step is on disk
// before the server learns of it, so that the agent can continue after a crash at any point.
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

    /// False for a file of “sbctl agent create”. Its operator rotates the secret.
    [[nodiscard]] bool isRenewable() const { return m_madeAt.isValid(); }

    /// True if the agent must renew the secret, because it is older than 30 days.
    [[nodiscard]] bool isDue() const;

    /// True if the server may have accepted the next secret already.
    [[nodiscard]] bool hasNext() const { return !m_next.isEmpty(); }

    /// Returns the next secret. Makes and stores it first if there is none.
    [[nodiscard]] core::Result<core::SecretBytes> prepareNext(crypto::RandomSource &random);
    /// The server has accepted the next secret.
    [[nodiscard]] core::Result<void> adoptNext();

    /// Takes the other secret that the server may know: the next one, if an answer was lost, or the
    /// one before, after a restored backup. Stores nothing. Returns false if there is no other.
    [[nodiscard]] bool takeOther();
    /// The server accepts the present secret. Stores it if it came from `takeOther`.
    [[nodiscard]] core::Result<void> keep();

    /// Makes the identity with the token of `config`, and sets it there. Waits for the server.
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
