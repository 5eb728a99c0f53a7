// An archive file has one JSON object per line. The first line contains the date. The last contains
// the SHA-256 of all preceding lines, so that corruption can be detected without the database.
#pragma once

#include "server/maintenance/archive.h"
#include "shared/core/result.h"

#include <functional>

#include <QByteArrayList>
#include <QCryptographicHash>
#include <QDate>
#include <QFile>

namespace sb::services {

/// Writes to `path`.partial, and only renames it to `path` once it's complete and flushed to disk.
/// All errors are Unavailable, with the system's error message.
class ArchiveWriter
{
public:
    explicit ArchiveWriter(QString path);
    ArchiveWriter(const ArchiveWriter &) = delete;
    ArchiveWriter &operator=(const ArchiveWriter &) = delete;
    /// Removes an unfinished file.
    ~ArchiveWriter();

    /// Creates the file with mode 0600, replacing any partial file left by an interrupted run.
    [[nodiscard]] core::Result<void> begin(QDate before);
    /// `record` and `names` are JSON objects without line breaks.
    [[nodiscard]] core::Result<void> add(domain::ArchiveKind kind, const QByteArray &record,
                                         const QByteArray &names);
    /// Writes the last line, syncs the file and renames it. Never overwrites an existing file.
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
    /// Checksum of the whole file, as sha256sum prints it.
    QString sha256 = {};
};

class ArchiveReader
{
public:
    using Visit =
        std::function<core::Result<void>(domain::ArchiveKind, const QByteArrayList &lines)>;

    explicit ArchiveReader(const QString &path) : m_file(path) {}

    /// Syncs the file to disk, then reads all of it back from there. Returns InvalidValue if it
    /// isn't a complete archive, and Unavailable if it can't be read.
    [[nodiscard]] core::Result<ArchiveFacts> verify();
    /// Calls `visit` with up to `most` lines of one kind at a time. Call verify() first.
    [[nodiscard]] core::Result<void> read(qsizetype most, const Visit &visit);

private:
    [[nodiscard]] core::Result<void> open();
    [[nodiscard]] core::Failure fault(const QString &reason) const;

    QFile m_file;
};

} // namespace sb::services
