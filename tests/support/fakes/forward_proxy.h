// Debian's tinyproxy on 127.0.0.1, as a company's proxy that needs a password.
#pragma once

#include "tests/support/deadline.h"
#include "tests/support/fakes/test_authority.h"
#include "tests/support/programs/serve_process.h"

#include <QFile>
#include <QProcess>
#include <QRegularExpression>
#include <QTemporaryDir>
#include <QTest>

namespace sb::test {

class ForwardProxy
{
public:
    static constexpr char password[] = "canary-of-the-proxy";

    static constexpr char whyConfined[] =
        "tinyproxy may not read the test's configuration. On Ubuntu, AppArmor forbids that.";

    [[nodiscard]] static bool isConfined()
    {
        const QTemporaryDir directory;
        QProcess process;
        process.setProcessChannelMode(QProcess::MergedChannels);
        // It ends at once, because this configuration has no port.
        process.start(
            QStringLiteral("tinyproxy"),
            {QStringLiteral("-d"), QStringLiteral("-c"),
             writeFile(directory.path(), QStringLiteral("tinyproxy.conf"), "Listen 127.0.0.1\n")});
        return process.waitForFinished(deadlineMs) &&
               process.readAll().contains("Could not open config file");
    }

    /// `more` has further lines for the configuration.
    explicit ForwardProxy(const QByteArray &more = {})
    {
        const QByteArray settings = "Listen 127.0.0.1\nPort " + QByteArray::number(m_port) +
                                    "\nLogLevel Info\nLogFile \"" + logFile().toUtf8() +
                                    "\"\nTimeout 60\nBasicAuth broker " + password + '\n' + more;
        m_process.start(QStringLiteral("tinyproxy"),
                        {QStringLiteral("-d"), QStringLiteral("-c"),
                         writeFile(m_dir.path(), QStringLiteral("tinyproxy.conf"), settings)});
        if (!waitUntil([this] { return log().contains(u"Accepting connections"); }))
            qFatal("tinyproxy does not start: %s", m_process.readAllStandardError().constData());
    }

    ForwardProxy(const ForwardProxy &) = delete;
    ForwardProxy &operator=(const ForwardProxy &) = delete;

    ~ForwardProxy()
    {
        m_process.kill();
        m_process.waitForFinished(deadlineMs);
    }

    /// Returns a value for SB_OUTBOUND_PROXY.
    [[nodiscard]] QString url(const char *withPassword = password) const
    {
        return QStringLiteral("http://broker:%1@127.0.0.1:%2")
            .arg(QString::fromLatin1(withPassword), QString::number(m_port));
    }

    /// Returns each `HOST:PORT` to which a client has asked for a tunnel, once.
    [[nodiscard]] QStringList tunnels() const
    {
        static const QRegularExpression request(QStringLiteral(": CONNECT (\\S+) HTTP/"));
        QStringList found;
        for (const QRegularExpressionMatch &match : request.globalMatch(log()))
            found.append(match.captured(1));
        found.removeDuplicates();
        return found;
    }

private:
    [[nodiscard]] QString logFile() const { return m_dir.filePath(QStringLiteral("log")); }

    [[nodiscard]] QString log() const
    {
        QFile file(logFile());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()) : QString();
    }

    QTemporaryDir m_dir;
    quint16 m_port = freePort();
    QProcess m_process;
};

} // namespace sb::test
