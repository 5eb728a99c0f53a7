#include "agent/lock/journal.h"

#include "agent/providers/provider.h"
#include "shared/core/clock.h"
#include "shared/core/timestamp_text.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;

namespace {

const QString journalFormat = u"secret-broker journal 1"_s;

QString lastSystemError()
{
    return qt_error_string() + u'.';
}

bool syncFolderOf(const QString &path)
{
    const int folder = ::open(QFile::encodeName(QFileInfo(path).absolutePath()).constData(),
                              O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    const bool isSynced = folder >= 0 && ::fsync(folder) == 0;
    if (folder >= 0)
        ::close(folder);
    return isSynced;
}

bool isStillAtItsPath(const QFile &file)
{
    struct stat opened = {};
    struct stat named = {};
    return ::fstat(file.handle(), &opened) == 0 &&
           ::stat(QFile::encodeName(file.fileName()).constData(), &named) == 0 &&
           opened.st_dev == named.st_dev && opened.st_ino == named.st_ino &&
           opened.st_size == file.pos();
}

} // namespace

Result<void> Journal::check()
{
    const std::lock_guard held(m_mutex);
    if (!m_file.isOpen()) {
        const QString fault = open();
        if (!fault.isEmpty())
            m_file.close();
        return resultOf(fault);
    }
    if (m_fault.isEmpty() && !isStillAtItsPath(m_file))
        m_fault = u"It has been moved, deleted or modified. Restore it and restart the agent."_s;
    return resultOf(m_fault);
}

Result<void> Journal::resultOf(const QString &fault) const
{
    if (fault.isEmpty())
        return {};
    return placeTrouble(u"The journal %1 cannot be used. %2"_s.arg(m_file.fileName(), fault));
}

QString Journal::open()
{
    if (!m_file.open(QIODevice::ReadWrite, QFile::ReadOwner | QFile::WriteOwner))
        return m_file.errorString() + u'.';
    if (::flock(m_file.handle(), LOCK_EX | LOCK_NB) != 0)
        return errno == EWOULDBLOCK ? u"It is in use by another agent."_s : lastSystemError();
    if (QString fault = load(); !fault.isEmpty() || m_createdAt)
        return fault;
    if (!syncFolderOf(m_file.fileName()))
        return lastSystemError();
    return write(u"journal"_s, {{u"format"_s, journalFormat}});
}

QString Journal::load()
{
    m_createdAt.reset();
    m_entries.clear();
    qint64 wholeBytes = 0;
    for (int number = 1; !m_file.atEnd(); ++number) {
        const QByteArray line = m_file.readLine();
        if (m_file.error() != QFileDevice::NoError)
            return m_file.errorString() + u'.';
        // An incomplete last line means that a crash interrupted the write. It is safe to drop,
        // because the agent hadn't acted on it yet.
        const bool isTorn =
            !line.endsWith('\n') && (number > 1 || line.startsWith("{\"at\":") || line.size() < 6);
        if (isTorn)
            break;
        if (!take(QJsonDocument::fromJson(line).object()))
            return u"Line %1 is corrupted, or the file is not a journal."_s.arg(number);
        wholeBytes += line.size();
    }
    if ((wholeBytes < m_file.size() && !m_file.resize(wholeBytes)) || !m_file.seek(wholeBytes))
        return m_file.errorString() + u'.';
    return {};
}

bool Journal::take(const QJsonObject &line)
{
    const auto text = [&](const char *name) {
        return line.value(QLatin1StringView(name)).toString();
    };
    const QString type = text("type");
    const auto at = core::timestampFromText(text("at"));
    if (!at)
        return false;
    if (!m_createdAt) {
        m_createdAt = at;
        return type == "journal"_L1 && text("format") == journalFormat;
    }
    if (type == "begun"_L1) {
        const auto order = lock::orderFrom(text("order").toUtf8());
        return order &&
               m_entries
                   .emplace(lock::idOf(*order),
                            JournalEntry{.order = *order,
                                         .keys = line.value("keys"_L1).toVariant().toStringList()})
                   .second;
    }
    const auto found = m_entries.find(text("id"));
    if (found == m_entries.end())
        return false;
    JournalEntry &entry = found->second;
    if (type == "read"_L1)
        entry.firstValueAt = at;
    else if (type == "write"_L1)
        entry.write = client::EarlierWrite{.version = text("version"), .mark = text("mark")};
    else if (type == "unwritten"_L1)
        entry.write.reset();
    else if (type == "ended"_L1)
        entry.ending = Ending{.outcome = text("outcome"),
                              .text = text("text"),
                              .versionBefore = text("version_before"),
                              .versionAfter = text("version_after"),
                              .at = *at};
    else
        return false;
    return true;
}

QString Journal::write(const QString &type, QJsonObject line)
{
    line.insert(u"type"_s, type);
    line.insert(u"at"_s, QString::fromLatin1(core::toTextTn(core::SystemClock().now())));
    const QByteArray bytes = QJsonDocument(line).toJson(QJsonDocument::Compact) + '\n';
    // Report errno, because QFile gives no reason after a partial write.
    if (m_file.write(bytes) != bytes.size() || !m_file.flush() || ::fsync(m_file.handle()) != 0)
        return lastSystemError();
    return take(line) ? QString() : u"The agent wrote a line that it cannot read back."_s;
}

Result<void> Journal::append(const QString &type, const QString &orderId, QJsonObject line)
{
    if (auto working = check(); !working)
        return working;
    const std::lock_guard held(m_mutex);
    line.insert(u"id"_s, orderId);
    // After a failed write, refuse all further ones, because nothing may be appended after a
    // partial line.
    if (const QString fault = m_fault.isEmpty() ? write(type, line) : QString(); !fault.isEmpty())
        m_fault = fault + u" Fix the problem and restart the agent."_s;
    return resultOf(m_fault);
}

core::Timestamp Journal::createdAt() const
{
    const std::lock_guard held(m_mutex);
    return m_createdAt.value();
}

std::optional<JournalEntry> Journal::find(const QString &orderId) const
{
    const std::lock_guard held(m_mutex);
    const auto found = m_entries.find(orderId);
    return found == m_entries.end() ? std::nullopt : std::optional(found->second);
}

std::vector<JournalEntry> Journal::entriesOf(const api::Location &secret) const
{
    const std::lock_guard held(m_mutex);
    std::vector<JournalEntry> entries;
    for (const auto &[id, entry] : m_entries) {
        if (entry.order.secret == secret)
            entries.push_back(entry);
    }
    return entries;
}

Result<void> Journal::noteBegun(const lock::Order &order, const QStringList &keys,
                                const std::vector<lock::Signer> &signers)
{
    QJsonArray signatures;
    for (const lock::Signer &signer : signers)
        signatures.append(QJsonObject{{u"name"_s, signer.name},
                                      {u"namespace"_s, lock::nameSpaceOf(signer.role)},
                                      {u"signature"_s, signer.signature}});
    return append(u"begun"_s, lock::idOf(order),
                  {{u"order"_s, QString::fromUtf8(lock::toText(order))},
                   {u"keys"_s, QJsonArray::fromStringList(keys)},
                   {u"signatures"_s, signatures}});
}

Result<void> Journal::noteFirstValue(const QString &orderId)
{
    return append(u"read"_s, orderId);
}

Result<void> Journal::noteWrite(const QString &orderId, const client::EarlierWrite &write)
{
    return append(u"write"_s, orderId, {{u"version"_s, write.version}, {u"mark"_s, write.mark}});
}

Result<void> Journal::noteUnwritten(const QString &orderId)
{
    return append(u"unwritten"_s, orderId);
}

Result<void> Journal::noteEnded(const QString &orderId, const Ending &ending)
{
    return append(u"ended"_s, orderId,
                  {{u"outcome"_s, ending.outcome},
                   {u"text"_s, ending.text},
                   {u"version_before"_s, ending.versionBefore},
                   {u"version_after"_s, ending.versionAfter}});
}

} // namespace sb::agent
