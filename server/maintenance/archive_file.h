// The file of an archive: one JSON object in each line. The first line has the date. The last one
// has the SHA-256 of all lines before it, so that damage shows without the database.
#pragma once

#include "server/maintenance/archive.h"
#include "shared/core/result.h"

#include <functional>

#include <QByteArrayList>
#include <QCryptographicHash>
#include <QDate>
#include <QFile>

namespace sb::services {

/// Writes to `path`.partial, which gets its name only when it is complete and on the disk. All
/// errors are Unavailable, with the system's reason.
class ArchiveWriter
{
public:
    explicit ArchiveWriter(QString path);
    ArchiveWriter(const ArchiveWriter &) = delete;
    ArchiveWriter &operator=(const ArchiveWriter &) = delete;
    /// Removes an unfinished file.
    ~ArchiveWriter();

    /// Creates the file with mode 0600, in place of one that an interrupted run has left.
    [[nodiscard]] core::Result<void> begin(QDate before);
    /// `record` and `names` are JSON objects without line breaks.
    [[nodiscard]] core::Result<void> add(domain::ArchiveKind kind, const QByteArray &record,
                                         const QByteArray &names);
    /// Never replaces a file.
    [[nodiscard]] core::Result<void> finish();

private:
    [[nodiscard]] core::Result<void> write(const QByteArray &line);
    [[nodiscard]] core::Failure fault() const;

    QString m_path;
    QFile m_file;
    QCryptographicHash m_sum{QCryptographicHash::Sha256};
};

struct ArchiveFacts
{
    QDate before = {};
    domain::ArchiveCounts counts = {};
    /// Of the whole file, as sha256sum prints it.
    QString sha256 = {};
};

class ArchiveReader
{
public:
    using Visit =
        std::function<core::Result<void>(domain::ArchiveKind, const QByteArrayList &lines)>;

    explicit ArchiveReader(const QString &path) : m_file(path) {}

    /// Makes sure that the file is on the disk, and reads all of it from there. Returns
    /// InvalidValue if it is no complete archive, and Unavailable if it cannot be read.
    [[nodiscard]] core::Result<ArchiveFacts> verify();
    /// Calls `visit` with up to `most` lines of one kind at a time. Requires verify().
    [[nodiscard]] core::Result<void> read(qsizetype most, const Visit &visit);

private:
    [[nodiscard]] core::Result<void> open();
    [[nodiscard]] core::Failure fault(const QString &reason) const;

    QFile m_file;
};

} // namespace sb::services
