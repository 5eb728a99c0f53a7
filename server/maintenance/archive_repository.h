// Exports old requests, jobs and audit events as JSON, and deletes them.
#pragma once

#include "server/audit/event_position.h"
#include "server/maintenance/archive.h"
#include "server/platform/common/page.h"
#include "server/platform/database/transaction.h"

#include <optional>
#include <vector>

#include <QByteArrayList>
#include <QDate>

namespace sb::storage {

struct OldRecord
{
    domain::PageCursor position = {};
    /// A JSON object with the row's columns and, for a request, its related rows. It excludes
    /// encrypted values and webhook URLs, which may be secrets.
    QByteArray record = {};
    /// A JSON object that maps the IDs in the record to email addresses or names.
    QByteArray names = {};
};

class ArchiveRepository
{
public:
    /// Records are old if they ended before 0:00 UTC of `before`.
    explicit ArchiveRepository(QDate before) : m_before(before) {}

    /// Returns whether the role owns the tables, which `remove` requires.
    [[nodiscard]] static bool mayDelete(Transaction &tx);
    /// Lists old records after `after`, oldest first. A request and its audit events are archived
    /// together, so they only count as old once all of them are old and nothing more can happen to
    /// the request. The same goes for the members of a set. A short page doesn't mean the end: only
    /// an empty result does.
    [[nodiscard]] std::vector<OldRecord> list(Transaction &tx, domain::ArchiveKind kind,
                                              const std::optional<domain::PageCursor> &after,
                                              int limit) const;
    /// Removes from `lines` the requests whose set also has members outside `lines`, and returns
    /// them.
    [[nodiscard]] static QByteArrayList takeSplitSets(Transaction &tx, QByteArrayList &lines);
    /// Deletes each old record that is identical to the `record` member of one of `lines`, which
    /// are JSON objects. Returns the number of deleted records.
    int remove(Transaction &tx, domain::ArchiveKind kind, const QByteArrayList &lines) const;
    /// Counts the records in `lines` that still exist in the database, whether or not they have
    /// changed.
    [[nodiscard]] static qint64 countPresent(Transaction &tx, domain::ArchiveKind kind,
                                             const QByteArrayList &lines);
    /// Returns whether an audit event names this archive.
    [[nodiscard]] static bool isRecorded(Transaction &tx, const QString &resource);
    /// Returns the position of the last audit event before the cutoff date. It's recorded as
    /// `last_position` in the archive's own audit event.
    [[nodiscard]] domain::EventPosition lastPosition(Transaction &tx) const;

private:
    void setArchiveDate(Transaction &tx) const;

    QDate m_before;
};

} // namespace sb::storage
