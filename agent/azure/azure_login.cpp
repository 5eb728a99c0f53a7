#include "agent/azure/azure_login.h"

#include "agent/providers/json_parts.h"
#include "agent/providers/provider.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/clock.h"
#include "shared/outbound/https_client.h"
#include "shared/outbound/plain_cause.h"

#include <QFile>

namespace sb::agent {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using outbound::HttpsRequest;
using outbound::HttpsResponse;

namespace {

constexpr qint64 maxAzureLoginBytes = 256 * 1024;

Result<HttpsResponse> askEntra(const AzureSettings &settings, HttpsRequest request)
{
    const bool isFederated = settings.clientSecret.isEmpty();
    QByteArray proof = viewOf(settings.clientSecret).toByteArray();
    if (isFederated) {
        QFile file(settings.tokenFile);
        if (!file.open(QIODevice::ReadOnly))
            return storeTrouble(u"AZURE_FEDERATED_TOKEN_FILE cannot be read: "_s +
                                file.errorString());
        proof = viewOf(codec::plainBytes(file.read(maxAzureLoginBytes))).trimmed().toByteArray();
    }
    QByteArray form =
        "grant_type=client_credentials&client_id=" + QUrl::toPercentEncoding(settings.clientId) +
        "&scope=" + QUrl::toPercentEncoding(settings.resource + u"/.default"_s);
    form += isFederated ? "&client_assertion_type=urn%3Aietf%3Aparams%3Aoauth%3Aclient-assertion-"
                          "type%3Ajwt-bearer&client_assertion="
                        : "&client_secret=";
    form += proof.toPercentEncoding();
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
    auto response = outbound::HttpsClient(outbound::everyNetwork()).post(request, form);
    core::wipe(proof);
    core::wipe(form);
    return response;
}

Result<HttpsResponse> askManagedIdentity(const AzureSettings &settings, HttpsRequest request)
{
    const bool isMachine = settings.login == AzureSettings::Login::Machine;
    QByteArray query = "api-version="_ba + (isMachine ? "2018-02-01" : "2019-08-01") +
                       "&resource=" + QUrl::toPercentEncoding(settings.resource);
    if (!settings.clientId.isEmpty())
        query += "&client_id=" + QUrl::toPercentEncoding(settings.clientId);
    request.url.setQuery(QString::fromLatin1(query));
    request.isDirect = true;
    if (isMachine)
        request.headers = {{"Metadata", "true"}};
    else
        request.headers = {{"X-IDENTITY-HEADER", viewOf(settings.identityHeader).toByteArray()}};
    return outbound::HttpsClient(outbound::everyNetwork()).get(request);
}

/// Reads a numeric field. Some services send numbers as strings.
qint64 azureNumberIn(const codec::JsonNode &object, QStringView name)
{
    const auto number = object.member(name);
    return number ? number->toQJson().toVariant().toLongLong() : 0;
}

} // namespace

Result<AccessToken> logInAtAzure(const AzureSettings &settings, const std::stop_token &stop)
{
    if (settings.login == AzureSettings::Login::Command)
        return logInByCommand(settings.tokenCommand, stop);
    const HttpsRequest request{.url = settings.loginUrl,
                               .caPem = settings.caPem,
                               .caSetting = u"SB_AZURE_CA_FILE"_s,
                               .maxResponseSize = maxAzureLoginBytes,
                               .stop = stop,
                               .mayBePlain = true};
    const bool isApplication = settings.login == AzureSettings::Login::Application;
    auto response =
        isApplication ? askEntra(settings, request) : askManagedIdentity(settings, request);
    const QString what = u"Azure login at %1 failed"_s.arg(settings.loginUrl.host());
    if (!response)
        return isTrouble(response.error())
                   ? failure(response)
                   : failure(ErrorCode::Unavailable, what + u": "_s + response.error().message);
    const auto body = codec::JsonDocument::parseObject(response->body);
    // Don't quote a plain error body for an application login, because a proxy's response may echo
    // the client secret.
    const QString plain = isApplication || response->status < 400
                              ? QString()
                              : outbound::plainCauseIn(response->body);
    core::wipe(response->body);
    const auto root = body ? std::optional(body->root()) : std::nullopt;
    const auto token = root ? root->member(u"access_token") : std::nullopt;
    if (response->status == 200 && root && token && token->isString()) {
        const qint64 left = azureNumberIn(*root, u"expires_in");
        const qint64 end = azureNumberIn(*root, u"expires_on");
        // Prefer `expires_on`. For a cached token, a metadata service may report the full lifetime
        // in `expires_in`.
        return AccessToken{.text = token->toSecret(),
                           .life = std::chrono::seconds(
                               end > 0 ? end - core::SystemClock().now().seconds() : left)};
    }
    constexpr qsizetype longest = 300;
    const QString cause = textIn(root, u"error_description") + textIn(root, u"message") + plain;
    const QString why =
        u"%1 (status %2). %3"_s
            .arg(what, QString::number(response->status), cause.simplified().left(longest))
            .trimmed();
    // The metadata service responds with 404 or 410 while it is being updated, so those are
    // temporary too.
    const bool mayPass = response->status == 200 || response->status == 429 ||
                         response->status >= 500 ||
                         (!isApplication && (response->status == 404 || response->status == 410));
    if (mayPass)
        return failure(ErrorCode::Unavailable, why);
    return storeTrouble(
        why + (isApplication
                   ? u" Check AZURE_TENANT_ID, AZURE_CLIENT_ID and the application's credentials."_s
                   : u" Assign a managed identity to this machine. If it has more than one, set "
                     u"AZURE_CLIENT_ID."_s));
}

} // namespace sb::agent
