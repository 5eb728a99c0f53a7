// Policies and grants for all environments of a type, and changes of the type.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestEnvironmentTypes : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void initTestCase();

    void cleanupTestCase() { m_fixture.reset(); }

    void lintWarnsAboutProductionWithoutPolicy();
    void productionPolicyAppliesToNewProdEnvironment();
    void typeScopedGrantCoversOnlyThatEnvironmentType();
    void existingRequestsKeepOriginalEnvironmentType();
    void changingTypeFromProdRequiresPolicyEdit();
    void typeChangeIsValidatedAndAudited();
    void unknownTypesAreRefused();

private:
    QByteArray create(const QString &kind, const QByteArray &body)
    {
        const Reply reply = m_fixture->post(u"/api/v1/"_s + kind, u"admin"_s, body);
        if (reply.status != 201)
            qFatal("%s: %s", qPrintable(kind), reply.body.constData());
        return reply.object().value("id"_L1).toString().toUtf8();
    }

    /// Returns the path of a new environment that has the secrets below `name/` in the mount `kv`.
    QString addEnvironment(const QByteArray &name, const QByteArray &type)
    {
        const QString path = u"/api/v1/environments/"_s +
                             QString::fromUtf8(create(
                                 u"environments"_s, R"({"name":")" + name + R"(","type":")" + type +
                                                        R"(","project_id":")" + m_project + "\"}"));
        const Reply reply = m_fixture->call(
            "PUT", path + u"/targets"_s, u"admin"_s,
            R"({"targets":[{"provider_type":"vault","kv_mount":"kv","secret_ref_prefix":")" + name +
                "/\"}]}");
        if (reply.status != 204)
            qFatal("targets: %s", reply.body.constData());
        return path;
    }

    static QByteArray bodyFor(const QByteArray &environment)
    {
        return R"({"target_provider_type":"vault","target_provider_config":{"kvMount":"kv"},)"
               R"("justification":"test","target_secret_ref":")" +
               environment + "/db\"}";
    }

    Reply submit(const QByteArray &environment, const QString &who = u"developer"_s)
    {
        return m_fixture->post(u"/api/v1/requests/read"_s, who, bodyFor(environment));
    }

    static QString pathOf(const Reply &request)
    {
        return u"/api/v1/requests/"_s + request.object().value("id"_L1).toString();
    }

    Reply setType(const QString &path, const QByteArray &type, const QString &who = u"admin"_s,
                  const client::HttpHeaders &headers = {})
    {
        return m_fixture->call("PUT", path + u"/type"_s, who, R"({"type":")" + type + "\"}",
                               headers);
    }

    std::unique_ptr<BrokerFixture> m_fixture;
    QByteArray m_project;
    QByteArray m_workflow;
};

void TestEnvironmentTypes::initTestCase()
{
    m_fixture = std::make_unique<BrokerFixture>();
    m_project = create(u"projects"_s, R"({"name":"shop"})");
    m_workflow = create(u"workflows"_s, R"({"name":"two","min_approvers":2})");
    (void)addEnvironment("live", "prod");
    (void)addEnvironment("prod", "staging");
    m_fixture->grant(m_fixture->addUser(u"guard"_s), u"approver"_s,
                     R"({"environment_type":"prod"})");
}

void TestEnvironmentTypes::lintWarnsAboutProductionWithoutPolicy()
{
    const auto lint = [&] { return m_fixture->get(u"/api/v1/policies/lint"_s, u"admin"_s); };
    QVERIFY2(lint().body.contains("production in “shop/live”, so"), lint().body.constData());
    (void)create(u"policies"_s,
                 R"({"name":"production","selector":{"environment_type":"prod"},"workflow_id":")" +
                     m_workflow + "\"}");
    QCOMPARE(lint().json().toArray(), QJsonArray());
}

void TestEnvironmentTypes::productionPolicyAppliesToNewProdEnvironment()
{
    (void)addEnvironment("eu", "prod");
    QCOMPARE(submit("eu").json()[u"required_approvals"].toInt(), 2);
    const Reply staging = submit("prod");
    QCOMPARE(staging.json()[u"required_approvals"].toInt(), 1);
    const QJsonValue explained =
        m_fixture->get(pathOf(staging) + u"/explain"_s, u"developer"_s).json();
    QCOMPARE(explained[u"considered"][0][u"mismatches"][0].toObject(),
             (QJsonObject{{u"key"_s, u"environment_type"_s},
                          {u"rule"_s, u"prod"_s},
                          {u"request"_s, u"staging"_s}}));
    const Reply simulated =
        m_fixture->post(u"/api/v1/policies/simulate"_s, u"admin"_s, bodyFor("eu"));
    QCOMPARE(simulated.json()[u"policy"][u"name"].toString(), u"production"_s);
    QVERIFY2(simulated.body.contains(m_fixture->idOf(u"guard"_s).toByteArray(QUuid::WithoutBraces)),
             simulated.body.constData());
}

