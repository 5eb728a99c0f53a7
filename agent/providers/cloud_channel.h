// Calls to the REST API of Azure or Google, with an access token.
#pragma once

#include "agent/providers/provider.h"
#include "agent/providers/token_cache.h"
#include "shared/outbound/https_client.h"

namespace sb::agent {

/// Safe for concurrent use. After a 401, it logs in again and retries the call once. Responses are
/// returned whatever their status. Bodies can contain secret values, so callers must wipe them.
class CloudChannel
{
public:
    struct Settings
    {
        /// The service name that prefixes connection errors, such as `Azure Key Vault`.
        QString name = {};
        QByteArray caPem = {};
        QString caSetting = {};
    };

    enum class Method { Post, Put, Delete };

    struct Change
    {
        core::Result<outbound::HttpsResponse> response;
        /// False if the change was not sent, or the store rejected it.
        bool mayBeDone = false;
    };

    CloudChannel(Settings settings, TokenCache::Login login);

    [[nodiscard]] core::Result<outbound::HttpsResponse> get(const QUrl &url,
                                                            const std::stop_token &stop);
    /// Sends the JSON body once and wipes it. Calls maySend() right before sending.
    [[nodiscard]] Change change(const Target &target, Method method, const QUrl &url,
                                QByteArray body, const std::stop_token &stop);

private:
    using Send = std::function<core::Result<outbound::HttpsResponse>(outbound::HttpsRequest &)>;

    [[nodiscard]] core::Result<outbound::HttpsResponse> withToken(const QUrl &url, const Send &send,
                                                                  const std::stop_token &stop);

    const Settings m_settings;
    TokenCache m_tokens;
    const outbound::HttpsClient m_kept;
    /// Uses a new connection for each change, because libcurl would resend the change if a reused
    /// connection had died.
    const outbound::HttpsClient m_fresh;
};

/// True if a call with this status may have taken effect.
[[nodiscard]] bool mayBeDone(int status);

} // namespace sb::agent
