// Which notifications are claimed for delivery, in which order, and with which facts.
#include "server/maintenance/recovery.h"
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notification_text.h"
#include "shared/model/request_warning.h"
#include "tests/support/services/request_fixture.h"

#include <atomic>
#include <numeric>
#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::RequestFixture;

namespace {

/// A bench with a requester, an approver and a mail server.
struct MessageFixture : RequestFixture
{
    QUuid dora = addUser(u"dora"_s, {u"developer"_s});
    QUuid abe = addUser(u"abe"_s, {u"approver"_s});
    services::NotificationOutbox outbox{unitOfWork, 24h};

    /// Returns what a server delivers before it waits for new messages.
    std::vector<domain::Notification> deliver()
    {
        std::vector<domain::Notification> all;
        while (true) {
            const auto claimed = outbox.claimDue(asSystem(), {.overall = 9, .each = 9});
            if (claimed.notifications.empty())
                return all;
            for (const domain::Notification &one : claimed.notifications) {
                outbox.markDelivered(asSystem(), claimed.claimId, one);
                all.push_back(one);
            }
        }
    }

    /// The same as `channel event`, sorted.
    QStringList deliveries()
    {
        QStringList lines;
        for (const domain::Notification &one : deliver())
            lines.append(one.channel.section(u'@', 0, 0).section(u":https"_s, 0, 0) + u' ' +
                         domain::toName(one.event));
        lines.sort();
        return lines;
    }

    void remind()
    {
        sql("UPDATE request_reminders SET due_at = now()");
        (void)outbox.remindApprovers(asSystem(), 9);
    }

    QUuid ask(const QString &email, const std::optional<QUuid> &corrected = {})
    {
        services::Submission asking = aPatch({});
        asking.values.push_back({.keyName = u"K"_s, .ask = api::ValueAsk{.email = email}});
        asking.correctsId = corrected;
        return services::RequestSubmission(unitOfWork, kms, query, {.hasMailServer = true})
            .submit(as(dora), asking)
            .value()
            .id;
    }

    void submitTen()
    {
        setWorkflow(R"(notification_channels =
            '["email:approvers", "email:requester", "slack:https://a.example/a", "webhook:https://b.example/a"]')");
        for (int number = 0; number < 10; ++number) {
            services::Submission patch = aPatch();
            patch.targetSecretRef = u"app/%1"_s.arg(number);
            (void)submitted(dora, patch);
        }
    }

    void end(const QUuid &id, const QByteArray &status) const
    {
        sql("UPDATE access_requests SET status = '" + status + "' WHERE id = " + test::quoted(id));
    }
};

/// Returns the mail in both forms, and the messages for both chats.
QStringList textsForPeople(const domain::Notification &notification)
{
    return {notify::mailTextOf(notification), notify::mailHtmlOf(notification),
            QString::fromUtf8(notify::slackBodyOf(notification)),
            QString::fromUtf8(notify::teamsBodyOf(notification))};
}

} // namespace

class TestNotificationOutbox : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void newMessagesAreClaimedBeforeRetries();
    void concurrencyIsLimitedPerReceiver();
    void serverClaimsMessagesForUnsupportedChannelsOnlyAfterDelay();
    void emailClaimsLastLongerThanWebhookClaims();
    void releasedMessageIsDueImmediately();
    void autoApprovedRequestSendsOneNotification();
    void deliveryIsRoundRobinAcrossRequesters();
    void burstOfRequestsIsCombinedIntoOneMessageExceptForWebhooks();
    void burstIsHeldUntilRequesterPausesOrMaxDelayPasses();
    void burstIsRedeliveredUnchangedAfterServerCrash();
    void concurrentServersAnnounceABurstOnce();
    void obsoleteMessagesAreSkippedExceptForWebhooks();
    void emergencyEmailDoesNotAskForReviewIfAlreadyReviewed();
    void colleagueIsNotifiedWhenValueIsNoLongerNeeded();
    void newlyEligibleApproverIsRemindedOnce();
    void messagesIncludeLocationAndScheduledTime();
    void approversAreWarnedIfUndoWouldOverwriteNewerValues();
    void approvalEmailWarnsRequesterIfNoAgentIsOnline();
    void onlyRequestClosedNotificationsAreSentAfterDatabaseRestore();
    void expiryMessageWarnsOnlyIfChangeMayHaveBeenWritten();
};

