#include "tests/support/fakes/azure_vault_server.h"

#include <algorithm>

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QUrlQuery>
#include <QUuid>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

ScriptedResponse azureResponse(const QJsonObject &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/json; charset=utf-8"}},
            .body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

ScriptedResponse azureError(int status, const QString &code, const QString &inner = {},
                            const QString &message = u"A fault."_s)
{
    const QJsonObject error{{u"code"_s, code},
                            {u"message"_s, message},
                            {u"innererror"_s, QJsonObject{{u"code"_s, inner}}}};
    return azureResponse({{u"error"_s, error}}, status);
}

QByteArray azureOperationOf(const ScriptedRequest &request)
{
    const QStringList parts =
        QUrl::fromEncoded(request.target).path().split(u'/', Qt::SkipEmptyParts);
    if (parts.value(0) == "deletedsecrets"_L1 && request.method == "GET")
        return "deleted";
    if (parts.value(0) == "deletedsecrets"_L1)
        return request.method == "POST" && parts.value(2) == "recover"_L1 ? "recover" : "purge";
    if (parts.value(0) != "secrets"_L1)
        return "token";
    if (request.method == "DELETE")
        return "delete";
    if (request.method == "PUT")
        return "set";
    if (parts.size() == 1)
        return "list";
    return parts.value(2) == "versions"_L1 ? "versions" : "get";
}

} // namespace

AzureVaultServer::AzureVaultServer(const QSslConfiguration &tls)
    : m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }, tls))
{}

std::map<QString, QString> AzureVaultServer::settings() const
{
    return {{u"SB_AZURE_VAULT_URL"_s, url().toString()},
            {u"SB_AZURE_CLIENT_SECRET"_s, u"a secret&more"_s},
            {u"AZURE_AUTHORITY_HOST"_s, url().toString() + u'/'},
            {u"AZURE_POD_IDENTITY_AUTHORITY_HOST"_s, url().toString()},
            {u"AZURE_TENANT_ID"_s, u"tenant"_s},
            {u"AZURE_CLIENT_ID"_s, u"client"_s},
            // Those of the person who runs the test must not count.
            {u"AZURE_FEDERATED_TOKEN_FILE"_s, {}},
            {u"IDENTITY_ENDPOINT"_s, {}}};
}

void AzureVaultServer::expireTokens()
{
    const std::scoped_lock lock(m_mutex);
    m_tokens.clear();
}

QString AzureVaultServer::put(const QString &name, const QByteArray &value,
                              const QJsonObject &members)
{
    const std::scoped_lock lock(m_mutex);
    auto &versions = m_secrets[name.toLower()];
    const QString spelled =
        versions.empty() ? name : versions.front()[u"id"].toString().section(u'/', -2, -2);
    QString version = QUuid::createUuid().toString(QUuid::Id128);
    QJsonObject attributes = members[u"attributes"].toObject();
    attributes[u"enabled"] = attributes.value(u"enabled").toBool(true);
    attributes[u"recoveryLevel"] =
        attributes.value(u"recoveryLevel").toString(u"Recoverable+Purgeable"_s);
    attributes[u"created"] =
        attributes.value(u"created").toInteger(QDateTime::currentSecsSinceEpoch());
    QJsonObject entry = members;
    entry[u"id"] = u"%1/secrets/%2/%3"_s.arg(url().toString(), spelled, version);
    entry[u"value"] = QString::fromUtf8(value);
    entry[u"attributes"] = attributes;
    versions.push_back(entry);
    return version;
}

void AzureVaultServer::remove(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    std::vector<QJsonObject> kept = versions(name);
    purge(name);
    m_deleted[name.toLower()] = std::move(kept);
}

void AzureVaultServer::purge(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.erase(name.toLower());
    m_deleted.erase(name.toLower());
}

void AzureVaultServer::setLag(int calls)
{
    const std::scoped_lock lock(m_mutex);
    m_lag = calls;
}

std::vector<QJsonObject> AzureVaultServer::versions(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_secrets.find(name.toLower());
    return found == m_secrets.end() ? std::vector<QJsonObject>() : found->second;
}

