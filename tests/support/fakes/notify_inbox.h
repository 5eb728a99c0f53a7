// Receives the messages that a service sends to systemd through NOTIFY_SOCKET.
#pragma once

#include "tests/support/deadline.h"

#include <QByteArray>
#include <QByteArrayList>
#include <QString>
#include <QTemporaryDir>

namespace sb::test {

class NotifyInbox
{
public:
    /// Binds a new socket. An error aborts the test.
    NotifyInbox();
    NotifyInbox(const NotifyInbox &) = delete;
    NotifyInbox &operator=(const NotifyInbox &) = delete;
    ~NotifyInbox();

    /// Returns the value for NOTIFY_SOCKET.
    [[nodiscard]] QString address() const { return m_path; }

    /// Returns all messages so far, oldest first.
    [[nodiscard]] QByteArrayList all();
    /// Waits until `text` has arrived `times` times. The event loop runs during the wait.
    [[nodiscard]] bool has(const QByteArray &text, int times = 1, int milliseconds = deadlineMs);

private:
    QTemporaryDir m_dir;
    QString m_path = m_dir.filePath(QStringLiteral("notify"));
    QByteArrayList m_texts;
    int m_socket = -1;
};

} // namespace sb::test
