// POST /policies/simulate predicts the result of a real request. Also tests the warning about a
// missing agent.
#include "tests/support/broker/edited_collection.h"

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::jsonText;
using test::Reply;
using test::with;
using test::without;

namespace {

const QString simulatePath = u"/api/v1/policies/simulate"_s;
const QString shopId = u"00000000-0000-4000-8000-0000000000bb"_s;

/// Two policies, and a project whose environment claims a location.
const QByteArray world =
    "INSERT INTO workflow_definitions (id, name, min_approvers, approver_role_id, "
    "require_justification) SELECT '00000000-0000-4000-8000-0000000000aa', 'strict', 2, id, false "
    "FROM roles WHERE name = 'approver';"
    "INSERT INTO policy_rules (name, selector, workflow_id, priority) VALUES "
    "('prod', '{\"environment\":\"prod\"}', '00000000-0000-4000-8000-0000000000aa', 200),"
    "('reads', '{\"type\":\"read\",\"secret_ref_prefix\":\"app/\"}', "
    "'00000000-0000-4000-8000-0000000000aa', 150);"
    "INSERT INTO projects (id, name) VALUES ('00000000-0000-4000-8000-0000000000bb', 'shop');"
    "INSERT INTO environments (id, project_id, name) VALUES "
    "('00000000-0000-4000-8000-0000000000cc', '00000000-0000-4000-8000-0000000000bb', 'prod'),"
    "('00000000-0000-4000-8000-0000000000cd', '00000000-0000-4000-8000-0000000000bb', 'dev');"
    "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) VALUES "
    "('00000000-0000-4000-8000-0000000000cc', 'file', 'prod/');";

QJsonObject target(const QString &ref, const QString &type = u"patch"_s)
{
    return {{u"type"_s, type},
            {u"target_provider_type"_s, u"file"_s},
            {u"target_secret_ref"_s, ref},
            {u"justification"_s, u"because"_s}};
}

QStringList outcomes(const QJsonObject &explanation)
{
    QStringList words;
    for (const QJsonValue &policy : explanation.value("considered"_L1).toArray()) {
        const QJsonObject one = policy.toObject();
        words.append(one.value("name"_L1).toString() + u'=' + one.value("outcome"_L1).toString());
    }
    return words;
}

} // namespace

class TestPolicySimulation : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<BrokerFixture>(); }

    void cleanup() { m_fixture.reset(); }

    void reportsMatchingPolicyAndWorkflow();
    void simulationMatchesRealSubmission_data();
    void simulationMatchesRealSubmission();
    void simulationHasNoSideEffects();
    void listsEligibleApproversAndWarnsIfTooFew();
    void warnsIfNoWorkflowApplies();
    void warnsIfRequiredJustificationIsMissing();
    void rejectsInvalidOrUnauthorizedCalls();
    void warnsIfNoMatchingAgentIsOnline();

private:
    QJsonObject simulate(const QJsonObject &body);

    std::unique_ptr<BrokerFixture> m_fixture;
};

QJsonObject TestPolicySimulation::simulate(const QJsonObject &body)
{
    const Reply reply = m_fixture->post(simulatePath, u"admin"_s, jsonText(body));
    if (reply.status != 200)
        qFatal("simulate: %d %s", reply.status, reply.body.constData());
    return reply.object();
}

void TestPolicySimulation::reportsMatchingPolicyAndWorkflow()
{
    m_fixture->sql(world);
    const QJsonObject patch = simulate(target(u"app/db"_s));
    QCOMPARE(outcomes(patch), (QStringList{u"prod=mismatch"_s, u"reads=mismatch"_s,
                                           u"match-all (system default)=matched"_s}));
    QCOMPARE(patch.value("policy"_L1).toObject().value("name"_L1).toString(),
             u"match-all (system default)"_s);
    QCOMPARE(patch.value("workflow"_L1).toObject().value("name"_L1).toString(), u"standard"_s);
    QCOMPARE(patch.value("location"_L1).toObject(),
             (QJsonObject{{u"provider_type"_s, u"file"_s},
                          {u"cluster_name"_s, u"default"_s},
                          {u"effective_ref"_s, u"app/db"_s}}));
    const QJsonObject mismatch = patch.value("considered"_L1)
                                     .toArray()
                                     .at(1)
                                     .toObject()
                                     .value("mismatches"_L1)
                                     .toArray()
                                     .at(0)
                                     .toObject();
    QCOMPARE(
        mismatch,
        (QJsonObject{{u"key"_s, u"type"_s}, {u"rule"_s, u"read"_s}, {u"request"_s, u"patch"_s}}));
    // The default type is `patch`.
    QCOMPARE(simulate(without(target(u"app/db"_s), u"type"_s)), patch);
    const QJsonObject read = simulate(target(u"app/db"_s, u"read"_s));
    QCOMPARE(outcomes(read), (QStringList{u"prod=mismatch"_s, u"reads=matched"_s,
                                          u"match-all (system default)=lower"_s}));
    QCOMPARE(read.value("votes"_L1).toObject(),
             (QJsonObject{{u"required"_s, 2}, {u"approve"_s, 0}, {u"reject"_s, 0}}));
    // The environment that claims the location determines project and environment.
    const QJsonObject claimed = simulate(target(u"prod/db"_s));
    QCOMPARE(claimed.value("target_scope"_L1).toObject(),
             (QJsonObject{{u"project_id"_s, shopId},
                          {u"environment"_s, u"prod"_s},
                          {u"environment_type"_s, u"other"_s}}));
    QCOMPARE(claimed.value("policy"_L1).toObject().value("name"_L1).toString(), u"prod"_s);
}

