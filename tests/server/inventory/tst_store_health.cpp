// A store that has never worked, and an agent that has never connected, are not healthy.
#include "server/agents/store_health.h"
#include "tests/support/broker/played_agent.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using api::StoreHealth;
using test::BrokerFixture;

class TestStoreHealth : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void healthIsDerivedFromAgentsAndDiscovery();
    void wrongMountIsReportedAndFixingItTriggersDiscovery();
    void newAgentIsNotOnlineUntilFirstHeartbeat();
};

void TestStoreHealth::healthIsDerivedFromAgentsAndDiscovery()
{
    struct Row
    {
        const char *name;
        api::Store store;
        domain::HealthFacts facts;
        StoreHealth health;
        QString text;
    };

    const QString failed = domain::failedDiscoveryNote(u"denied"_s);
    const domain::HealthFacts fresh{.hasOnlineAgent = true};
    const domain::HealthFacts listed{.hasOnlineAgent = true, .isDiscovered = true};
    using enum StoreHealth;
    const std::vector<Row> rows{
        {"retired", {.secretCount = 3}, listed, NoAgent, u"No agent"_s},
        {"silent",
         {.agentCount = 1, .secretCount = 3},
         {},
         Offline,
         u"All of its agents are offline"_s},
        {"sealed", {.agentCount = 1, .trouble = u"Sealed."_s}, listed, Failing, u"Sealed."_s},
        {"new", {.agentCount = 1}, fresh, Unchecked, u"It will run automatically"_s},
        {"switched off",
         {.agentCount = 1, .autoDiscover = false},
         fresh,
         Unchecked,
         u"will not run automatically"_s},
        {"too old to list",
         {.agentCount = 1},
         {.hasOnlineAgent = true, .canBeDiscovered = false},
         Unchecked,
         u"will not run automatically"_s},
        {"never worked",
         {.agentCount = 1, .autoDiscover = false, .discoveryNote = failed},
         fresh,
         Failing,
         failed},
        {"worked once",
         {.agentCount = 1, .secretCount = 3, .discoveryNote = failed},
         listed,
         Failing,
         failed},
        {"may not list",
         {.agentCount = 1, .secretCount = 1, .autoDiscover = false, .discoveryNote = failed},
         fresh,
         Working,
         u"1 secret found."_s},
        {"empty", {.agentCount = 1}, listed, Working, u"No secrets found."_s},
        {"all hidden",
         {.agentCount = 1, .discoveryNote = u"Not listed."_s},
         listed,
         Failing,
         u"No secrets found. Not listed."_s},
        {"partly hidden",
         {.agentCount = 1, .secretCount = 13, .discoveryNote = u"Not listed."_s},
         listed,
         Working,
         u"13 secrets found. Not listed."_s}};
    for (Row row : rows) {
        domain::judgeHealth(row.store, row.facts);
        QVERIFY2(row.store.health.value() == row.health && row.store.healthText.contains(row.text),
                 row.name);
    }
}

void TestStoreHealth::wrongMountIsReportedAndFixingItTriggersDiscovery()
{
    // The time between two discoveries is an hour.
    BrokerFixture fixture(test::withPeriodicWork);
    test::PlayedAgent agent(fixture, test::servedVault(u"eu"_s, u"kv"_s));
    const auto store = [&] { return fixture.get(u"/api/v1/stores"_s, u"admin"_s).json()[0]; };
    const auto health = [&] {
        const QJsonValue now = store();
        return u"%1: %2"_s.arg(now[u"health"].toString(), now[u"health_text"].toString());
    };
    const auto waiting = [&] { return fixture.count("sync_jobs WHERE status = 'queued'"); };
    QVERIFY(health().startsWith(u"unchecked"));
    QTRY_COMPARE(waiting(), 1);
    agent.fail(agent.claim(u"discover"_s), u"Vault does not have this mount."_s);
    QCOMPARE(health(),
             u"failing: The last discovery has failed: Vault does not have this mount."_s);

    agent.serve(test::servedVault(u"eu"_s, u"secret"_s));
    QVERIFY(health().startsWith(u"unchecked"));
    QTRY_COMPARE(waiting(), 1);
    const QJsonObject job = agent.claim(u"discover"_s);
    QCOMPARE(QJsonValue(job)[u"payload"][u"target_provider_config"][u"kvMount"], u"secret"_s);
    agent.list(job, {{u"shop/db"_s, 1}, {u"shop/pay"_s, 1}});
    agent.complete(job);
    QCOMPARE(health(), u"working: 2 secrets found."_s);

    fixture.sql("UPDATE agents SET status = 'stale'");
    QVERIFY(health().startsWith(u"offline"));
}

void TestStoreHealth::newAgentIsNotOnlineUntilFirstHeartbeat()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const auto statusText = [&] {
        return fixture.get(u"/api/v1/agents/"_s + agent.id, u"admin"_s).json()[u"status_text"];
    };
    QCOMPARE(statusText(), u"never connected"_s);
    QCOMPARE(fixture.asAgent(agent, "POST", u"/heartbeat"_s, "{}").status / 100, 2);
    QCOMPARE(statusText(), u"online"_s);
}

QTEST_GUILESS_MAIN(TestStoreHealth)
#include "tst_store_health.moc"
