// Errors that patches and reads have in common. Examples are a false identity, an ambiguous
// location, a missing workflow, a late vote, and values that are gone.
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

namespace {

const QString unknownId = u"00000000-0000-4000-8000-00000000000a"_s;
const QString requests = u"/api/v1/requests"_s;

/// Returns status and error code, such as `409 claim_lost`.
QString statusAndCode(const Reply &reply)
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
QStringList submitted(BrokerFixture &fixture, const QJsonObject &more)
{
    return {statusAndCode(fixture.post(requests, u"developer"_s, bodyOf(more, u"key_values"_s))),
            statusAndCode(fixture.post(requests + u"/read"_s, u"developer"_s, bodyOf(more, {})))};
}

/// Submits the patch as the first of a set.
QString submittedInSet(BrokerFixture &fixture, const QJsonObject &more)
{
    const QByteArray second = bodyOf({{u"target_secret_ref"_s, u"app/second"_s}}, u"key_values"_s);
    return statusAndCode(fixture.post(u"/api/v1/request-sets"_s, u"developer"_s,
                                      R"({"type":"patch","requests":[)" +
                                          bodyOf(more, u"key_values"_s) + ',' + second + "]}"));
}

QString checked(BrokerFixture &fixture, const QJsonObject &more)
{
    return statusAndCode(
        fixture.post(requests + u"/check"_s, u"developer"_s, bodyOf(more, u"key_values"_s)));
}

QString simulated(BrokerFixture &fixture, const QJsonObject &more)
{
    return statusAndCode(
        fixture.post(u"/api/v1/policies/simulate"_s, u"admin"_s, bodyOf(more, {})));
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
    void actingAsAnotherUserReturns403();
    void dryRunValidatesWithoutStoring();
    void invalidAmbiguousOrMismatchedTargetsReturn422();
    void submissionFailsIfWorkflowOrApproverRoleIsMissing();
    void creatingLinkRequiresPublicUrl();
    void duplicateOrLateVotesReturn409();
    void voteWithStaleApprovalCountReturns412();
    void cancelAndRejectReturn409AfterAgentFetchesValue();
    void disablingRequesterPermanentlyRejectsApprovedRequest();
    void revealingExpiredValueReturns410();
};

void TestRequestRefusals::actingAsAnotherUserReturns403()
{
    BrokerFixture fixture;
    const QString refused = u"403 identity_mismatch"_s;
    QCOMPARE(submitted(fixture, {{u"requester_id"_s, unknownId}}), twice(refused));
    QCOMPARE(checked(fixture, {{u"requester_id"_s, unknownId}}), refused);
    const QString request = requests + u'/' + fixture.submitPatch();
    const QByteArray other = unknownId.toLatin1();
    const QByteArray rejection = R"({"reason":"no","approver_id":")" + other + "\"}";
    QCOMPARE(statusAndCode(fixture.post(request + u"/reject"_s, u"approver"_s, rejection)),
             refused);
    const QByteArray cancellation = R"({"actor_id":")" + other + "\"}";
    QCOMPARE(statusAndCode(fixture.post(request + u"/cancel"_s, u"developer"_s, cancellation)),
             refused);
    const QString wrap = request + u"/wraps/"_s + fixture.value("SELECT id FROM secret_wraps");
    QCOMPARE(statusAndCode(fixture.get(wrap + u"?user_id="_s + unknownId, u"developer"_s)),
             refused);
    QCOMPARE(fixture.count("access_requests WHERE status = 'pending'"), 1);
}

void TestRequestRefusals::dryRunValidatesWithoutStoring()
{
    BrokerFixture fixture;
    fixture.sql("UPDATE workflow_definitions SET min_approvers = 0");
    QCOMPARE(checked(fixture, {}), u"204 "_s);
    QCOMPARE(checked(fixture, {{u"due_at"_s, u"2020-01-01T00:00:00Z"_s}}), u"422 invalid_value"_s);
    QCOMPARE(checked(fixture, {{u"corrects_id"_s, unknownId}}), u"422 invalid_value"_s);
    QCOMPARE(checked(fixture, {{u"deletes_secret"_s, true}, {u"key_values"_s, QJsonObject()}}),
             u"409 wrong_state"_s);
    fixture.grant(fixture.addUser(u"pia"_s), u"developer"_s, R"({"secret_ref_prefix":"shop/"})");
    QCOMPARE(
        statusAndCode(fixture.post(requests + u"/check"_s, u"pia"_s, bodyOf({}, u"key_values"_s))),
        u"403 missing_permission"_s);
    for (const char *table : {"access_requests", "secrets", "secret_wraps", "sync_jobs"})
        QCOMPARE(fixture.count(table), 0);
}

