// Errors that patches and reads have in common. Examples are a false identity, an ambiguous
// location, a missing workflow, a late vote, and values that are gone.
#include "tests/support/broker/broker_fixture.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerBench;
using test::Reply;

namespace {

const QString unknownId = u"00000000-0000-4000-8000-00000000000a"_s;
const QString requests = u"/api/v1/requests"_s;

/// Returns status and error code, such as `409 claim_lost`.
QString told(const Reply &reply)
{
    return QString::number(reply.status) + u' ' + reply.error();
}

/// Fields in `more` replace those of the same name.
QByteArray bodyOf(const QJsonObject &more, const QString &keys)
{
    QJsonObject body{{u"target_provider_type"_s, u"file"_s},
                     {u"target_secret_ref"_s, u"app/db"_s},
                     {u"justification"_s, u"because"_s}};
    if (keys == u"key_values")
        body.insert(keys, QJsonObject{{u"K"_s, u"v"_s}});
    for (auto member = more.begin(); member != more.end(); ++member)
        body.insert(member.key(), member.value());
    return QJsonDocument(body).toJson(QJsonDocument::Compact);
}

/// Submits a patch and a read as `developer` and returns both results.
QStringList submitted(BrokerBench &bench, const QJsonObject &more)
{
    return {told(bench.post(requests, u"developer"_s, bodyOf(more, u"key_values"_s))),
            told(bench.post(requests + u"/read"_s, u"developer"_s, bodyOf(more, {})))};
}

QString simulated(BrokerBench &bench, const QJsonObject &more)
{
    return told(bench.post(u"/api/v1/policies/simulate"_s, u"admin"_s, bodyOf(more, {})));
}

QStringList twice(const QString &text)
{
    return {text, text};
}

} // namespace

class TestRequestRefusals : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void inSomebodyElsesName();
    void unfitPlaces();
    void rulesThatLeadNowhere();
    void linksWithoutAnAddress();
    void votesThatComeTooLate();
    void votesOnWhatHasChanged();
    void stoppingThatComesTooLate();
    void disablingTheRequester();
    void valuesThatAreGone();
};

void TestRequestRefusals::inSomebodyElsesName()
{
    BrokerBench bench;
    const QString refused = u"403 identity_mismatch"_s;
    QCOMPARE(submitted(bench, {{u"requester_id"_s, unknownId}}), twice(refused));
    const QString request = requests + u'/' + bench.submitPatch();
    const QByteArray other = unknownId.toLatin1();
    const QByteArray rejection = R"({"reason":"no","approver_id":")" + other + "\"}";
    QCOMPARE(told(bench.post(request + u"/reject"_s, u"approver"_s, rejection)), refused);
    const QByteArray cancellation = R"({"actor_id":")" + other + "\"}";
    QCOMPARE(told(bench.post(request + u"/cancel"_s, u"developer"_s, cancellation)), refused);
    const QString wrap = request + u"/wraps/"_s + bench.value("SELECT id FROM secret_wraps");
    QCOMPARE(told(bench.get(wrap + u"?user_id="_s + unknownId, u"developer"_s)), refused);
    QCOMPARE(bench.count("access_requests WHERE status = 'pending'"), 1);
}

void TestRequestRefusals::unfitPlaces()
{
    BrokerBench bench;
    const QJsonObject outside{{u"target_secret_ref"_s, u"../app"_s}};
    QCOMPARE(submitted(bench, outside), twice(u"422 invalid_target"_s));
    QCOMPARE(told(bench.post(requests + u"/read"_s, u"developer"_s,
                             bodyOf({{u"target_keys"_s, QJsonArray{u"K"_s, u"K"_s}}}, {}))),
             u"422 invalid_value"_s);

    bench.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref) "
              "VALUES ('eu', 'file', 'app/db'), ('us', 'file', 'app/db')");
    QCOMPARE(submitted(bench, {}), twice(u"422 cluster_ambiguous"_s));
    QCOMPARE(simulated(bench, {}), u"422 cluster_ambiguous"_s);

    bench.sql("INSERT INTO projects (id, name) VALUES ('00000000-0000-4000-8000-00000000000b', "
              "'shop');"
              "INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects;"
              "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
              "SELECT id, 'file', 'shop/' FROM environments");
    const QJsonObject elsewhere{{u"target_secret_ref"_s, u"shop/db"_s},
                                {u"project_id"_s, unknownId},
                                {u"environment"_s, u"dev"_s}};
    QCOMPARE(submitted(bench, elsewhere), twice(u"422 environment_mismatch"_s));
    QCOMPARE(bench.count("access_requests"), 0);
}

void TestRequestRefusals::rulesThatLeadNowhere()
{
    BrokerBench bench;
    // Has the same effect as a role that is deleted while the server evaluates the request.
    bench.sql("ALTER TABLE workflow_definitions DROP CONSTRAINT "
              "workflow_definitions_approver_role_id_fkey;"
              "UPDATE workflow_definitions SET approver_role_id = gen_random_uuid()");
    QCOMPARE(submitted(bench, {}), twice(u"409 conflict"_s));
    bench.sql("UPDATE workflow_definitions SET approver_role_id = NULL, enabled = false");
    QCOMPARE(submitted(bench, {}), twice(u"422 no_workflow"_s));
    QCOMPARE(bench.count("access_requests"), 0);
}

