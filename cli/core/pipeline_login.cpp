#include "cli/core/pipeline_login.h"

#include "cli/core/session.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/stop.h"
#include "cli/terminal/terminal_text.h"
#include "shared/client/await.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::ApiError;
using client::apiFailure;
using client::ApiResult;
using core::SecretBytes;

namespace {

const QString idTokenVariable = u"SB_ID_TOKEN"_s;
const QString githubUrlVariable = u"ACTIONS_ID_TOKEN_REQUEST_URL"_s;
const QString githubTokenVariable = u"ACTIONS_ID_TOKEN_REQUEST_TOKEN"_s;

SecretBytes tokenOfSetting(const QString &name, const core::Result<SecretBytes> &content)
{
    auto token = content ? tokenIn(*content) : core::Result<SecretBytes>(core::failure(content));
    if (!token)
        stop(terminalSafe(u"%1: %2"_s.arg(name, token.error().message)), exit_codes::notLoggedIn);
    return std::move(*token);
}

SecretBytes tokenOfVariable(const QString &name, const QProcessEnvironment &environment)
{
    QByteArray text = environment.value(name).toUtf8();
    return tokenOfSetting(name, SecretBytes::takeFrom(text));
}

ApiResult<SecretBytes> textMemberOf(const codec::JsonNode &response, QStringView name)
{
    codec::ObjectReader reader(response, codec::Strictness::Lenient);
    if (auto text = reader.secret(name))
        return std::move(*text);
    return apiFailure(ApiError::malformed(u"The response does not contain a token."_s, 200));
}

QString githubFault(const QString &cause)
{
    return u"GitHub Actions did not provide an ID token: "_s + cause;
}

QString githubRefusal(const client::HttpResponse &response)
{
    constexpr qsizetype maxLength = 300;
    const auto body = codec::JsonDocument::parseObject(response.text());
    const auto message = body ? body->root().member(u"message") : std::nullopt;
    const QString reason = message && message->isString()
                               ? terminalSafe(message->toText().left(maxLength))
                               : QString();
    return githubFault(u"It responded with status %1."_s.arg(response.status)) +
           (reason.isEmpty() ? QString() : u" GitHub's response: “%1”"_s.arg(reason));
}

/// Calls GitHub, retrying after a 403, because GitHub refuses calls from a job for a second or two
/// after the job leaves a queue. A job that really lacks the permission never gets here, because it
/// doesn't have the ACTIONS_ID_TOKEN_* variables.
ApiResult<client::HttpResponse> callGithub(const client::HttpRequest &request)
{
    // Use a separate client, because SB_CA_FILE only applies to the server.
    client::HttpClient github({.userAgent = "sbctl"});
    ApiError tooEarly = ApiError::unreachable({});
    tooEarly.error.retryAfterSeconds = 1;
    for (RetryPolicy policy;;) {
        auto response = client::await<client::HttpResponse>(
            [&](QObject *context, auto done) { github.send(request, context, std::move(done)); });
        if (!response || response->status != 403 || !policy.allowsRetryAfter(tooEarly))
            return response;
    }
}

/// Requests an ID token from GitHub Actions. The audience is the address that sbctl connects to. If
/// the server could choose the audience, it could obtain tokens for other services.
ApiResult<SecretBytes> askGithub(const QProcessEnvironment &environment, const QUrl &server)
{
    QUrl url(environment.value(githubUrlVariable), QUrl::StrictMode);
    const bool isLocal = url.scheme() == "http"_L1 && client::isThisMachine(url.host());
    if (url.scheme() != "https"_L1 && !isLocal)
        stop(githubUrlVariable + u" must be an https URL."_s, exit_codes::notLoggedIn);
    QString audience = server.toString(QUrl::FullyEncoded);
    while (audience.endsWith(u'/'))
        audience.chop(1);
    const QString query = url.hasQuery() ? url.query(QUrl::FullyEncoded) + u'&' : QString();
    url.setQuery(query + u"audience="_s + QString::fromLatin1(QUrl::toPercentEncoding(audience)));
    const SecretBytes bearer = tokenOfVariable(githubTokenVariable, environment);
    const auto response = callGithub(
        {.url = url, .headers = {{"Authorization", "Bearer " + viewOf(bearer).toByteArray()}}});
    if (!response)
        return apiFailure(ApiError::unreachable(githubFault(response.error().error.message)));
    if (client::refusalOf(*response).isTransient())
        return apiFailure(ApiError::unreachable(githubRefusal(*response)));
    const auto body = codec::JsonDocument::parseObject(response->text());
    if (response->status != 200 || !body)
        stop(githubRefusal(*response), exit_codes::notLoggedIn);
    return textMemberOf(body->root(), u"value");
}

ApiResult<SecretBytes> idTokenOf(const PipelineSettings &settings, const QUrl &server)
{
    // Read the file each time, because Kubernetes replaces it before the token expires. Don't check
    // the file's permissions, because Kubernetes lets all of the pod's users read it.
    if (!settings.idTokenFile.isEmpty())
        return tokenOfSetting(u"SB_ID_TOKEN_FILE"_s, readSecretFromFile(settings.idTokenFile));
    if (settings.environment.contains(idTokenVariable))
        return tokenOfVariable(idTokenVariable, settings.environment);
    if (settings.environment.contains(githubUrlVariable))
        return askGithub(settings.environment, server);
    stop(u"SB_SERVICE_ACCOUNT is set, but no ID token was found. Set SB_ID_TOKEN or "
         u"SB_ID_TOKEN_FILE. In GitHub Actions, give the job the “id-token: write” permission."_s,
         exit_codes::notLoggedIn);
}

} // namespace

const QStringList &tokenVariables()
{
    static const QStringList names{u"SB_TOKEN_FILE"_s, u"SB_SERVICE_ACCOUNT"_s,
                                   idTokenVariable,    u"SB_ID_TOKEN_FILE"_s,
                                   githubUrlVariable,  githubTokenVariable};
    return names;
}

ApiResult<SecretBytes> logInAsPipeline(const client::BrokerClient &api, const QUrl &server,
                                       const PipelineSettings &settings)
{
    const auto idToken = idTokenOf(settings, server);
    if (!idToken)
        return apiFailure(idToken);
    codec::JsonWriter json;
    json.beginObject().field(u"email", settings.account).key(u"token").utf8(idToken->view());
    json.endObject();
    const auto response = client::await<client::DocumentResponse>([&](QObject *context, auto done) {
        api.exchange({.method = "POST",
                      .path = contract::pathOf(contract::routes::trustLogin),
                      .body = json.take()},
                     context, std::move(done));
    });
    if (!response)
        return apiFailure(response);
    if (!response->document)
        return apiFailure(ApiError::malformed(u"The response is empty."_s, response->status));
    return textMemberOf(response->document->root(), u"token");
}

} // namespace sb::cli
