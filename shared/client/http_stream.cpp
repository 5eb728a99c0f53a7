#include "shared/client/http_stream.h"

#include "shared/client/http_call.h"

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

/// Bytes that Qt buffers while the receiver is busy.
constexpr qint64 readAhead = 256 * 1024;
/// The maximum number of bytes to keep from the body of an error response.
constexpr qsizetype largestRefusal = 64 * 1024;

} // namespace

HttpStream::HttpStream(QNetworkReply *reply, std::chrono::milliseconds silence) : m_reply(reply)
{
    m_reply->setParent(this);
    m_reply->setReadBufferSize(readAhead);
    connect(m_reply, &QNetworkReply::readyRead, this, &HttpStream::read);
    connect(m_reply, &QNetworkReply::metaDataChanged, this, &HttpStream::read);
    connect(m_reply, &QNetworkReply::finished, this, &HttpStream::finish);
    m_silence.setSingleShot(true);
    m_silence.setInterval(silence);
    connect(&m_silence, &QTimer::timeout, this, &HttpStream::failOnSilence);
    m_silence.start();
}

HttpStream::~HttpStream()
{
    m_reply->disconnect(this);
    m_reply->abort();
}

int HttpStream::status() const
{
    return m_reply->attribute(QNetworkRequest::HttpStatusCodeAttribute).toInt();
}

std::optional<ApiError> HttpStream::takeError()
{
    HttpResponse response{.status = status(), .body = core::SecretBytes::takeFrom(m_refusal)};
    for (const auto &[name, value] : m_reply->rawHeaderPairs())
        response.headers.emplace_back(name.toLower(), value);
    return errorIn(response, m_reply->request().rawHeader("Accept"));
}

void HttpStream::read()
{
    const int httpStatus = status();
    if (m_isOver || httpStatus == 0)
        return;
    m_silence.start();
    if (httpStatus < 200 || httpStatus >= 300) {
        m_refusal += m_reply->readAll();
        if (m_refusal.size() > largestRefusal)
            fail(takeError().value());
        return;
    }
    if (!m_isOpen) {
        if (const auto error = takeError())
            return fail(*error);
        m_isOpen = true;
        Q_EMIT opened();
    }
    if (const QByteArray bytes = m_reply->readAll(); !bytes.isEmpty())
        Q_EMIT received(bytes);
}

void HttpStream::finish()
{
    read();
    if (m_isOver)
        return;
    if (status() >= 300) {
        fail(takeError().value());
    } else if (m_reply->error() != QNetworkReply::NoError) {
        fail(certificateErrorOf(*m_reply).value_or(
            ApiError::unreachable(m_reply->errorString() + systemProxyText(*m_reply))));
    } else {
        m_isOver = true;
        m_silence.stop();
        Q_EMIT ended();
    }
}

void HttpStream::failOnSilence()
{
    fail(ApiError::unreachable(u"The server stopped sending data."_s));
}

void HttpStream::fail(const ApiError &error)
{
    if (std::exchange(m_isOver, true))
        return;
    m_silence.stop();
    m_reply->disconnect(this);
    m_reply->abort();
    Q_EMIT failed(error);
}

} // namespace sb::client

#include "moc_http_stream.cpp"
