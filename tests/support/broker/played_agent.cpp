#include "tests/support/broker/played_agent.h"

#include "tests/support/json_text.h"

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

Reply orEnd(Reply reply)
{
    if (reply.status / 100 != 2)
        qFatal("played agent: %d %s", reply.status, reply.body.constData());
    return reply;
}

client::HttpHeaders claimHeader(const QJsonObject &job)
{
    if (job.isEmpty())
        return {};
    return {{"X-Claim-Id", job["claim_id"_L1].toString().toLatin1()}};
}

} // namespace

QJsonObject servedVault(const QString &name, const QString &defaultMount)
{
    QJsonObject store{{u"provider_type"_s, u"vault"_s}};
    if (!name.isEmpty())
        store.insert(u"cluster_name"_s, name);
    if (!defaultMount.isEmpty())
        store.insert(u"default_mount"_s, defaultMount);
    return store;
}

QJsonObject secretWith(int version, const QStringList &keys)
{
    return {{u"exists"_s, true},
            {u"version"_s, QString::number(version)},
            {u"form"_s, u"keys"_s},
            {u"keys"_s, QJsonArray::fromStringList(keys)}};
}

QJsonObject noSecret()
{
    return {{u"exists"_s, false}};
}

QStringList PlayedAgent::allAbilities()
{
    return {u"versions"_s, u"generate"_s, u"remove"_s,
            u"undo"_s,     u"inspect"_s,  u"discover_unnamed"_s};
}

PlayedAgent::PlayedAgent(BrokerFixture &fixture, const QJsonObject &store,
                         const QStringList &abilities)
    : m_fixture(fixture), m_agent(fixture.mintAgentFor(store["provider_type"_L1].toString(),
                                                       store["cluster_name"_L1].toString())),
      m_report{{u"abilities"_s, QJsonArray::fromStringList(abilities)}}
{
    serve(store);
}

void PlayedAgent::serve(const QJsonObject &store)
{
    serveAll(QJsonArray{store});
}

void PlayedAgent::serveAll(const QJsonArray &stores)
{
    m_store = stores.first().toObject();
    m_report.insert(u"stores"_s, stores);
    orEnd(m_fixture.asAgent(m_agent, "POST", u"/heartbeat"_s, jsonText(m_report)));
}

QJsonObject PlayedAgent::claim()
{
    return orEnd(m_fixture.asAgent(m_agent, "POST", u"/jobs/claim"_s, jsonText(m_report))).object();
}

QJsonObject PlayedAgent::claim(const QString &jobType)
{
    QJsonObject job = claim();
    for (; job["payload"_L1].toObject().contains("secret_ref"_L1); job = claim())
        complete(job);
    if (job["job_type"_L1] != jobType)
        qFatal("no %s waits: %s", qPrintable(jobType), jsonText(job).constData());
    return job;
}

Reply PlayedAgent::call(const QJsonObject &job, const QString &verb, const QJsonObject &body)
{
    return m_fixture.asAgent(m_agent, "POST", u"/jobs/%1/%2"_s.arg(job["id"_L1].toString(), verb),
                             jsonText(body), claimHeader(job));
}

void PlayedAgent::complete(const QJsonObject &job, QJsonObject body)
{
    body.insert(u"status"_s, u"succeeded"_s);
    orEnd(call(job, u"complete"_s, body));
}

void PlayedAgent::fail(const QJsonObject &job, const QString &error, QJsonObject body)
{
    body.insert(u"status"_s, u"failed"_s);
    body.insert(u"error"_s, error);
    orEnd(call(job, u"complete"_s, body));
}

Reply PlayedAgent::trySendValue(const QJsonObject &job, const QString &key)
{
    const QJsonObject wrap{{u"request_id"_s, job["payload"_L1]["request_id"_L1]},
                           {u"key_name"_s, key},
                           {u"value"_s, u"dg=="_s}};
    return m_fixture.asAgent(m_agent, "POST", u"/wraps"_s, jsonText(wrap), claimHeader(job));
}

void PlayedAgent::sendValue(const QJsonObject &job, const QString &key)
{
    orEnd(trySendValue(job, key));
}

void PlayedAgent::write(const QJsonObject &job, const QJsonObject &before, const QJsonObject &after)
{
    const QString version = before["version"_L1].toString(u"0"_s);
    orEnd(call(job, u"write"_s, {{u"version"_s, version}, {u"exists"_s, before["exists"_L1]}}));
    complete(job, {{u"version_before"_s, version},
                   {u"version_after"_s, after["version"_L1]},
                   {u"secret_before"_s, before},
                   {u"secret"_s, after}});
}

QJsonObject PlayedAgent::beginDiscovery()
{
    QJsonObject payload{{u"target_provider_type"_s, m_store.value("provider_type"_L1)}};
    if (m_store.contains("cluster_name"_L1))
        payload.insert(u"cluster_name"_s, m_store.value("cluster_name"_L1));
    orEnd(m_fixture.post(u"/api/v1/jobs"_s, u"admin"_s,
                         jsonText({{u"job_type"_s, u"discover"_s},
                                   {u"agent_scope"_s, QJsonObject{{u"agent_id"_s, m_agent.id}}},
                                   {u"payload"_s, payload}})));
    return claim(u"discover"_s);
}

void PlayedAgent::list(const QJsonObject &job, const Listing &secrets, const QJsonObject &more)
{
    QJsonArray items;
    for (const auto &[ref, version] : secrets)
        items.append(QJsonObject{{u"secret_ref"_s, ref}, {u"version"_s, QString::number(version)}});
    QJsonObject report = more;
    report.insert(u"provider_type"_s, m_store.value("provider_type"_L1));
    report.insert(u"cluster_name"_s, m_store.value("cluster_name"_L1).toString());
    if (!report.contains("items"_L1))
        report.insert(u"items"_s, items);
    if (m_store.contains("default_mount"_L1) && !report.contains("provider_config"_L1))
        report.insert(u"provider_config"_s,
                      QJsonObject{{u"kvMount"_s, m_store.value("default_mount"_L1)}});
    orEnd(
        m_fixture.asAgent(m_agent, "POST", u"/secrets/bulk"_s, jsonText(report), claimHeader(job)));
}

QJsonObject PlayedAgent::discover(const Listing &secrets, const QJsonObject &more)
{
    const QJsonObject job = beginDiscovery();
    list(job, secrets, more);
    complete(job);
    return m_fixture.get(u"/api/v1/jobs/"_s + job["id"_L1].toString(), u"admin"_s).object();
}

} // namespace sb::test
