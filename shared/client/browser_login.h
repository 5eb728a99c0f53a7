// Login with the company's identity provider in the person's own browser (RFC 8252). The browser
// brings back a code, which only this object can exchange for a session.
#pragma once

#include "shared/client/broker_client.h"
#include "shared/core/result.h"

#include <QHash>
#include <QObject>
#include <QTcpServer>
#include <QUrl>

namespace sb::client {

class BrowserLogin : public QObject
{
    Q_OBJECT

public:
    /// `server` is the server's address for browsers (browserServer). People see `program` and the
    /// name of this machine.
    BrowserLogin(const QUrl &server, const QString &program, QObject *parent = nullptr);

    /// Makes the person log in again at the provider, unless that was at most this long ago. For
    /// `prove`.
    void setMaxAge(int seconds) { m_maxAge = seconds; }

    /// Waits for the browser on a free port of 127.0.0.1. Returns Unavailable if there is none.
    [[nodiscard]] core::Result<void> listen();
    /// Returns the address to open. After `listen`, the browser brings the code back. Otherwise the
    /// last page shows it, and the person types it.
    [[nodiscard]] QUrl address() const;
    /// Exchanges the code for a session. Without a password, the server can ask for that of an
    /// existing account (see needsPassword). The code then stays valid.
    void exchange(const BrokerClient &api, const QString &code, const core::SecretBytes &password,
                  QObject *context, ResponseCallback<LoginSession> callback) const;

    /// Proves the identity of the logged-in person again with the code, in the session of `api`.
    void prove(const BrokerClient &api, const QString &code, QObject *context,
               ResponseCallback<void> callback) const;

Q_SIGNALS:
    /// The browser has brought a code.
    void arrived(const QString &code);
    /// The login has failed. `reason` is a text of the server for people.
    void refused(const QString &reason);

private:
    struct Arrival
    {
        bool isOurs = false;
        QString code = {};
        QString fault = {};
        /// Why there is no code. Empty if there is one.
        QString reason = {};
        QString requestId = {};
    };

    void read(QTcpSocket *socket);
    [[nodiscard]] Arrival arrivalIn(const QByteArray &head) const;
    [[nodiscard]] QByteArray responseTo(const Arrival &arrival) const;

    /// The server's address without a slash at the end.
    QString m_base;
    QString m_program;
    QByteArray m_verifier;
    QString m_state;
    std::optional<int> m_maxAge;
    QTcpServer m_listener;
    QHash<QTcpSocket *, QByteArray> m_heads;
};

/// Returns where a browser begins the login, from the answer of `GET /api/v1/auth/methods`. The
/// identity provider sends the browser back to that address, and the server's cookie belongs to its
/// host. Returns `server` if the answer has no web address.
[[nodiscard]] QUrl browserServer(const QJsonValue &methods, const QUrl &server);

/// Returns whether the server asks for the password of the account that it will link.
[[nodiscard]] bool needsPassword(const ApiError &error);

} // namespace sb::client
