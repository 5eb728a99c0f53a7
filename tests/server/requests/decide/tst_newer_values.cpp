// A change never overwrites a value that is newer than its request, unless the approver who cast
// the deciding vote was shown that.
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::secretWith;
using test::textsOf;

class TestNewerValues : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;
    const QString m_db = u"app/db"_s;
    const QString m_other = u"other"_s;
    int m_version = 1;

    static QString timeIn(int seconds)
    {
        return QDateTime::currentDateTimeUtc().addSecs(seconds).toString(Qt::ISODateWithMs);
    }

    static QJsonObject stateAt(int version) { return secretWith(version, {u"K"_s, u"L"_s}); }

    QString submit(const QStringList &keys = {u"K"_s}, const QJsonObject &more = {})
    {
        return m_broker->submitId(SetBroker::patchOf(m_db, keys, more));
    }

    void runNext()
    {
        m_broker->agent.write(m_broker->agent.claim(u"patch"_s), stateAt(m_version),
                              stateAt(m_version + 1));
        ++m_version;
    }

    /// Lets another person change keys.
    QString hotfix(const QStringList &keys = {u"K"_s}, const QString &ref = {})
    {
        const QString id =
            m_broker->submit(SetBroker::patchOf(ref.isEmpty() ? m_db : ref, keys), m_other)
                .value(u"id")
                .toString();
        m_broker->approve(id);
        runNext();
        return id;
    }

    /// Lets a discovery find the next version, with this creation time.
    void changeInStore(const QString &createdAt = {})
    {
        QJsonObject item{{u"secret_ref"_s, m_db}, {u"version"_s, QString::number(++m_version)}};
        item.insert(u"version_created_at"_s, createdAt.isEmpty() ? timeIn(1) : createdAt);
        m_broker->agent.discover({}, {{u"items"_s, QJsonArray{item}}});
    }

    QStringList warningsOf(const QString &id)
    {
        return textsOf(m_broker->request(id).value(u"warnings"));
    }

    QString warningTextOf(const QString &id, const QString &who = approver)
    {
        return textsOf(m_broker->request(id, who).value(u"warning_texts")).join(u'\n');
    }

    test::Reply approveAsShown(const QString &id, const QString &who = approver)
    {
        return m_broker->act(u"approve"_s, id, who,
                             {{u"seen_warnings"_s, m_broker->request(id, who).value(u"warnings")}});
    }

    QString reasonOf(const QString &id)
    {
        return m_broker->request(id, developer).value(u"failure_reason").toString();
    }

    void makeDue() const
    {
        m_broker->sql("UPDATE sync_jobs SET created_at = now(), not_before = NULL WHERE status = "
                      "'queued'");
    }

    QJsonArray claimedBases()
    {
        return m_broker->agent.claim(u"patch"_s).value(u"payload")[u"bases"].toArray();
    }

    void reveal(const QStringList &keys)
    {
        const QString id = m_broker->submitApproved(SetBroker::readOf(m_db, keys));
        const QJsonObject job = m_broker->agent.claim(u"read"_s);
        for (const QString &key : keys)
            m_broker->agent.sendValue(job, key);
        m_broker->agent.complete(job, {{u"secret"_s, stateAt(m_version)}});
        m_broker->sql(
            "UPDATE secret_wraps w SET consumed_at = now(), consumed_by_user = "
            "r.requester_id FROM access_requests r WHERE r.id = w.request_id AND r.id = '" +
            id.toLatin1() + "'");
    }

    QJsonObject preview()
    {
        return m_broker
            ->send("POST", u"/requests/preview"_s,
                   {{u"type"_s, u"patch"_s},
                    {u"target_provider_type"_s, u"vault"_s},
                    {u"target_secret_ref"_s, m_db},
                    {u"target_keys"_s, QJsonArray{u"K"_s, u"L"_s, u"M"_s}}},
                   developer)
            .object();
    }

    QStringList outdatedKeys() { return textsOf(preview().value(u"outdated_keys")); }

