// Logs in through the company's identity provider in the user's own browser (RFC 8252). The browser
// returns a code, which only this object can exchange for a session.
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
    /// `server` is the server's address for browsers (see browserServer). `program` and this
    /// machine's name are shown to the user.
    BrowserLogin(const QUrl &server, const QString &program, QObject *parent = nullptr);

    /// Makes the user log in to the provider again, unless they did so within the last `seconds`.
    /// Use this with `prove`.
    void setMaxAge(int seconds) { m_maxAge = seconds; }

    /// Listens for the browser on a free port of 127.0.0.1. Fails with Unavailable if that isn't
    /// possible.
    [[nodiscard]] core::Result<void> listen();
    /// Returns the URL to open. If `listen` was called, the browser delivers the code. Otherwise
    /// the last page shows the code, and the user types it in.
    [[nodiscard]] QUrl address() const;
    /// Exchanges the code for a session. If no password is given, the server may ask for the
    /// password of an existing account (see needsPassword), and the code then stays valid.
    void exchange(const BrokerClient &api, const QString &code, const core::SecretBytes &password,
                  QObject *context, ResponseCallback<LoginSession> callback) const;

    /// Uses the code to prove the user's identity again in the session of `api`.
    void prove(const BrokerClient &api, const QString &code, QObject *context,
               ResponseCallback<void> callback) const;

Q_SIGNALS:
    /// The browser delivered a code.
    void arrived(const QString &code);
    /// The login failed. `reason` is a user-facing message from the server.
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

/// Returns the server address at which a browser must start the login, taken from the response to
/// `GET /api/v1/auth/methods`. It matters because the identity provider redirects back to that
/// address, and the server's cookie belongs to its host. Returns `server` if the response has no
/// HTTP(S) URL.
[[nodiscard]] QUrl browserServer(const QJsonValue &methods, const QUrl &server);

/// True if the server is asking for the password of an existing account, in order to link that
/// account to the identity.
[[nodiscard]] bool needsPassword(const ApiError &error);

} // namespace sb::client