void TestPolicySimulation::simulationMatchesRealSubmission_data()
{
    QTest::addColumn<QJsonObject>("body");
    QTest::newRow("plain patch") << target(u"app/db"_s);
    QTest::newRow("read") << target(u"app/db"_s, u"read"_s);
    QTest::newRow("claimed") << target(u"prod/db"_s);
    QTest::newRow("environment given")
        << with(with(target(u"prod/db"_s), u"project_id"_s, shopId), u"environment"_s, u"prod"_s);
    QTest::newRow("vault with mount") << with(
        with(target(u"db"_s), u"target_provider_type"_s, u"vault"_s), u"target_provider_config"_s,
        QJsonObject{{u"kvMount"_s, u"kv"_s}, {u"kvPrefix"_s, u"app"_s}});
}

/// The simulation and the explanation of a real request must agree.
void TestPolicySimulation::simulationMatchesRealSubmission()
{
    QFETCH(const QJsonObject, body);
    m_fixture->sql(world);
    const QJsonObject simulated = simulate(body);
    QJsonObject submit = without(body, u"type"_s);
    const bool isPatch = body.value("type"_L1).toString() == u"patch";
    if (isPatch)
        submit.insert(u"key_values"_s, QJsonObject{{u"K"_s, u"v"_s}});
    const Reply made = m_fixture->post(isPatch ? u"/api/v1/requests"_s : u"/api/v1/requests/read"_s,
                                       u"admin"_s, jsonText(submit));
    QVERIFY2(made.status == 201, made.body.constData());
    const QString id = made.object().value("id"_L1).toString();
    const Reply explained = m_fixture->get(u"/api/v1/requests/"_s + id + u"/explain"_s, u"admin"_s);
    QCOMPARE(explained.status, 200);
    QCOMPARE(explained.object(), simulated);
}

void TestPolicySimulation::simulationHasNoSideEffects()
{
    const int rows = m_fixture->count("audit_events");
    simulate(target(u"app/db"_s));
    QCOMPARE(m_fixture->count("access_requests"), 0);
    QCOMPARE(m_fixture->count("sync_jobs"), 0);
    // Only the caller's login was audited.
    QCOMPARE(m_fixture->count("audit_events"), rows + 1);
}

void TestPolicySimulation::listsEligibleApproversAndWarnsIfTooFew()
{
    m_fixture->sql(world);
    const auto names = [](const QJsonObject &explanation) {
        QStringList list;
        for (const QJsonValue &voter : explanation.value("eligible_approvers"_L1).toArray())
            list.append(voter.toObject().value("display_name"_L1).toString());
        return list;
    };
    // The caller would be the requester, who may not vote.
    const QJsonObject plain = simulate(target(u"app/db"_s));
    QCOMPARE(names(plain), QStringList{u"approver"_s});
    QVERIFY(!plain.value("warnings"_L1).toArray().contains(u"quorum_unreachable"_s));
    const QJsonObject strict = simulate(target(u"app/db"_s, u"read"_s));
    QCOMPARE(names(strict), QStringList{u"approver"_s});
    QVERIFY(strict.value("warnings"_L1).toArray().contains(u"quorum_unreachable"_s));
    const QUuid elsewhere = m_fixture->addUser(u"elsewhere"_s);
    m_fixture->grant(elsewhere, u"approver"_s, R"({"secret_ref_prefix":"bank/"})");
    const QUuid here = m_fixture->addUser(u"here"_s);
    m_fixture->grant(here, u"approver"_s, R"({"secret_ref_prefix":"app/"})");
    const QJsonObject enough = simulate(target(u"app/db"_s, u"read"_s));
    QCOMPARE(names(enough), (QStringList{u"approver"_s, u"here"_s}));
    QVERIFY(!enough.value("warnings"_L1).toArray().contains(u"quorum_unreachable"_s));
}

