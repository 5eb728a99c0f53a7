#include "shared/client/api_channel.h"

#include "shared/client/base_url.h"
#include "shared/core/uuid_text.h"

namespace sb::client {

using namespace Qt::StringLiterals;

namespace {

/// Enough for a page of 1,000 requests with a justification of 4,000 characters each.
constexpr qint64 maxResponseSize = 32 * 1024 * 1024;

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
                        .maxResponseSize = maxResponseSize};
    request.headers.emplace_back("X-Request-Id"_ba, requestId.toLatin1());
    request.headers.emplace_back("Accept"_ba, "application/json"_ba);
    m_client.send(request, context,
                  [requestId, callback = std::move(callback)](ApiResult<HttpResponse> answer) {
                      if (answer && (answer->status < 200 || answer->status >= 300)) {
                          answer =
                              apiFailure(answer->status >= 400
                                             ? refusalOf(*answer)
                                             : ApiError::malformed(
                                                   u"The server sent an unexpected response."_s,
                                                   answer->status));
                      }
                      if (!answer && answer.error().correlationId.isEmpty())
                          answer.error().correlationId = requestId;
                      callback(std::move(answer));
                  });
}

} // namespace sb::client
