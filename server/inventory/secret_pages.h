// Provides a secret's details page to callers who have secret.list for that secret. Other callers
// get NotFound.
#pragma once

#include "server/inventory/secret_page_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

class PlainSettings;

/// A secret with the project and environment of its place filled in, so that scopes can be matched
/// against it.
struct PlacedSecret : storage::SecretRow
{
    /// The maximum age that its environment sets.
    std::int64_t maxAgeSeconds = 0;
    /// Its path relative to its environment's target. Empty if it has no environment.
    QString nameInEnvironment = {};
};

[[nodiscard]] core::Result<PlacedSecret>
findListableSecret(storage::Transaction &tx, const domain::Caller &caller, const QUuid &id);

/// Returns the current places of those secrets whose team the caller is on.
[[nodiscard]] QHash<QUuid, domain::ScopeTarget>
placesOfTeamSecrets(storage::Transaction &tx, const domain::Caller &caller, const QSet<QUuid> &ids);

class SecretPages
{
public:
    SecretPages(const UnitOfWork &unitOfWork, const PlainSettings &plainSettings)
        : m_unitOfWork(unitOfWork), m_plainSettings(plainSettings)
    {}

    /// Only this method returns plain values, because other responses are stored for replay.
    [[nodiscard]] core::Result<api::SecretDetails> get(const domain::CallContext &call,
                                                       const QUuid &id) const;
    /// Like get(), but also asks an agent for the keys and plain values, subject to the limits of
    /// `askForKeys`.
    [[nodiscard]] core::Result<api::SecretDetails> refresh(const domain::CallContext &call,
                                                           const QUuid &id) const;

    /// The next three methods return MissingPermission unless the caller has project.edit for the
    /// secret.
    [[nodiscard]] core::Result<api::SecretDetails>
    setDue(const domain::CallContext &call, const QUuid &id, const api::SecretDueEdit &due) const;
    [[nodiscard]] core::Result<api::SecretDetails>
    setWatch(const domain::CallContext &call, const QUuid &id, bool watchesOutsideChanges) const;
    /// Confirms that an outside change was legitimate. Returns PreconditionFailed unless the secret
    /// is marked for the change that was detected at `noticedAt`.
    [[nodiscard]] core::Result<api::SecretDetails>
    acknowledge(const domain::CallContext &call, const QUuid &id, core::Timestamp noticedAt) const;

private:
    template <typename Change>
    [[nodiscard]] core::Result<api::SecretDetails> edit(const domain::CallContext &call,
                                                        const QUuid &id, AuditEvent event,
                                                        const Change &change) const;

    const UnitOfWork &m_unitOfWork;
    const PlainSettings &m_plainSettings;
};

} // namespace sb::services
