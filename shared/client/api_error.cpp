#include "shared/client/api_error.h"

#include "shared/codec/json_reader.h"
#include "shared/core/wording.h"

namespace sb::client {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

constexpr qsizetype maxQuotedTextLength = 500;

ErrorCode codeOfStatus(int status)
{
    switch (status) {
    case 400:
        return ErrorCode::BadRequest;
    case 401:
        return ErrorCode::Unauthenticated;
    case 403:
        return ErrorCode::Forbidden;
    case 404:
        return ErrorCode::NotFound;
    case 405:
        return ErrorCode::MethodNotAllowed;
    case 409:
        return ErrorCode::Conflict;
    case 410:
        return ErrorCode::WrapConsumed;
    case 412:
        return ErrorCode::PreconditionFailed;
    case 413:
        return ErrorCode::PayloadTooLarge;
    case 414:
        return ErrorCode::UriTooLong;
    case 429:
        return ErrorCode::RateLimited;
    case 431:
        return ErrorCode::HeaderTooLarge;
    case 501:
        return ErrorCode::NotImplemented;
    case 502:
    case 503:
    case 504:
        return ErrorCode::Unavailable;
    default:
        return status >= 500 ? ErrorCode::Internal : ErrorCode::InvalidValue;
    }
}

bool hasMediaType(const HttpResponse &response, QByteArrayView type)
{
    const QByteArray given = response.header("content-type").value_or(QByteArray());
    return given.split(';').first().trimmed().toLower() == type;
}

/// True for an error response from our API, from SCIM or from a probe. An `error` member alone
/// isn't enough, because gateways send JSON with one too.
bool isRefusalOfServer(const HttpResponse &response)
{
    const auto document = codec::JsonDocument::parseObject(response.text());
    const auto textOf = [&](QStringView name) {
        const auto member = document ? document->root().member(name) : std::nullopt;
        return member && member->isString() ? member->toText() : QString();
    };
    if (textOf(u"error").isEmpty())
        return response.status == 503 && textOf(u"status") == "not_ready"_L1;
    return hasMediaType(response, "application/problem+json") ||
           !textOf(u"correlation_id").isEmpty();
}

/// True for JSON such as {"message":"Back soon"}, which can't be from the server, because all its
/// results have other members. We can't go by headers, because proxies add and remove them.
bool isGatewayNotice(const HttpResponse &response)
{
    constexpr qsizetype longestNotice = 4096;
    if (std::cmp_greater(response.body.size(), longestNotice))
        return false;
    const auto document = codec::JsonDocument::parseObject(response.text());
    if (!document)
        return false;
    static const QStringList messageMembers{u"message"_s, u"msg"_s, u"error"_s, u"detail"_s,
                                            u"maintenance"_s};
    static const QStringList otherMembers{u"status"_s,      u"statuscode"_s, u"code"_s,
                                          u"title"_s,       u"success"_s,    u"timestamp"_s,
                                          u"retry_after"_s, u"request_id"_s};
    bool isNotice = false;
    for (const auto &[name, value] : document->root().members()) {
        if (messageMembers.contains(name, Qt::CaseInsensitive))
            isNotice = true;
        else if (!otherMembers.contains(name, Qt::CaseInsensitive))
            return false;
    }
    return isNotice;
}

QString adviceOnForeign(const HttpResponse &response)
{
    const int status = response.status;
    if (const auto location = response.header("location"); location && status / 100 == 3) {
        // Drop the user info, query and fragment, which may contain a gateway's tokens.
        const QString target = QUrl(QString::fromUtf8(*location))
                                   .toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery |
                                             QUrl::RemoveFragment | QUrl::FullyEncoded);
        return u"It redirects to %1. Check the server address and the proxy rules."_s.arg(
            core::quoted(target.left(maxQuotedTextLength)));
    }
    if (status == 413)
        return u"The call exceeds the proxy's size limit. Raise the limit to 32 MiB "
               u"(client_max_body_size in nginx)."_s;
    if (status == 504)
        return u"Check the server and the proxy's timeout."_s;
    if (status / 100 == 4 && status != 404)
        return u"Check the proxy or firewall rules."_s;
    return u"Check that the server is running and that the address is correct."_s;
}

/// Returns the status of a refusal or of a foreign response, or 0 for other errors.
int refusingStatusOf(const ApiError &error)
{
    return error.kind == ApiError::Kind::Refused ? error.status : error.foreignStatus;
}

ApiError refusalWithStatus(int status)
{
    return {.kind = ApiError::Kind::Refused,
            .status = status,
            .error = {.code = codeOfStatus(status),
                      .message = u"The server responded with status %1."_s.arg(status)}};
}

