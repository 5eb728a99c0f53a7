#include "tests/support/fakes/google_secrets_server.h"

#include <algorithm>
#include <array>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/rsa.h>

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

const QString googleScope = u"https://www.googleapis.com/auth/cloud-platform"_s;
const QString googleAccount = u"agent@shop-prod.iam.gserviceaccount.com"_s;
const QString googleAudience =
    u"//iam.googleapis.com/projects/4711/locations/global/workloadIdentityPools/p/providers/k"_s;
const QString googleJwtType = u"urn:ietf:params:oauth:token-type:jwt"_s;
const QString googleAccessType = u"urn:ietf:params:oauth:token-type:access_token"_s;

ScriptedResponse googleResponse(const QJsonObject &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/json; charset=UTF-8"}},
            .body = QJsonDocument(body).toJson()};
}

ScriptedResponse googleRefusal(int status, const QString &name, const QString &message,
                               const QString &reason = {})
{
    QJsonObject error{{u"code"_s, status}, {u"message"_s, message}, {u"status"_s, name}};
    if (!reason.isEmpty())
        error[u"details"] =
            QJsonArray{QJsonObject{{u"@type"_s, u"type.googleapis.com/google.rpc.Help"_s}},
                       QJsonObject{{u"@type"_s, u"type.googleapis.com/google.rpc.ErrorInfo"_s},
                                   {u"reason"_s, reason}}};
    return googleResponse({{u"error"_s, error}}, status);
}

ScriptedResponse googleInvalid(const QString &message)
{
    return googleRefusal(400, u"INVALID_ARGUMENT"_s, message);
}

ScriptedResponse googlePage(int status)
{
    return {
        .status = status, .headers = {{"Content-Type", "text/html"}}, .body = "<html>No</html>"};
}

ScriptedResponse googleGrantRefusal(const QString &why)
{
    return googleResponse({{u"error"_s, u"invalid_grant"_s}, {u"error_description"_s, why}}, 400);
}

/// CRC-32C with a table, unlike the agent's.
QString googleChecksum(const QByteArray &bytes)
{
    static const auto table = [] {
        std::array<quint32, 256> made{};
        for (quint32 byte = 0; byte < made.size(); ++byte) {
            made[byte] = byte;
            for (int bit = 0; bit < 8; ++bit)
                made[byte] = (made[byte] >> 1U) ^ (made[byte] % 2 * 0x82F63B78U);
        }
        return made;
    }();
    quint32 sum = 0xFFFFFFFFU;
    for (const char byte : bytes)
        sum = table[(sum ^ static_cast<quint8>(byte)) & 0xFFU] ^ (sum >> 8U);
    return QString::number(~sum);
}

bool hasOnlyMembers(const QJsonObject &object, const QStringList &known)
{
    return std::ranges::all_of(object.keys(),
                               [&](const QString &name) { return known.contains(name); });
}

QString googleField(const QUrlQuery &form, const QString &name)
{
    return form.queryItemValue(name, QUrl::FullyDecoded);
}

} // namespace

struct GoogleSecretsServer::Key
{
    std::unique_ptr<EVP_PKEY, decltype(&EVP_PKEY_free)> pair{
        EVP_PKEY_Q_keygen(nullptr, nullptr, "RSA", std::size_t{2048}), &EVP_PKEY_free};

    [[nodiscard]] QString pem() const
    {
        const std::unique_ptr<BIO, decltype(&BIO_free)> sink(BIO_new(BIO_s_mem()), &BIO_free);
        PEM_write_bio_PrivateKey(sink.get(), pair.get(), nullptr, nullptr, 0, nullptr, nullptr);
        QByteArray text(4096, '\0');
        text.resize(BIO_read(sink.get(), text.data(), static_cast<int>(text.size())));
        return QString::fromLatin1(text);
    }

    [[nodiscard]] bool hasSigned(const QByteArray &text, const QByteArray &signature) const
    {
        const std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context(EVP_MD_CTX_new(),
                                                                              &EVP_MD_CTX_free);
        return EVP_DigestVerifyInit(context.get(), nullptr, EVP_sha256(), nullptr, pair.get()) ==
                   1 &&
               EVP_DigestVerify(context.get(),
                                reinterpret_cast<const unsigned char *>(signature.constData()),
                                static_cast<std::size_t>(signature.size()),
                                reinterpret_cast<const unsigned char *>(text.constData()),
                                static_cast<std::size_t>(text.size())) == 1;
    }
};

GoogleSecretsServer::GoogleSecretsServer(QString location)
    : m_location(std::move(location)),
      m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }))
{}

GoogleSecretsServer::~GoogleSecretsServer() = default;

