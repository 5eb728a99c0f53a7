// Calls to a Kubernetes API server, and the interpretation of its answers.
#pragma once

#include "agent/kubernetes/kubernetes_login.h"
#include "shared/client/http_client.h"

#include <memory>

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

/// Not thread-safe. Its connection stays open between the calls.
class KubernetesChannel
{
public:
    /// `login` must outlive this object.
    explicit KubernetesChannel(KubernetesLogin &login) : m_login(login) {}

    /// Gets the credentials, which can take seconds. Otherwise the first call does it.
    [[nodiscard]] core::Result<void> logIn(const std::stop_token &stop);

    /// Returns answers of every status except 401 as values. After a 401 it repeats the call with
    /// new credentials. Returns storeTrouble() if there are none or if the server's certificate is
    /// not trusted, and Unavailable if no answer arrives.
    [[nodiscard]] core::Result<client::HttpResponse> send(const KubernetesCall &call,
                                                          const std::stop_token &stop);

private:
    [[nodiscard]] core::Result<client::HttpResponse> sendOnce(const KubernetesCall &call,
                                                              const std::stop_token &stop);

    KubernetesLogin &m_login;
    KubernetesAccess m_access;
    std::unique_ptr<client::HttpClient> m_http;
};

/// Converts an error response. `action` completes the sentence `Kubernetes denies the agent to …`.
/// Returns NotFound for 404, Conflict for 409, placeTrouble() if an admission webhook does not
/// respond, Unavailable for other faults that may be temporary, and a final error otherwise.
[[nodiscard]] core::Failure kubernetesRefusal(const client::HttpResponse &response,
                                              const QString &action);
[[nodiscard]] core::Failure kubernetesInvalidResponse();

} // namespace sb::agent