/// Receivers that are slow or down do not delay others, however many messages wait for them.
void TestNotificationOutbox::newMessagesAreClaimedBeforeRetries()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"dora"_s, {u"developer"_s});
    fixture.setWorkflow("notification_channels = '[\"webhook:https://localhost/hook\"]'");
    for (int i = 0; i < 3; ++i)
        (void)fixture.submitted(dora, RequestFixture::aRead({u"K"_s}));
    fixture.sql("UPDATE notification_outbox SET attempts = 3, due_at = now() - interval '1 "
                "hour'");
    const QUuid fresh = fixture.submitted(dora, RequestFixture::aRead({u"K"_s}));
    const services::NotificationOutbox outbox(fixture.unitOfWork, 24h);
    const storage::DeliveryRoom room{.overall = 9, .each = 9};
    const auto claimed = outbox.claimDue(RequestFixture::asSystem(), room);
    // One message at a time per channel.
    QCOMPARE(claimed.notifications.size(), std::size_t(1));
    QCOMPARE(claimed.notifications[0].requests.at(0).id, fresh);
    const storage::DeliveryRoom busy{
        .overall = 9, .each = 9, .busyChannels = {u"webhook:https://localhost/hook"_s}};
    QVERIFY(outbox.claimDue(RequestFixture::asSystem(), busy).notifications.empty());
    QCOMPARE(outbox.claimDue(RequestFixture::asSystem(), room).notifications.size(),
             std::size_t(1));
}

void TestNotificationOutbox::concurrencyIsLimitedPerReceiver()
{
    RequestFixture fixture;
    fixture.setWorkflow("notification_channels = '[\"webhook:https://one.example/a\","
                        "\"slack:https://One.example/b\",\"webhook:https://two.example:8443/a\","
                        "\"email:a@x.example\",\"email:b@y.example\"]'");
    // The requests of one person would be one message.
    for (int i = 0; i < 5; ++i)
        (void)fixture.submitted(fixture.addUser(u"dev%1"_s.arg(i), {u"developer"_s}),
                                RequestFixture::aRead({u"K"_s}));
    const services::NotificationOutbox outbox(fixture.unitOfWork, 24h);
    const auto claim = [&](int overall, const QHash<QString, int> &running) {
        QHash<QString, int> claimed;
        const auto now = outbox.claimDue(RequestFixture::asSystem(),
                                         {.overall = overall, .each = 4, .running = running});
        for (const domain::Notification &notification : now.notifications)
            ++claimed[notification.receiver];
        return claimed;
    };
    using Counts = QHash<QString, int>;
    QCOMPARE(claim(99, {{u"one.example"_s, 3}, {u"email"_s, 4}, {u"gone.example"_s, 4}}),
             (Counts{{u"one.example"_s, 1}, {u"two.example:8443"_s, 1}}));
    QCOMPARE(claim(99, {{u"one.example"_s, 4}}),
             (Counts{{u"two.example:8443"_s, 1}, {u"email"_s, 2}}));
    QCOMPARE(claim(99, {}),
             (Counts{{u"one.example"_s, 2}, {u"two.example:8443"_s, 1}, {u"email"_s, 2}}));
    const Counts few = claim(3, {});
    QCOMPARE(std::accumulate(few.begin(), few.end(), 0), 3);
}

/// A new setting reaches the servers one after the other, so another server may be able to send.
/// After 5 minutes this server tries anyway, so that the failure is reported.
void TestNotificationOutbox::serverClaimsMessagesForUnsupportedChannelsOnlyAfterDelay()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"dora"_s, {u"developer"_s});
    fixture.setWorkflow("notification_channels = '[\"webhook:https://one.example/a\","
                        "\"email:a@x.example\"]'");
    (void)fixture.submitted(dora, RequestFixture::aRead({u"K"_s}));
    const services::NotificationOutbox outbox(fixture.unitOfWork, 24h);
    const auto claimed = [&](const QStringList &lacking) {
        const auto now = outbox.claimDue(RequestFixture::asSystem(),
                                         {.overall = 9, .each = 9, .lackingKinds = lacking});
        QStringList receivers;
        for (const domain::Notification &notification : now.notifications)
            receivers.append(notification.receiver);
        return receivers;
    };
    QCOMPARE(claimed({u"webhook"_s}), QStringList{u"email"_s});
    QCOMPARE(claimed({u"webhook"_s, u"email"_s}), QStringList());
    fixture.sql("UPDATE notification_outbox SET created_at = now() - interval '2 hours'");
    QCOMPARE(claimed({u"webhook"_s}), QStringList{u"one.example"_s});
}

