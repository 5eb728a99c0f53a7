#include "agent/providers/cloud_channel.h"

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::Result;
using outbound::HttpsRequest;
using outbound::HttpsResponse;

bool mayBeDone(int status)
{
    // 408 is the timeout of a proxy, and 499 is Google's CANCELLED.
    return status < 300 || status == 408 || status >= 499;
}

CloudChannel::CloudChannel(Settings settings, TokenCache::Login login)
    : m_settings(std::move(settings)), m_tokens(std::move(login)),
      m_kept(outbound::everyNetwork(), outbound::Connections::Kept),
      m_fresh(outbound::everyNetwork())
{}

Result<HttpsResponse> CloudChannel::withToken(const QUrl &url, const Send &send,
                                              const std::stop_token &stop)
{
    for (bool isFirst = true;; isFirst = false) {
        const auto token = m_tokens.token(stop);
        if (!token)
            return core::failure(token);
        // Allow plain HTTP here, because the URL was already checked when the settings were read.
        HttpsRequest request{.url = url,
                             .headers = {{"Authorization", "Bearer "_ba.append(viewOf(*token))}},
                             .caPem = m_settings.caPem,
                             .caSetting = m_settings.caSetting,
                             .timeout = std::chrono::seconds(15),
                             .maxResponseSize = 4 * 1024 * 1024,
                             .stop = stop,
                             .mayBePlain = true};
        auto response = send(request);
        core::wipe(request.headers.front().second);
        if (!response && response.error().code != core::ErrorCode::ClaimLost)
            return core::failure(core::ErrorCode::Unavailable,
                                 m_settings.name + u": "_s + response.error().message);
        if (!response || response->status != 401)
            return response;
        m_tokens.drop(*token);
        if (!isFirst)
            return response;
    }
}

Result<HttpsResponse> CloudChannel::get(const QUrl &url, const std::stop_token &stop)
{
    return withToken(
        url, [&](const HttpsRequest &request) { return m_kept.get(request); }, stop);
}

CloudChannel::Change CloudChannel::change(const Target &target, Method method, const QUrl &url,
                                          QByteArray body, const std::stop_token &stop)
{
    bool isSent = false;
    const auto send = [&](HttpsRequest &request) -> Result<HttpsResponse> {
        request.headers.emplace_back("Content-Type", "application/json");
        // Never abort a change. If we did, the next claim might check for it before it reaches the
        // store.
        request.stop = {};
        if (!maySend(target))
            return claimEnded();
        auto response = method == Method::Delete ? m_fresh.remove(request)
                        : method == Method::Put  ? m_fresh.put(request, body)
                                                 : m_fresh.post(request, body);
        isSent = !response || mayBeDone(response->status);
        return response;
    };
    auto response = withToken(url, send, stop);
    core::wipe(body);
    return {.response = std::move(response), .mayBeDone = isSent};
}

} // namespace sb::agent
