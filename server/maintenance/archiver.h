// Moves old requests, jobs and audit events into a file.
//
// The file is complete and verified before the first row is deleted, and a row is deleted only if
// the file has it as it is. So every step can be interrupted, and the next run with the same file
// goes on.
#pragma once

#include "server/maintenance/archive_file.h"
#include "server/maintenance/archive_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

struct Archived
{
    /// Empty if nothing is old enough. There is no file then.
    std::optional<ArchiveFacts> file = {};
    /// Whether an earlier run has written the file.
    bool isResumed = false;
    domain::ArchiveCounts deleted = {};
    /// Records of the file that stay in the database, because they have changed since.
    qint64 kept = 0;
};

class Archiver
{
public:
    /// `unitOfWork` must connect as the owner of the tables.
    Archiver(const UnitOfWork &unitOfWork, QDate before)
        : m_unitOfWork(unitOfWork), m_before(before), m_rows(before)
    {}

    /// Returns InvalidValue if `path` is another file than an archive for this date, and
    /// Unavailable if it cannot be written or read. Throws StorageError.
    [[nodiscard]] core::Result<Archived> moveTo(const domain::CallContext &call,
                                                const QString &path) const;

private:
    /// Returns false if nothing is old enough.
    [[nodiscard]] core::Result<bool> write(storage::Transaction &tx, const QString &path) const;
    [[nodiscard]] core::Result<void> remove(const domain::CallContext &call,
                                            const AuditEvent &event, domain::ArchiveKind kind,
                                            const QByteArrayList &lines, Archived &archived) const;

    const UnitOfWork &m_unitOfWork;
    QDate m_before;
    storage::ArchiveRepository m_rows;
};

} // namespace sb::services
