#include "console/app/single_instance.h"

#include <chrono>

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>
#include <QLocalSocket>
#include <QStandardPaths>
#include <QThread>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr qint64 maxMessageSize = 1024;
/// How long to wait for the other instance. On Windows, a message is lost if the sender exits
/// before a busy instance has read it.
constexpr std::chrono::seconds timeout(10);
constexpr std::chrono::seconds lockWriteTimeout(1);
constexpr int attemptMilliseconds = 300;
constexpr char received = '+';

/// Returns the socket's path. It's in a directory that only this user can write to, so no other
/// user can claim the name.
QString socketOf(const QString &settingsPath)
{
    const QByteArray which = QCryptographicHash::hash(
        QFileInfo(settingsPath).absoluteFilePath().toUtf8(), QCryptographicHash::Sha256);
    const QString name = u"sb-console-"_s + QString::fromLatin1(which.toHex().left(16));
    const QString folder = QStandardPaths::writableLocation(QStandardPaths::RuntimeLocation);
    return QDir(folder.isEmpty() ? QFileInfo(settingsPath).absolutePath() : folder).filePath(name);
}

} // namespace

QString instanceLockOf(const QString &settingsPath)
{
    return settingsPath + u".instance"_s;
}

SingleInstance::SingleInstance(const QString &settingsPath, QObject *parent)
    : QObject(parent), m_name(socketOf(settingsPath)), m_lock(instanceLockOf(settingsPath))
{
    QDir().mkpath(QFileInfo(settingsPath).absolutePath());
    // The lock never expires with age. It only becomes stale when its owner exits.
    m_lock.setStaleLockTime(0);
    m_server.setSocketOptions(QLocalServer::UserAccessOption);
    connect(&m_server, &QLocalServer::newConnection, this, &SingleInstance::take);
}

SingleInstance::~SingleInstance() = default;

SingleInstance::Role SingleInstance::begin(const QString &message)
{
    const QDeadlineTimer end(timeout);
    const QDeadlineTimer filled(lockWriteTimeout);
    do {
        if (m_lock.tryLock(0) || m_lock.error() != QLockFile::LockFailedError) {
            listen();
            return Role::First;
        }
        // This can fail if the other instance is still starting or about to exit, so keep trying.
        if (handOver(message))
            return Role::Second;
        // An instance that was killed before writing its process ID leaves a lock file that Qt
        // never considers stale. Removing it is safe, because the system refuses to remove a
        // running instance's file.
        if (filled.hasExpired() && !m_lock.getLockInfo(nullptr, nullptr, nullptr))
            m_lock.removeStaleLockFile();
        QThread::msleep(50);
    } while (!end.hasExpired());
    return Role::Unresponsive;
}

void SingleInstance::listen()
{
    // Remove any socket left by a killed instance. We hold the lock, so no other instance is
    // listening.
    QLocalServer::removeServer(m_name);
    if (!m_server.listen(m_name))
        qWarning("cannot listen for other instances: %s", qPrintable(m_server.errorString()));
}

bool SingleInstance::handOver(const QString &message) const
{
    QLocalSocket socket;
    socket.connectToServer(m_name);
    if (!socket.waitForConnected(attemptMilliseconds))
        return false;
    socket.write(message.toUtf8().replace('\n', ' ') + '\n');
    char response = 0;
    while (socket.bytesAvailable() == 0) {
        if (!socket.waitForReadyRead(static_cast<int>(std::chrono::milliseconds(timeout).count())))
            return false;
    }
    return socket.getChar(&response) && response == received;
}

void SingleInstance::take()
{
    while (QLocalSocket *socket = m_server.nextPendingConnection()) {
        connect(socket, &QLocalSocket::disconnected, socket, &QObject::deleteLater);
        const auto read = [this, socket] {
            if (socket->bytesAvailable() > maxMessageSize)
                return socket->abort();
            if (!socket->canReadLine())
                return;
            const QString message = QString::fromUtf8(socket->readLine()).trimmed();
            socket->putChar(received);
            socket->disconnectFromServer();
            Q_EMIT messageReceived(message);
        };
        connect(socket, &QLocalSocket::readyRead, this, read);
        read();
    }
}

} // namespace sb::console

#include "moc_single_instance.cpp"
