// Details that voters see on a request: the votes that count, the remaining approvers, warnings
// about later changes, and the actions open to the caller.
#include "server/requests/expiry.h"
#include "tests/support/services/job_fixture.h"

#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::RequestStatus;
using test::JobBench;
using test::quoted;

class TestRequestStanding : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oneNumberOfVotes();
    void whatCountedStaysWhenVotersLeave();
    void whatHasChangedSince();
    void requesterWhoMayNoLongerRequest();
    void newerChangesOfTheSameKey();
    void otherKeysAndPlacesDoNotMatter_data();
    void otherKeysAndPlacesDoNotMatter();
    void nobodyElseCanApprove();
    void theSameReadTwice();
    void aSecretThatNoAgentHasSeen();
    void whyAnApprovedRequestWaits();
    void whatTheAgentHasNoted();
    void untilWhenValuesCanBeRevealed();
    void whatTheCallerCanStillDo();
    void aDecisionDuringTheRead();

private:
    static QStringList warnings(JobBench &bench, const QUuid &request)
    {
        const QStringList told = bench.query.get(bench.as(bench.admin), request)->warnings;
        const auto explained = bench.explainer.explain(bench.as(bench.admin), request);
        for (const QString &code : told) {
            if (!explained->warnings.contains(code))
                return {u"explain lacks "_s + code};
        }
        return told;
    }
};

void TestRequestStanding::oneNumberOfVotes()
{
    JobBench bench;
    bench.setWorkflow("min_approvers = 2");
    const QUuid ben = bench.addUser(u"Ben"_s, {u"approver"_s});
    const QUuid cleo = bench.addUser(u"Cleo"_s, {u"approver"_s});
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    QVERIFY(bench.decision.approve(bench.as(bench.abe), request, {}));
    bench.revokeGrants(bench.abe);
    const auto voted = bench.decision.approve(bench.as(ben), request, {});
    QCOMPARE(voted->status, RequestStatus::Pending);
    QCOMPARE(voted->approveCount, 1);
    QCOMPARE(voted->approvals->size(), 2U);
    QVERIFY(!voted->approvals->at(0).counts);
    QVERIFY(voted->approvals->at(1).counts);
    QCOMPARE(bench.value("SELECT metadata->>'approves' FROM audit_events WHERE action = "
                         "'request.approve' ORDER BY seq DESC LIMIT 1"),
             u"1"_s);
    const auto listed = bench.query.list(bench.as(cleo), {}, {});
    QCOMPARE(listed->items.at(0).approveCount, 1);
    const auto explained = bench.explainer.explain(bench.as(cleo), request);
    QCOMPARE(explained->votes.approve, 1);
    // Ben has voted. Only Cleo and the administrator can still approve.
    QStringList names;
    for (const api::EligibleApprover &approver : explained->eligibleApprovers)
        names.append(approver.displayName);
    QCOMPARE(names, (QStringList{u"Ann"_s, u"Cleo"_s}));
    QVERIFY(!explained->warnings.contains(u"quorum_unreachable"_s));
    bench.revokeGrants(cleo);
    bench.revokeGrants(bench.admin);
    QVERIFY(bench.explainer.explain(bench.as(ben), request)
                ->warnings.contains(u"quorum_unreachable"_s));
}

void TestRequestStanding::whatCountedStaysWhenVotersLeave()
{
    JobBench bench;
    const QUuid request = bench.approvedPatch();
    bench.revokeGrants(bench.abe);
    const auto seen = bench.query.get(bench.as(bench.dora), request);
    QCOMPARE(seen->approveCount, 1);
    QVERIFY(seen->approvals->at(0).counts);
    QCOMPARE(bench.explainer.explain(bench.as(bench.dora), request)->votes.approve, 1);
}

void TestRequestStanding::whatHasChangedSince()
{
    JobBench bench;
    const QUuid shop = bench.addProject(u"shop"_s, {u"prod"_s});
    auto patch = JobBench::aPatch();
    patch.projectId = shop;
    patch.environment = u"prod"_s;
    const QUuid request = bench.submitted(bench.dora, patch);
    QCOMPARE(warnings(bench, request), QStringList{u"no_live_agent"_s});
    bench.sql("UPDATE users SET enabled = false WHERE id = " + quoted(bench.dora) +
              "; UPDATE projects SET status = 'archived'; DELETE FROM environments");
    QCOMPARE(warnings(bench, request), (QStringList{u"no_live_agent"_s, u"requester_disabled"_s,
                                                    u"project_archived"_s, u"environment_gone"_s}));
}

