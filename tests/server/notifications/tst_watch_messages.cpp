// When a watched environment gets a message about due secrets, gaps and changes outside, and what
// it says.
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notification_text.h"
#include "server/notifications/watch_message_repository.h"
#include "tests/support/services/race.h"
#include "tests/support/services/request_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using domain::Notification;

namespace {

const notify::OwnAddresses own{.server = u"https://sb.example.org"_s,
                               .pages = u"https://sb.example.org"_s};

/// `shop/prod` claims `shop/` in all Vault stores, and wants new values every 90 days. The store
/// `eu` has just been discovered.
struct WatchFixture : test::RequestFixture
{
    services::NotificationOutbox outbox{unitOfWork, 24h};

    WatchFixture()
    {
        addProject(u"shop"_s, {u"prod"_s, u"dev"_s});
        sql(R"(
            UPDATE environments SET type = 'prod' WHERE name = 'prod';
            INSERT INTO environment_targets (environment_id, provider_type, secret_ref_prefix)
            SELECT id, 'vault', CASE name WHEN 'prod' THEN 'shop/' ELSE 'shop/dev/' END FROM environments;
            INSERT INTO environment_watches (environment_id, max_age_seconds, outside_changes, notification_channels)
            SELECT id, 90 * 86400, true, '["email:shop@example.org"]' FROM environments WHERE name = 'prod';
            INSERT INTO stores (provider_type, name, default_mount) VALUES ('vault', 'eu', 'kv');
            INSERT INTO discoveries (store_id, kv_mount, prefix, labels, not_listed, started_at)
            SELECT id, 'kv', '', '{}', '[]', now() FROM stores)");
    }

    /// `names` is SQL.
    void addSecrets(const QByteArray &names, int dueInDays) const
    {
        sql("INSERT INTO secrets (provider_type, cluster_name, provider_config, secret_ref, "
            "key_names, changed_at) SELECT 'vault', 'eu', '{\"kvMount\": \"kv\"}', " +
            names + ", 'CANARY_KEY', now() - interval '90 days' + interval '1 day' * " +
            QByteArray::number(dueInDays));
    }

    /// Discoveries go on meanwhile.
    void passDays(int days) const
    {
        const QByteArray time = "interval '" + QByteArray::number(days) + " days'";
        sql("UPDATE secrets SET changed_at = changed_at - " + time +
            "; UPDATE environment_watches SET told_at = told_at - " + time);
    }

    QUuid addJob() const
    {
        return QUuid(value("INSERT INTO sync_jobs (job_type, correlation_id) VALUES ('discover', "
                           "gen_random_uuid()) RETURNING id"));
    }

    void endJobs() const { sql("UPDATE sync_jobs SET status = 'succeeded', finished_at = now()"); }

    void notice(const QUuid &job, const QByteArray &pattern, const QByteArray &kind) const
    {
        sql("INSERT INTO outside_changes (secret_id, environment_id, kind, job_id) "
            "SELECT secret_id, environment_id, '" +
            kind + "', " + test::quoted(job) +
            " FROM secret_environments JOIN secrets s ON s.id = secret_id WHERE secret_ref LIKE '" +
            pattern + "'");
    }

    std::vector<Notification> deliver()
    {
        outbox.notifyAboutDueSecrets(asSystem());
        while (outbox.notifyAboutOutsideChanges(asSystem())) {
        }
        std::vector<Notification> all;
        while (true) {
            const auto claimed = outbox.claimDue(asSystem(), {.overall = 9, .each = 9});
            if (claimed.notifications.empty())
                return all;
            for (const Notification &one : claimed.notifications) {
                outbox.markDelivered(asSystem(), claimed.claimId, one);
                all.push_back(one);
            }
        }
    }

    /// Returns one line for each message, with the name and state of its secrets and gaps.
    QString deliveries()
    {
        QStringList lines;
        for (const Notification &one : deliver()) {
            QStringList parts;
            for (const domain::WatchedSecret &secret : one.report.value().secrets)
                parts.append(secret.secretRef + u' ' + secret.state);
            for (const domain::WatchGap &gap : one.report.value().gaps)
                parts.append(QStringList{gap.clusterName, gap.kvMount, gap.place, gap.kind}
                                 .join(u' ')
                                 .simplified());
            lines.append(parts.join(u", "_s));
        }
        lines.sort();
        return lines.join(u'\n');
    }
};

QJsonObject dataOf(const Notification &notification)
{
    return QJsonDocument::fromJson(notify::webhookBodyOf(notification, own))["data"_L1].toObject();
}

} // namespace

