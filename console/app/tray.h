// Tray icon, on desktops that have a tray. Shows the number of waiting requests and notifications,
// and reopens the window.
#pragma once

#include "console/app/notifier.h"

#include <QMenu>
#include <QSystemTrayIcon>

namespace sb::console {

class Tray : public QObject
{
    Q_OBJECT

public:
    explicit Tray(QObject *parent = nullptr);
    ~Tray() override;

    /// Has no effect on a desktop without a tray.
    void show();
    void setCount(int count);
    /// While the user isn't signed in, the icon and tool tip say so instead of showing the count.
    void setSessionState(Session::State state);
    /// Replaces the previous notification.
    void showNotice(const DesktopNotice &notice);

    [[nodiscard]] const QSystemTrayIcon &trayIcon() const { return m_icon; }

Q_SIGNALS:
    /// The user wants the window in front.
    void raiseWanted();
    /// The user clicked a notification. The id is null when it is not about a single request.
    void requestWanted(const QUuid &requestId);
    void quitWanted();

private:
    void showState();

    QMenu m_menu;
    QSystemTrayIcon m_icon;
    QUuid m_lastRequest;
    int m_count = 0;
    Session::State m_state = Session::State::SignedOut;
};

/// Returns the program's icon with the number on it. 0 shows no number; more than 99 shows `99+`.
[[nodiscard]] QIcon countedIcon(int count);

} // namespace sb::console