void TestEnvironmentTypes::typeScopedGrantCoversOnlyThatEnvironmentType()
{
    m_fixture->grant(m_fixture->addUser(u"tester"_s), u"developer"_s,
                     R"({"environment_type":"staging"})");
    QCOMPARE(submit("live", u"tester"_s).status, 403);
    QCOMPARE(submit("unclaimed", u"tester"_s).status, 403);
    const Reply staging = submit("prod", u"tester"_s);
    QCOMPARE(staging.status, 201);
    QCOMPARE(m_fixture->post(pathOf(staging) + u"/approve"_s, u"guard"_s).status, 404);

    const Reply live = submit("live");
    const Reply inbox = m_fixture->get(u"/api/v1/requests?may_decide=true"_s, u"guard"_s);
    QCOMPARE(inbox.json()[0][u"id"], live.json()[u"id"]);
    QVERIFY(!inbox.body.contains("staging"));
    QCOMPARE(m_fixture->post(pathOf(live) + u"/approve"_s, u"guard"_s).status, 200);
    QCOMPARE(
        m_fixture->post(pathOf(live) + u"/approve"_s, u"approver"_s).json()[u"status"].toString(),
        u"approved"_s);
}

void TestEnvironmentTypes::existingRequestsKeepOriginalEnvironmentType()
{
    const QString environment = addEnvironment("moved", "prod");
    const Reply before = submit("moved");
    QCOMPARE(setType(environment, "dev").status, 204);
    const Reply after = submit("moved");
    QCOMPARE(after.json()[u"required_approvals"].toInt(), 1);
    QCOMPARE(m_fixture->get(pathOf(after), u"guard"_s).status, 404);
    const QJsonValue kept = m_fixture->get(pathOf(before), u"guard"_s).json();
    QCOMPARE(kept[u"required_approvals"].toInt(), 2);
    QVERIFY(kept[u"may_decide"].toBool());
}

void TestEnvironmentTypes::changingTypeFromProdRequiresPolicyEdit()
{
    (void)create(u"roles"_s, R"({"name":"owner","permissions":["project.edit","policy.edit"]})");
    m_fixture->grant(m_fixture->addUser(u"owner"_s), u"owner"_s,
                     R"({"project_id":")" + m_project + "\"}");
    m_fixture->grant(m_fixture->addUser(u"typed"_s), u"owner"_s, R"({"environment_type":"other"})");
    const QString environment = addEnvironment("owned", "other");
    QCOMPARE(setType(environment, "dev", u"typed"_s).status, 403);
    QCOMPARE(setType(environment, "prod", u"owner"_s).status, 204);
    QCOMPARE(setType(environment, "prod", u"owner"_s).status, 204);
    const Reply refused = setType(environment, "dev", u"owner"_s);
    QCOMPARE(refused.status, 403);
    QVERIFY(refused.body.contains("policy.edit"));
    // A body with the whole object does not change the type on the way.
    QCOMPARE(
        m_fixture
            ->call("PUT", environment + u"/targets"_s, u"owner"_s, R"({"type":"dev","targets":[]})")
            .status,
        204);
    QCOMPARE(m_fixture->get(environment, u"owner"_s).json()[u"type"].toString(), u"prod"_s);
}

void TestEnvironmentTypes::typeChangeIsValidatedAndAudited()
{
    const QString environment = addEnvironment("checked", "other");
    const QByteArray tag = m_fixture->get(environment, u"admin"_s).header("etag");
    const int events = m_fixture->count("audit_events WHERE action = 'environment.update'");
    const Reply changed = setType(environment, "uat", u"admin"_s,
                                  {{"If-Match", tag}, {"Prefer", "return=representation"}});
    QCOMPARE(changed.json()[u"type"].toString(), u"uat"_s);
    QCOMPARE(setType(environment, "dev", u"admin"_s, {{"If-Match", tag}}).status, 412);
    QCOMPARE(setType(environment, "uat").status, 204);
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'environment.update'"), events + 1);
    QCOMPARE(setType(u"/api/v1/environments/"_s + QString::fromUtf8(m_project), "dev").status, 404);
    QCOMPARE(setType(environment, "production").status, 422);
}

void TestEnvironmentTypes::unknownTypesAreRefused()
{
    const Reply refused = m_fixture->post(
        u"/api/v1/policies"_s, u"admin"_s,
        R"({"name":"x","selector":{"environment_type":"production"},"workflow_id":")" + m_workflow +
            "\"}");
    QCOMPARE(refused.status, 422);
    QVERIFY2(refused.body.contains("Use dev, staging, uat, prod or other"),
             refused.body.constData());
}

QTEST_GUILESS_MAIN(TestEnvironmentTypes)
#include "tst_environment_types.moc"
