// Details that voters see on a request: the votes that count, the remaining approvers, warnings
// about later changes, and the actions open to the caller.
#include "server/requests/expiry.h"
#include "server/requests/query/request_sentences.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <thread>

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::RequestStatus;
using test::JobFixture;
using test::quoted;

class TestRequestWarnings : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void approvalCountConsistentlyExcludesRevokedVoters();
    void approvedRequestKeepsVoteCountAfterVoterLosesRole();
    void warnsIfRequesterProjectOrEnvironmentIsNoLongerActive();
    void warnsIfRequesterLostPermission();
    void warnsAboutCompetingChangesToSameKey();
    void unrelatedRequestsDoNotTriggerConflictWarning_data();
    void unrelatedRequestsDoNotTriggerConflictWarning();
    void warnsIfTooManyChangesAreOpenToCompare();
    void newerValueIsFoundAmongManyWrites();
    void warnsIfTooFewOthersCanApprove();
    void warnsAboutDuplicateRead();
    void warnsIfDiscoveryDidNotFindSecret();
    void waitingRequestShowsStoreError();
    void executedRequestShowsAgentNote();
    void showsRevealDeadlineWhileValuesRemain();
    void availableActionsDependOnCallerAndState();
    void queryReturnsConsistentSnapshotDuringConcurrentDecision();

private:
    static QStringList warnings(JobFixture &fixture, const QUuid &request)
    {
        const QStringList codes = fixture.query.get(fixture.as(fixture.admin), request)->warnings;
        const auto explained = fixture.explainer.explain(fixture.as(fixture.admin), request);
        for (const QString &code : codes) {
            if (!explained->warnings.contains(code))
                return {u"explain lacks "_s + code};
        }
        return codes;
    }
};

void TestRequestWarnings::approvalCountConsistentlyExcludesRevokedVoters()
{
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const QUuid ben = fixture.addUser(u"Ben"_s, {u"approver"_s});
    const QUuid cleo = fixture.addUser(u"Cleo"_s, {u"approver"_s});
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), request, {}));
    fixture.revokeGrants(fixture.abe);
    const auto voted = fixture.decision.approve(fixture.as(ben), request, {});
    QCOMPARE(voted->status, RequestStatus::Pending);
    QCOMPARE(voted->approveCount, 1);
    QCOMPARE(voted->approvals->size(), 2U);
    QVERIFY(!voted->approvals->at(0).counts);
    QVERIFY(voted->approvals->at(1).counts);
    QCOMPARE(fixture.value("SELECT metadata->>'approves' FROM audit_events WHERE action = "
                           "'request.approve' ORDER BY seq DESC LIMIT 1"),
             u"1"_s);
    const auto listed = fixture.query.list(fixture.as(cleo), {}, {});
    QCOMPARE(listed->items.at(0).approveCount, 1);
    const auto explained = fixture.explainer.explain(fixture.as(cleo), request);
    QCOMPARE(explained->votes.approve, 1);
    // Ben has voted. Only Cleo and the administrator can still approve.
    QStringList names;
    for (const api::EligibleApprover &approver : explained->eligibleApprovers)
        names.append(approver.displayName);
    QCOMPARE(names, (QStringList{u"Ann"_s, u"Cleo"_s}));
    QVERIFY(!explained->warnings.contains(u"quorum_unreachable"_s));
    fixture.revokeGrants(cleo);
    fixture.revokeGrants(fixture.admin);
    QVERIFY(fixture.explainer.explain(fixture.as(ben), request)
                ->warnings.contains(u"quorum_unreachable"_s));
}

void TestRequestWarnings::approvedRequestKeepsVoteCountAfterVoterLosesRole()
{
    JobFixture fixture;
    const QUuid request = fixture.approvedPatch();
    fixture.revokeGrants(fixture.abe);
    const auto seen = fixture.query.get(fixture.as(fixture.dora), request);
    QCOMPARE(seen->approveCount, 1);
    QVERIFY(seen->approvals->at(0).counts);
    QCOMPARE(fixture.explainer.explain(fixture.as(fixture.dora), request)->votes.approve, 1);
}

