// What a delete and its restore mean for the other features.
#include "server/maintenance/recovery_repository.h"
#include "tests/server/requests/submit/deleting_broker.h"
#include "tests/support/broker/notified_workflows.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::deleting_broker;
using test::noSecret;
using test::Reply;
using test::secretWith;

namespace {

QJsonObject changeOfOld(const QJsonObject &more = {})
{
    return DeletingBroker::patchOf(oldRef, {u"A"_s}, more);
}

/// The agent asks for a job. Returns why the request has failed, if the agent gets none.
QString failureAtClaim(DeletingBroker &broker, const QString &id)
{
    return broker.agent.claim().isEmpty() ? broker.request(id)[u"failure_reason"].toString()
                                          : QString();
}

void createAgain(DeletingBroker &broker)
{
    broker.change(broker.agent, changeOfOld(), noSecret(), secretWith(8, {u"A"_s}));
}

QString knownStateOfA(DeletingBroker &broker)
{
    const QJsonValue row =
        broker.read(u"/reports/known-values?email=developer@example.org"_s)[u"items"][0];
    return QString(row[u"state"].toString() + u' ' + row[u"note"].toString()).trimmed();
}

} // namespace

class TestDeleteInteractions : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void aRestoreUnderAWeakerRuleWarnsAndNeedsAVote()
    {
        DeletingBroker broker;
        const QString id = broker.executedDelete();
        broker.sql("UPDATE workflow_definitions SET min_approvers = 0, allow_self_approval = true");
        const QJsonObject restore = broker.undo(id).object();
        QCOMPARE(restore[u"status"], u"pending"_s);
        QCOMPARE(restore[u"required_approvals"], 1);
        QVERIFY(broker.warningsOf(restore[u"id"].toString()).contains(u"weaker_rule"_s));
        broker.grant(broker.idOf(developer), u"approver"_s, "{}");
        QCOMPARE(broker.vote(restore[u"id"].toString(), {}, developer).error(), u"self_approval"_s);

        broker.sql(
            "UPDATE workflow_definitions SET min_approvers = 2, allow_self_approval = false");
        const QString stricter = idIn(broker.undo(id));
        QCOMPARE(broker.request(stricter)[u"required_approvals"], 2);
        QVERIFY(!broker.warningsOf(stricter).contains(u"weaker_rule"_s));
    }

    void earlierChangeCannotBeUndoneUntilSecretIsRestored()
    {
        DeletingBroker broker;
        broker.agent.discover({{oldRef, 6}});
        const QString change =
            broker.change(broker.agent, changeOfOld(), secretWith(6, {u"A"_s}), versionSeven());
        const QString id = broker.executedDelete();
        QCOMPARE(broker.request(change, developer)[u"may_undo"], false);
        QVERIFY(refusalIn(broker.undo(change)).contains(u"Undo that request first: "_s + id));
        broker.executedRestore(id);
        // Neither request has changed a key, or the whole value.
        broker.sql("SET session_replication_role = replica; UPDATE access_requests SET "
                   "target_provider_config = target_provider_config || '{\"wholeValue\": true}' "
                   "WHERE id = '" +
                   change.toUtf8() + '\'');
        QVERIFY(broker.read(u"/requests/%1/undo"_s.arg(change), developer)[u"warnings"]
                    .toArray()
                    .isEmpty());
        broker.sql("SET session_replication_role = replica; UPDATE access_requests SET "
                   "target_provider_config = target_provider_config - 'wholeValue'");
        QCOMPARE(broker.warningsOf(idIn(broker.undo(change))), QStringList{u"undoes_a_change"_s});
    }

    void undoStillWarnsAboutNewerValueAfterRestore()
    {
        DeletingBroker broker;
        broker.agent.discover({{oldRef, 5}});
        const QString change = broker.change(broker.agent, changeOfOld(), secretWith(5, {u"A"_s}),
                                             secretWith(6, {u"A"_s}));
        broker.discoverSeven();
        broker.executedRestore(broker.executedDelete());
        QCOMPARE(broker.read(u"/requests/%1/undo"_s.arg(change), developer)[u"warnings"][0],
                 u"changed_since"_s);
    }

    void pendingRestoreDoesNotUndoLaterDelete()
    {
        DeletingBroker broker;
        const QString id = broker.executedDelete();
        const QString waiting = idIn(broker.undo(id));
        broker.executedRestore(id);
        broker.executedDelete();
        broker.approve(waiting);
        QVERIFY(failureAtClaim(broker, waiting).contains(u"may have deleted the secret again"));
        QVERIFY(refusalIn(broker.undo(id)).contains(u"only that deletion can be undone"));
    }

    void deleteAndRestoreDoNotSupportCorrectionOrScheduling()
    {
        DeletingBroker broker;
        const QString done = broker.executedDelete();
        const QString restore = idIn(broker.undo(done));
        const QString change = idIn(broker.trySubmit(changeOfOld()));
        const QString tomorrow = QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate);
        QVERIFY(
            broker.undo(done, {{u"not_before"_s, tomorrow}}).body.contains("cannot be scheduled"));
        QVERIFY(broker.undo(done, {{u"corrects_id"_s, change}}).body.contains("cannot correct"));
        broker.executedRestore(done);
        QVERIFY(broker.trySubmit(deleteOf(oldRef, {{u"corrects_id"_s, change}}))
                    .body.contains("cannot correct"));
        for (const QString &id : {restore, idIn(broker.trySubmit(deleteOf()))}) {
            QCOMPARE(broker.request(id, developer)[u"may_correct"], false);
            QCOMPARE(broker.trySubmit(changeOfOld({{u"corrects_id"_s, id}})).error(),
                     u"wrong_state"_s);
            QCOMPARE(broker.statusOf(id), u"pending"_s);
        }
    }

    void emergencyApprovalIsAllowedForRestoreButNotDelete()
    {
        DeletingBroker broker;
        broker.sql(
            "UPDATE workflow_definitions SET emergency_role_id = (SELECT id FROM roles WHERE "
            "name = 'approver')");
        const auto hurry = [&](const QString &id) {
            return broker.send("POST", u"/requests/%1/emergency"_s.arg(id),
                               {{u"reason"_s, u"down"_s}}, u"approver"_s);
        };
        const QString id = idIn(broker.trySubmit(deleteOf()));
        QVERIFY(!broker.request(id).contains(u"may_use_emergency"));
        QVERIFY(refusalIn(hurry(id)).startsWith(u"not_eligible: Deletions are not eligible"));
        const Reply call =
            broker.post(u"/api/v1/requests/%1/call-emergency"_s.arg(id), developer, "{}");
        QVERIFY(refusalIn(call).contains(u"Deletions are not eligible"));
        QCOMPARE(broker.vote(id).status, 200);
        broker.runDelete();
        const QString restore = idIn(broker.undo(id));
        QVERIFY(!broker.warningsOf(restore).contains(u"weaker_rule"_s));
        QCOMPARE(hurry(restore).object()[u"status"], u"approved"_s);
    }

    void deleteWaitsForEarlierChangeAndKeepsTargetVersion()
    {
        DeletingBroker broker;
        const QString id = idIn(broker.trySubmit(deleteOf()));
        const QString change = broker.submitApproved(changeOfOld());
        QCOMPARE(broker.vote(id).status, 200);
        QVERIFY(broker.warningsOf(change).contains(u"other_request_waits"_s));
        QVERIFY(broker.warningText(id, u"other_request_waits"_s).contains(u"changes this secret"));
        const QJsonObject first = broker.agent.claim(u"patch"_s);
        QCOMPARE(first[u"payload"][u"request_id"], change);
        QVERIFY(broker.agent.claim().isEmpty());
        broker.agent.write(first, versionSeven(), secretWith(8, {u"A"_s}));
        QVERIFY(broker.warningText(id, u"newer_change"_s).contains(u"This deletion will fail"));
        QCOMPARE(broker.agent.claim(u"patch"_s)[u"payload"][u"delete"][u"version"], u"7"_s);
    }

    void earlierChangeDoesNotRecreateDeletedSecret()
    {
        DeletingBroker broker;
        const QString pending = idIn(broker.trySubmit(changeOfOld()));
        broker.approvedDelete();
        const QString approved = broker.submitApproved(changeOfOld());
        broker.runDelete();
        QVERIFY(failureAtClaim(broker, approved).contains(u"was or may have been deleted"));
        QVERIFY(!broker.warningsOf(pending).contains(u"ends_undo"_s));
        QVERIFY(!broker.warningsOf(pending).contains(u"newer_change"_s));
        broker.approve(pending);
        QVERIFY(failureAtClaim(broker, pending).contains(u"was or may have been deleted"));
    }

    void earlierScheduledCreateDoesNotRecreateDeletedSecret()
    {
        DeletingBroker broker;
        broker.agent.discover({});
        const QString tomorrow = QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate);
        const QString id = broker.submitApproved(changeOfOld({{u"not_before"_s, tomorrow}}));
        broker.discoverSeven();
        broker.executedDelete();
        broker.sql(
            "UPDATE sync_jobs SET not_before = NULL, created_at = now() WHERE not_before > now()");
        QVERIFY(failureAtClaim(broker, id).contains(u"was or may have been deleted"));
    }

    void requestsFromBeforeDeleteFailOnRecreatedSecret_data()
    {
        QTest::addColumn<bool>("isRestored");
        QTest::newRow("created again") << false;
        QTest::newRow("restored") << true;
    }

    void requestsFromBeforeDeleteFailOnRecreatedSecret()
    {
        QFETCH(bool, isRestored);
        DeletingBroker broker;
        const QStringList earlier{idIn(broker.trySubmit(changeOfOld())),
                                  idIn(broker.trySubmit(broker.readOf(oldRef, {u"A"_s}))),
                                  idIn(broker.trySubmit(deleteOf()))};
        const QString deletion = broker.executedDelete();
        if (isRestored)
            broker.executedRestore(deletion);
        else
            createAgain(broker);
        for (const QString &id : earlier) {
            QVERIFY(broker.warningsOf(id).contains(u"deleted_since"_s));
            QVERIFY(!broker.warningsOf(id).contains(u"newer_change"_s));
            QCOMPARE(broker.vote(id, {{u"deletes_secret"_s, id == earlier.last()}}).status, 200);
        }
        const QString later = broker.submitApproved(changeOfOld());
        QCOMPARE(broker.agent.claim(u"patch"_s)[u"payload"][u"request_id"], later);
        for (const QString &id : earlier) {
            QCOMPARE(broker.statusOf(id), u"failed"_s);
            QVERIFY(!broker.request(id).contains(u"outcome"));
        }
        QCOMPARE(broker.page()[u"state"], u"present"_s);
    }

    void writeIsStoppedIfDeleteIsDetectedAfterJobWasClaimed()
    {
        DeletingBroker broker;
        broker.executedDelete();
        createAgain(broker);
        const QString id = broker.submitApproved(changeOfOld());
        const QJsonObject job = broker.agent.claim(u"patch"_s);
        const QJsonObject record{{u"version"_s, u"8"_s}, {u"exists"_s, true}};
        QCOMPARE(broker.agent.call(job, u"write"_s, record).status, 204);
        // As after a merge with the store that has the delete.
        broker.sql("SET session_replication_role = replica; UPDATE access_requests SET finished_at "
                   "= now() WHERE deletes_secret");
        QCOMPARE(broker.agent.call(job, u"write"_s, record).error(), u"wrong_state"_s);
        QCOMPARE(broker.page()[u"state"], u"present"_s);
        QCOMPARE(broker.agent.call(job, u"release"_s, {}).status, 204);
        QVERIFY(failureAtClaim(broker, id).contains(u"was or may have been deleted"));
        QCOMPARE(broker.request(id)[u"outcome"], u"unknown"_s);
    }

    void undoIsNotOfferedAfterSecretIsRecreated()
    {
        DeletingBroker broker;
        const QString change =
            broker.change(broker.agent, changeOfOld(), secretWith(6, {u"A"_s}), versionSeven());
        const QString deletion = broker.executedDelete();
        createAgain(broker);
        for (const QString &id : {change, deletion}) {
            QVERIFY(refusalIn(broker.undo(id)).contains(u"A restore never replaces"));
            QCOMPARE(broker.request(id, developer)[u"may_undo"], false);
        }
    }

    void oldKeyIsNotReportedAsCurrentAfterSecretIsRecreated_data()
    {
        QTest::addColumn<QJsonObject>("after");
        QTest::addColumn<QString>("state");
        QTest::newRow("keys told") << secretWith(8, {u"B"_s}) << u"replaced"_s;
        QTest::newRow("no keys told") << QJsonObject{{u"exists"_s, true}, {u"version"_s, u"8"_s}}
                                      << u"unclear not compared"_s;
    }

    void oldKeyIsNotReportedAsCurrentAfterSecretIsRecreated()
    {
        QFETCH(QJsonObject, after);
        DeletingBroker broker;
        broker.change(broker.agent, changeOfOld(), secretWith(6, {u"A"_s}), versionSeven());
        broker.executedDelete();
        broker.change(broker.agent, broker.patchOf(oldRef, {u"B"_s}), noSecret(), after);
        QTEST(knownStateOfA(broker), "state");
    }

    void changeAfterDeleteWarnsThatItPreventsRestore()
    {
        DeletingBroker broker;
        const QString id = broker.executedDelete();
        const QJsonObject draft{{u"target_provider_type"_s, u"vault"_s},
                                {u"target_secret_ref"_s, oldRef},
                                {u"target_keys"_s, QJsonArray{u"A"_s}}};
        const auto previewed = [&] {
            return test::textsOf(
                broker.send("POST", u"/requests/preview"_s, draft, developer).json()[u"warnings"]);
        };
        QCOMPARE(previewed(), QStringList{u"ends_undo"_s});
        const QString change = broker.submitApproved(changeOfOld());
        QVERIFY(broker.warningText(change, u"ends_undo"_s).contains(u"can no longer be undone"));
        broker.agent.write(broker.agent.claim(u"patch"_s), noSecret(), secretWith(8, {u"A"_s}));
        QCOMPARE(broker.page()[u"state"], u"present"_s);
        // After this loss, no undo is left to end.
        broker.agent.discover({});
        QCOMPARE(previewed(), QStringList{u"unseen_secret"_s});
        QCOMPARE(broker.request(id)[u"status"], u"executed"_s);
    }

    void readOfDeletedSecretWarnsUntilRestore()
    {
        DeletingBroker broker;
        const QString deletion = broker.executedDelete();
        const QStringList reads{idIn(broker.trySubmit(broker.readOf(oldRef, {u"A"_s}))),
                                idIn(broker.trySubmit(broker.readOf(oldRef, {})))};
        for (const QString &id : reads)
            QCOMPARE(broker.warningsOf(id), QStringList{u"deleted_secret"_s});
        broker.executedRestore(deletion);
        for (const QString &id : reads)
            QCOMPARE(broker.warningsOf(id), QStringList());
    }

    void competingRestoreAndChangeBothShowWarnings()
    {
        DeletingBroker broker;
        const QString deletion = broker.executedDelete();
        const QString change = idIn(broker.trySubmit(changeOfOld()));
        const QString restore = idIn(broker.undo(deletion));
        QVERIFY(broker.warningsOf(change).contains(u"other_request_waits"_s));
        QVERIFY(
            broker.warningText(restore, u"other_request_waits"_s).contains(u"restore will fail"));
        QVERIFY(!broker.warningsOf(restore).contains(u"newer_change"_s));
        broker.approve(restore);
        broker.runRestore();
        QVERIFY(broker.warningText(change, u"newer_change"_s).contains(u"would overwrite"));
    }

    void restoreWarnsAfterAnotherRequestRecreatesSecret()
    {
        DeletingBroker broker;
        const QString deletion = broker.executedDelete();
        broker.submitApproved(changeOfOld());
        const QString restore = idIn(broker.undo(deletion));
        broker.agent.write(broker.agent.claim(u"patch"_s), noSecret(), secretWith(8, {u"A"_s}));
        QVERIFY(broker.warningText(restore, u"newer_change"_s).contains(u"this one will fail"));
    }

    void changeToDeletedAwsSecretAdvisesUndoingDeleteFirst()
    {
        DeletingBroker broker;
        const QJsonObject inAws{{u"target_provider_type"_s, u"aws-sm"_s}};
        test::PlayedAgent aws(broker,
                              {{u"provider_type"_s, u"aws-sm"_s}, {u"cluster_name"_s, u"us"_s}},
                              deletingAbilities());
        aws.discover({{oldRef, 7}});
        const QString id = broker.approvedDelete(deleteOf(oldRef, inAws));
        QVERIFY(broker.warningText(id, u"deletes_secret"_s).contains(u"after 30 days"));
        aws.complete(aws.claim(u"patch"_s), {{u"secret"_s, noSecret()}});
        QJsonObject change = changeOfOld();
        change.insert(u"target_provider_type"_s, u"aws-sm"_s);
        QVERIFY(broker.warningText(idIn(broker.trySubmit(change)), u"ends_undo"_s)
                    .endsWith(u"Undo the deletion first."));
    }

    void readWaitsForDeleteAndTimedAccessResumesAfterRestore()
    {
        DeletingBroker broker;
        broker.sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        const QString access =
            broker.submitApproved(broker.readOf(oldRef, {u"A"_s}, {{u"access_seconds"_s, 600}}));
        const QJsonObject job = broker.agent.claim(u"read"_s);
        broker.agent.sendValue(job, u"A"_s);
        broker.agent.complete(job);
        const QString wraps = u"/requests/%1/wraps"_s.arg(access);
        const QString wrap = broker.read(wraps, developer)[0][u"id"].toString();
        QCOMPARE(broker.get(u"/api/v1%1/%2"_s.arg(wraps, wrap), developer).status, 200);

        const QString id = broker.approvedDelete();
        const QString read = broker.submitApproved(broker.readOf(oldRef, {u"B"_s}));
        const QJsonObject deletion = broker.begin();
        QVERIFY(broker.agent.claim().isEmpty());
        broker.agent.complete(deletion, {{u"secret"_s, noSecret()}});
        QVERIFY(failureAtClaim(broker, read).contains(u"was or may have been deleted"));
        const QJsonObject paused = broker.request(access, developer);
        QVERIFY(paused[u"progress_text"].toString().startsWith(u"Access is paused"));
        QCOMPARE(paused[u"may_reveal_again"], false);
        QCOMPARE(paused[u"may_end_access"], true);

        const auto statusOfNewRead = [&] {
            return broker.statusOf(idIn(broker.trySubmit(broker.readOf(oldRef, {u"A"_s}))));
        };
        createAgain(broker);
        QCOMPARE(statusOfNewRead(), u"pending"_s);
        const Reply again =
            broker.post(u"/api/v1/requests/%1/reveal-again"_s.arg(access), developer, "{}");
        QVERIFY(refusalIn(again).contains(u"was deleted"));
        broker.agent.discover({});
        broker.executedRestore(id);
        QCOMPARE(broker.request(access, developer)[u"may_reveal_again"], true);
        QCOMPARE(statusOfNewRead(), u"approved"_s);
    }

    void undoPermissionDependsOnSecretsCurrentProject_data()
    {
        QTest::addColumn<bool>("isHersToday");
        QTest::newRow("her project has got the secret") << true;
        QTest::newRow("her project has lost the secret") << false;
    }

    void undoPermissionDependsOnSecretsCurrentProject()
    {
        QFETCH(bool, isHersToday);
        DeletingBroker broker;
        const QString pia = u"pia"_s;
        const QString shop = broker.watchShop({{u"outside_changes"_s, true}});
        const QString crm =
            broker.create(u"/projects"_s, {{u"name"_s, u"crm"_s}}).value(u"id").toString();
        broker.create(u"/roles"_s,
                      {{u"name"_s, u"reader"_s},
                       {u"permissions"_s, QJsonArray{u"secret.list"_s, u"request.read_all"_s}}});
        broker.grant(broker.addUser(pia, {u"reader"_s}), developer,
                     R"({"project_id":")" + (isHersToday ? crm : shop).toUtf8() + "\"}");
        const QString id = broker.executedDelete();
        broker.sql("UPDATE environments SET project_id = '" + crm.toUtf8() + "'");

        QCOMPARE(broker.request(id, pia)[u"may_undo"], isHersToday);
        const QString history = u"/secrets/%1/history"_s.arg(broker.secretId(oldRef));
        QCOMPARE(broker.read(history, pia)[0][u"may_undo"], isHersToday);
        const Reply undo = broker.send("POST", u"/requests/%1/undo"_s.arg(id),
                                       {{u"justification"_s, u"mine"_s}}, pia);
        QCOMPARE(undo.status, isHersToday ? 201 : 403);
    }

    void undoMarksOriginalDeleteAsHiddenIfCallerCannotViewIt()
    {
        DeletingBroker broker;
        const QString pia = u"pia"_s;
        broker.addUser(pia, {developer});
        const QString id = broker.executedDelete();
        const QString undo = idIn(broker.send("POST", u"/requests/%1/undo"_s.arg(id),
                                              {{u"justification"_s, u"mine"_s}}, pia));
        QCOMPARE(broker.get(u"/api/v1/requests/"_s + id, pia).status, 404);
        const QJsonObject undone = broker.request(undo, pia).value(u"undone").toObject();
        QCOMPARE(undone[u"is_hidden"], true);
        QCOMPARE(undone.keys().join(u' '),
                 u"executed_at is_hidden requested_at version_after version_before"_s);
        QVERIFY(!broker.request(undo).value(u"undone").toObject().contains(u"is_hidden"));
    }

    void recreatedSecretThatDisappearsIsNotAttributedToEarlierDelete()
    {
        DeletingBroker broker;
        const auto text = [&] { return broker.page().value(u"keys_text").toString(); };
        const QJsonObject late = broker.agent.beginDiscovery();
        const QString id = broker.executedDelete();
        broker.agent.list(late, {{oldRef, 7}});
        broker.agent.complete(late);
        broker.agent.discover({});
        QVERIFY2(text().endsWith(id), qPrintable(text()));

        broker.agent.discover({{oldRef, 8}});
        broker.agent.discover({});
        QVERIFY2(text().contains(u"does not exist") && !text().contains(u"request"),
                 qPrintable(text()));
    }

    void knownValueOfDeletedSecretIsReportedAsUnclearUntilRestore()
    {
        DeletingBroker broker;
        broker.agent.discover({{oldRef, 6}});
        broker.change(broker.agent, changeOfOld(), secretWith(6, {u"A"_s}), versionSeven());
        QCOMPARE(knownStateOfA(broker), u"current"_s);
        const QString id = broker.executedDelete();
        QCOMPARE(knownStateOfA(broker), u"unclear secret is missing"_s);
        broker.executedRestore(id);
        QCOMPARE(knownStateOfA(broker), u"current"_s);
    }

    void restorePreservesAgeAndDueDate_data()
    {
        QTest::addColumn<bool>("hasNamesake");
        QTest::newRow("at once") << false;
        QTest::newRow("after another secret has had the name") << true;
    }

    void restorePreservesAgeAndDueDate()
    {
        QFETCH(bool, hasNamesake);
        DeletingBroker broker;
        const QString due = u"/secrets/%1/due"_s.arg(broker.secretId(oldRef));
        QCOMPARE(broker.send("PUT", due, {{u"due_at"_s, u"2040-01-01T00:00:00Z"_s}}).status / 100,
                 2);
        const QJsonObject before = broker.page();
        const QString id = broker.executedDelete();
        if (hasNamesake) {
            broker.change(broker.agent, changeOfOld({{u"due_at"_s, u"2041-01-01T00:00:00Z"_s}}),
                          noSecret(), secretWith(8, {u"A"_s}));
            broker.agent.discover({});
        }
        broker.executedRestore(id);
        const QJsonObject after = broker.page();
        for (const QString &member : {u"changed_at"_s, u"due_at"_s, u"version"_s})
            QVERIFY(before.contains(member) && after[member] == before[member]);
    }

    void deleteAndRestoreNeitherSetNorClearOutsideChangeFlag()
    {
        DeletingBroker broker;
        broker.watchShop({{u"outside_changes"_s, true}});
        broker.executedRestore(broker.executedDelete());
        broker.discoverSeven();
        QCOMPARE(broker.count("outside_changes"), 0);

        // A delete without a result explains that the secret is gone.
        const QString unknown = broker.approvedDelete();
        broker.agent.fail(broker.begin(), u"No answer."_s);
        broker.agent.discover({});
        QCOMPARE(broker.page()[u"state"], u"missing"_s);
        broker.executedRestore(unknown);
        QCOMPARE(broker.count("outside_changes"), 0);

        // Somebody restores the secret in the store.
        broker.executedDelete();
        broker.discoverSeven();
        QCOMPARE(broker.count("outside_changes WHERE kind = 'appeared'"), 1);
        const QJsonValue mark = broker.page()[u"changed_outside_at"];
        broker.executedRestore(broker.executedDelete());
        QVERIFY(mark.isString() && broker.page()[u"changed_outside_at"] == mark);
        QVERIFY(broker.warningsOf(idIn(broker.trySubmit(changeOfOld())))
                    .contains(u"changed_outside"_s));
    }

    void deleteApprovedBeforeDatabaseRecoveryNeverRuns()
    {
        DeletingBroker broker;
        const QString id = broker.approvedDelete();
        storage::Transaction tx(broker.db.database.connection());
        QCOMPARE(storage::recovery::endOpenWork(tx, u"Restored."_s, true).requests.size(), 1U);
        tx.commit();
        QVERIFY(broker.agent.claim().isEmpty());
        // The delete may have run after the backup. The recovery has ended all logins.
        QCOMPARE(broker
                     .post(u"/api/v1/requests/%1/undo"_s.arg(id), {}, R"({"justification":"back"})",
                           test::bearer(broker.login(developer)))
                     .status,
                 201);
    }

    void deleteAndRestoreDoNotStartGitOpsObservation()
    {
        DeletingBroker broker([](config::ServerConfig &config) { config.gitops.enabled = true; });
        const QByteArray observed = "audit_events WHERE action LIKE 'request.gitops%'";
        broker.executedRestore(broker.executedDelete());
        QCOMPARE(broker.count(observed), 0);
        broker.change(broker.agent, changeOfOld(), versionSeven(), secretWith(8, {u"A"_s}));
        QCOMPARE(broker.count(observed), 1);
    }

    void notificationsReportDeleteAndRestore()
    {
        const auto &identity = test::receiverIdentity().configuration;
        test::ScriptedHttpServer hook(test::always(204), identity);
        test::ScriptedHttpServer chat(test::always(200), identity);
        DeletingBroker broker(test::allowReceivers);
        // With periodic work, the server may also have asked for a discovery of the new store.
        broker.sql("UPDATE stores SET auto_discover = false; UPDATE sync_jobs SET status = "
                   "'expired', finished_at = now() WHERE status = 'queued'");
        test::setChannels(broker, {test::hookAt(hook), test::hookAt(chat, u"slack"_s)});
        const auto hasGot = [](const test::ScriptedHttpServer &receiver, const QByteArray &text) {
            return std::ranges::any_of(receiver.requests(),
                                       [&](const auto &call) { return call.body.contains(text); });
        };
        const QString id = idIn(broker.trySubmit(deleteOf()));
        QTRY_VERIFY(hasGot(chat, "wants to delete `shop/old`"));
        QVERIFY(hasGot(
            chat,
            "Deleting a secret does not revoke its values. Earlier versions remain readable"));
        QTRY_VERIFY(hasGot(hook, R"("deletes_secret":true)"));
        QCOMPARE(broker.vote(id).status, 200);
        broker.runDelete();
        idIn(broker.undo(id));
        QTRY_VERIFY(hasGot(hook, R"("restores_secret":true)"));
    }
};

QTEST_GUILESS_MAIN(TestDeleteInteractions)
#include "tst_delete_interactions.moc"