/// Copies the fields of a problem+json body.
void readProblem(const codec::JsonNode &root, ApiError &refusal)
{
    const auto textOf = [](const codec::JsonNode &object, QStringView name) {
        const auto member = object.member(name);
        return member && member->isString() ? member->toText().left(maxQuotedTextLength)
                                            : QString();
    };
    refusal.codeName = textOf(root, u"error");
    if (const auto code = core::errorCodeFromName(refusal.codeName))
        refusal.error.code = *code;
    if (const QString message = textOf(root, u"message"); !message.isEmpty())
        refusal.error.message = message;
    else if (const QString detail = textOf(root, u"detail"); !detail.isEmpty())
        refusal.error.message = detail;
    if (const QString id = textOf(root, u"correlation_id"); !id.isEmpty())
        refusal.correlationId = id;
    const auto errors = root.member(u"errors");
    if (!errors || !errors->isArray())
        return;
    for (const codec::JsonNode &each : errors->elements()) {
        if (each.isObject())
            refusal.error.details.push_back({textOf(each, u"pointer"), textOf(each, u"detail")});
    }
}

/// Returns `max_age` from the WWW-Authenticate header (RFC 9470, section 3), or 0 if it's absent.
int maxAgeOf(const HttpResponse &response)
{
    const QByteArray challenge = response.header("www-authenticate").value_or(QByteArray());
    static constexpr QByteArrayView name = "max_age=";
    const qsizetype at = challenge.indexOf(name);
    if (at < 0)
        return 0;
    const QByteArray value = challenge.sliced(at + name.size()).split(',').first().trimmed();
    return QByteArray(value).replace('"', "").toInt();
}

} // namespace

bool ApiError::isFromGateway() const
{
    return foreignStatus / 100 == 2 || foreignStatus == 404;
}

bool ApiError::isTransient() const
{
    const int httpStatus = refusingStatusOf(*this);
    return isServerAway() || httpStatus == 429 || (httpStatus >= 500 && httpStatus != 501);
}

bool ApiError::isServerAway() const
{
    const int httpStatus = refusingStatusOf(*this);
    return kind == Kind::Unreachable || isFromGateway() || (httpStatus >= 502 && httpStatus <= 504);
}

QString ApiError::toText() const
{
    QString text;
    if (status != 0)
        text = QString::number(status) + u' ';
    if (!codeName.isEmpty())
        text += codeName + u": "_s;
    return text + core::textOf(error);
}

ApiError ApiError::unreachable(const QString &message)
{
    return {.kind = Kind::Unreachable,
            .error = {.code = ErrorCode::Unavailable, .message = message}};
}

ApiError ApiError::malformed(const QString &message, int status)
{
    return {.kind = Kind::Malformed,
            .status = status,
            .error = {.code = ErrorCode::Internal, .message = message}};
}

ApiError ApiError::cancelled()
{
    return {.kind = Kind::Cancelled,
            .error = {.code = ErrorCode::Unavailable, .message = u"The call was cancelled."_s}};
}

ApiError foreignError(const HttpResponse &response)
{
    ApiError foreign{
        .kind = ApiError::Kind::Foreign,
        .error =
            {.code = ErrorCode::Unavailable,
             .message =
                 u"A proxy or another service responded instead of the server, with status %1. %2"_s
                     .arg(QString::number(response.status), adviceOnForeign(response))},
        .foreignStatus = response.status};
    foreign.error.retryAfterSeconds = response.retryAfterSeconds();
    return foreign;
}

ApiError refusalOf(const HttpResponse &response)
{
    ApiError refusal = refusalWithStatus(response.status);
    refusal.correlationId = QString::fromLatin1(response.header("x-request-id").value_or(""_ba));
    if (const auto document = codec::JsonDocument::parseObject(response.text()))
        readProblem(document->root(), refusal);
    refusal.error.retryAfterSeconds = response.retryAfterSeconds();
    refusal.error.maxAgeSeconds = maxAgeOf(response);
    return refusal;
}

ApiError refusalOf(const codec::JsonNode &problem)
{
    codec::ObjectReader reader(problem, codec::Strictness::Lenient);
    ApiError refusal = refusalWithStatus(static_cast<int>(reader.integer(u"status").value_or(0)));
    readProblem(problem, refusal);
    return refusal;
}

std::optional<ApiError> errorIn(const HttpResponse &response, QByteArrayView accepted)
{
    const int status = response.status;
    // A 204 counts as success only for JSON calls, because a stream never responds with it.
    if (status == 204
            ? accepted == "application/json"_ba
            : status / 100 == 2 && hasMediaType(response, accepted) && !isGatewayNotice(response))
        return std::nullopt;
    if (status >= 400 && isRefusalOfServer(response))
        return refusalOf(response);
    // This text is the only way to recognize the server's own redirect.
    if (status == 308 && response.text().startsWith("Behind a proxy, a path must not"))
        return ApiError::malformed(u"The server received a path containing // or escaped letters. "
                                   u"Check the server address and how the proxy rewrites paths."_s,
                                   status);
    return foreignError(response);
}

} // namespace sb::client