void TestRequestWarnings::warnsIfRequesterProjectOrEnvironmentIsNoLongerActive()
{
    JobFixture fixture;
    const QUuid shop = fixture.addProject(u"shop"_s, {u"prod"_s});
    fixture.addTarget(u"prod"_s);
    auto patch = JobFixture::aPatch();
    patch.projectId = shop;
    patch.environment = u"prod"_s;
    const QUuid request = fixture.submitted(fixture.dora, patch);
    QCOMPARE(warnings(fixture, request), QStringList{u"no_live_agent"_s});
    fixture.sql("UPDATE users SET enabled = false WHERE id = " + quoted(fixture.dora) +
                "; UPDATE projects SET status = 'archived'; DELETE FROM environments");
    QCOMPARE(warnings(fixture, request),
             (QStringList{u"no_live_agent"_s, u"requester_disabled"_s, u"project_archived"_s,
                          u"environment_gone"_s}));
}

void TestRequestWarnings::warnsIfRequesterLostPermission()
{
    JobFixture fixture;
    (void)fixture.mint();
    fixture.sql("UPDATE agents SET last_seen_at = now()");
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    QCOMPARE(warnings(fixture, request), QStringList());
    fixture.revokeGrants(fixture.dora);
    QCOMPARE(warnings(fixture, request), QStringList{u"requester_lost_permission"_s});
    fixture.grant(fixture.dora, u"developer"_s, R"({"secret_ref_prefix":"bank/"})");
    QCOMPARE(warnings(fixture, request), QStringList{u"requester_lost_permission"_s});
    fixture.grant(fixture.dora, u"developer"_s, R"({"secret_ref_prefix":"app/"})");
    QCOMPARE(warnings(fixture, request), QStringList());
}

void TestRequestWarnings::warnsAboutCompetingChangesToSameKey()
{
    JobFixture fixture;
    (void)fixture.mint();
    const QUuid older = fixture.submitted(fixture.dora, JobFixture::aPatch());
    fixture.sql("UPDATE agents SET last_seen_at = now()");
    QCOMPARE(warnings(fixture, older), QStringList{});
    const auto newer = fixture.submission.submit(
        fixture.as(fixture.dora), JobFixture::aPatch({{u"K"_s, "tuesday"}, {u"L"_s, "other"}}));
    QCOMPARE(newer->warnings, QStringList{u"other_request_waits"_s});
    QCOMPARE(warnings(fixture, older), QStringList{u"other_request_waits"_s});
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), newer->id, {}));
    fixture.complete(newer->id);
    QCOMPARE(warnings(fixture, older), QStringList{u"newer_change"_s});
    // A request created after the change gets no warning about it.
    const QUuid latest = fixture.submitted(fixture.dora, JobFixture::aPatch());
    QCOMPARE(warnings(fixture, latest), QStringList{u"other_request_waits"_s});
    // The older one fails, because its approver wasn't shown the warning.
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), older, {}));
    QCOMPARE(fixture.statusOf(older), u"failed"_s);
    QCOMPARE(warnings(fixture, latest), QStringList{});
}

void TestRequestWarnings::unrelatedRequestsDoNotTriggerConflictWarning_data()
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

void TestRequestWarnings::unrelatedRequestsDoNotTriggerConflictWarning()
{
    QFETCH(QByteArray, change);
    JobFixture fixture;
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    const QUuid other = fixture.submitted(fixture.dora, JobFixture::aPatch());
    // The other request names no mount, so it may mean the same.
    fixture.sql("UPDATE access_requests SET cluster_name = 'us';"
                "UPDATE access_requests SET kv_mount = 'payments' WHERE id = " +
                quoted(request) + test::linkSecrets);
    QVERIFY(warnings(fixture, request).contains(u"other_request_waits"_s));
    fixture.sql("UPDATE access_requests SET " + change + " WHERE id = " + quoted(other) +
                test::linkSecrets);
    QCOMPARE(warnings(fixture, request), QStringList{u"no_live_agent"_s});
}

