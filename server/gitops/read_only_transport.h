// The server's only way to call ArgoCD. It can send nothing but GET.
#pragma once

#include "shared/core/secret_bytes.h"
#include "shared/outbound/https_client.h"

namespace sb::gitops {

/// Address and credentials of an ArgoCD server.
struct ArgocdAccess
{
    /// Without a trailing slash.
    QString baseUrl = {};
    core::SecretBytes token = {};
    /// PEM certificates that replace the system's root certificates. If empty, the system's are
    /// used.
    QByteArray caPem = {};
    /// If empty, the URL's host is used.
    QString tlsServerName = {};
};

class ReadOnlyTransport
{
public:
    /// `https` must outlive this object. `timeout` limits each call from start to end.
    ReadOnlyTransport(const outbound::HttpsClient &https, std::chrono::milliseconds timeout)
        : m_https(https), m_timeout(timeout)
    {}

    /// Sends a GET request and returns the response body if the status is 200. `pathAndQuery` must
    /// be percent-encoded.
    ///
    /// NotFound, Forbidden and PayloadTooLarge (404, 403, more than 8 MiB) are errors about the
    /// requested resource. All other errors become Unavailable, with a message for users:
    /// connection and TLS errors, a forbidden address, a rejected token, a redirect or any other
    /// status.
    [[nodiscard]] core::Result<QByteArray> get(const ArgocdAccess &access,
                                               const QByteArray &pathAndQuery,
                                               const std::stop_token &stop) const;

private:
    const outbound::HttpsClient &m_https;
    std::chrono::milliseconds m_timeout;
};

} // namespace sb::gitops