class TestWatchMessages : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void upcomingDueDatesAreReportedOncePerThresholdAndOverdueWeekly();
    void dueSecretsAreReportedAtMostOncePerDay();
    void rotatedSecretIsReportedWhenItComesDueAgain();
    void onlyMonitoredSecretsAreReported();
    void firstAddedChannelIsNotifiedOfAlreadyDueSecrets();
    void monitoringGapsAreReportedWeekly_data();
    void monitoringGapsAreReportedWeekly();
    void truncatedMessageStillListsNewlyDueSecrets();
    void outsideChangesAreSentInOneMessageAfterDiscovery();
    void anUnfinishedDiscoveryIsReportedAfterAnHour();
    void outsideChangesAreNotSentAfterMonitoringIsTurnedOff();
    void concurrentServersQueueEachMessageOnce();
    void messagesSurviveServerCrash();
    void monitoringEmailsIncludeNextSteps();
    void inexactAgeIsMarkedAsLowerBound();
    void markupInNamesIsEscaped();
};

void TestWatchMessages::upcomingDueDatesAreReportedOncePerThresholdAndOverdueWeekly()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/pay'", 32);
    QStringList byDay;
    for (int day = 0; day < 50; ++day, fixture.passDays(1)) {
        if (const QString line = fixture.deliveries(); !line.isEmpty())
            byDay.append(u"%1 %2"_s.arg(day).arg(line));
    }
    QCOMPARE(byDay, (QStringList{u"2 shop/pay within_30_days"_s, u"25 shop/pay within_7_days"_s,
                                 u"32 shop/pay overdue"_s, u"39 shop/pay overdue"_s,
                                 u"46 shop/pay overdue"_s}));
}

void TestWatchMessages::dueSecretsAreReportedAtMostOncePerDay()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/a'", 20);
    QCOMPARE(fixture.deliveries(), u"shop/a within_30_days"_s);
    fixture.addSecrets("'shop/b'", -100);
    QCOMPARE(fixture.deliveries(), QString());
    fixture.passDays(1);
    QCOMPARE(fixture.deliveries(), u"shop/b overdue, shop/a within_30_days"_s);
}

void TestWatchMessages::rotatedSecretIsReportedWhenItComesDueAgain()
{
    WatchFixture fixture;
    fixture.sql("UPDATE environment_watches SET max_age_seconds = 14 * 86400");
    fixture.addSecrets("'shop/pay'", 0);
    QCOMPARE(fixture.deliveries(), u"shop/pay overdue"_s);
    // With this age, a secret is always due within 30 days, so that isn't reported.
    fixture.sql("UPDATE secrets SET changed_at = now()");
    fixture.passDays(1);
    QCOMPARE(fixture.deliveries(), QString());
    fixture.passDays(6);
    QCOMPARE(fixture.deliveries(), u"shop/pay within_7_days"_s);
}

void TestWatchMessages::onlyMonitoredSecretsAreReported()
{
    WatchFixture fixture;
    fixture.addSecrets(
        "unnest('{shop/dev/db,bank/db,shop/never,shop/unknown,shop/missing}'::text[])", -1);
    fixture.sql("UPDATE secrets SET own_due_at = now() WHERE secret_ref LIKE '%/db';"
                "UPDATE secrets SET never_due = true WHERE secret_ref = 'shop/never';"
                "UPDATE secrets SET status = substr(secret_ref, 6) WHERE secret_ref IN "
                "('shop/unknown', 'shop/missing')");
    QCOMPARE(fixture.deliveries(), QString());
    fixture.addSecrets("'shop/pay'", -1);
    fixture.sql("UPDATE projects SET status = 'archived'");
    QCOMPARE(fixture.deliveries(), QString());
    fixture.sql("UPDATE projects SET status = 'active'");
    QCOMPARE(fixture.deliveries(), u"shop/pay overdue"_s);
}

void TestWatchMessages::firstAddedChannelIsNotifiedOfAlreadyDueSecrets()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/pay'", 3);
    fixture.sql("UPDATE environment_watches SET notification_channels = '[]'");
    QCOMPARE(fixture.deliveries(), QString());
    fixture.sql(R"(UPDATE environment_watches SET notification_channels = '["email:a@b.org"]')");
    QCOMPARE(fixture.deliveries(), u"shop/pay within_7_days"_s);
}

