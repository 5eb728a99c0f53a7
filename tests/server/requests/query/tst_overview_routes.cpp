// GET /overview: every request that the caller may see counts once, on its day.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString overview = u"/api/v1/overview"_s;

/// Adds a request of `developer` that was submitted that long ago.
void addRequest(const BrokerFixture &fixture, const QByteArray &status, const QByteArray &age,
                const QByteArray &took = "10 min", const QByteArray &cluster = "eu")
{
    fixture.sql(
        R"(
        INSERT INTO access_requests (requester_id, type, status, target_provider_type, target_secret_ref, effective_ref,
            cluster_name, workflow_id, workflow_name, min_approvers, allow_self_approval, require_justification,
            wrap_ttl_created_seconds, wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds,
            expires_at, created_at, finished_at, secret_id)
        SELECT id, 'patch', ')" +
        status + "', 'vault', 'shop/db', 'shop/db', '" + cluster +
        "', gen_random_uuid(), 'w', 1, false, false, 60, 60, 60, 60, now() + interval '1 day', "
        "now() - interval '" +
        age + "', CASE WHEN '" + status +
        "' NOT IN ('pending', 'approved') THEN now() - interval '" + age + "' + interval '" + took +
        "' END, gen_random_uuid() FROM users WHERE email = 'developer@example.org'" +
        test::linkSecrets);
}

QJsonObject figuresOf(BrokerFixture &fixture, const QString &name, const QString &query = {})
{
    const Reply reply = fixture.get(overview + query, name);
    if (reply.status != 200)
        qFatal("overview: %d %s", reply.status, reply.body.constData());
    return reply.object();
}

/// Returns the sum over all days.
int sumOf(const QJsonObject &figures, const QString &status)
{
    int sum = 0;
    for (const QJsonValue day : figures.value("days"_L1).toArray())
        sum += day[status].toInt();
    return sum;
}

QList<int> durationsOf(const QJsonObject &figures)
{
    QList<int> counts;
    for (const QJsonValue each : figures.value("durations"_L1).toArray())
        counts.append(each["count"_L1].toInt());
    return counts;
}

} // namespace

class TestOverviewRoutes : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        addRequest(*m_fixture, "pending", "1 s");
        addRequest(*m_fixture, "pending", "100 days");
        addRequest(*m_fixture, "executed", "1 s", "2 min");
        addRequest(*m_fixture, "executed", "3 days", "2 days", "us");
        addRequest(*m_fixture, "failed", "3 days", "3 hours");
        addRequest(*m_fixture, "expired", "3 days", "1 day");
        addRequest(*m_fixture, "rejected", "20 days");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void requestsAreCountedPerDay()
    {
        const QJsonObject figures = figuresOf(*m_fixture, u"admin"_s);
        const QJsonArray days = figures.value("days"_L1).toArray();
        QCOMPARE(days.size(), 14);
        QCOMPARE(days.last()["day"_L1].toString(),
                 m_fixture->value("SELECT (now() AT TIME ZONE 'UTC')::date"));
        QCOMPARE(days.at(10)["failed"_L1].toInt(), 1);
        QCOMPARE(sumOf(figures, u"executed"_s), 2);
        QCOMPARE(sumOf(figures, u"expired"_s), 1);
        QCOMPARE(sumOf(figures, u"rejected"_s), 0);
        QCOMPARE(sumOf(figuresOf(*m_fixture, u"admin"_s, u"?days=31"_s), u"rejected"_s), 1);
        // Expired requests have no duration.
        QCOMPARE(durationsOf(figures), (QList<int>{1, 0, 1, 0, 1}));
    }

    void pendingCountIncludesRequestsOfAnyAge()
    {
        const QJsonObject figures = figuresOf(*m_fixture, u"admin"_s);
        const QJsonObject pending = figures.value("pending"_L1).toObject();
        QCOMPARE(pending.value("count"_L1).toInt(), 2);
        QCOMPARE(sumOf(figures, u"pending"_s), 1);
        const auto age =
            QDateTime::fromString(pending.value("oldest_at"_L1).toString(), Qt::ISODateWithMs)
                .daysTo(QDateTime::currentDateTimeUtc());
        QCOMPARE(age, 100);
    }

    void daysFollowTheTimeZone_data()
    {
        QTest::addColumn<QString>("zone");
        QTest::addColumn<QByteArray>("offset");
        QTest::newRow("name") << u"Pacific/Kiritimati"_s << "+14:00"_ba;
        QTest::newRow("offset") << u"UTC%2B14:00"_s << "+14:00"_ba;
        QTest::newRow("half an hour") << u"UTC-09:30"_s << "-09:30"_ba;
    }

    void daysFollowTheTimeZone()
    {
        QFETCH(QString, zone);
        QFETCH(QByteArray, offset);
        const QJsonObject figures =
            figuresOf(*m_fixture, u"admin"_s, u"?days=1&time_zone="_s + zone);
        QCOMPARE(figures.value("days"_L1).toArray().first()["day"_L1].toString(),
                 m_fixture->value("SELECT (now() AT TIME ZONE INTERVAL '" + offset + "')::date"));
    }

    void statisticsIncludeOnlyRequestsVisibleToCaller()
    {
        // Without any role, this user may not list agents either.
        m_fixture->addUser(u"li"_s);
        const QJsonObject figures = figuresOf(*m_fixture, u"li"_s);
        QCOMPARE(sumOf(figures, u"executed"_s), 0);
        QCOMPARE(figures.value("pending"_L1).toObject(), (QJsonObject{{u"count"_s, 0}}));
        QVERIFY(!figures.contains("agents"_L1));
        QCOMPARE(sumOf(figuresOf(*m_fixture, u"developer"_s), u"executed"_s), 2);
        m_fixture->grant(m_fixture->addUser(u"scoped"_s), u"approver"_s,
                         R"({"cluster_name":"us"})");
        QCOMPARE(sumOf(figuresOf(*m_fixture, u"scoped"_s), u"executed"_s), 1);
    }

    void agentsAreCountedByStatus()
    {
        m_fixture->mintAgent();
        m_fixture->mintAgent();
        m_fixture->sql(
            "UPDATE agents SET status = 'stale' WHERE id = (SELECT id FROM agents LIMIT 1)");
        const auto online = m_fixture->mintAgent();
        QCOMPARE(m_fixture->asAgent(online, "POST", u"/heartbeat"_s, "{}").status / 100, 2);
        QCOMPARE(
            figuresOf(*m_fixture, u"admin"_s).value("agents"_L1).toObject(),
            (QJsonObject{
                {u"active"_s, 1}, {u"stale"_s, 1}, {u"revoked"_s, 0}, {u"never_connected"_s, 1}}));
    }

    void invalidQueriesReturn400_data()
    {
        QTest::addColumn<QString>("query");
        for (const char *query : {"days=0", "days=32", "days=all", "time_zone=Middle/Earth",
                                  "time_zone=Europe/../UTC", "since=2020-01-01T00:00:00Z"})
            QTest::newRow(query) << QString::fromLatin1(query);
    }

    void invalidQueriesReturn400()
    {
        QFETCH(QString, query);
        const Reply reply = m_fixture->get(overview + u'?' + query, u"admin"_s);
        QCOMPARE(reply.status, 400);
        QCOMPARE(reply.error(), u"invalid_query"_s);
        QCOMPARE(reply.object().value(u"errors"_s).toArray().first()[u"pointer"].toString(),
                 query.left(query.indexOf(u'=')));
    }
};

QTEST_GUILESS_MAIN(TestOverviewRoutes)
#include "tst_overview_routes.moc"
