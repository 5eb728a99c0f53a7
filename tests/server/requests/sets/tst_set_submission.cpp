// Submitting and checking a set, and correcting or undoing its members.
#include "server/requests/key_rules.h"
#include "server/requests/sets/set_rules.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::Reply;

class TestSetSubmission : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    static QJsonObject withValue(const QString &ref, const QString &value,
                                 const QJsonObject &more = {})
    {
        QJsonObject body = changeOf(ref, more);
        body.insert(u"key_values"_s, QJsonObject{{u"K"_s, value}});
        return body;
    }

    static QJsonArray check(SetBroker &broker, const QJsonArray &members,
                            const QString &type = u"patch"_s, const QString &who = developer)
    {
        return broker.send("POST", u"/request-sets/check"_s, setBodyOf(members, type), who)
            .object()
            .value(u"members")
            .toArray();
    }

    static QStringList pointersOf(const QJsonValue &problem)
    {
        return test::eachOf(problem[u"errors"], u"pointer"_s);
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void setHasIdOfFirstRequest()
    {
        const Reply reply = m_broker->trySubmitSet({changeOf(u"app/a"_s), changeOf(u"app/b"_s)});
        QCOMPARE(reply.status, 201);
        const QJsonArray members = reply.json().toArray();
        const QString id = members[0][u"id"].toString();
        for (const QJsonValue member : members) {
            QCOMPARE(member[u"set_id"], id);
            QCOMPARE(member[u"set"][u"action"], u"change 2 secrets"_s);
            QCOMPARE(member[u"set"][u"counts"][u"pending"], 2);
        }
        QCOMPARE(m_broker->count("audit_events WHERE action = 'request.submit' AND metadata ->> "
                                 "'set_id' = '" +
                                 id.toLatin1() + "'"),
                 2);
        QVERIFY(!m_broker->submit(changeOf(u"app/single"_s)).contains(u"set"));
    }

    void largestSetKeepsTheOrderInWhichItWasSent()
    {
        QStringList keys;
        while (keys.size() < domain::maxKeys)
            keys.append(u"KEY_%1"_s.arg(keys.size()));
        QStringList refs;
        QJsonArray bodies;
        for (int at = api::maxSetSize; at > 0; --at) {
            refs.append(u"app/%1"_s.arg(at));
            bodies.append(SetBroker::patchOf(refs.last(), keys));
        }
        const QJsonArray members = m_broker->trySubmitSet(bodies).json().toArray();
        QCOMPARE(test::eachOf(members, u"target_secret_ref"_s), refs);
        QCOMPARE(m_broker->inboxOf(approver), test::eachOf(members, u"id"_s));
    }

    void retryReplaysResponseWithoutValuesOrChecks()
    {
        const QByteArray body = test::jsonText(setBodyOf(
            {withValue(u"app/a"_s, u"changeme"_s), withValue(u"app/b"_s, u"changeme"_s)}));
        const auto send = [&] {
            return m_broker->post(u"/api/v1/request-sets"_s, u"admin"_s, body,
                                  {{"Idempotency-Key", "once"}});
        };
        const Reply first = send();
        QCOMPARE(first.status, 201);
        QCOMPARE(send().body, first.body);
        QCOMPARE(m_broker->count("access_requests"), 2);
        for (const char *text : {"changeme", "value_checks", "placeholder"})
            QVERIFY2(!first.body.contains(text), text);
    }

    void malformedSetIsRejected_data()
    {
        QTest::addColumn<QJsonObject>("body");
        QTest::addColumn<QString>("error");
        QTest::addColumn<QString>("pointer");
        const QJsonObject first = changeOf(u"app/a"_s);
        QJsonArray tooMany;
        for (int at = 0; at <= api::maxSetSize; ++at)
            tooMany.append(changeOf(u"app/%1"_s.arg(at)));
        const QString value = u"invalid_value"_s;
        const QString field = u"invalid_field"_s;
        QTest::newRow("no members") << setBodyOf({}) << value << u"/requests"_s;
        QTest::newRow("51 members") << setBodyOf(tooMany) << value << u"/requests"_s;
        QTest::newRow("unknown type") << setBodyOf({first}, u"delete"_s) << value << u"/type"_s;
        QTest::newRow("not an object") << setBodyOf({first, 1}) << field << u"/requests/1"_s;
        QTest::newRow("read among changes")
            << setBodyOf({first, SetBroker::readOf(u"app/b"_s, {u"K"_s})}) << field
            << u"/requests/1/target_keys"_s;
        QTest::newRow("undo without an ID") << setBodyOf({QJsonObject(), QJsonObject()}, u"undo"_s)
                                            << field << u"/requests/0/undoes_id"_s;
        const QString stranger = QUuid::createUuid().toString(QUuid::WithoutBraces);
        QTest::newRow("another requester")
            << setBodyOf({first, changeOf(u"app/b"_s, {{u"requester_id"_s, stranger}})})
            << u"identity_mismatch"_s << u"/requests/1/requester_id"_s;
    }

    void malformedSetIsRejected()
    {
        QFETCH(const QJsonObject, body);
        for (const QString &path : {u"/request-sets"_s, u"/request-sets/check"_s}) {
            const Reply refused = m_broker->send("POST", path, body, developer);
            QTEST(refused.error(), "error");
            QTEST(pointerOf(refused), "pointer");
        }
    }

    void oneMemberCanBeCheckedButNotSubmitted()
    {
        QCOMPARE(check(*m_broker, {changeOf(u"app/a"_s)}).size(), 1);
        QCOMPARE(pointerOf(m_broker->trySubmitSet({changeOf(u"app/a"_s)})), u"/requests"_s);
    }

    void singleRoutesPointToTheSetRoute()
    {
        const QString id = m_broker->submitSet(twoSecrets).first();
        for (const QJsonObject &link : {QJsonObject{{u"set_size"_s, 2}}, {{u"set_id"_s, id}}}) {
            for (const Reply &refused :
                 {m_broker->trySubmit(changeOf(u"app/a"_s, link)),
                  m_broker->trySubmit(SetBroker::readOf(u"app/a"_s, {}, link)),
                  m_broker->act(u"undo"_s, id, developer, link)}) {
                QCOMPARE(refused.error(), u"invalid_field"_s);
                QVERIFY2(refused.body.contains("/api/v1/request-sets"), refused.body.constData());
            }
        }
    }

    void oneRefusedMemberStopsTheWholeSet_data()
    {
        QTest::addColumn<QJsonObject>("body");
        QTest::addColumn<QString>("text");
        QTest::addColumn<QString>("pointer");
        const QString ref = u"/target_secret_ref"_s;
        const QJsonObject ask{{u"ask"_s, QJsonObject{{u"email"_s, u"admin@example.org"_s}}}};
        const QString unknown = QUuid::createUuid().toString(QUuid::WithoutBraces);
        QTest::newRow("same secret") << changeOf(u"app/a"_s) << u"already part"_s << ref;
        QTest::newRow("same secret, with its default mount")
            << changeOf(u"app/a"_s, SetBroker::inMount(u"secret"_s)) << u"already part"_s << ref;
        QTest::newRow("later time")
            << changeOf(u"app/b"_s, tomorrow()) << u"same time"_s << QString();
        QTest::newRow("value from a colleague")
            << changeOf(u"app/b"_s, {{u"key_values"_s, QJsonObject{{u"L"_s, ask}}}})
            << u"cannot ask"_s << QString();
        QTest::newRow("correction") << changeOf(u"app/b"_s, {{u"corrects_id"_s, unknown}})
                                    << u"correction"_s << u"/corrects_id"_s;
        QJsonObject wordy = changeOf(u"app/b"_s);
        wordy.insert(u"justification"_s, QString(4001, u'x'));
        QTest::newRow("long reason") << wordy << u"characters"_s << u"/justification"_s;
        QTest::newRow("kept value")
            << changeOf(u"app/b"_s,
                        {{u"key_values"_s, QJsonObject{{u"L"_s, QJsonObject{{u"keep"_s, true}}}}}})
            << u"can only be kept"_s << u"/key_values/L"_s;
    }

    void oneRefusedMemberStopsTheWholeSet()
    {
        QFETCH(const QJsonObject, body);
        QFETCH(const QString, text);
        QFETCH(const QString, pointer);
        const QJsonArray members{changeOf(u"app/a"_s), body, changeOf(u"app/c"_s)};
        const Reply refused = m_broker->trySubmitSet(members);
        QCOMPARE(refused.error(), u"invalid_value"_s);
        QVERIFY2(refused.body.contains(text.toUtf8()), refused.body.constData());
        QCOMPARE(pointerOf(refused), QString(u"/requests/1"_s + pointer));

        const QJsonArray results = check(*m_broker, members);
        QVERIFY(results[0][u"problem"].isUndefined() && results[2][u"problem"].isUndefined());
        const QJsonValue problem = results[1][u"problem"];
        QCOMPARE(problem[u"status"], 422);
        QVERIFY(problem[u"detail"].toString().contains(text));
        QCOMPARE(pointersOf(problem).value(0), pointer);
        QCOMPARE(m_broker->count("access_requests") + m_broker->count("secret_wraps"), 0);
    }

    void memberOutsideTheRequestersGrantsIsRefusedAndAudited()
    {
        const QString who = u"narrow"_s;
        m_broker->grant(m_broker->addUser(who), developer, R"({"secret_ref_prefix":"app/"})");
        const Reply refused =
            m_broker->trySubmitSet({changeOf(u"app/a"_s), changeOf(u"other/b"_s)}, u"patch"_s, who);
        QCOMPARE(refused.error(), u"missing_permission"_s);
        QCOMPARE(pointerOf(refused), u"/requests/1"_s);
        QCOMPARE(m_broker->count("access_requests"), 0);
        QCOMPARE(m_broker->count("audit_events WHERE action = 'request.submit' AND status = "
                                 "'denied' AND metadata ->> 'reason' LIKE 'You need%other/b%'"),
                 1);
    }

    void oneResponseListsTheValueProblemsOfAllMembers()
    {
        const QJsonObject checked{{u"check_values"_s, true}};
        const QJsonArray members{withValue(u"app/a"_s, u"changeme"_s, checked),
                                 withValue(u"app/b"_s, u"x7Kq-92mf-Lp3z"_s, checked),
                                 withValue(u"app/c"_s, u"changeme"_s, checked)};
        const Reply refused = m_broker->trySubmitSet(members);
        QCOMPARE(refused.status, 412);
        QCOMPARE(pointersOf(refused.object()),
                 QStringList({u"/requests/0/key_values/K"_s, u"/requests/2/key_values/K"_s}));
        QCOMPARE(pointersOf(check(*m_broker, members)[2][u"problem"]),
                 QStringList{u"/key_values/K"_s});
        QCOMPARE(m_broker->count("access_requests"), 0);
    }

    void smallMembersCountTogetherTowardTheStorageLimit()
    {
        QJsonArray members;
        for (int at = 0; at < api::maxSetSize; ++at)
            members.append(
                withValue(u"app/%1"_s.arg(at), QString(at < 25 ? 60'000 : 120'000, u'x')));
        QVERIFY(test::jsonText(setBodyOf(members)).size() > 4 * 1024 * 1024);
        QCOMPARE(m_broker->trySubmitSet(members).status, 201);
        m_broker->sql("UPDATE secret_wraps SET byte_length = 2000000");
        QCOMPARE(m_broker->trySubmit(members[0].toObject()).status, 201);
        QCOMPARE(m_broker->trySubmitSet({members[0], members[1]}).error(), u"rate_limited"_s);
    }

    void checkReturnsEachPreviewToThoseWhoMayListTheSecret()
    {
        const QJsonArray members{withValue(u"app/a"_s, {}), withValue(u"strict/b"_s, {})};
        const QJsonArray results = check(*m_broker, members);
        QCOMPARE(results.size(), 2);
        for (qsizetype at = 0; at < results.size(); ++at) {
            const QJsonObject draft{{u"type"_s, u"patch"_s},
                                    {u"target_provider_type"_s, u"vault"_s},
                                    {u"target_secret_ref"_s, members[at][u"target_secret_ref"]},
                                    {u"target_keys"_s, QJsonArray{u"K"_s}}};
            const Reply single = m_broker->send("POST", u"/requests/preview"_s, draft, developer);
            QCOMPARE(single.status, 200);
            QCOMPARE(results[at].toObject(), QJsonObject({{u"preview"_s, single.object()}}));
        }

        m_broker->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('asker', '["secret.request"]'))");
        m_broker->addUser(u"asker"_s, {u"asker"_s});
        const int denied = m_broker->count("audit_events WHERE status = 'denied'");
        QCOMPARE(check(*m_broker, members, u"patch"_s, u"asker"_s),
                 QJsonArray({QJsonObject(), QJsonObject()}));
        QCOMPARE(m_broker->count("audit_events WHERE status = 'denied'"), denied);
        QCOMPARE(m_broker->count("access_requests"), 0);
    }

    void setCanWaitForFirstAgentButNotForUnknownStore()
    {
        SetBroker broker;
        const auto inFiles = [](const QString &ref, const QJsonObject &more = {}) {
            QJsonObject body = changeOf(ref, more);
            body.insert(u"target_provider_type"_s, u"file"_s);
            return body;
        };
        const QJsonArray mistyped{inFiles(u"app/a"_s, {{u"cluster_name"_s, u"ue"_s}}),
                                  inFiles(u"app/b"_s)};
        QCOMPARE(broker.trySubmitSet(mistyped).error(), u"invalid_target"_s);
        QCOMPARE(check(broker, mistyped)[0][u"problem"][u"error"], u"invalid_target"_s);

        const QJsonArray members{inFiles(u"app/a"_s), inFiles(u"app/b"_s)};
        QVERIFY(check(broker, members)[1][u"problem"].isUndefined());
        QCOMPARE(broker.trySubmitSet(members).status, 201);
        QCOMPARE(broker.count("access_requests r JOIN stores s ON s.id = r.store_id WHERE "
                              "s.awaits_agent AND r.set_id IS NOT NULL"),
                 2);
    }

    void deletesRestoresSignedOrdersAndDatabaseUsersCannotJoinSet()
    {
        const api::AccessRequest plain{};
        QVERIFY(domain::checkCanBeInSet(plain));
        std::vector special(4, plain);
        special[0].deletesSecret = true;
        special[1].restoresSecret = true;
        special[2].order = u"a signed order"_s;
        special[3].type = api::RequestType::Read;
        special[3].targetProviderType = u"vault-db"_s;
        for (const api::AccessRequest &request : special)
            QVERIFY(!domain::checkCanBeInSet(request));
    }

    void membersMustShareStoreAndEnvironment()
    {
        SetBroker broker;
        broker.watchShop({});
        const test::PlayedAgent other(broker, test::servedVault(u"us"_s, u"secret"_s));
        const auto in = [](const QString &store, const QString &ref) {
            return changeOf(ref, {{u"cluster_name"_s, store}});
        };
        const QJsonObject first = in(u"eu"_s, u"app/a"_s);
        for (const auto &[second, text] : {std::pair(in(u"us"_s, u"app/b"_s), u"same store"_s),
                                           {in(u"eu"_s, u"shop/b"_s), u"same environment"_s}}) {
            QVERIFY(broker.trySubmitSet({first, second}).body.contains(text.toUtf8()));
            QVERIFY(
                check(broker, {first, second})[1][u"problem"][u"detail"].toString().contains(text));
        }
        QCOMPARE(broker.trySubmitSet({first, in(u"eu"_s, u"app/b"_s)}).status, 201);
    }

    void membersThatNeedNoApprovalStartWithTheirSet_data()
    {
        QTest::addColumn<QStringList>("refs");
        QTest::addColumn<bool>("isRead");
        QTest::addColumn<QString>("statuses");
        const QStringList free{u"free/a"_s, u"free/b"_s};
        const QStringList mixed{u"app/a"_s, u"free/b"_s};
        QTest::newRow("changes") << free << false << u"approved approved"_s;
        QTest::newRow("reads") << free << true << u"approved approved"_s;
        QTest::newRow("one change needs approval")
            << QStringList{u"free/a"_s, u"app/b"_s} << false << u"pending pending"_s;
        QTest::newRow("one read needs approval") << mixed << true << u"pending approved"_s;
    }

    void membersThatNeedNoApprovalStartWithTheirSet()
    {
        QFETCH(const QStringList, refs);
        QFETCH(const bool, isRead);
        QFETCH(const QString, statuses);
        QCOMPARE(m_broker->statuses(m_broker->submitSet(refs, {}, isRead)), statuses);
        QCOMPARE(m_broker->jobCount(), statuses.count(u"approved"));
    }

    void correctionReplacesOriginalMember()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets);
        m_broker->approve(ids[0]);
        m_broker->approve(ids[1]);
        const QJsonObject correction =
            m_broker->submit(changeOf(u"app/a"_s, {{u"corrects_id"_s, ids[0]}}));
        const QString id = correction.value(u"id").toString();
        QCOMPARE(correction.value(u"set_id"), ids[0]);
        QCOMPARE(m_broker->statuses(ids), u"cancelled pending pending"_s);
        QCOMPARE(m_broker->setOf(ids[0]).value(u"is_corrected"), true);
        QCOMPARE(m_broker->setOf(ids[0]).value(u"counts")[u"cancelled"], 0);
        QCOMPARE(test::eachOf(m_broker->members(ids[0], approver), u"id"_s),
                 QStringList({id, ids[2], ids[1]}));
        QCOMPARE(m_broker->cancel(ids[0]).error(), u"not_pending"_s);
        QCOMPARE(m_broker->reject(ids[0]).error(), u"not_pending"_s);
        m_broker->approve(ids[2]);
        QCOMPARE(m_broker->jobCount(), 0);
        QCOMPARE(m_broker->inboxOf(approver), QStringList{id});
        m_broker->approve(id);
        QCOMPARE(m_broker->statuses({id, ids[1], ids[2]}), u"approved approved approved"_s);
    }

    void correctionCannotChangeSecretRequestKindOrSchedule()
    {
        const QJsonObject time = tomorrow();
        const QStringList ids = m_broker->submitSet(twoSecrets, time);
        const auto correct = [&](QJsonObject body) {
            body.insert(u"corrects_id"_s, ids[0]);
            return m_broker->trySubmit(body).body;
        };
        QVERIFY(correct(changeOf(u"app/elsewhere"_s, time)).contains("same secret"));
        QVERIFY(correct(changeOf(twoSecrets[1], time)).contains("same secret"));
        QVERIFY(correct(SetBroker::readOf(twoSecrets[0], {})).contains("changes and reads"));
        QVERIFY(correct(changeOf(twoSecrets[0])).contains("same time"));
        QCOMPARE(m_broker->statuses(ids), u"pending pending"_s);
        m_broker->approve(ids[0]);
        m_broker->approve(ids[1]);
        QCOMPARE(m_broker->request(ids[0], developer).value(u"may_correct"), false);
        QVERIFY(correct(changeOf(twoSecrets[0], time)).contains("can no longer be corrected"));
    }

    void memberCanBeCorrectedAfterItsScheduledTime()
    {
        const QJsonObject past{{u"not_before"_s, u"2020-01-01T22:00:00Z"_s}};
        const QStringList ids = m_broker->submitSet(twoSecrets, tomorrow());
        const QString single = m_broker->submitId(changeOf(u"app/x"_s, tomorrow()));
        for (const QString &id : ids + QStringList{single})
            m_broker->update(id, "not_before = '2020-01-01T22:00:00Z'");
        const auto correction = [&](const QString &id, const QString &ref, QJsonObject more) {
            more.insert(u"corrects_id"_s, id);
            return changeOf(ref, more);
        };
        QVERIFY(
            m_broker->trySubmit(correction(single, u"app/x"_s, past)).body.contains("in the past"));
        QJsonObject overdue = past;
        overdue.insert(u"due_at"_s, u"2021-01-01T00:00:00Z"_s);
        QVERIFY(m_broker->trySubmit(correction(ids[0], twoSecrets[0], overdue))
                    .body.contains("due date"));

        const QStringList corrections{m_broker->submitId(correction(ids[0], twoSecrets[0], past)),
                                      m_broker->submitId(correction(ids[1], twoSecrets[1], {}))};
        for (const QString &id : corrections)
            m_broker->approve(id);
        QCOMPARE(m_broker->claimAll().size(), 2);
    }

    void undoRequestsCanBeSubmittedAsNewSet()
    {
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        for (const QJsonObject &job : m_broker->claimAll())
            m_broker->write(job);
        QCOMPARE(m_broker->members(ids[0], developer).at(0)[u"may_undo"], true);
        const QJsonObject unknown = undoOf(QUuid::createUuid().toString(QUuid::WithoutBraces));
        const QJsonArray results =
            check(*m_broker, {undoOf(ids[0]), undoOf(ids[0]), unknown}, u"undo"_s);
        QCOMPARE(results[0].toObject().keys(), QStringList{u"undo_preview"_s});
        QCOMPARE(pointersOf(results[1][u"problem"]), QStringList{u"/undoes_id"_s});
        QCOMPARE(results[2][u"problem"][u"error"], u"not_found"_s);
        const Reply refused = m_broker->trySubmitSet({undoOf(ids[0]), unknown}, u"undo"_s);
        QCOMPARE(refused.status, 404);
        QCOMPARE(pointerOf(refused), u"/requests/1"_s);

        const QStringList undos =
            m_broker->submitMembers({undoOf(ids[0]), undoOf(ids[1])}, u"undo"_s);
        const QString &first = undos[0];
        const QString &second = undos[1];
        QCOMPARE(m_broker->setOf(second).value(u"action"), u"undo changes to 2 secrets"_s);
        m_broker->approve(first);
        QCOMPARE(m_broker->statuses({first, second}), u"pending pending"_s);
        m_broker->approve(second);
        QCOMPARE(m_broker->statuses({first, second}), u"approved approved"_s);
    }

    void memberIsRefusedAsOnItsOwnRoute()
    {
        SetBroker broker;
        const QStringList pending = broker.submitSet(twoSecrets);
        QCOMPARE(broker.trySubmitSet({undoOf(pending[0]), undoOf(pending[1])}, u"undo"_s).error(),
                 u"wrong_state"_s);
        // Has the same effect as a role that is deleted while the server evaluates the set.
        broker.sql("ALTER TABLE workflow_definitions DROP CONSTRAINT "
                   "workflow_definitions_approver_role_id_fkey;"
                   "UPDATE workflow_definitions SET approver_role_id = gen_random_uuid() WHERE "
                   "name = 'strict'");
        QCOMPARE(broker.trySubmitSet({changeOf(u"app/a"_s), changeOf(u"strict/b"_s)}).error(),
                 u"conflict"_s);
        QCOMPARE(broker.count("access_requests"), 2);
    }
};

QTEST_GUILESS_MAIN(TestSetSubmission)
#include "tst_set_submission.moc"