void TestWatchMessages::monitoringGapsAreReportedWeekly_data()
{
    QTest::addColumn<QByteArray>("change");
    QTest::addColumn<QString>("expected");
    const auto row = [](const char *name, const QByteArray &change, const char *expected) {
        QTest::newRow(name) << change << QString::fromLatin1(expected);
    };
    const QByteArray set = "UPDATE discoveries SET ";
    const auto earlier = [](const QByteArray &values) -> QByteArray {
        return "INSERT INTO discoveries (kv_mount, prefix, not_listed, store_id, labels, "
               "started_at, finished_at) SELECT " +
               values + ", id, '{}', now(), now() - interval '3 days' FROM stores";
    };
    row("47 hours ago", set + "finished_at = now() - interval '47 hours'", "");
    row("49 hours ago", set + "finished_at = now() - interval '49 hours'",
        "eu kv shop/ not_discovered");
    row("never", "DELETE FROM discoveries", "eu kv shop/ not_discovered");
    row("no store", "DELETE FROM stores", "shop/ not_discovered");
    row("another folder", set + "prefix = 'bank/'", "eu kv shop/ not_discovered");
    row("its own folder", set + "prefix = 'shop/'", "");
    row("another mount", "UPDATE environment_targets SET kv_mount = 'team'",
        "eu team shop/ not_discovered");
    row("a mount that is no longer listed", earlier("'team', '', '[]'"),
        "eu team shop/ not_discovered");
    const auto known = [](const QByteArray &mount, const QByteArray &ref) -> QByteArray {
        return test::listedSecret("eu", "vault", ref, mount) +
               "UPDATE secrets SET never_due = true;";
    };
    row("a secret in a mount without a discovery", known("team", "shop/pay"),
        "eu team shop/ not_discovered");
    row("only another mount is discovered", known("kv", "shop/pay") + set + "kv_mount = 'team'",
        "eu kv shop/ not_discovered");
    row("a secret in the discovered mount", known("kv", "shop/pay"), "");
    row("secrets of others in that mount", known("team", "shop/dev/db") + known("team", "bank/db"),
        "");
    row("a target for one mount",
        known("team", "shop/pay") + "UPDATE environment_targets SET kv_mount = 'kv'", "");
    row("before the default mount was known", earlier("NULL, '', '[\"shop/x/\"]'"), "");
    const QByteArray second = "INSERT INTO stores (provider_type, name) VALUES ('vault', 'us');";
    row("a second store", second, "us shop/ not_discovered");
    row("a store of others", second + "UPDATE environment_targets SET cluster_name = 'eu'", "");
    row("closed places", set + R"(not_listed = '["shop/x/", "shop/y", "shop/dev/z", "bank/"]')",
        "eu kv shop/x/ not_listed, eu kv shop/y not_listed");
    row("a closed folder above",
        set + R"(not_listed = '["shop/"]'; UPDATE environment_targets SET secret_ref_prefix = )"
              "'shop/live/' WHERE secret_ref_prefix = 'shop/'",
        "eu kv shop/live/ not_listed");
    row("a place that is open by now", earlier("'kv', 'shop/', '[\"shop/x/\"]'"), "");
    row("no targets", "DELETE FROM environment_targets", "no_targets");
}

void TestWatchMessages::monitoringGapsAreReportedWeekly()
{
    QFETCH(const QByteArray, change);
    QFETCH(const QString, expected);
    WatchFixture fixture;
    fixture.sql(change);
    QCOMPARE(fixture.deliveries(), expected);
    fixture.passDays(6);
    QCOMPARE(fixture.deliveries(), QString());
    fixture.passDays(1);
    QCOMPARE(fixture.deliveries(), expected);
}

void TestWatchMessages::truncatedMessageStillListsNewlyDueSecrets()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/' || repeat('x', 400) || generate_series(1, 500)", -10);
    fixture.addSecrets("'shop/late'", 31);
    fixture.sql("UPDATE discoveries SET not_listed = (SELECT jsonb_agg('shop/' || repeat('y', 400) "
                "|| n) FROM generate_series(1, 8) AS n)");
    QCOMPARE(fixture.deliver().size(), std::size_t(1));
    fixture.passDays(1);
    const Notification message = fixture.deliver().at(0);
    QCOMPARE(notify::subjectOf(message),
             u"[Production] shop/prod: 500 secrets are overdue, 1 secret is due within 30 days and "
             u"8 locations are not monitored"_s);
    const QString text = notify::mailTextOf(message, own);
    QCOMPARE(text.count(u"/new?secret="_s), 20);
    QVERIFY2(text.contains(u"“shop/late”"_s), qPrintable(text));
    QVERIFY2(text.contains(u"Not listed here: 481 more secrets and 3 more locations\n"_s),
             qPrintable(text));
    QVERIFY(notify::teamsBodyOf(message, own).size() < 28'000);
    QCOMPARE(dataOf(message)["secret_count"_L1].toInt(), 501);
    QCOMPARE(dataOf(message)["gaps"_L1].toArray().size(), 5);
}

