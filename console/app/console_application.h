// Composition root of the console: creates its long-lived objects and connects them.
#pragma once

#include "console/app/desktop_messages.h"
#include "console/app/main_window.h"
#include "console/app/notifier.h"
#include "console/app/tray.h"

namespace sb::console {

struct StartOptions
{
    /// INI file of profiles and layouts. Empty: the user's default file.
    QString settingsPath = {};
    /// Server of the first login. A profile is created if none exists. Empty: the last used server.
    QString server = {};
    /// Proposed account for the login.
    QString email = {};
};

class ConsoleApplication
{
public:
    explicit ConsoleApplication(const StartOptions &options);

    [[nodiscard]] Session &session() { return m_session; }

    [[nodiscard]] ProfileStore &store() { return m_store; }

    [[nodiscard]] MainWindow &window() { return m_window; }

    [[nodiscard]] Theme &theme() { return m_theme; }

    /// Returns InvalidValue when `options.server` is not a valid address.
    [[nodiscard]] core::Result<void> chooseServer(const StartOptions &options);
    /// Raises the window and opens the request that `link` names. An invalid link only raises the
    /// window.
    void follow(const QString &link);

    [[nodiscard]] Notifier &notifier() { return m_notifier; }

    [[nodiscard]] Tray &tray() { return m_tray; }

    [[nodiscard]] DesktopMessages &messages() { return m_messages; }

private:
    void followState(Session::State state);
    void updateWindowIcon();

    ProfileStore m_store;
    Theme m_theme;
    CredentialStore m_credentials;
    Session m_session;
    Notifier m_notifier{m_session};
    MainWindow m_window;
    Tray m_tray;
    DesktopMessages m_messages;
    int m_waiting = 0;
    /// True from a sign-in until the user is notified that notifications have stopped.
    bool m_isNotifying = false;
};

/// Returns the path of the INI file of profiles and layouts.
[[nodiscard]] QString settingsPathOf(const StartOptions &options);

} // namespace sb::console