QByteArray AzureVaultServer::content(const QString &name) const
{
    const auto all = versions(name);
    return all.empty() ? QByteArray() : all.back()[u"value"].toString().toUtf8();
}

void AzureVaultServer::intercept(
    std::function<std::optional<AzureFault>(const QByteArray &operation)> fault)
{
    const std::scoped_lock lock(m_mutex);
    m_fault = std::move(fault);
}

int AzureVaultServer::count(const QByteArray &operation) const
{
    const std::scoped_lock lock(m_mutex);
    const auto calls = m_calls.find(operation);
    return calls == m_calls.end() ? 0 : calls->second;
}

ScriptedResponse AzureVaultServer::respond(const ScriptedRequest &request)
{
    const std::scoped_lock lock(m_mutex);
    const QByteArray operation = azureOperationOf(request);
    ++m_calls[operation];
    // The function may replace itself.
    const auto decide = m_fault;
    const auto fault = decide ? decide(operation) : std::nullopt;
    if (fault && fault->kind == AzureFault::Kind::Refused) {
        ScriptedResponse refusal =
            azureError(fault->status, u"Refused"_s, fault->code, fault->message);
        if (fault->retryAfterSeconds > 0)
            refusal.headers.push_back(
                {"Retry-After", QByteArray::number(fault->retryAfterSeconds)});
        return refusal;
    }
    if (fault && fault->kind == AzureFault::Kind::CutBefore)
        return {.cut = true};
    ScriptedResponse done = operation == "token" ? logIn(request) : perform(request, operation);
    // A call with a rejected token is not done, so that would be a cut before its effect.
    done.cut = fault.has_value() && done.status != 401;
    return done;
}

ScriptedResponse AzureVaultServer::logIn(const ScriptedRequest &request)
{
    const QUrl target = QUrl::fromEncoded(request.target);
    const QUrlQuery fields = request.method == "POST"
                                 ? QUrlQuery(QString::fromLatin1(request.body).replace(u'+', u' '))
                                 : QUrlQuery(target);
    const auto is = [&](const QString &name, const QString &value) {
        return fields.queryItemValue(name, QUrl::FullyDecoded) == value;
    };
    const QString resource = u"https://vault.azure.net"_s;
    bool isAccepted = false;
    if (target.path() == "/tenant/oauth2/v2.0/token"_L1)
        isAccepted = is(u"grant_type"_s, u"client_credentials"_s) &&
                     is(u"client_id"_s, u"client"_s) && is(u"scope"_s, resource + u"/.default"_s) &&
                     (is(u"client_secret"_s, u"a secret&more"_s) ||
                      (is(u"client_assertion"_s, u"assertion"_s) &&
                       is(u"client_assertion_type"_s,
                          u"urn:ietf:params:oauth:client-assertion-type:jwt-bearer"_s)));
    else if (target.path() == "/identity"_L1)
        isAccepted = is(u"resource"_s, resource) && is(u"api-version"_s, u"2019-08-01"_s) &&
                     request.header("x-identity-header") == "header";
    else if (target.path() == "/metadata/identity/oauth2/token"_L1)
        isAccepted = is(u"resource"_s, resource) && is(u"api-version"_s, u"2018-02-01"_s) &&
                     request.header("metadata") == "true";
    if (!isAccepted)
        return azureResponse(
            {{u"error"_s, u"invalid_client"_s}, {u"error_description"_s, u"AADSTS7000215"_s}}, 401);
    const QByteArray token = QUuid::createUuid().toByteArray(QUuid::Id128);
    m_tokens.insert("Bearer " + token);
    QJsonObject body{{u"access_token"_s, QString::fromLatin1(token)},
                     {u"token_type"_s, u"Bearer"_s}};
    if (request.method == "POST")
        body[u"expires_in"] = 3599;
    else
        body[u"expires_on"] = QString::number(QDateTime::currentSecsSinceEpoch() + 3599);
    return azureResponse(body);
}

