// Moves old requests, jobs and audit events into a file.
//
// The file is complete and verified before the first row is deleted, and a row is only deleted if
// it's identical to its copy in the file. So any step can be interrupted, and the next run with the
// same file resumes the work.
#pragma once

#include "server/maintenance/archive_file.h"
#include "server/maintenance/archive_repository.h"
#include "server/platform/transactions/unit_of_work.h"

namespace sb::services {

struct Archived
{
    /// Unset if nothing is old enough, in which case no file is written.
    std::optional<ArchiveFacts> file = {};
    /// Whether the file was written by an earlier run.
    bool isResumed = false;
    domain::ArchiveCounts deleted = {};
    /// Number of archived records that stay in the database, because they changed after the file
    /// was written.
    qint64 kept = 0;
};

class Archiver
{
public:
    /// `unitOfWork` must connect as the owner of the tables.
    Archiver(const UnitOfWork &unitOfWork, QDate before)
        : m_unitOfWork(unitOfWork), m_before(before), m_rows(before)
    {}

    /// Returns InvalidValue if `path` exists but isn't an archive for this date, and Unavailable if
    /// it can't be written or read. Throws StorageError.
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