void TestRequestStanding::requesterWhoMayNoLongerRequest()
{
    JobBench bench;
    (void)bench.mint();
    bench.sql("UPDATE agents SET last_seen_at = now()");
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    QCOMPARE(warnings(bench, request), QStringList());
    bench.revokeGrants(bench.dora);
    QCOMPARE(warnings(bench, request), QStringList{u"requester_lost_permission"_s});
    bench.grant(bench.dora, u"developer"_s, R"({"secret_ref_prefix":"bank/"})");
    QCOMPARE(warnings(bench, request), QStringList{u"requester_lost_permission"_s});
    bench.grant(bench.dora, u"developer"_s, R"({"secret_ref_prefix":"app/"})");
    QCOMPARE(warnings(bench, request), QStringList());
}

void TestRequestStanding::newerChangesOfTheSameKey()
{
    JobBench bench;
    (void)bench.mint();
    const QUuid older = bench.submitted(bench.dora, JobBench::aPatch());
    bench.sql("UPDATE agents SET last_seen_at = now()");
    QCOMPARE(warnings(bench, older), QStringList{});
    const auto newer = bench.submission.submit(
        bench.as(bench.dora), JobBench::aPatch({{u"K"_s, "tuesday"}, {u"L"_s, "other"}}));
    QCOMPARE(newer->warnings, QStringList{u"other_request_waits"_s});
    QCOMPARE(warnings(bench, older), QStringList{u"other_request_waits"_s});
    QVERIFY(bench.decision.approve(bench.as(bench.abe), newer->id, {}));
    bench.complete(newer->id);
    QCOMPARE(warnings(bench, older), QStringList{u"newer_change"_s});
    // A request created after the change gets no warning about it.
    const QUuid latest = bench.submitted(bench.dora, JobBench::aPatch());
    QCOMPARE(warnings(bench, latest), QStringList{u"other_request_waits"_s});
}

void TestRequestStanding::otherKeysAndPlacesDoNotMatter_data()
{
    QTest::addColumn<QByteArray>("change");
    QTest::newRow("another key") << QByteArray("target_keys = '[\"L\"]'");
    QTest::newRow("another secret") << QByteArray("effective_ref = 'app/other'");
    QTest::newRow("another cluster") << QByteArray("cluster_name = 'eu'");
    QTest::newRow("another mount") << QByteArray("kv_mount = 'kv'");
    QTest::newRow("another provider") << QByteArray("target_provider_type = 'vault'");
    QTest::newRow("a read") << QByteArray("type = 'read'");
    QTest::newRow("over") << QByteArray("status = 'rejected'");
    QTest::newRow("overdue") << QByteArray("expires_at = now()");
}

void TestRequestStanding::otherKeysAndPlacesDoNotMatter()
{
    QFETCH(QByteArray, change);
    JobBench bench;
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    const QUuid other = bench.submitted(bench.dora, JobBench::aPatch());
    // The other request names neither, so it may mean the same.
    bench.sql("UPDATE access_requests SET cluster_name = 'us', kv_mount = 'payments' WHERE id = " +
              quoted(request));
    QVERIFY(warnings(bench, request).contains(u"other_request_waits"_s));
    bench.sql("UPDATE access_requests SET " + change + " WHERE id = " + quoted(other));
    QCOMPARE(warnings(bench, request), QStringList{u"no_live_agent"_s});
}

void TestRequestStanding::nobodyElseCanApprove()
{
    const QString code = u"quorum_unreachable"_s;
    JobBench bench;
    bench.setWorkflow("min_approvers = 2");
    const auto made = bench.submission.submit(bench.as(bench.abe), JobBench::aRead());
    QVERIFY2(!made, "an approver has no permission to request");
    bench.grant(bench.abe, u"developer"_s);
    const auto own = bench.submission.submit(bench.as(bench.abe), JobBench::aRead());
    QVERIFY2(own->warnings.contains(code), "only the administrator is left");
    const auto ofAnother = bench.submission.submit(bench.as(bench.dora), JobBench::aRead());
    QVERIFY(!ofAnother->warnings.contains(code));
}

void TestRequestStanding::theSameReadTwice()
{
    const QString code = u"asked_twice"_s;
    JobBench bench;
    const auto ask = [&](const QUuid &user, const QStringList &keys) {
        return bench.submission.submit(bench.as(user), JobBench::aRead(keys));
    };
    const auto first = ask(bench.dora, {u"A"_s, u"B"_s});
    QVERIFY(!first->warnings.contains(code));
    QVERIFY(!ask(bench.dora, {u"C"_s})->warnings.contains(code));
    QVERIFY2(!ask(bench.admin, {u"A"_s})->warnings.contains(code), "somebody else");
    bench.sql("DELETE FROM access_requests WHERE id <> " + quoted(first->id));
    QVERIFY(ask(bench.dora, {u"B"_s})->warnings.contains(code));
    QVERIFY2(ask(bench.dora, {})->warnings.contains(code), "all keys");
    // Values that wait for the requester are of use, revealed ones are not.
    bench.sql("DELETE FROM access_requests WHERE id <> " + quoted(first->id));
    (void)bench.postWrap(first->id, u"A"_s, "value");
    bench.complete(first->id);
    QVERIFY(ask(bench.dora, {u"A"_s})->warnings.contains(code));
    bench.sql("DELETE FROM access_requests WHERE id <> " + quoted(first->id) +
              "; UPDATE secret_wraps SET consumed_at = now()");
    QVERIFY(!ask(bench.dora, {u"A"_s})->warnings.contains(code));
}

