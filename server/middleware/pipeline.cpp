#include "server/middleware/pipeline.h"

#include "server/platform/http/dispatcher.h"
#include "server/platform/http/error_mapping.h"
#include "server/platform/http/not_modified.h"
#include "server/platform/http/refusal.h"
#include "server/platform/http/router.h"

#include <algorithm>

namespace sb::middleware {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using http::Response;

namespace {

constexpr qsizetype maxKeyLength = 255;
constexpr char entityTagHeader[] = "ETag";

bool isKey(const QByteArray &text)
{
    return !text.isEmpty() && text.size() <= maxKeyLength &&
           std::all_of(text.begin(), text.end(), [](char c) { return c > 0x20 && c < 0x7f; });
}

QString entityTagOf(const Response &response)
{
    const auto found =
        std::find_if(response.headers.begin(), response.headers.end(),
                     [](const auto &header) { return header.first == entityTagHeader; });
    return found == response.headers.end() ? QString() : QString::fromLatin1(found->second);
}

Response responseOf(const services::CallResponse &stored, const http::Request &request)
{
    Response response = Response::json(stored.body, stored.status);
    response.resourceId = stored.resourceId;
    if (stored.body.isEmpty())
        response.contentType.clear();
    if (!stored.entityTag.isEmpty())
        response.headers.emplace_back(entityTagHeader, stored.entityTag.toLatin1());
    if (request.route->adaptReplay)
        response = request.route->adaptReplay(request, response);
    response.headers.emplace_back("Idempotency-Replayed", "true");
    return response;
}

/// Adds the new resource's Location header to a 201 response (RFC 9110, section 15.3.2).
void addLocation(Response &response, const http::Request &request)
{
    if (response.status == 201 && !response.resourceId.isEmpty() &&
        !request.route->itemsAt.isEmpty())
        response.headers.emplace_back("Location", request.route->itemsAt + '/' +
                                                      response.resourceId.toLatin1());
}

/// Calls the handler and converts a thrown Refusal into an error, so that throwing and returning an
/// error have the same result.
Result<Response> resultOf(const http::Handler &handler, const http::Request &request)
{
    try {
        return handler(request);
    } catch (http::Refusal &refusal) {
        return failure(refusal.error());
    }
}

Result<Response> callHandler(const http::Request &request)
{
    return resultOf(request.route->handler, request);
}

} // namespace

Response Pipeline::handle(http::Request &request) const
{
    return runStep(request, request.route->workerPool,
                   [&](const http::Request &) { return run(request); });
}

Response Pipeline::handleInner(http::Request &request) const
{
    if (const auto admitted = m_parts.admission.authenticate(request); !admitted)
        return http::problem(admitted.error(), request);
    auto result = callHandler(request);
    return result ? std::move(*result) : http::problem(result.error(), request);
}

Result<Response> Pipeline::performInner(http::Request &request) const
{
    if (const auto admitted = m_parts.admission.admit(request); !admitted)
        return failure(admitted);
    return callHandler(request);
}

std::optional<Response> Pipeline::refuseInner(const http::Request &request)
{
    const auto may = Admission::checkActor(request);
    return may ? std::nullopt : std::optional(http::problem(may.error(), request));
}

Response Pipeline::runStep(const http::Request &request, http::WorkerPool workerPool,
                           const http::Handler &step) const
{
    Response response;
    std::optional<core::Error> error;
    try {
        if (auto result = resultOf(step, request)) {
            response = std::move(*result);
            addLocation(response, request);
        } else {
            error = result.error();
            // Audit refusals that occurred outside a unit of work. Refusals of unauthenticated
            // callers are counted elsewhere.
            if (request.call.actor.kind != domain::IdentityKind::Anonymous)
                m_parts.unitOfWork.auditRefusal(request.call, *error);
        }
    } catch (const std::exception &exception) {
        error = m_parts.errorOf(exception, request.call);
    }
    if (error) {
        response = http::problem(*error, request);
        const bool isBusy =
            error->code == ErrorCode::Unavailable || error->code == ErrorCode::RateLimited;
        if (workerPool == http::WorkerPool::Password && isBusy)
            response.pause = http::pauseOfPasswords;
    }
    if (response.next.work)
        response.next.work = [this, &request, next = response.next] {
            return runStep(request, next.workerPool,
                           [&](const http::Request &) { return next.work(); });
        };
    response.headers.append_range(request.responseHeaders);
    return response;
}

Result<Response> Pipeline::run(http::Request &request) const
{
    const auto admitted = m_parts.admission.admit(request);
    // Count the call even if an authenticated caller lacks permission, because each refusal adds an
    // audit row.
    auto limited = m_parts.rateLimit.count(request);
    if (!limited)
        return failure(limited);
    if (!admitted)
        return failure(admitted);
    m_parts.sessionUses.note(request.call);
    if (*limited)
        return std::move(**limited);
    // Go clients made by openapi-generator send `null` for an absent body.
    if (request.route->mayOmitBody && request.body.trimmed() == "null")
        request.body.clear();
    const auto key = request.header("idempotency-key");
    if (!key || request.route->idempotency == http::Idempotency::None) {
        auto result = callHandler(request);
        return result ? http::unlessKnown(std::move(*result), request) : std::move(result);
    }
    if (!isKey(*key))
        return failure(ErrorCode::InvalidHeader,
                       u"The Idempotency-Key header must be 1 to 255 visible ASCII characters."_s);
    return request.route->idempotency == http::Idempotency::Handler ? callHandler(request)
                                                                    : runOnce(request, *key);
}

Result<Response> Pipeline::runOnce(const http::Request &request, const QByteArray &key) const
{
    Response fresh;
    const services::IdempotentCall call{.key = QString::fromLatin1(key),
                                        .method = QString::fromLatin1(nameOf(request.method)),
                                        .path = QString::fromLatin1(request.path),
                                        .body = request.body,
                                        .isSecret = request.route->idempotency ==
                                                    http::Idempotency::Secret};
    const auto response = m_parts.idempotentCalls.perform(
        request.call, call, [&]() -> Result<services::CallResponse> {
            auto result = callHandler(request);
            if (!result)
                return failure(result);
            fresh = std::move(*result);
            return services::CallResponse{.status = fresh.status,
                                          // A secret response isn't stored, so don't copy it.
                                          .body = call.isSecret ? QByteArray() : fresh.body,
                                          .resourceId = fresh.resourceId,
                                          .entityTag = entityTagOf(fresh)};
        });
    if (!response)
        return failure(response);
    if (!response->isReplayed)
        return fresh;
    // Recheck access before replaying. The caller may have lost the right to see the response, or
    // may be using a different token.
    if (request.route->replayCheck) {
        if (const auto allowed = resultOf(request.route->replayCheck, request); !allowed)
            return failure(allowed);
    }
    return resultOf([&](const http::Request &replay) { return responseOf(*response, replay); },
                    request);
}

Result<QString> Pipeline::checkHead(const http::Request &request) const
{
    http::Request copy = request;
    try {
        auto admitted = m_parts.admission.admit(copy);
        if (admitted)
            return copy.call.actor.actor();
        if (copy.call.actor.kind == domain::IdentityKind::Anonymous)
            return failure(admitted);
        // Apply the rate limit here, because no other step will count this call, and refusing it
        // adds an audit row.
        if (const auto limited = m_parts.rateLimit.count(copy); !limited)
            return failure(limited);
        m_parts.unitOfWork.auditRefusal(copy.call, admitted.error());
        return failure(admitted);
    } catch (const std::exception &exception) {
        return failure(m_parts.errorOf(exception, copy.call));
    }
}

} // namespace sb::middleware