void TestRequestRefusals::linksWithoutAnAddress()
{
    BrokerBench bench;
    const Reply refused = bench.post(requests + u'/' + bench.submitPatch() + u"/links"_s,
                                     u"developer"_s, R"({"key_name":"K"})");
    QCOMPARE(told(refused), u"422 invalid_value"_s);
    QVERIFY2(refused.body.contains("SB_PUBLIC_URL"), refused.body.constData());
}

void TestRequestRefusals::votesThatComeTooLate()
{
    BrokerBench bench;
    bench.sql("UPDATE workflow_definitions SET min_approvers = 2");
    const QString request = requests + u'/' + bench.submitPatch();
    QCOMPARE(bench.post(request + u"/approve"_s, u"approver"_s).status, 200);
    QCOMPARE(told(bench.post(request + u"/approve"_s, u"approver"_s)), u"409 already_voted"_s);
    QCOMPARE(bench.count("approvals"), 1);
    QCOMPARE(bench.post(request + u"/cancel"_s, u"developer"_s).status, 200);
    QCOMPARE(told(bench.post(request + u"/reject"_s, u"approver"_s, R"({"reason":"no"})")),
             u"409 not_pending"_s);
    QCOMPARE(told(bench.post(request + u"/cancel"_s, u"developer"_s)), u"409 not_pending"_s);
}

void TestRequestRefusals::votesOnWhatHasChanged()
{
    BrokerBench bench;
    bench.addUser(u"zoe"_s, {u"approver"_s});
    bench.sql("UPDATE workflow_definitions SET min_approvers = 2");
    const QString approve = requests + u'/' + bench.submitPatch() + u"/approve"_s;
    const QByteArray sawNone = R"({"approve_count":0})";
    QCOMPARE(bench.post(approve, u"zoe"_s, sawNone).status, 200);
    // This vote would complete the approval, which the voter cannot know.
    const Reply refused = bench.post(approve, u"approver"_s, sawNone);
    QCOMPARE(told(refused), u"412 precondition_failed"_s);
    QCOMPARE(refused.object()[u"errors"][0][u"pointer"].toString(), u"/approve_count"_s);
    QCOMPARE(bench.count("approvals"), 1);
    QCOMPARE(bench.post(approve, u"approver"_s, R"({"approve_count":1})").status, 200);
    QCOMPARE(bench.count("access_requests WHERE status = 'approved'"), 1);
}

void TestRequestRefusals::stoppingThatComesTooLate()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const QString id = bench.submitPatch();
    const QString request = requests + u'/' + id;
    bench.approve(id);
    const auto can = [&](const QString &user, QLatin1StringView what) {
        return bench.get(request, user).object().value(what).toBool();
    };
    QVERIFY(can(u"developer"_s, "may_cancel"_L1) && can(u"approver"_s, "may_reject"_L1));
    QCOMPARE(bench.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
    const QString wrap = u"/wraps/"_s + bench.value("SELECT id FROM secret_wraps");
    QCOMPARE(bench.asAgent(agent, "GET", wrap).status, 200);
    QVERIFY(!can(u"developer"_s, "may_cancel"_L1) && !can(u"approver"_s, "may_reject"_L1));
    const Reply late = bench.post(request + u"/cancel"_s, u"developer"_s);
    QCOMPARE(told(late), u"409 not_pending"_s);
    QVERIFY2(late.body.contains("may have written"), late.body.constData());
    QCOMPARE(told(bench.post(request + u"/reject"_s, u"approver"_s, R"({"reason":"no"})")),
             u"409 not_pending"_s);
}

void TestRequestRefusals::disablingTheRequester()
{
    BrokerBench bench;
    const QString id = bench.submitPatch();
    bench.approve(id);
    const QString developer =
        u"/api/v1/users/"_s + bench.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    QCOMPARE(
        bench.call("PUT", developer + u"/enabled"_s, u"admin"_s, R"({"enabled":false})").status,
        204);
    QCOMPARE(bench.value("SELECT status FROM access_requests"), u"rejected"_s);
    QCOMPARE(bench.count("audit_events WHERE action = 'user.disable' AND "
                         "metadata->>'requests_stopped' = '1'"),
             1);
    QCOMPARE(bench.call("PUT", developer + u"/enabled"_s, u"admin"_s, R"({"enabled":true})").status,
             204);
    QCOMPARE(bench.value("SELECT status FROM access_requests"), u"rejected"_s);
}

void TestRequestRefusals::valuesThatAreGone()
{
    BrokerBench bench;
    const auto agent = bench.mintAgent();
    const QString request = bench.submitRead(R"(["K"])");
    bench.approve(request);
    const Reply job = bench.asAgent(agent, "POST", u"/jobs/claim"_s);
    const QByteArray value =
        R"({"key_name":"K","value":"c2VjcmV0","request_id":")" + request.toLatin1() + "\"}";
    QCOMPARE(bench.asAgent(agent, "POST", u"/wraps"_s, value).status, 201);
    const QString done = u"/jobs/%1/complete"_s.arg(job.object().value("id"_L1).toString());
    QCOMPARE(bench.asAgent(agent, "POST", done, R"({"status":"succeeded"})").status, 204);
    bench.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    const QString wrap =
        u"%1/%2/wraps/%3"_s.arg(requests, request, bench.value("SELECT id FROM secret_wraps"));
    QCOMPARE(told(bench.get(wrap, u"developer"_s)), u"410 wrap_expired"_s);
    QCOMPARE(told(bench.post(wrap + u"/consume"_s, u"developer"_s)), u"410 wrap_expired"_s);
}

QTEST_GUILESS_MAIN(TestRequestRefusals)
#include "tst_request_refusals.moc"
