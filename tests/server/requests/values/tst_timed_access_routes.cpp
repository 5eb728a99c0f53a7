// Access for some hours over HTTP: the setting, the two routes and the filter.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestTimedAccessRoutes : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;

    Reply ask(int seconds, const QString &route = u"requests/read"_s,
              const QString &who = u"developer"_s)
    {
        return m_fixture->post(
            u"/api/v1/"_s + route, who,
            R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"move","target_keys":["K"],"access_seconds":)" +
                QByteArray::number(seconds) + '}');
    }

    Reply act(const QString &id, const QString &verb, const QString &who,
              const QByteArray &body = {})
    {
        return m_fixture->post(u"/api/v1/requests/%1/%2"_s.arg(id, verb), who, body);
    }

    qsizetype runningFor(const QString &who)
    {
        return m_fixture->get(u"/api/v1/requests?running_access=true"_s, who)
            .json()
            .toArray()
            .size();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_fixture->addUser(u"neighbour"_s, {u"developer"_s});
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void workflowLimitsAccessDuration()
    {
        QVERIFY(ask(3600).body.contains("allows only a single reveal"));
        QVERIFY(!ask(0).object().contains(u"access_seconds"));
        const QString path =
            u"/api/v1/workflows/"_s +
            m_fixture->value("SELECT id FROM workflow_definitions WHERE is_default");
        QJsonObject workflow = m_fixture->get(path, u"admin"_s).object();
        QCOMPARE(workflow[u"max_access_seconds"], 0);
        const auto put = [&](const QJsonValue &seconds) {
            workflow.insert(u"max_access_seconds"_s, seconds);
            return m_fixture->call("PUT", path, u"admin"_s, QJsonDocument(workflow).toJson());
        };
        for (const int seconds : {-1, 59, 604'801})
            QCOMPARE(put(seconds).status, 422);
        QCOMPARE(put(5400).status, 204);
        QCOMPARE(put(QJsonValue::Undefined).status, 204);
        QCOMPARE(m_fixture->get(path, u"admin"_s).object()[u"max_access_seconds"], 5400);
        QVERIFY(ask(5401).body.contains("up to 1 hour 30 minutes"));
        QCOMPARE(ask(-1).status, 422);
        const QJsonObject simulated = ask(5401, u"policies/simulate"_s, u"admin"_s).object();
        QCOMPARE(simulated[u"workflow"][u"max_access_seconds"], 5400);
        QVERIFY(simulated[u"warnings"].toArray().contains(u"access_not_allowed"_s));
    }

    void onlyInvolvedUsersCanViewUseOrEndAccess()
    {
        m_fixture->sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const QString id = ask(3600).object()[u"id"].toString();
        const QString again = u"reveal-again"_s;
        const QString end = u"end-access"_s;
        QVERIFY(m_fixture->get(u"/api/v1/requests/"_s + id, u"approver"_s)
                    .body.contains("allows_repeated_reveals"));
        m_fixture->approve(id);
        for (const QString &verb : {again, end})
            QCOMPARE(act(id, verb, u"developer"_s).error(), u"wrong_state"_s);
        m_fixture->sql("INSERT INTO request_accesses VALUES ('" + id.toUtf8() +
                       "', now(), now() + interval '1 hour')");
        QCOMPARE(runningFor(u"developer"_s) + runningFor(u"approver"_s), 2);
        QCOMPARE(runningFor(u"neighbour"_s), 0);
        for (const QString &verb : {again, end}) {
            QCOMPARE(act(id, verb, u"neighbour"_s).status, 404);
            QCOMPARE(act(id, verb, u"auditor"_s).error(), u"forbidden"_s);
        }
        QCOMPARE(act(id, again, u"approver"_s).error(), u"forbidden"_s);
        QCOMPARE(act(id, again, u"developer"_s, R"({"target_keys":["L"]})").status, 422);
        const Reply repeatReveal = act(id, again, u"developer"_s);
        QCOMPARE(repeatReveal.status, 201);
        QCOMPARE(repeatReveal.object()[u"access_request_id"], id);
        QVERIFY(repeatReveal.object()[u"may_end_access"].toBool());
        const Reply ended = act(repeatReveal.object()[u"id"].toString(), end, u"approver"_s);
        QCOMPARE(ended.object()[u"status"], u"rejected"_s);
        QCOMPARE(ended.object()[u"access_is_running"], false);
        QCOMPARE(runningFor(u"approver"_s), 0);
    }

    void userEditPermissionAllowsEndingAccess()
    {
        m_fixture->sql(R"(UPDATE workflow_definitions SET max_access_seconds = 3600;
            INSERT INTO roles (name, permissions) VALUES ('helpdesk', '["user.edit"]'))");
        m_fixture->addUser(u"hal"_s, {u"helpdesk"_s, u"auditor"_s});
        const QString id = ask(3600).object()[u"id"].toString();
        m_fixture->approve(id);
        m_fixture->sql("INSERT INTO request_accesses VALUES ('" + id.toUtf8() +
                       "', now(), now() + interval '1 hour')");
        QCOMPARE(act(id, u"end-access"_s, u"hal"_s).status, 200);
        QCOMPARE(runningFor(u"developer"_s), 0);
    }

    /// Comes last, because it spoils the rules of the server.
    void repeatRevealIsValidatedLikeAnyRead()
    {
        m_fixture->sql(
            "DELETE FROM access_requests;"
            "UPDATE workflow_definitions SET max_access_seconds = 3600, fresh_login_seconds = 900");
        const QString id = ask(3600).object()[u"id"].toString();
        m_fixture->approve(id);
        m_fixture->sql("INSERT INTO request_accesses VALUES ('" + id.toUtf8() +
                       "', now(), now() + interval '1 hour')");
        // Each fault is found before those above it.
        const auto refusalAfter = [&](const char *fault) {
            m_fixture->sql(fault);
            return act(id, u"reveal-again"_s, u"developer"_s).error();
        };
        // As if the access ended while the server stores the look.
        QCOMPARE(refusalAfter(
                     "CREATE FUNCTION stop() RETURNS trigger LANGUAGE plpgsql AS "
                     "'BEGIN UPDATE request_accesses SET is_stopped = true; RETURN NULL; END';"
                     "CREATE TRIGGER stop AFTER INSERT ON access_requests EXECUTE FUNCTION stop()"),
                 u"wrong_state"_s);
        QCOMPARE(ask(0).error(), u"wrong_state"_s);
        // Nobody votes on a repeat reveal, so it does not matter that the role is gone.
        QCOMPARE(refusalAfter("UPDATE access_requests SET approver_role_id = gen_random_uuid();"
                              "UPDATE request_accesses SET is_stopped = false"),
                 u"wrong_state"_s);
        QCOMPARE(refusalAfter("UPDATE sessions SET proven_at = now() - interval '1 hour'"),
                 u"fresh_login_required"_s);
        QCOMPARE(ask(0).error(), u"fresh_login_required"_s);
        const QByteArray read =
            R"({"target_provider_type":"file","justification":"move","target_keys":["K"],"target_secret_ref":)";
        QCOMPARE(m_fixture
                     ->post(u"/api/v1/request-sets"_s, u"developer"_s,
                            R"({"type":"read","requests":[)" + read + R"("app/db"},)" + read +
                                R"("app/b"}]})")
                     .error(),
                 u"fresh_login_required"_s);
        QCOMPARE(refusalAfter(
                     "UPDATE workflow_definitions SET approver_role_id = NULL, enabled = false"),
                 u"no_workflow"_s);
        QCOMPARE(refusalAfter(
                     "INSERT INTO projects (name) VALUES ('shop');"
                     "INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects;"
                     "INSERT INTO environment_targets (environment_id, provider_type, "
                     "secret_ref_prefix) "
                     "SELECT id, 'file', 'shop/' FROM environments;"
                     "UPDATE access_requests SET project_id = (SELECT id FROM projects), "
                     "environment = 'prod'"),
                 u"environment_mismatch"_s);
        QCOMPARE(refusalAfter("UPDATE environment_targets SET secret_ref_prefix = 'app/', "
                              "cluster_name = 'eu'"),
                 u"cluster_ambiguous"_s);
        QCOMPARE(refusalAfter("DELETE FROM user_roles WHERE user_id IN (SELECT requester_id FROM "
                              "access_requests)"),
                 u"missing_permission"_s);
        QCOMPARE(m_fixture->count("access_requests"), 1);
    }
};

QTEST_GUILESS_MAIN(TestTimedAccessRoutes)

#include "tst_timed_access_routes.moc"