void TestRequestWarnings::warnsIfTooManyChangesAreOpenToCompare()
{
    JobFixture fixture;
    const auto submit = [&](int key) {
        return fixture.submitted(fixture.dora, JobFixture::aPatch({{QString::number(key), "v"}}));
    };
    const QUuid first = submit(0);
    for (int key = 1; key <= 20; ++key)
        (void)submit(key);
    QVERIFY(!warnings(fixture, first).contains(u"other_request_waits"_s));
    (void)submit(21);
    const auto crowded = fixture.query.get(fixture.as(fixture.admin), first);
    const qsizetype at = crowded->warnings.indexOf(u"other_request_waits"_s);
    QVERIFY(crowded->warningTexts.value(at).startsWith("More than 20 other open requests"_L1));
    QVERIFY(!crowded->otherRequestId);
}

/// Only a list gives up on comparing them. The request's page and its approval stay exact.
void TestRequestWarnings::newerValueIsFoundAmongManyWrites()
{
    JobFixture fixture;
    (void)fixture.mint();
    const QUuid older = fixture.submitted(fixture.dora, JobFixture::aPatch());
    const auto write = [&](const QString &key) {
        const QUuid id = fixture.submitted(fixture.dora, JobFixture::aPatch({{key, "v"}}));
        QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), id, {}));
        fixture.complete(id);
    };
    const auto isTagged = [&](const QString &tag) {
        const auto page =
            fixture.query.list(fixture.as(fixture.admin), {.status = u"pending"_s}, {}, true);
        return std::ranges::contains(page->items.at(0).summary->tags, tag, &api::RequestTag::text);
    };
    write(u"OTHER"_s);
    QVERIFY(!isTagged(u"changed since"_s) && !isTagged(u"outdated"_s));
    fixture.sql(R"(
        INSERT INTO access_requests
        SELECT (jsonb_populate_record(r, jsonb_build_object('id', gen_random_uuid(), 'job_id', NULL))).*
        FROM access_requests r, generate_series(1, 100) WHERE r.status = 'executed')");
    QVERIFY(isTagged(u"changed since"_s));
    // Notifications get their text from the same function.
    QVERIFY(domain::warningTextFor(*fixture.query.get(fixture.as(fixture.admin), older),
                                   u"changed_since"_s, {})
                .contains("Open the request"_L1));
    QVERIFY(!warnings(fixture, older).contains(u"newer_change"_s));
    write(u"K"_s);
    QVERIFY(warnings(fixture, older).contains(u"newer_change"_s));
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), older, {}));
    QCOMPARE(fixture.statusOf(older), u"failed"_s);
}

void TestRequestWarnings::warnsIfTooFewOthersCanApprove()
{
    const QString code = u"quorum_unreachable"_s;
    JobFixture fixture;
    fixture.setWorkflow("min_approvers = 2");
    const auto made = fixture.submission.submit(fixture.as(fixture.abe), JobFixture::aRead());
    QVERIFY2(!made, "an approver has no permission to request");
    fixture.grant(fixture.abe, u"developer"_s);
    const auto own = fixture.submission.submit(fixture.as(fixture.abe), JobFixture::aRead());
    QVERIFY2(own->warnings.contains(code), "only the administrator is left");
    const auto ofAnother = fixture.submission.submit(fixture.as(fixture.dora), JobFixture::aRead());
    QVERIFY(!ofAnother->warnings.contains(code));
}