void TestPolicySimulation::warnsIfNoWorkflowApplies()
{
    m_fixture->sql("UPDATE policy_rules SET enabled = false;"
                   "UPDATE workflow_definitions SET is_default = false");
    const QJsonObject none = simulate(target(u"app/db"_s));
    QVERIFY(none.value("warnings"_L1).toArray().contains(u"no_workflow"_s));
    QVERIFY(!none.contains(u"workflow"_s));
    QVERIFY(!none.contains(u"policy"_s));
    QCOMPARE(outcomes(none), QStringList{u"match-all (system default)=disabled"_s});
}

void TestPolicySimulation::warnsIfRequiredJustificationIsMissing()
{
    m_fixture->sql(world);
    const auto warned = [&](const QJsonObject &body) {
        return simulate(body).value("warnings"_L1).toArray().contains(u"justification_required"_s);
    };
    QVERIFY(!warned(target(u"app/db"_s)));
    QVERIFY(warned(without(target(u"app/db"_s), u"justification"_s)));
    QVERIFY(!warned(without(target(u"app/db"_s, u"read"_s), u"justification"_s)));
}

void TestPolicySimulation::rejectsInvalidOrUnauthorizedCalls()
{
    m_fixture->sql(world);
    const auto statusOf = [&](const QJsonObject &body) {
        return m_fixture->post(simulatePath, u"admin"_s, jsonText(body)).status;
    };
    QCOMPARE(m_fixture->post(simulatePath, u"approver"_s, jsonText(target(u"a"_s))).status, 403);
    QCOMPARE(m_fixture->post(simulatePath, u"admin"_s, "[]").status, 400);
    QCOMPARE(statusOf(without(target(u"a"_s), u"target_secret_ref"_s)), 400);
    QCOMPARE(statusOf(with(target(u"a"_s), u"type"_s, u"write"_s)), 422);
    QCOMPARE(statusOf(with(target(u"a"_s), u"key_values"_s, QJsonObject{{u"K"_s, u"v"_s}})), 400);
    QCOMPARE(statusOf(target(u"../a"_s)), 422);
    QCOMPARE(statusOf(with(target(u"a"_s), u"environment"_s, u"prod"_s)), 422);
    QCOMPARE(statusOf(with(target(u"prod/a"_s), u"environment"_s, u"dev"_s)), 422);
    QCOMPARE(statusOf(with(target(u"a"_s), u"justification"_s, QString(4001, u'x'))), 422);
    QCOMPARE(
        statusOf(with(target(u"a"_s, u"read"_s), u"target_keys"_s, QJsonArray{u"K"_s, u"K"_s})),
        422);
    QCOMPARE(statusOf(with(target(u"a"_s), u"requester_id"_s,
                           m_fixture->idOf(u"approver"_s).toString(QUuid::WithoutBraces))),
             403);
}

/// The warning appears after the submission, in the explanation, before and after the vote, and in
/// a simulation. It is absent while a suitable agent is connected.
void TestPolicySimulation::warnsIfNoMatchingAgentIsOnline()
{
    const auto isWarned = [](const Reply &reply) {
        return reply.object().value("warnings"_L1).toArray().contains(u"no_live_agent"_s);
    };
    const QByteArray body = jsonText(with(without(target(u"app/db"_s), u"type"_s), u"key_values"_s,
                                          QJsonObject{{u"K"_s, u"v"_s}}));
    const auto everywhere = [&](bool expected) {
        const Reply made = m_fixture->post(u"/api/v1/requests"_s, u"developer"_s, body);
        QCOMPARE(made.status, 201);
        QCOMPARE(isWarned(made), expected);
        const QString path = u"/api/v1/requests/"_s + made.object().value("id"_L1).toString();
        QCOMPARE(isWarned(m_fixture->get(path, u"approver"_s)), expected);
        QCOMPARE(isWarned(m_fixture->get(path + u"/explain"_s, u"approver"_s)), expected);
        QCOMPARE(isWarned(m_fixture->post(path + u"/approve"_s, u"approver"_s)), expected);
        QCOMPARE(isWarned(m_fixture->post(simulatePath, u"admin"_s, jsonText(target(u"app/db"_s)))),
                 expected);
    };
    everywhere(true);
    const auto agent = m_fixture->mintAgent(R"({"providers":["vault"]})");
    QCOMPARE(m_fixture->asAgent(agent, "POST", u"/heartbeat"_s).status, 204);
    everywhere(true);
    const auto fitting = m_fixture->mintAgent(R"({"providers":["file"]})");
    everywhere(true);
    QCOMPARE(m_fixture->asAgent(fitting, "POST", u"/heartbeat"_s).status, 204);
    everywhere(false);
    m_fixture->sql("UPDATE agents SET status = 'stale'");
    everywhere(true);
}

QTEST_GUILESS_MAIN(TestPolicySimulation)
#include "tst_policy_simulation.moc"
