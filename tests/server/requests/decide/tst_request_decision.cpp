// Votes on a request, and its cancellation.
#include "server/agents/job_repository.h"
#include "tests/support/services/published_rule.h"
#include "tests/support/services/request_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRandomGenerator>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using core::ErrorCode;
using test::quoted;
using test::RequestFixture;

class TestRequestDecision : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oneVoteApprovesAndQueuesTheJob();
    void quorumNeedsDistinctPeople();
    void reenablingVoterCompletesQuorum();
    void requestStaysPendingWhileRequesterIsDisabled();
    void voteDoesNotCountAfterVoterLosesPermission_data();
    void voteDoesNotCountAfterVoterLosesPermission();
    void rejectionErasesStoredValues();
    void cancellationErasesStoredValues();
    void deniedDecisionsAreAuditedIfCallerCanSeeRequest_data();
    void deniedDecisionsAreAuditedIfCallerCanSeeRequest();
    void voteFailsIfGrantWasRevokedAfterAuthentication();
    void expiredRequestCannotBeApprovedOrRejected();
    void workflowEditsDoNotAffectPendingRequests();
    void sqlAndCppAgreeOnEligibleVoters();
};

void TestRequestDecision::oneVoteApprovesAndQueuesTheJob()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s});
    fixture.addTarget(u"prod"_s);
    fixture.sql(test::awaitingStore("eu", "file"));
    auto submission = RequestFixture::aPatch({{u"A"_s, "1"}, {u"B"_s, "2"}});
    submission.projectId = shop;
    submission.environment = u"prod"_s;
    submission.clusterName = u"eu"_s;
    const QUuid id = fixture.submitted(dora, submission);
    QVERIFY(fixture.query.get(fixture.as(abe), id)->mayDecide);

    const auto decided = fixture.decision.approve(fixture.as(abe), id, u"fine"_s);
    QVERIFY2(decided, qPrintable(decided ? QString() : decided.error().message));
    QCOMPARE(decided->status, domain::RequestStatus::Approved);
    QCOMPARE(decided->approveCount, 1);
    QVERIFY(decided->decidedAt);
    QVERIFY(!decided->mayDecide);
    QCOMPARE(decided->approvals->size(), 1U);
    QCOMPARE(decided->approvals->at(0).comment, u"fine"_s);

    storage::Transaction tx(fixture.db.database.connection());
    const auto job = storage::jobs::find(tx, decided->jobId.value()).value();
    QCOMPARE(job.type, api::JobType::Patch);
    QCOMPARE(job.status, api::JobStatus::Queued);
    QCOMPARE(job.scopeProvider, u"file"_s);
    QCOMPARE(job.scopeCluster, u"eu"_s);
    QCOMPARE(job.correlationId, id);
    QCOMPARE(job.payload.value(u"request_id"_s).toString(), id.toString(QUuid::WithoutBraces));
    QCOMPARE(job.payload.value(u"target_provider_type"_s).toString(), u"file"_s);
    QCOMPARE(job.payload.value(u"target_provider_config"_s), QJsonValue(QJsonObject{}));
    QCOMPARE(job.payload.value(u"target_keys"_s).toArray(), (QJsonArray{u"A"_s, u"B"_s}));
    QCOMPARE(job.payload.value(u"target_scope"_s).toObject().value(u"environment"_s).toString(),
             u"prod"_s);
    QCOMPARE(job.payload.value(u"wraps"_s).toArray().size(), 2);
    QVERIFY(job.payload.value(u"wraps"_s).toArray().at(0).toObject().contains(u"wrap_id"_s));
    tx.commit();

    QCOMPARE(fixture.count("secret_wraps w JOIN access_requests r ON r.id = w.request_id WHERE "
                           "w.expires_at = r.expires_at "
                           "AND r.expires_at = r.decided_at + interval '1 hour'"),
             2);
    QCOMPARE(
        fixture.count("audit_events WHERE action = 'request.approve' AND status = 'success' AND "
                      "metadata->>'became_approved' = 'true' AND correlation_id = " +
                      quoted(id)),
        1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'job.enqueue' AND correlation_id = " +
                           quoted(id)),
             1);
}

