// Each notification of a workflow reaches its channels once, despite errors and restarts.
#include "server/notifications/webhook_signature.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/smtp_server.h"

#include <QElapsedTimer>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::allowReceivers;
using test::always;
using test::BrokerFixture;
using test::hookAt;
using test::receiverIdentity;
using test::ScriptedHttpServer;
using test::ScriptedRequest;
using test::ScriptedResponse;
using test::setChannels;
using test::SmtpServer;

namespace {

/// Makes all waiting messages due for their next attempt.
void hurry(const BrokerFixture &fixture)
{
    fixture.sql("UPDATE notification_outbox SET due_at = now() WHERE finished_at IS NULL");
}

QStringList typesOf(const std::vector<ScriptedRequest> &requests)
{
    QStringList types;
    for (const ScriptedRequest &request : requests)
        types.append(QJsonDocument::fromJson(request.body).object().value("type"_L1).toString());
    return types;
}

} // namespace

class TestNotifications : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aWebhookReceivesTheWholeLifecycle();
    void rejectionAndFailureTriggerWebhooks();
    void failedDeliveryIsRetried();
    void retryAfterPausesDeliveryToReceiver();
    void webhookIsSignedWithOldAndNewSecretDuringRotation();
    void severalServersSendEachMessageOnce();
    void messageClaimedByKilledServerIsRetried();
    void deliveryStopsAfterMaxAgeOr410();
    void channelIsPausedAfter410UntilWorkflowIsSaved();
    void privateAddressesAreNotCalled();
    void deliversToSlackTeamsAndEmail();
    void rolledBackRequestSendsNoNotification();
    void monitoringNotificationsAreSentToEachChannelOnce();
};

void TestNotifications::aWebhookReceivesTheWholeLifecycle()
{
    ScriptedHttpServer receiver(always(204), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    const QString id = fixture.submitPatch(R"({"K":"canary-value"})");
    fixture.approve(id);
    const auto agent = fixture.mintAgent();
    const QString job =
        fixture.asAgent(agent, "POST", u"/jobs/claim"_s).object().value("id"_L1).toString();
    QCOMPARE(
        fixture
            .asAgent(agent, "POST", u"/jobs/"_s + job + u"/complete"_s, R"({"status":"succeeded"})")
            .status,
        204);
    QTRY_COMPARE(receiver.requests().size(), std::size_t(3));
    // Messages arrive one after the other, in the order of the events.
    QCOMPARE(typesOf(receiver.requests()),
             (QStringList{u"request.submitted"_s, u"request.approved"_s, u"request.executed"_s}));
    QSet<QByteArray> ids;
    const core::SecretBytes secret = notify::receiverSecret(
        core::SecretBytes::copyOf(test::webhookSecret), hookAt(receiver).section(u':', 1));
    for (const ScriptedRequest &request : receiver.requests()) {
        QCOMPARE(request.method, "POST"_ba);
        QCOMPARE(request.target, "/hook"_ba);
        const QByteArray messageId = request.header("webhook-id");
        const QByteArray timestamp = request.header("webhook-timestamp");
        ids.insert(messageId);
        QVERIFY(std::abs(timestamp.toLongLong() - QDateTime::currentSecsSinceEpoch()) < 60);
        QCOMPARE(request.header("webhook-signature"),
                 notify::webhookSignature(secret, messageId, timestamp, request.body));
        QVERIFY(request.body.contains(id.toLatin1()));
        QVERIFY(!request.body.contains("canary-value"));
        QVERIFY(!request.body.contains("because"));
    }
    QCOMPARE(ids.size(), 3);
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
    QCOMPARE(fixture.count("notification_outbox WHERE fault IS NOT NULL"), 0);
    // Notifications add no rows to the audit trail.
    QCOMPARE(fixture.count("audit_events WHERE action LIKE '%notif%' OR action LIKE '%outbox%'"),
             0);
}

void TestNotifications::rejectionAndFailureTriggerWebhooks()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    const QString rejected = fixture.submitPatch();
    QCOMPARE(fixture
                 .post(u"/api/v1/requests/"_s + rejected + u"/reject"_s, u"approver"_s,
                       R"({"reason":"no"})")
                 .status,
             200);
    const QString failed = fixture.submitPatch();
    fixture.approve(failed);
    const auto agent = fixture.mintAgent();
    const QString job =
        fixture.asAgent(agent, "POST", u"/jobs/claim"_s).object().value("id"_L1).toString();
    QCOMPARE(fixture
                 .asAgent(agent, "POST", u"/jobs/"_s + job + u"/complete"_s,
                          R"({"status":"failed","error":"broken"})")
                 .status,
             204);
    QTRY_COMPARE(receiver.requests().size(), std::size_t(5));
    QStringList types = typesOf(receiver.requests());
    types.sort();
    QCOMPARE(types, (QStringList{u"request.approved"_s, u"request.failed"_s, u"request.rejected"_s,
                                 u"request.submitted"_s, u"request.submitted"_s}));
}

