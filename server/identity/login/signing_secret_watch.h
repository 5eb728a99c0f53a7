// Detects servers that share a database but sign logins with different secrets. They reject each
// other's logins, so many calls fail behind a load balancer. Each server logs a warning.
#pragma once

#include "server/platform/sweepers/sweeper.h"
#include "server/platform/transactions/signing_secret_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::sweepers {

class SigningSecretWatch final : public Sweeper
{
public:
    SigningSecretWatch(const services::UnitOfWork &unitOfWork, storage::SigningSecrets secrets)
        : m_unitOfWork(unitOfWork), m_secrets(std::move(secrets))
    {}

    [[nodiscard]] QString name() const override { return QStringLiteral("signing-secrets"); }

    [[nodiscard]] std::chrono::milliseconds interval() const override
    {
        return std::chrono::minutes(1);
    }

    [[nodiscard]] bool isShared() const override { return true; }

    /// Throws StorageError. Reports a change when another server uses a secret that this server
    /// does not accept.
    [[nodiscard]] Swept sweep() override;

private:
    const services::UnitOfWork &m_unitOfWork;
    storage::SigningSecrets m_secrets;
    bool m_isStart = true;
};

} // namespace sb::sweepers
