#include "server/openapi/operation_errors.h"

#include "server/platform/http/error_mapping.h"

#include <set>
#include <stdexcept>

namespace sb::openapi {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using http::AuthClass;
using http::Idempotency;
using http::Method;

namespace {

using Codes = std::set<ErrorCode>;

/// Public GET routes have no database errors: probes and the OpenAPI document are served from
/// memory, and readiness reports database errors in its own response.
bool needsDatabase(const http::Route &route)
{
    return route.auth != AuthClass::Public || route.method != Method::Get;
}

void addCredentials(Codes &codes, const http::Route &route)
{
    if (route.auth == AuthClass::Public)
        return;
    codes.insert(ErrorCode::Unauthenticated);
    if (route.auth == AuthClass::Agent) {
        codes.insert({ErrorCode::AgentAuthRejected, ErrorCode::InvalidId});
        return;
    }
    if (route.overRate == http::OverRate::Refuse)
        codes.insert(ErrorCode::RateLimited);
    if (route.auth == AuthClass::Scim)
        return;
    if (route.auth == AuthClass::Session)
        codes.insert(ErrorCode::Forbidden);
    if (!route.duringPasswordChange)
        codes.insert(ErrorCode::PasswordChangeRequired);
    if (!route.duringSecondFactorSetup)
        codes.insert(ErrorCode::SecondFactorSetupRequired);
    if (route.needsFreshLogin)
        codes.insert(ErrorCode::FreshLoginRequired);
    if (!route.permission.isEmpty())
        codes.insert(ErrorCode::MissingPermission);
}

void addInput(Codes &codes, const http::Route &route, const Operation &operation)
{
    if (!route.anyQuery)
        codes.insert(ErrorCode::InvalidQuery);
    // SCIM reports a malformed ID as not found.
    if (route.path.contains('{') && route.auth != AuthClass::Scim)
        codes.insert(ErrorCode::InvalidId);
    // Of the route's own headers, only X-Claim-Id can be rejected. The others just express
    // preferences, so malformed values are ignored.
    if (operation.headers.contains(u"X-Claim-Id"_s))
        codes.insert(ErrorCode::InvalidHeader);
    // The size limit applies even where no body is read.
    if (route.method != Method::Get)
        codes.insert(ErrorCode::PayloadTooLarge);
    if (!operation.body.isEmpty())
        codes.insert({ErrorCode::InvalidJson, ErrorCode::InvalidField});
    if (route.idempotency != Idempotency::None)
        codes.insert(ErrorCode::InvalidHeader);
    if (route.idempotency == Idempotency::Replay || route.idempotency == Idempotency::Secret)
        codes.insert({ErrorCode::InProgress, ErrorCode::IdempotencyMismatch});
    if (route.idempotency == Idempotency::Secret)
        codes.insert(ErrorCode::AlreadyDone);
    if (operation.takesIfMatch)
        codes.insert({ErrorCode::InvalidHeader, ErrorCode::PreconditionFailed});
    if (route.takesUserId)
        codes.insert(ErrorCode::IdentityMismatch);
}

std::map<int, QStringList> byStatus(const Codes &codes)
{
    std::map<int, QStringList> grouped;
    for (const ErrorCode code : codes)
        grouped[http::statusOf(code)].append(core::errorCodeName(code).toString());
    return grouped;
}

} // namespace

std::map<int, QStringList> errorsOf(const http::Route &route, const Operation &operation)
{
    Codes codes;
    if (needsDatabase(route))
        codes.insert({ErrorCode::Internal, ErrorCode::Unavailable});
    addCredentials(codes, route);
    addInput(codes, route, operation);
    for (const QString &name : operation.errors) {
        const auto code = core::errorCodeFromName(name);
        if (!code)
            throw std::logic_error("no error code " + name.toStdString());
        codes.insert(*code);
    }
    return byStatus(codes);
}

std::map<int, QStringList> edgeErrors()
{
    std::map<int, QStringList> errors =
        byStatus({ErrorCode::BadRequest, ErrorCode::NotFound, ErrorCode::MethodNotAllowed,
                  ErrorCode::PayloadTooLarge, ErrorCode::UriTooLong, ErrorCode::HeaderTooLarge,
                  ErrorCode::NotImplemented, ErrorCode::Unavailable});
    // 415 is for a body that isn't JSON (see http::problem).
    errors.emplace(415, QStringList{core::errorCodeName(ErrorCode::InvalidJson).toString()});
    return errors;
}

} // namespace sb::openapi