void TestRequestDecision::quorumNeedsDistinctPeople()
{
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid ben = fixture.addUser(u"Ben"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    QCOMPARE(fixture.decision.approve(fixture.as(abe), id, {})->status,
             domain::RequestStatus::Pending);
    QCOMPARE(fixture.decision.approve(fixture.as(abe), id, {}).error().code,
             ErrorCode::AlreadyVoted);
    QCOMPARE(fixture.statusOf(id), u"pending"_s);
    QVERIFY(!fixture.query.get(fixture.as(abe), id)->mayDecide);
    QVERIFY(fixture.query.get(fixture.as(ben), id)->mayDecide);
    QCOMPARE(fixture.decision.approve(fixture.as(ben), id, {})->status,
             domain::RequestStatus::Approved);
    QCOMPARE(fixture.count("sync_jobs"), 1);
}

/// A voter cannot vote again, so no later vote would complete the request.
void TestRequestDecision::reenablingVoterCompletesQuorum()
{
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid ben = fixture.addUser(u"Ben"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    QVERIFY(fixture.decision.approve(fixture.as(abe), id, {}));
    fixture.sql("UPDATE users SET enabled = false WHERE id = " + quoted(abe));
    QVERIFY(fixture.decision.approve(fixture.as(ben), id, {}));
    const domain::CallContext system = RequestFixture::asSystem();
    QCOMPARE(fixture.decision.approveComplete(system, 10), 0);
    QCOMPARE(fixture.statusOf(id), u"pending"_s);
    fixture.sql("UPDATE users SET enabled = true WHERE id = " + quoted(abe));
    QCOMPARE(fixture.decision.approveComplete(system, 10), 1);
    QCOMPARE(fixture.statusOf(id), u"approved"_s);
    QCOMPARE(fixture.count("sync_jobs"), 1);
    QCOMPARE(
        fixture.count("audit_events WHERE action = 'request.transition' AND correlation_id = " +
                      quoted(id)),
        1);
    QCOMPARE(fixture.decision.approveComplete(system, 10), 0);
}

/// A voter may not know that the requester has been disabled.
void TestRequestDecision::requestStaysPendingWhileRequesterIsDisabled()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    fixture.sql("UPDATE users SET enabled = false WHERE id = " + quoted(dora));
    QCOMPARE(fixture.decision.approve(fixture.as(abe), id, {})->status,
             domain::RequestStatus::Pending);
    const domain::CallContext system = RequestFixture::asSystem();
    QCOMPARE(fixture.decision.approveComplete(system, 10), 0);
    QCOMPARE(fixture.count("sync_jobs"), 0);
    fixture.sql("UPDATE users SET enabled = true WHERE id = " + quoted(dora));
    QCOMPARE(fixture.decision.approveComplete(system, 10), 1);
}

void TestRequestDecision::voteDoesNotCountAfterVoterLosesPermission_data()
{
    QTest::addColumn<QByteArray>("loss");
    QTest::newRow("disabled") << QByteArray(
        "UPDATE users SET enabled = false WHERE display_name = 'Abe'");
    QTest::newRow("grant gone") << QByteArray("DELETE FROM user_roles WHERE user_id IN (SELECT id "
                                              "FROM users WHERE display_name = 'Abe')");
    QTest::newRow("grant narrowed")
        << QByteArray("UPDATE user_roles SET scope = '{\"secret_ref_prefix\": \"other/\"}' "
                      "WHERE user_id IN (SELECT id FROM users WHERE display_name = 'Abe')");
    QTest::newRow("made a service")
        << QByteArray("UPDATE users SET kind = 'service' WHERE display_name = 'Abe'");
}

void TestRequestDecision::voteDoesNotCountAfterVoterLosesPermission()
{
    QFETCH(QByteArray, loss);
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid ben = fixture.addUser(u"Ben"_s, {u"approver"_s});
    const QUuid cleo = fixture.addUser(u"Cleo"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    QVERIFY(fixture.decision.approve(fixture.as(abe), id, {}));
    fixture.sql(loss);
    QCOMPARE(fixture.decision.approve(fixture.as(ben), id, {})->status,
             domain::RequestStatus::Pending);
    QCOMPARE(fixture.decision.approve(fixture.as(cleo), id, {})->status,
             domain::RequestStatus::Approved);
}

void TestRequestDecision::rejectionErasesStoredValues()
{
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 3");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    const auto rejected = fixture.decision.reject(fixture.as(abe), id, u"no"_s);
    QVERIFY(rejected);
    QCOMPARE(rejected->status, domain::RequestStatus::Rejected);
    QCOMPARE(rejected->rejectReason, u"no"_s);
    QVERIFY(rejected->finishedAt);
    QCOMPARE(rejected->approvals->at(0).decision, domain::Decision::Reject);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL OR nonce IS NOT NULL OR "
                           "data_key_ciphertext IS NOT NULL"),
             0);
    QCOMPARE(fixture.count("secret_wraps WHERE shredded_at IS NOT NULL"), 1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.reject' AND status = 'success'"),
             1);
    QCOMPARE(fixture.decision.approve(fixture.as(abe), id, {}).error().code, ErrorCode::NotPending);
}

