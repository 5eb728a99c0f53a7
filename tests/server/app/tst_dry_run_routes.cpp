// POST /dry-run: calls get the answers that they would get, and nothing of them remains.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString shopId = u"11111111-1111-4111-8111-111111111111"_s;
const QString roleId = u"22222222-2222-4222-8222-222222222222"_s;
const QString workflowId = u"33333333-3333-4333-8333-333333333333"_s;

QJsonObject post(const QString &path, const QJsonObject &body, const QString &newId = {})
{
    QJsonObject call{
        {u"method"_s, u"POST"_s}, {u"path"_s, u"/api/v1/"_s + path}, {u"body"_s, body}};
    if (!newId.isEmpty())
        call.insert(u"new_id"_s, newId);
    return call;
}

QList<int> statusesOf(const Reply &reply)
{
    QList<int> statuses;
    for (const QJsonValue response : reply.object().value("answers"_L1).toArray())
        statuses.append(response["status"_L1].toInt());
    return statuses;
}

QString errorOf(const Reply &reply, qsizetype at)
{
    return reply.object().value("answers"_L1)[at]["body"_L1]["error"_L1].toString();
}

} // namespace

class TestDryRunRoutes : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_fixture->tokenOf(u"admin"_s);
        m_fixture->tokenOf(u"developer"_s);
        m_tables = tables();
    }

    /// Nothing is stored, not even an audit event of a rejected call.
    void cleanup() { QCOMPARE(tables(), m_tables); }

    void cleanupTestCase() { m_fixture.reset(); }

    void laterCallsInDryRunSeeEffectsOfEarlierOnes();
    void rejectsWhatTheRouteWouldReject();
    void dryRunReturnsLintFindingsForResultingRules();
    void callersPermissionsStillApply();
    void unsupportedRoutesAreRejected_data();
    void unsupportedRoutesAreRejected();

private:
    Reply run(const QJsonArray &calls, const QString &asName = u"admin"_s)
    {
        return m_fixture->post(u"/api/v1/dry-run"_s, asName,
                               QJsonDocument(QJsonObject{{u"calls"_s, calls}}).toJson());
    }

    [[nodiscard]] QString tables() const
    {
        return m_fixture->value(
            "SELECT concat_ws('|', (SELECT count(*) FROM audit_events),"
            "(SELECT string_agg(r::text, ',') FROM roles r),"
            "(SELECT string_agg(w::text, ',') FROM workflow_definitions w),"
            "(SELECT count(*) FROM projects), (SELECT count(*) FROM user_roles),"
            "(SELECT count(*) FROM environments))");
    }

    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_tables;
};

void TestDryRunRoutes::laterCallsInDryRunSeeEffectsOfEarlierOnes()
{
    const QJsonObject target{{u"provider_type"_s, u"file"_s}, {u"secret_ref_prefix"_s, u"prod/"_s}};
    const QString environmentId = u"44444444-4444-4444-8444-444444444444"_s;
    const Reply reply = run({
        post(u"projects"_s, {{u"name"_s, u"shop"_s}}, shopId),
        post(u"environments"_s, {{u"project_id"_s, shopId}, {u"name"_s, u"prod"_s}}, environmentId),
        QJsonObject{{u"method"_s, u"PUT"_s},
                    {u"path"_s, u"/api/v1/environments/%1/targets"_s.arg(environmentId)},
                    {u"body"_s, QJsonObject{{u"targets"_s, QJsonArray{target}}}}},
        post(u"projects"_s, {{u"name"_s, u"shop"_s}}),
        QJsonObject{{u"method"_s, u"DELETE"_s},
                    {u"path"_s, u"/api/v1/environments/"_s + environmentId}},
    });
    QVERIFY2(reply.status == 200, reply.body.constData());
    QCOMPARE(statusesOf(reply), (QList<int>{201, 201, 200, 409, 204}));
}

