// The emails, chat messages and webhooks about a set.
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notification_text.h"
#include "tests/server/requests/sets/set_broker.h"
#include "tests/support/broker/notified_workflows.h"

#include <QRegularExpression>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;

namespace {

const QString chat = u"slack:https://chat.example/hook"_s;
const notify::OwnAddresses addresses{.pages = u"https://broker.example"_s};

} // namespace

class TestSetMessages : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    /// Returns what a server would deliver once the requester has paused.
    std::vector<domain::Notification> deliver()
    {
        const services::AuditLog log;
        const services::UnitOfWork unitOfWork(m_broker->db.database, log);
        const services::NotificationOutbox outbox(unitOfWork, std::chrono::hours(24));
        const domain::CallContext system{.actor = {.kind = domain::IdentityKind::System},
                                         .correlationId = QUuid::createUuid()};
        std::vector<domain::Notification> all;
        while (true) {
            const auto claimed = outbox.claimDue(system, {.overall = 9, .each = 9});
            if (claimed.notifications.empty())
                return all;
            for (const domain::Notification &one : claimed.notifications) {
                outbox.markDelivered(system, claimed.claimId, one);
                all.push_back(one);
            }
        }
    }

    /// Like `deliver`, as `receiver: subject` in alphabetical order.
    QStringList subjects()
    {
        QStringList lines;
        for (const domain::Notification &one : deliver())
            lines.append(
                (one.channel == chat ? u"chat"_s : one.channel.mid(6).section(u'@', 0, 0)) +
                u": "_s + notify::subjectOf(one));
        lines.sort();
        return lines;
    }

    /// Returns the text of the only message, or else their number.
    QString onlyText()
    {
        const auto messages = deliver();
        return messages.size() == 1 ? notify::mailTextOf(messages.front(), addresses)
                                    : u"%1 messages"_s.arg(messages.size());
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init()
    {
        m_broker->forgetRequests();
        test::setChannels(*m_broker, chat);
    }

    void setSendsOneApprovalRequestAndOneResultPerRecipient()
    {
        test::setChannels(*m_broker, {chat, u"email:approvers"_s, u"email:requester"_s});
        const QStringList ids = m_broker->submitSet({u"app/a"_s, u"other/b"_s, u"other/c"_s});
        const QString question = u": developer wants to change 3 secrets"_s;
        QCOMPARE(subjects(), QStringList({u"admin"_s + question, u"approver"_s + question,
                                          u"chat"_s + question, u"colleague"_s + question,
                                          u"partial: developer wants to change app/a"_s}));
        for (const QString &member : ids)
            m_broker->approve(member);
        const auto jobs = m_broker->claimAll();
        m_broker->write(jobs[ids[0]]);
        QCOMPARE(subjects(), QStringList());
        m_broker->write(jobs[ids[1]]);
        m_broker->write(jobs[ids[2]]);
        QCOMPARE(subjects(),
                 QStringList({u"chat: developer’s changes: 3 of 3 secrets were written"_s,
                              u"developer: Your changes: 3 of 3 secrets were written"_s}));
    }

    void approvalMessageLinksToSetAndExplainsWhenSecretsAreWritten()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        const QString text = onlyText();
        QVERIFY2(text.contains(u"Set: Nothing is written until both secrets are approved."),
                 qPrintable(text));
        QVERIFY2(text.contains(QRegularExpression(u"Open set: \\S+(%1)"_s.arg(ids.join(u'|')))),
                 qPrintable(text));
    }

    void setsAndSingleRequestsGetSeparateMessages()
    {
        m_broker->submit(changeOf(u"app/single"_s));
        m_broker->submitSet(twoSecrets);
        m_broker->submitSet(threeSecrets);
        QCOMPARE(subjects(), QStringList({u"chat: developer wants to change 2 secrets"_s,
                                          u"chat: developer wants to change 3 secrets"_s,
                                          u"chat: developer wants to change app/single"_s}));
    }

    void failedAndSuccessfulWritesAreReportedInOneMessage()
    {
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets);
        const auto jobs = m_broker->claimAll();
        m_broker->write(jobs[ids[0]]);
        m_broker->agent.fail(jobs[ids[1]], u"denied"_s);
        m_broker->write(jobs[ids[2]]);
        const QString text = onlyText();
        QVERIFY2(text.startsWith(u"developer’s changes: 2 of 3 secrets were written. 1 failed. "
                                 u"Nothing was rolled back."),
                 qPrintable(text));
        QVERIFY2(text.contains(u"Failed: app/b") && text.contains(u"Written: app/a"),
                 qPrintable(text));
    }

    void failureIsReportedBeforeRemainingWritesFinish()
    {
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        const auto jobs = m_broker->claimAll();
        m_broker->agent.fail(jobs[ids[0]], u"denied"_s);
        QVERIFY(onlyText().contains(
            u"0 of 2 secrets have been written so far. 1 failed. The other writes continue."));
        m_broker->write(jobs[ids[1]]);
        QVERIFY(onlyText().contains(u"1 of 2 secrets was written. 1 failed."));
    }

    void channelUsedByOnlyOneMemberStillGetsResult()
    {
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        m_broker->update(ids[1], "notification_channels = '[]'");
        m_broker->write(m_broker->claimAll().value(ids[0]));
        QVERIFY(onlyText().contains(u"1 of 2 secrets has been written so far."));
    }

    void rejectingSetSendsOneMessage()
    {
        QCOMPARE(m_broker->reject(m_broker->submitSet(threeSecrets).last()).status, 200);
        QVERIFY(onlyText().contains(u"Set: Rejected. Nothing was written."));
    }

    void correctionMessageMentionsOnlyCorrectedSecret()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        deliver();
        m_broker->submit(changeOf(twoSecrets[0], {{u"corrects_id"_s, ids[0]}}));
        QCOMPARE(subjects(), QStringList{u"chat: developer wants to change app/user"_s});
    }

    void emergencySendsOneMessagePerRecipient()
    {
        m_broker->addUser(u"oncall"_s, {u"oncall"_s});
        const QStringList ids = m_broker->submitSet({u"other/a"_s, u"other/b"_s});
        QCOMPARE(
            m_broker->decide(u"emergency"_s, ids, u"oncall"_s, {{u"text"_s, u"outage"_s}}).status,
            200);
        const QString subject =
            u": Review needed: oncall used emergency approval for developer’s 2 requests to change 2 secrets"_s;
        QCOMPARE(subjects(), QStringList({u"admin"_s + subject, u"approver"_s + subject,
                                          u"chat"_s + subject, u"colleague"_s + subject}));
    }

    void remindersSkipMembersWithEnoughApprovals()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        m_broker->approve(ids[0]);
        QCOMPARE(
            m_broker->value("SELECT string_agg(r.id::text, ' ') FROM access_requests r, users u "
                            "WHERE u.email = 'colleague@example.org' AND sb_waits_for(r, u.id)"),
            ids[1]);
    }

    void oneReminderCoversTheSet_data()
    {
        QTest::addColumn<int>("through");
        QTest::newRow("through an approved member") << 0;
        QTest::newRow("through a member that needs approval") << 1;
    }

    void oneReminderCoversTheSet()
    {
        QFETCH(const int, through);
        const QStringList ids = m_broker->submitSet(threeSecrets);
        deliver();
        m_broker->approve(ids[0]);
        QCOMPARE(m_broker->act(u"remind"_s, ids[through], developer).status, 200);
        const QString text = onlyText();
        QVERIFY2(text.contains(u"app/b") && text.contains(u"other/c") && !text.contains(u"app/a"),
                 qPrintable(text));
        for (const QString &id : ids)
            QVERIFY(m_broker->act(u"remind"_s, id, developer).body.contains("the last hour"));
    }

    void webhookIsSentForEachMemberWithSetIdAndSize()
    {
        test::setChannels(*m_broker, u"webhook:https://hooks.example/in"_s);
        const QStringList ids = m_broker->submitSet(twoSecrets);
        const auto messages = deliver();
        QCOMPARE(messages.size(), 2U);
        for (const domain::Notification &one : messages) {
            const QJsonDocument body = QJsonDocument::fromJson(notify::webhookBodyOf(one));
            QCOMPARE(body[u"data"][u"set_id"], ids[0]);
            QCOMPARE(body[u"data"][u"set_size"], 2);
        }
    }
};

QTEST_GUILESS_MAIN(TestSetMessages)
#include "tst_set_messages.moc"
