#include "agent/vault/vault_channel.h"

#include "agent/providers/provider.h"
#include "agent/providers/store_proxy.h"
#include "shared/client/await.h"
#include "shared/client/base_url.h"
#include "shared/codec/object_members.h"
#include "shared/core/version.h"
#include "shared/outbound/vault/refusal.h"

#include <memory>
#include <utility>

#include <QUrl>

namespace sb::agent {

using namespace Qt::StringLiterals;
using client::HttpResponse;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;

namespace {

constexpr std::chrono::seconds callTimeout(15);

/// Vault returns all names in a folder in a single response.
constexpr qint64 largestListing = 32 * 1024 * 1024;

Result<HttpResponse> resultOf(client::ApiResult<HttpResponse> response, bool hasSideEffects = false)
{
    if (response)
        return std::move(*response);
    const client::ApiError &error = response.error();
    if (!error.refusedCertificate.isEmpty())
        return storeTrouble(u"SB_VAULT_CA_FILE: "_s + error.toText());
    // The response was too large, and retrying wouldn't change that.
    if (error.kind == client::ApiError::Kind::Malformed)
        return failure(ErrorCode::PayloadTooLarge, u"vault: "_s + error.toText());
    if (hasSideEffects && error.isUnsent)
        return placeTrouble(u"vault: "_s + error.toText());
    return failure(ErrorCode::Unavailable, u"vault: "_s + error.toText());
}

} // namespace

VaultChannel::VaultChannel(const VaultSettings &settings)
    : m_settings(settings), m_http(&settings, {.caCertificates = settings.caCertificates,
                                               .userAgent = QByteArray("sb-agent/") + core::version,
                                               .proxyRouteTo = proxyRouteToStore})
{}

client::HttpRequest VaultChannel::requestFor(const VaultCall &call, const SecretBytes &token) const
{
    client::HttpRequest request{
        .method = call.method,
        .url = QUrl(client::baseOf(m_settings.address) + call.path, QUrl::StrictMode),
        .headers = {{"X-Vault-Request"_ba, "true"_ba}},
        .body = call.body,
        .timeout = callTimeout,
        .hasSideEffects = call.hasSideEffects};
    if (call.path.endsWith(vaultListQuery))
        request.maxResponseSize = largestListing;
    if (!call.contentType.isEmpty())
        request.headers.emplace_back("Content-Type"_ba, call.contentType);
    if (!token.isEmpty())
        request.headers.emplace_back("X-Vault-Token"_ba,
                                     QByteArray(token.view().data(), qsizetype(token.size())));
    if (!m_settings.nameSpace.isEmpty())
        request.headers.emplace_back("X-Vault-Namespace"_ba, m_settings.nameSpace.toUtf8());
    return request;
}

Result<HttpResponse> VaultChannel::send(const VaultCall &call, const SecretBytes &token,
                                        const std::stop_token &stop)
{
    auto response = client::await<HttpResponse>(
        [&](QObject *context, client::HttpCallback callback) {
            m_http.client().send(requestFor(call, token), context, std::move(callback));
        },
        stop);
    m_http.noteResponse(response);
    return resultOf(std::move(response), call.hasSideEffects);
}

std::vector<Result<HttpResponse>> VaultChannel::sendAll(const std::vector<VaultCall> &calls,
                                                        const SecretBytes &token,
                                                        const std::stop_token &stop)
{
    std::vector<Result<HttpResponse>> responses;
    responses.reserve(calls.size());
    for (std::size_t at = 0; at < calls.size(); ++at)
        responses.emplace_back(failure(ErrorCode::Unavailable, u"Vault did not respond."_s));
    std::size_t open = calls.size();
    // Each call stores its own result, so the outcome of the wait does not matter.
    (void)client::await<void>(
        [&](QObject *context, const auto &done) {
            for (std::size_t at = 0; at < calls.size(); ++at) {
                m_http.client().send(
                    requestFor(calls[at], token), context,
                    [this, &responses, &open, at, done](client::ApiResult<HttpResponse> response) {
                        m_http.noteResponse(response);
                        responses[at] = resultOf(std::move(response));
                        if (--open == 0)
                            done({});
                    });
            }
        },
        stop);
    return responses;
}

vault::Send VaultChannel::sender()
{
    return [this](const vault::Call &call, const SecretBytes &token,
                  const std::stop_token &stop) -> Result<vault::Response> {
        auto response = send(
            {.method = call.method, .path = u"/v1/"_s + call.path, .body = call.body}, token, stop);
        if (!response)
            return failure(response);
        return vault::Response{.status = response->status, .body = std::move(response->body)};
    };
}

vault::Send ownVaultSender(const VaultSettings &settings)
{
    const auto channel = std::make_shared<VaultChannel>(settings);
    return [channel, send = channel->sender()](const vault::Call &call, const SecretBytes &token,
                                               const std::stop_token &stop) {
        return send(call, token, stop);
    };
}

Result<HttpResponse> callVault(vault::Session &session, VaultChannel &channel,
                               const VaultCall &wanted, const QString &mount,
                               const std::stop_token &stop)
{
    const vault::Send send = channel.sender();
    const auto token = session.token(send, stop);
    if (!token)
        return failure(token);
    auto response = channel.send(wanted, *token, stop);
    if (!response || response->status != 403)
        return response;
    const auto another = session.tokenAfter(*token, send, stop);
    if (!another)
        return failure(another);
    if (!another->equals(*token)) {
        response = channel.send(wanted, *another, stop);
        if (!response || response->status != 403)
            return response;
    }
    if (const auto lives = session.check(*another, vaultMountInfo(mount), send, stop); !lives)
        return failure(lives);
    // The token is valid, so either a policy denied the call or the cause was temporary. A denial
    // fails an approved request, so confirm it with one more call.
    return channel.send(wanted, *another, stop);
}

Result<void> probeVault(vault::Session &session, VaultChannel &channel, const QString &mount,
                        const std::stop_token &stop)
{
    const vault::Send send = channel.sender();
    const auto token = session.token(send, stop);
    if (!token)
        return failure(token);
    const QString open = vaultMountInfo(mount);
    const auto lives = session.check(*token, open, send, stop);
    if (lives || !isStoreTrouble(lives.error()))
        return lives;
    const auto another = session.tokenAfter(*token, send, stop);
    if (!another)
        return failure(another);
    return another->equals(*token) ? lives : session.check(*another, open, send, stop);
}

QString vaultMountInfo(const QString &mount)
{
    return u"sys/internal/ui/mounts/"_s + vaultPath(mount);
}

QString vaultPath(const QString &path)
{
    return QString::fromLatin1(QUrl::toPercentEncoding(path, "/"));
}

core::Failure vaultRefusal(const HttpResponse &response)
{
    using vault::Refusal;
    const Refusal why = vault::refusalOf(response.status, response.text());
    const QString words = vault::wordsFor(why, response.status);
    switch (why) {
    case Refusal::Sealed:
        return storeTrouble(words);
    case Refusal::Away:
    case Refusal::Upgrading:
        return failure({.code = ErrorCode::Unavailable,
                        .message = words,
                        .retryAfterSeconds = response.retryAfterSeconds()});
    case Refusal::TooLarge:
    case Refusal::TooManyKeys:
        return failure(ErrorCode::InvalidValue, words);
    case Refusal::Denied:
    case Refusal::Final:
        break;
    }
    return failure(ErrorCode::Forbidden, words);
}

core::Failure vaultInvalidResponse()
{
    return failure(ErrorCode::Unavailable, u"Vault returned an invalid response."_s);
}

std::optional<SecretBytes> memberJson(const SecretBytes &object, const QString &name)
{
    auto members =
        codec::membersOf(QByteArrayView(object.data(), static_cast<qsizetype>(object.size())));
    if (!members)
        return std::nullopt;
    for (codec::ObjectMember &member : *members) {
        if (member.name == name)
            return std::move(member.json);
    }
    return std::nullopt;
}

std::optional<SecretBytes> memberJson(const std::optional<SecretBytes> &object, const QString &name)
{
    return object ? memberJson(*object, name) : std::nullopt;
}

std::optional<qint64> integerFrom(const std::optional<SecretBytes> &json)
{
    bool isInteger = false;
    const qint64 value = json ? QByteArrayView(json->view()).toLongLong(&isInteger) : 0;
    return isInteger ? std::optional(value) : std::nullopt;
}

} // namespace sb::agent
