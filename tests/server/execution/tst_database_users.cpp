// Temporary database users at the server, with a played agent. tests/stores/test_database_users.py
// logs in to a real database.
#include "server/maintenance/recovery.h"
#include "server/platform/sweepers/sweeper.h"
#include "tests/server/execution/database_user_fixture.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/json_text.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::database_shop;
using test::eachOf;
using test::PlayedAgent;
using test::Reply;

namespace {

const QStringList active{u"active"_s};
const QStringList removed{u"removed"_s};
const QStringList notRemoved{u"not_removed"_s};

int secondsIn(const QJsonObject &job)
{
    return job[u"payload"][u"database_user"][u"seconds"].toInt();
}

} // namespace

class TestDatabaseUsers : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void invalidRequestsAreRejectedAtSubmission()
    {
        Shop shop;
        const QString role = u"shop-read"_s;
        QJsonObject withMount = readOfRole();
        withMount.insert(u"target_provider_config"_s, QJsonObject{{u"kvMount"_s, u"kv"_s}});
        std::vector<QJsonObject> bodies{
            forRole(role, {{u"key_values"_s, QJsonObject{{u"password"_s, u"v"_s}}}}),
            forRole(role, {{u"deletes_secret"_s, true}}),
            forRole(role, {{u"target_keys"_s, QJsonArray()}}),
            readOfRole(role, {u"password"_s}),
            readOfRole(role, {u"username"_s, u"password"_s, u"host"_s}),
            withMount};
        for (const char *name : {"a/b", "../roles", "shop-", ".shop", "shöp", "a b", "a?b", "a%2f"})
            bodies.push_back(readOfRole(QString::fromUtf8(name)));
        for (const QJsonObject &body : bodies)
            QVERIFY2(shop.trySubmit(body).status / 100 == 4, test::jsonText(body).constData());
        shop.sql("UPDATE workflow_definitions SET max_access_seconds = 0");
        // The default workflow applies to the whole company.
        const QByteArray advice = shop.trySubmit(readOfRole()).body;
        QVERIFY2(advice.contains("sbctl protect") && !advice.contains("--max-access"),
                 advice.constData());
        QCOMPARE(shop.count("access_requests"), 0);

        shop.sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const QString id = shop.withUser();
        QCOMPARE(shop.act(id, u"undo"_s, {{u"justification"_s, u"no"_s}}).status / 100, 4);
        QCOMPARE(shop.trySubmit(readOfRole(u"_a.b-c"_s, {u"password"_s, u"username"_s})).status,
                 201);
    }

    void jobsRequireAgentWithDatabaseUserSupport()
    {
        Shop shop;
        PlayedAgent older(shop, shopStore, {u"versions"_s});
        const QString id = shop.submitApproved(readOfRole());
        QVERIFY(older.claim().isEmpty());
        const QJsonObject job = shop.agent.claim(u"read"_s);
        QCOMPARE(job[u"payload"][u"database_user"][u"name"].toString(),
                 QString(u"developer-example-org-"_s + id.first(8)));
        shop.deliver(job, u"dora"_s);
        QCOMPARE(shop.act(id, u"cancel"_s).status, 200);
        QCOMPARE(shop.sweep(), 1);
        QVERIFY(older.claim().isEmpty());
    }

    void databaseUserMustBeRecordedBeforeValuesAreSent()
    {
        Shop shop;
        const QString id = shop.submitApproved(readOfRole());
        const QJsonObject job = shop.agent.claim(u"read"_s);
        QCOMPARE(shop.agent.trySendValue(job, u"password"_s).error(), u"wrong_state"_s);
        QCOMPARE(shop.record({{u"id"_s, id}, {u"claim_id"_s, id}}, u"dora"_s).status, 404);
        QCOMPARE(shop.record(job, {}).status, 400);
        QCOMPARE(shop.record(job, u"dora"_s).status, 204);
        QCOMPARE(shop.record(job, u"dora"_s).status, 204);
        QCOMPARE(shop.record(job, u"second"_s).error(), u"wrong_state"_s);
        QCOMPARE(shop.count("audit_events WHERE action = 'database_user.create'"), 1);
        // A password without its name is no success.
        shop.agent.sendValue(job, u"password"_s);
        shop.agent.complete(job);
        QCOMPARE(shop.statusOf(id), u"failed"_s);
        QCOMPARE(shop.states(id), notRemoved);
    }

    void databaseUserCannotOutliveTimedAccess()
    {
        Shop shop;
        const QString id = shop.submitApproved(readOfRole());
        QJsonObject job = shop.agent.claim(u"read"_s);
        QVERIFY(secondsIn(job) > 3400 && secondsIn(job) <= 3590);
        shop.sql("UPDATE sync_jobs SET claimed_at = claimed_at - interval '1 minute'");
        QCOMPARE(shop.record(job, u"late"_s, 3590).status, 422);
        shop.deliver(job, u"dora"_s);
        QCOMPARE(shop.count("secret_wraps w, database_users u WHERE w.expires_at <= u.ends_at"), 2);

        shop.sql("INSERT INTO request_accesses VALUES ('" + id.toLatin1() +
                 "', now(), now() + interval '5 minutes')");
        QCOMPARE(shop.act(id, u"reveal-again"_s).status, 201);
        job = shop.agent.claim(u"read"_s);
        QVERIFY(secondsIn(job) > 100 && secondsIn(job) <= 290);
        QCOMPARE(shop.record(job, u"again"_s, 301).status, 422);
    }

    void resubmittingJustBeforeAccessEndsNeedsNewApproval()
    {
        Shop shop;
        (void)shop.withRunningAccess();
        QVERIFY(shop.trySubmit(readOfRole()).object().contains(u"access_request_id"));
        shop.sql("UPDATE request_accesses SET ends_at = now() + interval '25 seconds'");
        QCOMPARE(shop.trySubmit(readOfRole()).object().value(u"status").toString(), u"pending"_s);
    }

    void reclaimedJobGetsNewDatabaseUserAndOldOneIsRemoved()
    {
        Shop shop;
        const QString id = shop.submitApproved(readOfRole());
        const QJsonObject first = shop.agent.claim(u"read"_s);
        QCOMPARE(shop.record(first, u"first"_s).status, 204);
        shop.agent.sendValue(first, u"password"_s);
        QCOMPARE(shop.sweep(), 0);
        shop.lapseClaims();
        const QJsonObject second = shop.agent.claim(u"read"_s);
        QCOMPARE(shop.record(first, u"late"_s).error(), u"claim_lost"_s);
        QCOMPARE(shop.record(second, u"second"_s).status, 204);
        QCOMPARE(shop.count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
        shop.deliver(second, u"second"_s);
        QCOMPARE(shop.sweep(), 1);
        shop.agent.complete(shop.findLease());
        QCOMPARE(shop.states(id), removed + active);
    }

    void summaryHasTagWhileEndedUserMayStillWork()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        const auto countTags = [&] {
            const QJsonValue listed = shop.read(u"/requests?with_summary=true"_s)[0];
            return (eachOf(listed[u"summary"][u"tags"], u"text"_s) +
                    eachOf(shop.request(id).value(u"summary")[u"tags"], u"text"_s))
                .count(u"user not removed"_s);
        };
        QCOMPARE(countTags(), 0);
        QCOMPARE(shop.act(id, u"end-access"_s).status, 200);
        QCOMPARE(countTags(), 2);
        shop.agent.complete(shop.findLease());
        QCOMPARE(countTags(), 0);
    }

    void endingAccessCancelsRunningJobsAndQueuesRemovals()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        for (int repeat = 0; repeat < 2; ++repeat)
            QCOMPARE(shop.act(id, u"reveal-again"_s).status, 201);
        const QJsonObject recorded = shop.agent.claim(u"read"_s);
        const QJsonObject slow = shop.agent.claim(u"read"_s);
        QCOMPARE(shop.record(recorded, u"recorded"_s).status, 204);
        QCOMPARE(shop.act(id, u"end-access"_s).status, 200);
        QCOMPARE(shop.record(slow, u"slow"_s).error(), u"claim_lost"_s);
        QCOMPARE(shop.states(id), notRemoved + notRemoved);
        // No sweeper has run.
        QCOMPARE(shop.count("sync_jobs WHERE job_type = 'revoke' AND request_id IS NULL AND "
                            "store_id IS NOT NULL"),
                 2);
        QCOMPARE(shop.sweep(), 0);
        for (int user = 0; user < 2; ++user)
            shop.agent.complete(shop.findLease());
        QCOMPARE(shop.states(id), removed + removed);
    }

    void repeatRevealsRequireBothKeysAndAreLimitedTo100Users()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        QCOMPARE(
            shop.act(id, u"reveal-again"_s, {{u"target_keys"_s, QJsonArray{u"password"_s}}}).status,
            422);
        shop.addUsers(id, 98);
        QCOMPARE(shop.act(id, u"reveal-again"_s).status, 201);
        QCOMPARE(shop.act(id, u"reveal-again"_s).error(), u"wrong_state"_s);
        // As if two submissions had raced for the last place.
        shop.sql("UPDATE database_users SET removed_at = now()");
        QCOMPARE(shop.act(id, u"reveal-again"_s).status, 201);
        shop.sql("UPDATE database_users SET removed_at = NULL");
        shop.deliver(shop.agent.claim(u"read"_s), u"last"_s);
        QCOMPARE(shop.record(shop.agent.claim(u"read"_s), u"extra"_s).error(), u"wrong_state"_s);
        QCOMPARE(shop.act(id, u"reveal-again"_s).error(), u"wrong_state"_s);
        QCOMPARE(shop.states(id), QStringList(100, u"active"_s));

        QCOMPARE(shop.request(id).value(u"folded_users_text").toString(),
                 u"97 more users: 97 active."_s);
        QVERIFY(!shop.firstUser(id).value(u"is_folded").toBool());
        const QString thread = shop.thread(id);
        QVERIFY2(thread.contains(u"Created database user “dora”.") &&
                     thread.contains(u"Created 90 more database users.") &&
                     thread.count(u'\n') < 30,
                 qPrintable(thread));
    }

    void timelineListsEveryFailedAndConfirmedRemoval()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.addUsers(id, 11);
        shop.act(id, u"end-access"_s);
        for (int user = 0; user < 12; ++user)
            shop.agent.fail(shop.findLease(), u"locked"_s);
        QCOMPARE(shop.confirm(id).status, 200);
        const QString thread = shop.thread(id);
        QCOMPARE(thread.count(u"Could not confirm the removal of database user"), 12);
        QCOMPARE(thread.count(u"confirmed the removal of database user"), 12);
    }

    void unrevealedDatabaseUserIsRemovedWhenRequestEnds_data()
    {
        QTest::addColumn<QString>("ending");
        for (const char *ending : {"reject", "cancel", "expiry", "disabled"})
            QTest::newRow(ending) << QString::fromLatin1(ending);
    }

    void unrevealedDatabaseUserIsRemovedWhenRequestEnds()
    {
        QFETCH(const QString, ending);
        Shop shop;
        const QString id = shop.withUser();
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(shop.states(id), active);
        if (ending == "expiry"_L1)
            shop.sql("UPDATE secret_wraps SET expires_at = now()");
        else if (ending == "disabled"_L1)
            shop.send(
                "PUT",
                u"/users/%1/enabled"_s.arg(shop.idOf(developer).toString(QUuid::WithoutBraces)),
                {{u"enabled"_s, false}});
        else if (ending == "reject"_L1)
            shop.send("POST", u"/requests/%1/reject"_s.arg(id), {{u"reason"_s, u"no"_s}},
                      u"approver"_s);
        else
            shop.act(id, ending);
        QCOMPARE(shop.sweep(), 1);
        shop.agent.complete(shop.findLease());
        QCOMPARE(shop.states(id), removed);
    }

    void databaseUserRemovalStartsBeforeLeaseExpires()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        const auto timeOf = [user = shop.firstUser(id)](QStringView member) {
            return QDateTime::fromString(user[member].toString(), Qt::ISODate);
        };
        QCOMPARE(timeOf(u"works_until").secsTo(timeOf(u"ends_at")), 15);
        shop.sql("UPDATE database_users SET ends_at = now() + interval '14 seconds'");
        QCOMPARE(shop.sweep(), 1);
        shop.agent.complete(shop.findLease());
        QCOMPARE(shop.states(id), removed);
    }

    void alreadyExpiredLeaseLeavesUserRemovalUnconfirmedWithoutAlert_data()
    {
        QTest::addColumn<bool>("isRevealed");
        QTest::newRow("revealed") << true;
        QTest::newRow("not revealed") << false;
    }

    void alreadyExpiredLeaseLeavesUserRemovalUnconfirmedWithoutAlert()
    {
        QFETCH(const bool, isRevealed);
        Shop shop;
        const QString id = isRevealed ? shop.withRunningAccess() : shop.withUser();
        shop.sql("UPDATE request_accesses SET ends_at = now()");
        shop.sql("UPDATE secret_wraps SET encrypted_value = NULL, data_key_ciphertext = NULL, "
                 "nonce = NULL, shredded_at = now() WHERE shredded_at IS NULL");
        shop.passEnd();
        QCOMPARE(shop.sweep(), 1);
        shop.agent.fail(shop.agent.claim(u"revoke"_s), u"Could not look up the lease."_s);
        QCOMPARE(shop.overdue(), 1);
        QCOMPARE(shop.sweep(), 1);
        shop.agent.complete(shop.agent.claim(u"revoke"_s));

        const QJsonObject user = shop.firstUser(id);
        QCOMPARE(shop.states(id), notRemoved);
        QVERIFY(user[u"is_expired_unconfirmed"].toBool() && !user.contains(u"removed_at"));
        QVERIFY(user[u"text"].toString().contains(u"removal wasn't confirmed"));
        QCOMPARE(shop.overdue(), 0);
        QVERIFY(!shop.store().contains(u"database_user_note"));
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(shop.knownValues().size(), isRevealed ? 2 : 0);
        QCOMPARE(shop.archivable().empty(), isRevealed);

        QCOMPARE(shop.confirm(id).status, 200);
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(shop.knownValues(), QStringList());
        QVERIFY(shop.archivable().at(0).record.contains("confirmed_by"));
    }

    void failedDatabaseUserRemovalIsReportedAndRetried()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.act(id, u"end-access"_s);
        QCOMPARE(shop.overdue(), 0);
        shop.agent.fail(shop.findLease(), u"owns a table"_s, {{u"wrote_nothing"_s, true}});
        QCOMPARE(shop.states(id), notRemoved);
        QVERIFY(eachOf(shop.request(id)[u"database_users"], u"text"_s)
                    .first()
                    .contains(u"owns a table"));
        QCOMPARE(shop.overdue(), 1);
        QVERIFY(shop.store()[u"database_user_note"].toString().contains(u"dora"));
        shop.sql("UPDATE database_users SET retry_at = retry_at + interval '1 hour'");
        QCOMPARE(shop.sweepNow(), 0);
        QCOMPARE(shop.sweep(), 1);
        shop.agent.complete(shop.findLease());
        QCOMPARE(shop.states(id), removed);
        QCOMPARE(shop.overdue(), 0);
        QVERIFY(!shop.store().contains(u"database_user_note"));
    }

    void leaseFoundByEarlierClaimDoesNotProveUserWasRemoved()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.act(id, u"end-access"_s);
        const QJsonObject job = shop.findLease();
        QCOMPARE(shop.record(job, u"other"_s).error(), u"wrong_state"_s);
        shop.lapseClaims();
        shop.passEnd();
        shop.agent.complete(shop.agent.claim(u"revoke"_s));
        QCOMPARE(shop.states(id), notRemoved);
        QCOMPARE(shop.overdue(), 1);
    }

    void missingLeaseRaisesAlertUntilUserRemovalIsConfirmed()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.act(id, u"end-access"_s);
        shop.agent.complete(shop.agent.claim(u"revoke"_s));
        // This is all that keeps a 0.9 server from trying again.
        QCOMPARE(shop.count("database_users WHERE retry_at > now() + interval '1 year'"), 1);
        shop.sql("UPDATE database_users SET ends_at = now() - interval '25 hours'");
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(shop.states(id), notRemoved);
        QCOMPARE(shop.overdue(), 1);
        QVERIFY(shop.store()[u"database_user_note"].toString().contains(u"dora"));

        QVERIFY(shop.firstUser(id).value(u"may_confirm_removal").toBool());
        QVERIFY(!shop.read(u"/requests/"_s + id,
                           developer)[u"database_users"][0][u"may_confirm_removal"]
                     .toBool());
        QCOMPARE(shop.confirm(id, {}, u"approver"_s).status, 403);
        QCOMPARE(shop.confirm(QUuid::createUuid().toString(QUuid::WithoutBraces)).status, 404);
        QCOMPARE(shop.confirm(id, {u"nobody"_s}).status, 422);
        QCOMPARE(
            shop.send("POST", u"/requests/%1/confirm-removal"_s.arg(id), {{u"reason"_s, u" "_s}})
                .status,
            422);
        QCOMPARE(shop.confirm(id).status, 200);
        QCOMPARE(shop.confirm(id).error(), u"wrong_state"_s);

        QCOMPARE(shop.states(id), removed);
        const QJsonObject user = shop.firstUser(id);
        QCOMPARE(user[u"confirmed_by"].toString(), u"admin@example.org"_s);
        QVERIFY(user[u"text"].toString().contains(u"admin@example.org"));
        QVERIFY2(shop.thread(id).endsWith(u" confirmed the removal of database user “dora”."),
                 qPrintable(shop.thread(id)));
        QCOMPARE(shop.count("audit_events WHERE action = 'database_user.confirm_removal' AND actor "
                            "LIKE 'user:%' AND metadata ->> 'reason' = 'Dropped by hand'"),
                 1);
        QCOMPARE(shop.overdue(), 0);
        QVERIFY(!shop.store().contains(u"database_user_note"));
        QCOMPARE(shop.sweep(), 0);
    }

    void userRemovalCanBeConfirmedOnlyAfterAttemptAndIsStillRetried()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.addUsers(id, 1);
        QCOMPARE(shop.confirm(id).error(), u"wrong_state"_s);
        shop.act(id, u"end-access"_s);
        QCOMPARE(shop.confirm(id, {u"dora"_s}).error(), u"wrong_state"_s);
        for (int user = 0; user < 2; ++user)
            shop.agent.fail(shop.findLease(), u"locked"_s);
        QCOMPARE(shop.confirm(id, {u"dora"_s}).status, 200);
        QCOMPARE(shop.states(id), removed + notRemoved);
        QCOMPARE(shop.confirm(id).status, 200);
        QCOMPARE(shop.overdue(), 0);
        QVERIFY(shop.archivable().empty());

        QCOMPARE(shop.sweep(), 2);
        for (int user = 0; user < 2; ++user)
            shop.agent.fail(shop.findLease(), u"still locked"_s);
        QCOMPARE(shop.overdue(), 0);
        QCOMPARE(shop.sweep(), 2);
        shop.agent.complete(shop.findLease());
        shop.agent.complete(shop.agent.claim(u"revoke"_s));
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(
            shop.count("database_users WHERE confirmed_by IS NOT NULL AND removed_at IS NOT NULL"),
            2);
        QVERIFY(!shop.archivable().empty());
        QVERIFY2(!shop.thread(id).contains(u"could not create"), qPrintable(shop.thread(id)));
    }

    void archivingWaitsForLeaseCheckEvenIfUserRemovalIsConfirmed()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.act(id, u"end-access"_s);
        shop.agent.fail(shop.agent.claim(u"revoke"_s), u"Could not look up the lease."_s);
        QCOMPARE(shop.confirm(id).status, 200);
        QVERIFY(shop.archivable().empty());

        const QString path = u"/stores/"_s + shop.store().value(u"id").toString();
        shop.sql("DELETE FROM store_agents");
        const Reply refused = shop.send("DELETE", path, {});
        QCOMPARE(refused.status, 409);
        QVERIFY2(refused.body.contains("may still know the leases"), refused.body.constData());
        shop.passEnd();
        QCOMPARE(shop.send("DELETE", path, {}).status, 204);
        QCOMPARE(
            shop.count("audit_events WHERE metadata -> 'unremoved_database_users' IS NOT NULL"), 0);
        QCOMPARE(shop.archivable().size(), 1U);
    }

    void confirmingRemovalRequiresPermissionToViewRequest()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.act(id, u"end-access"_s);
        shop.agent.complete(shop.agent.claim(u"revoke"_s));
        shop.sql(R"(INSERT INTO roles (name, permissions)
                    VALUES ('stores', '["agent.mint"]'), ('dba', '["agent.mint", "request.read_all"]'))");
        for (const QString &role : {u"stores"_s, u"dba"_s})
            shop.addUser(role, {role});
        QCOMPARE(shop.confirm(id, {}, u"stores"_s).status, 404);
        QCOMPARE(eachOf(shop.read(u"/requests?search=dora"_s, u"dba"_s), u"id"_s), QStringList{id});
        QCOMPARE(shop.confirm(id, {}, u"dba"_s).status, 200);
    }

    void requestTextsDescribeDatabaseUserAndAccessPeriod()
    {
        Shop shop;
        const QString pending =
            shop.trySubmit(readOfRole(u"shop-write"_s)).object().value(u"id").toString();
        const QByteArray asked =
            test::jsonText(shop.read(u"/requests/"_s + pending, u"approver"_s).toObject());
        QVERIFY2(asked.count("A database user for 1 hour, starting at approval.") == 2 &&
                     !asked.contains("first reveal"),
                 asked.constData());
        const QString id = shop.withRunningAccess();
        const auto text = [&] {
            return shop.request(id).value(u"database_access_text").toString();
        };
        QVERIFY(text().contains(u"without approval until {time:"));
        shop.act(id, u"end-access"_s);
        QVERIFY(text().endsWith(u"Access has ended."));
        QVERIFY2(!shop.thread(id).contains(u"2 values"), qPrintable(shop.thread(id)));
    }

    void searchFindsRequestByDatabaseUsername()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.addUsers(id, 2);
        const auto found = [&](const QString &name) {
            return eachOf(shop.read(u"/requests?search="_s + name), u"id"_s);
        };
        QCOMPARE(found(u"DORA"_s), QStringList{id});
        // The repeat reveal, and the approved request.
        QCOMPARE(found(u"again-1"_s).mid(1), QStringList{id});
        QCOMPARE(found(u"again-2"_s), QStringList());
    }

    void databaseUsersAreStillRemovedAfterRecovery()
    {
        Shop shop;
        const QString ended = shop.withRunningAccess();
        shop.act(ended, u"end-access"_s);
        const QJsonObject lost = shop.agent.claim(u"revoke"_s);
        (void)shop.withRunningAccess();
        (void)services::Recovery(shop.db.database).recover(sweepers::systemCall());
        QCOMPARE(shop.record(lost, u"dora"_s).error(), u"claim_lost"_s);
        QCOMPARE(shop.sweep(), 2);
        for (int user = 0; user < 2; ++user)
            shop.agent.complete(shop.findLease());
        QCOMPARE(shop.count("database_users WHERE removed_at IS NOT NULL"), 2);
    }

    void restoreWithKeepOpenLeavesDatabaseUsersActive()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        shop.sql(
            "CREATE TABLE unfinished_restore AS SELECT true AS keeps_open, now() AS last_event_at");
        const storage::Database asOwner({.url = test::PostgresFixture::ownerUrl(shop.db.url)});
        QVERIFY(services::Recovery(asOwner).finishRestore(sweepers::systemCall()));
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(shop.states(id), active);
    }

    void userRemovalAfterStoreMergeGoesToNewAgentWithOriginalIssuer()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        const QString path = u"/stores/%1/name"_s.arg(shop.store().value(u"id").toString());
        QCOMPARE(shop.send("POST", u"/agents/%1/revoke"_s.arg(shop.agent.id()), {}).status, 204);
        PlayedAgent successor(shop,
                              {{u"provider_type"_s, u"vault-db"_s}, {u"cluster_name"_s, u"new"_s}},
                              {u"database_users"_s});
        QCOMPARE(shop.send("PUT", path, {{u"name"_s, u"new"_s}, {u"merge"_s, true}}).status, 200);
        shop.passEnd();
        QCOMPARE(shop.sweep(), 1);
        const QJsonObject job = successor.claim(u"revoke"_s);
        QCOMPARE(job[u"payload"][u"issuer"].toString(), u"database_1"_s);
        QCOMPARE(shop.states(id), notRemoved);
    }

    void databaseUserStaysInReportsAndBlocksArchivingUntilRemoved()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        const auto reported = [&] {
            return shop.read(u"/reports/requests"_s)[u"items"][0].toObject();
        };
        QCOMPARE(shop.knownValues(), QStringList(2, u"current"_s));
        shop.act(id, u"end-access"_s);
        QCOMPARE(shop.knownValues(), QStringList(2, u"unclear"_s));
        QCOMPARE(test::textsOf(reported().value(u"database_users")), QStringList{u"dora"_s});
        QVERIFY(!reported().contains(u"database_users_removed_at"));
        QVERIFY(shop.archivable().empty());

        shop.agent.complete(shop.findLease());
        QCOMPARE(shop.knownValues(), QStringList());
        QVERIFY(reported().contains(u"database_users_removed_at"));
        QCOMPARE(shop.count("audit_events WHERE action LIKE 'database_user.%' AND metadata ->> "
                            "'username' = 'dora'"),
                 2);
        QCOMPARE(shop.archivable().size(), 1U);
        QVERIFY(shop.archivable().front().record.contains("shop-read/dora"));
        // It must equal its line in an archive from 0.9.0.
        QVERIFY(!shop.archivable().front().record.contains("confirmed"));
    }

    void deletingStoreReportsUnremovedUsers()
    {
        Shop shop;
        const QString id = shop.withRunningAccess();
        const QString path = u"/stores/"_s + shop.store().value(u"id").toString();
        shop.sql("DELETE FROM store_agents");
        const Reply refused = shop.send("DELETE", path, {});
        QCOMPARE(refused.status, 409);
        QVERIFY(refused.body.contains("dora"));
        shop.passEnd();
        QCOMPARE(shop.sweep(), 1);
        QCOMPARE(shop.send("DELETE", path, {}).status, 204);
        QCOMPARE(
            shop.count("audit_events WHERE metadata -> 'unremoved_database_users' = '[\"dora\"]'"),
            1);
        QCOMPARE(shop.sweep(), 0);
        QCOMPARE(shop.states(id), notRemoved);
        QCOMPARE(shop.confirm(id).status, 200);
        shop.sql("UPDATE request_accesses SET ends_at = now()");
        QCOMPARE(shop.archivable().size(), 1U);
    }

    void missingTimedAccessIsFlaggedByProtectCoverageAndLint()
    {
        Shop shop;
        shop.sql("UPDATE workflow_definitions SET max_access_seconds = 0");
        const auto protect = [&] {
            return shop.send("POST", u"/protections"_s,
                             {{u"folder"_s, u"shop-db:shop-"_s},
                              {u"production"_s, true},
                              {u"approvers"_s, QJsonArray{u"approver@example.org"_s}}});
        };
        const auto hints = [&] {
            const QByteArray hint = "--max-access";
            return int{protect().body.contains(hint)} +
                   int{shop.get(u"/api/v1/coverage"_s, u"admin"_s).body.contains(hint)} +
                   int{shop.get(u"/api/v1/policies/lint"_s, u"admin"_s).body.contains(hint)};
        };
        const Reply first = protect();
        QCOMPARE(first.status, 200);
        QVERIFY2(!first.body.contains("for changes"), first.body.constData());
        const QStringList notes = first.object().value(u"notes").toVariant().toStringList();
        QCOMPARE(notes.filter(u"--max-access"_s).size(), 1);
        QCOMPARE(shop.value("SELECT secret_ref_prefix FROM environment_targets"), u"shop-"_s);
        QCOMPARE(hints(), 3);
        shop.sql("UPDATE workflow_definitions SET max_access_seconds = 3600 WHERE NOT is_default");
        QCOMPARE(hints(), 0);
        QCOMPARE(shop.states(shop.withUser()), active);
    }
};

QTEST_GUILESS_MAIN(TestDatabaseUsers)
#include "tst_database_users.moc"
