#include "server/notifications/notification_text.h"
#include "server/notifications/webhook_signature.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using domain::Notification;
using domain::NotificationEvent;

namespace {

Notification aNotification()
{
    return {.id = QUuid(u"11111111-1111-4111-8111-111111111111"_s),
            .event = NotificationEvent::Approved,
            .at = {1'700'000'000'000'000},
            .requestId = QUuid(u"22222222-2222-4222-8222-222222222222"_s),
            .type = domain::RequestType::Patch,
            .requesterName = u"Ada <ada&co>"_s,
            .requesterEmail = u"eve@example.org"_s,
            .providerType = u"vault"_s,
            .secretRef = u"app/db"_s,
            .environment = u"prod"_s,
            .workflowName = u"two eyes"_s};
}

const notify::OwnAddresses withPages{.server = u"https://sb.example.org"_s,
                                     .pages = u"https://sb.example.org"_s};
const QString pageLink = u"https://sb.example.org/requests/22222222-2222-4222-8222-222222222222"_s;

QJsonValue cardOf(const Notification &notification, const notify::OwnAddresses &own)
{
    return QJsonDocument::fromJson(
        notify::teamsBodyOf(notification, own))[u"attachments"][0][u"content"];
}

} // namespace

class TestNotificationText : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void onlyMailsNameThePeopleOfGroups()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Submitted;
        notification.quorum = {.groups = {{.isOpen = true},
                                          {.minApprovers = 2,
                                           .roleName = u"<sec>"_s,
                                           .isOpen = true,
                                           .approvers = {u"Sam"_s}}},
                               .missing = 3,
                               .waitsFor = u"them"_s,
                               .warning = u"Only Sam."_s};
        QVERIFY(
            notify::mailTextOf(notification, {})
                .contains(
                    u"Approvals: 2 from “<sec>”: open. Can approve: Sam\nWarning: Only Sam.\n"_s));
        QVERIFY(!notify::mailHtmlOf(notification, {}).contains(u"<sec>"_s));
        const QByteArray webhook = notify::webhookBodyOf(notification, {});
        QVERIFY(webhook.contains(R"("groups":[{"min_approvers":1},{"role_name":)"));
        const QByteArray slack = notify::slackBodyOf(notification, {});
        QVERIFY(slack.contains("Approvals: `1 from any approver and 2 from "));
        const QByteArray teams = notify::teamsBodyOf(notification, {});
        QVERIFY(teams.contains("1 from any approver and 2 from "));
        QVERIFY(!QByteArray(webhook + slack + teams).contains("Sam"));
    }

    /// The example of the Standard Webhooks specification.
    void signaturesAreThoseOfTheStandard()
    {
        const QByteArray secret = QByteArray::fromBase64("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
        QCOMPARE(notify::webhookSignature(
                     core::SecretBytes::copyOf(std::string_view(
                         secret.constData(), static_cast<std::size_t>(secret.size()))),
                     "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", R"({"test": 2432232314})"),
                 "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="_ba);
    }

    void anAnswerTellsAColleagueNoMoreOfTheRequest()
    {
        Notification told = aNotification();
        told.event = NotificationEvent::Answered;
        told.keys = {u"OTHER"_s};
        const QString mail = notify::mailTextOf(told, withPages);
        QVERIFY(notify::subjectOf(told).contains(u"has an answer for you"_s));
        QVERIFY2(mail.contains(u"Read: sbctl request comments 2222"_s) &&
                     !mail.contains(u"OTHER"_s) && !mail.contains(u"two eyes"_s) &&
                     !mail.contains(pageLink),
                 qPrintable(mail));
    }

    void aWholeValueIsNamed()
    {
        Notification told = aNotification();
        told.type = domain::RequestType::Patch;
        told.isWholeValue = true;
        QVERIFY(notify::subjectOf(told).contains(u"Request to replace the whole content of"_s));
        QVERIFY(notify::webhookBodyOf(told, {}).contains(R"("whole_value":true)"));
    }

    void removalsAndUndosAreNamed()
    {
        Notification told = aNotification();
        told.type = domain::RequestType::Patch;
        told.keys = {u"NEW"_s, u"OLD"_s};
        told.removedKeys = {u"OLD"_s};
        QVERIFY(notify::mailTextOf(told, {}).contains(u"Keys: OLD (remove), NEW\n"_s));
        for (const QByteArray &chat :
             {notify::slackBodyOf(told, {}), notify::teamsBodyOf(told, {})})
            QVERIFY(chat.contains("Request to write values and remove 1 key in") &&
                    !chat.contains("OLD"));
        QVERIFY(notify::webhookBodyOf(told, {}).contains(R"("removed_key_count":1)"));
        told.removedKeys = told.keys;
        QVERIFY(notify::subjectOf(told).contains(u"Request to remove 2 keys from"_s));
        told.removedKeys.clear();
        told.undoesId = told.id;
        QVERIFY(notify::subjectOf(told).contains(u"Request to undo a change of"_s));
        QVERIFY(notify::webhookBodyOf(told, {}).contains("undoes_id"));
        told.event = domain::NotificationEvent::Waiting;
        told.reminder = {
            .requests = {{.secretRef = u"a"_s, .removesKeys = true, .providerType = u"file"_s},
                         {.secretRef = u"b"_s, .isUndo = true, .providerType = u"vault"_s}},
            .count = 2};
        const QString reminder = notify::mailTextOf(told, {});
        QVERIFY2(reminder.contains(u"Change file a (removes keys)"_s) &&
                     reminder.contains(u"Undo a change of vault b"_s),
                 qPrintable(reminder));
    }

    void timeCorrectionAndCommentAreNamed()
    {
        Notification told = aNotification();
        told.event = domain::NotificationEvent::Commented;
        told.actor = u"Bo <b>"_s;
        told.notBefore = core::Timestamp::fromSeconds(1'700'000'000);
        told.correctsId = told.id;
        const QString lines = u"Comment by: Bo <b>\nNot before: 2023-11-14 22:13 UTC\n"_s;
        const QString mail = notify::mailTextOf(told, {});
        QVERIFY2(mail.contains(u"has a new comment.\n\n"_s + lines), qPrintable(mail));
        QVERIFY(mail.contains(u"Corrects the request: "_s) &&
                mail.contains(u"Answer: sbctl request comment"_s));
        QVERIFY(notify::slackBodyOf(told, {}).contains(R"(22:13 UTC\nComment by: `Bo &lt;b&gt;`)"));
        const QJsonValue data = QJsonDocument::fromJson(notify::webhookBodyOf(told, {}))[u"data"];
        QCOMPARE(data[u"not_before"], u"2023-11-14T22:13:20Z"_s);
        QCOMPARE(QUuid(data[u"corrects_id"].toString()), told.id);
    }

    void messagesNameTheTimeOfAnAccess()
    {
        const domain::Notification told{
            .type = domain::RequestType::Read, .secretRef = u"app/db"_s, .accessSeconds = 7200};
        QVERIFY(notify::subjectOf(told).endsWith(u"app/db for 2 hours needs approval"_s));
        QVERIFY(
            notify::mailTextOf(told, {}).contains(u"Access: any number of reveals for 2 hours"_s));
        QVERIFY(notify::slackBodyOf(told, {}).contains("for 2 hours"));
        QVERIFY(notify::teamsBodyOf(told, {}).contains("for 2 hours"));
        QVERIFY(notify::webhookBodyOf(told, {}).contains(R"("access_seconds":7200)"));
    }

    void reviewersOfAnEmergencyReadWhoEnteredAValue()
    {
        domain::Notification told{.event = domain::NotificationEvent::Emergency};
        told.askedValues = {{.keyName = u"K"_s, .enteredAt = core::Timestamp{1}}};
        QVERIFY(notify::mailTextOf(told, {}).contains(u"K: entered by somebody with a link"_s));
    }

    /// Computed with another program. Receivers are configured with these secrets, so they must not
    /// change.
    void eachReceiverHasASecretOfItsOwn()
    {
        const auto secretOf = [](const QString &url) {
            const auto secret = notify::receiverSecret(
                core::SecretBytes::copyOf("a secret of webhooks, long enough"), url);
            return QByteArray(secret.view().data(), static_cast<qsizetype>(secret.size()))
                .toBase64();
        };
        QCOMPARE(secretOf(u"https://hooks.example.org/in?x=1"_s),
                 "GGcGgZ/uyKjqEk9OfGbiugiLzJVCMK08CnUEV4D7Gpc="_ba);
        QVERIFY(secretOf(u"https://hooks.example.org/in?x=1"_s) !=
                secretOf(u"https://hooks.example.org/in?x=2"_s));
    }

    void headlinesSayWhatHappened_data()
    {
        QTest::addColumn<int>("event");
        QTest::addColumn<QString>("headline");
        const auto row = [](NotificationEvent event, const QString &headline) {
            QTest::newRow(qPrintable(headline)) << static_cast<int>(event) << headline;
        };
        row(NotificationEvent::Submitted, u"Request to change vault app/db needs approval"_s);
        row(NotificationEvent::Approved, u"Request to change vault app/db was approved"_s);
        row(NotificationEvent::Rejected, u"Request to change vault app/db was rejected"_s);
        row(NotificationEvent::Executed, u"Request to change vault app/db was executed"_s);
        row(NotificationEvent::Failed, u"Request to change vault app/db failed"_s);
        row(NotificationEvent::Expired, u"Request to change vault app/db expired"_s);
        row(NotificationEvent::Cancelled, u"Request to change vault app/db was withdrawn"_s);
        row(NotificationEvent::Expiring,
            u"Request to change vault app/db has values that will be deleted soon"_s);
    }

    void headlinesSayWhatHappened()
    {
        QFETCH(int, event);
        Notification notification = aNotification();
        notification.event = static_cast<NotificationEvent>(event);
        QTEST(notify::headlineOf(notification), "headline");
    }

    void subjectsHaveAReadableLength()
    {
        Notification notification = aNotification();
        QCOMPARE(notify::subjectOf(notification), notify::headlineOf(notification));
        notification.secretRef = u"team/"_s + QString(1000, u'x') + u"/password"_s;
        const QString subject = notify::subjectOf(notification);
        QVERIFY(subject.size() < 120);
        QVERIFY(subject.startsWith(u"Request to change vault team/xxx"_s));
        QVERIFY(subject.endsWith(u"xxx/password was approved"_s));
        QVERIFY(notify::mailTextOf(notification).contains(notification.secretRef));
        // Truncation must not split a surrogate pair.
        for (const QString &before : {u""_s, u"x"_s}) {
            notification.secretRef = before + u"🔑"_s.repeated(100);
            QVERIFY(!notify::subjectOf(notification).toUtf8().contains('?'));
        }
    }

    void messagesSayWhereToDecide()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Submitted;
        const QString url = u"https://broker.example.org"_s;
        const QString mail = notify::mailTextOf(notification, {url});
        QVERIFY(mail.contains(u"Server: https://broker.example.org\n"_s));
        QVERIFY(mail.contains(u"sbctl request approve 22222222-2222-4222-8222-222222222222 "
                              "--server https://broker.example.org\n"_s));
        QVERIFY(notify::mailTextOf(notification)
                    .contains(u"sbctl request approve 22222222-2222-4222-8222-222222222222\n"_s));
        const auto body = QJsonDocument::fromJson(notify::webhookBodyOf(notification, {url}));
        QCOMPARE(body[u"data"_s][u"server_url"_s].toString(), url);
        QVERIFY(notify::slackBodyOf(notification, {url}).contains(url.toUtf8()));
        // An executed request needs no decision.
        notification.event = NotificationEvent::Executed;
        QVERIFY(!notify::mailTextOf(notification, {url}).contains(u"approve"_s));
    }

    void messagesSayUntilWhenValuesCanBeRevealed()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Executed;
        QVERIFY(!notify::mailTextOf(notification).contains(u"reveal"_s));
        notification.valuesExpireAt = core::Timestamp{1'700'000'000'000'000};
        notification.note = u"Flux may restore the old value."_s;
        const QString mail = notify::mailTextOf(notification);
        QVERIFY2(mail.contains(u"The values can be revealed until: 2023-11-14 22:13 UTC\n"_s),
                 qPrintable(mail));
        QVERIFY(mail.contains(u"Reveal: sbctl reveal 22222222-2222-4222-8222-222222222222\n"_s));
        QVERIFY(mail.contains(u"Note: Flux may restore the old value.\n"_s));
        QVERIFY(notify::slackBodyOf(notification).contains("until 2023-11-14 22:13 UTC."));
    }

    void aWebhookSaysWhatIsConcerned()
    {
        const QJsonObject body =
            QJsonDocument::fromJson(notify::webhookBodyOf(aNotification())).object();
        QCOMPARE(body.value("type"_L1).toString(), u"request.approved"_s);
        QCOMPARE(body.value("timestamp"_L1).toString(), u"2023-11-14T22:13:20Z"_s);
        const QJsonObject data = body.value("data"_L1).toObject();
        QCOMPARE(data.value("request_id"_L1).toString(), u"22222222-2222-4222-8222-222222222222"_s);
        QCOMPARE(data.value("type"_L1).toString(), u"patch"_s);
        QCOMPARE(data.value("requester_name"_L1).toString(), u"Ada <ada&co>"_s);
        QCOMPARE(data.value("requester_email"_L1).toString(), u"eve@example.org"_s);
        QCOMPARE(data.value("effective_ref"_L1).toString(), u"app/db"_s);
        QCOMPARE(data.value("environment"_L1).toString(), u"prod"_s);
        QVERIFY(!data.contains("cluster_name"_L1));
    }

    void slackReadsNoMarkup()
    {
        const QJsonObject body =
            QJsonDocument::fromJson(notify::slackBodyOf(aNotification())).object();
        QCOMPARE(body.keys(), QStringList{u"text"_s});
        QVERIFY(body.value("text"_L1).toString().contains(
            u"(by `Ada &lt;ada&amp;co&gt; (eve@example.org)`, "_s));

        Notification told = aNotification();
        told.event = NotificationEvent::Commented;
        told.requesterName = told.secretRef = told.clusterName = told.environment = told.actor =
            told.emergencyBy = u"_db_ `*x*` :key: [a](b)"_s;
        told.quorum = {.groups = {{.roleName = u"@channel"_s}, {.roleName = told.actor}}};
        const QString text = QJsonDocument::fromJson(notify::slackBodyOf(told))[u"text"].toString();
        QCOMPARE(text.count(u"_db_"_s), 7);
        const QStringList parts = text.split(u'`');
        for (qsizetype outsideCode = 0; outsideCode < parts.size(); outsideCode += 2)
            QVERIFY2(!parts[outsideCode].contains(QRegularExpression(uR"([_*@\[]|:key:)"_s)),
                     qPrintable(text));
    }

    void everyMessageHasTheLinkIfThereArePages()
    {
        const Notification told = aNotification();
        QVERIFY(
            notify::mailTextOf(told, withPages).contains(u"Open request: "_s + pageLink + u'\n'));
        QVERIFY(notify::mailHtmlOf(told, withPages).contains(u"<a href=\""_s + pageLink + u'"'));
        QVERIFY(notify::slackBodyOf(told, withPages)
                    .contains('<' + pageLink.toUtf8() + "|Open request>"));
        QCOMPARE(QJsonDocument::fromJson(notify::webhookBodyOf(told, withPages))[u"data"][u"url"]
                     .toString(),
                 pageLink);
        QCOMPARE(cardOf(told, withPages)[u"actions"][0][u"url"].toString(), pageLink);

        const notify::OwnAddresses without{.server = withPages.server};
        const QByteArray all =
            (notify::mailTextOf(told, without) + notify::mailHtmlOf(told, without)).toUtf8() +
            notify::slackBodyOf(told, without) + notify::webhookBodyOf(told, without) +
            notify::teamsBodyOf(told, without);
        QVERIFY(!all.contains("/requests/") && !all.contains("Open request"));
    }

    void productionIsMarkedByTypeAndNotByName()
    {
        Notification told = aNotification();
        told.environmentType = api::EnvironmentType::Staging;
        QVERIFY(!notify::mailTextOf(told).contains(u"production"_s, Qt::CaseInsensitive));
        told.environment = u"live"_s;
        told.environmentType = api::EnvironmentType::Prod;
        QCOMPARE(notify::subjectOf(told),
                 u"[Production] Request to change vault app/db was approved"_s);
        QVERIFY(notify::mailTextOf(told).contains(u"Environment: live (production)\n"_s));
        QVERIFY(notify::slackBodyOf(told).contains("[Production]"));
        QVERIFY(notify::teamsBodyOf(told).contains("[Production]"));
        QVERIFY(notify::webhookBodyOf(told).contains("\"environment_type\":\"prod\""));
    }

    void onlyMailsNameKeys()
    {
        Notification told = aNotification();
        QVERIFY(notify::mailTextOf(told).contains(u"Keys: all\n"_s));
        for (int number = 1; number <= 22; ++number)
            told.keys.append(u"KEY%1"_s.arg(number));
        told.note = u"KEY1 was new."_s;
        QVERIFY(notify::mailTextOf(told).contains(u"KEY19, KEY20 and 2 more\n"_s));
        QVERIFY(notify::mailHtmlOf(told).contains(u">KEY1, KEY2, "_s));
        QVERIFY(
            !(notify::slackBodyOf(told) + notify::teamsBodyOf(told) + notify::webhookBodyOf(told))
                 .contains("KEY"));
    }

    void namesAreNoHtml()
    {
        Notification told = aNotification();
        const QString name = u"<b id=\"x\">%1&"_s;
        told.requesterName = told.secretRef = told.clusterName = told.environment =
            told.workflowName = told.note = name;
        told.keys = {name};
        const QString html = notify::mailHtmlOf(told, withPages);
        QCOMPARE(html.count(u"&lt;b id=&quot;x&quot;&gt;%1&amp;"_s), 7);
        QVERIFY(!html.contains(u"<b "_s));
    }

    void teamsGetsNamesOnlyWhereItReadsNoMarkup()
    {
        Notification told = aNotification();
        told.requesterName = u"[Ada](https://else.example) **<at>Bo</at>**"_s;
        told.secretRef = u"{{{DATE(2017-02-14T06:00:00Z)}}"_s;
        const QJsonValue card = cardOf(told, withPages);
        QCOMPARE(card.toObject().keys(),
                 (QStringList{u"$schema"_s, u"actions"_s, u"body"_s, u"type"_s, u"version"_s}));
        QString text;
        for (const QJsonValue &block : card[u"body"].toArray()) {
            QCOMPARE(block[u"type"].toString(), u"RichTextBlock"_s);
            for (const QJsonValue &run : block[u"inlines"].toArray()) {
                QCOMPARE(run[u"type"].toString(), u"TextRun"_s);
                text += run[u"text"].toString();
            }
        }
        QVERIFY(text.contains(told.requesterName));
        QVERIFY(!text.contains(u"{{"_s));
        QVERIFY(text.remove(u'\u2060').contains(told.secretRef));
    }

    void aMailNamesTheRequest()
    {
        const QString text = notify::mailTextOf(aNotification());
        QVERIFY(text.contains(u"Request: 22222222-2222-4222-8222-222222222222\n"_s));
        QVERIFY(text.contains(u"Requested by: Ada <ada&co> (eve@example.org)\n"_s));
        QVERIFY(text.contains(u"Environment: prod\n"_s));
        QVERIFY(!text.contains(u"Cluster"_s));
    }
};

QTEST_APPLESS_MAIN(TestNotificationText)
#include "tst_notification_text.moc"