void TestRequestDecision::cancellationErasesStoredValues()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    QCOMPARE(fixture.decision.cancel(fixture.as(dora), id)->status,
             domain::RequestStatus::Cancelled);
    QCOMPARE(fixture.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
    QCOMPARE(fixture.decision.cancel(fixture.as(dora), id).error().code, ErrorCode::NotPending);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.cancel' AND status = 'success'"),
             1);
    QCOMPARE(fixture.count("audit_events WHERE action = 'request.cancel' AND status = 'denied'"),
             1);
}

void TestRequestDecision::deniedDecisionsAreAuditedIfCallerCanSeeRequest_data()
{
    QTest::addColumn<QString>("who");
    QTest::addColumn<QString>("act");
    QTest::addColumn<ErrorCode>("code");
    QTest::addColumn<bool>("audited");
    QTest::newRow("requester approves")
        << u"Dora"_s << u"approve"_s << ErrorCode::SelfApproval << true;
    QTest::newRow("requester rejects")
        << u"Dora"_s << u"reject"_s << ErrorCode::SelfApproval << true;
    QTest::newRow("service votes") << u"Bot"_s << u"approve"_s << ErrorCode::NotEligible << true;
    QTest::newRow("auditor votes") << u"Audrey"_s << u"approve"_s << ErrorCode::NotEligible << true;
    QTest::newRow("approver cancels") << u"Abe"_s << u"cancel"_s << ErrorCode::Forbidden << true;
    QTest::newRow("stranger votes") << u"Sam"_s << u"approve"_s << ErrorCode::NotFound << false;
    QTest::newRow("stranger cancels") << u"Sam"_s << u"cancel"_s << ErrorCode::NotFound << false;
    QTest::newRow("approver of another place")
        << u"Olga"_s << u"approve"_s << ErrorCode::NotFound << false;
    QTest::newRow("approver without the role")
        << u"Norma"_s << u"approve"_s << ErrorCode::NotEligible << true;
}

void TestRequestDecision::deniedDecisionsAreAuditedIfCallerCanSeeRequest()
{
    QFETCH(QString, who);
    QFETCH(QString, act);
    QFETCH(ErrorCode, code);
    QFETCH(bool, audited);
    RequestFixture fixture;
    fixture.addRole(u"voter"_s, {u"secret.approve"_s});
    fixture.setWorkflow("approver_role_id = (SELECT id FROM roles WHERE name = 'approver')");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s, u"approver"_s});
    std::map<QString, QUuid> people{{u"Dora"_s, dora},
                                    {u"Bot"_s, fixture.addService(u"Bot"_s, {u"approver"_s})},
                                    {u"Audrey"_s, fixture.addUser(u"Audrey"_s, {u"auditor"_s})},
                                    {u"Abe"_s, fixture.addUser(u"Abe"_s, {u"approver"_s})},
                                    {u"Sam"_s, fixture.addUser(u"Sam"_s, {u"developer"_s})},
                                    {u"Olga"_s, fixture.addUser(u"Olga"_s)},
                                    {u"Norma"_s, fixture.addUser(u"Norma"_s, {u"voter"_s})}};
    fixture.grant(people[u"Olga"_s], u"approver"_s, R"({"secret_ref_prefix": "other/"})");
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    const auto call = fixture.as(people[who]);
    const auto result = act == u"approve"  ? fixture.decision.approve(call, id, {})
                        : act == u"reject" ? fixture.decision.reject(call, id, u"no"_s)
                                           : fixture.decision.cancel(call, id);
    QVERIFY(!result);
    QCOMPARE(result.error().code, code);
    QCOMPARE(fixture.statusOf(id), u"pending"_s);
    QCOMPARE(fixture.count("approvals"), 0);
    QCOMPARE(fixture.count("audit_events WHERE status = 'denied' AND action = 'request." +
                           act.toUtf8() + "' AND resource = 'request:' || " + quoted(id) +
                           " AND correlation_id = " + quoted(id)),
             audited ? 1 : 0);
}

void TestRequestDecision::voteFailsIfGrantWasRevokedAfterAuthentication()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    const auto before = fixture.as(abe);
    fixture.revokeGrants(abe);
    QCOMPARE(fixture.decision.approve(before, id, {}).error().code, ErrorCode::NotEligible);
    QCOMPARE(fixture.decision.reject(before, id, u"no"_s).error().code, ErrorCode::NotEligible);
    QCOMPARE(fixture.statusOf(id), u"pending"_s);
}

void TestRequestDecision::expiredRequestCannotBeApprovedOrRejected()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    fixture.sql("UPDATE access_requests SET expires_at = now() - interval '1 second'");
    QVERIFY(!fixture.query.get(fixture.as(abe), id)->mayDecide);
    QCOMPARE(fixture.decision.approve(fixture.as(abe), id, {}).error().code, ErrorCode::NotPending);
    QCOMPARE(fixture.decision.reject(fixture.as(abe), id, u"no"_s).error().code,
             ErrorCode::NotPending);
    QCOMPARE(fixture.count("approvals"), 0);
}

