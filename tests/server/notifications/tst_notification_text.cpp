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

domain::NotifiedRequest aRequest()
{
    domain::NotifiedRequest request;
    request.id = QUuid(u"22222222-2222-4222-8222-222222222222"_s);
    request.requesterName = u"Ada <ada&co>"_s;
    request.requesterEmail = u"eve@example.org"_s;
    request.justification = u"canary"_s;
    request.targetProviderType = u"vault"_s;
    request.effectiveRef = u"app/db"_s;
    request.targetKeys = {u"K"_s};
    request.environment = u"prod"_s;
    request.snapshot.workflowName = u"two eyes"_s;
    return request;
}

Notification aNotification(NotificationEvent event = NotificationEvent::Approved)
{
    return {.id = QUuid(u"11111111-1111-4111-8111-111111111111"_s),
            .event = event,
            .at = {1'700'000'000'000'000},
            .requests = {aRequest()}};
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

    void timedReadIsNotDescribedAsOneTime()
    {
        Notification notification = aNotification(NotificationEvent::Executed);
        domain::NotifiedRequest &request = notification.requests[0];
        request.type = api::RequestType::Read;
        request.status = api::RequestStatus::Executed;
        request.valuesExpireAt = notification.at;
        QVERIFY(notify::mailTextOf(notification).contains(u"can reveal each value once."_s));
        request.accessSeconds = 3600;
        QVERIFY(notify::mailTextOf(notification).contains(u"can reveal the values now."_s));
    }

    void onlyEmailsListEligibleApproversByName()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Submitted;
        notification.requests[0].quorum = {.groups = {{.isOpen = true},
                                                      {.minApprovers = 2,
                                                       .roleName = u"<sec>"_s,
                                                       .isOpen = true,
                                                       .approvers = {u"Sam"_s}}},
                                           .missing = 3,
                                           .waitsFor = u"them"_s,
                                           .warning = u"Only Sam."_s};
        notification.requests[0].warnings = {u"quorum_unreachable"_s};
        notification.requests[0].snapshot.furtherGroups = {
            {.roleName = u"<sec>"_s, .minApprovers = 2}};
        QVERIFY(notify::mailTextOf(notification).contains(u"Warning: Only Sam.\n"_s));
        QVERIFY(notify::mailTextOf(notification, {})
                    .contains(
                        u"Approvals: Needs 2 approvals from “<sec>”. Eligible approvers: Sam\n"_s));
        QVERIFY(!notify::mailHtmlOf(notification, {}).contains(u"<sec>"_s));
        const QByteArray webhook = notify::webhookBodyOf(notification, {});
        QVERIFY(webhook.contains(R"("groups":[{"min_approvers":1},{"role_name":)"));
        const QByteArray slack = notify::slackBodyOf(notification, {});
        QVERIFY(slack.contains("Approvals: `1 approver and 2 approvals from "));
        const QByteArray teams = notify::teamsBodyOf(notification, {});
        QVERIFY(teams.contains("1 approver and 2 approvals from "));
        QVERIFY(!QByteArray(webhook + slack + teams).contains("Sam"));
    }

    /// The example of the Standard Webhooks specification.
    void signatureMatchesStandardWebhooksVector()
    {
        const QByteArray secret = QByteArray::fromBase64("MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw");
        QCOMPARE(notify::webhookSignature(
                     core::SecretBytes::copyOf(std::string_view(
                         secret.constData(), static_cast<std::size_t>(secret.size()))),
                     "msg_p5jXN8AQM9LWM0D4loKWxJek", "1614265330", R"({"test": 2432232314})"),
                 "v1,g0hM9SsE+OTPJTGt/tmIKtSyZlE3uFJELVlNIOLJ1OE="_ba);
    }

    void replyEmailToColleagueOmitsRequestDetails()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Answered;
        notification.requests[0].targetKeys = {u"OTHER"_s};
        const QString mail = notify::mailTextOf(notification, withPages);
        QVERIFY(notify::subjectOf(notification).contains(u"replied to you about app/db"_s));
        QVERIFY2(mail.contains(u"Read: sbctl request comments 2222"_s) &&
                     !mail.contains(u"OTHER"_s) && !mail.contains(u"two eyes"_s) &&
                     !mail.contains(pageLink),
                 qPrintable(mail));
    }

    void messagesDescribeDatabaseUserRequests()
    {
        Notification notification = aNotification(NotificationEvent::Submitted);
        domain::NotifiedRequest &request = notification.requests[0];
        request.type = api::RequestType::Read;
        request.targetProviderType = u"vault-db"_s;
        request.effectiveRef = u"shop-read"_s;
        request.targetKeys = api::databaseUserKeys();
        request.accessSeconds = 7200;
        QVERIFY(
            notify::subjectOf(notification)
                .endsWith(
                    u"wants to get a temporary database user with the role shop-read for 2 hours"_s));
        for (const QString &text : {notify::mailTextOf(notification, {}),
                                    QString::fromUtf8(notify::slackBodyOf(notification, {})),
                                    QString::fromUtf8(notify::teamsBodyOf(notification, {}))})
            QVERIFY2(text.contains(u"A database user for 2 hours, starting at approval."_s) &&
                         !text.contains(u"password"_s),
                     qPrintable(text));

        notification.event = NotificationEvent::Executed;
        request.status = api::RequestStatus::Executed;
        request.valuesExpireAt = notification.at;
        QVERIFY(notify::subjectOf(notification).contains(u"temporary database user is ready"_s));

        notification.requests.push_back(notification.requests.front());
        notification.requests.back().effectiveRef = u"shop-write"_s;
        QVERIFY(notify::subjectOf(notification).contains(u"temporary database users are ready"_s));
        notification.event = NotificationEvent::Submitted;
        notification.requests.back().targetProviderType = u"vault"_s;
        QVERIFY(notify::subjectOf(notification).contains(u"read or get database users for"_s));
    }

    void messagesDescribeWholeValueReplacement()
    {
        Notification notification = aNotification();
        notification.requests[0].targetProviderConfig = {{u"wholeValue"_s, true}};
        QVERIFY(notify::subjectOf(notification).contains(u"request to replace all content in"_s));
        QVERIFY(notify::webhookBodyOf(notification, {}).contains(R"("whole_value":true)"));
    }

    void messagesDescribeDeletesAndRestores()
    {
        Notification notification = aNotification(NotificationEvent::Failed);
        domain::NotifiedRequest &request = notification.requests[0];
        request.targetKeys.clear();
        request.deletesSecret = true;
        request.outcome = u"unknown"_s;
        QVERIFY(notify::subjectOf(notification).endsWith(u"request to delete app/db failed"_s));
        QVERIFY(notify::mailTextOf(notification, {})
                    .contains(u"An agent may have deleted the secret."_s));

        notification.event = NotificationEvent::Executed;
        request.status = api::RequestStatus::Executed;
        request.versionBefore = u"8"_s;
        QVERIFY(notify::mailTextOf(notification, {})
                    .contains(u"the deleted version is not the one that was approved"_s));

        domain::NotifiedRequest restore = aRequest();
        restore.restoresSecret = true;
        notification.event = NotificationEvent::Submitted;
        notification.requests.insert(notification.requests.end(), {restore, aRequest()});
        QVERIFY(notify::subjectOf(notification)
                    .endsWith(u"wants to change, delete or restore app/db"_s));
        QVERIFY(notify::mailTextOf(notification, {})
                    .contains(u"Total: 1 delete, 1 restore, 1 change."_s));
    }

    void messagesDescribeKeyRemovalsAndUndos()
    {
        Notification notification = aNotification();
        notification.requests[0].targetKeys = {u"NEW"_s, u"OLD"_s};
        notification.requests[0].removedKeys = {u"OLD"_s};
        QVERIFY(notify::mailTextOf(notification, {}).contains(u"Keys: OLD (remove), NEW\n"_s));
        for (const QByteArray &chat :
             {notify::slackBodyOf(notification, {}), notify::teamsBodyOf(notification, {})})
            QVERIFY(chat.contains("request to change 1 key and remove 1 key in") &&
                    !chat.contains("OLD"));
        QVERIFY(notify::webhookBodyOf(notification, {}).contains(R"("removed_key_count":1)"));
        notification.requests[0].removedKeys = notification.requests[0].targetKeys;
        QVERIFY(notify::subjectOf(notification).contains(u"request to remove 2 keys in"_s));
        notification.requests[0].removedKeys.clear();
        notification.requests[0].undoesId = notification.id;
        QVERIFY(notify::subjectOf(notification).contains(u"request to undo a change in"_s));
        QVERIFY(notify::webhookBodyOf(notification, {}).contains("undoes_id"));
    }

    void digestListsUnusualRequestsFirst()
    {
        Notification notification = aNotification(NotificationEvent::Submitted);
        notification.requests.resize(30, aRequest());
        for (std::size_t at = 0; at < notification.requests.size(); ++at) {
            notification.requests[at].requesterName = u"Ada"_s;
            notification.requests[at].effectiveRef = u"app/%1"_s.arg(at);
        }
        notification.requests[28].warnings = {u"similar_key"_s};
        notification.requests[29].removedKeys = {u"K"_s};
        QCOMPARE(notify::subjectOf(notification), u"Ada wants to change 30 secrets in prod"_s);
        const QString mail = notify::mailTextOf(notification, withPages);
        QVERIFY2(mail.startsWith(
                     u"Ada wants to change 30 secrets in prod. 30 requests are waiting for your "
                     u"approval. Total: 29 changes, 1 removal.\n\nOpen requests: "
                     u"https://sb.example.org/\n\nRequested by: Ada (eve@example.org)\nChange: "
                     u"app/28, prod\nWarning: A new key looks similar to an existing one. Check "
                     u"the spelling.\nRemove 1 key in: app/29, prod\nChange: app/0, prod\n"_s) &&
                     mail.endsWith(u"Not listed here: 10 more\n"_s),
                 qPrintable(mail));
        QVERIFY(notify::slackBodyOf(notification).contains("Not listed here: 20 more"));
        notification.event = NotificationEvent::Approved;
        notification.channel = u"email:eve@example.org"_s;
        QVERIFY(
            notify::mailTextOf(notification, withPages).contains(u"example.org/?view=mine\n"_s));
    }

    void digestLinksToFilteredRequestList()
    {
        Notification notification = aNotification(NotificationEvent::Submitted);
        domain::NotifiedRequest request = aRequest();
        request.requesterId = request.id;
        request.projectId = notification.id;
        request.environment = u"q&a"_s;
        request.environmentType = api::EnvironmentType::Staging;
        notification.requests = {request, request};
        const QString start = u"Open requests: https://sb.example.org/"_s;
        QVERIFY(
            notify::mailTextOf(notification, withPages)
                .contains(
                    start +
                    u"?similar=22222222-2222-4222-8222-222222222222&project=11111111-1111-4111-8111-111111111111&environment=q%26a\n"_s));
        notification.requests[1].environmentType = api::EnvironmentType::Prod;
        QVERIFY(notify::mailTextOf(notification, withPages).contains(start + u'\n'));
    }

    void warningsAppearAboveLink()
    {
        Notification notification = aNotification(NotificationEvent::Submitted);
        notification.requests[0].warnings = {u"similar_key"_s, u"no_live_agent"_s};
        for (const QString &mail : {notify::mailTextOf(notification, withPages),
                                    notify::mailHtmlOf(notification, withPages)}) {
            QCOMPARE(mail.count(u"Warning:"_s), 2);
            QVERIFY2(mail.lastIndexOf(u"Warning:"_s) < mail.indexOf(pageLink), qPrintable(mail));
        }
        QCOMPARE(notify::mailHtmlOf(notification, withPages).count(u"#b0221b"_s), 1);
        QVERIFY(notify::slackBodyOf(notification, {}).contains("Warning: A new key"));
    }

    void subjectFlagsEmergencyApprovalOfOwnRequest()
    {
        Notification notification = aNotification(NotificationEvent::Emergency);
        notification.actorId = notification.requests[0].requesterId = notification.id;
        QVERIFY(notify::subjectOf(notification)
                    .contains(u" used emergency approval for their own request to change "_s));
    }

    void messagesIncludeScheduledTimeCorrectedRequestAndCommenter()
    {
        Notification notification = aNotification();
        notification.event = domain::NotificationEvent::Commented;
        notification.actorName = u"Bo <b>"_s;
        notification.requests[0].notBefore = core::Timestamp::fromSeconds(1'700'000'000);
        notification.requests[0].correctsId = notification.id;
        const QString lines = u"Not before: 2023-11-14 22:13 UTC\nComment by: Bo <b>\n"_s;
        const QString mail = notify::mailTextOf(notification, {});
        QVERIFY2(mail.contains(lines), qPrintable(mail));
        QVERIFY(notify::slackBodyOf(notification, {})
                    .contains(R"(22:13 UTC\nComment by: `Bo &lt;b&gt;`)"));
        const QJsonValue data =
            QJsonDocument::fromJson(notify::webhookBodyOf(notification, {}))[u"data"];
        QCOMPARE(data[u"not_before"], u"2023-11-14T22:13:20Z"_s);
        QCOMPARE(QUuid(data[u"corrects_id"].toString()), notification.id);
        notification.event = NotificationEvent::Submitted;
        QVERIFY(notify::mailTextOf(notification).contains(u"Corrects: an earlier request"_s));
    }

    void messagesIncludeTimedAccessDuration()
    {
        Notification notification = aNotification(NotificationEvent::Submitted);
        notification.requests[0].type = domain::RequestType::Read;
        notification.requests[0].accessSeconds = 7200;
        QVERIFY(notify::subjectOf(notification).endsWith(u"wants to read app/db for 2 hours"_s));
        QVERIFY(notify::mailTextOf(notification, {})
                    .contains(u"Access: unlimited reveals for 2 hours"_s));
        QVERIFY(notify::slackBodyOf(notification, {}).contains("for 2 hours"));
        QVERIFY(notify::teamsBodyOf(notification, {}).contains("for 2 hours"));
        QVERIFY(notify::webhookBodyOf(notification, {}).contains(R"("access_seconds":7200)"));
    }

    void emergencyEmailShowsWhoEnteredValue()
    {
        Notification notification = aNotification(NotificationEvent::Emergency);
        notification.requests[0].askedValues = {
            {.keyName = u"K"_s, .enteredAt = core::Timestamp{1}}};
        QVERIFY(
            notify::mailTextOf(notification, {}).contains(u"K: entered by someone with a link"_s));
        // It may have had some votes.
        notification.requests[0].emergency.emplace();
        QVERIFY(notify::mailTextOf(notification)
                    .contains(u"The request did not have all required approvals"_s));
    }

    /// Computed with another program. Receivers are configured with these secrets, so they must not
    /// change.
    void signingSecretIsDerivedPerReceiver()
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

    void eachEventTypeHasExpectedSubject_data()
    {
        using enum NotificationEvent;
        QTest::addColumn<NotificationEvent>("event");
        QTest::addColumn<QString>("reader");
        QTest::addColumn<QString>("subject");
        const auto row = [](NotificationEvent event, const char *reader, const char *subject) {
            QTest::addRow("%s to %s", qPrintable(domain::toName(event)), reader)
                << event << QString::fromUtf8(reader)
                << QString::fromUtf8(subject).replace(u'#', u"eu:app/db"_s);
        };
        row(Submitted, "bo", "Ada wants to change #");
        row(Reminded, "bo", "Reminder: Ada wants to change #");
        row(Waiting, "bo", "Reminder: Ada wants to change #");
        row(EmergencyCalled, "bo", "Urgent: Ada needs to change #");
        row(Emergency, "al",
            "Review needed: Bo used emergency approval for Ada’s request to change #");
        row(Commented, "eve", "Bo commented on your request to change #");
        row(Approved, "eve", "Your request to change # was approved");
        row(Rejected, "eve", "Your request to change # was rejected");
        row(Executed, "ops", "Ada’s request to change # is complete");
        row(Executed, "eve", "Your values are ready: #");
        row(Expiring, "eve", "Your values will be deleted soon: #");
        row(Failed, "eve", "Your request to change # failed");
        row(Expired, "eve", "Your request to change # expired");
        row(Cancelled, "bo", "Ada’s request to change # was withdrawn");
        row(ValueAsked, "bo", "Ada needs a value from you for #");
    }

    void eachEventTypeHasExpectedSubject()
    {
        QFETCH(NotificationEvent, event);
        QFETCH(QString, reader);
        QFETCH(QString, subject);
        Notification notification = aNotification(event);
        notification.channel = u"email:%1@example.org"_s.arg(reader);
        notification.actorName = u"Bo"_s;
        notification.actorEmail = u"bo@example.org"_s;
        domain::NotifiedRequest &request = notification.requests[0];
        request.requesterName = u"Ada"_s;
        request.secretName = u"eu:app/db"_s;
        request.rejectReason = request.failureReason = u"canary"_s;
        if (event == NotificationEvent::Emergency)
            request.emergency = {
                .userName = u"Bo"_s, .userEmail = notification.actorEmail, .reason = u"canary"_s};
        if (subject.contains(u"values"_s)) {
            request.status = api::RequestStatus::Executed;
            request.valuesExpireAt = notification.at;
        }
        QCOMPARE(notify::subjectOf(notification), subject);
        const QString mail = notify::mailTextOf(notification, withPages);
        QVERIFY(mail.startsWith(subject + u'.'));
        for (const QString &text :
             {mail, notify::mailHtmlOf(notification, withPages),
              QString::fromUtf8(notify::slackBodyOf(notification, withPages)),
              QString::fromUtf8(notify::teamsBodyOf(notification, withPages))})
            QVERIFY2(text.count(withPages.pages) == 1 && text.count(u"22222222-"_s) <= 1 &&
                         !text.contains(u"canary"_s),
                     qPrintable(text));
    }

    void subjectsHaveAReadableLength()
    {
        Notification notification = aNotification();
        notification.requests[0].effectiveRef = u"team/"_s + QString(1000, u'x') + u"/password"_s;
        const QString subject = notify::subjectOf(notification);
        QVERIFY(subject.size() < 120);
        QVERIFY(subject.contains(u"request to change team/xxx"_s));
        QVERIFY(subject.endsWith(u"xxx/password was approved"_s));
        QVERIFY(notify::mailTextOf(notification).contains(notification.requests[0].effectiveRef));
        // Truncation must not split a surrogate pair.
        for (const QString &before : {u""_s, u"x"_s}) {
            notification.requests[0].effectiveRef = before + u"🔑"_s.repeated(100);
            QVERIFY(!notify::subjectOf(notification).toUtf8().contains('?'));
        }
    }

    void messagesIncludeReviewCommandAndServerUrl()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Submitted;
        const QString url = u"https://broker.example.org"_s;
        const QString mail = notify::mailTextOf(notification, {url});
        QVERIFY(mail.contains(u"sbctl request show 22222222-2222-4222-8222-222222222222 "
                              "--server https://broker.example.org\n"_s));
        QVERIFY(notify::mailTextOf(notification)
                    .contains(u"sbctl request show 22222222-2222-4222-8222-222222222222\n"_s));
        const auto body = QJsonDocument::fromJson(notify::webhookBodyOf(notification, {url}));
        QCOMPARE(body[u"data"_s][u"server_url"_s].toString(), url);
        QVERIFY(notify::slackBodyOf(notification, {url}).contains(url.toUtf8()));
        // An executed request needs no decision.
        notification.event = NotificationEvent::Executed;
        QVERIFY(!notify::mailTextOf(notification, {url}).contains(u"approv"_s));
    }

    void messagesShowTheRevealDeadline()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Executed;
        QVERIFY(!notify::mailTextOf(notification).contains(u"reveal"_s));
        notification.requests[0].valuesExpireAt = core::Timestamp{1'700'000'000'000'000};
        notification.channel = u"email:eve@example.org"_s;
        notification.requests[0].note = u"Flux may restore the old value."_s;
        const QString mail = notify::mailTextOf(notification);
        QVERIFY2(mail.contains(u"Available until: 2023-11-14 22:13 UTC\n"_s), qPrintable(mail));
        QVERIFY(mail.contains(u"Reveal: sbctl reveal 22222222-2222-4222-8222-222222222222\n"_s));
        QVERIFY(mail.contains(u"Note: Flux may restore the old value.\n"_s));
        QVERIFY(notify::slackBodyOf(notification).contains("until: 2023-11-14 22:13 UTC"));
    }

    void webhookBodyIdentifiesRequest()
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

    void slackMarkupInNamesIsEscaped()
    {
        const QJsonObject body =
            QJsonDocument::fromJson(notify::slackBodyOf(aNotification())).object();
        QCOMPARE(body.keys(), QStringList{u"text"_s});
        QVERIFY(body.value("text"_L1).toString().contains(
            u"Requested by: `Ada &lt;ada&amp;co&gt; (eve@example.org)`\n"_s));

        Notification notification = aNotification();
        notification.event = NotificationEvent::Commented;
        const QString name = u"_db_ `*x*` :key: [a](b)"_s;
        domain::NotifiedRequest &request = notification.requests[0];
        request.clusterName = request.environment = name;
        request.secretName = name + u':' + name;
        request.requesterName = request.effectiveRef = notification.actorName = name;
        request.emergency = {.userName = name};
        request.snapshot.furtherGroups = {{.roleName = u"@channel"_s}, {.roleName = name}};
        request.quorum.emplace();
        const auto slack = [&] {
            return QJsonDocument::fromJson(notify::slackBodyOf(notification))[u"text"].toString();
        };
        QString text = slack();
        QCOMPARE(text.count(u"_db_"_s), 7);
        notification.event = NotificationEvent::Submitted;
        text += slack();
        notification.requests.push_back(notification.requests[0]);
        text += slack();
        const QStringList parts = text.split(u'`');
        for (qsizetype outsideCode = 0; outsideCode < parts.size(); outsideCode += 2)
            QVERIFY2(!parts[outsideCode].contains(QRegularExpression(uR"([_*@\[]|:key:)"_s)),
                     qPrintable(text));
    }

    void messagesLinkToRequestOnlyIfWebPagesAreEnabled()
    {
        const Notification notification = aNotification();
        QVERIFY(notify::mailTextOf(notification, withPages)
                    .contains(u"Open request: "_s + pageLink + u'\n'));
        QVERIFY(notify::mailHtmlOf(notification, withPages)
                    .contains(u"<a href=\""_s + pageLink + u'"'));
        QVERIFY(notify::slackBodyOf(notification, withPages)
                    .contains('<' + pageLink.toUtf8() + "|Open request>"));
        QCOMPARE(
            QJsonDocument::fromJson(notify::webhookBodyOf(notification, withPages))[u"data"][u"url"]
                .toString(),
            pageLink);
        QCOMPARE(cardOf(notification, withPages)[u"actions"][0][u"url"].toString(), pageLink);

        const notify::OwnAddresses without{.server = withPages.server};
        const QByteArray all =
            (notify::mailTextOf(notification, without) + notify::mailHtmlOf(notification, without))
                .toUtf8() +
            notify::slackBodyOf(notification, without) +
            notify::webhookBodyOf(notification, without) +
            notify::teamsBodyOf(notification, without);
        QVERIFY(!all.contains("/requests/") && !all.contains("Open request"));
    }

    void productionIsMarkedByTypeAndNotByName()
    {
        Notification notification = aNotification();
        notification.requests[0].environmentType = api::EnvironmentType::Staging;
        QVERIFY(!notify::mailTextOf(notification).contains(u"production"_s, Qt::CaseInsensitive));
        notification.requests[0].environment = u"live"_s;
        notification.requests[0].environmentType = api::EnvironmentType::Prod;
        QCOMPARE(notify::subjectOf(notification),
                 u"[Production] Ada <ada&co>’s request to change app/db was approved"_s);
        QVERIFY(notify::mailTextOf(notification).contains(u"Environment: live\n"_s));
        QVERIFY(notify::slackBodyOf(notification).contains("[Production]"));
        QVERIFY(notify::teamsBodyOf(notification).contains("[Production]"));
        QVERIFY(notify::webhookBodyOf(notification).contains("\"environment_type\":\"prod\""));
    }

    void onlyEmailsIncludeKeyNames()
    {
        Notification notification = aNotification();
        notification.event = NotificationEvent::Executed;
        notification.requests[0].targetKeys.clear();
        notification.requests[0].type = domain::RequestType::Read;
        QVERIFY(notify::mailTextOf(notification).contains(u"to read all keys in app/db"_s));
        notification.requests[0].type = domain::RequestType::Patch;
        for (int number = 1; number <= 22; ++number)
            notification.requests[0].targetKeys.append(u"KEY%1"_s.arg(number));
        notification.requests[0].note = u"KEY1 was new."_s;
        QVERIFY(notify::mailTextOf(notification).contains(u"KEY19, KEY20 and 2 more\n"_s));
        QVERIFY(notify::mailHtmlOf(notification).contains(u">KEY1, KEY2, "_s));
        QVERIFY(!(notify::slackBodyOf(notification) + notify::teamsBodyOf(notification) +
                  notify::webhookBodyOf(notification))
                     .contains("KEY"));
    }

    void htmlInNamesIsEscaped()
    {
        Notification notification = aNotification();
        const QString name = u"<b id=\"x\">%1&"_s;
        notification.event = NotificationEvent::Executed;
        domain::NotifiedRequest &request = notification.requests[0];
        request.clusterName = request.environment = name;
        request.secretName = name + u':' + name;
        request.requesterName = request.effectiveRef = request.note = name;
        notification.requests[0].targetKeys = {name};
        const QString html = notify::mailHtmlOf(notification, withPages);
        QCOMPARE(html.count(u"&lt;b id=&quot;x&quot;&gt;%1&amp;"_s), 7);
        QVERIFY(!html.contains(u"<b "_s));
    }

    void teamsCardRendersNamesAsPlainText()
    {
        Notification notification = aNotification();
        notification.requests[0].requesterName = u"[Ada](https://else.example) **<at>Bo</at>**"_s;
        notification.requests[0].effectiveRef = u"{{{DATE(2017-02-14T06:00:00Z)}}"_s;
        const QJsonValue card = cardOf(notification, withPages);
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
        QVERIFY(text.contains(notification.requests[0].requesterName));
        QVERIFY(!text.contains(u"{{"_s));
        QVERIFY(text.remove(u'\u2060').contains(notification.requests[0].effectiveRef));
    }

    void emailIncludesRequestIdRequesterAndEnvironment()
    {
        const QString text = notify::mailTextOf(aNotification());
        QVERIFY(text.contains(u" 22222222-2222-4222-8222-222222222222\n"_s));
        QVERIFY(text.contains(u"Requested by: Ada <ada&co> (eve@example.org)\n"_s));
        QVERIFY(text.contains(u"Environment: prod\n"_s));
        QVERIFY(!text.contains(u"Cluster"_s));
    }
};

QTEST_APPLESS_MAIN(TestNotificationText)
#include "tst_notification_text.moc"
