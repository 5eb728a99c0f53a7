// A decision saves all its votes or none, and never passes something that its caller hasn't seen.
#include "tests/server/requests/confirm/decision_broker.h"
#include "tests/server/requests/sets/racing_calls.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::eachOf;
using test::Reply;

class TestDecisionRoutes : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<DecisionBroker> m_broker;
    const QStringList m_refs{u"dev/a"_s, u"dev/b"_s, u"dev/c"_s};

    Reply approve(const QStringList &ids, const QJsonObject &more = {})
    {
        return m_broker->decide(u"approve"_s, ids, approver, more);
    }

    void hotfix(const QString &ref, const QString &key = u"K"_s)
    {
        m_broker->approve(
            m_broker->submit(SetBroker::patchOf(ref, {key}), u"admin"_s).value(u"id").toString());
        m_broker->write(m_broker->agent.claim(u"patch"_s));
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<DecisionBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void newCommentStopsEveryKindOfApproval_data()
    {
        QTest::addColumn<QString>("action");
        QTest::addColumn<int>("count");
        QTest::addColumn<bool>("isSet");
        QTest::newRow("single") << u"approve"_s << 1 << false;
        QTest::newRow("similar") << u"approve"_s << 3 << false;
        QTest::newRow("set") << u"approve"_s << 3 << true;
        QTest::newRow("emergency") << u"emergency"_s << 1 << false;
        QTest::newRow("emergency for a set") << u"emergency"_s << 3 << true;
    }

    void newCommentStopsEveryKindOfApproval()
    {
        QFETCH(const QString, action);
        QFETCH(const int, count);
        QFETCH(const bool, isSet);
        const QString who = action == "approve"_L1 ? approver : m_broker->oncall;
        const QStringList ids =
            isSet ? m_broker->submitSet(m_refs) : m_broker->submitEach(m_refs.first(count));
        QJsonObject shown = m_broker->preview(ids, toDo(action), who);
        for (const QString &author : {colleague, developer, colleague}) {
            const QString text = u"Wait %1"_s.arg(m_broker->count("request_comments"));
            m_broker->comment(ids.last(), author, text);
            QVERIFY(isUnseen(m_broker->decide(action, ids, who, seeing(shown))));
            QJsonObject again = seeing(shown);
            again.insert(u"action"_s, action);
            shown = m_broker->preview(ids, again, who);
            QCOMPARE(ofConcerns(shown, u"quote"_s, u"is_new"_s), QStringList{text});
            QCOMPARE(itemIds(shown, u"has_update"_s), QStringList{ids.last()});
            QVERIFY(shown[u"update_text"].toString().endsWith(u" has a new comment."));
        }
        QCOMPARE(m_broker->count("approvals") + m_broker->count("emergencies"), 0);
        const Reply done = m_broker->decide(action, ids, who, seeing(shown));
        QCOMPARE(eachOf(done.json(), u"id"_s), ids);
        QCOMPARE(eachOf(done.json(), u"status"_s), QStringList(count, u"approved"_s));
        QCOMPARE(m_broker->jobCount(), count);
    }

    void ownCommentAndClearedWarningAreNotNew()
    {
        const QStringList ids = m_broker->submitEach({u"dev/a"_s, u"dev/b"_s, u"dev/a"_s});
        const QJsonObject shown = m_broker->preview(ids.first(2));
        QCOMPARE(ofConcerns(shown, u"code"_s), QStringList{u"other_request_waits"_s});
        m_broker->comment(ids[0], approver, u"Looks right"_s);
        QCOMPARE(m_broker->cancel(ids[2]).status, 200);
        // Nor does a comment on a request that is left out.
        m_broker->comment(ids[1], colleague, u"Do not approve"_s);
        QCOMPARE(approve({ids[0]}, seeing(shown)).status, 200);
    }

    void newVoteWarningOrCorrectionStopsApproval()
    {
        const QStringList ids = m_broker->submitSet({u"strict/a"_s, u"strict/b"_s, u"strict/c"_s});
        QJsonObject shown = m_broker->preview(ids);
        const auto updateAfterRefusal = [&] {
            if (!isUnseen(approve(ids.first(2), seeing(shown))))
                return u"not refused"_s;
            shown = m_broker->preview(ids, seeing(shown));
            return shown[u"update_text"].toString();
        };
        QCOMPARE(m_broker->vote(ids[2], colleague).status, 200);
        QCOMPARE(updateAfterRefusal(), u"The approvals have changed."_s);
        m_broker->submitId(changeOf(u"strict/c"_s));
        QCOMPARE(updateAfterRefusal(), u"This set has a new warning."_s);
        const QString corrected =
            m_broker->submitId(changeOf(u"strict/b"_s, {{u"corrects_id"_s, ids[1]}}));
        QCOMPARE(updateAfterRefusal(), u"The requester has corrected a request."_s);
        QVERIFY(!itemIds(shown).contains(ids[1]));
        QCOMPARE(approve(ids.first(2), seeing(shown)).error(), u"not_pending"_s);
        QVERIFY(itemIds(shown, u"needs_opt_in"_s).contains(corrected));
        QCOMPARE(approve(itemIds(shown), seeing(shown)).status, 200);
    }

    void singleRequestIsReturnedInFull()
    {
        const QString first = m_broker->submitId(changeOf(u"dev/a"_s));
        const QString id = m_broker->submitId(changeOf(u"dev/a"_s, {{u"corrects_id"_s, first}}));
        const QJsonValue decided = QJsonDocument::fromJson(approve({id}).body)[0];
        QVERIFY(decided[u"correction"].isObject());
        QCOMPARE(decided[u"correction"], m_broker->request(id).value(u"correction"));
    }

    void tokenIsCheckedForMemberThatNoLongerNeedsTheVote()
    {
        const QStringList ids = m_broker->submitSet(m_refs);
        const QJsonObject shown = m_broker->preview(ids);
        QCOMPARE(m_broker->vote(ids[0], colleague).status, 200);
        QVERIFY(isUnseen(approve({ids[0]}, seeing(shown))));
    }

    void tokenFromBeforeTheCallerCouldVoteIsRefused()
    {
        m_broker->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('reader', '["request.read_all"]'))");
        const QUuid reader = m_broker->addUser(u"reader"_s, {u"reader"_s});
        const QString id = m_broker->submitId(changeOf(m_refs[0]));
        const QJsonObject shown = m_broker->preview({id}, {}, u"reader"_s);
        QCOMPARE(m_broker->decide(u"approve"_s, {id}, u"reader"_s, seeing(shown)).error(),
                 u"not_eligible"_s);
        m_broker->grant(reader, approver, "{}");
        QVERIFY(isUnseen(m_broker->decide(u"approve"_s, {id}, u"reader"_s, seeing(shown))));
    }

    void hotfixToASecondKeyIsNew()
    {
        const QString id = m_broker->submitId(SetBroker::patchOf(m_refs[0], {u"K"_s, u"L"_s}));
        hotfix(m_refs[0]);
        const QJsonObject shown = m_broker->preview({id});
        hotfix(m_refs[0], u"L"_s);
        QVERIFY(isUnseen(approve({id}, seeing(shown))));
    }

    void rejectionAndWithdrawalAreNeverRefusedForUpdates()
    {
        for (const auto &[action, who] :
             {std::pair(u"reject"_s, approver), {u"withdraw"_s, developer}}) {
            for (const bool isRead : {false, true}) {
                const QStringList ids = m_broker->submitSet(m_refs, {}, isRead);
                const QJsonObject shown = m_broker->preview({ids[0]}, toDo(action), who);
                QCOMPARE(shown[u"is_all_or_none"], !isRead);
                m_broker->comment(ids[1], colleague, u"Hm"_s);
                QCOMPARE(m_broker->decide(action, itemIds(shown), who, seeing(shown)).status, 200);
                QCOMPARE(
                    m_broker->statuses(ids),
                    QStringList(3, who == approver ? u"rejected"_s : u"cancelled"_s).join(u' '));
            }
        }
    }

    void setIdStillEndsSetAfterItsFirstRequestWasCorrected()
    {
        QStringList ids = m_broker->submitSet(m_refs);
        const QStringList replaced = ids;
        for (const int at : {0, 1})
            ids[at] = m_broker->submitId(changeOf(m_refs[at], {{u"corrects_id"_s, ids[at]}}));
        QCOMPARE(m_broker->decide(u"withdraw"_s, {replaced[1]}, developer).error(),
                 u"not_pending"_s);
        QCOMPARE(m_broker->decide(u"withdraw"_s, {replaced[0]}, developer).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"cancelled cancelled cancelled"_s);
    }

    void refusedVoteFailsThemAllAndIsAudited()
    {
        const QStringList ids = m_broker->submitEach(m_refs);
        QCOMPARE(m_broker->cancel(ids[2]).status, 200);
        const Reply refused = approve({ids[0], ids[2], ids[1]});
        QCOMPARE(refused.error(), u"not_pending"_s);
        QCOMPARE(pointerOf(refused), u"/request_ids/1"_s);
        QVERIFY(refused.body.contains("dev/c"));
        QCOMPARE(m_broker->count("approvals") + m_broker->jobCount(), 0);
        const auto statusesOf = [&](const QString &id) {
            return m_broker->value("SELECT coalesce(string_agg(status, ' '), '') FROM audit_events "
                                   "WHERE action = 'request.approve' AND correlation_id = '" +
                                   id.toLatin1() + "'");
        };
        QCOMPARE(statusesOf(ids[0]), QString());
        QCOMPARE(statusesOf(ids[2]), u"denied"_s);
        QCOMPARE(m_broker->decide(u"approve"_s, {ids[0]}, developer).error(), u"self_approval"_s);
    }

    void eachRequestNeedsWhatItsOwnRouteNeeds()
    {
        const QStringList ids = m_broker->submitSet({u"strict/a"_s, u"strict/b"_s});
        QCOMPARE(m_broker->decide(u"withdraw"_s, ids).error(), u"forbidden"_s);
        const QByteArray token = m_broker->makeToken(u"admin"_s, R"(["request.read_all"])");
        QCOMPARE(m_broker->http
                     ->send({.method = "POST",
                             .path = u"/api/v1/decisions"_s,
                             .body = R"({"action":"withdraw","request_ids":[")" +
                                     ids[0].toLatin1() + "\"]}",
                             .headers = test::bearer(token)})
                     .error(),
                 u"missing_permission"_s);
        QCOMPARE(approve({ids[1]}).status, 200);
        QCOMPARE(approve(ids).error(), u"already_voted"_s);
        m_broker->update(ids[1], "fresh_login_seconds = 60");
        m_broker->sql("UPDATE sessions SET proven_at = now() - interval '2 minutes'");
        const Reply stale = m_broker->decide(u"approve"_s, ids, u"admin"_s);
        m_broker->sql("UPDATE sessions SET proven_at = now()");
        QCOMPARE(stale.error(), u"fresh_login_required"_s);
        QCOMPARE(m_broker->count("approvals"), 1);
    }

    void invalidInputIsRefused()
    {
        const QStringList ids = m_broker->submitEach(m_refs);
        QCOMPARE(pointerOf(approve({ids[0], ids[0]})), u"/request_ids/1"_s);
        QCOMPARE(pointerOf(approve({u"abc"_s})), u"/request_ids/0"_s);
        QCOMPARE(pointerOf(approve({})), u"/request_ids"_s);
        QCOMPARE(pointerOf(approve(QStringList(51, ids[0]))), u"/request_ids"_s);
        QCOMPARE(pointerOf(approve(ids, {{u"seen"_s, u"x"_s}})), u"/seen"_s);
        QCOMPARE(pointerOf(approve(ids, {{u"seen"_s, u""_s}})), u"/seen"_s);
        QCOMPARE(pointerOf(approve(ids, {{u"signature"_s, u"x"_s}})), u"/signature"_s);
        QCOMPARE(pointerOf(approve(ids, {{u"deletes_secret"_s, true}})), u"/deletes_secret"_s);
        QCOMPARE(pointerOf(m_broker->decide(u"reject"_s, ids, approver, {{u"text"_s, u" "_s}})),
                 u"/text"_s);
        QCOMPARE(pointerOf(m_broker->decide(u"accept"_s, ids)), u"/action"_s);
        QCOMPARE(pointerOf(m_broker->tryPreview(ids, {{u"include"_s, u"all"_s}})), u"/include"_s);
        QCOMPARE(approve({ids[0]}, {{u"deletes_secret"_s, true}}).error(), u"wrong_state"_s);
        QCOMPARE(m_broker->count("approvals"), 0);
    }

    void onlyATokenThatShowedANewerValueLetsItBeOverwritten_data()
    {
        QTest::addColumn<bool>("isSet");
        QTest::newRow("similar") << false;
        QTest::newRow("set") << true;
    }

    void onlyATokenThatShowedANewerValueLetsItBeOverwritten()
    {
        QFETCH(const bool, isSet);
        const auto submit = [&] {
            return isSet ? m_broker->submitSet(m_refs) : m_broker->submitEach(m_refs);
        };
        const QStringList blind = submit();
        hotfix(m_refs[0]);
        QCOMPARE(eachOf(approve(blind).json(), u"status"_s).first(), u"failed"_s);
        m_broker->forgetRequests();

        const QStringList ids = submit();
        QJsonObject shown = m_broker->preview(ids);
        for (int round = 0; round < 2; ++round) {
            hotfix(m_refs[0]);
            QVERIFY(isUnseen(approve(ids, seeing(shown))));
            shown = m_broker->preview(ids, seeing(shown));
            QCOMPARE(ofConcerns(shown, u"code"_s, u"stops_scripts"_s),
                     QStringList{u"newer_change"_s});
        }
        QCOMPARE(eachOf(approve(ids, seeing(shown)).json(), u"status"_s),
                 QStringList(3, u"approved"_s));
    }

    void newerOfTwoChangesToAKeyIsWrittenLast()
    {
        QStringList ids = m_broker->submitEach(QStringList(6, u"dev/a"_s));
        QCOMPARE(approve({ids.rbegin(), ids.rend()}).status, 200);
        for (const QString &id : std::as_const(ids)) {
            const QJsonObject job = m_broker->agent.claim(u"patch"_s);
            QCOMPARE(job.value(u"payload")[u"request_id"], id);
            m_broker->write(job);
        }
    }

    void replayHasNoValueChecksAndNeedsAccess()
    {
        m_broker->addUser(u"leaver"_s, {approver});
        const QJsonObject bad{{u"key_values"_s, QJsonObject{{u"K"_s, u"changeme"_s}}}};
        const QString id = m_broker->submitId(SetBroker::patchOf(u"strict/a"_s, {}, bad));
        const auto send = [&](const QString &path) {
            client::HttpHeaders headers = test::bearer(m_broker->tokenOf(u"leaver"_s));
            headers.emplace_back("Idempotency-Key", "one");
            return m_broker->http->send(
                {.method = "POST",
                 .path = u"/api/v1/decisions"_s + path,
                 .body = R"({"action":"approve","request_ids":[")" + id.toLatin1() + "\"]}",
                 .headers = headers});
        };
        QVERIFY(send(u"/preview"_s).body.contains("placeholder"));
        QCOMPARE(m_broker->count("idempotency_keys"), 0);
        const Reply first = send({});
        QCOMPARE(first.status, 200);
        QVERIFY(!first.body.contains("value_checks") && !first.body.contains("value problem"));
        QCOMPARE(send({}).body, first.body);
        m_broker->sql("DELETE FROM user_roles WHERE user_id = (SELECT id FROM users WHERE email = "
                      "'leaver@example.org')");
        QCOMPARE(send({}).status, 404);
    }

    void overlappingDecisionsOnTwoServersAreAllOrNone()
    {
        const auto other = m_broker->startAnother();
        const auto callFor = [](const QStringList &ids, const QString &who) {
            return RacingCall{.path = u"/decisions"_s,
                              .who = who,
                              .body = {{u"action"_s, u"approve"_s},
                                       {u"request_ids"_s, QJsonArray::fromStringList(ids)}}};
        };
        for (int round = 0; round < 6; ++round) {
            m_broker->forgetRequests();
            const QStringList ids =
                m_broker->submitEach(m_refs + QStringList{u"dev/d"_s, u"dev/e"_s});
            const QList<QStringList> parts{
                {ids[0], ids[1], ids[2]}, {ids[4], ids[2], ids[1]}, {ids[3], ids[4]}};
            const QList<int> statuses =
                raceOnTwoServers(*m_broker, *other,
                                 {callFor(parts[0], approver), callFor(parts[1], colleague),
                                  callFor(parts[2], u"admin"_s)});
            qsizetype approved = 0;
            for (qsizetype at = 0; at < parts.size(); ++at) {
                QVERIFY(statuses[at] == 200 || statuses[at] == 409);
                approved += statuses[at] == 200 ? parts[at].size() : 0;
            }
            QVERIFY(approved > 0);
            QCOMPARE(m_broker->count("approvals"), approved);
            QCOMPARE(m_broker->jobCount(), approved);
        }
    }
};

QTEST_GUILESS_MAIN(TestDecisionRoutes)
#include "tst_decision_routes.moc"
