#include "shared/outbound/aws/credential_source.h"

#include "shared/codec/json_reader.h"
#include "shared/codec/plain_bytes.h"
#include "shared/core/private_file.h"
#include "shared/outbound/plain_cause.h"

#include <algorithm>
#include <utility>

#include <QFile>
#include <QLoggingCategory>
#include <QProcess>
#include <QXmlStreamReader>

namespace sb::aws {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using core::SecretBytes;
using outbound::HttpsRequest;
using outbound::HttpsResponse;

namespace {

Q_LOGGING_CATEGORY(credentialsLog, "sb.aws")

constexpr std::chrono::seconds renewBefore{300};
constexpr std::chrono::seconds restAfterFailure{20};
constexpr qint64 largestCredentials = 64 * 1024;
constexpr qint64 largestFile = 64 * 1024;
constexpr std::chrono::milliseconds localTimeout{2'000};
constexpr std::chrono::milliseconds stsTimeout{10'000};
constexpr std::chrono::milliseconds programTimeout{10'000};

SecretBytes secretOf(const QString &text)
{
    QByteArray bytes = text.toUtf8();
    return SecretBytes::takeFrom(bytes);
}

core::Failure noCredentials(const QString &why)
{
    return failure(ErrorCode::Unavailable, u"No AWS credentials available: "_s + why);
}

Result<QByteArray> tokenFrom(const QString &path)
{
    QFile file(path);
    if (!file.open(QIODevice::ReadOnly))
        return noCredentials(path + u": "_s + file.errorString());
    return viewOf(codec::plainBytes(file.read(largestFile))).trimmed().toByteArray();
}

/// Returns the status and the first line of `message`, with the token that we sent redacted. We
/// drop the other lines because STS errors quote the whole call there.
QString refusalText(int status, QByteArray message, const QByteArray &sentToken)
{
    if (!sentToken.isEmpty())
        message.replace(sentToken, "(token)");
    const QString cause = outbound::plainCauseIn(message.trimmed().split('\n').first());
    return u"status %1"_s.arg(status) + (cause.isEmpty() ? QString() : u": "_s + cause);
}

/// Describes an error from a local credentials service. EKS gives its reason as plain text, while
/// ECS and the instance metadata service use JSON.
QString localRefusalText(const HttpsResponse &response, const QByteArray &sentToken = {})
{
    const auto body = codec::JsonDocument::parseObject(response.body);
    for (const QStringView name : {u"message", u"Message"}) {
        if (const auto message = body ? body->root().member(name) : std::nullopt;
            message && message->isString())
            return refusalText(response.status, message->toText().toUtf8(), sentToken);
    }
    // Never quote the body of a successful response, because it may contain credentials in a format
    // that we can't parse.
    return response.status == 200 ? u"the response did not include credentials"_s
                                  : refusalText(response.status, response.body, sentToken);
}

/// Reads the response of the container endpoint or the instance metadata service. `source` names it
/// in errors.
Result<Credentials> fromJson(HttpsResponse &response, const QString &source,
                             const QByteArray &sentToken, QStringView sessionToken = u"Token")
{
    const auto refused = noCredentials(source + u": "_s + localRefusalText(response, sentToken));
    const auto body = codec::JsonDocument::parseObject(response.body);
    core::wipe(response.body);
    if (response.status != 200 || !body)
        return refused;
    codec::ObjectReader reader(body->root(), codec::Strictness::Lenient);
    auto secret = reader.secret(u"SecretAccessKey");
    Credentials made{.accessKeyId = reader.text(u"AccessKeyId").value_or(QString()).toLatin1(),
                     .sessionToken = reader.text(sessionToken).value_or(QString()).toLatin1(),
                     .expiresAt = QDateTime::fromString(
                         reader.text(u"Expiration").value_or(QString()), Qt::ISODate)};
    if (!secret || made.accessKeyId.isEmpty())
        return refused;
    made.secretAccessKey = std::move(*secret);
    return made;
}

/// Reads the response of AssumeRoleWithWebIdentity.
Result<Credentials> fromXml(HttpsResponse &response, const QByteArray &sentToken)
{
    Credentials made;
    QByteArrayList errorParts;
    QXmlStreamReader xml(response.body);
    while (!xml.atEnd()) {
        if (xml.readNext() != QXmlStreamReader::StartElement)
            continue;
        if (xml.name() == "AccessKeyId"_L1)
            made.accessKeyId = xml.readElementText().toLatin1();
        else if (xml.name() == "SecretAccessKey"_L1)
            made.secretAccessKey = secretOf(xml.readElementText());
        else if (xml.name() == "SessionToken"_L1)
            made.sessionToken = xml.readElementText().toLatin1();
        else if (xml.name() == "Expiration"_L1)
            made.expiresAt = QDateTime::fromString(xml.readElementText(), Qt::ISODate);
        else if (xml.name() == "Code"_L1 || xml.name() == "Message"_L1)
            errorParts.append(xml.readElementText().toUtf8());
    }
    core::wipe(response.body);
    if (response.status != 200 || made.accessKeyId.isEmpty() || made.secretAccessKey.isEmpty())
        return noCredentials(u"STS returned "_s +
                             refusalText(response.status, errorParts.join(": "), sentToken));
    return made;
}

const QString stsVersion = u"2011-06-15"_s;
/// The maximum length of a `source_profile` chain.
constexpr int maxProfiles = 8;

QByteArray formOf(const std::vector<std::pair<QByteArray, QString>> &fields)
{
    QByteArrayList pairs;
    for (const auto &[name, value] : fields)
        pairs.append(name + '=' + QUrl::toPercentEncoding(value));
    return pairs.join('&');
}

Result<Credentials> fromSts(Result<HttpsResponse> response, const QByteArray &sentToken)
{
    if (!response)
        return noCredentials(u"STS: "_s + response.error().message);
    return fromXml(*response, sentToken);
}

Credentials ofEnvironment(const CredentialSettings &from)
{
    return {.accessKeyId = from.accessKeyId.toLatin1(),
            .secretAccessKey = from.secretAccessKey.clone(),
            .sessionToken = toText(from.sessionToken).toLatin1()};
}

std::chrono::milliseconds timeLeft(CredentialSource::Clock::time_point until,
                                   std::chrono::milliseconds most)
{
    const auto left = std::chrono::duration_cast<std::chrono::milliseconds>(
        until - CredentialSource::Clock::now());
    return std::clamp(left, std::chrono::milliseconds(1), most);
}

bool isSame(const Credentials &one, const Credentials &other)
{
    return one.accessKeyId == other.accessKeyId && one.sessionToken == other.sessionToken &&
           one.secretAccessKey.equals(other.secretAccessKey);
}

/// Runs the profile's credential_process. Its output has the same fields as the container
/// endpoint's response, except that the session token has a different name.
Result<Credentials> ofProgram(const QString &command, CredentialSource::Clock::time_point until)
{
    QStringList words = QProcess::splitCommand(command);
    if (words.isEmpty())
        return noCredentials(u"credential_process is empty"_s);
    const QString program = words.takeFirst();
    QProcess process;
    process.start(program, words, QIODevice::ReadOnly);
    const bool isDone =
        process.waitForFinished(static_cast<int>(timeLeft(until, programTimeout).count()));
    if (!isDone || process.exitStatus() != QProcess::NormalExit || process.exitCode() != 0) {
        const QString why = isDone ? u"status %1"_s.arg(process.exitCode()) : process.errorString();
        process.kill();
        process.waitForFinished();
        return noCredentials(u"%1 failed (%2)"_s.arg(program, why));
    }
    HttpsResponse response{.status = 200, .body = process.readAllStandardOutput()};
    return fromJson(response, program, {}, u"SessionToken");
}

HttpsRequest localRequest(const QUrl &url, CredentialSource::Clock::time_point until)
{
    HttpsRequest request{.url = url};
    request.timeout = timeLeft(until, localTimeout);
    request.maxResponseSize = largestCredentials;
    request.mayBePlain = true;
    request.isDirect = true;
    return request;
}

} // namespace

std::optional<Credentials> CredentialSource::kept(std::chrono::seconds goodFor) const
{
    const std::lock_guard lock(m_mutex);
    const QDateTime then = QDateTime::currentDateTimeUtc().addSecs(goodFor.count());
    if (!m_kept || (!m_kept->expiresAt.isNull() && m_kept->expiresAt <= then))
        return std::nullopt;
    return m_kept->clone();
}

void CredentialSource::keep(Credentials credentials)
{
    const std::lock_guard lock(m_mutex);
    m_kept = std::move(credentials);
}

Result<Credentials> CredentialSource::get(Clock::time_point until)
{
    if (auto good = kept(renewBefore))
        return std::move(*good);
    auto old = kept(std::chrono::seconds(0));
    std::unique_lock fetching(m_fetching, std::defer_lock);
    if (old && (!fetching.try_lock() || Clock::now() < m_restUntil))
        return std::move(*old);
    if (!old && !fetching.try_lock_until(until))
        return noCredentials(u"timed out waiting for them"_s);
    // Another thread may have renewed the credentials in the meantime.
    if (auto good = kept(renewBefore))
        return std::move(*good);
    auto found = fetch(until);
    if (found) {
        keep(found->clone());
        return found;
    }
    if (!old)
        return found;
    m_restUntil = Clock::now() + restAfterFailure;
    qCWarning(credentialsLog, "%s. The current ones expire at %s",
              qPrintable(found.error().message), qPrintable(old->expiresAt.toString(Qt::ISODate)));
    return std::move(*old);
}

bool CredentialSource::replace(const Credentials &refused, Clock::time_point until)
{
    std::unique_lock fetching(m_fetching, std::defer_lock);
    if (!fetching.try_lock_until(until))
        return false;
    if (const auto now = kept(std::chrono::seconds(0)); now && !isSame(*now, refused))
        return true;
    auto found = fetch(until);
    if (!found || isSame(*found, refused))
        return false;
    keep(std::move(*found));
    return true;
}

Result<Profile> CredentialSource::profile(const QString &name) const
{
    return profileFrom({.config = m_settings.credentials.configFile,
                        .credentials = m_settings.credentials.sharedFile},
                       name);
}

Result<Credentials> CredentialSource::fetch(Clock::time_point until)
{
    QString origin;
    auto found = find(until, origin);
    // Always report Unavailable, because callers would mistake a code such as NotFound for AWS's
    // response about a secret.
    if (!found)
        return failure(ErrorCode::Unavailable, found.error().message);
    if (std::exchange(m_origin, origin) != origin)
        qCInfo(credentialsLog, "Using AWS credentials from %s.", qUtf8Printable(origin));
    return found;
}

Result<Credentials> CredentialSource::find(Clock::time_point until, QString &origin) const
{
    const CredentialSettings &from = m_settings.credentials;
    origin = u"AWS_ACCESS_KEY_ID"_s;
    if (!from.accessKeyId.isEmpty())
        return ofEnvironment(from);
    const auto own = profile(from.profile);
    const bool hasRole = own && !own->secret(u"role_arn"_s).isEmpty();
    origin = u"AWS_WEB_IDENTITY_TOKEN_FILE, for the role "_s + from.roleArn;
    if (!from.webIdentityTokenFile.isEmpty() && !hasRole)
        return ofWebIdentity({.tokenFile = from.webIdentityTokenFile,
                              .roleArn = from.roleArn,
                              .sessionName = from.roleSessionName},
                             until);
    if (!own)
        return failure(own);
    QStringList files{from.sharedFile, from.configFile};
    files.removeIf([](const QString &file) { return !QFile::exists(file); });
    origin = u"the profile %1 in %2"_s.arg(from.profile, files.join(u" and "_s));
    auto ofFile = ofProfile(from.profile, *own, until);
    // Unless AWS_PROFILE is set, ignore files that lack the profile. They may be left over from an
    // earlier setup.
    if (ofFile || ofFile.error().code != ErrorCode::NotFound || from.isProfileNamed)
        return ofFile;
    origin = from.containerUrl.isEmpty() ? u"the machine's role"_s : u"the container's role"_s;
    auto others = ofContainerOrMachine(until);
    if (others || !QFile::exists(from.sharedFile))
        return others;
    return failure(ErrorCode::Unavailable,
                   ofFile.error().message + u"; "_s + others.error().message);
}

Result<Credentials> CredentialSource::ofContainerOrMachine(Clock::time_point until) const
{
    const CredentialSettings &from = m_settings.credentials;
    if (!from.containerUrl.isEmpty())
        return ofContainer(until);
    if (!from.metadataUrl.isEmpty())
        return ofMachine(until);
    return noCredentials(u"set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY"_s);
}

HttpsRequest CredentialSource::stsRequest(Clock::time_point until) const
{
    HttpsRequest request{.url = m_settings.credentials.stsEndpoint};
    if (request.url.isEmpty())
        request.url = endpointOf(u"sts"_s, m_settings.region);
    if (request.url.path().isEmpty())
        request.url.setPath(u"/"_s);
    request.caPem = m_settings.caPem;
    request.caSetting = m_settings.caSetting;
    request.timeout = timeLeft(until, stsTimeout);
    request.maxResponseSize = largestCredentials;
    request.mayBePlain = !m_settings.credentials.stsEndpoint.isEmpty();
    request.headers = {{"Content-Type", "application/x-www-form-urlencoded"}};
    return request;
}

Result<Credentials> CredentialSource::ofWebIdentity(const WebIdentity &identity,
                                                    Clock::time_point until) const
{
    const auto token = tokenFrom(identity.tokenFile);
    if (!token)
        return failure(token);
    const QByteArray form = formOf({{"Action", u"AssumeRoleWithWebIdentity"_s},
                                    {"Version", stsVersion},
                                    {"RoleArn", identity.roleArn},
                                    {"RoleSessionName", identity.sessionName},
                                    {"WebIdentityToken", QString::fromUtf8(*token)}});
    return fromSts(m_client.post(stsRequest(until), form), *token);
}

Result<Credentials> CredentialSource::ofContainer(Clock::time_point until) const
{
    const CredentialSettings &from = m_settings.credentials;
    HttpsRequest request = localRequest(from.containerUrl, until);
    QByteArray token = toText(from.containerToken).toLatin1();
    if (!from.containerTokenFile.isEmpty()) {
        const auto read = tokenFrom(from.containerTokenFile);
        if (!read)
            return failure(read);
        token = *read;
    }
    if (!token.isEmpty())
        request.headers = {{"Authorization", token}};
    const QString source = u"the container (ECS or EKS Pod Identity)"_s;
    auto response = m_client.get(request);
    if (!response)
        return noCredentials(source + u": "_s + response.error().message);
    return fromJson(*response, source, token);
}

Result<Credentials> CredentialSource::ofProfile(const QString &name, const Profile &profile,
                                                Clock::time_point until, int depth) const
{
    const auto lacks = [&](const QString &what) {
        return failure(ErrorCode::NotFound,
                       u"No AWS credentials available: the profile %1 in %2 "_s.arg(
                           name, m_settings.credentials.sharedFile) +
                           what);
    };
    if (!profile.secret(u"role_arn"_s).isEmpty())
        return ofRole(name, profile, until, depth);
    Credentials keys{.accessKeyId = profile.text(u"aws_access_key_id"_s).toLatin1(),
                     .secretAccessKey = profile.secret(u"aws_secret_access_key"_s),
                     .sessionToken = profile.text(u"aws_session_token"_s).toLatin1()};
    if (!keys.accessKeyId.isEmpty() && !keys.secretAccessKey.isEmpty())
        return keys;
    if (const QString program = profile.text(u"credential_process"_s); !program.isEmpty())
        return ofProgram(program, until);
    if (!profile.secret(u"sso_start_url"_s).isEmpty() ||
        !profile.secret(u"sso_session"_s).isEmpty())
        return lacks(u"requires an interactive login (SSO)"_s);
    return lacks(u"has no keys"_s);
}

Result<Credentials> CredentialSource::ofRole(const QString &name, const Profile &profile,
                                             Clock::time_point until, int depth) const
{
    const auto bad = [&](const QString &why) {
        return noCredentials(u"the profile %1 %2"_s.arg(name, why));
    };
    const CredentialSettings &from = m_settings.credentials;
    const QString role = profile.text(u"role_arn"_s);
    QString session = profile.text(u"role_session_name"_s);
    if (session.isEmpty())
        session = from.roleSessionName;
    if (const QString file = profile.text(u"web_identity_token_file"_s); !file.isEmpty())
        return ofWebIdentity({.tokenFile = file, .roleArn = role, .sessionName = session}, until);
    if (!profile.secret(u"mfa_serial"_s).isEmpty())
        return bad(u"requires an interactive MFA code (mfa_serial)"_s);
    const QString source = profile.text(u"source_profile"_s);
    const QString place = profile.text(u"credential_source"_s);
    auto base = [&]() -> Result<Credentials> {
        if (place == "Environment"_L1 && !from.accessKeyId.isEmpty())
            return ofEnvironment(from);
        if (place == "EcsContainer"_L1 && !from.containerUrl.isEmpty())
            return ofContainer(until);
        if (place == "Ec2InstanceMetadata"_L1 && !from.metadataUrl.isEmpty())
            return ofMachine(until);
        if (source.isEmpty())
            return bad(u"has no source_profile and no usable credential_source for its role"_s);
        if (depth == maxProfiles)
            return bad(u"refers to too many other profiles"_s);
        auto other = this->profile(source);
        if (!other)
            return failure(other);
        // A profile may be its own source, in which case its own keys are used to assume its role.
        if (source == name)
            other->set(u"role_arn"_s, {});
        return ofProfile(source, *other, until, depth + 1);
    }();
    if (!base)
        return base;
    std::vector<std::pair<QByteArray, QString>> fields{{"Action", u"AssumeRole"_s},
                                                       {"Version", stsVersion},
                                                       {"RoleArn", role},
                                                       {"RoleSessionName", session}};
    if (const QString id = profile.text(u"external_id"_s); !id.isEmpty())
        fields.emplace_back("ExternalId", id);
    const QByteArray form = formOf(fields);
    HttpsRequest request = stsRequest(until);
    const auto signature =
        signatureOf({.method = "POST",
                     .host = hostOf(request.url),
                     .path = request.url.path(QUrl::FullyEncoded).toLatin1(),
                     .headers = request.headers,
                     .body = form},
                    *base, {.region = m_settings.region.toLatin1(), .service = "sts"},
                    QDateTime::currentDateTimeUtc());
    request.headers.append_range(signature);
    return fromSts(m_client.post(request, form), base->sessionToken);
}

/// Uses only version 2 of the instance metadata service. Version 1 returns credentials for any GET
/// request that an attacker can trigger on this machine.
Result<Credentials> CredentialSource::ofMachine(Clock::time_point until) const
{
    const auto place = [&](const QString &path) {
        QUrl url = m_settings.credentials.metadataUrl;
        url.setPath(u"/latest/"_s + path);
        return localRequest(url, until);
    };
    const QString source = u"instance metadata service"_s;
    const auto failed = [&](const QString &why) { return noCredentials(source + u": "_s + why); };
    HttpsRequest session = place(u"api/token"_s);
    session.headers = {{"X-aws-ec2-metadata-token-ttl-seconds", "300"}};
    const auto token = m_client.put(session, {});
    if (!token || token->status != 200)
        return failed(token ? localRefusalText(*token) : token.error().message);
    const outbound::Headers proof{{"X-aws-ec2-metadata-token", token->body}};
    HttpsRequest role = place(u"meta-data/iam/security-credentials/"_s);
    role.headers = proof;
    const auto name = m_client.get(role);
    const QString roleName = name && name->status == 200
                                 ? QString::fromLatin1(name->body.split('\n').first().trimmed())
                                 : QString();
    if (roleName.isEmpty())
        return failed(u"no role is attached"_s);
    HttpsRequest keys = place(u"meta-data/iam/security-credentials/"_s + roleName);
    keys.headers = proof;
    auto response = m_client.get(keys);
    if (!response)
        return failed(response.error().message);
    return fromJson(*response, source, token->body);
}

} // namespace sb::aws