void TestNotifications::failedDeliveryIsRetried()
{
    std::atomic<int> calls = 0;
    ScriptedHttpServer receiver(
        [&](const ScriptedRequest &) {
            switch (++calls) {
            case 1:
                return ScriptedResponse{.status = 500};
            case 2:
                return ScriptedResponse{.cut = true};
            case 3:
                return ScriptedResponse{.status = 302, .headers = {{"Location", "https://[::1]/"}}};
            default:
                return ScriptedResponse{.status = 200};
            }
        },
        receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    QString fault;
    QByteArray before = fixture.value("SELECT now()").toLatin1();
    (void)fixture.submitPatch();
    for (int attempt = 1; attempt <= 3; ++attempt) {
        // A running attempt still shows the fault of the one before.
        const QByteArray lastFault = "SELECT fault FROM notification_outbox";
        QTRY_VERIFY(fixture.value(lastFault) != fault);
        fault = fixture.value(lastFault);
        QCOMPARE(fixture.value("SELECT attempts FROM notification_outbox").toInt(), attempt);
        // Without hurry(), the next attempt is at least 5 s after the last one.
        QVERIFY(
            fixture.count("notification_outbox WHERE due_at - interval '4 s' > '" + before + "'"));
        before = fixture.value("SELECT now()").toLatin1();
        hurry(fixture);
    }
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NOT NULL"), 1);
    QCOMPARE(calls.load(), 4);
    const auto requests = receiver.requests();
    for (const ScriptedRequest &request : requests) {
        QCOMPARE(request.header("webhook-id"), requests[0].header("webhook-id"));
        QCOMPARE(request.body, requests[0].body);
    }
}

/// Receivers respond like this after a burst. The server sends nothing to the channel until
/// Retry-After has passed.
void TestNotifications::retryAfterPausesDeliveryToReceiver()
{
    std::atomic<int> calls = 0;
    QElapsedTimer since;
    ScriptedHttpServer receiver(
        [&](const ScriptedRequest &) {
            // On a busy machine, the test's own thread notices the call later.
            if (calls == 0)
                since.start();
            return ++calls == 1 ? ScriptedResponse{.status = 429, .headers = {{"Retry-After", "2"}}}
                                : ScriptedResponse{.status = 200};
        },
        receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    for (int i = 0; i < 5; ++i)
        (void)fixture.submitRead(R"(["K"])");
    QTRY_VERIFY(calls > 0);
    QTRY_VERIFY(calls > 1);
    QVERIFY2(since.elapsed() > 1500, QByteArray::number(since.elapsed()).constData());
    QTRY_COMPARE(calls.load(), 6);
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
}

void TestNotifications::webhookIsSignedWithOldAndNewSecretDuringRotation()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    constexpr std::string_view old = "the secret until yesterday";
    BrokerFixture fixture([&](config::ServerConfig &config) {
        allowReceivers(config);
        config.notifications.previousWebhookSecret = core::SecretBytes::copyOf(old);
    });
    setChannels(fixture, hookAt(receiver));
    (void)fixture.submitPatch();
    QTRY_COMPARE(receiver.requests().size(), std::size_t(1));
    const ScriptedRequest request = receiver.requests()[0];
    const auto signatureBy = [&](std::string_view secret) {
        return notify::webhookSignature(notify::receiverSecret(core::SecretBytes::copyOf(secret),
                                                               hookAt(receiver).section(u':', 1)),
                                        request.header("webhook-id"),
                                        request.header("webhook-timestamp"), request.body);
    };
    QCOMPARE(request.header("webhook-signature"),
             signatureBy(test::webhookSecret) + ' ' + signatureBy(old));
}

void TestNotifications::severalServersSendEachMessageOnce()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    const auto second = fixture.startAnother();
    const auto third = fixture.startAnother();
    constexpr std::size_t requests = 40;
    for (std::size_t i = 0; i < requests; ++i)
        (void)fixture.submitRead(R"(["K"])");
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
    QCOMPARE(receiver.requests().size(), requests);
    QSet<QByteArray> ids;
    for (const ScriptedRequest &request : receiver.requests())
        ids.insert(request.header("webhook-id"));
    QCOMPARE(std::size_t(ids.size()), requests);
}