void TestRequestRefusals::invalidAmbiguousOrMismatchedTargetsReturn422()
{
    BrokerFixture fixture;
    const QJsonObject outside{{u"target_secret_ref"_s, u"../app"_s}};
    QCOMPARE(submitted(fixture, outside), twice(u"422 invalid_target"_s));
    QCOMPARE(checked(fixture, outside), u"422 invalid_target"_s);
    QCOMPARE(
        statusAndCode(fixture.post(requests + u"/read"_s, u"developer"_s,
                                   bodyOf({{u"target_keys"_s, QJsonArray{u"K"_s, u"K"_s}}}, {}))),
        u"422 invalid_value"_s);

    fixture.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref) "
                "VALUES ('eu', 'file', 'app/db'), ('us', 'file', 'app/db')" +
                test::linkStores);
    QCOMPARE(submitted(fixture, {}), twice(u"422 cluster_ambiguous"_s));
    QCOMPARE(checked(fixture, {}), u"422 cluster_ambiguous"_s);
    QCOMPARE(submittedInSet(fixture, {}), u"422 cluster_ambiguous"_s);
    QCOMPARE(simulated(fixture, {}), u"422 cluster_ambiguous"_s);

    fixture.sql(
        "INSERT INTO projects (id, name) VALUES ('00000000-0000-4000-8000-00000000000b', "
        "'shop');"
        "INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects;"
        "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
        "SELECT id, 'file', 'shop/' FROM environments");
    const QJsonObject elsewhere{{u"target_secret_ref"_s, u"shop/db"_s},
                                {u"cluster_name"_s, u"eu"_s},
                                {u"project_id"_s, unknownId},
                                {u"environment"_s, u"dev"_s}};
    QCOMPARE(submitted(fixture, elsewhere), twice(u"422 environment_mismatch"_s));
    QCOMPARE(submittedInSet(fixture, elsewhere), u"422 environment_mismatch"_s);
    QCOMPARE(checked(fixture, elsewhere), u"422 environment_mismatch"_s);
    QCOMPARE(fixture.count("access_requests"), 0);
}

void TestRequestRefusals::submissionFailsIfWorkflowOrApproverRoleIsMissing()
{
    BrokerFixture fixture;
    // Has the same effect as a role that is deleted while the server evaluates the request.
    fixture.sql("ALTER TABLE workflow_definitions DROP CONSTRAINT "
                "workflow_definitions_approver_role_id_fkey;"
                "UPDATE workflow_definitions SET approver_role_id = gen_random_uuid()");
    QCOMPARE(submitted(fixture, {}), twice(u"409 conflict"_s));
    fixture.sql("UPDATE workflow_definitions SET approver_role_id = NULL, enabled = false");
    QCOMPARE(submitted(fixture, {}), twice(u"422 no_workflow"_s));
    QCOMPARE(checked(fixture, {}), u"422 no_workflow"_s);
    QCOMPARE(submittedInSet(fixture, {}), u"422 no_workflow"_s);
    QCOMPARE(fixture.count("access_requests"), 0);
}

void TestRequestRefusals::creatingLinkRequiresPublicUrl()
{
    BrokerFixture fixture;
    const Reply refused = fixture.post(requests + u'/' + fixture.submitPatch() + u"/links"_s,
                                       u"developer"_s, R"({"key_name":"K"})");
    QCOMPARE(statusAndCode(refused), u"422 invalid_value"_s);
    QVERIFY2(refused.body.contains("SB_PUBLIC_URL"), refused.body.constData());
}

void TestRequestRefusals::duplicateOrLateVotesReturn409()
{
    BrokerFixture fixture;
    fixture.sql("UPDATE workflow_definitions SET min_approvers = 2");
    const QString request = requests + u'/' + fixture.submitPatch();
    QCOMPARE(fixture.post(request + u"/approve"_s, u"approver"_s).status, 200);
    QCOMPARE(statusAndCode(fixture.post(request + u"/approve"_s, u"approver"_s)),
             u"409 already_voted"_s);
    QCOMPARE(fixture.count("approvals"), 1);
    QCOMPARE(fixture.post(request + u"/cancel"_s, u"developer"_s).status, 200);
    QCOMPARE(
        statusAndCode(fixture.post(request + u"/reject"_s, u"approver"_s, R"({"reason":"no"})")),
        u"409 not_pending"_s);
    QCOMPARE(statusAndCode(fixture.post(request + u"/cancel"_s, u"developer"_s)),
             u"409 not_pending"_s);
}

