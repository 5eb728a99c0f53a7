// Sends calls to a Kubernetes API server and interprets its responses.
#pragma once

#include "agent/kubernetes/kubernetes_login.h"
#include "agent/providers/kept_clients.h"

#include <optional>

namespace sb::agent {

struct KubernetesCall
{
    QByteArray method = QByteArrayLiteral("GET");
    /// Path and query after the server's address, percent-encoded.
    QByteArray target = {};
    QByteArray body = {};
    /// Content type of the body. Empty means application/json.
    QByteArray contentType = {};
    QByteArray accept = QByteArrayLiteral("application/json");
};

/// A connection to the API server, which stays open between calls. In a worker thread, the next
/// channel with the same login reuses it. Not thread-safe.
class KubernetesChannel
{
public:
    /// `login` must outlive this object.
    explicit KubernetesChannel(KubernetesLogin &login) : m_login(login) {}

    /// Fetches the credentials, which can take seconds. If you don't call this, the first send()
    /// does.
    [[nodiscard]] core::Result<void> logIn(const std::stop_token &stop);

    /// Sends the call and returns its response, whatever the status, except that a 401 is retried
    /// with fresh credentials. Returns storeTrouble() if there are no working credentials or the
    /// server's certificate isn't trusted, and Unavailable if no response arrives.
    [[nodiscard]] core::Result<client::HttpResponse> send(const KubernetesCall &call,
                                                          const std::stop_token &stop);

private:
    [[nodiscard]] core::Result<client::HttpResponse> sendOnce(const KubernetesCall &call,
                                                              const std::stop_token &stop);

    KubernetesLogin &m_login;
    KubernetesAccess m_access;
    std::optional<KeptClient> m_http;
};

/// Converts an error response. `action` completes the sentence `Kubernetes does not allow the agent
/// to …`. Returns NotFound for 404, Conflict for 409, placeTrouble() if an admission webhook
/// doesn't respond, Unavailable for other faults that may be temporary, and a permanent error
/// otherwise.
[[nodiscard]] core::Failure kubernetesRefusal(const client::HttpResponse &response,
                                              const QString &action);
[[nodiscard]] core::Failure kubernetesInvalidResponse();

} // namespace sb::agent
