// Old requests, jobs and audit events as JSON, and their deletion.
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
    /// A JSON object with the columns, and for a request with the rows that belong to it. It has no
    /// encrypted values, and no addresses of webhooks, which may be secrets.
    QByteArray record = {};
    /// A JSON object with the e-mail addresses or names of those whom the record names by ID.
    QByteArray names = {};
};

class ArchiveRepository
{
public:
    /// Records are old if they ended before 0:00 UTC of `before`.
    explicit ArchiveRepository(QDate before) : m_before(before) {}

    /// Returns whether the role owns the tables, which `remove` requires.
    [[nodiscard]] static bool mayDelete(Transaction &tx);
    /// Lists old records after `after`, oldest first. A request and its audit events are old only
    /// together, and only when nothing can happen to the request any more. The same goes for
    /// the members of a set. Only an empty result means that there are no more records.
    [[nodiscard]] std::vector<OldRecord> list(Transaction &tx, domain::ArchiveKind kind,
                                              const std::optional<domain::PageCursor> &after,
                                              int limit) const;
    /// Removes the lines of each set that also has members outside `lines`, and returns them.
    [[nodiscard]] static QByteArrayList takeSplitSets(Transaction &tx, QByteArrayList &lines);
    /// Deletes the old records that are equal to the member `record` of one of `lines`, which are
    /// JSON objects. Returns their number.
    int remove(Transaction &tx, domain::ArchiveKind kind, const QByteArrayList &lines) const;
    /// Counts the records of `lines` that exist, changed or not.
    [[nodiscard]] static qint64 countPresent(Transaction &tx, domain::ArchiveKind kind,
                                             const QByteArrayList &lines);
    /// Returns whether an audit event names this archive.
    [[nodiscard]] static bool isRecorded(Transaction &tx, const QString &resource);
    /// Returns the position of the last audit event before the date, for the member `last_position`
    /// of the archive's event.
    [[nodiscard]] domain::EventPosition lastPosition(Transaction &tx) const;

private:
    void nameDate(Transaction &tx) const;

    QDate m_before;
};

} // namespace sb::storage
