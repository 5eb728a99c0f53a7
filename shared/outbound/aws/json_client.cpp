#include "shared/outbound/aws/json_client.h"

#include "shared/codec/json_reader.h"

#include <algorithm>

namespace sb::aws {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using outbound::HttpsResponse;

namespace {

constexpr int tooManyRequests = 429;

bool isRefusal(const HttpsResponse &response)
{
    return response.status >= 400 && response.status < 500;
}

/// Returns whether AWS rejected the credentials because they expired or were revoked. The source
/// may have new ones by now.
bool refusesCredentials(const HttpsResponse &response)
{
    static const QStringList faults{u"ExpiredTokenException"_s, u"UnrecognizedClientException"_s,
                                    u"InvalidClientTokenId"_s, u"InvalidSignatureException"_s};
    return isRefusal(response) && faults.contains(errorTextOf(response));
}

} // namespace

JsonClient::JsonClient(Service service, Settings settings, Now now)
    : m_service(std::move(service)), m_settings(std::move(settings)),
      m_client(outbound::everyNetwork(), outbound::Connections::Kept),
      m_credentials(m_settings, m_client), m_now(std::move(now))
{}

Result<HttpsResponse> JsonClient::send(const Call &call)
{
    const auto until = Clock::now() + call.timeout;
    const auto credentials = m_credentials.get(until);
    if (!credentials)
        return failure(credentials);
    auto response = sendOnce(call, *credentials, until);
    if (response && refusesCredentials(*response) && m_credentials.replace(*credentials, until)) {
        const auto others = m_credentials.get(until);
        if (!others)
            return failure(others);
        response = sendOnce(call, *others, until);
    }
    // AWS reports throttling with status 400.
    if (response && isRefusal(*response) && errorTextOf(*response) == "ThrottlingException"_L1)
        response->status = tooManyRequests;
    return response;
}

Result<HttpsResponse> JsonClient::sendOnce(const Call &call, const Credentials &credentials,
                                           Clock::time_point until) const
{
    const QString &region = call.region.isEmpty() ? m_settings.region : call.region;
    outbound::HttpsRequest request;
    request.url =
        m_settings.endpoint.isEmpty() ? endpointOf(m_service.name, region) : m_settings.endpoint;
    if (request.url.path().isEmpty())
        request.url.setPath(u"/"_s);
    request.headers = {{"Content-Type", "application/x-amz-json-1.1"},
                       {"X-Amz-Target", m_service.target + '.' + call.operation}};
    request.caPem = m_settings.caPem;
    request.caSetting = m_settings.caSetting;
    request.timeout =
        std::max(std::chrono::milliseconds(1),
                 std::chrono::duration_cast<std::chrono::milliseconds>(until - Clock::now()));
    request.maxResponseSize = call.maxResponseSize;
    request.stop = call.stop;
    request.mayBePlain = !m_settings.endpoint.isEmpty();
    // Each call needs a new signature, because signatures expire after a few minutes.
    const auto signature = signatureOf(
        {.method = "POST",
         .host = hostOf(request.url),
         .path = request.url.path(QUrl::FullyEncoded).toLatin1(),
         .headers = request.headers,
         .body = call.body},
        credentials, {.region = region.toLatin1(), .service = m_service.name.toLatin1()}, m_now());
    request.headers.append_range(signature);
    if (call.mustNotRepeat)
        return outbound::HttpsClient(outbound::everyNetwork()).post(request, call.body);
    return m_client.post(request, call.body);
}

QString errorTextOf(const HttpsResponse &response)
{
    const auto body = codec::JsonDocument::parseObject(response.body);
    const auto type = body ? body->root().member(u"__type") : std::nullopt;
    if (!type || !type->isString())
        return u"status %1"_s.arg(response.status);
    return type->toText().section(u'#', -1).left(100);
}

} // namespace sb::aws
