// HTTP client that sends the same bytes as the public agent, which is written in Go. Uses one kept
// connection.
#pragma once

#include <QByteArray>
#include <QJsonObject>
#include <QTcpSocket>
#include <QUrl>

namespace sb::test {

struct WireReply
{
    int status = 0;
    /// Status line and headers as received.
    QByteArray head = {};
    QByteArray body = {};

    [[nodiscard]] QJsonObject object() const;
};

class PublicAgent
{
public:
    /// `base` has the form of SB_CP_ENDPOINT, with or without a trailing slash. The client joins it
    /// and the path without removing a double slash.
    PublicAgent(const QString &base, QString id, QByteArray secret);

    /// Sends no body if `body` is null. Methods other than GET then have `Content-Length: 0`.
    WireReply send(const QByteArray &method, const QString &pathBehindId,
                   const QByteArray &body = QByteArray());

    /// Returns the number of connections so far: 1 if the server keeps connections open.
    [[nodiscard]] int connections() const { return m_connections; }

private:
    WireReply read();

    QUrl m_base;
    QByteArray m_prefix;
    QString m_id;
    QByteArray m_secret;
    QTcpSocket m_socket;
    QByteArray m_read;
    int m_connections = 0;
};

} // namespace sb::test
