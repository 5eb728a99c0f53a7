// Notification receivers that are slow, unreachable or return errors. They do not delay others, and
// the log has each attempt.
#include "server/notifications/notification_delivery.h"
#include "server/platform/sweepers/sweeper_runner.h"
#include "tests/support/broker/notified_workflows.h"
#include "tests/support/fakes/smtp_server.h"

#include <mutex>
#include <thread>

#include <QDeadlineTimer>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::allowReceivers;
using test::always;
using test::BrokerFixture;
using test::hookAt;
using test::neverResponds;
using test::receiverIdentity;
using test::ScriptedHttpServer;
using test::setChannels;

namespace {

/// Collects all log messages while the object exists.
class LoggedText
{
public:
    LoggedText() : m_before(qInstallMessageHandler(keep)) {}

    LoggedText(const LoggedText &) = delete;
    LoggedText &operator=(const LoggedText &) = delete;

    ~LoggedText() { qInstallMessageHandler(m_before); }

    [[nodiscard]] static QStringList linesWith(const QString &text)
    {
        const std::lock_guard lock(mutex);
        return lines.filter(text);
    }

private:
    static void keep(QtMsgType, const QMessageLogContext &, const QString &text)
    {
        const std::lock_guard lock(mutex);
        lines.append(text);
    }

    static inline std::mutex mutex;
    static inline QStringList lines;

    QtMessageHandler m_before;
};

} // namespace

class TestNotificationReceivers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void eachAttemptIsLogged();
    void permanentSlackErrorsAreNotRetried();
    void slowReceiverDoesNotDelayOthers();
    void failureToSaveOneResultDoesNotAffectOtherMessages();
    void fastDeliveriesAreRecordedBeforeSlowOnesFinish();
    void emailInterruptedByShutdownIsResentByAnotherServer();
    void shutdownBetweenSweepsReleasesClaims();
};

void TestNotificationReceivers::eachAttemptIsLogged()
{
    ScriptedHttpServer failing(always(500), receiverIdentity().configuration);
    ScriptedHttpServer gone(always(410), receiverIdentity().configuration);
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    const LoggedText log;
    setChannels(fixture, {hookAt(failing), hookAt(gone, u"slack"_s), hookAt(receiver)});
    (void)fixture.submitPatch();
    const QString address = u"https://localhost/…, attempt 1: "_s;
    QTRY_COMPARE(
        log.linesWith(u"to webhook:"_s + address + u"the receiver returned status 500; again in "_s)
            .size(),
        1);
    QTRY_COMPARE(
        log.linesWith(u"to slack:"_s + address + u"the receiver returned status 410; giving up"_s)
            .size(),
        1);
    QTRY_COMPARE(log.linesWith(u"to webhook:"_s + address + u"delivered"_s).size(), 1);
    // The path is a secret: every client that has it can post to the channel.
    QVERIFY(log.linesWith(u"/hook"_s).isEmpty());
}