ScriptedResponse AzureVaultServer::perform(const ScriptedRequest &request,
                                           const QByteArray &operation)
{
    static const QRegularExpression form(u"\\A[0-9A-Za-z-]{1,127}\\z"_s);
    if (!m_tokens.contains(request.header("authorization"))) {
        ScriptedResponse challenge = azureError(401, u"Unauthorized"_s);
        challenge.headers.emplace_back("WWW-Authenticate",
                                       "Bearer authorization=\"" + url().toEncoded() +
                                           R"(/tenant", resource="https://vault.azure.net")");
        return challenge;
    }
    const QUrl target = QUrl::fromEncoded(request.target);
    const QString name = target.path().section(u'/', 2, 2);
    if (QUrlQuery(target).queryItemValue(u"api-version"_s) != "7.4"_L1 ||
        (operation != "list" && !form.match(name).hasMatch()))
        return azureError(400, u"BadParameter"_s);
    if (m_lagLeft > 0) {
        --m_lagLeft;
        return request.method == "GET" ? azureError(404, u"SecretNotFound"_s)
                                       : azureError(409, u"Conflict"_s, u"ObjectIsBeingDeleted"_s);
    }
    if (QByteArrayList{"delete", "deleted", "recover", "purge"}.contains(operation))
        return performOnDeleted(name.toLower(), operation);
    std::vector<QJsonObject> entries = versions(name);
    if (operation == "set") {
        const QJsonObject body = QJsonDocument::fromJson(request.body).object();
        if (m_deleted.contains(name.toLower()))
            return azureError(409, u"Conflict"_s, u"ObjectIsDeletedButRecoverable"_s);
        if (!body[u"value"].isString() || body[u"tags"].toObject().size() > 15)
            return azureError(400, u"BadParameter"_s);
        put(name, body[u"value"].toString().toUtf8(), body);
        return azureResponse(versions(name).back());
    }
    if (operation == "list") {
        for (const auto &secret : m_secrets) {
            QJsonObject &entry = entries.emplace_back(secret.second.back());
            entry[u"id"] = entry.value(u"id").toString().section(u'/', 0, -2);
        }
    }
    if (operation != "get")
        return page(target, std::move(entries));
    const QString wanted = target.path().section(u'/', 3, 3);
    const auto found =
        std::find_if(entries.rbegin(), entries.rend(), [&](const QJsonObject &entry) {
            return wanted.isEmpty() || entry[u"id"].toString().endsWith(u'/' + wanted);
        });
    if (found == entries.rend())
        return azureError(404, u"SecretNotFound"_s);
    return found->value(u"attributes")[u"enabled"].toBool()
               ? azureResponse(*found)
               : azureError(403, u"Forbidden"_s, u"SecretDisabled"_s);
}

ScriptedResponse AzureVaultServer::performOnDeleted(const QString &name,
                                                    const QByteArray &operation)
{
    if (operation == "purge")
        qFatal("a client has tried to purge a secret");
    const auto &held = operation == "delete" ? m_secrets : m_deleted;
    if (!held.contains(name) || held.at(name).empty())
        return azureError(404, u"SecretNotFound"_s);
    QJsonObject last = held.at(name).back();
    last.remove(u"value");
    if (operation == "delete")
        remove(name);
    if (operation == "recover")
        m_secrets.insert(m_deleted.extract(name));
    if (operation != "deleted")
        m_lagLeft = m_lag;
    return azureResponse(last);
}

ScriptedResponse AzureVaultServer::page(const QUrl &target, std::vector<QJsonObject> entries) const
{
    constexpr int size = 25;
    std::ranges::sort(entries, {},
                      [](const QJsonObject &entry) { return entry[u"id"].toString(); });
    // The first page is empty, as any page of Azure can be.
    const int number = QUrlQuery(target).queryItemValue(u"$skiptoken"_s).toInt();
    QJsonArray listed;
    for (int at = std::max(0, number - 1) * size; at < number * size && at < std::ssize(entries);
         ++at) {
        QJsonObject entry = entries[static_cast<std::size_t>(at)];
        entry.remove(u"value");
        listed.append(entry);
    }
    const QString next = u"%1%2?api-version=7.4&$skiptoken=%3"_s.arg(
        url().toString(), target.path(), QString::number(number + 1));
    return azureResponse(
        {{u"value"_s, listed},
         {u"nextLink"_s, number * size < std::ssize(entries) ? QJsonValue(next) : QJsonValue()}});
}

} // namespace sb::test
