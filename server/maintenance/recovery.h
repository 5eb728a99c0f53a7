// Makes a database safe to use after a restore, or after the loss of its key. A restored row may
// say “not yet used” although its effect has happened outside the database. So nothing that is open
// survives.
#pragma once

#include "server/maintenance/recovery_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

struct Recovered
{
    /// Absent if the restore keeps the open work.
    std::optional<storage::EndedWork> ended = {};
    std::optional<core::Timestamp> lastEventAt = {};
};

/// What goes with the key, apart from the open work.
struct KeyLosses
{
    std::vector<storage::KeyUser> secondFactors = {};
    std::vector<storage::KeyUser> argocdServers = {};
};

/// Returns why no server may use this database yet, or an empty string.
[[nodiscard]] QString unfinishedRestoreFault(const storage::Database &database);

/// Needs the owner of the tables, and a current schema.
class Recovery
{
public:
    explicit Recovery(const storage::Database &database)
        : m_database(database), m_unitOfWork(database, m_auditLog)
    {}

    /// Returns nullopt unless scripts/restore has left its mark.
    [[nodiscard]] std::optional<Recovered> finishRestore(const domain::CallContext &system) const;
    /// For a database that was put back in another way, such as a snapshot of its machine.
    [[nodiscard]] Recovered recover(const domain::CallContext &system) const;

    [[nodiscard]] KeyLosses keyLosses() const;
    /// Deletes all that needs the key. The next server starts with the key of its settings.
    [[nodiscard]] storage::EndedWork giveUpKey(const domain::CallContext &system) const;

private:
    const storage::Database &m_database;
    AuditLog m_auditLog;
    UnitOfWork m_unitOfWork;
};

} // namespace sb::services
