#include "tests/console/support/played_vault.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

QJsonObject successOf(const Reply &reply)
{
    if (reply.status / 100 != 2)
        qFatal("played Vault: %d %s", reply.status, reply.body.constData());
    return reply.object();
}

} // namespace

PlayedVault::PlayedVault(BrokerFixture &broker, const QString &name)
    : m_broker(broker),
      m_agent(broker.mintAgent(name.isEmpty() ? R"({"providers":["vault"]})"_ba
                                              : R"({"providers":["vault"],"clusters":[")" +
                                                    name.toUtf8() + "\"]}")),
      m_name(name)
{
    reportMount(u"kv"_s);
}

QJsonObject PlayedVault::send(const QString &path, const QJsonObject &body, const QJsonObject &job)
{
    client::HttpHeaders headers;
    if (!job.isEmpty())
        headers.emplace_back("X-Claim-Id", job[u"claim_id"].toString().toLatin1());
    return successOf(
        m_broker.asAgent(m_agent, "POST", path, QJsonDocument(body).toJson(), headers));
}

void PlayedVault::reportMount(const QString &mount, const QString &trouble)
{
    QJsonObject store{{u"provider_type"_s, u"vault"_s}, {u"default_mount"_s, mount}};
    if (!m_name.isEmpty())
        store.insert(u"cluster_name"_s, m_name);
    if (!trouble.isEmpty())
        store.insert(u"trouble"_s, trouble);
    m_report = {{u"stores"_s, QJsonArray{store}},
                {u"abilities"_s, QJsonArray{u"versions"_s, u"generate"_s, u"remove"_s, u"undo"_s,
                                            u"inspect"_s, u"discover_unnamed"_s}}};
    send(u"/heartbeat"_s, m_report);
}

void PlayedVault::write(const QString &ref, const QStringList &keys)
{
    m_secrets[ref].keys = keys;
    ++m_secrets[ref].version;
}

void PlayedVault::writeSettings(const QString &ref, const QMap<QString, QString> &plain,
                                const QStringList &hiddenKeys)
{
    write(ref, plain.keys() + hiddenKeys);
    m_secrets[ref].plainValues = plain;
}

