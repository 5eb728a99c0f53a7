// The bytes of a connection: head, chunks, target, and the headers that the server interprets.
#include "server/identity/login/client_program.h"
#include "server/middleware/client_address.h"
#include "server/platform/http/bearer_token.h"
#include "server/platform/http/chunk_check.h"
#include "server/platform/http/head_parser.h"
#include "server/platform/http/not_modified.h"
#include "server/platform/http/session_cookie.h"
#include "server/platform/http/target.h"
#include "server/platform/rest/entity_tag.h"
#include "server/platform/rest/prefer_header.h"
#include "tests/fuzz/fuzz.h"
#include "tests/fuzz/http_framing.h"

namespace sb::fuzz {

using namespace Qt::StringLiterals;

namespace {

void checkChunks(const QByteArray &body, qsizetype step)
{
    http::ChunkCheck inPieces;
    qsizetype sum = 0;
    for (qsizetype at = 0; at < body.size() && sum >= 0; at += step) {
        const qsizetype read = inPieces.read(body.mid(at, step));
        sum = read < 0 ? -1 : sum + read;
    }
    require(http::ChunkCheck().read(body) == sum, "chunks read the same in pieces");
}

void checkHead(const http::Head &head)
{
    require(head.chunked != head.contentLength.has_value(), "a body has one framing");
    QByteArray text = head.methodName + ' ' + head.target +
                      (head.isOldVersion ? " HTTP/1.0\r\n" : " HTTP/1.1\r\n");
    for (const auto &[name, value] : head.headers)
        text += name + ": " + value + "\r\n";
    const auto again = http::parseHead(QByteArray(text + "\r\n"), {});
    require(again && again->headers == head.headers && again->target == head.target &&
                again->contentLength == head.contentLength,
            "a written head reads the same");
    if (const auto target = http::parseTarget(head.target)) {
        QByteArray path;
        for (const QString &segment : target->segments)
            path += '/' + segment.toUtf8();
        require(path == QByteArray::fromPercentEncoding(target->path),
                "the router sees the path that a proxy sees");
    }
}

void checkHeaders(const http::Request &request)
{
    const http::SessionCookie cookie;
    require(!cookie.tokenIn(request).value_or("").contains(';'), "a token is from one cookie");
    (void)cookie.isFromOwnPage(request);
    (void)http::bearerTokenOf(request);
    (void)http::unlessKnown({.headers = {{"ETag", "\"3\""}}}, request);
    (void)handlers::ifMatchOf(request);
    (void)handlers::wantsRepresentation(request);
    (void)domain::clientProgramFrom(QString::fromUtf8(request.header("user-agent").value_or("")));
}

void checkAddress(http::Request request, middleware::ProxyHeader header)
{
    const middleware::TrustedProxies trusted{{{QHostAddress(u"10.0.0.0"_s), 8}}, header};
    request.call.peerAddress = u"10.0.0.1"_s;
    require(!QHostAddress(middleware::clientAddress(request, trusted)).isNull(),
            "a client has an address");
    request.headers.emplace_back("x-forwarded-for", "192.0.2.7");
    request.headers.emplace_back("forwarded", "for=192.0.2.7");
    require(middleware::clientAddress(request, trusted) == u"192.0.2.7",
            "the address from the proxy wins");
}

} // namespace

void checkInput(const QByteArray &input)
{
    checkFraming(input);
    const qsizetype end = http::endOfHead(input);
    if (end < 0)
        return;
    require(http::endOfHead(input.first(end)) == end && http::endOfHead(input.first(end - 1)) < 0,
            "a head ends with its last byte");
    checkChunks(input.sliced(end), 1 + end % 5);
    const auto head = http::parseHead(input.first(end), {});
    if (!head)
        return;
    const QByteArray joined = input.first(end).replace("\r\n", "");
    require(!joined.contains('\r') && !joined.contains('\n') && !joined.contains('\0'),
            "a head has no stray line end");
    checkHead(*head);
    const http::Request request{.method = head->method, .headers = head->headers};
    checkHeaders(request);
    checkAddress(request, middleware::ProxyHeader::XForwardedFor);
    checkAddress(request, middleware::ProxyHeader::Forwarded);
}

} // namespace sb::fuzz
