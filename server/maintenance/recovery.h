// Makes a database safe to use after a restore, or after its key was lost. A restored row may look
// unused even though it has already taken effect outside the database, so we close everything that
// is still open.
#pragma once

#include "server/maintenance/lost_revocation_repository.h"
#include "server/maintenance/recovery_repository.h"
#include "server/maintenance/rewind_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

struct Recovered
{
    /// Absent if the restore keeps the open work.
    std::optional<storage::EndedWork> ended = {};
    std::optional<core::Timestamp> lastEventAt = {};
    std::vector<storage::LostRevocation> revokedAgain = {};
};

/// What is lost along with the key, in addition to the open work.
struct KeyLosses
{
    std::vector<storage::KeyUser> secondFactors = {};
    std::vector<storage::KeyUser> argocdServers = {};
};

/// Returns why no server may use this database yet, or an empty string.
[[nodiscard]] QString unfinishedRestoreFault(const storage::Database &database);

/// Requires a current schema. `finishRestore` and `giveUpKey` need a connection as the table owner.
class Recovery
{
public:
    explicit Recovery(const storage::Database &database)
        : m_database(database), m_unitOfWork(database, m_auditLog)
    {}

    /// Completes a restore. Returns std::nullopt unless scripts/restore has marked the database.
    [[nodiscard]] std::optional<Recovered> finishRestore(const domain::CallContext &system) const;
    /// Closes all open work in a database that was restored some other way, such as from a snapshot
    /// of its machine.
    [[nodiscard]] Recovered recover(const domain::CallContext &system) const;
    /// Like `recover`, but only if rewinds::hasLostEvent() still holds once no other server is
    /// recovering. Returns whether it did.
    [[nodiscard]] bool recoverIfLost(const domain::CallContext &system,
                                     const storage::SeenEvent &read,
                                     const std::optional<QUuid> &written) const;
    /// Closes the approved changes that nothing would stop from overwriting a newer value, in case
    /// they have already run (invariant S19). Returns nullopt if the rewind marker is in place.
    [[nodiscard]] std::optional<storage::EndedWork>
    endUnprotectedChanges(const domain::CallContext &system) const;

    [[nodiscard]] KeyLosses keyLosses() const;
    /// Deletes everything that depends on the lost key. The next server to start uses its
    /// configured key.
    [[nodiscard]] storage::EndedWork giveUpKey(const domain::CallContext &system) const;

private:
    const storage::Database &m_database;
    AuditLog m_auditLog;
    UnitOfWork m_unitOfWork;
};

} // namespace sb::services