void TestRequestWarnings::warnsAboutDuplicateRead()
{
    const QString code = u"asked_twice"_s;
    JobFixture fixture;
    const auto ask = [&](const QUuid &user, const QStringList &keys) {
        return fixture.submission.submit(fixture.as(user), JobFixture::aRead(keys));
    };
    const auto first = ask(fixture.dora, {u"A"_s, u"B"_s});
    QVERIFY(!first->warnings.contains(code));
    QVERIFY(!ask(fixture.dora, {u"C"_s})->warnings.contains(code));
    QVERIFY2(!ask(fixture.admin, {u"A"_s})->warnings.contains(code), "somebody else");
    fixture.sql("DELETE FROM access_requests WHERE id <> " + quoted(first->id));
    QVERIFY(ask(fixture.dora, {u"B"_s})->warnings.contains(code));
    QVERIFY2(ask(fixture.dora, {})->warnings.contains(code), "all keys");
    // Values that wait for the requester are of use, revealed ones are not.
    fixture.sql("DELETE FROM access_requests WHERE id <> " + quoted(first->id));
    (void)fixture.postWrap(first->id, u"A"_s, "value");
    fixture.complete(first->id);
    QVERIFY(ask(fixture.dora, {u"A"_s})->warnings.contains(code));
    fixture.sql("DELETE FROM access_requests WHERE id <> " + quoted(first->id) +
                "; UPDATE secret_wraps SET consumed_at = now()");
    QVERIFY(!ask(fixture.dora, {u"A"_s})->warnings.contains(code));
}

void TestRequestWarnings::warnsIfDiscoveryDidNotFindSecret()
{
    const QString code = u"unseen_secret"_s;
    JobFixture fixture;
    const auto ask = [&](const QString &ref, const std::optional<QString> &cluster = {}) {
        auto patch = JobFixture::aPatch();
        patch.targetSecretRef = ref;
        patch.clusterName = cluster;
        return *fixture.submission.submit(fixture.as(fixture.dora), patch);
    };
    QVERIFY2(!ask(u"shop/databse"_s).warnings.contains(code), "there was no discovery");
    fixture.sql(test::listedSecret("eu", "file", "shop/database") +
                test::listedSecret("us", "vault", "shop/databse"));
    QVERIFY2(!ask(u"shop/databse"_s).warnings.contains(code), "the discovery has not ended");
    fixture.sql(test::finishedDiscovery("eu", "file") +
                test::finishedDiscovery("us", "vault", "shop"));
    const auto mistyped = ask(u"shop/databse"_s);
    QVERIFY(mistyped.warnings.contains(code));
    QVERIFY(warnings(fixture, mistyped.id).contains(code));
    QVERIFY(!ask(u"shop/database"_s).warnings.contains(code));
    QVERIFY(ask(u"shop/databse"_s, u"eu"_s).warnings.contains(code));
    fixture.sql(test::awaitingStore("us", "file"));
    QVERIFY2(!ask(u"shop/databse"_s, u"us"_s).warnings.contains(code), "no discovery there");
    // A request that was executed proves that the secret exists.
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), mistyped.id, {}));
    QVERIFY2(!warnings(fixture, mistyped.id).contains(code), "the approver has accepted the name");
    const QUuid agent = fixture.mint({{u"cluster"_s, u"eu"_s}});
    const auto job = fixture.claimed(agent);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                   {.succeeded = true, .claimId = job.claimId}));
    QVERIFY(!ask(u"shop/databse"_s).warnings.contains(code));

    fixture.sql(test::listedSecret("us", "vault", "prod/db", "shop"));
    const auto isUnseenIn = [&](const QString &mount) {
        auto patch = JobFixture::aPatch();
        patch.targetProviderType = u"vault"_s;
        patch.targetSecretRef = u"prod/db"_s;
        patch.targetProviderConfig = {{u"kvMount"_s, mount}};
        return fixture.submission.submit(fixture.as(fixture.dora), patch)->warnings.contains(code);
    };
    QVERIFY(!isUnseenIn(u"shop"_s));
    QVERIFY2(!isUnseenIn(u"billing"_s), "no discovery there");
    fixture.sql(test::finishedDiscovery("us", "vault", "billing"));
    QVERIFY(isUnseenIn(u"billing"_s));

    fixture.setWorkflow("min_approvers = 0");
    QVERIFY2(isUnseenIn(u"billing"_s), "nobody has seen the warning before the approval");
    // The change would be refused if the secret without the mount were known to be there.
    fixture.sql("UPDATE secrets SET status = 'missing' WHERE status = 'present'");
    for (const auto make :
         {+[] { return JobFixture::aPatch(); }, +[] { return JobFixture::aRead(); }}) {
        auto asInMails = make();
        asInMails.targetProviderType = u"vault"_s;
        asInMails.targetSecretRef = u"shop/prod/db"_s;
        asInMails.targetProviderConfig = {{u"kvMount"_s, u"shop"_s}};
        const auto made = fixture.submission.submit(fixture.as(fixture.dora), asInMails).value();
        QVERIFY(made.warningTexts.value(made.warnings.indexOf(code))
                    .endsWith(u"Did you mean “prod/db” in mount “shop”?"));
    }
}

