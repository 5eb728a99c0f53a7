#include "tests/support/fakes/aws_secrets_server.h"

#include <QJsonArray>
#include <QJsonDocument>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

const QString current = u"AWSCURRENT"_s;
const QString previous = u"AWSPREVIOUS"_s;
constexpr qsizetype largestValue = 65'536;

ScriptedResponse awsResponse(const QJsonObject &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/x-amz-json-1.1"}},
            .body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

ScriptedResponse awsRefusal(const QString &type, const QString &message = {}, int status = 400)
{
    return awsResponse({{u"__type"_s, type}, {u"message"_s, message}}, status);
}

QJsonArray tagList(const QJsonObject &tags)
{
    QJsonArray list;
    for (auto tag = tags.begin(); tag != tags.end(); ++tag)
        list.append(QJsonObject{{u"Key"_s, tag.key()}, {u"Value"_s, tag.value()}});
    return list;
}

} // namespace

AwsSecretsServer::AwsSecretsServer()
    : m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }))
{}

void AwsSecretsServer::write(const QString &name, Version version)
{
    const std::scoped_lock lock(m_mutex);
    Secret &secret = m_secrets[name];
    const QString id = u"other-%1"_s.arg(++m_written, 32, 10, QChar(u'0'));
    version.created += static_cast<double>(secret.versions.size());
    secret.versions[id] = std::move(version);
    label(secret, id, current);
}

void AwsSecretsServer::put(const QString &name, const QByteArray &text)
{
    write(name, {.value = text});
}

void AwsSecretsServer::putBytes(const QString &name, const QByteArray &bytes)
{
    write(name, {.value = bytes, .isBinary = true});
}

void AwsSecretsServer::createEmpty(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets[name] = {};
}

void AwsSecretsServer::labelCurrent(const QString &name, const QString &stage)
{
    const std::scoped_lock lock(m_mutex);
    Secret &secret = m_secrets.at(name);
    label(secret, versionOf(secret, current), stage);
}

void AwsSecretsServer::markDeleted(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).isDeleted = true;
}

void AwsSecretsServer::setOwner(const QString &name, const QString &service)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).owner = service;
}

void AwsSecretsServer::setTags(const QString &name, const QJsonObject &tags)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).tags = tags;
}

void AwsSecretsServer::setPrimaryRegion(const QString &name, const QString &region)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).primaryRegion = region;
}

void AwsSecretsServer::addReplica(const QString &name, const QString &region)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.at(name).replicaRegion = region;
}

void AwsSecretsServer::destroy(const QString &name)
{
    const std::scoped_lock lock(m_mutex);
    m_secrets.erase(name);
}

bool AwsSecretsServer::isDeleted(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    return !m_secrets.contains(name) || m_secrets.at(name).isDeleted;
}

QByteArray AwsSecretsServer::content(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    const auto secret = m_secrets.find(name);
    const QString id = secret == m_secrets.end() ? QString() : versionOf(secret->second, current);
    return id.isEmpty() ? QByteArray() : secret->second.versions.at(id).value;
}

bool AwsSecretsServer::isBinary(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    const Secret &secret = m_secrets.at(name);
    return secret.versions.at(versionOf(secret, current)).isBinary;
}

std::vector<QByteArray> AwsSecretsServer::history(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    return m_secrets.at(name).history;
}

qsizetype AwsSecretsServer::versions(const QString &name) const
{
    const std::scoped_lock lock(m_mutex);
    return static_cast<qsizetype>(m_secrets.at(name).versions.size());
}

int AwsSecretsServer::countLabel(const QString &name, const QString &label) const
{
    return versionWith(name, label).isEmpty() ? 0 : 1;
}

QString AwsSecretsServer::versionWith(const QString &name, const QString &label) const
{
    const std::scoped_lock lock(m_mutex);
    return versionOf(m_secrets.at(name), label);
}

void AwsSecretsServer::intercept(
    std::function<std::optional<AwsFault>(const QByteArray &operation)> fault)
{
    const std::scoped_lock lock(m_mutex);
    m_fault = std::move(fault);
}

int AwsSecretsServer::count(const QByteArray &operation) const
{
    const std::scoped_lock lock(m_mutex);
    const auto calls = m_calls.find(operation);
    return calls == m_calls.end() ? 0 : calls->second;
}

QString AwsSecretsServer::versionOf(const Secret &secret, const QString &label)
{
    for (const auto &[id, version] : secret.versions) {
        if (version.labels.contains(label))
            return id;
    }
    return {};
}

/// Each label is on one version at most.
void AwsSecretsServer::label(Secret &secret, const QString &version, const QString &label)
{
    const QString holder = versionOf(secret, label);
    if (holder == version)
        return;
    if (!holder.isEmpty())
        secret.versions.at(holder).labels.removeOne(label);
    secret.versions.at(version).labels.append(label);
    if (label != current)
        return;
    secret.history.push_back(secret.versions.at(version).value);
    if (!holder.isEmpty())
        AwsSecretsServer::label(secret, holder, previous);
}

