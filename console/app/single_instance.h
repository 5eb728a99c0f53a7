// Single instance per user and settings file. A second start passes its link to the first instance
// and ends.
#pragma once

#include <memory>

#include <QLocalServer>
#include <QLockFile>
#include <QObject>

namespace sb::console {

/// Returns the path of the lock file. It is not `<settings>.lock`, because QSettings locks that
/// file for each write and would wait for this program.
[[nodiscard]] QString instanceLockOf(const QString &settingsPath);

class SingleInstance : public QObject
{
    Q_OBJECT

public:
    enum class Role {
        /// First instance. Receives the messages of later starts.
        First,
        /// Another instance runs and has received the message.
        Second,
        /// Another instance is running but not responding.
        Unresponsive,
    };

    /// Instances with the same `settingsPath` exclude each other.
    explicit SingleInstance(const QString &settingsPath, QObject *parent = nullptr);
    ~SingleInstance() override;

    /// Sends `message` to the first instance if another one runs. The message is a link, or empty
    /// to raise the window. Waits up to 10 s for the other instance. Returns First where no lock
    /// can be created, e.g. in a read-only home.
    [[nodiscard]] Role begin(const QString &message);

Q_SIGNALS:
    /// Message of a later start. The sender is the same user, but the content is untrusted.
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