std::map<QString, QString> GoogleSecretsServer::settings() const
{
    return {{u"SB_GCP_PROJECT"_s, project()},
            {u"SB_GCP_LOCATION"_s, m_location},
            {u"SB_GCP_ENDPOINT"_s, url().toString()},
            {u"SB_GCP_METADATA"_s, u"true"_s},
            {u"GCE_METADATA_HOST"_s, url().authority()},
            // The file of the person who runs the test would come first.
            {u"GOOGLE_APPLICATION_CREDENTIALS"_s, {}}};
}

QJsonObject GoogleSecretsServer::keyFile()
{
    const std::scoped_lock lock(m_mutex);
    if (!m_key)
        m_key = std::make_unique<Key>();
    return {{u"type"_s, u"service_account"_s},  {u"project_id"_s, project()},
            {u"private_key_id"_s, u"key-1"_s},  {u"private_key"_s, m_key->pem()},
            {u"client_email"_s, googleAccount}, {u"token_uri"_s, url().toString() + u"/token"_s}};
}

QJsonObject GoogleSecretsServer::externalAccount() const
{
    const QJsonObject format{{u"type"_s, u"json"_s}, {u"subject_token_field_name"_s, u"value"_s}};
    return {{u"type"_s, u"external_account"_s},
            {u"audience"_s, googleAudience},
            {u"subject_token_type"_s, googleJwtType},
            {u"token_url"_s, url().toString() + u"/v1/token"_s},
            {u"credential_source"_s,
             QJsonObject{{u"url"_s, url().toString() + u"/subject?for=google"_s},
                         {u"headers"_s, QJsonObject{{u"Metadata"_s, u"True"_s}}},
                         {u"format"_s, format}}}};
}

QString GoogleSecretsServer::impersonationUrl() const
{
    return url().toString() + u"/v1/projects/-/serviceAccounts/"_s + googleAccount +
           u":generateAccessToken"_s;
}

void GoogleSecretsServer::setSubjectToken(const QByteArray &token)
{
    const std::scoped_lock lock(m_mutex);
    m_subjectToken = token;
}

void GoogleSecretsServer::requireImpersonation()
{
    const std::scoped_lock lock(m_mutex);
    m_needsImpersonation = true;
}

void GoogleSecretsServer::setTokenSeconds(int seconds)
{
    const std::scoped_lock lock(m_mutex);
    m_tokenSeconds = seconds;
}

void GoogleSecretsServer::expireTokens()
{
    const std::scoped_lock lock(m_mutex);
    m_tokens.clear();
}

void GoogleSecretsServer::put(const QString &name, const QByteArray &bytes)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets[name].versions.push_back({.value = bytes});
}

void GoogleSecretsServer::setMembers(const QString &name, const QJsonObject &members)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets[name].members = members;
}

void GoogleSecretsServer::setState(const QString &name, int version, const QString &state)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).versions.at(static_cast<std::size_t>(version - 1)).state = state;
}

void GoogleSecretsServer::setCreated(const QString &name, int version, const QDateTime &time)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).versions.at(static_cast<std::size_t>(version - 1)).created = time;
}

void GoogleSecretsServer::remove(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.erase(name);
}

void GoogleSecretsServer::setLag(int versions)
{
    const std::scoped_lock lock(m_mutex);
    m_lag = versions;
}

QByteArray GoogleSecretsServer::content(const QString &name) const
{
    const std::vector<QByteArray> values = history(name);
    return values.empty() ? QByteArray() : values.back();
}

std::vector<QByteArray> GoogleSecretsServer::history(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    std::vector<QByteArray> values;
    if (const auto secret = m_secrets.find(name); secret != m_secrets.end())
        std::ranges::transform(secret->second.versions, std::back_inserter(values),
                               &Version::value);
    return values;
}

std::optional<QJsonObject> GoogleSecretsServer::members(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    const auto secret = m_secrets.find(name);
    return secret == m_secrets.end() ? std::nullopt : std::optional(secret->second.members);
}

void GoogleSecretsServer::intercept(
    std::function<std::optional<GoogleFault>(const QByteArray &operation)> fault)
{
    const std::scoped_lock lock(m_mutex);
    m_fault = std::move(fault);
}

int GoogleSecretsServer::count(const QByteArray &operation) const
{
    const std::scoped_lock lock(m_mutex);
    const auto calls = m_calls.find(operation);
    return calls == m_calls.end() ? 0 : calls->second;
}

