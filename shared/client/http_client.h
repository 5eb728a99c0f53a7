// HTTP/1.1 client for every program of the project. It verifies TLS, follows no redirects, stores
// no cookies or credentials, and limits time and size.
#pragma once

#include "shared/client/certificate_fault.h"
#include "shared/client/http_call.h"
#include "shared/client/http_stream.h"
#include "shared/core/result.h"

#include <functional>
#include <optional>

#include <QList>
#include <QNetworkAccessManager>
#include <QNetworkProxy>
#include <QNetworkRequest>
#include <QObject>
#include <QSslCertificate>
#include <QSslConfiguration>
#include <QSslKey>

namespace sb::client {

/// How a call reaches its host. By default, it connects directly.
struct ProxyRoute
{
    QNetworkProxy proxy = {QNetworkProxy::NoProxy};
    /// Address or name at which the proxy's tunnel ends.
    QString target = {};
    /// Setting that names the proxy, for error messages.
    QString setting = {};
};

using ProxyRouteFinder = std::function<std::optional<ProxyRoute>(const QString &host)>;

struct TransportSettings
{
    /// Used instead of the system's root certificates, unless empty.
    QList<QSslCertificate> caCertificates = {};
    /// Host name for SNI and for the check of the server's certificate, if it differs from the
    /// URL's host.
    QString tlsServerName = {};
    /// Client certificate chain, sent when the server requests one. Empty sends none.
    QList<QSslCertificate> clientCertificates = {};
    QSslKey clientKey = {};
    /// The SHA-256 (lowercase hex) of the only certificate (DER) to accept from the server,
    /// regardless of its issuer. If empty, the certificate authorities are used.
    QByteArray pinnedCertificate = {};
    /// `Product/version`.
    QByteArray userAgent = {};
    /// Used in error messages about certificates.
    TlsSettingNames settingNames = {};
    /// If this function returns a route, send() uses it instead of the system's proxies. Set it
    /// only for clients that call a single host.
    ProxyRouteFinder proxyRouteTo = {};
};

/// Returns `program/version (host)` for TransportSettings::userAgent. People see it in the list of
/// their sessions.
[[nodiscard]] QByteArray userAgentOf(const QByteArray &program);

/// True for `localhost` and loopback addresses. Plain HTTP to them never leaves this machine.
[[nodiscard]] bool isThisMachine(const QString &host);

/// Reads the certificates of a PEM file. Returns InvalidValue if it is unreadable or has none.
[[nodiscard]] core::Result<QList<QSslCertificate>> caCertificatesFrom(const QString &path);

/// Reads an unencrypted RSA or EC key in PEM format. Fails with InvalidValue if the file contains
/// no such key. Other errors are those of core::readPrivateFile(), such as Forbidden if other users
/// can read the file.
[[nodiscard]] core::Result<QSslKey> privateKeyFrom(const QString &path);
/// Returns the SHA-256 of the DER form in lower-case hexadecimal.
[[nodiscard]] QByteArray fingerprintOf(const QSslCertificate &certificate);

/// Lives in one thread, whose event loop must run (see await.h). Connections are reused. Proxies
/// come from the environment, but calls to this machine never use one.
class HttpClient : public QObject
{
    Q_OBJECT

public:
    explicit HttpClient(const TransportSettings &settings, QObject *parent = nullptr);
    ~HttpClient() override;

    /// Sends a request. Any HTTP status is passed to the callback as a response, not as an error.
    /// The callback runs in this thread, never from within `send`. Destroying `context` ends the
    /// call without a callback. Qt resends a GET if the server closed a reused connection. Every
    /// other request is sent at most once.
    void send(const HttpRequest &request, QObject *context, HttpCallback callback);
    /// Sets the client certificate for future calls. Pending calls keep the old one. Must not be
    /// called while a stream is open.
    void setClientCertificates(const QList<QSslCertificate> &certificates, const QSslKey &key);

    /// Ends every pending call with Kind::Cancelled, reported from the event loop. Call this before
    /// destroying the client if its callers will outlive it.
    void giveUpAll();

    /// Starts a GET whose response is read as it arrives. The caller owns the stream.
    /// `request.timeout` and `maxResponseSize` don't apply. `silence` is the longest allowed time
    /// without data.
    [[nodiscard]] HttpStream *open(const HttpRequest &request, std::chrono::milliseconds silence);

private:
    [[nodiscard]] QNetworkRequest preparedFor(const HttpRequest &request) const;
    void watchCertificate(QNetworkReply &reply) const;

    [[nodiscard]] QNetworkAccessManager *newNetwork();

    QNetworkAccessManager *m_network;
    QSslConfiguration m_tls;
    QString m_tlsServerName;
    QByteArray m_pinnedCertificate;
    QByteArray m_userAgent;
    TlsSettingNames m_settingNames;
    ProxyRouteFinder m_proxyRouteTo;
};

} // namespace sb::client