void TestNotifications::messageClaimedByKilledServerIsRetried()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    // State of a message whose server was killed during the delivery.
    fixture.sql("CREATE FUNCTION claim_at_once() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
                "NEW.delivery_attempt_id := gen_random_uuid(); NEW.attempts := 1; "
                "NEW.due_at := now() + interval '1 hour'; RETURN NEW; END $$;"
                "CREATE TRIGGER test_claim BEFORE INSERT ON notification_outbox FOR EACH ROW "
                "EXECUTE FUNCTION claim_at_once()");
    (void)fixture.submitPatch();
    QTest::qWait(1000);
    QVERIFY(receiver.requests().empty());
    fixture.sql("UPDATE notification_outbox SET due_at = now()");
    QTRY_COMPARE(receiver.requests().size(), std::size_t(1));
    QTRY_COMPARE(
        fixture.count("notification_outbox WHERE finished_at IS NOT NULL AND attempts = 2"), 1);
}

void TestNotifications::deliveryStopsAfterMaxAgeOr410()
{
    ScriptedHttpServer failing(always(500), receiverIdentity().configuration);
    ScriptedHttpServer gone(always(410), receiverIdentity().configuration);
    BrokerFixture fixture([](config::ServerConfig &config) {
        allowReceivers(config);
        config.notifications.maxAge = 5s;
    });
    setChannels(fixture, {hookAt(failing), hookAt(gone)});
    (void)fixture.submitPatch();
    QTRY_COMPARE(fixture.count(
                     "notification_outbox WHERE finished_at IS NOT NULL AND attempts = 1 AND fault "
                     "LIKE '%410'"),
                 1);
    fixture.sql("UPDATE notification_outbox SET created_at = now() - interval '1 minute'");
    hurry(fixture);
    QTRY_COMPARE(
        fixture.count("notification_outbox WHERE finished_at IS NOT NULL AND fault LIKE '%500'"),
        1);
    const std::size_t attempts = failing.requests().size();
    hurry(fixture);
    QTest::qWait(1000);
    QCOMPARE(failing.requests().size(), attempts);
    QCOMPARE(gone.requests().size(), std::size_t(1));
}

