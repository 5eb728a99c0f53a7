#include "shared/client/http_call.h"

#include <QDateTime>
#include <QNetworkProxyFactory>
#include <QSslCertificate>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

/// Qt reports statuses of 400 and above as errors. This client treats them as responses.
bool isResponse(const QNetworkReply &reply)
{
    const QNetworkReply::NetworkError error = reply.error();
    const bool isOfStatus = (error > 200 && error < 300) || (error > 400 && error < 500) ||
                            error == QNetworkReply::ProtocolInvalidOperationError;
    return (error == QNetworkReply::NoError || isOfStatus) &&
           reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).isValid();
}

QString destinationTextOf(const QNetworkReply &reply)
{
    const QString given = reply.property(destinationProperty).toString();
    return given.isEmpty() ? originOf(reply.url()) + systemProxyText(reply) : given;
}

/// True if the connection closed and Qt tried to resend the body on a new one. That fails because
/// our bodies can be sent only once, and Qt has no message for this error.
bool isClosedWhileSending(const QNetworkReply &reply)
{
    return reply.error() == QNetworkReply::ContentReSendError;
}

/// The name of a network manager property that is set once a server has responded, which shows that
/// the address is right.
constexpr char hasResponded[] = "sbHasAnswered";

/// Suggests switching between http and https if only one side seems to use TLS. We have to guess,
/// because Qt has no error code for this.
QString schemeAdvice(const QNetworkReply &reply)
{
    if (reply.errorString().contains("wrong version number"_L1))
        return u". The server does not use TLS here. Try http://"_s;
    const bool isUnclear = reply.error() == QNetworkReply::UnknownNetworkError ||
                           reply.error() == QNetworkReply::ProtocolFailure ||
                           isClosedWhileSending(reply) ||
                           reply.error() == QNetworkReply::RemoteHostClosedError;
    const bool hasBegun = reply.attribute(QNetworkRequest::HttpStatusCodeAttribute).isValid();
    return isUnclear && !hasBegun && !reply.manager()->property(hasResponded).toBool() &&
                   reply.url().scheme() == "http"_L1
               ? u". The server did not respond with HTTP. Try https://"_s
               : QString();
}

QString adviceFor(const QNetworkReply &reply)
{
    // Check the message, because Qt has no single error code for a proxy that refuses a tunnel.
    if (reply.property(destinationProperty).isValid() &&
        reply.errorString().contains("proxy"_L1, Qt::CaseInsensitive))
        return u". Check the proxy's address, password and rules. Only Basic authentication is "
               u"supported, not NTLM or Kerberos"_s;
    return schemeAdvice(reply);
}

} // namespace

QString originOf(const QUrl &url)
{
    return url.toString(QUrl::RemovePath | QUrl::RemoveQuery | QUrl::RemoveUserInfo);
}

QString systemProxyText(const QNetworkReply &reply)
{
    QNetworkProxyFactory *system = reply.manager()->proxyFactory();
    if (!system)
        return {};
    const QNetworkProxy proxy = system->queryProxy(QNetworkProxyQuery(reply.url())).value(0);
    return proxy.hostName().isEmpty()
               ? QString()
               : u" through the proxy %1:%2"_s.arg(proxy.hostName(), QString::number(proxy.port()));
}

std::optional<ApiError> certificateErrorOf(const QNetworkReply &reply)
{
    const QByteArray refused = reply.property(refusedCertificateProperty).toByteArray();
    if (refused.isEmpty())
        return std::nullopt;
    const QString known = reply.property(certificateFaultProperty).toString();
    const QDateTime end = QSslCertificate(refused, QSsl::Der).expiryDate();
    QString fault = known;
    if (known.isEmpty())
        fault = end.isValid() && end < QDateTime::currentDateTimeUtc()
                    ? u"expired at "_s + end.toString(Qt::ISODate)
                    : u"is not trusted"_s;
    ApiError error =
        ApiError::unreachable(u"The certificate for %1 %2."_s.arg(destinationTextOf(reply), fault));
    error.refusedCertificate = refused;
    return error;
}