GoogleSecretsServer::Call GoogleSecretsServer::callOf(const ScriptedRequest &request) const
{
    static const QRegularExpression login(
        u"\\A/(token|v1/token|subject|computeMetadata/.*|.*:generateAccessToken)\\z"_s);
    static const QRegularExpression form(
        u"\\A/v1/projects/(?:shop-prod|4711)(?:/locations/([^/]+))?/secrets"
        "(?:/([^/:]+)(?:/versions/([^/:]+))?)?(:\\w+)?\\z"_s);
    static const std::map<QString, QByteArray> operations{
        {u"GET "_s, "secrets.list"},   {u"POST "_s, "secrets.create"},
        {u"GET S"_s, "secrets.get"},   {u"POST S:addVersion"_s, "versions.add"},
        {u"GET SV"_s, "versions.get"}, {u"GET SV:access"_s, "versions.access"}};
    const QUrl target = QUrl::fromEncoded(request.target);
    if (login.match(target.path()).hasMatch())
        return {.operation = "token"};
    const auto parts = form.match(target.path());
    Call call{.secret = parts.captured(2),
              .version = parts.captured(3),
              .query = QUrlQuery(target),
              .body = QJsonDocument::fromJson(request.body).object()};
    const auto operation = operations.find(
        QString::fromLatin1(request.method) + u' ' + (call.secret.isEmpty() ? u""_s : u"S"_s) +
        (call.version.isEmpty() ? u""_s : u"V"_s) + parts.captured(4));
    if (parts.hasMatch() && parts.captured(1) == m_location && operation != operations.end())
        call.operation = operation->second;
    return call;
}

ScriptedResponse GoogleSecretsServer::respond(const ScriptedRequest &request)
{
    using Kind = GoogleFault::Kind;
    const std::scoped_lock lock(m_mutex);
    Call call = callOf(request);
    ++m_calls[call.operation];
    // The function may replace itself.
    const auto decide = m_fault;
    const auto fault = decide ? decide(call.operation) : std::nullopt;
    if (!fault)
        return perform(request, call);
    call.isDamaged = fault->kind == Kind::Damaged;
    const bool isDone = fault->kind != Kind::Refused && fault->kind != Kind::CutBefore;
    ScriptedResponse done = isDone ? perform(request, call) : ScriptedResponse();
    if (fault->kind == Kind::Refused || fault->kind == Kind::RefusedAfter)
        return fault->name.isEmpty()
                   ? googlePage(fault->status)
                   : googleRefusal(fault->status, fault->name, u"A fault."_s, fault->reason);
    // A call with a rejected token is not done, so that would be a cut before its effect.
    done.cut =
        fault->kind == Kind::CutBefore || (fault->kind == Kind::CutAfter && done.status != 401);
    if (fault->kind == Kind::Half)
        done.body.chop(done.body.size() / 2);
    return done;
}

QString GoogleSecretsServer::newToken(bool hasRights)
{
    const QString token = u"ya29.fake-%1"_s.arg(++m_issued);
    m_tokens["Bearer " + token.toLatin1()] = hasRights;
    return token;
}

ScriptedResponse GoogleSecretsServer::logIn(const ScriptedRequest &request)
{
    const QString path = QUrl::fromEncoded(request.target).path();
    if (request.method == "POST" && path.endsWith(":generateAccessToken"_L1))
        return impersonate(request);
    if (request.method == "POST") {
        if (request.header("content-type") != "application/x-www-form-urlencoded")
            return googlePage(400);
        const QUrlQuery form(QString::fromLatin1(request.body).replace(u'+', u' '));
        return path == "/token"_L1 ? grant(form) : exchange(form);
    }
    if (path == "/subject"_L1)
        return request.header("metadata") == "True" && request.target.endsWith("?for=google")
                   ? googleResponse({{u"value"_s, QString::fromLatin1(m_subjectToken)}})
                   : googlePage(400);
    if (request.header("metadata-flavor") != "Google")
        return googlePage(403);
    if (path != "/computeMetadata/v1/instance/service-accounts/default/token"_L1)
        return googlePage(404);
    return googleResponse({{u"access_token"_s, newToken(true)},
                           {u"expires_in"_s, m_tokenSeconds},
                           {u"token_type"_s, u"Bearer"_s}});
}

