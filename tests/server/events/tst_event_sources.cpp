// Sources of GET /events: all kinds of rows in the audit trail.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/broker/event_reader.h"
#include "tests/support/services/own_cluster.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EventReader;

class TestEventSources : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    /// Events wait for open transactions of the whole cluster.
    void initTestCase() { test::useOwnCluster(); }

    void inventoryEventsRequireListPermission()
    {
        BrokerFixture fixture;
        const auto agent = fixture.mintAgent();
        EventReader lists(fixture.application->url(), fixture.tokenOf(u"developer"_s));
        EventReader nobody(fixture.application->url(), fixture.tokenOf(u"nobody"_s));
        QVERIFY(lists.isOpen() && nobody.isOpen());
        QCOMPARE(fixture
                     .asAgent(agent, "POST", u"/secrets/bulk"_s,
                              R"({"cluster_name":"eu","provider_type":"vault",)"
                              R"("items":[{"secret_ref":"a"}]})")
                     .status,
                 200);
        const auto event = lists.next();
        QVERIFY(event);
        QCOMPARE(event->type, "discovery.upsert"_ba);
        QCOMPARE(event->data.value("resource"_L1).toString(), u"cluster:eu"_s);
        QVERIFY(!nobody.next(700));
    }

    /// Rows can come from a restore, an administrator or a later version.
    void malformedActorsDoNotBreakStreamExportOrTimeline()
    {
        BrokerFixture fixture;
        const QString id = fixture.submitPatch();
        EventReader reader(fixture.application->url(), fixture.tokenOf(u"admin"_s));
        QVERIFY(reader.isOpen());
        const QStringList actors{u"user:somebody"_s, u"agent:x"_s, u"user:"_s, u"robot"_s};
        for (const QString &actor : actors)
            fixture.sql(
                "INSERT INTO audit_events (actor, action, resource, status, correlation_id) VALUES "
                "('" +
                actor.toLatin1() + "', 'test.odd', 'request:" + id.toLatin1() + "', 'success', '" +
                id.toLatin1() + "')");
        for (const QString &actor : actors) {
            const auto event = reader.next();
            QVERIFY2(event, qPrintable(actor));
            QCOMPARE(event->data.value("actor"_L1).toString(), actor);
        }
        const auto exported =
            fixture.call("GET", u"/api/v1/audit-events?action=test.odd"_s, u"admin"_s, {},
                         {{"Accept"_ba, "application/x-ndjson"_ba}});
        QCOMPARE(exported.status, 200);
        QCOMPARE(exported.body.count('\n'), actors.size());
        const auto timeline = fixture.get(u"/api/v1/requests/"_s + id + u"/timeline"_s, u"admin"_s);
        QCOMPARE(timeline.status, 200);
        QCOMPARE(timeline.body.count("test.odd"), actors.size());
    }

    void scimTokenActorIsShownByName()
    {
        BrokerFixture fixture;
        const QByteArray id = fixture.submitPatch().toLatin1();
        (void)fixture.scimToken();
        EventReader reader(fixture.application->url(), fixture.tokenOf(u"admin"_s));
        QVERIFY(reader.isOpen());
        fixture.sql("INSERT INTO audit_events (actor, action, resource, status, correlation_id) "
                    "SELECT 'scim_token:' || id, 'test.scim', 'request:" +
                    id + "', 'success', '" + id + "' FROM scim_tokens");
        const auto event = reader.next();
        QVERIFY(event);
        QCOMPARE(event->data.value("actor_display"_L1).toString(), u"directory"_s);
        const QByteArray named = R"("actor_display":"directory")";
        const auto exported =
            fixture.call("GET", u"/api/v1/audit-events?action=test.scim"_s, u"admin"_s, {},
                         {{"Accept"_ba, "application/x-ndjson"_ba}});
        QVERIFY2(exported.body.contains(named), exported.body.constData());
        const auto timeline = fixture.get(
            u"/api/v1/requests/"_s + QString::fromLatin1(id) + u"/timeline"_s, u"admin"_s);
        QVERIFY2(timeline.body.contains(named), timeline.body.constData());
    }
};

QTEST_GUILESS_MAIN(TestEventSources)
#include "tst_event_sources.moc"