/// Runs in the server's thread.
ScriptedResponse AwsSecretsServer::respond(const ScriptedRequest &request)
{
    const std::scoped_lock lock(m_mutex);
    const QByteArray operation = request.header("x-amz-target").split('.').last();
    ++m_calls[operation];
    const std::optional<AwsFault> fault = m_fault ? m_fault(operation) : std::nullopt;
    if (fault && fault->kind == AwsFault::Kind::CutBefore)
        return {.cut = true};
    if (fault && fault->kind == AwsFault::Kind::Refused) {
        if (fault->type.isEmpty())
            return {.status = fault->status,
                    .headers = {{"Content-Type", "text/html"}},
                    .body = "<html>Blocked</html>"};
        ScriptedResponse refused = awsRefusal(QString::fromLatin1(fault->type),
                                              QString::fromUtf8(fault->message), fault->status);
        refused.headers.insert(refused.headers.end(), fault->headers.begin(), fault->headers.end());
        return refused;
    }
    if (!request.header("authorization").contains("Credential=" + accessKey().toLatin1() + '/'))
        return awsRefusal(u"UnrecognizedClientException"_s);
    ScriptedResponse done = perform(operation, QJsonDocument::fromJson(request.body).object());
    if (fault && fault->kind == AwsFault::Kind::CutAfter)
        return {.cut = true};
    if (fault && fault->kind == AwsFault::Kind::Half)
        done.body.truncate(done.body.size() / 2);
    return done;
}

ScriptedResponse AwsSecretsServer::perform(const QByteArray &operation, const QJsonObject &body)
{
    if (operation == "ListSecrets")
        return list(body);
    if (operation == "CreateSecret")
        return create(body);
    const QString name = body["SecretId"_L1].toString();
    const auto found = m_secrets.find(name);
    if (found == m_secrets.end())
        return awsRefusal(u"ResourceNotFoundException"_s,
                          u"Secrets Manager can't find the specified secret."_s);
    Secret &secret = found->second;
    if (operation == "DescribeSecret")
        return describe(name, secret);
    if (operation == "ListSecretVersionIds")
        return listVersions(secret, body);
    if (operation == "RestoreSecret") {
        secret.isDeleted = false;
        return awsResponse({{u"Name"_s, name}});
    }
    if (secret.isDeleted)
        return awsRefusal(u"InvalidRequestException"_s,
                          u"You can't perform this operation on the secret because it was marked "
                          "for deletion."_s);
    if (operation == "DeleteSecret") {
        // Stricter than AWS: the manual promises exactly this window, and no force.
        if (body != QJsonObject{{u"SecretId"_s, name}, {u"RecoveryWindowInDays"_s, 30}})
            return awsRefusal(u"InvalidParameterException"_s);
        secret.isDeleted = true;
        return awsResponse({{u"Name"_s, name}});
    }
    if (operation == "GetSecretValue" && body.contains("VersionId"_L1)) {
        const auto version = secret.versions.find(body["VersionId"_L1].toString());
        if (version == secret.versions.end())
            return awsRefusal(u"ResourceNotFoundException"_s,
                              u"Secrets Manager can't find the specified secret value for "
                              "VersionId."_s);
        return get(name, secret, version->first);
    }
    if (operation == "GetSecretValue")
        return get(name, secret, versionOf(secret, current));
    if (operation == "PutSecretValue")
        return add(secret, body);
    if (operation == "UpdateSecretVersionStage")
        return moveLabel(secret, body);
    return awsRefusal(u"UnknownOperationException"_s);
}

ScriptedResponse AwsSecretsServer::create(const QJsonObject &body)
{
    const QString name = body["Name"_L1].toString();
    const QString token = body["ClientRequestToken"_L1].toString();
    const auto known = m_secrets.find(name);
    if (known == m_secrets.end())
        return add(m_secrets[name], body);
    const auto version = known->second.versions.find(token);
    const QByteArray value = body["SecretString"_L1].toString().toUtf8();
    if (version != known->second.versions.end() && version->second.value == value)
        return awsResponse({{u"VersionId"_s, token}});
    return awsRefusal(u"ResourceExistsException"_s);
}

ScriptedResponse AwsSecretsServer::get(const QString &name, const Secret &secret,
                                       const QString &id) const
{
    if (id.isEmpty())
        return awsRefusal(u"ResourceNotFoundException"_s,
                          u"Secrets Manager can't find the specified secret value for staging "
                          "label: AWSCURRENT"_s);
    const Version &version = secret.versions.at(id);
    QJsonObject response{{u"Name"_s, name},
                         {u"VersionId"_s, id},
                         {u"CreatedDate"_s, version.created},
                         {u"VersionStages"_s, QJsonArray::fromStringList(version.labels)}};
    if (version.isBinary)
        response[u"SecretBinary"_s] = QString::fromLatin1(version.value.toBase64());
    else
        response[u"SecretString"_s] = QString::fromUtf8(version.value);
    return awsResponse(response);
}