void TestWatchMessages::outsideChangesAreSentInOneMessageAfterDiscovery()
{
    WatchFixture fixture;
    fixture.addSecrets("unnest('{shop/a,shop/b,shop/c,shop/dev/d}'::text[])", 90);
    const QUuid job = fixture.addJob();
    fixture.notice(job, "shop/a", "changed");
    fixture.notice(job, "shop/dev/d", "changed");
    QCOMPARE(fixture.deliveries(), QString());
    fixture.notice(job, "shop/b", "gone");
    fixture.notice(fixture.addJob(), "shop/c", "appeared");
    fixture.endJobs();
    QCOMPARE(fixture.deliveries(), u"shop/a changed, shop/b gone\nshop/c appeared"_s);
    QCOMPARE(fixture.deliveries(), QString());
    QCOMPARE(fixture.count("outside_changes WHERE NOT is_told"), 0);
}

void TestWatchMessages::anUnfinishedDiscoveryIsReportedAfterAnHour()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/' || generate_series(1, 30)", 90);
    fixture.notice(fixture.addJob(), "%", "changed");
    fixture.sql("UPDATE outside_changes SET noticed_at = now() - interval '61 minutes'");
    const QString text = notify::mailTextOf(fixture.deliver().at(0), own);
    QVERIFY2(text.contains(u"30 secrets were changed outside"_s) &&
                 text.contains(u"Not listed here: 10 more secrets\n"_s),
             qPrintable(text));
}

void TestWatchMessages::outsideChangesAreNotSentAfterMonitoringIsTurnedOff()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/a'", 90);
    fixture.notice(fixture.addJob(), "%", "changed");
    fixture.endJobs();
    fixture.sql("UPDATE environment_watches SET outside_changes = false");
    QCOMPARE(fixture.deliveries(), QString());
    QCOMPARE(fixture.count("outside_changes WHERE NOT is_told"), 0);
}

void TestWatchMessages::concurrentServersQueueEachMessageOnce()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/' || generate_series(1, 30)", -1);
    for (int job = 0; job < 10; ++job)
        fixture.notice(fixture.addJob(), "%", "changed");
    fixture.endJobs();
    test::race(fixture, [&](int, int) {
        fixture.outbox.notifyAboutDueSecrets(WatchFixture::asSystem());
        fixture.outbox.notifyAboutOutsideChanges(WatchFixture::asSystem());
    });
    QCOMPARE(fixture.count("notification_outbox WHERE event = 'secrets_due'"), 1);
    QCOMPARE(fixture.count("notification_outbox WHERE event = 'changed_outside'"), 10);
    QCOMPARE(fixture.count("notification_outbox WHERE report -> 'secret_count' = '30'"), 11);
}

void TestWatchMessages::messagesSurviveServerCrash()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/pay'", -1);
    fixture.notice(fixture.addJob(), "%", "changed");
    fixture.endJobs();
    {
        storage::Transaction neverCommitted(fixture.db.database.connection());
        QCOMPARE(storage::watch_messages::queueDueLists(neverCommitted), 1);
        QVERIFY(storage::watch_messages::queueOutsideChanges(neverCommitted));
    }
    // The next server dies during the delivery.
    QCOMPARE(fixture.outbox.notifyAboutDueSecrets(WatchFixture::asSystem()), 1);
    const Notification first =
        fixture.outbox.claimDue(WatchFixture::asSystem(), {.overall = 9, .each = 9})
            .notifications.at(0);
    fixture.sql(
        "UPDATE notification_outbox SET due_at = now(); UPDATE secrets SET never_due = true");
    const auto all = fixture.deliver();
    QCOMPARE(all.size(), std::size_t(2));
    const auto again = std::ranges::find(all, first.id, &Notification::id);
    QVERIFY(again != all.end());
    QCOMPARE(notify::webhookBodyOf(*again, own), notify::webhookBodyOf(first, own));
}

