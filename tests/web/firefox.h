// Firefox without a window. Debian has no WebDriver for it, so this speaks Marionette, the protocol
// below that. It resolves no names.
#pragma once

#include <QJsonObject>
#include <QProcess>
#include <QTcpSocket>
#include <QTemporaryDir>

namespace sb::test {

class Firefox
{
public:
    /// An error aborts the test. Needs the package firefox-esr.
    Firefox();
    Firefox(const Firefox &) = delete;
    Firefox &operator=(const Firefox &) = delete;
    ~Firefox();

    /// Sends a command such as `WebDriver:Navigate`, and returns its value. Undefined if it fails,
    /// for example because the page is loading.
    QJsonValue attempt(const QString &command, const QJsonObject &parameters);

private:
    QByteArray receive();

    QTemporaryDir m_profile;
    QProcess m_process;
    QTcpSocket m_socket;
    QByteArray m_received;
    int m_lastId = 0;
};

} // namespace sb::test
