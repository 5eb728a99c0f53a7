// Determines the client's address for a request that came through proxies.
#pragma once

#include "server/platform/http/request.h"

#include <utility>
#include <vector>

#include <QHostAddress>

namespace sb::middleware {

/// The header that the proxies write. The other one is ignored, because proxies pass it on just as
/// the client sent it.
enum class ProxyHeader { XForwardedFor, Forwarded };

struct TrustedProxies
{
    /// Address and prefix length of each network (SB_TRUSTED_PROXIES).
    std::vector<std::pair<QHostAddress, int>> networks = {};
    ProxyHeader header = ProxyHeader::XForwardedFor;
};

/// Returns the peer's address or, if the peer is a trusted proxy, the last address in the proxies'
/// header that is not a trusted proxy. An unreadable address ends the search.
[[nodiscard]] QString clientAddress(const http::Request &request, const TrustedProxies &trusted);

} // namespace sb::middleware
