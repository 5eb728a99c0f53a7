// The requester reminds the approvers, or calls those who can approve in an emergency.
#include "tests/support/broker/notified_workflows.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::BrokerFixture;

namespace {

const QString requester = u"developer"_s;
const QStringList bothCalls{u"remind"_s, u"call-emergency"_s};

struct ReminderFixture : BrokerFixture
{
    explicit ReminderFixture(bool hasMailServer)
        : BrokerFixture([hasMailServer](config::ServerConfig &config) {
              if (hasMailServer) {
                  config.notifications.mail.url = QUrl(u"smtp://localhost:1"_s);
                  config.notifications.mail.from = u"sb@example.org"_s;
              }
          })
    {
        sql(R"(INSERT INTO roles (name, permissions) VALUES ('oncall', '[]');
            UPDATE workflow_definitions SET min_approvers = 2, notification_channels = '["webhook:https://localhost/a"]',
                emergency_role_id = (SELECT id FROM roles WHERE name = 'oncall'))");
        addUser(u"olli"_s, {u"oncall"_s});
        grant(addUser(u"far"_s), u"oncall"_s, R"({"secret_ref_prefix":"x/"})");
        id = submitPatch();
    }

    test::Reply send(const QString &verb, const QString &who = requester)
    {
        return call("POST", u"/api/v1/requests/%1/%2"_s.arg(id, verb), who);
    }

    QJsonValue reminders(const QString &who = requester)
    {
        return get(u"/api/v1/requests/"_s + id, who).object().value(u"reminders");
    }

    [[nodiscard]] QString recipientsOf(const QByteArray &event) const
    {
        return value("SELECT string_agg(split_part(channel, '@', 1), ' ' ORDER BY channel) "
                     "FROM notification_outbox WHERE event = '" +
                     event + "'");
    }

    QString id;
};

} // namespace