void TestDryRunRoutes::rejectsWhatTheRouteWouldReject()
{
    const Reply reply = run({
        post(u"roles"_s, {{u"name"_s, u"a\u200bb"_s}}, roleId),
        // These need the role that was rejected.
        post(u"workflows"_s, {{u"name"_s, u"strict"_s}, {u"approver_role_id"_s, roleId}},
             workflowId),
        post(u"policies"_s, {{u"name"_s, u"p"_s}, {u"workflow_id"_s, workflowId}}),
        post(u"roles"_s, {{u"name"_s, u"fine"_s}}),
        post(u"roles"_s, {{u"nam"_s, u"fine"_s}}),
    });
    QCOMPARE(statusesOf(reply), (QList<int>{422, 422, 422, 201, 400}));
    const QJsonValue refused = reply.object().value("answers"_L1)[0]["body"_L1];
    QCOMPARE(refused["errors"_L1][0]["pointer"_L1].toString(), u"/name"_s);
}

void TestDryRunRoutes::dryRunReturnsLintFindingsForResultingRules()
{
    const Reply reply = run({
        post(u"workflows"_s, {{u"name"_s, u"many"_s}, {u"min_approvers"_s, 50}}, workflowId),
        post(u"policies"_s, {{u"name"_s, u"huge"_s}, {u"workflow_id"_s, workflowId}}),
    });
    const QJsonArray findings = reply.object().value("findings"_L1).toArray();
    QVERIFY2(!findings.isEmpty(), reply.body.constData());
    QCOMPARE(findings[0]["policy_name"_L1].toString(), u"huge"_s);
    QVERIFY(!run({}, u"developer"_s).object().contains(u"findings"_s));
}

void TestDryRunRoutes::callersPermissionsStillApply()
{
    const Reply developer = run({post(u"roles"_s, {{u"name"_s, u"x"_s}})}, u"developer"_s);
    QCOMPARE(errorOf(developer, 0), u"missing_permission"_s);

    // An API token cannot grant roles in a dry run either.
    const QByteArray token = m_fixture->makeToken(u"admin"_s);
    m_tables = tables();
    const QString admin = m_fixture->idOf(u"admin"_s).toString(QUuid::WithoutBraces);
    const QString role = m_fixture->value("SELECT id FROM roles WHERE name = 'auditor'");
    const QJsonArray calls{
        post(u"user-roles"_s, {{u"user_id"_s, admin}, {u"role_id"_s, role}}),
        post(u"roles"_s, {{u"name"_s, u"x"_s}}),
    };
    const Reply byToken =
        m_fixture->http->send({.method = "POST"_ba,
                               .path = u"/api/v1/dry-run"_s,
                               .body = QJsonDocument(QJsonObject{{u"calls"_s, calls}}).toJson(),
                               .headers = test::bearer(token)});
    QCOMPARE(statusesOf(byToken), (QList<int>{403, 201}));
    QCOMPARE(errorOf(byToken, 0), u"forbidden"_s);
    // The server remembers when a token was last used, but not in the tables above.
    QCOMPARE(statusesOf(run(calls)), (QList<int>{201, 201}));
}

void TestDryRunRoutes::unsupportedRoutesAreRejected_data()
{
    QTest::addColumn<QString>("method");
    QTest::addColumn<QString>("path");
    QTest::newRow("a request") << u"POST"_s << u"/api/v1/requests"_s;
    QTest::newRow("a user") << u"POST"_s << u"/api/v1/users"_s;
    QTest::newRow("itself") << u"POST"_s << u"/api/v1/dry-run"_s;
    QTest::newRow("no path") << u"POST"_s << u"xapi/v1/roles"_s;
    QTest::newRow("another method") << u"PUT"_s << u"/api/v1/roles"_s;
    QTest::newRow("a read") << u"GET"_s << u"/api/v1/roles"_s;
}

void TestDryRunRoutes::unsupportedRoutesAreRejected()
{
    QFETCH(const QString, method);
    QFETCH(const QString, path);
    const Reply reply = run({post(u"roles"_s, {{u"name"_s, u"x"_s}}),
                             QJsonObject{{u"method"_s, method}, {u"path"_s, path}}});
    QVERIFY2(reply.status == 422, reply.body.constData());
    QVERIFY2(reply.body.contains("\"/calls/1/"), reply.body.constData());
}

QTEST_GUILESS_MAIN(TestDryRunRoutes)
#include "tst_dry_run_routes.moc"
