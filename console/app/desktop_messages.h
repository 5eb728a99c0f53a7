// Shows desktop notifications through org.freedesktop.Notifications. Clicking a message opens its
// request. A burst of notices is merged into one message.
#pragma once

#include "console/app/notifier.h"

#include <vector>

#include <QTimer>

namespace sb::console {

class DesktopMessages : public QObject
{
    Q_OBJECT

public:
    explicit DesktopMessages(QObject *parent = nullptr);
    ~DesktopMessages() override;

    /// Shows the notice after a short delay, together with any others that arrive in the meantime.
    void showNotice(const DesktopNotice &notice);
    /// Drops pending notices and closes open messages, e.g. when the user has signed out.
    void withdraw();

Q_SIGNALS:
    /// The user clicked a message. The id is null when the message is not about a single request.
    void requestWanted(const QUuid &requestId);
    /// The desktop has no notification service or rejected the message.
    void undelivered(const sb::console::DesktopNotice &notice);

private Q_SLOTS:
    void invoked(uint id, const QString &action);
    void closed(uint id, uint reason);
    void activationCame(uint id, const QString &token);

private:
    struct Message
    {
        /// Assigned by the notification service.
        uint id = 0;
        std::vector<DesktopNotice> notices = {};
    };

    void showPending();
    // These three are in notification_service.cpp.
    void connectBus();
    void show(Message message);
    void close(uint id);

    bool m_isConnected = false;
    std::vector<DesktopNotice> m_due;
    std::vector<Message> m_open;
    QTimer m_gather;
    /// Incremented by withdraw(). If the service confirms a message after that, the changed value
    /// tells us to close the message right away.
    int m_epoch = 0;
};

/// Merges the notices into one that shows their count and the latest titles.
[[nodiscard]] DesktopNotice summaryOf(const std::vector<DesktopNotice> &notices);

} // namespace sb::console
