// Starting and joining a set, and correcting or undoing its members.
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

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void setIdIsIdOfFirstRequest()
    {
        const QJsonObject first = m_broker->submit(changeOf(u"app/a"_s, ofSize(3)));
        const QString id = first.value(u"id").toString();
        QCOMPARE(first.value(u"set_id"), id);
        QCOMPARE(first.value(u"set")[u"action"], u"change 3 secrets"_s);
        const QJsonObject second = m_broker->submit(changeOf(u"app/b"_s, inSet(id)));
        QCOMPARE(second.value(u"set")[u"id"], id);
        QCOMPARE(second.value(u"set")[u"counts"][u"pending"], 2);
        QCOMPARE(second.value(u"progress_text"),
                 u"2 of 3 submitted. Nothing is written until all are submitted and approved."_s);
        QCOMPARE(m_broker->count("audit_events WHERE action = 'request.submit' AND metadata ->> "
                                 "'set_id' = '" +
                                 id.toLatin1() + "'"),
                 2);
        QVERIFY(!m_broker->submit(changeOf(u"app/single"_s)).contains(u"set"));
    }

    void invalidFirstRequestIsRejected_data()
    {
        QTest::addColumn<QJsonObject>("body");
        const auto with = [](const QString &name, const QJsonValue &value) {
            return changeOf(u"app/a"_s, {{u"set_size"_s, 2}, {name, value}});
        };
        QTest::newRow("size 0") << changeOf(u"app/a"_s, ofSize(0));
        QTest::newRow("size 1") << changeOf(u"app/a"_s, ofSize(1));
        QTest::newRow("size 51") << changeOf(u"app/a"_s, ofSize(51));
        QTest::newRow("size and ID")
            << with(u"set_id"_s, QUuid::createUuid().toString(QUuid::WithoutBraces));
        QTest::newRow("value from a colleague") << with(
            u"key_values"_s,
            QJsonObject{{u"L"_s, QJsonObject{{u"ask"_s, QJsonObject{{u"email"_s,
                                                                     u"admin@example.org"_s}}}}}});
    }

    void invalidFirstRequestIsRejected()
    {
        QFETCH(const QJsonObject, body);
        for (const QString &path : {u"/requests"_s, u"/requests/check"_s}) {
            const Reply refused = m_broker->send("POST", path, body, developer);
            QCOMPARE(refused.error(), u"invalid_value"_s);
            QCOMPARE(pointerOf(refused), u"/set_size"_s);
        }
        QCOMPARE(m_broker->count("access_requests"), 0);
    }

    void setCanWaitForFirstAgentButNotForUnknownStore()
    {
        SetBroker broker;
        const auto inFiles = [](const QString &ref, const QJsonObject &more) {
            QJsonObject body = changeOf(ref, more);
            body.insert(u"target_provider_type"_s, u"file"_s);
            return body;
        };
        const QJsonObject first = inFiles(u"app/a"_s, ofSize(2));
        QJsonObject mistyped = first;
        mistyped.insert(u"cluster_name"_s, u"ue"_s);
        for (const QString &path : {u"/requests"_s, u"/requests/check"_s})
            QCOMPARE(broker.send("POST", path, mistyped, developer).error(), u"invalid_target"_s);

        QCOMPARE(broker.send("POST", u"/requests/check"_s, first, developer).status / 100, 2);
        const QString id = broker.submitId(first);
        QCOMPARE(broker.trySubmit(inFiles(u"app/b"_s, inSet(id))).status, 201);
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

    void dryRunAcceptsSetSizeWithoutCreatingRequest()
    {
        QCOMPARE(
            m_broker
                ->send("POST", u"/requests/check"_s, changeOf(u"app/a"_s, ofSize(50)), developer)
                .status,
            204);
        QCOMPARE(m_broker->count("access_requests"), 0);
    }

    void memberWithDuplicateSecretOrOtherTypeOrScheduleIsRejected_data()
    {
        QTest::addColumn<QJsonObject>("body");
        QTest::addColumn<QString>("text");
        QTest::newRow("same secret") << changeOf(u"app/a"_s) << u"already part"_s;
        QTest::newRow("same secret, with its default mount")
            << changeOf(u"app/a"_s, SetBroker::inMount(u"secret"_s)) << u"already part"_s;
        QTest::newRow("read") << SetBroker::readOf(u"app/b"_s, {}) << u"changes and reads"_s;
        QTest::newRow("later time") << changeOf(u"app/b"_s, tomorrow()) << u"same time"_s;
    }

    void memberWithDuplicateSecretOrOtherTypeOrScheduleIsRejected()
    {
        QFETCH(QJsonObject, body);
        QFETCH(const QString, text);
        body.insert(u"set_id"_s, m_broker->submitId(changeOf(u"app/a"_s, ofSize(2))));
        const Reply refused = m_broker->trySubmit(body);
        QCOMPARE(refused.error(), u"invalid_value"_s);
        QVERIFY2(refused.body.contains(text.toUtf8()), refused.body.constData());
        QCOMPARE(m_broker->count("access_requests"), 1);
    }

    void membersMustShareStoreAndEnvironment()
    {
        SetBroker broker;
        broker.watchShop({});
        const test::PlayedAgent other(broker, test::servedVault(u"us"_s, u"secret"_s));
        const auto in = [](const QString &store, const QString &ref, QJsonObject more) {
            more.insert(u"cluster_name"_s, store);
            return changeOf(ref, more);
        };
        const QString id = broker.submitId(in(u"eu"_s, u"app/a"_s, ofSize(2)));
        QVERIFY(broker.trySubmit(in(u"us"_s, u"app/b"_s, inSet(id))).body.contains("same store"));
        QVERIFY(broker.trySubmit(in(u"eu"_s, u"shop/b"_s, inSet(id)))
                    .body.contains("same environment"));
        QCOMPARE(broker.trySubmit(in(u"eu"_s, u"app/b"_s, inSet(id))).status, 201);
    }

    void addingMemberRequiresSameRequesterAndValidSetId()
    {
        const QString id = m_broker->submitId(changeOf(u"app/a"_s, ofSize(3)));
        const QString second = m_broker->submitId(changeOf(u"app/b"_s, inSet(id)));
        const QString single = m_broker->submitId(changeOf(u"app/single"_s));
        const QString unknown = QUuid::createUuid().toString(QUuid::WithoutBraces);
        for (const auto &[setId, who] : {std::pair(id, u"admin"_s),
                                         {second, developer},
                                         {single, developer},
                                         {unknown, developer}})
            QVERIFY(m_broker->trySubmit(changeOf(u"app/c"_s, inSet(setId)), who)
                        .body.contains("You have no set with this ID."));
    }

    void fullOrEndedSetRejectsNewMembers()
    {
        const QString full = m_broker->submitSet(twoSecrets).first();
        QCOMPARE(m_broker->trySubmit(changeOf(u"app/c"_s, inSet(full))).error(), u"wrong_state"_s);
        const QString ended = m_broker->submitId(changeOf(u"app/a"_s, ofSize(2)));
        QCOMPARE(m_broker->cancel(ended).status, 200);
        QVERIFY(m_broker->trySubmit(changeOf(u"app/c"_s, inSet(ended))).body.contains("has ended"));
        QCOMPARE(m_broker->progressOf(ended), u"Withdrawn. Nothing was written."_s);
    }

    void votingIsBlockedUntilAllMembersAreSubmitted_data()
    {
        QTest::addColumn<bool>("isRead");
        QTest::newRow("changes") << false;
        QTest::newRow("reads") << true;
    }

    void votingIsBlockedUntilAllMembersAreSubmitted()
    {
        QFETCH(const bool, isRead);
        const auto member = [&](const QString &ref, const QJsonObject &more) {
            return m_broker->submitId(isRead ? SetBroker::readOf(ref, {}, more)
                                             : changeOf(ref, more));
        };
        const QString id = member(u"app/a"_s, ofSize(2));
        QCOMPARE(m_broker->vote(id).error(), u"wrong_state"_s);
        QCOMPARE(m_broker->request(id).value(u"may_decide"), false);
        QCOMPARE(m_broker->inboxOf(approver), QStringList());
        QVERIFY(m_broker->act(u"remind"_s, id, developer).body.contains("rest of its set"));
        member(u"other/b"_s, inSet(id));
        QCOMPARE(m_broker->inboxOf(partial), QStringList{id});
        QCOMPARE(m_broker->count("audit_events WHERE action = 'request.set_submitted' AND "
                                 "correlation_id = '" +
                                 id.toLatin1() + "'"),
                 1);
        QCOMPARE(m_broker->vote(id).status, 200);
    }

    void autoApprovedSetStartsWhenLastMemberIsSubmitted()
    {
        const QString id = m_broker->submitId(changeOf(u"free/a"_s, ofSize(2)));
        QCOMPARE(m_broker->jobCount(), 0);
        QCOMPARE(m_broker->submit(changeOf(u"free/b"_s, inSet(id))).value(u"status"),
                 u"approved"_s);
        QCOMPARE(m_broker->jobCount(), 2);
    }

    void correctionReplacesOriginalMember()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets);
        m_broker->approve(ids[0]);
        m_broker->approve(ids[1]);
        // Like a released client, this names no set.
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

    void correctionDoesNotCountAsAdditionalMember()
    {
        const QString id = m_broker->submitId(changeOf(u"app/a"_s, ofSize(2)));
        const QString correction =
            m_broker->submitId(changeOf(u"app/a"_s, {{u"corrects_id"_s, id}}));
        QCOMPARE(m_broker->vote(correction).error(), u"wrong_state"_s);
        const QString last = m_broker->submitId(changeOf(u"app/b"_s, inSet(id)));
        QCOMPARE(m_broker->inboxOf(approver), QStringList({correction, last}));
    }

    void correctionCannotChangeSecretRequestKindScheduleOrSet()
    {
        const QJsonObject time = tomorrow();
        const QStringList ids = m_broker->submitSet(twoSecrets, time);
        const QString otherSet = m_broker->submitId(changeOf(u"app/x"_s, ofSize(2)));
        const auto correct = [&](QJsonObject body) {
            body.insert(u"corrects_id"_s, ids[0]);
            return m_broker->trySubmit(body).body;
        };
        QVERIFY(correct(changeOf(u"app/elsewhere"_s, time)).contains("same secret"));
        QVERIFY(correct(changeOf(twoSecrets[1], time)).contains("same secret"));
        QVERIFY(correct(SetBroker::readOf(twoSecrets[0], {})).contains("changes and reads"));
        QVERIFY(correct(changeOf(twoSecrets[0])).contains("same time"));
        QVERIFY(correct(changeOf(twoSecrets[0], inSet(otherSet))).contains("different set"));
        QVERIFY(correct(changeOf(twoSecrets[0], ofSize(2))).contains("cannot start a set"));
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
        const auto undo = [&](const QString &id, QJsonObject body) {
            body.insert(u"justification"_s, u"broken"_s);
            return m_broker->act(u"undo"_s, id, developer, body).object().value(u"id").toString();
        };
        const QString first = undo(ids[0], ofSize(2));
        const QString second = undo(ids[1], inSet(first));
        QCOMPARE(m_broker->setOf(second).value(u"action"), u"undo changes to 2 secrets"_s);
        m_broker->approve(first);
        QCOMPARE(m_broker->statuses({first, second}), u"pending pending"_s);
        m_broker->approve(second);
        QCOMPARE(m_broker->statuses({first, second}), u"approved approved"_s);
    }
};

QTEST_GUILESS_MAIN(TestSetSubmission)
#include "tst_set_submission.moc"
