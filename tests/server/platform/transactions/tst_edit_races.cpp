// Concurrent edits: the database decides, and exactly one succeeds.
#include "tests/support/broker/edited_collection.h"

#include <algorithm>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::EditedCollection;
using test::jsonText;
using test::Reply;
using test::with;

namespace {

constexpr int racers = 6;
constexpr int rounds = 5;

} // namespace

class TestEditRaces : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void init() { m_fixture = std::make_unique<BrokerFixture>(test::withoutStatementTimeout); }

    void cleanup() { m_fixture.reset(); }

    void onlyOneConcurrentEditWinsPerRevision();
    void concurrentCreatesYieldOneDefaultWorkflow();
    void onlyOneConcurrentCreateWinsPerName();
    void onlyOneEnvironmentWinsContestedTarget();
    void workflowDeleteAndPolicyCreateCannotBothSucceed();

private:
    test::Call callOf(const QByteArray &method, const QString &path, const QJsonObject &body,
                      const QByteArray &ifMatch = {})
    {
        test::Call call{.method = method, .path = path, .body = jsonText(body)};
        call.headers = test::bearer(m_fixture->tokenOf(u"admin"_s));
        if (!ifMatch.isEmpty())
            call.headers.emplace_back("If-Match", ifMatch);
        return call;
    }

    /// Returns the number of responses with `status`. All others must have the status `otherwise`.
    int countOf(const std::vector<test::Call> &calls, int status, int otherwise)
    {
        int count = 0;
        for (const Reply &reply : m_fixture->http->sendAll(calls)) {
            if (reply.status == status)
                ++count;
            else if (reply.status != otherwise)
                qFatal("%d %s", reply.status, reply.body.constData());
        }
        return count;
    }

    std::unique_ptr<BrokerFixture> m_fixture;
};

void TestEditRaces::onlyOneConcurrentEditWinsPerRevision()
{
    EditedCollection workflows(*m_fixture, u"/api/v1/workflows"_s);
    const QJsonObject made = workflows.create({{u"name"_s, u"x"_s}});
    for (int round = 1; round <= rounds; ++round) {
        std::vector<test::Call> calls;
        for (int at = 0; at < racers; ++at)
            calls.push_back(callOf("PUT", workflows.pathOf(made),
                                   with(made, u"request_ttl_seconds"_s, round * 100 + at),
                                   "\"" + QByteArray::number(round) + "\""));
        QCOMPARE(countOf(calls, 204, 412), 1);
    }
    QCOMPARE(m_fixture->count("audit_events WHERE action = 'workflow.update'"), rounds);
}

void TestEditRaces::concurrentCreatesYieldOneDefaultWorkflow()
{
    m_fixture->sql("UPDATE workflow_definitions SET is_default = false");
    std::vector<test::Call> calls;
    for (int at = 0; at < racers; ++at)
        calls.push_back(callOf("POST", u"/api/v1/workflows"_s,
                               {{u"name"_s, u"w%1"_s.arg(at)}, {u"is_default"_s, true}}));
    QCOMPARE(countOf(calls, 201, 409), 1);
    QCOMPARE(m_fixture->count("workflow_definitions WHERE is_default"), 1);
}

void TestEditRaces::onlyOneConcurrentCreateWinsPerName()
{
    const QString workflow = m_fixture->value("SELECT id FROM workflow_definitions");
    for (const QString &path :
         {u"/api/v1/workflows"_s, u"/api/v1/projects"_s, u"/api/v1/policies"_s}) {
        QJsonObject body{{u"name"_s, u"same"_s}};
        if (path.endsWith(u"policies"_s))
            body.insert(u"workflow_id"_s, workflow);
        const std::vector<test::Call> calls(racers, callOf("POST", path, body));
        QCOMPARE(countOf(calls, 201, 409), 1);
    }
}

void TestEditRaces::onlyOneEnvironmentWinsContestedTarget()
{
    const QString project = EditedCollection(*m_fixture, u"/api/v1/projects"_s)
                                .create({{u"name"_s, u"shop"_s}})
                                .value("id"_L1)
                                .toString();
    EditedCollection environments(*m_fixture, u"/api/v1/environments"_s);
    const QJsonObject claim{{u"provider_type"_s, u"file"_s}, {u"secret_ref_prefix"_s, u"app/"_s}};
    std::vector<test::Call> calls;
    for (int at = 0; at < racers; ++at) {
        const QJsonObject made =
            environments.create({{u"project_id"_s, project}, {u"name"_s, u"e%1"_s.arg(at)}});
        calls.push_back(callOf("PUT", environments.pathOf(made) + u"/targets"_s,
                               {{u"targets"_s, QJsonArray{claim}}}));
    }
    QCOMPARE(countOf(calls, 204, 409), 1);
    QCOMPARE(m_fixture->count("environment_targets"), 1);
}

/// A workflow cannot be deleted while a new policy starts to use it.
void TestEditRaces::workflowDeleteAndPolicyCreateCannotBothSucceed()
{
    EditedCollection workflows(*m_fixture, u"/api/v1/workflows"_s);
    for (int round = 0; round < rounds; ++round) {
        const QString name = u"w%1"_s.arg(round);
        const QJsonObject made = workflows.create({{u"name"_s, name}});
        const std::vector<test::Call> calls{
            callOf("DELETE", workflows.pathOf(made), {}),
            callOf("POST", u"/api/v1/policies"_s,
                   {{u"name"_s, name}, {u"workflow_id"_s, made.value("id"_L1)}})};
        const std::vector<Reply> replies = m_fixture->http->sendAll(calls);
        const bool isDeleted = replies[0].status == 204;
        QCOMPARE(replies[0].status, isDeleted ? 204 : 409);
        QCOMPARE(replies[1].status, isDeleted ? 422 : 201);
    }
}

QTEST_GUILESS_MAIN(TestEditRaces)
#include "tst_edit_races.moc"
