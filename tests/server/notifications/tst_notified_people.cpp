// Channels such as `email:approvers`: each user that an event concerns gets one message.
#include "server/notifications/notification_outbox_repository.h"
#include "server/requests/request_expiry.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/smtp_server.h"

#include <atomic>
#include <thread>

#include <QJsonArray>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::BrokerFixture;
using test::SmtpServer;

namespace {

/// Returns the messages so far as `to: subject`, in alphabetical order.
QStringList lettersOf(const SmtpServer &mail)
{
    QStringList letters;
    for (const test::ReceivedMail &letter : mail.mails()) {
        const qsizetype from = letter.content.indexOf("Subject: ") + 9;
        const QByteArray subject =
            letter.content.mid(from, letter.content.indexOf("\r\n", from) - from);
        letters.append(QString::fromLatin1(letter.to + ": " + subject));
    }
    letters.sort();
    return letters;
}

QString letter(const QString &name, const QString &happened)
{
    return u"<%1@example.org>: %2"_s.arg(
        name, happened == u"needs approval" ? u"developer wants to change app/db"_s
                                            : u"Your request to change app/db "_s + happened);
}

} // namespace

class TestNotifiedPeople : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void emailsListRequiredRolesAndEligibleApprovers()
    {
        SmtpServer mail(test::receiverIdentity().configuration);
        BrokerFixture fixture([&](config::ServerConfig &config) {
            test::allowReceivers(config);
            config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        fixture.sql(
            R"(INSERT INTO roles (name, permissions) VALUES ('security', '["secret.approve"]');
            UPDATE workflow_definitions SET approver_role_id = (SELECT id FROM roles WHERE name = 'approver'),
                further_groups = (SELECT jsonb_build_array(jsonb_build_object('role_id', id, 'role_name', name, 'min_approvers', 1))
                                  FROM roles WHERE name = 'security'))");
        fixture.addUser(u"sam"_s, {u"security"_s});
        test::setChannels(fixture, {u"email:approvers"_s});
        (void)fixture.submitPatch();
        const QStringList expected{letter(u"approver"_s, u"needs approval"_s),
                                   letter(u"sam"_s, u"needs approval"_s)};
        QTRY_COMPARE(lettersOf(mail), expected);
        const QString text = QString::fromUtf8(mail.mails().front().part("text/plain"));
        QVERIFY2(text.contains(
                     u"Approvals: Needs 1 approval from “security”. Eligible approvers: sam"_s),
                 qPrintable(text));
    }

    void requesterAndApproversGetOnlyRelevantEmails()
    {
        SmtpServer mail(test::receiverIdentity().configuration);
        BrokerFixture fixture([&](config::ServerConfig &config) {
            test::allowReceivers(config);
            config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
            config.notifications.mail.from = u"sb@example.org"_s;
            config.sweeps.requestsExpired = 200ms;
        });
        // Users whose votes would not count get no message.
        fixture.grant(fixture.addUser(u"elsewhere"_s), u"approver"_s,
                      R"({"secret_ref_prefix":"x/"})");
        (void)fixture.addServiceAccount(u"robot"_s, {u"approver"_s});
        fixture.addUser(u"gone"_s, {u"approver"_s});
        fixture.sql("UPDATE users SET enabled = false WHERE email LIKE 'gone@%'");
        // A user who is named twice gets one message.
        test::setChannels(fixture,
                          {u"email:requester"_s, u"email:approvers"_s,
                           u"email:developer@example.org"_s, u"email:admin@example.org"_s});

        const QString decided = fixture.submitPatch();
        const QString awaits = u"needs approval"_s;
        QStringList expected{letter(u"admin"_s, awaits), letter(u"approver"_s, awaits),
                             letter(u"developer"_s, awaits)};
        QTRY_COMPARE(lettersOf(mail), expected);

        fixture.sql("UPDATE access_requests SET notification_channels = '[\"email:requester\", "
                    "\"email:approvers\"]'");
        fixture.approve(decided);
        expected.append(letter(u"developer"_s, u"was approved"_s));
        expected.sort();
        QTRY_COMPARE(lettersOf(mail), expected);

        // The approved patch expires before an agent executes it.
        fixture.sql("UPDATE access_requests SET expires_at = now() - interval '1 second'");
        expected.append(letter(u"developer"_s, u"expired"_s));
        expected.sort();
        QTRY_COMPARE(lettersOf(mail), expected);
        QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
    }

    void rejectionEmailNamesRejectingApprover()
    {
        SmtpServer mail(test::receiverIdentity().configuration);
        BrokerFixture fixture([&](config::ServerConfig &config) {
            test::allowReceivers(config);
            config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        test::setChannels(fixture, {u"email:requester"_s});
        const QString path = u"/api/v1/requests/%1/reject"_s.arg(fixture.submitPatch());
        QCOMPARE(fixture.post(path, u"approver"_s, R"({"reason":"No"})").status, 200);
        QTRY_COMPARE(lettersOf(mail), QStringList{letter(u"developer"_s, u"was rejected"_s)});
        const test::ReceivedMail firstMail = mail.mails().front();
        QVERIFY(
            firstMail.part("text/plain").contains("Rejected by: approver (approver@example.org)"));
        QVERIFY(firstMail.content.contains("From: Secret Broker <sb@example.org>"));
    }

    void approversAreNotifiedOfCancellation()
    {
        BrokerFixture fixture;
        test::setChannels(fixture,
                          {u"email:requester"_s, u"email:approvers"_s, u"email:ops@example.org"_s,
                           u"webhook:https://a.example/path"_s});
        const QString id = fixture.submitPatch();
        QCOMPARE(fixture.post(u"/api/v1/requests/"_s + id + u"/cancel"_s, u"developer"_s).status,
                 200);
        QCOMPARE(fixture.value("SELECT string_agg(channel, ', ' ORDER BY channel) FROM "
                               "notification_outbox WHERE event = 'cancelled'"),
                 u"email:admin@example.org, email:approver@example.org, email:ops@example.org"_s);
        fixture.sql(
            "UPDATE notification_outbox SET finished_at = now() WHERE event <> 'cancelled'");
        storage::Transaction tx(fixture.db.database.connection());
        const auto claimed = storage::deliveries::claimDue(
            tx, QUuid::createUuid(), {.overall = 100, .each = 100},
            {.call = std::chrono::minutes(1), .mail = std::chrono::minutes(1)});
        QCOMPARE(claimed.size(), std::size_t(3));
        for (const domain::Notification &notification : claimed)
            QCOMPARE(notification.event, domain::NotificationEvent::Cancelled);
    }

    /// Also with several servers.
    void requesterIsRemindedOnceBeforeValuesExpire()
    {
        BrokerFixture fixture;
        test::setChannels(fixture, {u"email:requester"_s, u"email:approvers"_s,
                                    u"webhook:https://a.example/path"_s});
        const QString id = fixture.submitRead(R"(["K","L"])");
        fixture.sql("UPDATE access_requests SET status = 'executed'; INSERT INTO secret_wraps (id, "
                    "request_id, key_name, encrypted_value, kms_key_id, byte_length, expires_at) "
                    "SELECT gen_random_uuid(), id, key, '', 'k', 0, now() + interval '1 day' FROM "
                    "access_requests, (VALUES ('K'), ('L')) AS named (key)");
        const services::AuditLog log;
        const services::UnitOfWork unitOfWork(fixture.db.database, log);
        const services::RequestExpiry expiry(unitOfWork);
        const domain::CallContext system{.actor = {.kind = domain::IdentityKind::System},
                                         .correlationId = QUuid::createUuid()};
        const auto age = [&](const QByteArray &hours) {
            fixture.sql("UPDATE secret_wraps SET created_at = now() - interval '" + hours +
                        " hours', expires_at = now() - interval '" + hours +
                        " hours' + interval '1 day'");
        };
        age("17");
        QCOMPARE(expiry.remindOfValues(system, 100), 0);
        age("19");
        std::vector<std::thread> servers;
        std::atomic<int> reminded = 0;
        for (int server = 0; server < 4; ++server)
            servers.emplace_back([&] {
                reminded += expiry.remindOfValues(system, 1) + expiry.remindOfValues(system, 1);
                fixture.db.database.closeThreadConnection();
            });
        for (std::thread &server : servers)
            server.join();
        reminded += expiry.remindOfValues(system, 100);
        QCOMPARE(reminded.load(), 2);
        QCOMPARE(fixture.value("SELECT string_agg(channel, ', ') FROM "
                               "notification_outbox WHERE event = 'expiring'"),
                 u"email:developer@example.org"_s);
    }

    void workflowAcceptsRequesterAndApproversChannels()
    {
        BrokerFixture fixture;
        const auto reply = fixture.post(
            u"/api/v1/workflows"_s, u"admin"_s,
            R"({"name":"told","notification_channels":["email:requester","email:approvers"]})");
        QCOMPARE(reply.status, 201);
        QCOMPARE(
            fixture.value("SELECT notification_channels FROM workflow_definitions WHERE name = "
                          "'told'"),
            uR"(["email:requester", "email:approvers"])"_s);
    }

    void withAMailServerNewWorkflowsNotifyPeople()
    {
        bool hasMail = false;
        BrokerFixture fixture([&](config::ServerConfig &config) {
            if (hasMail) {
                config.notifications.mail.url = QUrl(u"smtp://localhost:1"_s);
                config.notifications.mail.from = u"sb@example.org"_s;
            }
        });
        const auto channelsOf = [&](const QByteArray &name) {
            return fixture.value(
                "SELECT notification_channels FROM workflow_definitions WHERE name = '" + name +
                "'");
        };
        const QString usual = uR"(["email:requester", "email:approvers"])"_s;
        QCOMPARE(fixture.post(u"/api/v1/workflows"_s, u"admin"_s, R"({"name":"old"})").status, 201);
        QCOMPARE(channelsOf("old") + channelsOf("standard"), u"[][]"_s);

        hasMail = true;
        for (int start = 0; start < 2; ++start)
            (void)fixture.startAnother();
        QCOMPARE(channelsOf("standard"), usual);
        QCOMPARE(channelsOf("old"), u"[]"_s);
        QCOMPARE(fixture.count("audit_events WHERE action = 'workflow.update'"), 1);
        const QByteArray notes =
            fixture.get(u"/api/v1/policies/lint?notes=true"_s, u"admin"_s).body;
        QVERIFY2(notes.contains("“old” does not notify anyone") && !notes.contains("standard"),
                 notes.constData());

        // Somebody has emptied the list. Then, as in an installation that was upgraded.
        for (const QByteArray &state :
             {"revision = 3"_ba, "revision = 1, awaits_mail_server = false"_ba}) {
            fixture.sql("UPDATE workflow_definitions SET notification_channels = '[]', " + state);
            (void)fixture.startAnother();
            QCOMPARE(channelsOf("standard"), u"[]"_s);
        }
    }

    void explicitlyEmptyChannelListIsNotReplacedWithDefaults()
    {
        BrokerFixture fixture([](config::ServerConfig &config) {
            config.notifications.mail.url = QUrl(u"smtp://localhost:1"_s);
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        const auto channelsFor = [&](const QByteArray &body) {
            return fixture.post(u"/api/v1/workflows"_s, u"admin"_s, body)
                .object()
                .value("notification_channels"_L1);
        };
        QCOMPARE(channelsFor(R"({"name":"a"})"),
                 QJsonValue(QJsonArray{u"email:requester"_s, u"email:approvers"_s}));
        QCOMPARE(channelsFor(R"({"name":"b","notification_channels":[]})"),
                 QJsonValue(QJsonArray()));
    }

    /// The response to a new workflow names the channels that the server cannot serve.
    void warnsAboutChannelsMissingServerSettings()
    {
        const QByteArray channels =
            R"("notification_channels":["email:requester","webhook:https://a.example/path"])";
        const auto warningsOf = [](const test::Reply &reply) {
            QStringList warnings;
            for (const QJsonValue &warning : reply.object().value("warnings"_L1).toArray()) {
                if (warning["code"_L1].toString() == u"channel_not_served"_s)
                    warnings.append(warning["detail"_L1].toString());
            }
            return warnings;
        };
        const auto made = [&](BrokerFixture &fixture) {
            return fixture.post(u"/api/v1/workflows"_s, u"admin"_s,
                                R"({"name":"told",)" + channels + "}");
        };
        BrokerFixture silent;
        const test::Reply reply = made(silent);
        QCOMPARE(reply.status, 201);
        const QStringList warnings = warningsOf(reply);
        QCOMPARE(warnings.size(), 2);
        QVERIFY(warnings[0].startsWith(u"email:requester"_s) &&
                warnings[0].contains(u"SB_SMTP_URL"_s));
        QVERIFY(warnings[1].startsWith(u"webhook:https://a.example/…"_s) &&
                warnings[1].contains(u"SB_WEBHOOK_SECRET"_s));
        BrokerFixture complete([](config::ServerConfig &config) {
            test::allowReceivers(config);
            config.notifications.mail.url = QUrl(u"smtp://localhost:25"_s);
            config.notifications.mail.from = u"sb@example.org"_s;
        });
        const test::Reply served = made(complete);
        QCOMPARE(served.status, 201);
        QCOMPARE(warningsOf(served), QStringList());
    }

    void atMostFiftyApproversAreNotifiedPerRequest()
    {
        BrokerFixture fixture;
        fixture.sql(
            "INSERT INTO users (email) SELECT 'crowd' || n || '@example.org' FROM "
            "generate_series(1, 200) n;"
            "INSERT INTO user_roles (user_id, role_id) SELECT u.id, r.id FROM users u, roles "
            "r WHERE u.email LIKE 'crowd%' AND r.name = 'approver'");
        test::setChannels(fixture, u"email:approvers"_s);
        const auto recipientsOf = [&](const QString &id) {
            return fixture.value("SELECT string_agg(channel, ' ' ORDER BY channel) FROM "
                                 "notification_outbox WHERE request_id = '" +
                                 id.toLatin1() + "'");
        };
        const QString first = recipientsOf(fixture.submitPatch());
        const QString second = recipientsOf(fixture.submitPatch());
        QCOMPARE(first.count(u"email:"_s), 50);
        QCOMPARE(second.count(u"email:"_s), 50);
        QVERIFY(first != second);
        // Requests without a required approval notify no approvers.
        fixture.sql("UPDATE workflow_definitions SET min_approvers = 0");
        QCOMPARE(recipientsOf(fixture.submitPatch()), QString());
    }
};

QTEST_GUILESS_MAIN(TestNotifiedPeople)
#include "tst_notified_people.moc"