ScriptedResponse AwsSecretsServer::describe(const QString &name, const Secret &secret) const
{
    QJsonObject labels;
    for (const auto &[id, version] : secret.versions) {
        if (!version.labels.isEmpty())
            labels[id] = QJsonArray::fromStringList(version.labels);
    }
    QJsonObject response{{u"Name"_s, name},
                         {u"VersionIdsToStages"_s, labels},
                         {u"SecretVersionsToStages"_s, labels},
                         {u"Tags"_s, tagList(secret.tags)},
                         {u"CreatedDate"_s, 1.75e9},
                         {u"LastChangedDate"_s, 1750000001.25}};
    if (!secret.owner.isEmpty())
        response[u"OwningService"_s] = secret.owner;
    if (!secret.primaryRegion.isEmpty())
        response[u"PrimaryRegion"_s] = secret.primaryRegion;
    if (!secret.replicaRegion.isEmpty())
        response[u"ReplicationStatus"_s] =
            QJsonArray{QJsonObject{{u"Region"_s, secret.replicaRegion}}};
    if (secret.isDeleted)
        response[u"DeletedDate"_s] = 1.76e9;
    return awsResponse(response);
}

/// Returns pages of one version. They are empty for a version without a label.
ScriptedResponse AwsSecretsServer::listVersions(const Secret &secret, const QJsonObject &body)
{
    QJsonObject response{{u"Versions"_s, QJsonArray()}};
    auto version = secret.versions.lower_bound(body["NextToken"_L1].toString());
    if (version == secret.versions.end())
        return awsResponse(response);
    const QJsonObject entry{
        {u"VersionId"_s, version->first},
        {u"CreatedDate"_s, version->second.created},
        {u"VersionStages"_s, QJsonArray::fromStringList(version->second.labels)}};
    if (!version->second.labels.isEmpty())
        response[u"Versions"_s] = QJsonArray{entry};
    if (++version != secret.versions.end())
        response[u"NextToken"_s] = version->first;
    return awsResponse(response);
}

/// Returns pages of two secrets. Of the filters, it knows `name` and `tag-key`.
ScriptedResponse AwsSecretsServer::list(const QJsonObject &body) const
{
    constexpr int pageSize = 2;
    constexpr int maxFilters = 10;
    if (body["Filters"_L1].toArray().size() > maxFilters)
        return awsRefusal(u"InvalidParameterException"_s);
    const int from = body["NextToken"_L1].toString().toInt();
    QJsonArray found;
    int fitting = 0;
    for (const auto &[name, secret] : m_secrets) {
        bool isWanted = !secret.isDeleted;
        for (const QJsonValue &filter : body["Filters"_L1].toArray()) {
            const QString value = filter["Values"_L1][0].toString();
            isWanted = isWanted && (filter["Key"_L1] == "name"_L1 ? name.startsWith(value)
                                                                  : secret.tags.contains(value));
        }
        if (!isWanted || fitting++ < from || found.size() > pageSize)
            continue;
        found.append(QJsonDocument::fromJson(describe(name, secret).body).object());
    }
    QJsonObject response;
    if (found.size() > pageSize) {
        found.removeLast();
        response[u"NextToken"_s] = QString::number(from + pageSize);
    }
    response[u"SecretList"_s] = found;
    return awsResponse(response);
}

ScriptedResponse AwsSecretsServer::add(Secret &secret, const QJsonObject &body)
{
    const QString id = body["ClientRequestToken"_L1].toString();
    Version version{.value = body["SecretString"_L1].toString().toUtf8()};
    if (body.contains("SecretBinary"_L1))
        version = {.value = QByteArray::fromBase64(body["SecretBinary"_L1].toString().toLatin1()),
                   .isBinary = true};
    if (id.size() < 32 || id.size() > 64 || version.value.size() > largestValue ||
        version.value.isEmpty())
        return awsRefusal(u"InvalidParameterException"_s);
    const auto known = secret.versions.find(id);
    if (known != secret.versions.end())
        return known->second.value == version.value ? awsResponse({{u"VersionId"_s, id}})
                                                    : awsRefusal(u"ResourceExistsException"_s);
    const bool isFirst = secret.versions.empty();
    version.created += static_cast<double>(secret.versions.size());
    secret.versions[id] = std::move(version);
    const QJsonArray labels = body["VersionStages"_L1].toArray();
    for (const QJsonValue &each : labels)
        label(secret, id, each.toString());
    if (isFirst || labels.isEmpty())
        label(secret, id, current);
    return awsResponse({{u"VersionId"_s, id}});
}

ScriptedResponse AwsSecretsServer::moveLabel(Secret &secret, const QJsonObject &body)
{
    const QString moved = body["VersionStage"_L1].toString();
    const QString from = body["RemoveFromVersionId"_L1].toString();
    const QString to = body["MoveToVersionId"_L1].toString();
    if (versionOf(secret, moved) != from || (!to.isEmpty() && !secret.versions.contains(to)))
        return awsRefusal(u"InvalidParameterException"_s,
                          u"Staging label %1 is currently attached to version %2"_s.arg(
                              moved, versionOf(secret, moved)));
    if (to.isEmpty())
        secret.versions.at(from).labels.removeOne(moved);
    else
        label(secret, to, moved);
    return awsResponse({});
}

} // namespace sb::test
