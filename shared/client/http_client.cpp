#include "shared/client/http_client.h"

#include "shared/client/one_time_body.h"
#include "shared/client/proxy_lookup.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/private_file.h"
#include "shared/core/version.h"

#include <algorithm>
#include <cctype>
#include <memory>
#include <openssl/crypto.h>
#include <utility>

#include <QCryptographicHash>
#include <QFile>
#include <QHostAddress>
#include <QNetworkProxyFactory>
#include <QNetworkRequest>
#include <QPointer>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

/// Disables OpenSSL's cleanup at exit. Qt's HTTP threads free their OpenSSL data after Qt has
/// reported them as finished, so OpenSSL must still be usable if the program exits at that moment.
/// This must run before any other use of OpenSSL.
[[maybe_unused]] const int keepsOpenSslAtExit =
    OPENSSL_init_crypto(OPENSSL_INIT_NO_ATEXIT, nullptr);

class ProxiesOfSystem final : public QNetworkProxyFactory
{
public:
    QList<QNetworkProxy> queryProxy(const QNetworkProxyQuery &query) override
    {
        return proxiesFor(query);
    }
};

QNetworkRequest qtRequestOf(const HttpRequest &request)
{
    using Attribute = QNetworkRequest::Attribute;
    QNetworkRequest made(request.url);
    made.setAttribute(Attribute::RedirectPolicyAttribute, QNetworkRequest::ManualRedirectPolicy);
    made.setAttribute(Attribute::CacheLoadControlAttribute, QNetworkRequest::AlwaysNetwork);
    made.setAttribute(Attribute::CacheSaveControlAttribute, false);
    made.setAttribute(Attribute::CookieLoadControlAttribute, QNetworkRequest::Manual);
    made.setAttribute(Attribute::CookieSaveControlAttribute, QNetworkRequest::Manual);
    made.setAttribute(Attribute::AuthenticationReuseAttribute, QNetworkRequest::Manual);
    made.setAttribute(Attribute::Http2AllowedAttribute, false);
    // Turn off compression, which Qt requests by default, because a compressed response can need an
    // unbounded amount of memory.
    made.setRawHeader("Accept-Encoding"_ba, "identity"_ba);
    if (!request.body.isEmpty())
        made.setRawHeader("Content-Type"_ba, "application/json"_ba);
    for (const auto &[name, value] : request.headers)
        made.setRawHeader(name, value);
    return made;
}

/// Points the proxy's tunnel at `target`. Qt asks the proxy for the URL's host, so we replace that,
/// but keep the original name for TLS and the Host header.
void setTunnelTarget(QNetworkRequest &request, const QString &target)
{
    QUrl url = request.url();
    request.setRawHeader("Host"_ba, url.authority(QUrl::FullyEncoded).toLatin1());
    if (request.peerVerifyName().isEmpty())
        request.setPeerVerifyName(url.host());
    url.setHost(target);
    request.setUrl(url);
}

} // namespace

QByteArray userAgentOf(const QByteArray &program)
{
    // Strip other characters, because they can have a special meaning in this header (RFC 9110,
    // section 5.6).
    QByteArray host = QSysInfo::machineHostName().toLatin1();
    host.removeIf([](char c) {
        return !std::isalnum(static_cast<unsigned char>(c)) && c != '-' && c != '.' && c != '_';
    });
    const QByteArray name = program + '/' + core::version;
    return host.isEmpty() ? name : name + " (" + host + ')';
}

bool isThisMachine(const QString &host)
{
    return host == "localhost"_L1 || QHostAddress(host).isLoopback();
}

core::Result<QList<QSslCertificate>> caCertificatesFrom(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return core::failure(core::ErrorCode::InvalidValue, file.errorString());
    const auto certificates = QSslCertificate::fromData(
        viewOf(codec::plainBytes(file.readAll())).toByteArray(), QSsl::Pem);
    if (certificates.isEmpty())
        return core::failure(core::ErrorCode::InvalidValue,
                             u"must contain a certificate in PEM format"_s);
    return certificates;
}

core::Result<QSslKey> privateKeyFrom(const QString &path)
{
    const auto content = core::readPrivateFile(path);
    if (!content)
        return core::failure(content);
    QByteArray pem = viewOf(codec::plainBytes(viewOf(*content))).toByteArray();
    QSslKey key(pem, QSsl::Rsa);
    if (key.isNull())
        key = QSslKey(pem, QSsl::Ec);
    core::wipe(pem);
    if (key.isNull())
        return core::failure(core::ErrorCode::InvalidValue,
                             u"must contain an RSA or EC key in PEM format without a passphrase"_s);
    return key;
}

QByteArray fingerprintOf(const QSslCertificate &certificate)
{
    return certificate.digest(QCryptographicHash::Sha256).toHex();
}

