#include "tests/web/played_store.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QJsonObject objectIfAccepted(const Reply &reply)
{
    if (reply.status < 200 || reply.status >= 300)
        QTest::qFail(reply.body.constData(), __FILE__, __LINE__);
    return reply.object();
}

QJsonObject reportOfSecret(const PlayedStore::Secret &secret)
{
    QJsonObject report{{u"exists"_s, true},
                       {u"version"_s, QString::number(secret.version)},
                       {u"form"_s, secret.form},
                       {u"keys"_s, QJsonArray::fromStringList(secret.keys)}};
    if (!secret.jsonError.isEmpty())
        report.insert(u"json_error"_s, secret.jsonError);
    return report;
}

QJsonObject claimFor(const QString &type, const QString &name)
{
    QJsonObject store{{u"provider_type"_s, type}, {u"cluster_name"_s, name}};
    if (type == "vault"_L1)
        store.insert(u"default_mount"_s, u"kv"_s);
    return {{u"stores"_s, QJsonArray{store}},
            {u"abilities"_s,
             QJsonArray{u"versions"_s, u"generate"_s, u"remove"_s, u"undo"_s, u"inspect"_s}}};
}

} // namespace

PlayedStore::PlayedStore(BrokerFixture &broker, QString name, std::map<QString, Secret> first,
                         QString type)
    : secrets(std::move(first)), m_broker(broker), m_name(std::move(name)), m_type(std::move(type)),
      m_agent(broker.mintAgent(R"({"cluster":")" + m_name.toUtf8() + "\"}"))
{
    post(u"/heartbeat"_s, claimFor(m_type, m_name));
    const QJsonObject project = call("POST", u"projects"_s, {{u"name"_s, m_name}});
    const QJsonObject environment =
        call("POST", u"environments"_s,
             {{u"name"_s, u"prod"_s}, {u"type"_s, u"prod"_s}, {u"project_id"_s, project["id"_L1]}});
    const QString path = u"environments/"_s + environment["id"_L1].toString();
    const QJsonObject target{
        {u"provider_type"_s, m_type},
        {u"secret_ref_prefix"_s, (m_type == "aws-params"_L1 ? u"/%1/"_s : u"%1/"_s).arg(m_name)}};
    call("PUT", path + u"/targets"_s, {{u"targets"_s, QJsonArray{target}}});
    call("PUT", path + u"/watch"_s, {{u"outside_changes"_s, true}});
    discover();
}

PlayedStore::~PlayedStore()
{
    call("POST", u"agents/%1/revoke"_s.arg(m_agent.id), {});
    // While the server has several stores, each name begins with its store.
    m_broker.sql("UPDATE stores SET is_forgotten = true WHERE name = '" + m_name.toUtf8() + '\'');
}

QJsonObject PlayedStore::call(const QByteArray &method, const QString &path,
                              const QJsonObject &body, const QString &who)
{
    return objectIfAccepted(
        m_broker.call(method, u"/api/v1/"_s + path, who, QJsonDocument(body).toJson()));
}

QJsonObject PlayedStore::post(const QString &pathBehindId, const QJsonObject &body,
                              const QByteArray &claim)
{
    client::HttpHeaders headers;
    if (!claim.isEmpty())
        headers.emplace_back("X-Claim-Id", claim);
    return objectIfAccepted(
        m_broker.asAgent(m_agent, "POST", pathBehindId, QJsonDocument(body).toJson(), headers));
}

void PlayedStore::discover()
{
    call("POST", u"jobs"_s,
         {{u"job_type"_s, u"discover"_s},
          {u"agent_scope"_s, QJsonObject{{u"cluster_name"_s, m_name}}},
          {u"payload"_s, QJsonObject{{u"target_provider_type"_s, m_type}}}});
    work();
}