void TestWatchMessages::inexactAgeIsMarkedAsLowerBound()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/bound'", -20);
    fixture.addSecrets("'shop/exact'", -10);
    fixture.sql("UPDATE secrets SET changed_at = changed_at - interval '2 hours', is_age_exact = "
                "secret_ref = 'shop/exact'");
    const Notification due = fixture.deliver().at(0);
    const QString text = notify::mailTextOf(due, own);
    QVERIFY2(text.contains("UTC or earlier. The value is at least 110 days old.\n"_L1),
             qPrintable(text));
    QCOMPARE(text.count("or earlier"_L1), 1);
    const QJsonArray secrets = dataOf(due)["secrets"_L1].toArray();
    QVERIFY(secrets.at(0)["may_be_due_earlier"_L1].toBool());
    QVERIFY(secrets.at(1)["may_be_due_earlier"_L1].isUndefined());
}

void TestWatchMessages::monitoringEmailsIncludeNextSteps()
{
    WatchFixture fixture;
    fixture.addSecrets("'shop/pay'", 90);
    fixture.sql(R"(UPDATE secrets SET own_due_at = '2020-02-03 04:05+01';
                   UPDATE discoveries SET not_listed = '["shop/x/"]')");
    const QString id = fixture.value("SELECT id FROM secrets");
    const Notification due = fixture.deliver().at(0);
    QCOMPARE(
        notify::mailTextOf(due, own),
        u"[Production] shop/prod: 1 secret is overdue and 1 location is not "
        u"monitored.\n\n“shop/pay”\nOverdue since 2020-02-03 03:05 UTC.\nRequest a change: "
        u"https://sb.example.org/new?secret=%1\n\n“shop/x/”\nNot monitored. The agent cannot list "
        u"everything in this location. For details, see the note on its last discovery "
        u"job.\n\nList all: sbctl secret list --due-within 30d --server https://sb.example.org\n"_s
            .arg(id));
    fixture.notice(fixture.addJob(), "%", "changed");
    fixture.sql("UPDATE outside_changes SET noticed_at = '2021-02-03 04:05Z'");
    const Notification outside = fixture.deliver().at(0);
    QCOMPARE(notify::mailTextOf(outside, own),
             u"[Production] shop/prod: 1 secret was changed outside Secret "
             u"Broker.\n\n“shop/pay”\nNew version detected on 2021-02-03 04:05 UTC.\nOpen secret: "
             u"https://sb.example.org/secrets/%1\n\nNote: To see who changed a secret and when, "
             u"check the store's own log.\nList all: sbctl secret list --changed-outside --server "
             u"https://sb.example.org\n"_s.arg(id));
    QCOMPARE(dataOf(due)["secrets"_L1].toArray().first()["due_at"_L1].toString(),
             u"2020-02-03T03:05:00Z"_s);
    QCOMPARE(dataOf(outside)["secrets"_L1].toArray().first()["noticed_at"_L1].toString(),
             u"2021-02-03T04:05:00Z"_s);
    // Without a public address there are no pages.
    for (const Notification &message : {due, outside}) {
        const QByteArray all = notify::mailTextOf(message).toUtf8() +
                               notify::mailHtmlOf(message).toUtf8() + notify::slackBodyOf(message) +
                               notify::teamsBodyOf(message) + notify::webhookBodyOf(message);
        QVERIFY2(!all.contains("secret=") && !all.contains("/secrets/") && !all.contains("href"),
                 all.constData());
    }
}

void TestWatchMessages::markupInNamesIsEscaped()
{
    WatchFixture fixture;
    fixture.addSecrets("E'shop/<!channel>`<b>{{DATE(x)}}%1\\nList all: rm'", -1);
    fixture.sql("UPDATE projects SET name = '<i>*a*'");
    const Notification message = fixture.deliver().at(0);
    const QString mail = notify::mailTextOf(message, own);
    QVERIFY2(mail.contains(u"%251\uFFFDList all%3A rm”"_s), qPrintable(mail));
    const QString html = notify::mailHtmlOf(message, own);
    QVERIFY2(!html.contains(u"<i>"_s) && html.contains(u"&lt;!channel&gt;`&lt;b&gt;"_s),
             qPrintable(html));
    const QString slack =
        QJsonDocument::fromJson(notify::slackBodyOf(message, own))["text"_L1].toString();
    QVERIFY2(slack.contains(u"`&lt;i&gt;*a*/prod`"_s) &&
                 slack.contains(u"`“shop/&lt;!channel&gt;\u02cb&lt;b&gt;"_s),
             qPrintable(slack));
    QVERIFY(!notify::teamsBodyOf(message, own).contains("{{DATE"));
}

QTEST_GUILESS_MAIN(TestWatchMessages)
#include "tst_watch_messages.moc"