void TestRequestStanding::aSecretThatNoAgentHasSeen()
{
    const QString code = u"unseen_secret"_s;
    JobBench bench;
    const auto ask = [&](const QString &ref, const std::optional<QString> &cluster = {}) {
        auto patch = JobBench::aPatch();
        patch.targetSecretRef = ref;
        patch.clusterName = cluster;
        return *bench.submission.submit(bench.as(bench.dora), patch);
    };
    QVERIFY2(!ask(u"shop/databse"_s).warnings.contains(code), "there was no discovery");
    bench.sql("INSERT INTO secrets (cluster_name, provider_type, secret_ref) VALUES "
              "('eu', 'file', 'shop/database'), ('us', 'vault', 'shop/databse')");
    const auto mistyped = ask(u"shop/databse"_s);
    QVERIFY(mistyped.warnings.contains(code));
    QVERIFY(warnings(bench, mistyped.id).contains(code));
    QVERIFY(!ask(u"shop/database"_s).warnings.contains(code));
    QVERIFY(ask(u"shop/databse"_s, u"eu"_s).warnings.contains(code));
    QVERIFY2(!ask(u"shop/databse"_s, u"us"_s).warnings.contains(code), "no discovery there");
    // A request that was executed proves that the secret exists.
    bench.complete(mistyped.id);
    QVERIFY(!ask(u"shop/databse"_s).warnings.contains(code));

    bench.sql(R"(INSERT INTO secrets (cluster_name, provider_type, secret_ref, provider_config)
                 VALUES ('us', 'vault', 'prod/db', '{"kvMount":"shop"}'))");
    const auto isUnseenIn = [&](const QString &mount) {
        auto patch = JobBench::aPatch();
        patch.targetProviderType = u"vault"_s;
        patch.targetSecretRef = u"prod/db"_s;
        patch.targetProviderConfig = {{u"kvMount"_s, mount}};
        return bench.submission.submit(bench.as(bench.dora), patch)->warnings.contains(code);
    };
    QVERIFY(!isUnseenIn(u"shop"_s));
    QVERIFY(isUnseenIn(u"billing"_s));
}

void TestRequestStanding::whyAnApprovedRequestWaits()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    const auto stores = [&](const QByteArray &list) {
        bench.sql("UPDATE agents SET last_seen_at = now(), stores = '" + list + "'");
    };
    const QUuid request = bench.approvedPatch();
    const auto noteOf = [&] { return bench.query.get(bench.as(bench.dora), request)->note; };
    const QString why = u"The request waits for the secret store: "_s;
    QCOMPARE(noteOf(), QString());
    stores(R"([{"provider_type":"file","trouble":"The disk is full."},{"provider_type":"vault"}])");
    QCOMPARE(noteOf(), why + u"The disk is full."_s);
    stores(R"([{"provider_type":"file"},{"provider_type":"vault","trouble":"sealed"}])");
    QCOMPARE(noteOf(), QString());
    stores(R"([{"provider_type":"file","trouble":"The disk is full."}])");
    // An agent that says nothing about its stores may serve it.
    (void)bench.mint();
    bench.sql("UPDATE agents SET last_seen_at = now()");
    QCOMPARE(noteOf(), QString());
    const auto job = bench.claimed(agent);
    QVERIFY(bench.queue.release(JobBench::asAgent(agent), job.id, *job.claimId,
                                {.storeTrouble = u"It is read-only."_s}));
    QCOMPARE(noteOf(), why + u"It is read-only."_s);
}

void TestRequestStanding::whatTheAgentHasNoted()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    const auto noteAfter = [&](const services::JobOutcome &outcome) {
        const QUuid request = bench.approvedPatch();
        const auto job = bench.claimed(agent);
        services::JobOutcome told = outcome;
        told.claimId = job.claimId;
        if (!bench.queue.complete(JobBench::asAgent(agent), job.id, told))
            qFatal("complete failed");
        return bench.query.get(bench.as(bench.dora), request)->note;
    };
    QCOMPARE(noteAfter({.succeeded = true, .note = u"Flux may restore the old value."_s}),
             u"Flux may restore the old value."_s);
    QCOMPARE(noteAfter({.succeeded = true}), QString());
    QCOMPARE(noteAfter({.succeeded = false, .error = u"denied"_s}), QString());
}