/// A mail server can take minutes to accept a mail. No other server may send the same mail during
/// that time.
void TestNotificationOutbox::emailClaimsLastLongerThanWebhookClaims()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"dora"_s, {u"developer"_s});
    fixture.setWorkflow("notification_channels = '[\"webhook:https://one.example/a\","
                        "\"email:a@x.example\"]'");
    (void)fixture.submitted(dora, RequestFixture::aRead({u"K"_s}));
    const services::NotificationOutbox outbox(fixture.unitOfWork, 24h);
    const storage::DeliveryRoom room{.overall = 9, .each = 9};
    QCOMPARE(outbox.claimDue(RequestFixture::asSystem(), room).notifications.size(),
             std::size_t(2));
    const auto due = [&](const QByteArray &receiver, const QByteArray &when) {
        return fixture.count("notification_outbox WHERE receiver = '" + receiver + "' AND due_at " +
                             when);
    };
    QCOMPARE(due("one.example", "< now() + interval '2 minutes'"), 1);
    QCOMPARE(due("email", "> now() + interval '5 minutes'"), 1);
}

/// Many requests of one person delay no message about another's.
void TestNotificationOutbox::deliveryIsRoundRobinAcrossRequesters()
{
    RequestFixture fixture;
    fixture.setWorkflow("notification_channels = '[\"webhook:https://a.example/a\"]'");
    const QUuid dora = fixture.addUser(u"dora"_s, {u"developer"_s});
    const QUuid eli = fixture.addUser(u"eli"_s, {u"developer"_s});
    std::vector<QUuid> requests;
    for (int i = 0; i < 4; ++i)
        requests.push_back(fixture.submitted(dora, RequestFixture::aRead({u"K"_s})));
    for (int i = 0; i < 2; ++i)
        requests.push_back(fixture.submitted(eli, RequestFixture::aRead({u"K"_s})));
    const services::NotificationOutbox outbox(fixture.unitOfWork, 24h);
    std::vector<QUuid> claimedIds;
    for (std::size_t i = 0; i < requests.size(); ++i) {
        const auto claimed = outbox.claimDue(RequestFixture::asSystem(), {.overall = 9, .each = 9});
        QCOMPARE(claimed.notifications.size(), std::size_t(1));
        claimedIds.push_back(claimed.notifications[0].requests.at(0).id);
        outbox.markDelivered(RequestFixture::asSystem(), claimed.claimId, claimed.notifications[0]);
    }
    QCOMPARE(claimedIds, (std::vector<QUuid>{requests[0], requests[4], requests[1], requests[5],
                                             requests[2], requests[3]}));
}

void TestNotificationOutbox::releasedMessageIsDueImmediately()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"dora"_s, {u"developer"_s});
    fixture.setWorkflow("notification_channels = '[\"email:a@x.example\"]'");
    (void)fixture.submitted(dora, RequestFixture::aRead({u"K"_s}));
    const services::NotificationOutbox outbox(fixture.unitOfWork, 24h);
    const storage::DeliveryRoom room{.overall = 9, .each = 9};
    const auto claimed = outbox.claimDue(RequestFixture::asSystem(), room);
    QCOMPARE(claimed.notifications.size(), std::size_t(1));
    // A server with another claim id cannot release the message.
    outbox.release(RequestFixture::asSystem(), QUuid::createUuid(), claimed.notifications[0]);
    QVERIFY(outbox.claimDue(RequestFixture::asSystem(), room).notifications.empty());
    outbox.release(RequestFixture::asSystem(), claimed.claimId, claimed.notifications[0]);
    QCOMPARE(outbox.claimDue(RequestFixture::asSystem(), room).notifications.size(),
             std::size_t(1));
}