void TestRequestWarnings::waitingRequestShowsStoreError()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto stores = [&](const QByteArray &list) {
        QVERIFY(fixture.lifecycle.heartbeat(JobFixture::asAgent(agent),
                                            {.stores = QJsonDocument::fromJson(list).array()}));
    };
    stores(R"([{"provider_type":"file"}])");
    const QUuid request = fixture.approvedPatch();
    const auto noteOf = [&] { return fixture.query.get(fixture.as(fixture.dora), request)->note; };
    const QString why = u"The request is waiting for the secret store: "_s;
    QCOMPARE(noteOf(), QString());
    stores(R"([{"provider_type":"file","trouble":"The disk is full."},{"provider_type":"vault"}])");
    QCOMPARE(noteOf(), why + u"The disk is full."_s);
    stores(R"([{"provider_type":"file"},{"provider_type":"vault","trouble":"sealed"}])");
    QCOMPARE(noteOf(), QString());
    stores(R"([{"provider_type":"file","trouble":"The disk is full."}])");
    // An agent that says nothing about its stores may serve it.
    QVERIFY(fixture.lifecycle.heartbeat(JobFixture::asAgent(fixture.mint()), {}));
    QCOMPARE(noteOf(), QString());
    const auto job = fixture.claimed(agent);
    QVERIFY(fixture.queue.release(JobFixture::asAgent(agent), job.id, *job.claimId,
                                  {.storeTrouble = u"It is read-only."_s}));
    QCOMPARE(noteOf(), why + u"It is read-only."_s);
}

void TestRequestWarnings::executedRequestShowsAgentNote()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto noteAfter = [&](const services::JobOutcome &outcome) {
        const QUuid request = fixture.approvedPatch();
        const auto job = fixture.claimed(agent);
        services::JobOutcome withClaim = outcome;
        withClaim.claimId = job.claimId;
        if (!fixture.queue.complete(JobFixture::asAgent(agent), job.id, withClaim))
            qFatal("complete failed");
        return fixture.query.get(fixture.as(fixture.dora), request)->note;
    };
    QCOMPARE(noteAfter({.succeeded = true, .note = u"Flux may restore the old value."_s}),
             u"Flux may restore the old value."_s);
    QCOMPARE(noteAfter({.succeeded = true}), QString());
    QCOMPARE(noteAfter({.succeeded = false, .error = u"denied"_s}), QString());
}