void TestNotifications::channelIsPausedAfter410UntilWorkflowIsSaved()
{
    std::atomic<int> status = 410;
    ScriptedHttpServer receiver(
        [&](const ScriptedRequest &) { return ScriptedResponse{.status = status}; },
        receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    (void)fixture.submitPatch();
    QTRY_COMPARE(fixture.count("gone_channels"), 1);
    (void)fixture.submitPatch();
    QCOMPARE(fixture.count("notification_outbox"), 1);
    status = 200;
    const QString place =
        u"/api/v1/workflows/"_s + fixture.value("SELECT id FROM workflow_definitions LIMIT 1");
    const auto saved = fixture.call("PUT", place, u"admin"_s, fixture.get(place, u"admin"_s).body,
                                    {{"Prefer", "return=representation"}});
    QVERIFY2(saved.status == 200 && saved.body.contains("were paused after it returned 410"),
             saved.body.constData());
    (void)fixture.submitPatch();
    QTRY_COMPARE(receiver.requests().size(), std::size_t(2));
}

void TestNotifications::privateAddressesAreNotCalled()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture([](config::ServerConfig &config) {
        allowReceivers(config);
        config.outboundAllow.clear();
    });
    setChannels(fixture, hookAt(receiver));
    (void)fixture.submitPatch();
    QTRY_COMPARE(fixture.count("notification_outbox WHERE fault LIKE '%SB_OUTBOUND_ALLOW%'"), 1);
    QVERIFY(receiver.requests().empty());
}

void TestNotifications::deliversToSlackTeamsAndEmail()
{
    ScriptedHttpServer slack(always(200), receiverIdentity().configuration);
    ScriptedHttpServer teams(always(202), receiverIdentity().configuration);
    SmtpServer mail(receiverIdentity().configuration);
    BrokerFixture fixture([&](config::ServerConfig &config) {
        allowReceivers(config);
        config.pagesUrl = u"https://sb.example.org"_s;
        config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
        config.notifications.mail.from = u"sb@example.org"_s;
    });
    setChannels(fixture,
                {hookAt(slack, u"slack"_s), hookAt(teams, u"teams"_s), u"email:ops@example.org"_s});
    const QString id = fixture.submitPatch();
    QTRY_COMPARE(slack.requests().size(), std::size_t(1));
    const QJsonObject body = QJsonDocument::fromJson(slack.requests()[0].body).object();
    QVERIFY(body.value("text"_L1).toString().contains(u"is waiting for approval"_s));
    QTRY_COMPARE(mail.mails().size(), std::size_t(1));
    const test::ReceivedMail letter = mail.mails()[0];
    QVERIFY(letter.wasEncrypted);
    QCOMPARE(letter.to, "<ops@example.org>"_ba);
    QVERIFY(letter.content.contains("Subject: developer wants to change app/db"));
    const QByteArray link = "https://sb.example.org/requests/" + id.toLatin1();
    QVERIFY(letter.part("text/plain").contains(link));
    QVERIFY(letter.part("text/plain").contains("Keys: K\r\n"));
    QVERIFY(letter.part("text/html").contains(link));
    QTRY_COMPARE(teams.requests().size(), std::size_t(1));
    QVERIFY(teams.requests()[0].body.contains("application/vnd.microsoft.card.adaptive"));
    QVERIFY(teams.requests()[0].body.contains(link));
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
    // The server does not retry an address that the mail server reports as unknown.
    mail.recipientReply = "550 5.1.1 nobody";
    (void)fixture.submitPatch();
    QTRY_COMPARE(
        fixture.count("notification_outbox WHERE finished_at IS NOT NULL AND fault IS NOT NULL"),
        1);
}

void TestNotifications::rolledBackRequestSendsNoNotification()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, hookAt(receiver));
    fixture.sql("CREATE FUNCTION refuse_audit() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN RAISE "
                "EXCEPTION 'no'; END $$;"
                "CREATE TRIGGER test_refuse BEFORE INSERT ON audit_events FOR EACH ROW WHEN "
                "(NEW.action = 'request.submit') EXECUTE FUNCTION refuse_audit()");
    const auto reply = fixture.post(
        u"/api/v1/requests/read"_s, u"developer"_s,
        R"({"target_provider_type":"file","target_secret_ref":"app/db","justification":"because"})");
    QCOMPARE(reply.status, 500);
    QCOMPARE(fixture.count("access_requests"), 0);
    QCOMPARE(fixture.count("notification_outbox"), 0);
    QTest::qWait(500);
    QVERIFY(receiver.requests().empty());
}

