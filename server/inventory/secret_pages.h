// The page of one secret, for callers whose secret.list covers it. Others get NotFound.
#pragma once

#include "server/inventory/secret_page_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

/// A secret whose place has its project and environment, so that scopes can be matched against it.
struct PlacedSecret : storage::SecretRow
{
    /// Of its environment.
    std::int64_t maxAgeSeconds = 0;
    /// Its path below the target of its environment. Empty without one.
    QString nameInEnvironment = {};
};

[[nodiscard]] core::Result<PlacedSecret>
findListableSecret(storage::Transaction &tx, const domain::Caller &caller, const QUuid &id);

class SecretPages
{
public:
    explicit SecretPages(const UnitOfWork &unitOfWork) : m_unitOfWork(unitOfWork) {}

    [[nodiscard]] core::Result<api::SecretDetails> get(const domain::CallContext &call,
                                                       const QUuid &id) const;
    /// Also asks an agent for the keys, within the limits of `askForKeys`.
    [[nodiscard]] core::Result<api::SecretDetails> refresh(const domain::CallContext &call,
                                                           const QUuid &id) const;

    /// These three return MissingPermission unless project.edit covers the secret.
    [[nodiscard]] core::Result<api::SecretDetails>
    setDue(const domain::CallContext &call, const QUuid &id, const api::SecretDueEdit &due) const;
    [[nodiscard]] core::Result<api::SecretDetails>
    setWatch(const domain::CallContext &call, const QUuid &id, bool watchesOutsideChanges) const;
    /// Says that a change outside was in order. Returns PreconditionFailed unless the secret is
    /// marked for the one that was noticed at this time.
    [[nodiscard]] core::Result<api::SecretDetails>
    acknowledge(const domain::CallContext &call, const QUuid &id, core::Timestamp noticedAt) const;

private:
    template <typename Change>
    [[nodiscard]] core::Result<api::SecretDetails> edit(const domain::CallContext &call,
                                                        const QUuid &id, AuditEvent event,
                                                        const Change &change) const;

    const UnitOfWork &m_unitOfWork;
};

} // namespace sb::services
