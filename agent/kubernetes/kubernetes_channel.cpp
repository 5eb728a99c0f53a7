#include "agent/kubernetes/kubernetes_channel.h"

#include "agent/providers/json_parts.h"
#include "agent/providers/provider.h"
#include "agent/providers/store_proxy.h"
#include "shared/client/await.h"
#include "shared/client/base_url.h"
#include "shared/core/version.h"
#include "shared/core/wording.h"

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::HttpResponse;
using codec::JsonNode;
using core::ErrorCode;
using core::failure;
using core::Result;

namespace {

constexpr std::chrono::seconds kubernetesTimeout{15};
/// Large enough for a 1 MiB Secret in base64 with its metadata, and for one page of a listing.
constexpr qint64 maxKubernetesResponseSize = 16 * 1024 * 1024;

/// Returns the names of the rejected fields without their messages, which may quote values.
QString rejectedFields(const JsonNode &status)
{
    QStringList fields;
    for (const JsonNode &cause : elementsIn(objectIn(status, u"details"), u"causes"))
        fields.append(textIn(cause, u"field"));
    fields.removeAll(QString());
    return fields.join(u", "_s);
}

/// Returns the name of the policy that denied a call. The rest of its message may quote values.
QString denyingPolicy(const QString &message)
{
    static const QRegularExpression form(
        u"\\A.*?(?:admission webhook|ValidatingAdmissionPolicy) [\"']([^\"']+)[\"'].*? denied "
        "(?:the )?request"_s);
    return form.match(message).captured(1);
}

/// Returns the name of an admission webhook that didn't respond to the API server.
QString unresponsiveWebhook(const QString &message)
{
    static const QRegularExpression form(u"failed calling webhook [\"']([^\"']+)[\"']"_s);
    return form.match(message).captured(1);
}

/// True if etcd or the API server rejected the call for its size. We match their exact wording,
/// because `Too large resource version` is an unrelated error.
bool isTooLarge(const HttpResponse &response, const QString &message)
{
    return response.status == 413 || message.contains("request is too large"_L1) ||
           message.contains("larger than max"_L1);
}

core::Failure deniedCall(const QString &message, const QString &action)
{
    // The API server treats a client with an unknown certificate as `system:anonymous`.
    if (message.contains("system:anonymous"_L1))
        return storeTrouble(u"The Kubernetes API server did not accept this agent's certificate. "
                            u"Check client-certificate in the kubeconfig."_s);
    if (message.contains("exceeded quota"_L1))
        return failure(ErrorCode::Forbidden, u"The namespace has reached its quota."_s);
    if (message.contains("being terminated"_L1))
        return failure(ErrorCode::Forbidden, u"The namespace is being deleted."_s);
    return failure(ErrorCode::Forbidden,
                   u"Kubernetes does not allow the agent to %1. Grant this permission in a Role "
                   u"for the agent's account."_s.arg(action));
}

} // namespace

Result<void> KubernetesChannel::logIn(const std::stop_token &stop)
{
    if (m_http)
        return {};
    auto access = m_login.get(stop);
    if (!access)
        return failure(access);
    m_access = std::move(*access);
    m_http.emplace(&m_login,
                   client::TransportSettings{
                       .caCertificates = m_access.authorities,
                       .tlsServerName = m_access.tlsServerName,
                       .clientCertificates = m_access.certificates,
                       .clientKey = m_access.key,
                       .userAgent = QByteArray("sb-agent/") + core::version,
                       .settingNames = {.authorities = u"certificate-authority in the kubeconfig"_s,
                                        .serverName = u"tls-server-name in the kubeconfig"_s},
                       .proxyRouteTo = proxyRouteToStore});
    return {};
}