void PlayedVault::discover()
{
    successOf(m_broker.post(u"/api/v1/jobs"_s, u"admin"_s,
                            R"({"job_type":"discover","payload":{"target_provider_type":"vault"},
                                "agent_scope":{"provider":"vault","cluster_name":")" +
                                m_name.toUtf8() + "\"}}"));
    work();
}

QJsonObject PlayedVault::stateOf(const QString &ref) const
{
    const auto secret = m_secrets.find(ref);
    if (secret == m_secrets.end())
        return {{u"exists"_s, false}};
    QJsonObject state{{u"exists"_s, true},
                      {u"version"_s, QString::number(secret->second.version)},
                      {u"form"_s, u"keys"_s},
                      {u"keys"_s, QJsonArray::fromStringList(secret->second.keys)}};
    QJsonArray values;
    for (const auto &[key, text] : secret->second.plainValues.asKeyValueRange())
        values.append(
            QJsonObject{{u"key_name"_s, key}, {u"text"_s, text}, {u"type"_s, u"string"_s}});
    if (!values.isEmpty())
        state.insert(u"plain_values"_s, values);
    return state;
}

QJsonObject PlayedVault::list(const QJsonObject &job)
{
    if (const QString ref = job[u"payload"][u"secret_ref"].toString(); !ref.isEmpty())
        return {{u"secret"_s, stateOf(ref)}};
    QJsonArray items;
    for (const auto &[ref, secret] : m_secrets)
        items.append(
            QJsonObject{{u"secret_ref"_s, ref}, {u"version"_s, QString::number(secret.version)}});
    send(u"/secrets/bulk"_s,
         {{u"cluster_name"_s, m_name}, {u"provider_type"_s, u"vault"_s}, {u"items"_s, items}}, job);
    return {};
}

QJsonObject PlayedVault::carryOut(const QJsonObject &job)
{
    const QString id = job[u"correlation_id"].toString();
    const QJsonObject request = successOf(m_broker.get(u"/api/v1/requests/"_s + id, u"admin"_s));
    const QString ref = request[u"target_secret_ref"].toString();
    const QStringList named = request[u"target_keys"].toVariant().toStringList();
    const QJsonObject before = stateOf(ref);
    if (job[u"job_type"] == u"read"_s) {
        for (const QString &key : named)
            send(u"/wraps"_s,
                 {{u"request_id"_s, id},
                  {u"key_name"_s, key},
                  {u"value"_s, QString::fromLatin1(m_values.value(key, "v").toBase64())}},
                 job);
        return {{u"secret"_s, before}};
    }
    if (m_refused.contains(ref))
        return {{u"status"_s, u"failed"_s}, {u"error"_s, u"Vault denied the write."_s}};
    QStringList keys = m_secrets[ref].keys + named;
    keys.removeDuplicates();
    for (const QString &key : request[u"removed_keys"].toVariant().toStringList())
        keys.removeAll(key);
    write(ref, keys);
    return {{u"version_before"_s, QString::number(m_secrets[ref].version - 1)},
            {u"version_after"_s, QString::number(m_secrets[ref].version)},
            {u"secret_before"_s, before},
            {u"secret"_s, stateOf(ref)}};
}

int PlayedVault::work()
{
    for (int done = 0;; ++done) {
        const QJsonObject job = send(u"/jobs/claim"_s, m_report);
        if (job.isEmpty())
            return done;
        QJsonObject result = job[u"job_type"] == u"discover"_s ? list(job) : carryOut(job);
        if (!result.contains(u"status"))
            result.insert(u"status"_s, u"succeeded"_s);
        send(u"/jobs/%1/complete"_s.arg(job[u"id"].toString()), result, job);
    }
}

QJsonObject PlayedVault::requestFor(const QString &ref, const QByteArray &body) const
{
    QJsonObject request = QJsonDocument::fromJson(body).object();
    request.insert(u"target_provider_type"_s, u"vault"_s);
    request.insert(u"target_secret_ref"_s, ref);
    request.insert(u"cluster_name"_s, m_name);
    if (!request.contains(u"justification"))
        request.insert(u"justification"_s, u"OPS-822"_s);
    return request;
}

QStringList PlayedVault::submitSet(const std::vector<std::pair<QString, QByteArray>> &members,
                                   const QString &who)
{
    QJsonArray requests;
    for (const auto &[ref, body] : members)
        requests.append(requestFor(ref, body));
    const bool isPatch = requests.first().toObject().contains(u"key_values");
    const QJsonObject set{{u"type"_s, isPatch ? u"patch"_s : u"read"_s}, {u"requests"_s, requests}};
    const Reply reply = m_broker.post(u"/api/v1/request-sets"_s, who, QJsonDocument(set).toJson());
    if (reply.status != 201)
        qFatal("played Vault: %d %s", reply.status, reply.body.constData());
    QStringList ids;
    for (const auto &request : QJsonDocument::fromJson(reply.body).array())
        ids.append(request.toObject().value(u"id").toString());
    return ids;
}

QString PlayedVault::submit(const QString &ref, const QByteArray &body, const QString &who)
{
    const QJsonObject request = requestFor(ref, body);
    const QString path =
        request.contains(u"key_values") ? u"/api/v1/requests"_s : u"/api/v1/requests/read"_s;
    return successOf(m_broker.post(path, who, QJsonDocument(request).toJson()))
        .value(u"id")
        .toString();
}

QString PlayedVault::execute(const QString &ref, const QByteArray &body, const QString &who)
{
    const QString id = submit(ref, body, who);
    m_broker.approve(id);
    work();
    return id;
}

QString PlayedVault::argumentOf(const QString &ref) const
{
    return m_broker.value("SELECT id FROM secrets WHERE secret_ref = '" + ref.toUtf8() +
                          "' AND cluster_name = '" + m_name.toUtf8() + '\'') +
           u' ' + ref;
}

} // namespace sb::test
