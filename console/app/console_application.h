// Composition root of the console: creates its long-lived objects and connects them.
#pragma once

#include "console/app/desktop_messages.h"
#include "console/app/main_window.h"
#include "console/app/notifier.h"
#include "console/app/tray.h"

namespace sb::console {

struct StartOptions
{
    /// The INI file with profiles and layouts. If empty, the user's default file is used.
    QString settingsPath = {};
    /// The server to sign in to first. A profile is created for it if necessary. If empty, the last
    /// used server is chosen.
    QString server = {};
    /// The account to suggest in the sign-in form.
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

    /// Makes `options.server`, if set, the server to sign in to. Returns InvalidValue if it isn't a
    /// valid address.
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

/// Returns the path of the INI file with profiles and layouts.
[[nodiscard]] QString settingsPathOf(const StartOptions &options);

} // namespace sb::console
