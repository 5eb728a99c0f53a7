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

/// For an answer without a message. The server's own 413 has one, and it never sends 504.
QString messageOfStatus(int status)
{
    if (status == 413)
        return u"A proxy in front of the server refuses calls of this size. Raise its limit to "
               "32 MiB. In nginx, that is client_max_body_size."_s;
    if (status == 504)
        return u"A proxy in front of the server has not got its answer in time. Check the server "
               "and the time limit of the proxy."_s;
    return u"The server responded with the status %1."_s.arg(status);
}

/// Copies the fields of a problem+json body. Any other body leaves the error unchanged.
void readProblem(const HttpResponse &response, ApiError &refusal)
{
    const auto document = codec::JsonDocument::parseObject(response.text());
    if (!document)
        return;
    const codec::JsonNode root = document->root();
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

/// Reads `max_age` of RFC 9470, section 3. Returns 0 without one.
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

bool ApiError::isTransient() const
{
    if (kind == Kind::Unreachable)
        return true;
    return kind == Kind::Refused && (status == 429 || (status >= 500 && status != 501));
}

bool ApiError::isServerAway() const
{
    return kind == Kind::Unreachable || (kind == Kind::Refused && status >= 502 && status <= 504);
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

ApiError refusalOf(const HttpResponse &response)
{
    ApiError refusal{
        .kind = ApiError::Kind::Refused,
        .status = response.status,
        .error = {.code = codeOfStatus(response.status),
                  .message = messageOfStatus(response.status)},
        .correlationId = QString::fromLatin1(response.header("x-request-id").value_or(""_ba)),
    };
    readProblem(response, refusal);
    refusal.error.retryAfterSeconds = response.retryAfterSeconds();
    refusal.error.maxAgeSeconds = maxAgeOf(response);
    return refusal;
}

} // namespace sb::client
