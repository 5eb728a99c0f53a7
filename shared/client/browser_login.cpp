#include "shared/client/browser_login.h"

#include "shared/client/typed_method.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/base64_text.h"
#include "shared/crypto/random_source.h"
#include "shared/crypto/sha256.h"

#include <QSysInfo>
#include <QTcpSocket>
#include <QUrlQuery>

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

constexpr std::size_t secretBytes = 32;
constexpr qsizetype maxHeadLength = 16 * 1024;
constexpr qsizetype maxHostNameLength = 100;

QByteArray randomWord()
{
    crypto::SystemRandom random;
    return core::toBase64Url(core::viewOf(random.bytes(secretBytes)));
}

QString valueIn(const QUrlQuery &query, const QString &name)
{
    return query.queryItemValue(name, QUrl::FullyDecoded);
}

} // namespace

BrowserLogin::BrowserLogin(const QUrl &server, const QString &program, QObject *parent)
    : QObject(parent), m_base(server.toString(QUrl::FullyEncoded)), m_program(program),
      m_verifier(randomWord()), m_state(QString::fromLatin1(randomWord()))
{
    while (m_base.endsWith(u'/'))
        m_base.chop(1);
    connect(&m_listener, &QTcpServer::newConnection, this, [this] {
        while (QTcpSocket *socket = m_listener.nextPendingConnection()) {
            connect(socket, &QTcpSocket::readyRead, this, [this, socket] { read(socket); });
            connect(socket, &QTcpSocket::disconnected, this, [this, socket] {
                m_heads.remove(socket);
                socket->deleteLater();
            });
        }
    });
}

core::Result<void> BrowserLogin::listen()
{
    if (m_listener.listen(QHostAddress::LocalHost))
        return {};
    return core::failure(
        core::ErrorCode::Unavailable,
        u"Cannot listen for the browser's response: %1"_s.arg(m_listener.errorString()));
}

QUrl BrowserLogin::address() const
{
    const QByteArray challenge = core::toBase64Url(crypto::sha256(m_verifier));
    Query query{{names::challenge, QString::fromLatin1(challenge)}, {names::state, m_state}};
    if (m_listener.isListening())
        query.emplace_back(names::port, QString::number(m_listener.serverPort()));
    if (m_maxAge)
        query.emplace_back(names::maxAge, QString::number(*m_maxAge));
    query.emplace_back(names::program, m_program);
    query.emplace_back(names::host, QSysInfo::machineHostName().left(maxHostNameLength));
    return QUrl(m_base + contract::pathOf(routes::oidcStart) + queryText(query), QUrl::StrictMode);
}

void BrowserLogin::exchange(const BrokerClient &api, const QString &code,
                            const core::SecretBytes &password, QObject *context,
                            ResponseCallback<LoginSession> callback) const
{
    api.loginWithCode(code, m_verifier, password, context, std::move(callback));
}

void BrowserLogin::prove(const BrokerClient &api, const QString &code, QObject *context,
                         ResponseCallback<void> callback) const
{
    codec::JsonWriter json;
    json.beginObject().field(u"code", code).key(u"verifier").utf8(m_verifier).endObject();
    api.exchange({.method = "POST"_ba,
                  .path = contract::pathOf(routes::oidcFreshLogin),
                  .body = json.take()},
                 context, converted(std::move(callback)));
}

void BrowserLogin::read(QTcpSocket *socket)
{
    QByteArray &head = m_heads[socket];
    head += socket->read(maxHeadLength - head.size());
    if (!head.contains("\r\n\r\n") && head.size() < maxHeadLength)
        return;
    const Arrival arrival = arrivalIn(head);
    // Emit only after the browser has disconnected, so that a program that exits on the signal
    // doesn't cut off the response.
    if (arrival.isOurs)
        connect(socket, &QTcpSocket::disconnected, this, [this, arrival] {
            if (arrival.reason.isEmpty())
                Q_EMIT arrived(arrival.code);
            else
                Q_EMIT refused(arrival.reason);
        });
    socket->write(responseTo(arrival));
    socket->disconnectFromHost();
}

/// Parses a request from the browser. Any web page can send requests to this port, so we only
/// accept one with the right `state`.
BrowserLogin::Arrival BrowserLogin::arrivalIn(const QByteArray &head) const
{
    // Empty if the first line has not ended within the limit.
    const QByteArray line = head.left(head.indexOf("\r\n"));
    const QUrlQuery query(QUrl::fromEncoded(line.split(' ').value(1)));
    if (!line.startsWith("GET /?") || valueIn(query, u"state"_s) != m_state)
        return {};
    Arrival arrival{.isOurs = true,
                    .code = valueIn(query, u"code"_s),
                    .fault = valueIn(query, u"error"_s),
                    .requestId = valueIn(query, u"request_id"_s)};
    if (arrival.code.isEmpty())
        arrival.reason = valueIn(query, u"error_description"_s);
    if (arrival.code.isEmpty() && arrival.reason.isEmpty())
        arrival.reason = u"The browser did not return a code. Try logging in again."_s;
    return arrival;
}

/// Returns the HTTP response. It redirects to a page on the server, so that the URL with the code
/// doesn't stay in the browser's history.
QByteArray BrowserLogin::responseTo(const Arrival &arrival) const
{
    if (!arrival.isOurs)
        return "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
    Query query{{names::outcome, arrival.reason.isEmpty() ? u"ok"_s : arrival.fault}};
    if (!arrival.requestId.isEmpty())
        query.emplace_back(names::reference, arrival.requestId);
    return "HTTP/1.1 303 See Other\r\nLocation: " +
           (m_base + contract::pathOf(routes::oidcResult) + queryText(query)).toLatin1() +
           "\r\nContent-Length: 0\r\nConnection: close\r\n\r\n";
}

QUrl browserServer(const QJsonValue &methods, const QUrl &server)
{
    const QUrl publicUrl(methods["public_url"_L1].toString(), QUrl::StrictMode);
    // Accept only web URLs, because any other scheme could launch a program on this machine.
    const bool isWeb = publicUrl.scheme() == "https"_L1 || publicUrl.scheme() == "http"_L1;
    return isWeb && !publicUrl.host().isEmpty() ? publicUrl : server;
}

bool needsPassword(const ApiError &error)
{
    return error.error.code == core::ErrorCode::Conflict && !error.error.details.empty() &&
           error.error.details.front().pointer == "/password"_L1;
}

} // namespace sb::client

#include "moc_browser_login.cpp"