void TestRequestDecision::workflowEditsDoNotAffectPendingRequests()
{
    RequestFixture fixture;
    fixture.setWorkflow("min_approvers = 2, wrap_ttl_approved_seconds = 60");
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"developer"_s, u"approver"_s});
    const QUuid abe = fixture.addUser(u"Abe"_s, {u"approver"_s});
    const QUuid ben = fixture.addUser(u"Ben"_s, {u"approver"_s});
    const QUuid id = fixture.submitted(dora, RequestFixture::aPatch());
    fixture.setWorkflow(
        "min_approvers = 1, allow_self_approval = true, wrap_ttl_approved_seconds = 9999");
    QCOMPARE(fixture.decision.approve(fixture.as(dora), id, {}).error().code,
             ErrorCode::SelfApproval);
    QCOMPARE(fixture.decision.approve(fixture.as(abe), id, {})->status,
             domain::RequestStatus::Pending);
    const auto decided = fixture.decision.approve(fixture.as(ben), id, {});
    QCOMPARE(decided->status, domain::RequestStatus::Approved);
    QCOMPARE(decided->expiresAt.micros - decided->decidedAt->micros, 60'000'000);
    // New requests use the changed workflow.
    const QUuid later = fixture.submitted(dora, RequestFixture::aPatch());
    QCOMPARE(fixture.decision.approve(fixture.as(dora), later, {})->status,
             domain::RequestStatus::Approved);
}

void TestRequestDecision::sqlAndCppAgreeOnEligibleVoters()
{
    const quint32 seed = QRandomGenerator::global()->generate();
    qInfo("seed %u", seed);
    QRandomGenerator random(seed);
    RequestFixture fixture;
    fixture.addRole(u"voter"_s, {u"secret.approve"_s});
    fixture.addRole(u"title"_s, {});
    const QUuid dora = fixture.addUser(u"Dora"_s, {u"admin"_s});
    const QList<QByteArray> scopes{"{}",
                                   R"({"secret_ref_prefix": "app/"})",
                                   R"({"secret_ref_prefix": "other/"})",
                                   R"({"provider_type": "file"})",
                                   R"({"cluster_name": "eu"})",
                                   R"({"kv_mount": "m"})",
                                   R"({"secret_ref_prefix": 5})"};
    const QStringList roles{u"approver"_s, u"voter"_s, u"title"_s, u"developer"_s};
    std::vector<QUuid> people{dora};
    for (int person = 0; person < 40; ++person) {
        const QUuid user = random.bounded(8) == 0 ? fixture.addService(u"P%1"_s.arg(person))
                                                  : fixture.addUser(u"P%1"_s.arg(person));
        for (int grant = random.bounded(3); grant > 0; --grant)
            fixture.grant(user, roles[random.bounded(static_cast<int>(roles.size()))],
                          scopes[random.bounded(static_cast<int>(scopes.size()))]);
        if (random.bounded(8) == 0)
            fixture.sql("UPDATE users SET enabled = false WHERE id = " + quoted(user));
        people.push_back(user);
    }
    fixture.sql(test::awaitingStore("eu", "file"));
    int eligible = 0;
    for (const char *workflow : {"approver_role_id = NULL, allow_self_approval = true",
                                 "approver_role_id = (SELECT id FROM roles WHERE name = 'title'), "
                                 "allow_self_approval = false"}) {
        fixture.setWorkflow(workflow);
        auto submission = RequestFixture::aPatch();
        if (random.bounded(2) == 0)
            submission.clusterName = u"eu"_s;
        const auto request = fixture.stored(fixture.submitted(dora, submission)).value();
        for (const QUuid &person : people) {
            const auto call = fixture.as(person);
            const bool enabled =
                fixture.value("SELECT enabled FROM users WHERE id = " + quoted(person)) == u"t";
            const test::Voter voter{.id = person,
                                    .kind = call.actor.kind == domain::IdentityKind::Service
                                                ? api::UserKind::Service
                                                : api::UserKind::Person,
                                    .enabled = enabled,
                                    .grants = call.actor.grants};
            storage::Transaction tx(fixture.db.database.connection());
            const bool inDatabase = storage::requests::isEligible(tx, request.id, person);
            QCOMPARE(inDatabase, test::isEligible(voter, request));
            eligible += inDatabase;
        }
    }
    QVERIFY(eligible > 0);
}

QTEST_GUILESS_MAIN(TestRequestDecision)
#include "tst_request_decision.moc"