Result<HttpResponse> KubernetesChannel::sendOnce(const KubernetesCall &call,
                                                 const std::stop_token &stop)
{
    if (const auto ready = logIn(stop); !ready)
        return failure(ready);
    client::HttpRequest request{
        .method = call.method,
        .url = QUrl(client::baseOf(m_access.server) + QString::fromLatin1(call.target),
                    QUrl::StrictMode),
        .headers = {{"Accept"_ba, call.accept}},
        .body = call.body,
        .timeout = kubernetesTimeout,
        .maxResponseSize = maxKubernetesResponseSize};
    if (!call.contentType.isEmpty())
        request.headers.emplace_back("Content-Type"_ba, call.contentType);
    if (!m_access.token.isEmpty())
        request.headers.emplace_back("Authorization"_ba,
                                     "Bearer " + viewOf(m_access.token).toByteArray());
    auto response = client::await<HttpResponse>(
        [&](QObject *context, client::HttpCallback callback) {
            m_http->client().send(request, context, std::move(callback));
        },
        stop);
    m_http->noteResponse(response);
    if (response)
        return std::move(*response);
    const QString why =
        u"The Kubernetes API server is not responding: "_s + response.error().toText();
    return response.error().refusedCertificate.isEmpty() ? failure(ErrorCode::Unavailable, why)
                                                         : storeTrouble(why);
}

Result<HttpResponse> KubernetesChannel::send(const KubernetesCall &call,
                                             const std::stop_token &stop)
{
    auto response = sendOnce(call, stop);
    if (!response || response->status != 401)
        return response;
    // Log in again and retry, because the files or the plugin may have new credentials.
    m_login.forget();
    m_http.reset();
    response = sendOnce(call, stop);
    if (!response || response->status != 401)
        return response;
    m_http.reset();
    return storeTrouble(
        u"The Kubernetes API server rejected this agent's credentials. They have expired, or the "
        u"account was deleted. Replace the token or the kubeconfig."_s);
}

core::Failure kubernetesRefusal(const HttpResponse &response, const QString &action)
{
    constexpr int firstServerFault = 500;
    const auto status = codec::JsonDocument::parseObject(response.text());
    const QString message = status ? textIn(status->root(), u"message") : QString();
    if (const QString policy = denyingPolicy(message); !policy.isEmpty())
        return failure(
            ErrorCode::Forbidden,
            u"The cluster's admission policy %1 rejected the change."_s.arg(core::quoted(policy)));
    if (const QString webhook = unresponsiveWebhook(message); !webhook.isEmpty())
        return placeTrouble(
            u"The cluster's admission webhook %1 is not responding, so Kubernetes will not accept "
            u"changes to this Secret. Fix the webhook."_s.arg(core::quoted(webhook)));
    if (isTooLarge(response, message))
        return failure(
            ErrorCode::InvalidValue,
            u"The Secret would exceed the Kubernetes limit of 1 MiB, including all its keys."_s);
    if (response.status == 429 || response.status >= firstServerFault || response.status == 410)
        return failure(
            {.code = ErrorCode::Unavailable,
             .message = u"The Kubernetes API server is currently unavailable (status %1)."_s.arg(
                 response.status),
             .retryAfterSeconds = response.retryAfterSeconds()});
    const bool isOfKubernetes = status && textIn(status->root(), u"kind") == "Status"_L1;
    if (!isOfKubernetes && (response.status == 403 || response.status == 404))
        return storeTrouble(
            u"The response does not appear to come from a Kubernetes API server (status %1). Check "
            u"the server address in the kubeconfig and the network path."_s.arg(response.status));
    switch (response.status) {
    case 403:
        return deniedCall(message, action);
    case 404:
        return failure(ErrorCode::NotFound, message.startsWith("namespaces"_L1)
                                                ? u"The namespace does not exist."_s
                                                : u"The Secret does not exist."_s);
    case 409:
        return failure(ErrorCode::Conflict, u"The Secret was modified concurrently."_s);
    default:
        break;
    }
    const QString fields = status ? rejectedFields(status->root()) : QString();
    return failure(ErrorCode::InvalidValue,
                   fields.isEmpty()
                       ? u"Kubernetes rejected the Secret (status %1)."_s.arg(response.status)
                       : u"Kubernetes rejected these fields in the Secret: %1."_s.arg(fields));
}

core::Failure kubernetesInvalidResponse()
{
    return failure(ErrorCode::Unavailable,
                   u"The Kubernetes API server returned an invalid response."_s);
}

} // namespace sb::agent