void TestRequestRefusals::voteWithStaleApprovalCountReturns412()
{
    BrokerFixture fixture;
    fixture.addUser(u"zoe"_s, {u"approver"_s});
    fixture.sql("UPDATE workflow_definitions SET min_approvers = 2");
    const QString approve = requests + u'/' + fixture.submitPatch() + u"/approve"_s;
    const QByteArray sawNone = R"({"approve_count":0})";
    QCOMPARE(fixture.post(approve, u"zoe"_s, sawNone).status, 200);
    // This vote would complete the approval, which the voter cannot know.
    const Reply refused = fixture.post(approve, u"approver"_s, sawNone);
    QCOMPARE(statusAndCode(refused), u"412 precondition_failed"_s);
    QCOMPARE(refused.object()[u"errors"][0][u"pointer"].toString(), u"/approve_count"_s);
    QCOMPARE(fixture.count("approvals"), 1);
    QCOMPARE(fixture.post(approve, u"approver"_s, R"({"approve_count":1})").status, 200);
    QCOMPARE(fixture.count("access_requests WHERE status = 'approved'"), 1);
}

void TestRequestRefusals::cancelAndRejectReturn409AfterAgentFetchesValue()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QString id = fixture.submitPatch();
    const QString request = requests + u'/' + id;
    fixture.approve(id);
    const auto can = [&](const QString &user, QLatin1StringView what) {
        return fixture.get(request, user).object().value(what).toBool();
    };
    QVERIFY(can(u"developer"_s, "may_cancel"_L1) && can(u"approver"_s, "may_reject"_L1));
    QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
    const QString wrap = u"/wraps/"_s + fixture.value("SELECT id FROM secret_wraps");
    QCOMPARE(fixture.asAgent(agent, "GET", wrap).status, 200);
    QVERIFY(!can(u"developer"_s, "may_cancel"_L1) && !can(u"approver"_s, "may_reject"_L1));
    const Reply late = fixture.post(request + u"/cancel"_s, u"developer"_s);
    QCOMPARE(statusAndCode(late), u"409 not_pending"_s);
    QVERIFY2(late.body.contains("may have written"), late.body.constData());
    QCOMPARE(
        statusAndCode(fixture.post(request + u"/reject"_s, u"approver"_s, R"({"reason":"no"})")),
        u"409 not_pending"_s);
}

void TestRequestRefusals::disablingRequesterPermanentlyRejectsApprovedRequest()
{
    BrokerFixture fixture;
    const QString id = fixture.submitPatch();
    fixture.approve(id);
    const QString developer =
        u"/api/v1/users/"_s + fixture.idOf(u"developer"_s).toString(QUuid::WithoutBraces);
    QCOMPARE(
        fixture.call("PUT", developer + u"/enabled"_s, u"admin"_s, R"({"enabled":false})").status,
        204);
    QCOMPARE(fixture.value("SELECT status FROM access_requests"), u"rejected"_s);
    QCOMPARE(fixture.count("audit_events WHERE action = 'user.disable' AND "
                           "metadata->>'requests_stopped' = '1'"),
             1);
    QCOMPARE(
        fixture.call("PUT", developer + u"/enabled"_s, u"admin"_s, R"({"enabled":true})").status,
        204);
    QCOMPARE(fixture.value("SELECT status FROM access_requests"), u"rejected"_s);
}

void TestRequestRefusals::revealingExpiredValueReturns410()
{
    BrokerFixture fixture;
    const auto agent = fixture.mintAgent();
    const QString request = fixture.submitRead(R"(["K"])");
    fixture.approve(request);
    const Reply job = fixture.asAgent(agent, "POST", u"/jobs/claim"_s);
    const QByteArray value =
        R"({"key_name":"K","value":"c2VjcmV0","request_id":")" + request.toLatin1() + "\"}";
    QCOMPARE(fixture.asAgent(agent, "POST", u"/wraps"_s, value).status, 201);
    const QString done = u"/jobs/%1/complete"_s.arg(job.object().value("id"_L1).toString());
    QCOMPARE(fixture.asAgent(agent, "POST", done, R"({"status":"succeeded"})").status, 204);
    fixture.sql("UPDATE secret_wraps SET expires_at = now() - interval '1 second'");
    const QString wrap =
        u"%1/%2/wraps/%3"_s.arg(requests, request, fixture.value("SELECT id FROM secret_wraps"));
    QCOMPARE(statusAndCode(fixture.get(wrap, u"developer"_s)), u"410 wrap_expired"_s);
    QCOMPARE(statusAndCode(fixture.post(wrap + u"/consume"_s, u"developer"_s)),
             u"410 wrap_expired"_s);
}

QTEST_GUILESS_MAIN(TestRequestRefusals)
#include "tst_request_refusals.moc"
