// Requests that remove keys or undo a change, and the agents that get their jobs.
#include "server/maintenance/archive_repository.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QScopeGuard>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestRequestUndo : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    BrokerFixture::BenchAgent m_agent;
    const QByteArray m_old = R"({"abilities":["versions","generate"]})";
    const QByteArray m_removing = R"({"abilities":["versions","generate","remove"]})";
    const QByteArray m_able = R"({"abilities":["versions","generate","remove","undo"]})";

    static QString pathOf(const QString &id) { return u"/api/v1/requests/"_s + id; }

    static QString idOf(const Reply &reply) { return reply.object()[u"id"].toString(); }

    Reply submit(const QByteArray &values, const QByteArray &provider = "vault")
    {
        return m_fixture->post(
            u"/api/v1/requests"_s, u"developer"_s,
            R"({"target_provider_type":")" + provider +
                R"(","target_secret_ref":"app/db","justification":"x","key_values":)" + values +
                '}');
    }

    Reply claim(const QByteArray &claimBody)
    {
        return m_fixture->asAgent(m_agent, "POST", u"/jobs/claim"_s, claimBody);
    }

    /// Returns the id of a change that an agent has reported with these versions.
    QString executed(const QString &before, const QString &after,
                     const QByteArray &provider = "vault",
                     const QByteArray &values = R"({"A":"v","B":{"remove":true}})")
    {
        QString id = idOf(submit(values, provider));
        m_fixture->approve(id);
        const QJsonObject job = claim(m_able).object();
        const QJsonObject end{{u"status"_s, u"succeeded"_s},
                              {u"version_before"_s, before},
                              {u"version_after"_s, after}};
        const Reply done = m_fixture->asAgent(
            m_agent, "POST", u"/jobs/%1/complete"_s.arg(job[u"id"].toString()),
            QJsonDocument(end).toJson(), {{"X-Claim-Id", job[u"claim_id"].toString().toLatin1()}});
        if (done.status != 204)
            qFatal("%s", done.body.constData());
        return id;
    }

    Reply undo(const QString &id, const QString &who = u"developer"_s, const QByteArray &more = {})
    {
        return m_fixture->post(pathOf(id) + u"/undo"_s, who,
                               R"({"justification":"back")" + more + '}');
    }

    static QByteArray overwriting(bool isAllowed)
    {
        return isAllowed ? R"(,"overwrite_newer":true)" : "";
    }

    bool warns(const QString &path, const QString &code, const QString &who = u"approver"_s)
    {
        return m_fixture->get(path, who).object()[u"warnings"].toArray().contains(code);
    }

    /// Claims the job of an undo, and ends it without a write. Returns its `keep_newer`.
    bool failUndo(const QString &error = u"Vault denies it."_s)
    {
        const QJsonObject job = claim(m_able).object();
        const QJsonObject end{
            {u"status"_s, u"failed"_s}, {u"error"_s, error}, {u"wrote_nothing"_s, true}};
        const Reply done = m_fixture->asAgent(
            m_agent, "POST", u"/jobs/%1/complete"_s.arg(job[u"id"].toString()),
            QJsonDocument(end).toJson(), {{"X-Claim-Id", job[u"claim_id"].toString().toLatin1()}});
        if (done.status != 204 || !job[u"payload"][u"undo"].isObject())
            qFatal("no undo has waited: %s", done.body.constData());
        return job[u"payload"][u"keep_newer"].toBool();
    }

    void beat(const QByteArray &body)
    {
        QCOMPARE(m_fixture->asAgent(m_agent, "POST", u"/heartbeat"_s, body).status, 204);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_fixture->grant(m_fixture->addUser(u"neighbour"_s), u"developer"_s,
                         R"({"secret_ref_prefix":"other/"})");
        m_fixture->grant(m_fixture->addUser(u"elsewhere"_s, {u"auditor"_s}), u"developer"_s,
                         R"({"secret_ref_prefix":"other/"})");
        m_agent = m_fixture->mintAgent();
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_fixture->sql("DELETE FROM access_requests; DELETE FROM sync_jobs; DELETE FROM secrets");
    }

    void keyRemovalMustBeExactlyRemoveTrue()
    {
        for (const char *entry :
             {R"({"remove":false})", R"({"remove":"true"})", R"({"remove":true,"generate":{}})"}) {
            const Reply refused = submit("{\"K\":"_ba + entry + '}');
            QCOMPARE(refused.status, 400);
            QVERIFY2(refused.body.contains("must be exactly"), refused.body.constData());
        }
        const QJsonObject made = submit(R"({"A":"v","B":{"remove":true}})").object();
        QCOMPARE(made[u"target_keys"], QJsonValue(QJsonArray{u"A"_s, u"B"_s}));
        QCOMPARE(made[u"removed_keys"], QJsonValue(QJsonArray{u"B"_s}));
        QCOMPARE(m_fixture->count("secret_wraps"), 1);
    }

    void keyRemovalRequiresCapableAgent()
    {
        const QString id = idOf(submit(R"({"A":"v","B":{"remove":true}})"));
        beat(m_old);
        QVERIFY(warns(pathOf(id), u"removes_keys"_s));
        QVERIFY(warns(pathOf(id), u"no_removing_agent"_s));
        beat(m_removing);
        QVERIFY(!warns(pathOf(id), u"no_removing_agent"_s));
        m_fixture->approve(id);
        // A newer change of the secret does not pass it.
        m_fixture->approve(idOf(submit(R"({"B":"again"})")));
        for (const QByteArray &claimBody : {"{}"_ba, m_old, R"({"abilities":["remove"]})"_ba})
            QCOMPARE(claim(claimBody).status, 204);
        const QJsonValue payload = claim(m_removing).object()[u"payload"];
        QCOMPARE(payload[u"remove"], QJsonValue(QJsonArray{u"B"_s}));
        QCOMPARE(payload[u"wraps"].toArray().size(), 1);
    }

    void undoTargetsSameKeysAndNeedsApproval()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        QVERIFY(m_fixture->get(pathOf(id), u"developer"_s).object()[u"may_undo"].toBool());
        beat(m_removing);
        const Reply made = undo(id);
        QCOMPARE(made.status, 201);
        const QJsonObject request = made.object();
        QCOMPARE(request[u"status"], u"pending"_s);
        QCOMPARE(request[u"undoes_id"], id);
        QCOMPARE(request[u"warnings"], QJsonValue(QJsonArray{u"no_undoing_agent"_s}));
        QVERIFY(warns(pathOf(idOf(made)), u"undoes_a_change"_s));
        const Reply corrected =
            undo(id, u"developer"_s, R"(,"corrects_id":")" + idOf(made).toLatin1() + '"');
        QCOMPARE(corrected.object()[u"undoes_id"], id);
        QCOMPARE(m_fixture->statusOf(idOf(made)), u"cancelled"_s);
        QCOMPARE(claim(m_able).status, 204);
        m_fixture->approve(idOf(corrected));
        QCOMPARE(claim(m_removing).status, 204);
        const QJsonValue payload = claim(m_able).object()[u"payload"];
        QCOMPARE(payload[u"target_secret_ref"], u"app/db"_s);
        QCOMPARE(payload[u"target_keys"], QJsonValue(QJsonArray{u"A"_s, u"B"_s}));
        QCOMPARE(payload[u"undo"][u"version_before"], u"3"_s);
        QCOMPARE(payload[u"undo"][u"version_after"], u"4"_s);
        QVERIFY(payload[u"remove"].isUndefined());
    }

    void onlyAnUndoWithAWarningMayOverwriteNewerValues()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        const auto failWith = [&](const QString &error, bool keepsNewer) {
            const QString back = idOf(undo(id, u"developer"_s, overwriting(!keepsNewer)));
            QCOMPARE(warns(pathOf(back), u"changed_since"_s), !keepsNewer);
            m_fixture->approve(back);
            QCOMPARE(failUndo(error), keepsNewer);
        };
        failWith(u"Vault denies it."_s, true);
        failWith(u"The undo would overwrite newer values: “A”."_s, true);
        QVERIFY(warns(pathOf(id) + u"/undo"_s, u"changed_since"_s, u"developer"_s));
        failWith(u"Vault denies it."_s, false);
    }

    void undoKeepsValuesWrittenAfterItsSubmission()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        // The second undo has the warning from the start, but only of the first of these changes.
        for (const int version : {4, 5}) {
            const QString back = idOf(undo(id, u"developer"_s, overwriting(version == 5)));
            QCOMPARE(warns(pathOf(back), u"changed_since"_s), version == 5);
            executed(QString::number(version), QString::number(version + 1));
            QVERIFY(warns(pathOf(back), u"undo_may_fail"_s));
            QVERIFY(!warns(pathOf(back), u"changed_since"_s));
            m_fixture->approve(back);
            QCOMPARE(m_fixture->statusOf(back), u"failed"_s);
        }
        m_fixture->approve(idOf(undo(id, u"developer"_s, overwriting(true))));
        QVERIFY(!failUndo());
    }

    void undoKeepsOutsideChangeDetectedAfterItsSubmission()
    {
        const QString back =
            idOf(undo(executed(u"3"_s, u"4"_s), u"developer"_s, R"(,"overwrite_newer":true)"));
        m_fixture->sql("UPDATE secrets SET version = '5', known_since = now()");
        QVERIFY(warns(pathOf(back), u"undo_may_fail"_s));
        m_fixture->approve(back);
        QVERIFY(failUndo());
    }

    void autoApprovedUndoOverwritesOnlyIfRequesterWasWarned()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        const auto overwritesNewer = [&] {
            return m_fixture->get(pathOf(id) + u"/undo"_s, u"developer"_s)
                .object()
                .value(u"overwrite_newer");
        };
        QCOMPARE(overwritesNewer(), QJsonValue(false));
        executed(u"4"_s, u"5"_s);
        QCOMPARE(overwritesNewer(), QJsonValue(true));
        m_fixture->sql("UPDATE workflow_definitions SET min_approvers = 0");
        const auto restore = qScopeGuard(
            [&] { m_fixture->sql("UPDATE workflow_definitions SET min_approvers = 1"); });
        undo(id, u"developer"_s, R"(,"overwrite_newer":true)");
        QVERIFY(!failUndo());
        // Even a failure that mentioned the newer value doesn't count as a warning.
        undo(id);
        QVERIFY(failUndo(u"The undo would overwrite newer values: “A”."_s));
        undo(id);
        QVERIFY(failUndo());
        undo(id, u"developer"_s, R"(,"overwrite_newer":false)");
        QVERIFY(failUndo());
    }

    void wholeValueChangeConflictsWithAnyKeyAndOptionIsInvalidForReads()
    {
        const QByteArray whole = R"(,"target_provider_config":{"wholeValue":true})";
        const QString other = idOf(submit(R"({"A":"v"})", "aws-sm"));
        const QString id = idOf(submit(R"({"value":"v"})" + whole, "aws-sm"));
        QVERIFY(warns(pathOf(id), u"replaces_whole_secret"_s));
        QVERIFY(warns(pathOf(id), u"other_request_waits"_s));
        QVERIFY(warns(pathOf(other), u"other_request_waits"_s));
        const Reply read = m_fixture->post(
            u"/api/v1/requests/read"_s, u"developer"_s,
            R"({"target_provider_type":"aws-sm","target_secret_ref":"app/db","justification":"x",
                "target_keys":["value"])" +
                whole + '}');
        QVERIFY2(read.body.contains("is only allowed for changes"), read.body.constData());
    }

    void callerCannotOverrideSecretOrVersionOfUndo()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        QCOMPARE(undo(id, u"neighbour"_s).status, 404);
        QCOMPARE(undo(id, u"elsewhere"_s).error(), u"missing_permission"_s);
        QCOMPARE(m_fixture->get(pathOf(id) + u"/undo"_s, u"elsewhere"_s).status, 403);
        QVERIFY(!m_fixture->get(pathOf(id), u"elsewhere"_s).object()[u"may_undo"].toBool());
        const QByteArray version = R"(,"undone":{"version_before":"1"})";
        for (const QByteArray &more : {R"(,"target_secret_ref":"other")"_ba, version})
            QCOMPARE(undo(id, u"developer"_s, more).status, 400);
        for (const QByteArray &more :
             {version, QByteArray(R"(,"undoes_id":")" + id.toLatin1() + '"')})
            QCOMPARE(submit(R"({"A":"v"})" + more).status, 400);
        QCOMPARE(m_fixture->count("access_requests"), 1);
    }

    void errorExplainsWhyUndoIsImpossible()
    {
        const QByteArray whole = R"({"value":"v"},"target_provider_config":{"wholeValue":true})";
        const std::pair<QString, const char *> cases[] = {
            {executed(u"1"_s, u"2"_s, "file"), "do not keep earlier versions"},
            {executed({}, {}), "did not record a version"},
            {executed({}, u"2"_s), "did not record a version"},
            {executed(u"2"_s, u"2"_s), "did not change anything"},
            {executed({}, u"2"_s, "aws-sm", whole), "created the secret"},
            {m_fixture->submitRead(), "is a read request"},
            {idOf(submit(R"({"A":"v"})")), "Only an executed change"}};
        for (const auto &[id, why] : cases) {
            const Reply refused = undo(id);
            QCOMPARE(refused.error(), u"wrong_state"_s);
            QVERIFY2(refused.body.contains(why), refused.body.constData());
            QCOMPARE(m_fixture->get(pathOf(id) + u"/undo"_s, u"developer"_s).error(),
                     u"wrong_state"_s);
            QVERIFY(!m_fixture->get(pathOf(id), u"developer"_s).object()[u"may_undo"].toBool());
        }
    }

    void undoWarnsAboutLaterChanges()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        const QString back = idOf(undo(id));
        const auto expect = [&](bool isChanged) {
            QCOMPARE(warns(pathOf(back), u"undo_may_fail"_s), isChanged);
            QCOMPARE(warns(pathOf(id) + u"/undo"_s, u"changed_since"_s, u"developer"_s), isChanged);
        };
        expect(false);
        m_fixture->sql("UPDATE secrets SET status = 'present', version = '4', known_since = now()");
        expect(false);
        m_fixture->sql("UPDATE secrets SET version = '5'");
        expect(true);
        m_fixture->sql("UPDATE secrets SET version = '3', known_since = now() - interval '1 hour'");
        expect(false);
        executed(u"4"_s, u"4"_s);
        expect(false);
        executed(u"4"_s, u"5"_s);
        expect(true);
    }

    void undoDoesNotWarnAboutLaterChangesToOtherKeys()
    {
        const QString undoPath = pathOf(executed(u"3"_s, u"4"_s)) + u"/undo"_s;
        const auto isWarned = [&] { return warns(undoPath, u"changed_since"_s, u"developer"_s); };
        const auto changeOtherKey = [&](const QString &before, const QString &after) {
            m_fixture->sql(R"(UPDATE access_requests SET target_keys = '["C"]' WHERE id = ')" +
                           executed(before, after).toLatin1() + '\'');
        };
        changeOtherKey(u"4"_s, u"5"_s);
        changeOtherKey(u"5"_s, u"6"_s);
        QVERIFY(!isWarned());
        m_fixture->sql("UPDATE secrets SET status = 'present', version = '6', known_since = now()");
        QVERIFY(!isWarned());
        // No request has written version 7, so nobody knows which keys it has changed.
        changeOtherKey(u"7"_s, u"8"_s);
        QVERIFY(isWarned());
    }

    void aChangeIsNotArchivedWhileItsUndoWaits()
    {
        const QString back = idOf(undo(executed(u"3"_s, u"4"_s)));
        const auto old = [&] {
            storage::Transaction tx(m_fixture->db.database.connection());
            return storage::ArchiveRepository(QDate::currentDate().addDays(2))
                .list(tx, domain::ArchiveKind::Request, {}, 10)
                .size();
        };
        QCOMPARE(old(), 0U);
        QCOMPARE(m_fixture->post(pathOf(back) + u"/cancel"_s, u"developer"_s).status, 200);
        QCOMPARE(old(), 2U);
    }

    /// Comes last, because it spoils the rules of the server.
    void undoIsValidatedLikeAnyChange()
    {
        const QString id = executed(u"3"_s, u"4"_s);
        const auto refusal = [&](const QByteArray &more = {}, const QString &who = u"developer"_s) {
            return undo(id, who, more).error();
        };
        const QByteArray waiting = idOf(submit(R"({"A":"v"})")).toLatin1();
        QCOMPARE(refusal(R"(,"requester_id":")" + waiting + '"'), u"identity_mismatch"_s);
        QCOMPARE(refusal(R"(,"not_before":"2020-01-01T00:00:00Z")"), u"invalid_value"_s);
        QCOMPARE(refusal(R"(,"corrects_id":")" + waiting + '"', u"admin"_s), u"forbidden"_s);
        QCOMPARE(refusal(R"(,"corrects_id":")" + id.toLatin1() + '"'), u"not_pending"_s);

        // Each fault is found before those above it.
        const std::pair<const char *, QString> faults[] = {
            // As if the role were deleted while the server evaluates the request.
            {"ALTER TABLE workflow_definitions DROP CONSTRAINT "
             "workflow_definitions_approver_role_id_fkey;"
             "UPDATE workflow_definitions SET approver_role_id = gen_random_uuid()",
             u"conflict"_s},
            {"UPDATE workflow_definitions SET approver_role_id = NULL, enabled = false",
             u"no_workflow"_s},
            // As if an older version had let the request name an environment for its rules.
            {"INSERT INTO projects (name) VALUES ('shop');"
             "INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects;"
             "INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) "
             "SELECT id, 'vault', 'shop/' FROM environments;"
             "UPDATE access_requests SET project_id = (SELECT id FROM projects), environment = "
             "'prod'",
             u"environment_mismatch"_s},
            {"UPDATE secrets SET store_id = NULL, cluster_name = '';"
             "UPDATE access_requests SET store_id = NULL, cluster_name = NULL",
             u"cluster_ambiguous"_s},
            {"UPDATE access_requests SET target_secret_ref = '../app'", u"invalid_target"_s}};
        for (const auto &[fault, code] : faults) {
            m_fixture->sql(fault);
            QCOMPARE(refusal(), code);
        }
        QCOMPARE(m_fixture->count("access_requests"), 2);
    }
};

QTEST_GUILESS_MAIN(TestRequestUndo)
#include "tst_request_undo.moc"