ScriptedResponse GoogleSecretsServer::grant(const QUrlQuery &form)
{
    const QByteArrayList parts = googleField(form, u"assertion"_s).toLatin1().split('.');
    const auto decoded = [&](int at) {
        return QByteArray::fromBase64(parts.value(at), QByteArray::Base64UrlEncoding);
    };
    if (googleField(form, u"grant_type"_s) != "urn:ietf:params:oauth:grant-type:jwt-bearer"_L1 ||
        QJsonDocument::fromJson(decoded(0))[u"alg"] != u"RS256"_s || !m_key ||
        !m_key->hasSigned(parts.value(0) + '.' + parts.value(1), decoded(2)))
        return googleGrantRefusal(u"Invalid JWT Signature."_s);
    const QJsonObject claims = QJsonDocument::fromJson(decoded(1)).object();
    const qint64 issued = claims[u"iat"].toInteger();
    const qint64 life = claims[u"exp"].toInteger() - issued;
    if (claims[u"iss"] != googleAccount || claims[u"scope"] != googleScope ||
        claims[u"aud"] != u"https://oauth2.googleapis.com/token"_s || life < 1 || life > 3600 ||
        std::abs(issued - QDateTime::currentSecsSinceEpoch()) > 300)
        return googleGrantRefusal(u"Invalid JWT."_s);
    return googleResponse({{u"access_token"_s, newToken(true)},
                           {u"expires_in"_s, m_tokenSeconds},
                           {u"token_type"_s, u"Bearer"_s}});
}

ScriptedResponse GoogleSecretsServer::exchange(const QUrlQuery &form)
{
    const std::map<QString, QString> wanted{
        {u"grant_type"_s, u"urn:ietf:params:oauth:grant-type:token-exchange"_s},
        {u"audience"_s, googleAudience},
        {u"requested_token_type"_s, googleAccessType},
        {u"subject_token"_s, QString::fromLatin1(m_subjectToken)},
        {u"subject_token_type"_s, googleJwtType}};
    for (const auto &[name, value] : wanted) {
        if (googleField(form, name) != value)
            return googleGrantRefusal(u"The %1 is not valid."_s.arg(name));
    }
    const QString scope = googleField(form, u"scope"_s);
    if (scope != googleScope && scope != "https://www.googleapis.com/auth/iam"_L1)
        return googleGrantRefusal(u"The scope is not valid."_s);
    return googleResponse({{u"access_token"_s, newToken(!m_needsImpersonation)},
                           {u"issued_token_type"_s, googleAccessType},
                           {u"expires_in"_s, m_tokenSeconds},
                           {u"token_type"_s, u"Bearer"_s}});
}

ScriptedResponse GoogleSecretsServer::impersonate(const ScriptedRequest &request)
{
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    if (!m_tokens.contains(request.header("authorization")))
        return googleRefusal(401, u"UNAUTHENTICATED"_s, u"Invalid credentials."_s);
    if (body[u"scope"] != QJsonArray{googleScope} ||
        !hasOnlyMembers(body, {u"scope"_s, u"lifetime"_s, u"delegates"_s}))
        return googleInvalid(u"The request is not valid."_s);
    return googleResponse(
        {{u"accessToken"_s, newToken(true)},
         {u"expireTime"_s,
          QDateTime::currentDateTimeUtc().addSecs(m_tokenSeconds).toString(Qt::ISODate)}});
}

ScriptedResponse GoogleSecretsServer::perform(const ScriptedRequest &request, const Call &call)
{
    if (call.operation.isEmpty())
        return googlePage(404);
    if (call.operation == "token")
        return logIn(request);
    const auto token = m_tokens.find(request.header("authorization"));
    if (token == m_tokens.end())
        return googleRefusal(401, u"UNAUTHENTICATED"_s, u"Invalid credentials."_s,
                             u"ACCESS_TOKEN_EXPIRED"_s);
    if (!token->second)
        return googleRefusal(403, u"PERMISSION_DENIED"_s, u"Denied (or it may not exist)."_s,
                             u"IAM_PERMISSION_DENIED"_s);
    if (call.operation == "secrets.list")
        return list(call.query);
    if (call.operation == "secrets.create")
        return create(call);
    const auto secret = m_secrets.find(call.secret);
    if (secret == m_secrets.end())
        return googleRefusal(404, u"NOT_FOUND"_s,
                             u"Secret [%1] not found."_s.arg(fullName(call.secret)));
    if (call.operation == "secrets.get")
        return googleResponse(resourceOf(call.secret, secret->second));
    return call.operation == "versions.add" ? add(call, secret->second) : get(call, secret->second);
}

QString GoogleSecretsServer::fullName(const QString &secret) const
{
    return u"projects/4711%1/secrets/%2"_s.arg(
        m_location.isEmpty() ? QString() : u"/locations/"_s + m_location, secret);
}

QJsonObject GoogleSecretsServer::resourceOf(const QString &name, const Secret &secret) const
{
    QJsonObject resource = secret.members;
    resource[u"name"] = fullName(name);
    resource[u"createTime"] = secret.created.toString(Qt::ISODateWithMs);
    resource[u"etag"] = u"\"16\""_s;
    return resource;
}

