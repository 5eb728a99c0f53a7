#include "tests/support/fakes/kubernetes_server.h"

#include <limits>

#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QUrlQuery>

using namespace Qt::StringLiterals;

namespace sb::test {

namespace {

ScriptedResponse kubeResponse(const QJsonObject &body, int status = 200)
{
    return {.status = status,
            .headers = {{"Content-Type", "application/json"}},
            .body = QJsonDocument(body).toJson(QJsonDocument::Compact)};
}

ScriptedResponse kubeRefusal(int status, const QString &message, const QJsonObject &details = {})
{
    return kubeResponse({{u"kind"_s, u"Status"_s},
                         {u"status"_s, u"Failure"_s},
                         {u"message"_s, message},
                         {u"details"_s, details},
                         {u"code"_s, status}},
                        status);
}

/// A page is asked for with a text that is too old. The answer has a new one for the same page.
ScriptedResponse expiredPage(const ScriptedRequest &request)
{
    const QUrlQuery query(QUrl(QString::fromLatin1(request.target)));
    const QString next = u'+' + query.queryItemValue(u"continue"_s, QUrl::FullyDecoded);
    return kubeResponse({{u"kind"_s, u"Status"_s},
                         {u"metadata"_s, QJsonObject{{u"continue"_s, next}}},
                         {u"reason"_s, u"Expired"_s}},
                        410);
}

QMap<QString, QByteArray> valuesIn(const QJsonObject &object)
{
    QMap<QString, QByteArray> values;
    const QJsonObject data = object["data"_L1].toObject();
    for (auto value = data.begin(); value != data.end(); ++value)
        values[value.key()] = QByteArray::fromBase64(value->toString().toLatin1());
    return values;
}

QString managerOf(const ScriptedRequest &request)
{
    return QString::fromLatin1(request.header("user-agent")).section(u'/', 0, 0);
}

/// Returns who manages which keys after `manager` has changed these ones.
QJsonArray fieldsAfter(const QJsonArray &before, const QString &manager, const QStringList &changed)
{
    QJsonArray fields;
    QJsonObject ownData;
    for (const QJsonValue &entry : before) {
        QJsonObject other = entry.toObject();
        QJsonObject data = other["fieldsV1"_L1]["f:data"_L1].toObject();
        if (other["manager"_L1] == manager && other["operation"_L1] == "Update"_L1) {
            ownData = data;
            continue;
        }
        for (const QString &key : changed)
            data.remove(u"f:"_s + key);
        QJsonObject parts = other["fieldsV1"_L1].toObject();
        parts[u"f:data"_s] = data;
        other[u"fieldsV1"_s] = parts;
        fields.append(other);
    }
    for (const QString &key : changed)
        ownData[u"f:"_s + key] = QJsonObject();
    fields.append(QJsonObject{{u"manager"_s, manager},
                              {u"operation"_s, u"Update"_s},
                              {u"time"_s, QDateTime::currentDateTimeUtc().toString(Qt::ISODate)},
                              {u"fieldsV1"_s, QJsonObject{{u"f:data"_s, ownData}}}});
    return fields;
}

/// RFC 7396.
QJsonObject merged(QJsonObject object, const QJsonObject &patch)
{
    for (auto member = patch.begin(); member != patch.end(); ++member) {
        if (member->isNull())
            object.remove(member.key());
        else if (member->isObject())
            object[member.key()] = merged(object[member.key()].toObject(), member->toObject());
        else
            object[member.key()] = *member;
    }
    return object;
}

} // namespace

KubernetesServer::KubernetesServer(const QSslConfiguration &tls)
    : m_server(std::make_unique<ScriptedHttpServer>(
          [this](const ScriptedRequest &request) { return respond(request); }, tls))
{}

void KubernetesServer::setToken(const QByteArray &token)
{
    const std::scoped_lock lock(m_mutex);
    m_token = token;
}

QByteArray KubernetesServer::token() const
{
    const std::scoped_lock lock(m_mutex);
    return m_token;
}

void KubernetesServer::store(const QString &ref, QJsonObject object, const QString &manager)
{
    const QJsonObject before = m_objects[ref]["data"_L1].toObject();
    QStringList changed;
    const QJsonObject data = object["data"_L1].toObject();
    for (auto value = data.begin(); value != data.end(); ++value) {
        if (before.value(value.key()) != *value)
            changed.append(value.key());
    }
    QJsonObject metadata = object["metadata"_L1].toObject();
    metadata[u"namespace"_s] = ref.section(u'/', 0, 0);
    metadata[u"name"_s] = ref.section(u'/', 1);
    metadata[u"resourceVersion"_s] = QString::number(++m_version);
    metadata[u"creationTimestamp"_s] = u"2020-05-30T10:11:12Z"_s;
    metadata[u"managedFields"_s] =
        fieldsAfter(metadata["managedFields"_L1].toArray(), manager, changed);
    object[u"metadata"_s] = metadata;
    m_objects[ref] = object;
    m_history[ref].push_back(valuesIn(object));
}

void KubernetesServer::put(const QString &ref, const QMap<QString, QByteArray> &values,
                           const QJsonObject &more)
{
    const std::scoped_lock lock(m_mutex);
    QJsonObject data;
    for (auto value = values.begin(); value != values.end(); ++value)
        data[value.key()] = QString::fromLatin1(value->toBase64());
    const auto known = m_objects.find(ref);
    QJsonObject object = known == m_objects.end() ? QJsonObject{{u"kind"_s, u"Secret"_s},
                                                                {u"apiVersion"_s, u"v1"_s},
                                                                {u"type"_s, u"Opaque"_s}}
                                                  : known->second;
    object[u"data"_s] = data;
    for (auto member = more.begin(); member != more.end(); ++member)
        object[member.key()] = *member;
    store(ref, object, u"kubectl-edit"_s);
}

void KubernetesServer::remove(const QString &ref)
{
    const std::scoped_lock lock(m_mutex);
    m_objects.erase(ref);
}

void KubernetesServer::deny(const QString &nameSpace)
{
    const std::scoped_lock lock(m_mutex);
    m_denied.append(nameSpace);
}

QMap<QString, QByteArray> KubernetesServer::values(const QString &ref) const
{
    return valuesIn(object(ref));
}

QJsonObject KubernetesServer::object(const QString &ref) const
{
    const std::scoped_lock lock(m_mutex);
    const auto found = m_objects.find(ref);
    return found == m_objects.end() ? QJsonObject() : found->second;
}

std::vector<QMap<QString, QByteArray>> KubernetesServer::history(const QString &ref) const
{
    const std::scoped_lock lock(m_mutex);
    return m_history.at(ref);
}

void KubernetesServer::intercept(
    std::function<std::optional<KubernetesFault>(const ScriptedRequest &request)> fault)
{
    const std::scoped_lock lock(m_mutex);
    m_fault = std::move(fault);
}

/// Runs in the server's thread.
ScriptedResponse KubernetesServer::respond(const ScriptedRequest &request)
{
    const std::scoped_lock lock(m_mutex);
    const std::optional<KubernetesFault> fault = m_fault ? m_fault(request) : std::nullopt;
    if (fault && fault->kind == KubernetesFault::Kind::CutBefore)
        return {.cut = true};
    if (fault && fault->kind == KubernetesFault::Kind::Refused)
        return fault->status == 410 ? expiredPage(request)
                                    : kubeRefusal(fault->status, fault->message);
    if (request.header("authorization") != "Bearer " + m_token)
        return kubeRefusal(401, u"Unauthorized"_s);
    ScriptedResponse done = perform(request);
    if (fault && fault->kind == KubernetesFault::Kind::CutAfter)
        return {.cut = true};
    if (fault && fault->kind == KubernetesFault::Kind::Half)
        done.body.truncate(done.body.size() / 2);
    return done;
}

ScriptedResponse KubernetesServer::perform(const ScriptedRequest &request)
{
    static const QRegularExpression form(
        u"\\A/api/v1/(?:namespaces/([^/]+)/)?secrets(?:/([^/?]+))?(?:\\?.*)?\\z"_s);
    if (request.target == "/api")
        return kubeResponse({{u"kind"_s, u"APIVersions"_s}});
    const auto match = form.match(QString::fromLatin1(request.target));
    if (!request.target.startsWith("/api"))
        return {.status = 404, .body = "404 page not found\n"};
    if (!match.hasMatch())
        return kubeRefusal(404, u"the server could not find the requested resource"_s);
    const QString nameSpace = match.captured(1);
    const QString ref = nameSpace + u'/' + match.captured(2);
    if (m_denied.contains(nameSpace))
        return kubeRefusal(403, u"secrets is forbidden: User \"agent\" cannot do this"_s);
    if (match.captured(2).isEmpty())
        return request.method == "POST" ? create(nameSpace, request) : list(nameSpace, request);
    if (!m_objects.contains(ref))
        return kubeRefusal(404, u"secrets \"%1\" not found"_s.arg(match.captured(2)));
    if (request.method == "GET")
        return kubeResponse(m_objects.at(ref));
    if (request.method != "PATCH" ||
        request.header("content-type") != "application/merge-patch+json")
        return kubeRefusal(415, u"unsupported media type"_s);
    return patch(ref, request);
}

ScriptedResponse KubernetesServer::create(const QString &nameSpace, const ScriptedRequest &request)
{
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    const QString ref = nameSpace + u'/' + body["metadata"_L1]["name"_L1].toString();
    if (m_objects.contains(ref))
        return kubeRefusal(409, u"secrets already exists"_s);
    store(ref, body, managerOf(request));
    return kubeResponse(m_objects.at(ref), 201);
}

ScriptedResponse KubernetesServer::patch(const QString &ref, const ScriptedRequest &request)
{
    const QJsonObject body = QJsonDocument::fromJson(request.body).object();
    const QJsonObject &before = m_objects.at(ref);
    const QJsonValue version = body["metadata"_L1]["resourceVersion"_L1];
    if (!version.isUndefined() && version != before["metadata"_L1]["resourceVersion"_L1])
        return kubeRefusal(409, u"the object has been modified"_s);
    const QJsonObject after = merged(before, body);
    if (before["immutable"_L1].toBool() && after["data"_L1] != before["data"_L1])
        return kubeRefusal(422, u"Secret is invalid"_s,
                           {{u"causes"_s, QJsonArray{QJsonObject{{u"field"_s, u"data"_s}}}}});
    if (after != before)
        store(ref, after, managerOf(request));
    return kubeResponse(m_objects.at(ref));
}

/// Returns pages with up to `limit` Secrets, only their metadata.
ScriptedResponse KubernetesServer::list(const QString &nameSpace,
                                        const ScriptedRequest &request) const
{
    if (!request.header("accept").contains("as=PartialObjectMetadataList"))
        return kubeRefusal(406, u"this server answers with metadata only"_s);
    const QUrlQuery query(QUrl(QString::fromLatin1(request.target)));
    const int from = query.queryItemValue(u"continue"_s, QUrl::FullyDecoded).toInt();
    const int limit = query.queryItemValue(u"limit"_s).toInt();
    const int pageSize = limit > 0 ? limit : std::numeric_limits<int>::max();
    const QString selector = query.queryItemValue(u"fieldSelector"_s, QUrl::FullyDecoded);
    QJsonArray items;
    int fitting = 0;
    for (const auto &[ref, object] : m_objects) {
        const bool isWanted =
            (nameSpace.isEmpty() || ref.startsWith(nameSpace + u'/')) &&
            !selector.split(u',').contains(u"type!="_s + object["type"_L1].toString());
        if (isWanted && fitting++ >= from && items.size() <= pageSize)
            items.append(QJsonObject{{u"metadata"_s, object["metadata"_L1]}});
    }
    QJsonObject metadata;
    if (items.size() > pageSize) {
        items.removeLast();
        metadata[u"continue"_s] = QString::number(from + pageSize);
    }
    return kubeResponse({{u"kind"_s, u"PartialObjectMetadataList"_s},
                         {u"metadata"_s, metadata},
                         {u"items"_s, items}});
}

} // namespace sb::test
