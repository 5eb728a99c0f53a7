// The life of a delete and of its restore. tst_delete_interactions.cpp has the other features.
#include "tests/server/requests/submit/deleting_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::deleting_broker;
using test::PlayedAgent;
using test::Reply;

class TestRequestDelete : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void approversSeeWhatIsDeleted()
    {
        DeletingBroker broker;
        const QString id = idIn(broker.trySubmit(deleteOf()));
        const QJsonObject shown = broker.request(id);
        QCOMPARE(shown[u"type"], u"patch"_s);
        QCOMPARE(shown[u"deletes_secret"], true);
        QCOMPARE(shown[u"target_version"], u"7"_s);
        QCOMPARE(shown[u"target_keys"], QJsonValue(QJsonArray()));
        QVERIFY(!shown.contains(u"key_changes"));
        const QJsonValue summary = shown[u"summary"];
        QCOMPARE(summary[u"action"], u"delete the secret"_s);
        QVERIFY(summary[u"sentence"].toString().endsWith(
            u" wants to DELETE shop/old with all its keys, version 7."));
        QCOMPARE(test::eachOf(summary[u"tags"], u"text"_s), QStringList{u"delete"_s});
        QCOMPARE(summary[u"is_routine"], false);
        QCOMPARE(test::textsOf(shown[u"warning_texts"]),
                 QStringList{u"This request deletes the secret and all its keys. Applications will "
                             u"no longer be able to read it. Deleting a secret does not revoke its "
                             u"values. Earlier versions remain readable in Vault."_s});
        QCOMPARE(shown[u"approval_effect"],
                 u"If you approve, the secret will be deleted immediately."_s);
        const QJsonValue listed = broker.read(u"/requests?with_summary=true"_s)[0];
        QCOMPARE(listed[u"deletes_secret"], true);
        QCOMPARE(listed[u"summary"], summary);
    }

    void deleteRejectsValuesScheduleAndDueDate_data()
    {
        QTest::addColumn<QString>("member");
        QTest::addColumn<QJsonValue>("value");
        const QString tomorrow = QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate);
        QTest::newRow("values") << u"key_values"_s << QJsonValue(QJsonObject{{u"A"_s, u"v"_s}});
        QTest::newRow("time") << u"not_before"_s << QJsonValue(tomorrow);
        QTest::newRow("due date") << u"due_at"_s << QJsonValue(tomorrow);
    }

    void deleteRejectsValuesScheduleAndDueDate()
    {
        QFETCH(QString, member);
        QFETCH(QJsonValue, value);
        DeletingBroker broker;
        const Reply refused = broker.trySubmit(deleteOf(oldRef, {{member, value}}));
        QCOMPARE(refused.error(), u"invalid_value"_s);
        QVERIFY2(refused.body.contains("A deletion ") && refused.body.contains(member.toLatin1()),
                 refused.body.constData());
    }

    void deleteFlagIsRequiredAndReadsAndInternalFieldsAreRejected()
    {
        DeletingBroker broker;
        QJsonObject body = deleteOf();
        QCOMPARE(broker.send("POST", u"/requests/read"_s, body, developer).status, 400);
        body.insert(u"deletes_secret"_s, false);
        QCOMPARE(broker.trySubmit(body).error(), u"invalid_value"_s);
        body.insert(u"restores_secret"_s, true);
        QCOMPARE(broker.trySubmit(body).status, 400);
        QCOMPARE(broker.trySubmit(deleteOf(oldRef, {{u"target_version"_s, u"6"_s}})).status, 400);
        QCOMPARE(broker.count("access_requests"), 0);
    }

    void errorAndPreviewExplainWhyDeleteIsImpossible()
    {
        DeletingBroker broker;
        const auto isRefused = [&](const QJsonObject &body, const QString &cause) {
            const QString refusal = refusalIn(broker.trySubmit(body));
            QJsonObject draft = body;
            draft.remove(u"justification"_s);
            const QJsonObject preview =
                broker.send("POST", u"/requests/preview"_s, draft, developer).object();
            return refusal.startsWith(u"wrong_state") && refusal.contains(cause) &&
                   preview[u"warnings"][0] == u"cannot_delete"_s &&
                   preview[u"warning_texts"][0].toString().contains(cause);
        };
        QVERIFY(isRefused(deleteOf(u"shop/odl"_s),
                          u"No agent has reported this secret. Check the name"_s));
        for (const QString &type : {u"kubernetes"_s, u"gcp-sm"_s})
            QVERIFY(isRefused(deleteOf(type == u"gcp-sm" ? u"old"_s : oldRef,
                                       {{u"target_provider_type"_s, type}}),
                              u"only if it can be restored"_s));
        broker.agent.discover(
            {}, {{u"items"_s, QJsonArray{QJsonObject{{u"secret_ref"_s, u"bare"_s}}}}});
        QVERIFY(isRefused(deleteOf(u"bare"_s), u"reported this secret's version"_s));
        QVERIFY(isRefused(deleteOf(), u"no longer exists in its store"_s));

        // The agent of another store does not help.
        PlayedAgent older(broker, test::servedVault(u"us"_s, u"kv"_s));
        older.discover({{oldRef, 1}});
        QVERIFY(isRefused(deleteOf(oldRef, {{u"cluster_name"_s, u"us"_s}}), u"upgrade"_s));
        broker.sql("UPDATE store_agents SET is_current = false WHERE reported_name = 'us'");
        QVERIFY(isRefused(deleteOf(oldRef, {{u"cluster_name"_s, u"us"_s}}), u"No agent serves"_s));
        QCOMPARE(broker.count("access_requests"), 0);
    }

    void theRequesterMustBeAllowedToListTheSecret()
    {
        DeletingBroker broker;
        broker.create(u"/roles"_s, {{u"name"_s, u"blind"_s},
                                    {u"permissions"_s, QJsonArray{u"secret.request"_s}}});
        broker.addUser(u"blind"_s, {u"blind"_s});
        for (const QString &ref : {oldRef, u"shop/none"_s})
            QVERIFY(refusalIn(broker.trySubmit(deleteOf(ref), u"blind"_s))
                        .startsWith(u"missing_permission: You need the permission secret.list"));
        QCOMPARE(broker.count("audit_events WHERE action = 'request.submit' AND status = 'denied'"),
                 2);
    }

    void approvalMustExplicitlyAcknowledgeDelete()
    {
        DeletingBroker broker;
        const QString id = idIn(broker.trySubmit(deleteOf()));
        for (const QJsonObject &body : {QJsonObject(), QJsonObject{{u"deletes_secret"_s, false}}}) {
            const QString refusal = refusalIn(broker.vote(id, body));
            QVERIFY2(refusal.startsWith(u"wrong_state: Your vote was not counted: this request "
                                        u"DELETES the secret “shop/old”") &&
                         refusal.contains(u"browser"),
                     qPrintable(refusal));
        }
        QCOMPARE(broker.count("approvals"), 0);
        QCOMPARE(broker.count("sync_jobs WHERE request_id IS NOT NULL"), 0);
        QCOMPARE(broker.vote(id).object()[u"status"], u"approved"_s);

        const QString change = idIn(broker.trySubmit(broker.patchOf(oldRef, {u"A"_s})));
        QCOMPARE(broker.vote(change).error(), u"wrong_state"_s);
        // A rejection needs no member.
        QCOMPARE(broker
                     .send("POST", u"/requests/%1/reject"_s.arg(id), {{u"reason"_s, u"no"_s}},
                           u"approver"_s)
                     .status,
                 200);
    }

    void zeroApprovalWorkflowAutoApprovesDeleteAndRestore()
    {
        DeletingBroker broker;
        broker.sql("UPDATE workflow_definitions SET min_approvers = 0");
        const QJsonObject made = broker.submit(deleteOf());
        QCOMPARE(made[u"status"], u"approved"_s);
        broker.runDelete();
        QCOMPARE(broker.undo(made[u"id"].toString()).object()[u"status"], u"approved"_s);
    }

    void deleteAndRestoreRequireCapableAgent()
    {
        DeletingBroker broker;
        const QJsonObject store = test::servedVault(u"eu"_s, u"kv"_s);
        PlayedAgent older(broker, store, PlayedAgent::allAbilities() << u"any_names"_s);
        PlayedAgent unrecorded(broker, store, {u"delete"_s});
        const auto takesNone = [&] {
            return older.claim().isEmpty() && unrecorded.claim().isEmpty();
        };
        const QString id = broker.approvedDelete();
        QVERIFY(takesNone());
        const auto setStatus = [&](const QByteArray &status) {
            broker.sql("UPDATE agents SET status = '" + status + "' WHERE id = '" +
                       broker.agent.id().toLatin1() + '\'');
        };
        setStatus("stale");
        QVERIFY(broker.warningsOf(id).contains(u"no_deleting_agent"_s));
        setStatus("active");
        QVERIFY(!broker.warningsOf(id).contains(u"no_deleting_agent"_s));
        broker.runDelete();
        broker.approve(idIn(broker.undo(id)));
        QVERIFY(takesNone());
        broker.runRestore();
    }

    void deletingSecretWithSpecialNameNeedsAgentWithBothCapabilities()
    {
        DeletingBroker broker;
        const QJsonObject store = test::servedVault(u"eu"_s, u"kv"_s);
        PlayedAgent older(broker, store, PlayedAgent::allAbilities() << u"any_names"_s);
        PlayedAgent plain(broker, store, PlayedAgent::allAbilities() << u"delete"_s);
        broker.agent.discover({{u"shop/100%"_s, 7}});
        const QString id = broker.approvedDelete(deleteOf(u"shop/100%"_s));
        QVERIFY(older.claim().isEmpty() && plain.claim().isEmpty());
        QVERIFY(!broker.warningsOf(id).contains(u"no_deleting_agent"_s));
        QCOMPARE(broker.agent.claim(u"patch"_s)[u"payload"][u"request_id"], id);
    }

    void deleteAndRestoreJobsTargetApprovedVersion()
    {
        DeletingBroker broker;
        const QString id = idIn(broker.trySubmit(deleteOf()));
        broker.agent.discover({{oldRef, 8}});
        QCOMPARE(broker.vote(id).status, 200);
        const QJsonObject job = broker.begin();
        QJsonObject wanted{{u"version"_s, u"7"_s}, {u"version_created_at"_s, timeOfSeven}};
        QCOMPARE(job[u"payload"][u"delete"], QJsonValue(wanted));
        broker.agent.complete(job, {{u"secret"_s, test::noSecret()}});

        broker.approve(idIn(broker.undo(id)));
        const QJsonObject payload = broker.begin()[u"payload"].toObject();
        wanted.insert(u"request_id"_s, id);
        QCOMPARE(payload[u"restore"], QJsonValue(wanted));
        QVERIFY(!payload.contains(u"undo") && !payload.contains(u"delete"));
    }

    void aRestoreBringsTheSecretBack()
    {
        DeletingBroker broker;
        const QString id = broker.executedDelete();
        QCOMPARE(broker.page()[u"state"], u"missing"_s);
        QJsonObject shown = broker.request(id, developer);
        QCOMPARE(shown[u"progress_text"], u"An agent deleted the secret."_s);
        QCOMPARE(shown[u"version_before"], u"7"_s);
        QCOMPARE(shown[u"may_undo"], true);
        QCOMPARE(test::textsOf(broker.read(u"/requests/%1/undo"_s.arg(id), developer)[u"warnings"]),
                 QStringList{u"restores_secret"_s});

        const QString restore = idIn(broker.undo(id));
        shown = broker.request(restore);
        QCOMPARE(shown[u"status"], u"pending"_s);
        QCOMPARE(shown[u"restores_secret"], true);
        QCOMPARE(shown[u"deletes_secret"], false);
        QCOMPARE(shown[u"summary"][u"action"], u"restore the secret"_s);
        QCOMPARE(broker.warningsOf(restore), QStringList{u"restores_secret"_s});
        broker.approve(restore);
        broker.runRestore();
        QCOMPARE(broker.page()[u"state"], u"present"_s);
        QCOMPARE(test::eachOf(broker.page()[u"keys"], u"name"_s), (QStringList{u"A"_s, u"B"_s}));
        shown = broker.request(restore, developer);
        QCOMPARE(shown[u"progress_text"], u"An agent restored the secret."_s);
        QVERIFY(!shown.contains(u"key_changes"));
        QCOMPARE(shown[u"may_undo"], false);
        QVERIFY(refusalIn(broker.undo(restore)).contains(u"A restore cannot be undone"));
        QCOMPARE(broker.request(id)[u"undo"][u"request_id"], restore);
        QVERIFY(refusalIn(broker.undo(id)).contains(u"already been undone"));
    }

    void anyoneAllowedToRequestDeleteCanRequestRestore()
    {
        DeletingBroker broker;
        const QString pia = u"pia"_s;
        const auto undoBy = [&](const QString &who, const QString &id) {
            return broker.send("POST", u"/requests/%1/undo"_s.arg(id),
                               {{u"justification"_s, u"mine"_s}}, who);
        };
        const auto pageFor = [&](const QString &who) {
            return broker
                .read(u"/secrets/%1/details"_s.arg(broker.secretId(oldRef)), who)[u"keys_text"]
                .toString();
        };
        const QString change = broker.change(broker.agent, broker.patchOf(oldRef, {u"A"_s}),
                                             test::secretWith(6, {u"A"_s}), versionSeven());
        const QString pending = idIn(broker.trySubmit(deleteOf()));
        const QString id = broker.executedDelete();
        // Pia's project has got the secret only after the delete.
        const QString project = broker.watchShop({{u"outside_changes"_s, true}});
        broker.grant(broker.addUser(pia), developer,
                     R"({"project_id":")" + project.toUtf8() + "\"}");
        broker.grant(broker.addUser(u"far"_s), developer, R"({"secret_ref_prefix":"crm/"})");
        broker.create(u"/roles"_s, {{u"name"_s, u"blind"_s},
                                    {u"permissions"_s, QJsonArray{u"secret.request"_s}}});
        broker.addUser(u"blind"_s, {u"blind"_s});
        broker.grant(broker.addUser(u"onlooker"_s), developer, R"({"secret_ref_prefix":"crm/"})");
        broker.create(u"/roles"_s,
                      {{u"name"_s, u"lister"_s}, {u"permissions"_s, QJsonArray{u"secret.list"_s}}});
        broker.grant(broker.idOf(u"onlooker"_s), u"lister"_s, "{}");

        QVERIFY(pageFor(pia).contains(u"developer@example.org"));
        QVERIFY(pageFor(pia).endsWith(u"sbctl request undo "_s + id));
        const QString bare = pageFor(u"onlooker"_s);
        QVERIFY(bare.contains(u"A request deleted it on") && !bare.contains(id) &&
                !bare.contains(u'@'));
        for (const QString &who : {u"far"_s, u"blind"_s, u"onlooker"_s})
            QCOMPARE(undoBy(who, id).status, 404);
        QCOMPARE(undoBy(pia, pending).status, 404);
        // As a teammate, she sees the finished change, but its secret is gone.
        QCOMPARE(undoBy(pia, change).status, 409);

        const Reply restore = undoBy(pia, id);
        QCOMPARE(restore.object()[u"status"], u"pending"_s);
        QVERIFY(!restore.body.contains("retired"));
        for (const QString &part : {u""_s, u"/timeline"_s, u"/comments"_s})
            QCOMPARE(broker.get(u"/api/v1/requests/"_s + id + part, pia).status, 404);
        broker.approve(idIn(restore));
        broker.runRestore();
        QCOMPARE(pageFor(pia), u"2 keys."_s);
        QCOMPARE(undoBy(u"far"_s, id).status, 404);
    }

    void fileStoreSupportsDeleteAndRestore()
    {
        DeletingBroker broker;
        PlayedAgent files(broker, {{u"provider_type"_s, u"file"_s}, {u"cluster_name"_s, u"disk"_s}},
                          deletingAbilities());
        files.discover({{oldRef, 123}});
        const QString id =
            broker.approvedDelete(deleteOf(oldRef, {{u"target_provider_type"_s, u"file"_s}}));
        QVERIFY(broker.request(id)[u"summary"][u"sentence"].toString().endsWith(u"all its keys."));
        files.complete(files.claim(u"patch"_s), {{u"secret"_s, test::noSecret()}});
        QCOMPARE(broker.undo(id).object()[u"target_version"], u"123"_s);
    }

    void unverifiedSuccessFailsWithUnknownOutcome_data()
    {
        QTest::addColumn<bool>("isRestore");
        QTest::addColumn<QJsonObject>("report");
        const auto seen = [](const QJsonObject &secret) {
            return QJsonObject{{u"secret"_s, secret}, {u"wrote_nothing"_s, true}};
        };
        QTest::newRow("delete, nothing told") << false << QJsonObject();
        QTest::newRow("delete, still there") << false << seen(versionSeven());
        QTest::newRow("restore, nothing told") << true << QJsonObject();
        QTest::newRow("restore, still gone") << true << seen(test::noSecret());
        QTest::newRow("restore, other version") << true << seen(test::secretWith(8, {}));
    }

    void unverifiedSuccessFailsWithUnknownOutcome()
    {
        QFETCH(bool, isRestore);
        QFETCH(QJsonObject, report);
        DeletingBroker broker;
        QString id = isRestore ? broker.executedDelete() : broker.approvedDelete();
        if (isRestore) {
            id = idIn(broker.undo(id));
            broker.approve(id);
        }
        const QJsonObject job = broker.agent.claim(u"patch"_s);
        broker.agent.complete(job, report);
        // The agent may not have got the answer.
        broker.agent.complete(job, report);
        const QJsonObject shown = broker.request(id);
        QCOMPARE(shown[u"status"], u"failed"_s);
        QCOMPARE(shown[u"outcome"], u"unknown"_s);
        QVERIFY(shown[u"what_to_check"].toString().startsWith(
            isRestore ? u"An agent may have restored"_s : u"An agent may have deleted"_s));
        QCOMPARE(broker.page()[u"state"], isRestore ? u"missing"_s : u"present"_s);
        QCOMPARE(broker.count("access_requests WHERE undone_by_id IS NOT NULL"), 0);
    }

    void onlyADeleteThatMayHaveHappenedCanBeUndone()
    {
        DeletingBroker broker;
        const QString failed = broker.approvedDelete();
        QVERIFY(refusalIn(broker.undo(failed)).contains(u"No agent has reported a result"));
        broker.agent.fail(broker.begin(), u"Vault denies it."_s, {{u"wrote_nothing"_s, true}});
        QVERIFY(refusalIn(broker.undo(failed)).contains(u"did not delete anything"));

        const QString unknown = broker.approvedDelete();
        broker.agent.fail(broker.begin(), u"No answer."_s);
        QCOMPARE(broker.request(unknown, developer)[u"may_undo"], true);
        // The server still takes the secret for present. That must not stop the restore.
        QCOMPARE(broker.statusOf(broker.executedRestore(unknown)), u"executed"_s);
    }

    void deleteCanBeCancelledOnlyBeforeAgentStartsWriting()
    {
        DeletingBroker broker;
        const auto cancel = [&](const QString &id) {
            return broker.send("POST", u"/requests/%1/cancel"_s.arg(id), {}, developer);
        };
        const QString id = broker.approvedDelete();
        const QJsonObject job = broker.agent.claim(u"patch"_s);
        QCOMPARE(cancel(id).status, 200);
        QCOMPARE(broker.agent.call(job, u"write"_s, {{u"version"_s, u"7"_s}}).error(),
                 u"claim_lost"_s);

        const QString begun = broker.approvedDelete();
        broker.begin();
        QVERIFY(refusalIn(cancel(begun)).contains(u"an agent may have deleted the secret"));
    }

    void theRestoreUsesTheVersionThatWasReallyDeleted()
    {
        DeletingBroker broker;
        const QString id = broker.approvedDelete();
        broker.runDelete(test::secretWith(8, {u"A"_s}));
        QCOMPARE(broker.statusOf(id), u"executed"_s);
        QVERIFY(broker.warningText(id, u"other_version_deleted"_s).endsWith(u"restore version 8."));
        broker.approve(idIn(broker.undo(id)));
        QCOMPARE(broker.agent.claim(u"patch"_s)[u"payload"][u"restore"],
                 QJsonValue(QJsonObject{{u"version"_s, u"8"_s}, {u"request_id"_s, id}}));
    }

    void historyReportAndTimelineShowDeleteAndRestore()
    {
        DeletingBroker broker;
        const QString id = broker.executedDelete();
        const QString restore = broker.executedRestore(id);
        const QJsonValue history =
            broker.read(u"/secrets/%1/history"_s.arg(broker.secretId(oldRef)));
        QVERIFY(history[0][u"text"].toString().endsWith(u" restored the secret."));
        QVERIFY(history[1][u"text"].toString().endsWith(u" deleted the secret."));
        const QJsonValue report = broker.read(u"/reports/requests"_s)[u"items"];
        for (const QJsonValue &rows : {history, report})
            QVERIFY(rows[0][u"restores_secret"].toBool() && !rows[0][u"deletes_secret"].toBool() &&
                    rows[1][u"deletes_secret"].toBool() && !rows[1][u"restores_secret"].toBool());

        for (const auto &[request, member, line] :
             {std::tuple(id, u"deletes_secret"_s, u" deleted the secret."_s),
              std::tuple(restore, u"restores_secret"_s, u" restored the secret."_s)}) {
            QStringList marked;
            const QJsonValue thread = broker.read(u"/requests/%1/timeline"_s.arg(request));
            for (const QJsonValue event : thread.toArray()) {
                if (event[u"data"][member].toBool())
                    marked.append(event[u"type"].toString());
            }
            marked.sort();
            QCOMPARE(marked.join(u' '), u"job.claim job.complete job.enqueue job.write "
                                        "request.approve request.submit request.transition"_s);
            QVERIFY(test::eachOf(thread, u"text"_s).join(u' ').contains(line));
        }
    }

    void deletedSecretIsTaggedAsDeletedNotMissing()
    {
        DeletingBroker broker;
        broker.executedDelete();
        const auto expectTag = [&](const QString &text, const QString &level) {
            const QJsonArray tags{QJsonObject{{u"text"_s, text}, {u"level"_s, level}}};
            QCOMPARE(broker.page()[u"tags"].toArray(), tags);
            QCOMPARE(broker.read(u"/secrets?status=missing"_s, developer)[u"items"][0][u"tags"]
                         .toArray(),
                     tags);
        };
        expectTag(u"deleted"_s, u"info"_s);
        // It has come back, and was lost again.
        broker.sql(
            "UPDATE secrets SET last_seen_at = now(), missing_at = now() WHERE status = 'missing'");
        expectTag(u"missing"_s, u"warning"_s);
    }
};

QTEST_GUILESS_MAIN(TestRequestDelete)
#include "tst_request_delete.moc"
