#include "shared/client/api_channel.h"

#include "shared/client/base_url.h"
#include "shared/client/call_series.h"
#include "shared/client/expected_response.h"
#include "shared/contract/pages.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

bool hasHeader(const ApiCall &call, const QByteArray &name)
{
    return std::ranges::contains(call.headers, name, &HttpHeaders::value_type::first);
}

/// True if the call changes something on the server. A POST without an idempotency key doesn't
/// count, because it's either a query, such as a preview, or safe to repeat.
bool isChangingCall(const ApiCall &call)
{
    return (call.method != "GET" && call.method != "POST") || hasHeader(call, "Idempotency-Key"_ba);
}

/// Adds the URL to a “no such path” error, because people often enter the URL of the API or of a
/// page as the server's address.
void addUrlToUnknownPathError(ApiError &error, const QUrl &url)
{
    if (error.status == 404 && error.error.message.startsWith("There is no such path."_L1))
        error.error.message += u" The call was sent to %1."_s.arg(
            url.toString(QUrl::RemoveUserInfo | QUrl::RemoveQuery));
}

std::optional<ApiError> errorInResponse(const QByteArray &method, const QString &path,
                                        bool isConditional, const HttpResponse &response)
{
    if (isConditional && response.status == 304)
        return std::nullopt;
    auto error = errorIn(response, "application/json");
    if (!error && !isExpectedResponse(method, path, response))
        error = foreignError(response);
    return error;
}

} // namespace

ApiChannel::ApiChannel(HttpClient &client, const QUrl &server)
    : m_client(client), m_base(baseOf(server))
{}

void ApiChannel::call(const ApiCall &call, QObject *context, HttpCallback callback) const
{
    const QString requestId = core::toText(QUuid::createUuid());
    HttpRequest request{.method = call.method,
                        .url = QUrl(m_base + call.path, QUrl::StrictMode),
                        .headers = call.headers,
                        .body = call.body,
                        .timeout = call.timeout,
                        .maxResponseSize = contract::maxResponseBytes};
    request.headers.emplace_back("X-Request-Id"_ba, requestId.toLatin1());
    request.headers.emplace_back("Accept"_ba, "application/json"_ba);
    m_client.send(
        request, context,
        [requestId, url = request.url, method = call.method, path = call.path,
         isChange = isChangingCall(call), isConditional = hasHeader(call, "If-None-Match"_ba),
         callback = std::move(callback)](ApiResult<HttpResponse> response) {
            auto error = response ? errorInResponse(method, path, isConditional, *response)
                                  : std::optional(response.error());
            if (!error)
                return callback(std::move(response));
            if (error->correlationId.isEmpty())
                error->correlationId = requestId;
            error->isInDoubt =
                isChange && error->refusedCertificate.isEmpty() && mayHaveWorked(*error);
            addUrlToUnknownPathError(*error, url);
            callback(apiFailure(std::move(*error)));
        });
}

} // namespace sb::client