void TestRequestWarnings::showsRevealDeadlineWhileValuesRemain()
{
    JobFixture fixture;
    fixture.setWorkflow("wrap_ttl_approved_seconds = 600, reveal_ttl_seconds = 7200");
    const QUuid agent = fixture.mint();
    const QUuid request = fixture.approvedRead({u"A"_s, u"B"_s});
    const auto job = fixture.claimed(agent);
    const auto post = [&](const QString &key) {
        return fixture.exchange
            .post(JobFixture::asAgent(agent), {.requestId = request,
                                               .keyName = key,
                                               .value = core::SecretBytes::copyOf("value"),
                                               .claimId = job.claimId})
            .value();
    };
    const auto first = post(u"A"_s);
    const auto second = post(u"B"_s);
    const auto seen = [&] {
        return fixture.query.get(fixture.as(fixture.dora), request)->valuesExpireAt;
    };
    QCOMPARE(seen(), std::nullopt);
    QVERIFY(fixture.queue.complete(JobFixture::asAgent(agent), job.id,
                                   {.succeeded = true, .claimId = job.claimId}));
    QCOMPARE(seen(), first.expiresAt);
    QCOMPARE(fixture.query.list(fixture.as(fixture.dora), {}, {})->items.at(0).valuesExpireAt,
             first.expiresAt);
    QCOMPARE(
        fixture.count("secret_wraps WHERE expires_at BETWEEN created_at + interval '7199 s' AND "
                      "created_at + interval '7201 s'"),
        2);
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), request, first.wrapId));
    QCOMPARE(seen(), second.expiresAt);
    QVERIFY(fixture.reveal.reveal(fixture.as(fixture.dora), request, second.wrapId));
    QCOMPARE(seen(), std::nullopt);
    // A server of version 0.2.0 stores no such time with a request.
    fixture.sql("UPDATE access_requests SET reveal_ttl_seconds = NULL");
    QCOMPARE(domain::revealTtlSeconds(fixture.stored(request)->snapshot), 600);
}

void TestRequestWarnings::availableActionsDependOnCallerAndState()
{
    JobFixture fixture;
    const QUuid agent = fixture.mint();
    const auto can = [&](const QUuid &user, const QUuid &request) {
        const auto seen = fixture.query.get(fixture.as(user), request);
        return QString(seen->mayDecide ? u"decide "_s : QString()) +
               (seen->mayCancel.value() ? u"cancel "_s : QString()) +
               (seen->mayReject.value() ? u"reject"_s : QString());
    };
    fixture.setWorkflow("min_approvers = 2");
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    QCOMPARE(can(fixture.dora, request), u"cancel "_s);
    QCOMPARE(can(fixture.abe, request), u"decide reject"_s);
    QVERIFY(fixture.decision.approve(fixture.as(fixture.abe), request, {}));
    QCOMPARE(can(fixture.abe, request), u"reject"_s);
    QVERIFY(fixture.decision.approve(fixture.as(fixture.admin), request, {}));
    QCOMPARE(can(fixture.dora, request), u"cancel "_s);
    QCOMPARE(can(fixture.abe, request), u"reject"_s);
    const auto job = fixture.claimed(agent);
    QVERIFY(
        fixture.exchange.fetch(JobFixture::asAgent(agent), fixture.wrapOf(request), job.claimId));
    QCOMPARE(can(fixture.dora, request), QString());
    QCOMPARE(can(fixture.abe, request), QString());
}

/// A read must not mix two states of the request.
void TestRequestWarnings::queryReturnsConsistentSnapshotDuringConcurrentDecision()
{
    JobFixture fixture;
    const QUuid request = fixture.submitted(fixture.dora, JobFixture::aPatch());
    // The look at the agents takes a while here.
    fixture.sql(
        "CREATE OR REPLACE FUNCTION sb_agents_for(store uuid, provider text, in_detail boolean) "
        "RETURNS jsonb LANGUAGE sql AS $$ SELECT jsonb_build_object('live', true) FROM "
        "pg_sleep(0.5) $$");
    std::jthread approver([&] {
        fixture.sql(R"(
            DO $$ BEGIN
                WHILE NOT EXISTS (SELECT FROM pg_stat_activity WHERE wait_event = 'PgSleep'
                                  AND datname = current_database() AND pid <> pg_backend_pid()) LOOP
                    PERFORM pg_sleep(0.01), pg_stat_clear_snapshot();
                END LOOP;
                UPDATE access_requests SET status = 'rejected', reject_reason = 'no';
            END $$)");
    });
    const auto seen = fixture.query.get(fixture.as(fixture.dora), request);
    approver.join();
    QCOMPARE(seen->status, RequestStatus::Pending);
    QCOMPARE(seen->rejectReason, QString());
    QVERIFY(seen->mayCancel.value());
}

QTEST_GUILESS_MAIN(TestRequestWarnings)
#include "tst_request_warnings.moc"