HttpCall::HttpCall(QNetworkReply *reply, const HttpRequest &sent, QObject *context,
                   HttpCallback callback)
    : m_reply(reply), m_context(context), m_callback(std::move(callback)), m_method(sent.method),
      m_maxResponseSize(sent.maxResponseSize)
{
    m_reply->setParent(this);
    connect(m_reply, &QNetworkReply::requestSent, this, [this] { m_isSent = true; });
    connect(m_reply, &QNetworkReply::readyRead, this, &HttpCall::checkSize);
    connect(m_reply, &QNetworkReply::finished, this, &HttpCall::finish);
    connect(m_context, &QObject::destroyed, this, &HttpCall::abandon);
    m_deadline.setSingleShot(true);
    connect(&m_deadline, &QTimer::timeout, this, &HttpCall::expire);
    m_deadline.start(sent.timeout);
}

HttpCall::~HttpCall() = default;

void HttpCall::checkSize()
{
    if (m_reply->bytesAvailable() <= m_maxResponseSize)
        return;
    m_isTooLong = true;
    m_reply->abort();
}

void HttpCall::expire()
{
    m_isLate = true;
    m_reply->abort();
}

void HttpCall::abandon()
{
    m_callback = nullptr;
    m_reply->disconnect(this);
    m_reply->abort();
    deleteLater();
}

void HttpCall::giveUp()
{
    // Do nothing if the call is already over, because its context may no longer exist.
    if (!m_callback)
        return;
    m_reply->disconnect(this);
    m_reply->abort();
    QMetaObject::invokeMethod(
        m_context,
        [callback = std::exchange(m_callback, nullptr)] {
            callback(apiFailure(ApiError::cancelled()));
        },
        Qt::QueuedConnection);
    end(apiFailure(ApiError::cancelled()));
}

void HttpCall::finish()
{
    checkSize();
    if (isResponse(*m_reply))
        m_reply->manager()->setProperty(hasResponded, true);
    if (m_isTooLong || m_isLate || !isResponse(*m_reply))
        end(apiFailure(failure()));
    else
        end(response());
}

void HttpCall::end(ApiResult<HttpResponse> response)
{
    m_deadline.stop();
    m_reply->disconnect(this);
    m_context->disconnect(this);
    deleteLater();
    if (m_callback)
        std::exchange(m_callback, nullptr)(std::move(response));
}

HttpResponse HttpCall::response()
{
    HttpResponse response;
    response.status = m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
    for (const auto &[name, value] : m_reply->rawHeaderPairs())
        response.headers.emplace_back(name.toLower(), value);
    response.body = core::SecretBytes(static_cast<std::size_t>(m_reply->bytesAvailable()));
    qint64 filled = 0;
    while (filled < static_cast<qint64>(response.body.size())) {
        const qint64 got = m_reply->read(reinterpret_cast<char *>(response.body.data()) + filled,
                                         static_cast<qint64>(response.body.size()) - filled);
        if (got <= 0)
            break;
        filled += got;
    }
    return response;
}

ApiError HttpCall::failure() const
{
    const QString destination = destinationTextOf(*m_reply);
    if (auto refused = certificateErrorOf(*m_reply)) {
        refused->isUnsent = !m_isSent;
        return std::move(*refused);
    }
    if (m_isTooLong)
        return ApiError::malformed(
            u"The response from %1 exceeds %2 bytes."_s.arg(destination).arg(m_maxResponseSize), 0);
    if (m_isLate)
        return ApiError::unreachable(u"%1 did not respond in time."_s.arg(destination));
    const QString fault =
        isClosedWhileSending(*m_reply) ? u"Connection closed"_s : m_reply->errorString();
    ApiError error = ApiError::unreachable(u"%1 %2: %3"_s.arg(
        QString::fromLatin1(m_method), destination, fault + adviceFor(*m_reply)));
    // Only these errors prove that nothing was sent. Otherwise, Qt may have sent the request on an
    // earlier connection.
    error.isUnsent = !m_isSent && (m_reply->error() == QNetworkReply::ConnectionRefusedError ||
                                   m_reply->error() == QNetworkReply::HostNotFoundError ||
                                   m_reply->error() == QNetworkReply::SslHandshakeFailedError);
    return error;
}

} // namespace sb::client

#include "moc_http_call.cpp"
