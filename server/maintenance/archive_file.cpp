#include "server/maintenance/archive_file.h"

#include <cerrno>
#include <fcntl.h>
#include <optional>
#include <unistd.h>

#include <QFileInfo>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::ArchiveKind;

namespace {

/// Far longer than any request with all its parts. We need a limit, because a file that isn't an
/// archive may have no line breaks at all.
constexpr qint64 maxArchiveLineLength = 64 * 1024 * 1024;

const QByteArray archiveOpening = R"({"type":"archive","format":1,"before":")";

QByteArray firstArchiveLine(QDate before)
{
    return archiveOpening + before.toString(Qt::ISODate).toLatin1() + "\"}\n";
}

QByteArray lastArchiveLine(const QByteArray &sum)
{
    return R"({"type":"end","sha256":")" + sum.toHex() + "\"}\n";
}

QByteArray startOfLine(ArchiveKind kind)
{
    const char *type = kind == ArchiveKind::Request ? "request"
                       : kind == ArchiveKind::Job   ? "job"
                                                    : "audit_event";
    return R"({"type":")"_ba + type + R"(","record":)";
}

std::optional<ArchiveKind> kindOfLine(const QByteArray &line)
{
    for (const ArchiveKind kind : domain::archiveKinds) {
        if (line.startsWith(startOfLine(kind)))
            return kind;
    }
    return std::nullopt;
}

/// Returns an empty array at the end of the file and after an error.
QByteArray nextArchiveLine(QFile &file)
{
    // Read in pieces, because QIODevice allocates the full size limit on each call.
    constexpr qint64 piece = 16 * 1024;
    QByteArray line;
    while (!line.endsWith('\n') && line.size() < maxArchiveLineLength) {
        const QByteArray more = file.readLine(piece);
        if (more.isEmpty())
            break;
        line += more;
    }
    return line;
}

bool syncDirectoryOf(const QString &path)
{
    const int directory = ::open(QFile::encodeName(QFileInfo(path).absolutePath()).constData(),
                                 O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool isSynced = directory >= 0 && ::fsync(directory) == 0;
    if (directory >= 0)
        ::close(directory);
    return isSynced;
}

} // namespace

ArchiveWriter::ArchiveWriter(QString path) : m_path(std::move(path)), m_file(m_path + u".partial"_s)
{}

ArchiveWriter::~ArchiveWriter()
{
    // Use unlink(), because QFile::remove() would keep the file if its last bytes can't be flushed.
    if (m_file.isOpen())
        ::unlink(QFile::encodeName(m_file.fileName()).constData());
}

core::Failure ArchiveWriter::fault() const
{
    // QFile has no error message after a partial write, so use errno.
    const QString reason =
        m_file.error() == QFile::RenameError ? m_file.errorString() : qt_error_string(errno);
    return failure(ErrorCode::Unavailable,
                   u"Cannot write %1: %2. Nothing was deleted."_s.arg(m_path, reason));
}

Result<void> ArchiveWriter::begin(QDate before)
{
    ::unlink(QFile::encodeName(m_file.fileName()).constData());
    if (!m_file.open(QIODevice::WriteOnly | QIODevice::NewOnly,
                     QFile::ReadOwner | QFile::WriteOwner))
        return fault();
    return write(firstArchiveLine(before));
}

Result<void> ArchiveWriter::write(const QByteArray &line)
{
    m_sum.addData(line);
    if (m_file.write(line) != line.size())
        return fault();
    return {};
}

Result<void> ArchiveWriter::add(ArchiveKind kind, const QByteArray &record, const QByteArray &names)
{
    return write(startOfLine(kind) + record + R"(,"names":)" + names + "}\n");
}

Result<void> ArchiveWriter::finish()
{
    if (auto written = write(lastArchiveLine(m_sum.result())); !written)
        return written;
    // Renaming closes the file.
    if (!m_file.flush() || ::fsync(m_file.handle()) != 0 || !m_file.rename(m_path))
        return fault();
    return {};
}

core::Failure ArchiveReader::fault(const QString &reason) const
{
    return failure(ErrorCode::Unavailable, u"Cannot read %1: %2."_s.arg(m_file.fileName(), reason));
}

Result<void> ArchiveReader::open()
{
    if (!QFileInfo(m_file).isFile())
        return fault(u"it is not a regular file"_s);
    if (!m_file.open(QIODevice::ReadOnly))
        return fault(m_file.errorString());
    if (::fsync(m_file.handle()) != 0 || !syncDirectoryOf(m_file.fileName()))
        return fault(qt_error_string(errno));
    // Drop the cached pages, so that we verify what is actually on disk.
    (void)::posix_fadvise(m_file.handle(), 0, 0, POSIX_FADV_DONTNEED);
    return {};
}

Result<ArchiveFacts> ArchiveReader::verify()
{
    if (const auto opened = open(); !opened)
        return failure(opened);
    QByteArray line = nextArchiveLine(m_file);
    ArchiveFacts facts{.before = QDate::fromString(
                           QString::fromLatin1(line.mid(archiveOpening.size(), 10)), Qt::ISODate)};
    const bool isArchive = facts.before.isValid() && line == firstArchiveLine(facts.before);
    QCryptographicHash whole(QCryptographicHash::Sha256);
    QCryptographicHash content(QCryptographicHash::Sha256);
    while (isArchive) {
        whole.addData(line);
        content.addData(line);
        line = nextArchiveLine(m_file);
        const auto kind = kindOfLine(line);
        if (!kind)
            break;
        ++facts.counts.of(*kind);
    }
    if (m_file.error() != QFile::NoError)
        return fault(m_file.errorString());
    if (!isArchive || line != lastArchiveLine(content.result()) || !m_file.atEnd())
        return failure(ErrorCode::InvalidValue,
                       u"%1 %2. Nothing was deleted. Specify a new file."_s.arg(
                           m_file.fileName(), isArchive
                                                  ? u"is corrupted"_s
                                                  : u"already exists and is not an archive"_s));
    whole.addData(line);
    facts.sha256 = QString::fromLatin1(whole.result().toHex());
    return facts;
}

Result<void> ArchiveReader::read(qsizetype most, const Visit &visit)
{
    if (!m_file.seek(0))
        return fault(m_file.errorString());
    (void)nextArchiveLine(m_file);
    QByteArray line = nextArchiveLine(m_file);
    while (const auto kind = kindOfLine(line)) {
        QByteArrayList lines;
        for (; lines.size() < most && kindOfLine(line) == kind; line = nextArchiveLine(m_file))
            lines.append(line);
        if (auto visited = visit(*kind, lines); !visited)
            return visited;
    }
    if (m_file.error() != QFile::NoError)
        return fault(m_file.errorString());
    return {};
}

} // namespace sb::services
