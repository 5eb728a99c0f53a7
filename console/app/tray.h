// The tray icon, on desktops that have a tray. It shows notifications and the number of waiting
// requests, and reopens the window.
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
    /// The user asked to bring the window to the front.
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

/// Returns the program's icon with `count` as a badge. 0 shows no badge, and more than 99 shows
/// `99+`.
[[nodiscard]] QIcon countedIcon(int count);

} // namespace sb::console