class TestRequestReminders : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void remindersAndEmergencyAlertsAreLimitedToOncePerHour()
    {
        ReminderFixture fixture(true);
        fixture.approve(fixture.id);
        QVERIFY(fixture.reminders(u"approver"_s).isUndefined());
        QVERIFY(fixture.reminders()[u"may_remind"].toBool());
        QCOMPARE(fixture.reminders()[u"emergency_text"], u"olli can give emergency approval."_s);

        const QJsonValue after = fixture.send(u"remind"_s).object().value(u"reminders");
        QVERIFY(!after[u"may_remind"].toBool(true) && after[u"may_call_emergency"].toBool());
        QVERIFY(
            after[u"remind_text"].toString().startsWith(u"You reminded the approvers on {time:"));
        QCOMPARE(fixture.send(u"call-emergency"_s).status, 200);
        for (const QString &verb : bothCalls)
            QCOMPARE(fixture.send(verb).error(), u"wrong_state"_s);
        // The approver has voted.
        QCOMPARE(fixture.recipientsOf("reminded"), u"email:admin"_s);
        QCOMPARE(fixture.recipientsOf("emergency_called"), u"email:olli"_s);
        const QByteArray thread =
            fixture.get(u"/api/v1/requests/%1/timeline"_s.arg(fixture.id), u"olli"_s).body;
        QCOMPARE(thread.count("developer reminded the approvers."), 1);
        QCOMPARE(thread.count("developer alerted the emergency approvers."), 1);

        fixture.sql("UPDATE notification_outbox SET created_at = now() - interval '61 minutes'");
        for (const QString &verb : bothCalls)
            QCOMPARE(fixture.send(verb).status, 200);
    }

    /// A read looks for one approver only. It must pass over those for whom nobody waits.
    void reminderIsOfferedWhileAnApproverHasNotVoted()
    {
        ReminderFixture fixture(true);
        fixture.grant(fixture.idOf(requester), u"approver"_s, "{}");
        fixture.grant(fixture.idOf(u"far"_s), u"approver"_s, R"({"secret_ref_prefix":"x/"})");
        fixture.approve(fixture.id);
        QVERIFY(fixture.reminders()[u"may_remind"].toBool());
        fixture.sql("UPDATE users SET enabled = false WHERE email = 'admin@example.org'");
        QVERIFY(!fixture.reminders()[u"may_remind"].toBool(true));
        QCOMPARE(fixture.send(u"remind"_s).error(), u"wrong_state"_s);

        for (const QString &name : {u"ada"_s, u"ben"_s})
            fixture.addUser(name, {u"approver"_s});
        QVERIFY(fixture.reminders()[u"may_remind"].toBool());
        QCOMPARE(fixture.send(u"remind"_s).status, 200);
        QCOMPARE(fixture.recipientsOf("reminded"), u"email:ada email:ben"_s);
    }

    void emergencyAlertMarksRequestAsUrgent()
    {
        ReminderFixture fixture(true);
        (void)fixture.submitRead();
        QCOMPARE(fixture.send(u"call-emergency"_s).status, 200);
        // Newest first.
        const QJsonValue rows =
            fixture.get(u"/api/v1/requests?may_use_emergency=true&with_summary=true"_s, u"olli"_s)
                .json();
        QCOMPARE(rows[1][u"summary"][u"tags"][0][u"text"], u"urgent"_s);
        QVERIFY(rows[0][u"summary"][u"tags"][0][u"text"] != u"urgent"_s);
        QVERIFY(rows[1][u"summary"][u"urgency"].toInt() > rows[0][u"summary"][u"urgency"].toInt());
    }

    void onlyRequesterCanRemindAndOnlyWhilePending()
    {
        ReminderFixture fixture(true);
        fixture.grant(fixture.idOf(requester), u"approver"_s, "{}");
        for (const QString &verb : bothCalls) {
            QCOMPARE(fixture.send(verb, u"nobody"_s).status, 404);
            QCOMPARE(fixture.send(verb, u"approver"_s).error(), u"forbidden"_s);
            const test::Call withToken{
                .method = "POST",
                .path = u"/api/v1/requests/%1/%2"_s.arg(fixture.id, verb),
                .headers = test::bearer(fixture.makeToken(requester, R"(["secret.approve"])"))};
            QCOMPARE(fixture.http->send(withToken).error(), u"missing_permission"_s);
        }
        QCOMPARE(fixture.send(u"cancel"_s).status, 200);
        for (const QString &verb : bothCalls)
            QCOMPARE(fixture.send(verb).error(), u"not_pending"_s);
        QCOMPARE(fixture.count("notification_outbox WHERE event <> 'submitted'"), 0);
    }

    void reminderWithoutReachableRecipientsIsRejected()
    {
        ReminderFixture fixture(false);
        for (const QString &verb : bothCalls)
            QVERIFY(fixture.send(verb).body.contains("contact them directly"));
        QCOMPARE(fixture.reminders()[u"emergency_text"],
                 u"olli can give emergency approval. This server does not send email, so contact "
                 u"them directly."_s);
        QVERIFY(!fixture.reminders()[u"may_remind"].toBool(true));
        fixture.sql(
            R"(UPDATE access_requests SET notification_channels = '["slack:https://localhost/a", "email:a@example.org"]')");
        QVERIFY(fixture.reminders()[u"may_remind"].toBool());
        QCOMPARE(fixture.send(u"remind"_s).status, 200);
        QCOMPARE(fixture.recipientsOf("reminded"), u"slack:https://localhost/a"_s);

        // The holders of the emergency role are named without any channel, too.
        fixture.sql("UPDATE access_requests SET notification_channels = '[]'");
        QVERIFY(!fixture.reminders()[u"may_remind"].toBool(true));
        QVERIFY(fixture.reminders()[u"emergency_text"].toString().startsWith(
            u"olli can give emergency approval"));
    }
};

QTEST_GUILESS_MAIN(TestRequestReminders)
#include "tst_request_reminders.moc"