void TestNotifications::monitoringNotificationsAreSentToEachChannelOnce()
{
    ScriptedHttpServer hook(always(200), receiverIdentity().configuration);
    ScriptedHttpServer slack(always(200), receiverIdentity().configuration);
    ScriptedHttpServer teams(always(202), receiverIdentity().configuration);
    SmtpServer mail(receiverIdentity().configuration);
    BrokerFixture fixture([&](config::ServerConfig &config) {
        allowReceivers(config);
        config.pagesUrl = u"https://sb.example.org"_s;
        config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
        config.notifications.mail.from = u"sb@example.org"_s;
        config.sweeps.secretsStale = config.sweeps.requestsExpired = 100ms;
    });
    const auto second = fixture.startAnother();
    const auto agent = fixture.mintAgent();
    const auto discover = [&](const QByteArray &version) {
        const QString job =
            fixture
                .post(
                    u"/api/v1/jobs"_s, u"admin"_s,
                    R"({"job_type":"discover","payload":{"target_provider_type":"file","cluster_name":"eu"}})")
                .object()
                .value("id"_L1)
                .toString();
        QCOMPARE(fixture.asAgent(agent, "POST", u"/jobs/claim"_s).status, 200);
        QCOMPARE(
            fixture
                .asAgent(
                    agent, "POST", u"/secrets/bulk"_s,
                    R"({"cluster_name":"eu","provider_type":"file","items":[{"secret_ref":"shop/pay",)"
                    R"("updated_at_source":"2020-01-02T03:04:05Z","version":")" +
                        version + "\"}]}")
                .status,
            200);
        QCOMPARE(fixture
                     .asAgent(agent, "POST", u"/jobs/"_s + job + u"/complete"_s,
                              R"({"status":"succeeded"})")
                     .status,
                 204);
    };
    discover("1");
    fixture.sql(R"(
        UPDATE secrets SET key_names = 'CANARY_KEY';
        INSERT INTO projects (name) VALUES ('shop');
        INSERT INTO environments (project_id, name, type) SELECT id, 'prod', 'prod' FROM projects;
        INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix) SELECT id, 'file', 'shop/' FROM environments)");
    const QString rule =
        uR"({"max_age_seconds":7776000,"outside_changes":true,"notification_channels":["%1","%2","%3","email:shop@example.org"]})"_s
            .arg(hookAt(hook), hookAt(slack, u"slack"_s), hookAt(teams, u"teams"_s));
    const QString watch =
        u"/api/v1/environments/%1/watch"_s.arg(fixture.value("SELECT id FROM environments"));
    QCOMPARE(fixture.call("PUT", watch, u"admin"_s, rule.toUtf8()).status / 100, 2);
    const QByteArray delivered =
        "notification_outbox WHERE finished_at IS NOT NULL AND fault IS NULL";
    QTRY_COMPARE(fixture.count(delivered), 4);
    discover("2");
    QTRY_COMPARE(fixture.count(delivered), 8);

    QCOMPARE(fixture.count("notification_outbox"), 8);
    QCOMPARE(typesOf(hook.requests()),
             (QStringList{u"secrets.due"_s, u"secrets.changed_outside"_s}));
    const QByteArray id = fixture.value("SELECT id FROM secrets").toLatin1();
    for (const std::size_t at : {0U, 1U}) {
        const QByteArray link =
            (at == 0 ? "https://sb.example.org/new?secret=" : "https://sb.example.org/secrets/") +
            id;
        for (const QByteArray &text :
             {hook.requests().at(at).body, slack.requests().at(at).body,
              teams.requests().at(at).body, mail.mails().at(at).part("text/plain"),
              mail.mails().at(at).part("text/html")}) {
            QVERIFY2(text.contains(link) && text.contains("shop/pay") && !text.contains("CANARY"),
                     text.constData());
        }
    }
}

QTEST_GUILESS_MAIN(TestNotifications)
#include "tst_notifications.moc"