HttpClient::HttpClient(const TransportSettings &settings, QObject *parent)
    : QObject(parent), m_network(newNetwork()), m_tls(QSslConfiguration::defaultConfiguration()),
      m_tlsServerName(settings.tlsServerName), m_pinnedCertificate(settings.pinnedCertificate),
      m_userAgent(settings.userAgent), m_settingNames(settings.settingNames),
      m_proxyRouteTo(settings.proxyRouteTo)
{
    m_tls.setProtocol(QSsl::TlsV1_2OrLater);
    m_tls.setPeerVerifyMode(QSslSocket::VerifyPeer);
    if (!settings.caCertificates.isEmpty())
        m_tls.setCaCertificates(settings.caCertificates);
    if (!settings.clientCertificates.isEmpty()) {
        m_tls.setLocalCertificateChain(settings.clientCertificates);
        m_tls.setPrivateKey(settings.clientKey);
    }
}

HttpClient::~HttpClient()
{
    // Delete the calls before the network managers. Each manager waits for its thread, and during a
    // TLS handshake that thread waits for one of our replies.
    qDeleteAll(findChildren<HttpCall *>(Qt::FindDirectChildrenOnly));
}

QNetworkAccessManager *HttpClient::newNetwork()
{
    auto *network = new QNetworkAccessManager(this);
    network->setProxyFactory(new ProxiesOfSystem);
    return network;
}

void HttpClient::setClientCertificates(const QList<QSslCertificate> &certificates,
                                       const QSslKey &key)
{
    m_tls.setLocalCertificateChain(certificates);
    m_tls.setPrivateKey(key);
    // Qt keeps connections open, each with the certificate that it was opened with, so new calls
    // need a new network manager. The old one is deleted when its last pending call ends.
    const QPointer<QNetworkAccessManager> old = std::exchange(m_network, newNetwork());
    const std::shared_ptr<void> use(nullptr, [old](void *) {
        if (old)
            old->deleteLater();
    });
    for (HttpCall *call : findChildren<HttpCall *>(Qt::FindDirectChildrenOnly))
        connect(call, &QObject::destroyed, old, [use] { (void)use; });
}

void HttpClient::watchCertificate(QNetworkReply &reply) const
{
    QNetworkReply *watched = &reply;
    const QByteArray pin = m_pinnedCertificate;
    const auto remember = [watched] {
        watched->setProperty(refusedCertificateProperty,
                             watched->sslConfiguration().peerCertificate().toDer());
    };
    connect(watched, &QNetworkReply::sslErrors, watched,
            [watched, pin, remember, names = m_settingNames](const QList<QSslError> &errors) {
                const QSslCertificate shown = watched->sslConfiguration().peerCertificate();
                if (!pin.isEmpty() && fingerprintOf(shown) == pin) {
                    watched->ignoreSslErrors(errors);
                    return;
                }
                remember();
                if (pin.isEmpty())
                    watched->setProperty(certificateFaultProperty,
                                         certificateFault(shown, errors, names));
            });
    if (pin.isEmpty())
        return;
    // Check the pin once the connection is encrypted. At that point, Qt hasn't sent any part of the
    // request.
    connect(watched, &QNetworkReply::encrypted, watched, [watched, pin, remember] {
        if (fingerprintOf(watched->sslConfiguration().peerCertificate()) == pin)
            return;
        remember();
        watched->abort();
    });
}

QNetworkRequest HttpClient::preparedFor(const HttpRequest &request) const
{
    QNetworkRequest made = qtRequestOf(request);
    made.setSslConfiguration(m_tls);
    if (!m_tlsServerName.isEmpty())
        made.setPeerVerifyName(m_tlsServerName);
    if (!m_userAgent.isEmpty())
        made.setRawHeader("User-Agent"_ba, m_userAgent);
    return made;
}

HttpStream *HttpClient::open(const HttpRequest &request, std::chrono::milliseconds silence)
{
    QNetworkReply *reply = m_network->get(preparedFor(request));
    watchCertificate(*reply);
    return new HttpStream(reply, silence);
}

void HttpClient::send(const HttpRequest &request, QObject *context, HttpCallback callback)
{
    QNetworkRequest made = preparedFor(request);
    const auto route =
        m_proxyRouteTo ? m_proxyRouteTo(request.url.host(QUrl::FullyEncoded)) : std::nullopt;
    const bool isTunnel = route && !route->target.isEmpty();
    if (route)
        m_network->setProxy(route->proxy);
    if (isTunnel)
        setTunnelTarget(made, route->target);
    QNetworkReply *reply = nullptr;
    if (request.method == "GET" && !request.hasSideEffects) {
        reply = m_network->get(made);
    } else if (request.method == "HEAD") {
        // Qt has to know that this is a HEAD request, so that it expects no body, whatever length
        // the headers announce.
        reply = m_network->head(made);
    } else {
        auto *body = new OneTimeBody(request.body);
        reply = m_network->sendCustomRequest(made, request.method, body);
        body->setParent(reply);
    }
    if (isTunnel)
        reply->setProperty(destinationProperty, u"%1 through the proxy set in %2"_s.arg(
                                                    originOf(request.url), route->setting));
    watchCertificate(*reply);
    auto *call = new HttpCall(reply, request, context, std::move(callback));
    call->setParent(this);
}

void HttpClient::giveUpAll()
{
    for (HttpCall *call : findChildren<HttpCall *>(Qt::FindDirectChildrenOnly))
        call->giveUp();
}

} // namespace sb::client

#include "moc_http_client.cpp"