void TestRequestStanding::untilWhenValuesCanBeRevealed()
{
    JobBench bench;
    bench.setWorkflow("wrap_ttl_approved_seconds = 600, reveal_ttl_seconds = 7200");
    const QUuid agent = bench.mint();
    const QUuid request = bench.approvedRead({u"A"_s, u"B"_s});
    const auto job = bench.claimed(agent);
    const auto post = [&](const QString &key) {
        return bench.exchange
            .post(JobBench::asAgent(agent), {.requestId = request,
                                             .keyName = key,
                                             .value = core::SecretBytes::copyOf("value"),
                                             .claimId = job.claimId})
            .value();
    };
    const auto first = post(u"A"_s);
    const auto second = post(u"B"_s);
    const auto seen = [&] {
        return bench.query.get(bench.as(bench.dora), request)->valuesExpireAt;
    };
    QCOMPARE(seen(), std::nullopt);
    QVERIFY(bench.queue.complete(JobBench::asAgent(agent), job.id,
                                 {.succeeded = true, .claimId = job.claimId}));
    QCOMPARE(seen(), first.expiresAt);
    QCOMPARE(bench.query.list(bench.as(bench.dora), {}, {})->items.at(0).valuesExpireAt,
             first.expiresAt);
    QCOMPARE(bench.count("secret_wraps WHERE expires_at BETWEEN created_at + interval '7199 s' AND "
                         "created_at + interval '7201 s'"),
             2);
    QVERIFY(bench.reveal.reveal(bench.as(bench.dora), request, first.wrapId));
    QCOMPARE(seen(), second.expiresAt);
    QVERIFY(bench.reveal.reveal(bench.as(bench.dora), request, second.wrapId));
    QCOMPARE(seen(), std::nullopt);
    // A server of version 0.2.0 stores no such time with a request.
    bench.sql("UPDATE access_requests SET reveal_ttl_seconds = NULL");
    QCOMPARE(domain::revealTtlSeconds(bench.stored(request)->snapshot), 600);
}

void TestRequestStanding::whatTheCallerCanStillDo()
{
    JobBench bench;
    const QUuid agent = bench.mint();
    const auto can = [&](const QUuid &user, const QUuid &request) {
        const auto seen = bench.query.get(bench.as(user), request);
        return QString(seen->mayDecide ? u"decide "_s : QString()) +
               (seen->mayCancel.value() ? u"cancel "_s : QString()) +
               (seen->mayReject.value() ? u"reject"_s : QString());
    };
    bench.setWorkflow("min_approvers = 2");
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    QCOMPARE(can(bench.dora, request), u"cancel "_s);
    QCOMPARE(can(bench.abe, request), u"decide reject"_s);
    QVERIFY(bench.decision.approve(bench.as(bench.abe), request, {}));
    QCOMPARE(can(bench.abe, request), u"reject"_s);
    QVERIFY(bench.decision.approve(bench.as(bench.admin), request, {}));
    QCOMPARE(can(bench.dora, request), u"cancel "_s);
    QCOMPARE(can(bench.abe, request), u"reject"_s);
    const auto job = bench.claimed(agent);
    QVERIFY(bench.exchange.fetch(JobBench::asAgent(agent), bench.wrapOf(request), job.claimId));
    QCOMPARE(can(bench.dora, request), QString());
    QCOMPARE(can(bench.abe, request), QString());
}

/// A read with two round trips must not mix two states of the request.
void TestRequestStanding::aDecisionDuringTheRead()
{
    JobBench bench;
    const QUuid request = bench.submitted(bench.dora, JobBench::aPatch());
    // Only the first round trip looks at the agents. It takes a while here.
    (void)bench.mint();
    bench.sql("UPDATE agents SET last_seen_at = now();"
              "ALTER TABLE agents RENAME TO stored_agents;"
              "CREATE VIEW agents AS WITH pause AS MATERIALIZED (SELECT pg_sleep(0.5)) "
              "SELECT s.* FROM stored_agents s, pause;"
              "GRANT SELECT ON agents TO sb_app");
    std::thread approver([&] {
        bench.sql(R"(
            DO $$ BEGIN
                WHILE NOT EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'
                                  AND datname = current_database() AND pid <> pg_backend_pid()) LOOP
                    PERFORM pg_sleep(0.01), pg_stat_clear_snapshot();
                END LOOP;
                UPDATE access_requests SET status = 'rejected', reject_reason = 'no';
            END $$)");
    });
    const auto seen = bench.query.get(bench.as(bench.dora), request);
    approver.join();
    QCOMPARE(seen->status, RequestStatus::Rejected);
    QCOMPARE(seen->warnings, QStringList{});
    QVERIFY(!seen->mayCancel.value());
}

QTEST_GUILESS_MAIN(TestRequestStanding)
#include "tst_request_warnings.moc"
