// Comments, corrections and later changes over HTTP, and the messages that they cause.
#include "server/notifications/notification_outbox_repository.h"
#include "tests/support/broker/notified_workflows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;
using test::Reply;

class TestRequestComments : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<BrokerFixture> m_fixture;
    QString m_id;

    [[nodiscard]] QString path() const { return u"/api/v1/requests/"_s + m_id; }

    Reply postComment(const QString &who, const QString &text = u"Why?"_s)
    {
        return m_fixture->post(path() + u"/comments"_s, who,
                               QJsonDocument(QJsonObject{{u"text"_s, text}}).toJson());
    }

    Reply correct(const QByteArray &more, const QString &who = u"developer"_s,
                  const QString &route = {})
    {
        return m_fixture->post(
            u"/api/v1/requests"_s + route, who,
            R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"better","corrects_id":")" +
                m_id.toUtf8() + "\"" + more + '}');
    }

    /// Returns the names of those who get a message with this event, and forgets all messages.
    QString recipientsOf(const QByteArray &event)
    {
        return m_fixture->value(
            "WITH gone AS (DELETE FROM notification_outbox RETURNING *) SELECT "
            "coalesce(string_agg(split_part("
            "substr(channel, 7), '@', 1), ' ' ORDER BY channel), '') FROM gone WHERE event = '" +
            event + "'");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<BrokerFixture>();
        m_fixture->addUser(u"neighbour"_s, {u"developer"_s});
        test::setChannels(*m_fixture,
                          {u"email:requester"_s, u"email:approvers"_s, u"email:ops@example.org"_s,
                           u"webhook:https://localhost/unused"_s});
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_fixture->sql("DELETE FROM access_requests");
        m_id = m_fixture->submitPatch();
    }

    void commentDoesNotCountAsVote()
    {
        const Reply asked = postComment(u"approver"_s, u"Why\n<now>?"_s);
        QCOMPARE(asked.status, 201);
        QCOMPARE(postComment(u"developer"_s, u"A leak."_s).status, 201);
        const QJsonArray all =
            m_fixture->get(path() + u"/comments"_s, u"auditor"_s).json().toArray();
        QCOMPARE(all.size(), 2);
        QCOMPARE(all[0], QJsonValue(asked.object()));
        QCOMPARE(all[1][u"author_email"], u"developer@example.org"_s);
        const QJsonObject request = m_fixture->get(path(), u"approver"_s).object();
        QCOMPARE(request[u"comment_count"], 2);
        QCOMPARE(request[u"approve_count"], 0);
        QVERIFY(request[u"may_decide"].toBool() && request[u"may_comment"].toBool() &&
                !request[u"may_correct"].toBool());
        const QByteArray events = m_fixture->get(path() + u"/timeline"_s, u"developer"_s).body;
        QCOMPARE(events.count("request.comment"), 2);
        QCOMPARE(m_fixture->count("audit_events WHERE metadata::text LIKE '%leak%'"), 0);
    }

    void commentPermissionsAndLimitsAreEnforced()
    {
        QCOMPARE(postComment(u"auditor"_s).error(), u"forbidden"_s);
        QVERIFY(!m_fixture->get(path(), u"auditor"_s).object()[u"may_comment"].toBool());
        QCOMPARE(postComment(u"neighbour"_s).status, 404);
        QCOMPARE(m_fixture->get(path() + u"/comments"_s, u"neighbour"_s).status, 404);
        for (const QString &text : {u" "_s, u"\x1b[2J"_s, QString(4001, u'x')})
            QCOMPARE(postComment(u"approver"_s, text).status, 422);
        for (int count = 0; count < 20; ++count)
            QCOMPARE(postComment(u"approver"_s, QString(4000, u'x')).status, 201);
        QCOMPARE(postComment(u"approver"_s).error(), u"wrong_state"_s);
        m_fixture->approve(m_id);
        QCOMPARE(postComment(u"developer"_s).status, 201);
        QCOMPARE(m_fixture->post(path() + u"/cancel"_s, u"developer"_s).status, 200);
        QCOMPARE(postComment(u"developer"_s).error(), u"not_pending"_s);
    }

    void commentNotifiesOtherParticipants()
    {
        QCOMPARE(postComment(u"developer"_s).status, 201);
        QCOMPARE(recipientsOf("commented"), u"admin approver ops"_s);
        QCOMPARE(postComment(u"approver"_s).status, 201);
        QCOMPARE(recipientsOf("commented"), u"developer ops"_s);
        QCOMPARE(postComment(u"developer"_s).status, 201);
        QCOMPARE(recipientsOf("commented"), u"approver ops"_s);
    }

    void responseFlagsCommentWithNoRecipients()
    {
        QVERIFY(!postComment(u"approver"_s).object().contains(u"nobody_is_told"));
        m_fixture->sql("UPDATE access_requests SET notification_channels = '[]'");
        QVERIFY(postComment(u"approver"_s).object()[u"nobody_is_told"].toBool());
    }

    void reasonWithNewValueIsRefused_data()
    {
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<bool>("isRefused");
        QTest::newRow("the value") << "tulip-4711"_ba << true;
        QTest::newRow("the value with a line break") << "tulip-4711\\n"_ba << true;
        QTest::newRow("several words") << "set it to"_ba << true;
        QTest::newRow("a word of 16 letters") << "correcthorsefoal"_ba << true;
        QTest::newRow("a word of 15 letters") << "correcthorsefoa"_ba << false;
        QTest::newRow("an ordinary word") << "production"_ba << false;
        QTest::newRow("a word with an umlaut") << "Schlüssel"_ba << false;
        QTest::newRow("a short value") << "ip-4711"_ba << false;
        QTest::newRow("another value") << "tulip-4712"_ba << false;
    }

    void reasonWithNewValueIsRefused()
    {
        QFETCH(QByteArray, value);
        QFETCH(bool, isRefused);
        const Reply made = m_fixture->post(
            u"/api/v1/requests"_s, u"developer"_s,
            R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":
                "Schlüssel correcthorsefoal: set it to tulip-4711 in production",
                "key_values":{"A":"unrelated-1","K":")" +
                value + "\"}}");
        QCOMPARE(made.status, isRefused ? 422 : 201);
        QCOMPARE(made.body.contains("/justification"), isRefused);
        QCOMPARE(
            m_fixture->value("SELECT count(*) FROM access_requests WHERE justification ~ 'tulip'"),
            isRefused ? u"0"_s : u"1"_s);
    }

    void adminCanRedactCommentsAndReasons()
    {
        const auto redact = [&](const QString &who, const QJsonValue &id) {
            return m_fixture
                ->post(path() + u"/redact"_s, who,
                       QJsonDocument(QJsonObject{{u"comment_id"_s, id}}).toJson())
                .status;
        };
        const auto leaks = [&] {
            return (m_fixture->get(path(), u"auditor"_s).body +
                    m_fixture->get(path() + u"/comments"_s, u"auditor"_s).body)
                .count("tulip");
        };
        m_fixture->sql("UPDATE access_requests SET justification = 'tulip'");
        const QJsonValue comment = postComment(u"developer"_s, u"tulip"_s).object().value(u"id");
        QCOMPARE(postComment(u"developer"_s, u"stays"_s).status, 201);
        QCOMPARE(
            m_fixture->post(path() + u"/reject"_s, u"approver"_s, R"({"reason":"tulip"})").status,
            200);
        const QJsonValue vote = m_fixture->value("SELECT id FROM approvals");
        QCOMPARE(leaks(), 5);
        QCOMPARE(redact(u"developer"_s, comment), 403);
        m_fixture->addUser(u"clerk"_s);
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('clerk', '["user.edit"]'))");
        m_fixture->grant(m_fixture->idOf(u"clerk"_s), u"clerk"_s, "{}");
        QCOMPARE(redact(u"clerk"_s, comment), 404);
        QCOMPARE(redact(u"admin"_s, m_id), 404);
        QCOMPARE(redact(u"admin"_s, comment), 204);
        QCOMPARE(leaks(), 4);
        QCOMPARE(redact(u"admin"_s, vote), 204);
        QCOMPARE(leaks(), 1);
        QCOMPARE(redact(u"admin"_s, QJsonValue::Undefined), 204);
        QCOMPARE(leaks(), 0);
        QCOMPARE(m_fixture->count("request_comments WHERE text = 'stays'"), 1);
        QCOMPARE(m_fixture->count("audit_events WHERE action = 'request.redact' AND status = "
                                  "'success' AND metadata::text !~ 'tulip'"),
                 3);
    }

    void requesterCanRedactOnlyOwnTexts()
    {
        const auto redact = [&](const QString &who, const QString &member,
                                const QJsonValue &value) {
            return m_fixture
                ->post(path() + u"/redact"_s, who,
                       QJsonDocument(QJsonObject{{member, value}}).toJson())
                .status;
        };
        const QString requester = u"developer"_s;
        m_fixture->sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('editor', '["user.edit"]'))");
        m_fixture->grant(m_fixture->idOf(requester), u"editor"_s, "{}");
        const QJsonValue own = postComment(requester).object().value(u"id");
        const QJsonValue objection = postComment(u"approver"_s, u"tulip"_s).object().value(u"id");
        QCOMPARE(
            m_fixture->post(path() + u"/reject"_s, u"approver"_s, R"({"reason":"tulip"})").status,
            200);
        m_fixture->sql(
            "INSERT INTO emergencies SELECT r.id, a.id, 'tulip', now(), b.id, 'tulip', now() FROM "
            "access_requests r, users a, users b WHERE a.email ~ '^admin@' AND b.email ~ "
            "'^approver@'");
        const QByteArray leaks =
            "(SELECT text FROM request_comments UNION ALL SELECT comment FROM approvals "
            "UNION ALL SELECT reject_reason FROM access_requests UNION ALL SELECT "
            "unnest(ARRAY[reason, review_comment]) FROM emergencies) t WHERE text = 'tulip'";
        QCOMPARE(redact(requester, u"comment_id"_s, own), 204);
        QCOMPARE(redact(requester, u"part"_s, u"justification"_s), 204);
        QCOMPARE(redact(requester, u"comment_id"_s, objection), 403);
        QCOMPARE(redact(requester, u"comment_id"_s, m_fixture->value("SELECT id FROM approvals")),
                 403);
        const QStringList parts{u"rejection"_s, u"emergency"_s, u"review"_s};
        for (const QString &part : parts)
            QCOMPARE(redact(requester, u"part"_s, part), 403);
        QCOMPARE(m_fixture->count(leaks), 5);
        for (const QString &part : parts)
            QCOMPARE(redact(u"admin"_s, u"part"_s, part), 204);
        QCOMPARE(m_fixture->count(leaks), 1);
    }

    void serverSkipsQueuedNotificationsOfUnknownType()
    {
        m_fixture->sql(
            "DELETE FROM notification_outbox; INSERT INTO notification_outbox (request_id, event, "
            "channel) "
            "SELECT id, 'of a later version', 'email:ops@example.org' FROM access_requests");
        QCOMPARE(postComment(u"approver"_s).status, 201);
        // The second round follows failed attempts.
        for (int attempt = 1; attempt <= 2; ++attempt) {
            storage::Transaction tx(m_fixture->db.database.connection());
            const QUuid claim = QUuid::createUuid();
            const storage::DeliveryLease lease{.call = std::chrono::minutes(1),
                                               .mail = std::chrono::minutes(1)};
            const auto claimed =
                storage::deliveries::claimDue(tx, claim, {.overall = 9, .each = 9}, lease);
            QCOMPARE(claimed.size(), std::size_t(2));
            QVERIFY(
                storage::deliveries::claimDue(tx, claim, {.overall = 9, .each = 9}, lease).empty());
            for (const domain::Notification &each : claimed) {
                QCOMPARE(each.event, domain::NotificationEvent::Commented);
                QCOMPARE(each.actorEmail, u"approver@example.org"_s);
                QVERIFY(storage::deliveries::postpone(tx, each.id, claim, {}, u"away"_s));
            }
            tx.commit();
        }
    }

    void correctionLinksToOriginalAndSendsNoCancellationNotice()
    {
        for (const QByteArray &value : {R"({"keep":false})"_ba, R"({"keep":true,"from":"L"})"_ba})
            QCOMPARE(correct(R"(,"key_values":{"K":)" + value + '}').status, 400);
        const QByteArray keep = R"(,"key_values":{"K":{"keep":true}})";
        const QByteArray time =
            QDateTime::currentDateTimeUtc().addDays(1).toString(Qt::ISODate).toUtf8();
        QCOMPARE(correct(keep + R"(,"not_before":"22:00")").status, 400);
        QCOMPARE(correct(keep + R"(,"not_before":"2020-01-01T00:00:00Z")").status, 422);
        QVERIFY(m_fixture->get(path(), u"developer"_s).object()[u"may_correct"].toBool());
        const Reply made = correct(keep + R"(,"not_before":")" + time + '"');
        QVERIFY2(made.status == 201, made.body.constData());
        QCOMPARE(made.object()[u"corrects_id"], m_id);
        QCOMPARE(made.object()[u"not_before"], QString::fromUtf8(time));
        QCOMPARE(m_fixture->get(path(), u"approver"_s).object()[u"corrected_by_id"],
                 made.object()[u"id"]);
        QCOMPARE(recipientsOf("cancelled"), QString());
        for (const auto &[route, more] :
             {std::pair(QString(), keep), std::pair(u"/read"_s, QByteArray())}) {
            QCOMPARE(correct(more, u"developer"_s, route).error(), u"not_pending"_s);
            QCOMPARE(correct(more, u"admin"_s, route).error(), u"forbidden"_s);
            QCOMPARE(correct(more, u"neighbour"_s, route).status, 404);
        }
    }
};

QTEST_GUILESS_MAIN(TestRequestComments)
#include "tst_request_comments.moc"