ScriptedResponse GoogleSecretsServer::create(const Call &call)
{
    static const QRegularExpression form(u"\\A[0-9A-Za-z_-]{1,255}\\z"_s);
    const QString name = call.query.queryItemValue(u"secretId"_s);
    if (!form.match(name).hasMatch() || !hasOnlyMembers(call.body, {u"replication"_s, u"labels"_s}))
        return googleInvalid(u"The secret is not valid."_s);
    if (call.body.contains(u"replication") != m_location.isEmpty())
        return googleInvalid(u"Only global secrets have a replication, and they need one."_s);
    if (m_secrets.contains(name))
        return googleRefusal(409, u"ALREADY_EXISTS"_s, u"Secret already exists."_s);
    return googleResponse(resourceOf(name, m_secrets[name] = {.members = call.body}));
}

ScriptedResponse GoogleSecretsServer::add(const Call &call, Secret &secret) const
{
    const QJsonObject payload = call.body[u"payload"].toObject();
    QByteArray value = QByteArray::fromBase64(payload[u"data"].toString().toLatin1());
    if (!hasOnlyMembers(call.body, {u"payload"_s}) ||
        !hasOnlyMembers(payload, {u"data"_s, u"dataCrc32c"_s}) || value.isEmpty() ||
        value.size() > 65'536)
        return googleInvalid(u"The payload is not valid."_s);
    if (call.isDamaged)
        value[0] = static_cast<char>(value[0] ^ 1);
    if (payload.contains(u"dataCrc32c") && payload[u"dataCrc32c"] != googleChecksum(value))
        return googleInvalid(u"Checksum mismatch."_s);
    if (secret.members.value(u"secretType") == u"CLOUD_SQL_DB_CREDENTIALS"_s)
        return googleRefusal(400, u"FAILED_PRECONDITION"_s, u"The versions are managed."_s);
    secret.versions.push_back({.value = value});
    return get({.operation = "versions.get",
                .secret = call.secret,
                .version = QString::number(secret.versions.size())},
               secret);
}

ScriptedResponse GoogleSecretsServer::get(const Call &call, const Secret &secret) const
{
    const int newest = static_cast<int>(secret.versions.size());
    const int number = call.version == "latest"_L1 ? newest - m_lag : call.version.toInt();
    if (number < 1 || number > newest)
        return googleRefusal(
            404, u"NOT_FOUND"_s,
            u"Secret [%1] not found or has no versions."_s.arg(fullName(call.secret)));
    const Version &version = secret.versions[static_cast<std::size_t>(number - 1)];
    const QString name = fullName(call.secret) + u"/versions/%1"_s.arg(number);
    if (call.operation == "versions.get")
        return googleResponse({{u"name"_s, name},
                               {u"createTime"_s, version.created.toString(Qt::ISODateWithMs)},
                               {u"state"_s, version.state},
                               {u"etag"_s, u"\"17\""_s}});
    if (version.state != "ENABLED"_L1)
        return googleRefusal(400, u"FAILED_PRECONDITION"_s,
                             u"Secret Version [%1] is in %2 state."_s.arg(name, version.state));
    QByteArray sent = version.value;
    if (call.isDamaged)
        sent[0] = static_cast<char>(sent[0] ^ 1);
    return googleResponse(
        {{u"name"_s, name},
         {u"payload"_s, QJsonObject{{u"data"_s, QString::fromLatin1(sent.toBase64())},
                                    {u"dataCrc32c"_s, googleChecksum(version.value)}}}});
}

ScriptedResponse GoogleSecretsServer::list(const QUrlQuery &query) const
{
    // Google may send fewer secrets than a caller asks for. The token needs percent-encoding.
    constexpr qsizetype most = 3;
    const QString mark = u"+/=&"_s;
    const QString token = googleField(
        QUrlQuery(query.toString(QUrl::FullyEncoded).replace(u'+', u' ')), u"pageToken"_s);
    if (!token.isEmpty() && !token.startsWith(mark))
        return googleInvalid(u"The page token is not valid."_s);
    QJsonArray secrets;
    auto next = m_secrets.lower_bound(token.mid(mark.size()));
    for (; next != m_secrets.end() && secrets.size() < most; ++next)
        secrets.append(resourceOf(next->first, next->second));
    // Google leaves out members that are empty.
    QJsonObject page;
    if (!secrets.isEmpty())
        page[u"secrets"] = secrets;
    if (next != m_secrets.end())
        page[u"nextPageToken"] = mark + next->first;
    return googleResponse(page);
}

} // namespace sb::test
