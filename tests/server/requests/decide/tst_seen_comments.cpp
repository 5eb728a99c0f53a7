// Approvals that name the comments that their approver saw.
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/comment_repository.h"
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/secret_fixture.h"

#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using test::eachOf;
using test::Reply;
using test::SecretFixture;

class TestSeenComments : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<test::set_broker::SetBroker> m_fixture;

    QString submit(int number, QJsonObject more = {})
    {
        return m_fixture
            ->submit(SecretFixture::patchOf(u"shop/db%1"_s.arg(number), {u"K"_s}, std::move(more)))
            .value(u"id")
            .toString();
    }

    Reply step(const QString &id, const QString &verb, const QJsonObject &body,
               const QString &who = u"approver"_s)
    {
        return m_fixture->send("POST", u"/requests/%1/%2"_s.arg(id, verb), body, who);
    }

    void comment(const QString &id, const QString &who, const QString &text)
    {
        QCOMPARE(step(id, u"comments"_s, {{u"text"_s, text}}, who).status, 201);
    }

    /// Returns one member of each comment that the approver is shown.
    QStringList shown(const QString &id, const QString &member)
    {
        return eachOf(m_fixture->request(id).value(u"colleague_comments"), member);
    }

    static QJsonObject seeing(const QStringList &commentIds, QJsonObject more = {})
    {
        more.insert(u"seen_comments"_s, QJsonArray::fromStringList(commentIds));
        return more;
    }

    static bool isUnseenComment(const Reply &reply)
    {
        return reply.status == 412 && test::set_broker::pointerOf(reply) == "/seen_comments"_L1;
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<test::set_broker::SetBroker>();
        m_fixture->addUser(u"other_colleague"_s, {u"approver"_s});
        m_fixture->grant(m_fixture->idOf(u"approver"_s), u"oncall"_s, "{}");
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init() { m_fixture->forgetRequests(); }

    void eachColleaguesLatestCommentMustBeSeen_data()
    {
        QTest::addColumn<QString>("verb");
        QTest::addColumn<QJsonObject>("body");
        QTest::newRow("vote") << u"approve"_s << QJsonObject();
        QTest::newRow("emergency") << u"emergency"_s << QJsonObject{{u"reason"_s, u"outage"_s}};
    }

    void eachColleaguesLatestCommentMustBeSeen()
    {
        QFETCH(const QString, verb);
        QFETCH(const QJsonObject, body);
        const QString id = submit(0);
        comment(id, u"colleague"_s, u"Wait"_s);
        comment(id, u"other_colleague"_s, u"The ticket is OPS-12"_s);
        const QStringList before = shown(id, u"id"_s);
        comment(id, u"colleague"_s, u"Do not approve"_s);
        QCOMPARE(shown(id, u"text"_s),
                 (QStringList{u"The ticket is OPS-12"_s, u"Do not approve"_s}));
        const QStringList latest = shown(id, u"id"_s);
        for (const QStringList &seen : {QStringList(), before, latest.last(1)})
            QVERIFY(isUnseenComment(step(id, verb, seeing(seen, body))));
        comment(id, u"developer"_s, u"It is fine"_s);
        comment(id, u"approver"_s, u"Looks right"_s);
        QCOMPARE(step(id, verb, seeing(latest, body)).status, 200);
    }

    void unseenCommentOnApprovedMemberBlocksApprovalOfSet()
    {
        const QStringList ids = m_fixture->submitSet({u"app/a"_s, u"free/b"_s, u"app/c"_s});
        m_fixture->approve(ids[0]);
        comment(ids[0], u"colleague"_s, u"Wrong database"_s);
        comment(ids[1], u"colleague"_s, u"Wait"_s);
        const QStringList all = shown(ids[0], u"id"_s) + shown(ids[1], u"id"_s);
        for (const QStringList &seen : {QStringList(), all.first(1), all.last(1)})
            QVERIFY(isUnseenComment(step(ids[2], u"approve"_s, seeing(seen))));
        QCOMPARE(m_fixture->jobCount(), 0);
        QCOMPARE(step(ids[2], u"approve"_s, seeing(all)).status, 200);
        QCOMPARE(m_fixture->jobCount(), 3);
    }

    void unseenCommentOnCorrectedMemberBlocksApprovalOfSet()
    {
        const QStringList ids = m_fixture->submitSet({u"shop/db0"_s, u"shop/db1"_s});
        comment(ids[0], u"colleague"_s, u"Do not approve"_s);
        const QString corrected = submit(0, {{u"corrects_id"_s, ids[0]}});
        QVERIFY(isUnseenComment(step(ids[1], u"approve"_s, seeing({}))));
        QCOMPARE(step(ids[1], u"approve"_s, seeing(shown(corrected, u"id"_s))).status, 200);
    }

    void commentOnHiddenMemberOrAnotherReadInSetDoesNotBlockVote()
    {
        for (const bool isRead : {false, true}) {
            const QStringList ids = m_fixture->submitSet({u"app/a"_s, u"other/b"_s}, {}, isRead);
            comment(ids[1], u"colleague"_s, u"Do not approve"_s);
            const QString who = isRead ? u"approver"_s : test::set_broker::partial;
            QCOMPARE(step(ids[0], u"approve"_s, seeing({}), who).status, 200);
        }
    }

    void setOfFiftyWithCommentsOnEveryMemberCanBeApproved()
    {
        QStringList refs;
        for (int number = 0; number < 50; ++number)
            refs.append(u"app/%1"_s.arg(number));
        const QStringList ids = m_fixture->submitSet(refs);
        for (const QString &id : ids) {
            for (const QString &who : {u"colleague"_s, u"other_colleague"_s, u"admin"_s})
                comment(id, who, u"Checked"_s);
        }
        QStringList seen;
        for (const QJsonValue member : m_fixture->members(ids[0], u"approver"_s))
            seen += eachOf(member[u"colleague_comments"], u"id"_s);
        QCOMPARE(seen.size(), 150);
        for (const QString &id : ids)
            QCOMPARE(step(id, u"approve"_s, seeing(seen)).status, 200);
        QCOMPARE(m_fixture->jobCount(), 50);
    }

    void checkIsSkippedIfSeenCommentsIsOmitted()
    {
        const QString id = submit(0);
        comment(id, u"colleague"_s, u"Do not approve"_s);
        QCOMPARE(step(id, u"approve"_s, {}).status, 200);
    }

    void correctionKeepsEachColleaguesLatestComment()
    {
        const QString first = submit(0);
        comment(first, u"colleague"_s, u"Do not approve"_s);
        comment(first, u"other_colleague"_s, u"Why?"_s);
        const QString id = submit(0, {{u"corrects_id"_s, first}});
        comment(id, u"other_colleague"_s, u"Better"_s);
        QCOMPARE(shown(id, u"text"_s), (QStringList{u"Do not approve"_s, u"Better"_s}));
        const QJsonValue listed =
            m_fixture->read(u"/requests?with_summary=true"_s, u"approver"_s)[0];
        QCOMPARE(eachOf(listed[u"colleague_comments"], u"id"_s), shown(id, u"id"_s));
        QCOMPARE(listed[u"colleague_comment"][u"text"].toString(), u"Better"_s);
        QCOMPARE(step(id, u"approve"_s, seeing(shown(id, u"id"_s).mid(1))).status, 412);
        QCOMPARE(step(id, u"approve"_s, seeing(shown(id, u"id"_s))).status, 200);
    }

    void commentThatEmergencyOverrodeIsShownUntilItsReview()
    {
        const QString id = submit(0);
        comment(id, u"colleague"_s, u"Do not approve"_s);
        QCOMPARE(step(id, u"emergency"_s, {{u"reason"_s, u"outage"_s}}).status, 200);
        const QString reviewer = u"other_colleague"_s;
        const auto listed = [&] {
            return m_fixture->read(u"/requests?with_summary=true"_s, reviewer)[0].toObject();
        };
        QCOMPARE(shown(id, u"text"_s), QStringList{u"Do not approve"_s});
        QVERIFY(eachOf(listed().value(u"summary")[u"tags"], u"text"_s).contains("comment"_L1));

        QCOMPARE(step(id, u"review"_s, {{u"comment"_s, u"Needed"_s}}, reviewer).status, 200);
        QCOMPARE(shown(id, u"text"_s), QStringList());
        QVERIFY(!listed().contains(u"colleague_comment"));
    }

    void concurrentCommentBlocksVote()
    {
        const QString id = submit(0);
        const client::HttpHeaders login = test::bearer(m_fixture->tokenOf(u"approver"_s));
        storage::Transaction tx(m_fixture->db.database.connection());
        QVERIFY(storage::requests::findForUpdate(tx, QUuid(id)));
        (void)storage::comments::insert(tx, {.id = QUuid::createUuid(),
                                             .requestId = QUuid(id),
                                             .authorId = m_fixture->idOf(u"colleague"_s),
                                             .text = u"Do not approve"_s});
        // The call below runs the event loop while it waits.
        QTimer poll;
        connect(&poll, &QTimer::timeout, this, [&] {
            if (m_fixture->count("pg_locks l JOIN pg_stat_activity a USING (pid) WHERE NOT "
                                 "l.granted AND a.datname = current_database()") > 0) {
                poll.stop();
                tx.commit();
            }
        });
        poll.start(10);
        const Reply reply = m_fixture->http->send({.method = "POST",
                                                   .path = u"/api/v1/requests/%1/approve"_s.arg(id),
                                                   .body = R"({"seen_comments":[]})",
                                                   .headers = login});
        QCOMPARE(reply.status, 412);
        QCOMPARE(m_fixture->count("approvals"), 0);
    }
};

QTEST_GUILESS_MAIN(TestSeenComments)
#include "tst_seen_comments.moc"
