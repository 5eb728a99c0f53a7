#include "tests/web/firefox.h"

#include "tests/support/deadline.h"
#include "tests/support/programs/serve_process.h"

#include <QFile>
#include <QHostAddress>
#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

Firefox::Firefox()
{
    const quint16 port = freePort();
    QFile preferences(m_profile.filePath(u"user.js"_s));
    if (!preferences.open(QIODevice::WriteOnly))
        qFatal("cannot write the profile of Firefox");
    preferences.write("user_pref('marionette.port', " + QByteArray::number(port) + R"();
        user_pref('network.dns.disabled', true);
        user_pref('network.proxy.type', 0);
        user_pref('network.trr.mode', 5);
        user_pref('network.captive-portal-service.enabled', false);
        user_pref('network.connectivity-service.enabled', false);
        user_pref('dom.events.testing.asyncClipboard', true);)");
    preferences.close();
    QProcessEnvironment environment = QProcessEnvironment::systemEnvironment();
    environment.insert(u"HOME"_s, m_profile.path());
    m_process.setProcessEnvironment(environment);
    m_process.start(u"firefox-esr"_s, {u"--headless"_s, u"--marionette"_s, u"--no-remote"_s,
                                       u"--profile"_s, m_profile.path()});
    if (!m_process.waitForStarted(deadlineMs))
        qFatal("Firefox does not start. Install the package firefox-esr.");
    const auto connect = [&] {
        m_socket.abort();
        m_socket.connectToHost(QHostAddress::LocalHost, port);
        return m_socket.waitForConnected(deadlineMs);
    };
    if (!QTest::qWaitFor(connect, 180'000))
        qFatal("Firefox does not answer: %s", m_process.readAllStandardError().constData());
    // It greets first.
    receive();
    attempt(u"WebDriver:NewSession"_s, {});
}

Firefox::~Firefox()
{
    m_process.terminate();
    m_process.waitForFinished(deadlineMs);
}

/// A message is its length, a colon and JSON.
QByteArray Firefox::receive()
{
    qsizetype start = 0;
    qsizetype length = 0;
    const auto isComplete = [&] {
        m_received += m_socket.readAll();
        start = m_received.indexOf(':') + 1;
        length = m_received.left(start - 1).toLongLong();
        return start > 0 && m_received.size() >= start + length;
    };
    if (!QTest::qWaitFor(isComplete, 180'000))
        qFatal("Firefox has stopped answering: %s", m_process.readAllStandardError().constData());
    const QByteArray message = m_received.mid(start, length);
    m_received.remove(0, start + length);
    return message;
}

QJsonValue Firefox::attempt(const QString &command, const QJsonObject &parameters)
{
    const QByteArray message = QJsonDocument(QJsonArray{0, ++m_lastId, command, parameters})
                                   .toJson(QJsonDocument::Compact);
    m_socket.write(QByteArray::number(message.size()) + ':' + message);
    // The response is [1, ID, error, result].
    const QJsonArray response = QJsonDocument::fromJson(receive()).array();
    return response.at(3).toObject().value("value"_L1);
}

} // namespace sb::test
