// Approvals that name the warnings that their approver saw.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::Reply;

class TestSeenWarnings : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::BrokerFixture> m_fixture;

    QJsonArray warningsOf(const QString &id)
    {
        return m_fixture->get(u"/api/v1/requests/"_s + id, u"approver"_s)
            .object()[u"warnings"]
            .toArray();
    }

    /// An undefined `seen` leaves the member out.
    Reply approve(const QString &id, const QJsonValue &seen)
    {
        QFETCH(const bool, isEmergency);
        const QString route = isEmergency ? u"emergency"_s : u"approve"_s;
        QJsonObject body;
        body.insert(u"seen_warnings"_s, seen);
        if (isEmergency)
            body.insert(u"reason"_s, u"outage"_s);
        return m_fixture->post(u"/api/v1/requests/%1/%2"_s.arg(id, route), u"approver"_s,
                               QJsonDocument(body).toJson());
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::BrokerFixture>();
        m_fixture->sql("UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles "
                       "WHERE name = 'approver')");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->sql("DELETE FROM access_requests"); }

    void newWarningBlocksTheApproval_data() { addRoutes(); }

    void newWarningBlocksTheApproval()
    {
        const QString id = m_fixture->submitPatch();
        const QJsonArray seen = warningsOf(id);
        m_fixture->submitPatch();
        const Reply refused = approve(id, seen);
        QCOMPARE(refused.status, 412);
        QCOMPARE(refused.error(), u"precondition_failed"_s);
        QCOMPARE(refused.object().value(u"errors")[0][u"pointer"].toString(), u"/seen_warnings"_s);
        QCOMPARE(m_fixture->statusOf(id), u"pending"_s);
        QCOMPARE(m_fixture->count("approvals") + m_fixture->count("emergencies"), 0);
        QCOMPARE(approve(id, warningsOf(id)).status, 200);
        QCOMPARE(m_fixture->statusOf(id), u"approved"_s);
    }

    void voterOnlyWarningsMustAlsoBeAcknowledged_data() { addRoutes(); }

    void voterOnlyWarningsMustAlsoBeAcknowledged()
    {
        const QString id = m_fixture->submitPatch(R"({"K":{"remove":true}})");
        QCOMPARE(approve(id, QJsonArray()).status, 412);
        QCOMPARE(approve(id, QJsonArray{u"removes_keys"_s}).status, 200);
    }

    void queueWarningsAndOutdatedWarningsDoNotBlockApproval_data() { addRoutes(); }

    void queueWarningsAndOutdatedWarningsDoNotBlockApproval()
    {
        const QString id = m_fixture->submitPatch();
        QCOMPARE(warningsOf(id), QJsonArray{u"no_live_agent"_s});
        QCOMPARE(approve(id, QJsonArray{u"newer_change"_s, u"unknown_code"_s}).status, 200);
    }

    void checkIsSkippedIfSeenWarningsIsOmitted_data() { addRoutes(); }

    void checkIsSkippedIfSeenWarningsIsOmitted()
    {
        const QString id = m_fixture->submitPatch();
        m_fixture->submitPatch();
        QCOMPARE(approve(id, QJsonValue::Undefined).status, 200);
    }

    void seenWarningsAreLimitedTo100Entries_data() { addRoutes(); }

    void seenWarningsAreLimitedTo100Entries()
    {
        const QString id = m_fixture->submitPatch();
        const auto codes = [](int count) {
            return QJsonArray::fromStringList(QStringList(count, u"a"_s));
        };
        QCOMPARE(approve(id, codes(101)).error(), u"invalid_value"_s);
        QCOMPARE(approve(id, QJsonArray{1}).status, 400);
        QCOMPARE(approve(id, codes(100)).status, 200);
    }

private:
    static void addRoutes()
    {
        QTest::addColumn<bool>("isEmergency");
        QTest::newRow("approve") << false;
        QTest::newRow("emergency") << true;
    }
};

QTEST_GUILESS_MAIN(TestSeenWarnings)
#include "tst_seen_warnings.moc"
