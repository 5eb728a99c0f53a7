// Routes calls to Vault and Kubernetes through SB_OUTBOUND_PROXY.
#pragma once

#include "shared/client/http_client.h"

namespace sb::agent {

/// For TransportSettings::proxyRouteTo. Returns nullopt if no proxy is configured.
[[nodiscard]] std::optional<client::ProxyRoute> proxyRouteToStore(const QString &host);

} // namespace sb::agent
