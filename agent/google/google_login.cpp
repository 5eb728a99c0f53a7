#include "agent/google/google_login.h"

#include "agent/providers/json_parts.h"
#include "agent/providers/provider.h"
#include "shared/codec/file_text.h"
#include "shared/codec/json_writer.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/base64_text.h"
#include "shared/core/clock.h"
#include "shared/core/private_file.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/wording.h"
#include "shared/crypto/rsa_signature.h"
#include "shared/outbound/https_client.h"
#include "shared/outbound/plain_cause.h"

#include <QFile>
#include <QJsonDocument>
#include <QJsonObject>

namespace sb::agent {

using namespace Qt::StringLiterals;
using codec::JsonDocument;
using codec::JsonNode;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;
using outbound::HttpsRequest;

namespace {

const QString cloudPlatformScope = u"https://www.googleapis.com/auth/cloud-platform"_s;
/// Large enough for a SAML assertion, which is the largest kind of token.
constexpr qint64 maxGoogleLoginBytes = 256 * 1024;

struct GoogleLogin
{
    const GoogleSettings &settings;
    const std::stop_token &stop;
};

core::Failure badGoogleFile(const QString &why)
{
    return failure(ErrorCode::InvalidValue, why);
}

SecretBytes googleSecretIn(const JsonNode &object, QStringView name)
{
    const auto text = object.member(name);
    return text && text->isString() ? text->toSecret() : SecretBytes();
}

Result<void> checkLoginUrl(const GoogleSettings &settings, const JsonNode &file, QStringView name)
{
    const QUrl url(textIn(file, name), QUrl::StrictMode);
    if (outbound::checkHttpsUrl(url) || (settings.mayBePlain && url.scheme() == "http"_L1))
        return {};
    return badGoogleFile(u"Its %1 must be an https URL."_s.arg(name));
}

Result<void> checkExternalAccount(const GoogleSettings &settings, const JsonNode &file)
{
    const auto source = objectIn(file, u"credential_source");
    // An AWS source has a `url` too, so recognize it by its `environment_id`.
    if (!textIn(source, u"environment_id").isEmpty() ||
        textIn(source, u"file").isEmpty() == textIn(source, u"url").isEmpty())
        return badGoogleFile(u"Its credential_source must be a file or a url. The agent does not "
                             u"support AWS, executable or certificate sources."_s);
    if (textIn(file, u"audience").isEmpty() || textIn(file, u"subject_token_type").isEmpty())
        return badGoogleFile(u"It must contain an audience and a subject_token_type."_s);
    constexpr QStringView impersonation = u"service_account_impersonation_url";
    if (!textIn(file, impersonation).isEmpty()) {
        if (const auto fit = checkLoginUrl(settings, file, impersonation); !fit)
            return fit;
    }
    return checkLoginUrl(settings, file, u"token_url");
}

Result<void> checkServiceAccount(const GoogleSettings &settings, const JsonNode &file)
{
    // Google clouds with another `universe_domain` don't exchange tokens. They expect a token that
    // the account signed itself, which we don't support.
    if (const QString universe = textIn(file, u"universe_domain");
        !universe.isEmpty() && universe != "googleapis.com"_L1)
        return badGoogleFile(
            u"Its universe_domain is %1, but the agent only supports keys for googleapis.com. Use "
            u"workload identity federation, or the service account of this machine or pod."_s.arg(
                core::quoted(universe)));
    if (textIn(file, u"client_email").isEmpty() ||
        !crypto::rs256Signature(googleSecretIn(file, u"private_key"), "check"))
        return badGoogleFile(u"It must contain a client_email and an RSA private_key."_s);
    return checkLoginUrl(settings, file, u"token_uri");
}

Result<JsonDocument> googleCredentials(const GoogleSettings &settings)
{
    const auto content = core::readPrivateFile(settings.credentialsFile);
    if (!content)
        return failure(content);
    const auto text = codec::fileTextFrom(viewOf(*content));
    if (!text)
        return failure(text);
    auto file = JsonDocument::parseObject(viewOf(text->utf8));
    if (!file)
        return badGoogleFile(u"It is not a JSON object."_s);
    const QString type = textIn(file->root(), u"type");
    if (type != "service_account"_L1 && type != "external_account"_L1)
        return badGoogleFile(u"Its type must be service_account or external_account."_s);
    const auto fit = type == "service_account"_L1 ? checkServiceAccount(settings, file->root())
                                                  : checkExternalAccount(settings, file->root());
    return fit ? std::move(file) : failure(fit);
}

/// Extracts the reason for a failed login. OAuth and Google's APIs put it in different JSON
/// members. We only quote a plain text body from the metadata service. For other logins, it may
/// come from a proxy and echo the token that we sent.
QString causeOfLoginRefusal(const outbound::HttpsResponse &response, bool isOfMachine)
{
    constexpr qsizetype longest = 300;
    const auto body = JsonDocument::parseObject(response.body);
    const auto root = body ? std::optional(body->root()) : std::nullopt;
    QStringList parts{textIn(root, u"error"), textIn(root, u"error_description"),
                      textIn(objectIn(root, u"error"), u"message"),
                      isOfMachine ? outbound::plainCauseIn(response.body) : QString()};
    parts.removeAll(QString());
    const QString status = u"status %1"_s.arg(response.status);
    return parts.isEmpty() ? status
                           : status + u": "_s + parts.join(u": "_s).simplified().left(longest);
}

/// Sends a login request, as a POST if there is a body and as a GET otherwise. Returns the response
/// body.
Result<SecretBytes> askForGoogleLogin(const GoogleLogin &login, HttpsRequest request,
                                      QByteArray body = {})
{
    request.caPem = login.settings.caPem;
    request.caSetting = u"SB_GCP_CA_FILE"_s;
    request.maxResponseSize = maxGoogleLoginBytes;
    request.stop = login.stop;
    request.mayBePlain = true;
    const outbound::HttpsClient client(outbound::everyNetwork());
    auto response = body.isEmpty() ? client.get(request) : client.post(request, body);
    core::wipe(body);
    const QString what = u"Google login at %1 failed"_s.arg(request.url.host());
    if (!response)
        return failure(ErrorCode::Unavailable, what + u": "_s + response.error().message);
    if (response->status == 200)
        return SecretBytes::takeFrom(response->body);
    const QString why = u"%1 (%2)."_s.arg(what, causeOfLoginRefusal(*response, request.isDirect));
    if (response->status == 429 || response->status >= 500)
        return failure(ErrorCode::Unavailable, why);
    return storeTrouble(
        why +
        (login.settings.credentialsFile.isEmpty()
             ? u" This machine or pod needs a service account. On GKE, the pod's own account needs "
               u"roles/iam.workloadIdentityUser on that service account."_s
             : u" Check the account in GOOGLE_APPLICATION_CREDENTIALS and this machine's clock."_s));
}

/// Parses an OAuth or generateAccessToken response.
Result<AccessToken> googleTokenIn(const Result<SecretBytes> &response)
{
    if (!response)
        return failure(response);
    const auto invalidResponse =
        failure(ErrorCode::Unavailable, u"Google's login response did not include a token."_s);
    const auto body = JsonDocument::parseObject(viewOf(*response));
    if (!body)
        return invalidResponse;
    const JsonNode root = body->root();
    const auto end = core::timestampFromText(textIn(root, u"expireTime"));
    SecretBytes token = googleSecretIn(root, end ? u"accessToken" : u"access_token");
    const auto given = root.member(u"expires_in");
    const qint64 seconds = end     ? end->seconds() - core::SystemClock().now().seconds()
                           : given ? given->toQJson().toVariant().toLongLong()
                                   : 0;
    if (token.isEmpty())
        return invalidResponse;
    return AccessToken{.text = std::move(token), .life = std::chrono::seconds(seconds)};
}

Result<AccessToken> grantByForm(const GoogleLogin &login, const QString &url,
                                const outbound::Headers &fields)
{
    QByteArrayList pairs;
    for (const auto &[name, value] : fields)
        pairs.append(name + '=' + value.toPercentEncoding());
    return googleTokenIn(askForGoogleLogin(
        login,
        {.url = QUrl(url), .headers = {{"Content-Type", "application/x-www-form-urlencoded"}}},
        pairs.join('&')));
}

Result<AccessToken> tokenOfServiceAccount(const GoogleLogin &login, const JsonNode &file)
{
    // Google accepts a lifetime of up to an hour. Going much below this half hour would leave
    // little room for a slow clock.
    constexpr qint64 validSeconds = 1800;
    const auto encoded = [](const QJsonObject &object) {
        return core::toBase64Url(QJsonDocument(object).toJson(QJsonDocument::Compact));
    };
    const qint64 now = core::SystemClock().now().seconds();
    const QByteArray text = encoded({{u"alg"_s, u"RS256"_s},
                                     {u"typ"_s, u"JWT"_s},
                                     {u"kid"_s, textIn(file, u"private_key_id")}}) +
                            '.' +
                            encoded({{u"iss"_s, textIn(file, u"client_email")},
                                     {u"scope"_s, cloudPlatformScope},
                                     // The audience is always the public endpoint, even if the file
                                     // names a private one.
                                     {u"aud"_s, u"https://oauth2.googleapis.com/token"_s},
                                     {u"iat"_s, now},
                                     {u"exp"_s, now + validSeconds}});
    const auto signature = crypto::rs256Signature(googleSecretIn(file, u"private_key"), text);
    if (!signature)
        return storeTrouble(u"Could not sign with the key in GOOGLE_APPLICATION_CREDENTIALS."_s);
    return grantByForm(login, textIn(file, u"token_uri"),
                       {{"grant_type", "urn:ietf:params:oauth:grant-type:jwt-bearer"},
                        {"assertion", text + '.' + core::toBase64Url(*signature)}});
}

Result<SecretBytes> contentOfSource(const GoogleLogin &login, const std::optional<JsonNode> &source)
{
    if (const QString path = textIn(source, u"file"); !path.isEmpty()) {
        QFile file(path);
        if (!file.open(QIODevice::ReadOnly))
            return storeTrouble(
                u"Could not read the Google token in %1: %2"_s.arg(path, file.errorString()));
        QByteArray content = file.read(maxGoogleLoginBytes);
        return codec::plainBytes(viewOf(SecretBytes::takeFrom(content)));
    }
    HttpsRequest request{.url = QUrl(textIn(source, u"url"))};
    // A plain HTTP URL means a service on this machine, so bypass the proxy.
    request.isDirect = request.url.scheme() == "http"_L1;
    if (const auto headers = objectIn(source, u"headers")) {
        for (const auto &header : headers->members())
            request.headers.emplace_back(header.first.toUtf8(),
                                         textIn(headers, header.first).toUtf8());
    }
    return askForGoogleLogin(login, std::move(request));
}

/// Returns the subject token, with which another identity provider vouches for this agent
/// (AIP-4117).
Result<SecretBytes> subjectTokenOf(const GoogleLogin &login, const std::optional<JsonNode> &source)
{
    const auto content = contentOfSource(login, source);
    if (!content)
        return failure(content);
    const auto format = objectIn(source, u"format");
    SecretBytes token;
    if (textIn(format, u"type") != "json"_L1)
        token = SecretBytes::copyOf(
            content->view().substr(0, content->view().find_last_not_of(" \r\n") + 1));
    else if (const auto body = JsonDocument::parseObject(viewOf(*content)))
        token = googleSecretIn(body->root(), textIn(format, u"subject_token_field_name"));
    if (token.isEmpty())
        return storeTrouble(u"The credential_source in GOOGLE_APPLICATION_CREDENTIALS did not "
                            u"provide a token in the specified format."_s);
    return token;
}

Result<AccessToken> tokenOfExternalAccount(const GoogleLogin &login, const JsonNode &file)
{
    const auto subject = subjectTokenOf(login, objectIn(file, u"credential_source"));
    if (!subject)
        return failure(subject);
    auto federated =
        grantByForm(login, textIn(file, u"token_url"),
                    {{"grant_type", "urn:ietf:params:oauth:grant-type:token-exchange"},
                     {"audience", textIn(file, u"audience").toUtf8()},
                     {"scope", cloudPlatformScope.toUtf8()},
                     {"requested_token_type", "urn:ietf:params:oauth:token-type:access_token"},
                     {"subject_token", viewOf(*subject).toByteArray()},
                     {"subject_token_type", textIn(file, u"subject_token_type").toUtf8()}});
    const QString impersonation = textIn(file, u"service_account_impersonation_url");
    if (!federated || impersonation.isEmpty())
        return federated;
    codec::JsonWriter json;
    json.beginObject().field(u"scope", QStringList{cloudPlatformScope}).endObject();
    return googleTokenIn(askForGoogleLogin(
        login,
        {.url = QUrl(impersonation),
         .headers = {{"Content-Type", "application/json"},
                     {"Authorization", "Bearer " + viewOf(federated->text).toByteArray()}}},
        json.take()));
}

} // namespace

Result<void> checkGoogleCredentials(const GoogleSettings &settings)
{
    const auto file = googleCredentials(settings);
    return file ? Result<void>() : failure(file);
}

Result<AccessToken> logInAtGoogle(const GoogleSettings &settings, const std::stop_token &stop)
{
    if (!settings.tokenCommand.words.isEmpty())
        return logInByCommand(settings.tokenCommand, stop);
    const GoogleLogin login{.settings = settings, .stop = stop};
    if (settings.credentialsFile.isEmpty()) {
        QUrl url = settings.metadataService;
        url.setPath(u"/computeMetadata/v1/instance/service-accounts/default/token"_s);
        return googleTokenIn(askForGoogleLogin(
            login, {.url = url, .headers = {{"Metadata-Flavor", "Google"}}, .isDirect = true}));
    }
    const auto file = googleCredentials(settings);
    if (!file)
        return storeTrouble(u"GOOGLE_APPLICATION_CREDENTIALS cannot be used. "_s +
                            file.error().message);
    return textIn(file->root(), u"type") == "service_account"_L1
               ? tokenOfServiceAccount(login, file->root())
               : tokenOfExternalAccount(login, file->root());
}

} // namespace sb::agent
