// Allows one instance per user and settings file. A second instance passes its link to the first
// one and exits.
#pragma once

#include <memory>

#include <QLocalServer>
#include <QLockFile>
#include <QObject>

namespace sb::console {

/// Returns the path of the lock file. It can't be `<settings>.lock`, because QSettings takes that
/// lock for every write and would block on this program's own lock.
[[nodiscard]] QString instanceLockOf(const QString &settingsPath);

class SingleInstance : public QObject
{
    Q_OBJECT

public:
    enum class Role {
        /// This is the first instance. It receives messages from instances started later.
        First,
        /// Another instance is running and has received the message.
        Second,
        /// Another instance is running but not responding.
        Unresponsive,
    };

    /// Only one instance can run for each `settingsPath`.
    explicit SingleInstance(const QString &settingsPath, QObject *parent = nullptr);
    ~SingleInstance() override;

    /// Determines this instance's role. If another instance is running, sends it `message` and
    /// waits up to 10 s for a response. The message is either a link, or empty to just raise the
    /// window. Returns First if no lock can be created, e.g. in a read-only home directory.
    [[nodiscard]] Role begin(const QString &message);

Q_SIGNALS:
    /// A message from an instance that was started later. The sender is the same user, but the
    /// content is untrusted.
    void messageReceived(const QString &message);

private:
    void listen();
    void take();
    [[nodiscard]] bool handOver(const QString &message) const;

    QString m_name;
    QLockFile m_lock;
    QLocalServer m_server;
};

} // namespace sb::console