void TestNotificationOutbox::autoApprovedRequestSendsOneNotification()
{
    RequestFixture fixture;
    const QUuid dora = fixture.addUser(u"dora"_s, {u"developer"_s});
    fixture.setWorkflow("min_approvers = 0, notification_channels = '[\"email:a@x.example\"]'");
    (void)fixture.submitted(dora, RequestFixture::aRead({u"K"_s}));
    QCOMPARE(fixture.value("SELECT string_agg(event, ',') FROM notification_outbox"),
             u"approved"_s);
}

void TestNotificationOutbox::burstOfRequestsIsCombinedIntoOneMessageExceptForWebhooks()
{
    MessageFixture fixture;
    fixture.submitTen();
    const QUuid other =
        fixture.submitted(fixture.addUser(u"eli"_s, {u"developer"_s}), RequestFixture::aRead());
    // The message that leads the burst is no longer needed itself.
    fixture.sql("UPDATE access_requests SET expires_at = now() WHERE effective_ref = 'app/0'");
    QStringList subjects;
    int hooks = 0;
    for (const domain::Notification &one : fixture.deliver()) {
        if (one.channel.startsWith(u"webhook:"_s))
            hooks += one.requests.size() == 1 ? 1 : 100;
        else
            subjects.append(one.channel.first(5) + u' ' + notify::subjectOf(one));
    }
    subjects.sort();
    QCOMPARE(hooks, 11);
    QCOMPARE(subjects, (QStringList{u"email dora wants to change 9 secrets"_s,
                                    u"email eli wants to read all keys in app/db"_s,
                                    u"slack dora wants to change 9 secrets"_s,
                                    u"slack eli wants to read all keys in app/db"_s}));

    // Anyone notified that it was executed doesn't also need to know that it was approved.
    for (const QByteArray &status : {"approved"_ba, "executed"_ba})
        fixture.sql("UPDATE access_requests SET status = '" + status + "' WHERE id <> " +
                    test::quoted(other));
    const QStringList deliveries = fixture.deliveries();
    QCOMPARE(deliveries.mid(0, 2), (QStringList{u"email:dora executed"_s, u"slack executed"_s}));
    QCOMPARE(deliveries.filter(u"webhook"_s).size(), 20);
    QCOMPARE(deliveries.size(), 22);
}

void TestNotificationOutbox::burstIsHeldUntilRequesterPausesOrMaxDelayPasses()
{
    MessageFixture fixture;
    fixture.submitTen();
    const auto claimedAfter = [&](const QByteArray &age, const QByteArray &which) {
        fixture.sql("UPDATE notification_outbox SET created_at = now() - interval '" + age +
                    "' WHERE " + which);
        QStringList kinds;
        const storage::DeliveryRoom room{.overall = 9, .each = 9, .burstPause = 30s};
        for (const auto &one :
             fixture.outbox.claimDue(RequestFixture::asSystem(), room).notifications)
            kinds.append(u"%1 %2"_s.arg(one.channel.section(u':', 0, 0)).arg(one.requests.size()));
        kinds.sort();
        return kinds.join(u", "_s);
    };
    const QByteArray allButLast =
        "request_id NOT IN (SELECT id FROM access_requests WHERE effective_ref = 'app/9')";
    QCOMPARE(claimedAfter("31 s", allButLast), u"webhook 1"_s);
    QCOMPARE(claimedAfter("31 s", "receiver = 'email'"), u"email 10, webhook 1"_s);
    // A requester who never pauses.
    QCOMPARE(claimedAfter("61 s", allButLast), u"slack 10, webhook 1"_s);
}

void TestNotificationOutbox::burstIsRedeliveredUnchangedAfterServerCrash()
{
    MessageFixture fixture;
    fixture.submitTen();
    fixture.sql("DELETE FROM notification_outbox WHERE receiver <> 'email'");
    const auto lost =
        fixture.outbox.claimDue(RequestFixture::asSystem(), {.overall = 9, .each = 9});
    QVERIFY(fixture.deliver().empty());
    fixture.sql("UPDATE notification_outbox SET due_at = now()");
    const auto again = fixture.deliver();
    QCOMPARE(again.size(), 1U);
    QCOMPARE(again[0].id, lost.notifications.at(0).id);
    QCOMPARE(again[0].requests.size(), 10U);
    QCOMPARE(notify::mailTextOf(again[0]), notify::mailTextOf(lost.notifications.at(0)));
}

