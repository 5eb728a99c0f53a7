#include "server/platform/http/error_mapping.h"

#include "server/platform/http/bearer_token.h"
#include "server/platform/http/route.h"
#include "server/platform/http/upgrade_advice.h"
#include "shared/codec/json_writer.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <functional>
#include <span>
#include <vector>

namespace sb::http {

using namespace Qt::StringLiterals;
using core::ErrorCode;

namespace {

struct KnownStatus
{
    int number = 500;
    const char *phrase = "Internal Server Error";
    std::vector<ErrorCode> codes = {};
};

/// Returns the first status for which `isWanted` returns true, or 500 if there is none.
KnownStatus findStatus(const std::function<bool(const KnownStatus &)> &isWanted)
{
    using enum ErrorCode;
    static const std::vector<KnownStatus> known{
        {200, "OK", {}},
        {201, "Created", {}},
        {204, "No Content", {}},
        {303, "See Other", {}},
        {304, "Not Modified", {}},
        {308, "Permanent Redirect", {}},
        {400,
         "Bad Request",
         {InvalidJson, InvalidField, InvalidId, InvalidQuery, InvalidHeader, BadRequest}},
        {401,
         "Unauthorized",
         {Unauthenticated, InvalidCredentials, SecondFactorRequired, FreshLoginRequired,
          AgentAuthRejected}},
        {403,
         "Forbidden",
         {MissingPermission, IdentityMismatch, OutOfScope, Escalation, PasswordChangeRequired,
          SecondFactorSetupRequired, SelfApproval, NotEligible, NotInLock, Forbidden}},
        {404, "Not Found", {NotFound}},
        {405, "Method Not Allowed", {MethodNotAllowed}},
        {409,
         "Conflict",
         {NotPending, AlreadyVoted, NotReady, WrongState, ClaimLost, DekSpent, Conflict, InProgress,
          AlreadyDone, LastAdmin}},
        {410, "Gone", {WrapConsumed, WrapExpired}},
        {412, "Precondition Failed", {PreconditionFailed}},
        {413, "Content Too Large", {PayloadTooLarge}},
        {414, "URI Too Long", {UriTooLong}},
        {415, "Unsupported Media Type", {}},
        {422,
         "Unprocessable Content",
         {InvalidValue, InvalidTarget, EnvironmentMismatch, ClusterAmbiguous, NoWorkflow,
          SignatureRequired, JobTypeNotSupported, IdempotencyMismatch}},
        {429, "Too Many Requests", {RateLimited, LockedOut}},
        {431, "Request Header Fields Too Large", {HeaderTooLarge}},
        {501, "Not Implemented", {NotImplemented}},
        {503, "Service Unavailable", {Unavailable}},
    };
    const auto found = std::find_if(known.begin(), known.end(), isWanted);
    return found == known.end() ? KnownStatus() : *found;
}

} // namespace

int statusOf(ErrorCode code)
{
    const auto hasCode = [&](const KnownStatus &status) {
        return std::ranges::contains(status.codes, code);
    };
    return findStatus(hasCode).number;
}

QByteArray reasonPhrase(int number)
{
    return findStatus([&](const KnownStatus &status) { return status.number == number; }).phrase;
}

namespace {

/// Returns the message for the client. Hides the internal details of server errors.
QString publicMessage(const core::Error &error, int status)
{
    if (status == 500)
        return u"The server encountered an error. Search its log for this correlation ID to find "
               u"the cause."_s;
    if (status == 503 && error.message.isEmpty())
        return u"The server is temporarily unavailable. Try again later."_s;
    const QString message = core::textOf(error);
    return message.isEmpty() ? QString::fromLatin1(reasonPhrase(status)) : message;
}

/// Returns the WWW-Authenticate parameters that ask the client to reauthenticate the user
/// (RFC 9470, section 3).
QByteArray reauthenticationChallenge(const core::Error &error)
{
    if (error.code != ErrorCode::FreshLoginRequired)
        return {};
    return ", error=\"insufficient_user_authentication\", max_age=" +
           QByteArray::number(error.maxAgeSeconds);
}

Response problemDocument(const core::Error &error, const ShownError &shown)
{
    const int status = shown.status;
    const QString &message = shown.message;
    const QString &requestId = shown.requestId;
    const QString code = core::errorCodeName(error.code).toString();
    codec::JsonWriter json;
    json.beginObject()
        .field(u"type", u"urn:sb:error:"_s + code)
        .field(u"title", QString::fromLatin1(reasonPhrase(status)))
        .field(u"status", status)
        .field(u"detail", message)
        .field(u"instance", u"urn:sb:request-id:"_s + requestId)
        .field(u"error", code)
        .field(u"message", message)
        .field(u"correlation_id", requestId);
    if (!error.details.empty() && status < 500) {
        json.key(u"errors").beginArray();
        // List every failed precondition, such as a value problem, because a user confirms them all
        // at once. Their number is limited by the number of keys.
        const std::size_t count = status == 412
                                      ? error.details.size()
                                      : std::min(error.details.size(), core::maxValidationErrors);
        for (const core::ErrorDetail &detail : std::span(error.details).first(count))
            json.beginObject()
                .field(u"pointer", detail.pointer)
                .field(u"detail", detail.detail)
                .endObject();
        json.endArray();
    }
    json.endObject();
    return {.status = status, .body = json.take(), .contentType = "application/problem+json"};
}

Response written(const core::Error &error, int status, const QString &requestId,
                 const Route *route = nullptr)
{
    const ShownError shown{.code = error.code,
                           .status = status,
                           .message = publicMessage(error, status),
                           .requestId = requestId};
    auto formatted = route && route->errorFormat ? route->errorFormat(shown) : std::nullopt;
    Response response = formatted ? std::move(*formatted) : problemDocument(error, shown);
    if (status == 401)
        response.headers.emplace_back("WWW-Authenticate", "Bearer realm=\"secret-broker\"" +
                                                              reauthenticationChallenge(error));
    if (status == 429 || status == 503)
        response.headers.emplace_back("Retry-After",
                                      QByteArray::number(std::max(1, error.retryAfterSeconds)));
    return response;
}

bool showsRefusedToken(const core::Error &error, const Request &request)
{
    return error.code == ErrorCode::Unauthenticated && request.route &&
           request.route->auth != AuthClass::Agent && bearerTokenOf(request);
}

/// Returns a 415 response if the body is in a format other than JSON. Returns std::nullopt for
/// malformed JSON, which is better reported with the position of the error. Content-Type alone
/// isn't a reason to reject a body: `curl -d` labels JSON as a form, and scripts rely on that.
std::optional<Response> refusalOfFormat(const Request &request)
{
    const QByteArrayView text = QByteArrayView(request.body).trimmed();
    if (request.body.isEmpty() || text.startsWith('{') || text.startsWith('['))
        return std::nullopt;
    const auto refusal = [&](const QString &message, const QByteArray &header,
                             const QByteArray &accepted) {
        Response response = written({.code = ErrorCode::InvalidJson, .message = message}, 415,
                                    request.call.requestId, request.route);
        // List what we accept instead (RFC 9110, section 15.5.16).
        response.headers.emplace_back(header, accepted);
        return response;
    };
    const QByteArray coding = request.header("content-encoding").value_or(QByteArray()).toLower();
    if (!coding.isEmpty() && coding != "identity")
        return refusal(
            u"The content encoding %1 is not supported. Send the body without Content-Encoding."_s
                .arg(QString::fromLatin1(coding.left(60))),
            "Accept-Encoding", "identity");
    const QByteArray header = request.header("content-type").value_or(QByteArray());
    const QByteArray type = header.split(';').constFirst().trimmed().toLower();
    if (type.isEmpty() || type.endsWith("/json") || type.endsWith("+json"))
        return std::nullopt;
    return refusal(u"The content type %1 is not supported. Use application/json."_s.arg(
                       QString::fromLatin1(type.left(60))),
                   "Accept", "application/json");
}

} // namespace

Response problem(const core::Error &error, const QString &requestId)
{
    return written(error, statusOf(error.code), requestId);
}

Response problem(const core::Error &error, const Request &request)
{
    if (error.code == ErrorCode::InvalidJson) {
        if (auto refusal = refusalOfFormat(request))
            return std::move(*refusal);
    }
    Response response = written(withUpgradeAdvice(error, request), statusOf(error.code),
                                request.call.requestId, request.route);
    if (showsRefusedToken(error, request)) {
        for (auto &[name, value] : response.headers) {
            // Signal to the client that it needs a different token (RFC 6750, section 3.1).
            if (name == "WWW-Authenticate")
                value += ", error=\"invalid_token\"";
        }
    }
    return response;
}

Response busy(const QString &requestId)
{
    return problem({.code = core::ErrorCode::Unavailable,
                    .message = u"The server is busy. Try again."_s,
                    .retryAfterSeconds = 1},
                   requestId);
}

} // namespace sb::http