private Q_SLOTS:

    void initTestCase()
    {
        m_broker = std::make_unique<SetBroker>();
        m_broker->addUser(m_other, {developer});
        m_broker->sql("UPDATE users SET display_name = 'Olga' WHERE email = 'other@example.org'");
        m_broker->grant(m_broker->idOf(colleague), u"oncall"_s, "{}");
    }

    void cleanupTestCase() { m_broker.reset(); }

    void init()
    {
        m_broker->forgetRequests();
        m_broker->sql("DELETE FROM secrets");
        m_version = 0;
        changeInStore(timeIn(-3600));
    }

    void scheduledChangeFailsAfterAHotfix()
    {
        const QString id = submit({u"K"_s, u"L"_s}, tomorrow());
        QCOMPARE(approveAsShown(id).status, 200);
        hotfix();
        makeDue();
        QVERIFY(m_broker->agent.claim().isEmpty());
        QCOMPARE(m_broker->statusOf(id), u"failed"_s);
        QVERIFY2(reasonOf(id).startsWith(
                     u"Nothing was written, because a later request from Olga changed “K” at 2"_s),
                 qPrintable(reasonOf(id)));
        QVERIFY(!m_broker->request(id).contains(u"outcome"));
        QCOMPARE(m_broker->count("audit_events WHERE metadata::text ~ 'Olga'"), 0);
    }

    void voteThatWasShownNothingFailsTheChange_data()
    {
        QTest::addColumn<QByteArray>("prefer");
        QTest::newRow("full response") << "return=representation"_ba;
        QTest::newRow("minimal response") << "return=minimal"_ba;
    }

    void voteThatWasShownNothingFailsTheChange()
    {
        QFETCH(const QByteArray, prefer);
        const QString id = submit();
        const QString later = hotfix();
        QCOMPARE(warningsOf(id), QStringList{u"newer_change"_s});
        QCOMPARE(m_broker->request(id).value(u"other_request_id").toString(), later);
        const test::Reply reply = m_broker->post(u"/api/v1/requests/%1/approve"_s.arg(id), approver,
                                                 "{}", {{"Prefer", prefer}});
        QCOMPARE(reply.object().value(u"status").toString(), u"failed"_s);
        QVERIFY(m_broker->agent.claim().isEmpty());
        QCOMPARE(m_broker->count("secret_wraps WHERE encrypted_value IS NOT NULL"), 0);
        QVERIFY(m_broker->get(u"/api/v1/requests/%1/timeline"_s.arg(id), developer)
                    .body.contains("a later request from Olga"));
    }

    void approverWhoWasShownCanOverwrite_data()
    {
        QTest::addColumn<QString>("verb");
        QTest::newRow("approval") << u"approve"_s;
        QTest::newRow("emergency") << u"emergency"_s;
    }

    void approverWhoWasShownCanOverwrite()
    {
        QFETCH(const QString, verb);
        const QString id = submit();
        hotfix();
        QJsonObject body{{u"seen_warnings"_s, QJsonArray{u"newer_change"_s}}};
        if (verb == "emergency"_L1)
            body.insert(u"reason"_s, u"outage"_s);
        QCOMPARE(m_broker->act(verb, id, colleague, body).status, 200);
        runNext();
        QCOMPARE(m_broker->statusOf(id), u"executed"_s);
        QCOMPARE(m_broker->count("audit_events WHERE metadata ->> 'may_overwrite_newer' = 'true' "
                                 "AND correlation_id = '" +
                                 id.toLatin1() + "'"),
                 1);
    }

    void onlyTheDecidingVoteCounts()
    {
        const QString ref = u"strict/db"_s;
        const QString id = m_broker->submitId(changeOf(ref));
        const QString later = m_broker->submitId(changeOf(ref));
        for (const QString &who : {approver, colleague})
            QCOMPARE(m_broker->vote(later, who).status, 200);
        runNext();
        QCOMPARE(approveAsShown(id).status, 200);
        QCOMPARE(m_broker->vote(id, colleague).object().value(u"status").toString(), u"failed"_s);
    }

    void approvalDoesNotCoverALaterHotfix()
    {
        const QString id = submit({u"K"_s}, tomorrow());
        hotfix();
        QCOMPARE(approveAsShown(id).object().value(u"status").toString(), u"approved"_s);
        hotfix();
        makeDue();
        QVERIFY(m_broker->agent.claim().isEmpty());
        QCOMPARE(m_broker->statusOf(id), u"failed"_s);
    }

    void requestsThatRunInOrderAreAllWritten()
    {
        const QString first = submit();
        const QString second = submit();
        m_broker->approve(first);
        runNext();
        hotfix({u"L"_s});
        QCOMPARE(warningsOf(second), QStringList());
        m_broker->approve(second);
        QCOMPARE(claimedBases(), (QJsonArray{QJsonObject{{u"keys"_s, QJsonArray{u"K"_s}},
                                                         {u"exists"_s, true},
                                                         {u"version"_s, u"3"_s}}}));
    }

    void warningNamesKeysAndWriterForThoseWhoMayKnow()
    {
        const QString id = submit({u"K"_s, u"L"_s});
        hotfix({u"L"_s, u"M"_s});
        QCOMPARE(warningTextOf(id), u"A later request from Olga (other@example.org) has changed "
                                    u"“L”. This request would overwrite that change."_s);
        QVERIFY(!warningTextOf(id, developer).contains(u"Olga"_s));
    }

    void colleaguesEarlierRequestIsStillMentionedOnceWritten()
    {
        const QString earlier = m_broker->submit(changeOf(m_db), m_other).value(u"id").toString();
        const QStringList ids = m_broker->submitSet({u"app/user"_s, m_db});
        m_broker->approve(earlier);
        runNext();
        QCOMPARE(warningTextOf(ids[1]),
                 u"Another request from Olga (other@example.org) has changed “K” since this one "
                 u"was first submitted. This request would overwrite that change."_s);
        QVERIFY(m_broker->get(u"/api/v1/requests?status=pending&with_summary=true"_s, approver)
                    .body.contains("changed since"));
        const QJsonValue concern =
            m_broker
                ->send("POST", u"/decisions/preview"_s,
                       {{u"action"_s, u"approve"_s}, {u"request_ids"_s, QJsonArray{ids[0]}}},
                       approver)
                .object()
                .value(u"concerns")
                .toArray()
                .at(0);
        QCOMPARE(concern[u"text"].toString(), warningTextOf(ids[1]));
        QVERIFY(!concern[u"stops_scripts"].toBool());
        for (const QString &id : ids)
            m_broker->approve(id);
        QCOMPARE(m_broker->claimAll().size(), 2);
    }

    void repeatedChangeIsWarnedAboutAHotfixInBetween()
    {
        QCOMPARE(m_broker->reject(submit(), colleague).status, 200);
        hotfix();
        const QString withdrawn = submit();
        QCOMPARE(warningsOf(withdrawn), QStringList{u"changed_by_colleague"_s});
        QCOMPARE(m_broker->cancel(withdrawn).status, 200);
        const QString id = submit();
        QVERIFY(warningTextOf(id).contains(u"Olga (other@example.org) has changed “K” since"_s));
        m_broker->approve(id);
        runNext();
        // The change has been made, so the next one repeats nothing.
        hotfix();
        QCOMPARE(warningsOf(submit()), QStringList());
    }

    void onlyRepeatedKeysCountFromTheFirstAttempt()
    {
        QCOMPARE(m_broker->reject(submit({u"K"_s, u"L"_s}), colleague).status, 200);
        m_broker->approve(submit({u"K"_s}));
        runNext();
        hotfix({u"K"_s, u"L"_s, u"M"_s});
        const QString text = warningTextOf(submit({u"K"_s, u"L"_s, u"M"_s}));
        QVERIFY2(text.contains(u"has changed “L” since"_s), qPrintable(text));
    }

    void keptValuesDateFromTheirFirstSubmission()
    {
        QString id = submit({u"K"_s, u"L"_s});
        hotfix({u"K"_s, u"L"_s});
        const auto correct = [&](const QString &kept, const QString &entered) {
            id = submit({entered},
                        {{u"corrects_id"_s, id},
                         {u"key_values"_s, QJsonObject{{kept, QJsonObject{{u"keep"_s, true}}}}}});
        };
        correct(u"K"_s, u"L"_s);
        correct(u"K"_s, u"L"_s);
        QCOMPARE(warningsOf(id), (QStringList{u"newer_change"_s, u"changed_by_colleague"_s}));
        correct(u"L"_s, u"K"_s);
        QCOMPARE(warningsOf(id), QStringList{u"changed_by_colleague"_s});
        hotfix({u"L"_s});
        correct(u"L"_s, u"K"_s);
        m_broker->approve(id);
        QVERIFY2(reasonOf(id).contains(u"changed “L” at"_s), qPrintable(reasonOf(id)));
    }

    void baseStaysBeforeAnOutsideChangeUnlessItWasShown_data()
    {
        QTest::addColumn<bool>("isShown");
        QTest::newRow("shown") << true;
        QTest::newRow("not shown") << false;
    }

    void baseStaysBeforeAnOutsideChangeUnlessItWasShown()
    {
        QFETCH(const bool, isShown);
        const QString id = submit();
        changeInStore();
        changeInStore();
        QVERIFY(warningsOf(id).contains(u"changed_in_store"_s));
        QCOMPARE((isShown ? approveAsShown(id) : m_broker->vote(id)).status, 200);
        const QJsonValue payload = m_broker->agent.claim(u"patch"_s).value(u"payload");
        QCOMPARE(payload[u"latest_version"][u"version"].toString(), u"3"_s);
        QCOMPARE(payload[u"bases"][0][u"version"].toString(), isShown ? u"3"_s : u"1"_s);
        // Version 1 was last seen before the submission.
        QCOMPARE(payload[u"bases"][0][u"submitted_at"].isString(), !isShown);
    }

    void outsideChangeFromBeforeTheSubmissionDoesNotCount()
    {
        const QString id = submit();
        changeInStore(timeIn(-60));
        QCOMPARE(warningsOf(id), QStringList());
        m_broker->approve(id);
        QCOMPARE(claimedBases().at(0)[u"version"].toString(), u"2"_s);
    }

    void outsideChangeWithoutATimeCountsAsNewer()
    {
        const QString id = submit();
        m_broker->approve(submit({u"L"_s}));
        // After a crash, an agent only knows the name of the version that it replaced.
        m_broker->agent.complete(m_broker->agent.claim(u"patch"_s),
                                 {{u"version_before"_s, u"2"_s}, {u"version_after"_s, u"3"_s}});
        m_broker->approve(id);
        QCOMPARE(claimedBases().at(0)[u"version"].toString(), u"1"_s);
    }

    void keysThatAnEarlierRequestRewroteGetTheirOwnBase()
    {
        const QString earlier = submit({u"K"_s});
        const QString id = submit({u"K"_s, u"L"_s});
        changeInStore();
        QCOMPARE(approveAsShown(earlier).status, 200);
        runNext();
        m_broker->approve(id);
        const QJsonArray bases = claimedBases();
        QCOMPARE(test::eachOf(bases, u"version"_s), (QStringList{u"3"_s, u"1"_s}));
        QCOMPARE(textsOf(bases.at(1)[u"keys"]), QStringList{u"L"_s});
    }

    void anyOutsideChangeFailsAChangeInAStoreWithoutVersions()
    {
        test::PlayedAgent files(*m_broker, {{u"provider_type"_s, u"file"_s}});
        files.discover({{m_db, 1}});
        const QString id = m_broker->submitPatch();
        // Seeing the same version again proves that the next one is newer than the request.
        files.complete(files.claim(), {{u"secret"_s, stateAt(1)}});
        files.discover({{m_db, 2}});
        m_broker->approve(id);
        QVERIFY2(reasonOf(id).contains(u"someone changed the secret in the store at"_s),
                 qPrintable(reasonOf(id)));
    }

    void listingFromAReplicaThatIsBehindIsIgnored()
    {
        changeInStore(timeIn(-5));
        m_version = 0;
        changeInStore(timeIn(-3600));
        QCOMPARE(m_broker->value("SELECT version FROM secrets"), u"2"_s);
    }

    void lastApproverOfASetIsWarnedAboutApprovedMembers()
    {
        const QStringList ids = m_broker->submitSet({m_db, u"app/user"_s});
        QCOMPARE(m_broker->vote(ids[0]).status, 200);
        const QJsonValue before = m_broker->request(ids[1]).value(u"warnings");
        hotfix();
        QVERIFY(warningsOf(ids[1]).contains(u"newer_value_in_set"_s));
        QVERIFY(warningTextOf(ids[1]).contains(u"Another secret in this set has changed"_s));
        QVERIFY(test::jsonText(m_broker->members(ids[0], approver).at(0).toObject())
                    .contains("newer_value_in_set"));
        QCOMPARE(
            m_broker->act(u"approve"_s, ids[1], approver, {{u"seen_warnings"_s, before}}).status,
            412);
        QCOMPARE(approveAsShown(ids[1]).status, 200);
        QCOMPARE(m_broker->claimAll().size(), 2);
    }

    void wholeSetFailsBeforeAnyMemberIsWritten_data()
    {
        QTest::addColumn<bool>("isScheduled");
        QTest::newRow("at the last vote") << false;
        QTest::newRow("at the first claim") << true;
    }

    void wholeSetFailsBeforeAnyMemberIsWritten()
    {
        QFETCH(const bool, isScheduled);
        const QStringList ids = m_broker->submitSet({u"app/user"_s, m_db, u"app/host"_s},
                                                    isScheduled ? tomorrow() : QJsonObject());
        for (const QString &id : ids.first(isScheduled ? 3 : 2))
            m_broker->approve(id);
        hotfix();
        if (isScheduled)
            makeDue();
        else
            m_broker->approve(ids[2]);
        QVERIFY(m_broker->claimAll().isEmpty());
        QCOMPARE(m_broker->statuses(ids), u"failed failed failed"_s);
        QVERIFY(reasonOf(ids[1]).contains(u"Olga"_s));
        QCOMPARE(reasonOf(ids[0]), u"Another request in the set failed."_s);
    }

    void undoNeverOverwritesALaterRequest()
    {
        const QString undone = hotfix();
        const QString id =
            m_broker->act(u"undo"_s, undone, m_other, {{u"justification"_s, u"back"_s}})
                .object()
                .value(u"id")
                .toString();
        hotfix();
        QCOMPARE(warningsOf(id).join(u' '), u"undo_may_fail undoes_a_change"_s);
        QCOMPARE(approveAsShown(id).object().value(u"status").toString(), u"failed"_s);
    }

    void undoKeepsNewerValuesByDefault()
    {
        const QString undone = hotfix();
        hotfix();
        const QJsonObject undo =
            m_broker->act(u"undo"_s, undone, m_other, {{u"justification"_s, u"back"_s}}).object();
        QCOMPARE(undo.value(u"overwrite_newer"), QJsonValue(false));
        m_broker->approve(undo.value(u"id").toString());
        QVERIFY(m_broker->agent.claim(u"patch"_s).value(u"payload")[u"keep_newer"].toBool());
    }

    void approversAreWarnedAboutAPartialUndo()
    {
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        for (const QJsonObject &job : m_broker->claimAll())
            m_broker->write(job);
        const QString partialUndo = u"partial_undo"_s;
        const QJsonObject single =
            m_broker->act(u"undo"_s, ids[0], developer, {{u"justification"_s, u"back"_s}}).object();
        QVERIFY(warningsOf(single.value(u"id").toString()).contains(partialUndo));
        for (const QString &id :
             m_broker->submitMembers({undoOf(ids[0]), undoOf(ids[1])}, u"undo"_s))
            QVERIFY(!warningsOf(id).contains(partialUndo));
    }

    void previewListsKeysThatOthersChangedSinceTheLastReveal()
    {
        hotfix({u"K"_s, u"L"_s});
        QCOMPARE(outdatedKeys(), QStringList());
        reveal({u"K"_s, u"L"_s});
        QCOMPARE(outdatedKeys(), QStringList());
        hotfix({u"K"_s, u"M"_s});
        QCOMPARE(outdatedKeys(), QStringList{u"K"_s});
        QVERIFY(preview()
                    .value(u"outdated_text")
                    .toString()
                    .startsWith(u"Someone else changed “K” on {time:"_s));
        m_broker->approve(submit());
        runNext();
        QCOMPARE(outdatedKeys(), QStringList());
        changeInStore();
        QCOMPARE(outdatedKeys(), (QStringList{u"K"_s, u"L"_s}));
        reveal({u"L"_s});
        QCOMPARE(outdatedKeys(), QStringList{u"K"_s});
    }

    // Must be last, because it disables the other requester.
    void erasingANameRemovesItFromFailureReasons()
    {
        const QString id = submit();
        hotfix();
        m_broker->approve(id);
        m_broker->setEnabled(m_other, false);
        const QString user = m_broker->idOf(m_other).toString(QUuid::WithoutBraces);
        QVERIFY(m_broker->send("POST", u"/users/%1/erase-name"_s.arg(user), {}).status < 300);
        QCOMPARE(reasonOf(id),
                 u"Nothing was written, because a later request changed the same secret."_s);
    }
};

QTEST_GUILESS_MAIN(TestNewerValues)
#include "tst_newer_values.moc"