void TestNotificationOutbox::concurrentServersAnnounceABurstOnce()
{
    MessageFixture fixture;
    for (int number = 0; number < 7; ++number)
        fixture.addUser(u"approver%1"_s.arg(number), {u"approver"_s});
    fixture.submitTen();
    fixture.sql("DELETE FROM notification_outbox WHERE receiver <> 'email'");
    std::atomic<int> mails = 0;
    std::atomic<std::size_t> requests = 0;
    std::vector<std::jthread> servers;
    for (int server = 0; server < 4; ++server)
        servers.emplace_back([&] {
            for (const domain::Notification &one : fixture.deliver()) {
                ++mails;
                requests += one.requests.size();
            }
            fixture.db.database.closeThreadConnection();
        });
    servers.clear();
    QCOMPARE(mails.load(), 8);
    QCOMPARE(requests.load(), 80U);
    QCOMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL"), 0);
}

/// As after an outage of the receivers.
void TestNotificationOutbox::obsoleteMessagesAreSkippedExceptForWebhooks()
{
    MessageFixture fixture;
    fixture.setWorkflow(
        R"(notification_channels = '["email:abe@example.org", "slack:https://a.example/a"]')");
    for (int i = 0; i < 3; ++i)
        fixture.end(fixture.submitted(fixture.dora, RequestFixture::aRead()), "rejected");
    fixture.sql("DELETE FROM notification_outbox WHERE event = 'rejected'");
    (void)fixture.submitted(fixture.dora, RequestFixture::aRead());
    QCOMPARE(fixture.deliveries(), (QStringList{u"email:abe submitted"_s, u"slack submitted"_s}));

    fixture.setWorkflow(
        R"(notification_channels = '["teams:https://a.example/a", "webhook:https://a.example/a"]')");
    const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aRead());
    fixture.end(id, "rejected");
    // The request has no values to reveal.
    fixture.sql("INSERT INTO notification_outbox (request_id, event, channel) VALUES (" +
                test::quoted(id) + ", 'expiring', 'email:dora@example.org')");
    QCOMPARE(fixture.deliveries(),
             (QStringList{u"teams rejected"_s, u"webhook rejected"_s, u"webhook submitted"_s}));
    QCOMPARE(fixture.count("notification_outbox WHERE finished_at IS NULL OR fault IS NOT NULL"),
             0);
}

void TestNotificationOutbox::emergencyEmailDoesNotAskForReviewIfAlreadyReviewed()
{
    MessageFixture fixture;
    (void)fixture.submitted(fixture.dora, RequestFixture::aRead());
    fixture.sql("UPDATE access_requests SET is_emergency = true; INSERT INTO emergencies "
                "(request_id, user_id, reason) SELECT id, requester_id, "
                "'down' FROM access_requests");
    const auto mail = [&] {
        fixture.sql("INSERT INTO notification_outbox (request_id, event, channel) SELECT id, "
                    "'emergency', 'email:ops@example.org' FROM access_requests");
        return notify::mailTextOf(fixture.deliver().at(0));
    };
    const QString open = mail();
    QCOMPARE(open.count(u"must review it"_s), 1);
    QVERIFY2(open.contains(model::warningText(u"no_live_agent"_s)), qPrintable(open));
    fixture.sql(
        "UPDATE emergencies SET review_comment = 'fine', reviewed_at = now(), reviewer_id = " +
        test::quoted(fixture.abe));
    const QString late = mail();
    QVERIFY2(late.contains(u"used emergency approval for"_s) &&
                 late.contains(u"has already reviewed it"_s) &&
                 late.count(u"review"_s, Qt::CaseInsensitive) == 1,
             qPrintable(late));
}

void TestNotificationOutbox::colleagueIsNotifiedWhenValueIsNoLongerNeeded()
{
    MessageFixture fixture;
    const QString cleo = u"cleo@example.org"_s;
    fixture.addUser(u"cleo"_s);
    const QUuid first = fixture.ask(cleo);
    QCOMPARE(fixture.deliveries(), QStringList{u"email:cleo value_asked"_s});
    const QUuid second = fixture.ask(cleo, first);
    QCOMPARE(fixture.deliveries(), QStringList{u"email:cleo value_asked"_s});
    QVERIFY(fixture.decision.cancel(fixture.as(fixture.dora), second));
    const auto mails = fixture.deliver();
    QCOMPARE(mails.size(), 1U);
    QCOMPARE(mails[0].channel, u"email:"_s + cleo);
    // The colleague may not see the request.
    const QString text = notify::mailTextOf(mails[0], {.pages = u"https://sb"_s});
    QVERIFY2(text.contains(u"no longer needs a value from you"_s) && !text.contains(u"sbctl"_s) &&
                 !text.contains(u"https:"_s) && !text.contains(u"Workflow"_s),
             qPrintable(text));

    // The question has not left yet.
    fixture.end(fixture.ask(cleo), "expired");
    QCOMPARE(fixture.deliveries(), QStringList{u"email:cleo value_unneeded"_s});
}

void TestNotificationOutbox::newlyEligibleApproverIsRemindedOnce()
{
    MessageFixture fixture;
    fixture.setWorkflow("remind_after_seconds = 3600");
    const QUuid ana = fixture.addUser(u"ana"_s);
    fixture.grant(ana, u"approver"_s, R"({"secret_ref_prefix":"other/"})");
    const QUuid id = fixture.submitted(fixture.dora, RequestFixture::aRead());
    services::Submission other = RequestFixture::aRead();
    other.targetSecretRef = u"other/db"_s;
    (void)fixture.submitted(fixture.dora, other);
    fixture.remind();
    QCOMPARE(fixture.deliveries(), (QStringList{u"email:abe waiting"_s, u"email:ana waiting"_s}));
    QCOMPARE(fixture.count("request_reminders WHERE due_at <= now() + interval '1 minute'"), 2);

    // Her first reminder could not list this request.
    fixture.grant(ana, u"approver"_s);
    fixture.addUser(u"sam"_s, {u"approver"_s});
    fixture.remind();
    fixture.remind();
    QCOMPARE(fixture.deliveries(), (QStringList{u"email:ana waiting"_s, u"email:sam waiting"_s}));
    fixture.end(id, "rejected");
    fixture.remind();
    QCOMPARE(fixture.deliveries(), QStringList());
    QCOMPARE(fixture.count("request_reminders"), 1);
}

void TestNotificationOutbox::messagesIncludeLocationAndScheduledTime()
{
    MessageFixture fixture;
    fixture.setWorkflow(
        R"(remind_after_seconds = 3600, notification_channels = '["email:ops@example.org"]')");
    const QUuid shop = fixture.addProject(u"shop"_s, {u"acceptance"_s});
    fixture.addUser(u"cleo"_s);
    (void)fixture.submitted(fixture.dora, RequestFixture::aPatch());
    (void)fixture.ask(u"cleo@example.org"_s);
    fixture.sql(
        "UPDATE access_requests SET target_provider_type = 'vault', cluster_name = 'frankfurt', "
        "kv_mount = 'payments', environment = 'acceptance', not_before = '2097-01-10 22:00Z', "
        "project_id = " +
        test::quoted(shop));
    fixture.remind();
    const auto all = fixture.deliver();
    QCOMPARE(all.size(), 3U);
    for (const domain::Notification &notification : all) {
        QStringList texts = textsForPeople(notification).first(2);
        if (notification.event == domain::NotificationEvent::Submitted)
            texts = textsForPeople(notification)
                    << QString::fromUtf8(notify::webhookBodyOf(notification));
        QStringList words{u"frankfurt"_s, u"payments"_s, u"shop"_s, u"acceptance"_s};
        if (notification.event != domain::NotificationEvent::ValueAsked)
            words.append(u"2097-01-10"_s);
        for (const QString &text : texts) {
            for (const QString &word : words)
                QVERIFY2(text.contains(word), qPrintable(word + u" in "_s + text));
        }
    }
}

void TestNotificationOutbox::approversAreWarnedIfUndoWouldOverwriteNewerValues()
{
    MessageFixture fixture;
    fixture.setWorkflow(
        R"(remind_after_seconds = 3600, notification_channels = '["email:ops@example.org"]')");
    (void)fixture.submitted(fixture.dora, RequestFixture::aPatch());
    fixture.sql(R"(UPDATE access_requests SET undoes_id = gen_random_uuid(),
                     undone = '{"version_after": "4", "executed_at": "2020-01-01T00:00:00Z"}';
                 UPDATE secrets SET status = 'present', version = '4', known_since = now())");
    const QString warning = model::warningText(u"changed_since"_s);
    QVERIFY(textsForPeople(fixture.deliver().at(0)).filter(warning).isEmpty());
    fixture.sql("UPDATE access_requests SET overwrite_newer = true");
    fixture.sql("UPDATE secrets SET version = '5'; UPDATE notification_outbox SET finished_at = "
                "NULL, due_at = now()");
    QCOMPARE(textsForPeople(fixture.deliver().at(0)).filter(warning).size(), 4);
    fixture.remind();
    QVERIFY(notify::mailTextOf(fixture.deliver().at(0)).contains(warning));
}

void TestNotificationOutbox::approvalEmailWarnsRequesterIfNoAgentIsOnline()
{
    MessageFixture fixture;
    fixture.setWorkflow(R"(notification_channels = '["email:requester"]')");
    fixture.end(fixture.submitted(fixture.dora, RequestFixture::aPatch()), "approved");
    fixture.sql("UPDATE notification_outbox SET due_at = now()");
    const domain::Notification notification = fixture.deliver().at(0);
    QCOMPARE(notification.event, domain::NotificationEvent::Approved);
    const QString text = notify::mailTextOf(notification);
    QVERIFY2(text.contains(model::warningText(u"no_live_agent"_s)), qPrintable(text));
}

/// The backup has unsent messages that ask for votes and for a value, and that report an approval.
void TestNotificationOutbox::onlyRequestClosedNotificationsAreSentAfterDatabaseRestore()
{
    MessageFixture fixture;
    fixture.addUser(u"cleo"_s, {u"developer"_s});
    fixture.setWorkflow(R"(remind_after_seconds = 3600, notification_channels =
        '["email:approvers", "email:requester", "slack:https://a.example/a"]')");
    (void)fixture.submitted(fixture.dora, RequestFixture::aPatch());
    fixture.end(fixture.submitted(fixture.dora, RequestFixture::aPatch()), "approved");
    (void)fixture.ask(u"cleo@example.org"_s);
    fixture.remind();
    QCOMPARE(fixture.value("SELECT string_agg(DISTINCT event, ' ') FROM notification_outbox"),
             u"approved submitted value_asked waiting"_s);

    (void)services::Recovery(fixture.db.database).recover(RequestFixture::asSystem());
    fixture.remind();
    QCOMPARE(fixture.deliveries(), QStringList({u"email:cleo value_unneeded"_s,
                                                u"email:dora expired"_s, u"slack expired"_s}));
}

void TestNotificationOutbox::expiryMessageWarnsOnlyIfChangeMayHaveBeenWritten()
{
    MessageFixture fixture;
    fixture.setWorkflow(R"(notification_channels = '["email:requester"]')");
    const services::Recovery recovery(fixture.db.database);
    const auto textsThatWarn = [&] {
        return textsForPeople(fixture.deliver().at(0)).filter(u"may have written"_s).size();
    };
    fixture.end(fixture.submitted(fixture.dora, RequestFixture::aPatch()), "expired");
    QCOMPARE(textsThatWarn(), 0);
    (void)fixture.submitted(fixture.dora, RequestFixture::aRead());
    (void)recovery.recover(RequestFixture::asSystem());
    QCOMPARE(textsThatWarn(), 0);
    (void)fixture.submitted(fixture.dora, RequestFixture::aPatch());
    (void)recovery.recover(RequestFixture::asSystem());
    QCOMPARE(textsThatWarn(), 4);
}

QTEST_GUILESS_MAIN(TestNotificationOutbox)
#include "tst_notification_outbox.moc"
