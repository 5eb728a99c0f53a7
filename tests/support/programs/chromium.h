// Chromium without a window, through its WebDriver. It reaches no other machine.
#pragma once

#include "tests/support/programs/http_caller.h"

#include <QJsonArray>
#include <QProcess>

namespace sb::test {

class Chromium
{
public:
    enum class Edition {
        /// The same engine without the browser around it, which needs much less CPU. It never hides
        /// a tab and has no back-forward cache. `scripts/test --all` uses Full instead.
        HeadlessShell,
        Full,
    };

    /// An error aborts the test. Needs the packages chromium, chromium-driver and
    /// chromium-headless-shell.
    explicit Chromium(Edition edition = Edition::HeadlessShell);
    Chromium(const Chromium &) = delete;
    Chromium &operator=(const Chromium &) = delete;
    ~Chromium();

    /// Plugs in a security key that somebody always touches.
    void addSecurityKey();
    void open(const QString &address);
    /// `selector` is in CSS.
    void click(const QString &selector);
    [[nodiscard]] QString textOf(const QString &selector);

    /// Runs the body of a function in the page, and waits if it returns a promise.
    QJsonValue evaluate(const QString &script, const QJsonArray &arguments = {});
    /// Sends a command of WebDriver. `path` follows that of the session.
    QJsonValue command(const QString &path, const QJsonObject &body = {},
                       const QByteArray &method = "POST");
    /// The same for a command that may fail, for example because the page is loading.
    [[nodiscard]] Reply attempt(const QString &path, const QJsonObject &body = {},
                                const QByteArray &method = "POST");

private:
    QProcess m_driver;
    quint16 m_port;
    HttpCaller m_http;
    QString m_session;
};

} // namespace sb::test