void TestNotificationReceivers::permanentSlackErrorsAreNotRetried()
{
    ScriptedHttpServer slack(
        [](const test::ScriptedRequest &request) -> test::ScriptedResponse {
            if (request.target == "/hook/deleted")
                return {.status = 404, .body = "channel_not_found"};
            if (request.target == "/hook/forbidden")
                return {.status = 403, .body = "action_prohibited"};
            if (request.target == "/hook/busy")
                return {.status = 500, .body = "rollup_error"};
            return {.status = 404, .body = "A proxy has no route for " + request.target};
        },
        receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    const LoggedText log;
    const QString hook = hookAt(slack, u"slack"_s);
    setChannels(fixture, {hook + u"/deleted"_s, hook + u"/forbidden"_s, hook + u"/busy"_s, hook});
    (void)fixture.submitPatch();
    for (const QString &line :
         {u"404 (channel_not_found); giving up"_s, u"403 (action_prohibited); giving up"_s,
          u"500 (rollup_error); again in"_s, u"404; again in"_s})
        QTRY_VERIFY2(!log.linesWith(line).isEmpty(), qPrintable(line));
    QCOMPARE(fixture.value("SELECT string_agg(channel, ' ') FROM gone_channels"),
             hook + u"/deleted"_s);
    QVERIFY(log.linesWith(u"/hook"_s).isEmpty());
}

void TestNotificationReceivers::slowReceiverDoesNotDelayOthers()
{
    ScriptedHttpServer silent(neverResponds(), receiverIdentity().configuration);
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture(allowReceivers);
    setChannels(fixture, {hookAt(silent), hookAt(receiver)});
    (void)fixture.submitPatch();
    QTRY_COMPARE(silent.requests().size(), std::size_t(1));
    QTRY_COMPARE(receiver.requests().size(), std::size_t(1));
    // The attempt at the silent receiver has not timed out yet.
    QCOMPARE(fixture.count("notification_outbox WHERE fault <> ''"), 0);
}

void TestNotificationReceivers::failureToSaveOneResultDoesNotAffectOtherMessages()
{
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture([](config::ServerConfig &config) {
        allowReceivers(config);
        config.notifications.interval = 2s;
    });
    setChannels(fixture, hookAt(receiver));
    // The server cannot store the result of one of the messages.
    fixture.sql(
        "CREATE FUNCTION name_first() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
        "IF NOT EXISTS (SELECT FROM notification_outbox) THEN "
        "NEW.id := '00000000-0000-4000-8000-00000000000a'; END IF; RETURN NEW; END $$;"
        "CREATE TRIGGER test_name BEFORE INSERT ON notification_outbox FOR EACH ROW EXECUTE "
        "FUNCTION name_first();"
        "CREATE FUNCTION lose() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
        "RAISE EXCEPTION 'lost'; END $$;"
        "CREATE TRIGGER test_lose BEFORE UPDATE ON notification_outbox FOR EACH ROW "
        "WHEN (NEW.finished_at IS NOT NULL AND OLD.id = "
        "'00000000-0000-4000-8000-00000000000a') EXECUTE FUNCTION lose()");
    for (int i = 0; i < 6; ++i)
        (void)fixture.submitPatch();
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NOT NULL"), 5);
    QTRY_COMPARE(receiver.requests().size(), std::size_t(6));
}

void TestNotificationReceivers::fastDeliveriesAreRecordedBeforeSlowOnesFinish()
{
    ScriptedHttpServer silent(neverResponds(), receiverIdentity().configuration);
    ScriptedHttpServer receiver(always(200), receiverIdentity().configuration);
    BrokerFixture fixture([](config::ServerConfig &config) {
        allowReceivers(config);
        config.notifications.interval = 1s;
    });
    setChannels(fixture, {hookAt(silent), hookAt(receiver)});
    (void)fixture.submitPatch();
    QTRY_COMPARE(receiver.requests().size(), std::size_t(1));
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NOT NULL"), 1);
    // The attempt at the silent receiver has not timed out yet.
    QCOMPARE(fixture.count("notification_outbox WHERE fault <> ''"), 0);
}

void TestNotificationReceivers::emailInterruptedByShutdownIsResentByAnotherServer()
{
    test::SmtpServer mail(receiverIdentity().configuration);
    mail.thinkingTime = 1h;
    BrokerFixture fixture([&](config::ServerConfig &config) {
        allowReceivers(config);
        config.notifications.mail.url = QUrl(u"smtp://localhost:%1"_s.arg(mail.port()));
        config.notifications.mail.from = u"sb@example.org"_s;
    });
    setChannels(fixture, u"email:ops@example.org"_s);
    (void)fixture.submitPatch();
    QTRY_COMPARE(mail.mails().size(), std::size_t(1));
    mail.thinkingTime = 0ms;
    const auto next = fixture.startAnother();
    const QDeadlineTimer deadline(test::deadlineMs);
    fixture.application.reset();
    QVERIFY(!deadline.hasExpired());
    QTRY_COMPARE(fixture.count("notification_outbox WHERE finished_at IS NOT NULL"), 1);
    QCOMPARE(mail.mails().size(), std::size_t(2));
}

void TestNotificationReceivers::shutdownBetweenSweepsReleasesClaims()
{
    ScriptedHttpServer silent(neverResponds(), receiverIdentity().configuration);
    BrokerFixture fixture;
    setChannels(fixture, hookAt(silent));
    (void)fixture.submitPatch();

    config::ServerConfig config;
    allowReceivers(config);
    const notify::Notifier notifier({.networks = {.allowed = config.outboundAllow},
                                     .webhookSecret = config.notifications.webhookSecret.clone(),
                                     .caPem = config.notifications.caPem});
    const services::AuditLog auditLog;
    const services::UnitOfWork unitOfWork(fixture.db.database, auditLog);
    const services::NotificationOutbox outbox(unitOfWork, 1h);
    const services::FingerprintKey fingerprints{core::SecretBytes(32)};
    std::stop_source end;
    std::vector<std::unique_ptr<sweepers::Sweeper>> all;
    all.push_back(std::make_unique<sweepers::NotificationDelivery>(outbox, notifier, fingerprints,
                                                                   10ms, end.get_token()));
    sweepers::SweeperRunner runner(fixture.db.database, std::move(all), [&](const auto &) {
        if (silent.requests().empty())
            return;
        end.request_stop();
        // Lets the test stop the runner before the next run.
        std::this_thread::sleep_for(500ms);
    });
    runner.start();
    QTRY_VERIFY(end.stop_requested());
    runner.stop();
    QCOMPARE(fixture.count("notification_outbox WHERE due_at <= now()"), 1);
}

QTEST_GUILESS_MAIN(TestNotificationReceivers)
#include "tst_notification_receivers.moc"
