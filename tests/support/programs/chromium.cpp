#include "tests/support/programs/chromium.h"

#include "tests/support/deadline.h"
#include "tests/support/long_run.h"
#include "tests/support/programs/serve_process.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

Chromium::Chromium(Edition edition)
    : m_port(freePort()), m_http(QUrl(u"http://127.0.0.1:%1"_s.arg(m_port)))
{
    m_driver.start(u"chromedriver"_s, {u"--port=%1"_s.arg(m_port)});
    if (!m_driver.waitForStarted(deadlineMs))
        qFatal("chromedriver does not start. Install the package chromium-driver.");
    const bool isReady =
        waitUntil([&] { return m_http.send({.path = u"/status"_s}).status == 200; });
    if (!isReady)
        qFatal("chromedriver does not answer");
    // CI runs as root, which Chromium's sandbox refuses.
    const QJsonArray arguments{
        u"--headless=new"_s, u"--no-sandbox"_s, u"--disable-dev-shm-usage"_s,
        u"--disable-background-networking"_s, u"--disable-component-update"_s, u"--disable-sync"_s,
        // Without the first two, it looks for screens in the local network. The others prepare its
        // own pages and spare processes, which would double the time of the tests.
        u"--disable-features=MediaRouter,DialMediaRouteProvider,WebUIOmniboxPopup,"
        "WebUIOmniboxAimPopup,WebUIOmniboxFullPopup,InitialWebUI,PreloadTopChromeWebUI,"
        "SpareRendererForSitePerProcess"_s,
        u"--disable-site-isolation-trials"_s, u"--disable-extensions"_s, u"--no-proxy-server"_s,
        u"--no-first-run"_s, u"--disable-gpu"_s,
        u"--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE localhost, EXCLUDE 127.0.0.1"_s};
    QJsonObject launch{{u"args"_s, arguments}};
    // The script in /usr/bin doesn't use `exec`, so the driver couldn't kill the browser.
    if (edition == Edition::HeadlessShell && !isLongRun())
        launch.insert(u"binary"_s, u"/usr/lib/chromium/chromium-headless-shell"_s);
    const QJsonObject options{{u"goog:chromeOptions"_s, launch}};
    m_session =
        command(u"/session"_s,
                {{u"capabilities"_s, QJsonObject{{u"alwaysMatch"_s, options}}}})[u"sessionId"]
            .toString();
}

Chromium::~Chromium()
{
    (void)m_http.send({.method = "DELETE", .path = u"/session/"_s + m_session});
    m_driver.terminate();
    m_driver.waitForFinished(deadlineMs);
}

Reply Chromium::attempt(const QString &path, const QJsonObject &body, const QByteArray &method)
{
    return m_http.send({.method = method,
                        .path = m_session.isEmpty() ? path : u"/session/"_s + m_session + path,
                        .body = method == "POST" ? QJsonDocument(body).toJson() : QByteArray(),
                        .headers = {{"Content-Type", "application/json"}}});
}

QJsonValue Chromium::command(const QString &path, const QJsonObject &body, const QByteArray &method)
{
    const Reply reply = attempt(path, body, method);
    if (reply.status != 200)
        qFatal("%s: %d %s", qPrintable(path), reply.status, reply.body.constData());
    return reply.object().value("value"_L1);
}

QJsonValue Chromium::evaluate(const QString &script, const QJsonArray &arguments)
{
    return command(u"/execute/sync"_s, {{u"script"_s, script}, {u"args"_s, arguments}});
}

void Chromium::addSecurityKey()
{
    command(u"/webauthn/authenticator"_s, {{u"protocol"_s, u"ctap2"_s},
                                           {u"transport"_s, u"usb"_s},
                                           {u"hasResidentKey"_s, true},
                                           {u"hasUserVerification"_s, true},
                                           {u"isUserVerified"_s, true}});
}

void Chromium::open(const QString &address)
{
    command(u"/url"_s, {{u"url"_s, address}});
}

void Chromium::click(const QString &selector)
{
    evaluate(u"document.querySelector(arguments[0]).click()"_s, {selector});
}

QString Chromium::textOf(const QString &selector)
{
    return evaluate(u"return document.querySelector(arguments[0]).textContent"_s, {selector})
        .toString();
}

} // namespace sb::test
