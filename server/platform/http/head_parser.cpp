#include "server/platform/http/head_parser.h"

#include <algorithm>

#include <QByteArrayList>
#include <QRegularExpression>

namespace sb::http {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr qint64 maxLengthDigits = 15;

core::Failure malformed(const QString &why)
{
    return failure(ErrorCode::BadRequest, why);
}

/// RFC 9110, section 5.6.2.
const QString tokenPattern = u"[!#$%&'*+.^_`|~0-9A-Za-z-]+"_s;

Method methodOf(QByteArrayView name)
{
    const auto known = std::find_if(methodNames.begin(), methodNames.end(),
                                    [&](const auto &method) { return method.first == name; });
    return known == methodNames.end() ? Method::Other : known->second;
}

/// Accepts a target in origin form or absolute form. In the latter, the scheme and authority are
/// dropped.
Result<void> parseRequestLine(const QString &line, const Limits &limits, Head &head)
{
    static const QRegularExpression grammar(
        uR"(\A(%1) (?|(/[!"$-~]*)|https?://[^/\x00- ]+(/[!"$-~]*)?) HTTP/1\.([01])\z)"_s.arg(
            tokenPattern));
    const auto parts = grammar.match(line);
    if (!parts.hasMatch())
        return malformed(u"The request line is not valid."_s);
    head.methodName = parts.captured(1).toLatin1();
    head.method = methodOf(head.methodName);
    head.target = parts.capturedLength(2) > 0 ? parts.captured(2).toLatin1() : "/";
    if (head.target.size() > limits.targetBytes)
        return failure(ErrorCode::UriTooLong, u"The request target is longer than 8 KiB."_s);
    head.isOldVersion = parts.capturedView(3) == u"0";
    head.keepAlive = !head.isOldVersion;
    return {};
}

Result<void> parseField(const QString &line, Head &head)
{
    // A line that starts with white space is obsolete line folding and fails here.
    static const QRegularExpression grammar(uR"(\A(%1):([\t -~\x80-\xff]*)\z)"_s.arg(tokenPattern));
    const auto parts = grammar.match(line);
    if (!parts.hasMatch())
        return malformed(u"A header is not valid."_s);
    head.headers.emplace_back(parts.captured(1).toLower().toLatin1(),
                              parts.captured(2).toLatin1().trimmed());
    return {};
}

Result<void> readFramingField(Head &head, const QByteArray &name, const QByteArray &value)
{
    if (name == "host") {
        static const QRegularExpression host(uR"(\A[!#$%&'*+.^_`|~0-9A-Za-z:[\]()=,;-]+\z)"_s);
        if (!host.match(QString::fromLatin1(value)).hasMatch())
            return malformed(u"The Host header is not valid."_s);
    } else if (name == "content-length") {
        const bool isNumber =
            !value.isEmpty() && value.size() <= maxLengthDigits &&
            std::all_of(value.begin(), value.end(), [](char c) { return c >= '0' && c <= '9'; });
        if (!isNumber || head.contentLength)
            return malformed(u"The Content-Length header is not valid."_s);
        head.contentLength = value.toLongLong();
    } else if (name == "transfer-encoding") {
        if (head.chunked || value.toLower() != "chunked")
            return failure(ErrorCode::NotImplemented,
                           u"The server only supports chunked transfer encoding."_s);
        head.chunked = true;
    } else if (name == "connection") {
        head.keepAlive = head.keepAlive && !listsToken(value, "close");
    } else if (name == "expect") {
        if (value.toLower() != "100-continue")
            return malformed(u"The Expect header must be 100-continue."_s);
        head.expectsContinue = true;
    } else if (name == "upgrade" && listsToken(value, "websocket")) {
        // Reject this ourselves, because Qt's server would close the connection without a response.
        return failure(ErrorCode::NotImplemented, u"The server does not support WebSockets."_s);
    }
    return {};
}

Result<void> readFraming(Head &head)
{
    // At this point, `keepAlive` only reflects the HTTP version.
    const bool isHttp10 = !head.keepAlive;
    int hosts = 0;
    for (const auto &[name, value] : head.headers) {
        hosts += name == "host" ? 1 : 0;
        if (auto read = readFramingField(head, name, value); !read)
            return read;
    }
    // RFC 9112, section 3.2: an HTTP/1.0 client, such as a health probe, may omit Host.
    if (hosts != 1 && !(isHttp10 && hosts == 0))
        return malformed(u"The request must have exactly one Host header."_s);
    // RFC 9112, section 6.1: an HTTP/1.0 sender may not support chunks, so its framing is not
    // trusted.
    if (head.chunked && isHttp10)
        return malformed(u"HTTP/1.0 does not support Transfer-Encoding."_s);
    if (head.chunked && head.contentLength)
        return malformed(u"The request must not have both Content-Length and Transfer-Encoding."_s);
    if (!head.chunked && !head.contentLength)
        head.contentLength = 0;
    return {};
}

} // namespace

qsizetype endOfHead(QByteArrayView received)
{
    for (qsizetype at = received.indexOf('\n'); at >= 0; at = received.indexOf('\n', at + 1)) {
        if (at == 0 || received[at - 1] != '\r')
            return at + 1;
        if (at >= 3 && received[at - 2] == '\n')
            return at + 1;
        if (at == 1)
            return at + 1;
    }
    return -1;
}

bool listsToken(QByteArrayView value, QByteArrayView token)
{
    for (const QByteArray &item : value.toByteArray().toLower().split(',')) {
        if (item.trimmed() == token)
            return true;
    }
    return false;
}

Result<Head> parseHead(QByteArrayView text, const Limits &limits)
{
    const QString lines = QString::fromLatin1(text);
    if (!lines.endsWith(u"\r\n\r\n"))
        return malformed(u"Header lines must end with CR LF."_s);
    Head head;
    bool isFirst = true;
    // The request line and header grammars reject any other CR or LF.
    for (const QString &line : lines.chopped(4).split(u"\r\n"_s)) {
        if (const auto read =
                isFirst ? parseRequestLine(line, limits, head) : parseField(line, head);
            !read)
            return failure(read);
        isFirst = false;
        if (head.headers.size() > static_cast<std::size_t>(limits.headers))
            return failure(ErrorCode::HeaderTooLarge, u"The request has too many headers."_s);
    }
    if (const auto framed = readFraming(head); !framed)
        return failure(framed);
    return head;
}

} // namespace sb::http