void PlayedStore::work()
{
    while (!QTest::currentTestFailed()) {
        const QJsonObject job = post(u"/jobs/claim"_s, claimFor(m_type, m_name));
        if (job.isEmpty())
            break;
        const QByteArray claim = job["claim_id"_L1].toString().toLatin1();
        QJsonObject result = perform(job, claim);
        result.insert(u"status"_s, u"succeeded"_s);
        post(u"/jobs/%1/complete"_s.arg(job["id"_L1].toString()), result, claim);
    }
    // This agent sends no heartbeats, so a slow test would find it offline after five minutes.
    m_broker.sql("UPDATE agents SET last_seen_at = now() + interval '1 hour' WHERE id = '" +
                 m_agent.id.toUtf8() + '\'');
}

QJsonObject PlayedStore::perform(const QJsonObject &job, const QByteArray &claim)
{
    const QJsonObject payload = job["payload"_L1].toObject();
    const QString ref =
        payload["target_secret_ref"_L1].toString(payload["secret_ref"_L1].toString());
    if (ref.isEmpty()) {
        QJsonArray items;
        for (const auto &[path, secret] : secrets)
            items.append(QJsonObject{{u"secret_ref"_s, path},
                                     {u"version"_s, QString::number(secret.version)}});
        post(u"/secrets/bulk"_s,
             {{u"cluster_name"_s, m_name}, {u"provider_type"_s, m_type}, {u"items"_s, items}},
             claim);
        return {};
    }
    if (!secrets.contains(ref))
        return {{u"secret"_s, QJsonObject{{u"exists"_s, false}}}};
    Secret &secret = secrets.at(ref);
    const QJsonObject before = reportOfSecret(secret);
    const QStringList keys = payload["target_keys"_L1].toVariant().toStringList();
    if (job["job_type"_L1] != "patch"_L1) {
        for (const QString &key : keys)
            post(u"/wraps"_s,
                 {{u"request_id"_s, payload["request_id"_L1]},
                  {u"key_name"_s, key},
                  {u"value"_s, u"czNjcmV0"_s}},
                 claim);
        return {{u"secret"_s, before}};
    }
    secret.keys.append(keys);
    secret.keys.removeDuplicates();
    secret.keys.removeIf(
        [&](const QString &key) { return payload["remove"_L1].toArray().contains(key); });
    ++secret.version;
    return {{u"version_before"_s, before["version"_L1]},
            {u"version_after"_s, QString::number(secret.version)},
            {u"secret_before"_s, before},
            {u"secret"_s, reportOfSecret(secret)}};
}

QJsonObject PlayedStore::requestBody(const QString &ref, const QJsonValue &keys,
                                     QJsonObject otherMembers) const
{
    QJsonObject body = std::move(otherMembers);
    body.insert(u"target_provider_type"_s, m_type);
    body.insert(u"target_secret_ref"_s, ref);
    body.insert(u"cluster_name"_s, m_name);
    body.insert(u"justification"_s, u"OPS-822: the database moves"_s);
    body.insert(keys.isArray() ? u"target_keys"_s : u"key_values"_s, keys);
    return body;
}

QString PlayedStore::submit(const QString &who, const QString &ref, const QJsonValue &keys,
                            QJsonObject otherMembers)
{
    const QJsonObject body = requestBody(ref, keys, std::move(otherMembers));
    return call("POST", keys.isArray() ? u"requests/read"_s : u"requests"_s, body, who)["id"_L1]
        .toString();
}

QStringList PlayedStore::submitSet(const QString &who,
                                   const std::map<QString, QJsonObject> &changes)
{
    QJsonArray members;
    for (const auto &[ref, values] : changes)
        members.append(requestBody(ref, values));
    const QJsonObject body{{u"type"_s, u"patch"_s}, {u"requests"_s, members}};
    const Reply reply = m_broker.post(u"/api/v1/request-sets"_s, who, QJsonDocument(body).toJson());
    if (reply.status != 201)
        qFatal("%d %s", reply.status, reply.body.constData());
    QStringList ids;
    for (const QJsonValue each : reply.json().toArray())
        ids.append(each[u"id"].toString());
    return ids;
}

QString PlayedStore::idOf(const QString &ref) const
{
    return m_broker.value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() + "'");
}

} // namespace sb::test
