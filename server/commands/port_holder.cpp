#include "server/commands/port_holder.h"

#include <array>
#include <unistd.h>

#include <QDir>
#include <QFile>
#include <QSet>

namespace sb::app {

using namespace Qt::StringLiterals;

namespace {

/// Returns the sockets that listen on the port, in the format of the links in /proc/PID/fd:
/// `socket:[123]`.
QSet<QByteArray> listenersOn(quint16 port)
{
    // Columns: sl, local address and port, remote address and port, state, queues, timer,
    // retransmits, uid, timeout, inode.
    constexpr qsizetype localAddress = 1;
    constexpr qsizetype state = 3;
    constexpr qsizetype inode = 9;
    const QByteArray end = ':' + QByteArray::number(port, 16).rightJustified(4, '0').toUpper();
    QSet<QByteArray> sockets;
    for (const QString &table : {u"/proc/net/tcp"_s, u"/proc/net/tcp6"_s}) {
        QFile file(table);
        if (!file.open(QIODevice::ReadOnly))
            continue;
        for (const QByteArray &line : file.readAll().split('\n')) {
            const QList<QByteArray> fields = line.simplified().split(' ');
            if (fields.size() > inode && fields[localAddress].endsWith(end) &&
                fields[state] == "0A")
                sockets.insert("socket:[" + fields[inode] + ']');
        }
    }
    return sockets;
}

bool ownsAnySocket(const QString &process, const QSet<QByteArray> &sockets)
{
    const QDir open(u"/proc/%1/fd"_s.arg(process));
    for (const QString &name : open.entryList(QDir::System | QDir::Files | QDir::NoDotAndDotDot)) {
        std::array<char, 64> target = {};
        const ssize_t size = ::readlink(QFile::encodeName(open.filePath(name)).constData(),
                                        target.data(), target.size());
        if (size > 0 && sockets.contains(QByteArray(target.data(), size)))
            return true;
    }
    return false;
}

} // namespace

std::optional<PortHolder> holderOf(quint16 port)
{
    const QSet<QByteArray> sockets = listenersOn(port);
    if (sockets.isEmpty())
        return std::nullopt;
    for (const QString &process : QDir(u"/proc"_s).entryList(QDir::Dirs | QDir::NoDotAndDotDot)) {
        bool isProcess = false;
        const qint64 pid = process.toLongLong(&isProcess);
        if (!isProcess || !ownsAnySocket(process, sockets))
            continue;
        QFile name(u"/proc/%1/comm"_s.arg(process));
        const bool isRead = name.open(QIODevice::ReadOnly);
        return PortHolder{.pid = pid,
                          .program = isRead ? QString::fromUtf8(name.readAll().trimmed())
                                            : u"a program"_s};
    }
    return std::nullopt;
}

} // namespace sb::app
