#include "console/app/console_application.h"

#include "console/app/deep_link.h"
#include "console/style/tr.h"

#include <QDir>
#include <QStandardPaths>

namespace sb::console {

using namespace Qt::StringLiterals;

QString settingsPathOf(const StartOptions &options)
{
    if (!options.settingsPath.isEmpty())
        return options.settingsPath;
    return QDir(QStandardPaths::writableLocation(QStandardPaths::GenericConfigLocation))
        .filePath(u"secret-broker/console.ini"_s);
}

ConsoleApplication::ConsoleApplication(const StartOptions &options)
    : m_store(settingsPathOf(options)), m_window(m_session, m_store, m_credentials, m_theme)
{
    m_theme.apply(m_store.theme());
    QObject::connect(&m_window, &MainWindow::waitingChanged, &m_tray, [this](int count) {
        m_waiting = count;
        updateWindowIcon();
        m_tray.setCount(count);
        m_notifier.setWaiting(count);
    });
    QObject::connect(&m_notifier, &Notifier::noticeRaised, &m_messages,
                     &DesktopMessages::showNotice);
    QObject::connect(&m_messages, &DesktopMessages::undelivered, &m_tray, &Tray::showNotice);
    QObject::connect(&m_session, &Session::stateChanged, &m_messages,
                     [this] { followState(m_session.state()); });
    QObject::connect(&m_tray, &Tray::raiseWanted, &m_window, &MainWindow::raiseUp);
    QObject::connect(&m_tray, &Tray::quitWanted, &m_window, &MainWindow::quit);
    const auto openRequest = [this](const QUuid &id) {
        m_window.raiseUp();
        if (!id.isNull())
            m_window.openRequest(id);
        else if (m_session.isSignedIn())
            m_window.showPage(u"inbox"_s);
    };
    QObject::connect(&m_tray, &Tray::requestWanted, &m_window, openRequest);
    QObject::connect(&m_messages, &DesktopMessages::requestWanted, &m_window, openRequest);
    m_tray.show();
    m_window.setHasTray(m_tray.trayIcon().isVisible());
}

void ConsoleApplication::followState(Session::State state)
{
    updateWindowIcon();
    const bool isSignedIn = state == Session::State::SignedIn;
    // On sign-in, this withdraws the “paused” notice shown below. On sign-out or lock, it withdraws
    // all other notices, because someone else may use the screen next.
    if (isSignedIn || m_isNotifying)
        m_messages.withdraw();
    if (state == Session::State::SigningIn)
        return;
    m_tray.setSessionState(state);
    if (std::exchange(m_isNotifying, isSignedIn) && !isSignedIn)
        m_messages.showNotice({.title = state == Session::State::Locked
                                            ? tr("Secret Broker is locked")
                                            : tr("You're signed out of Secret Broker"),
                               .text = tr("Notifications are paused until you sign in again."),
                               .isPersistent = true});
}

void ConsoleApplication::updateWindowIcon()
{
    m_window.setWindowIcon(countedIcon(m_session.isSignedIn() ? m_waiting : 0));
}

void ConsoleApplication::follow(const QString &link)
{
    m_window.raiseUp();
    if (const auto request = requestOfLink(link))
        m_window.openRequest(*request);
}

core::Result<void> ConsoleApplication::chooseServer(const StartOptions &options)
{
    if (options.server.isEmpty())
        return {};
    const auto server = serverFrom(options.server);
    if (!server)
        return core::failure(server);
    ConnectionProfile chosen{.server = *server};
    for (const ConnectionProfile &profile : m_store.profiles()) {
        if (profile.server == *server)
            chosen = profile;
    }
    if (!options.email.isEmpty()) {
        // Any stored login belongs to a different account, so don't resume it.
        if (options.email.compare(chosen.email, Qt::CaseInsensitive) != 0)
            chosen.isLoginRemembered = false;
        chosen.email = options.email;
    }
    m_store.setLastUsedId(m_store.save(chosen).id);
    return {};
}

} // namespace sb::console
