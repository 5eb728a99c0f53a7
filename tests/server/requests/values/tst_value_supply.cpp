// A request waits for its values, and each value has one supplier.
#include "server/notifications/notification_outbox.h"
#include "server/notifications/notification_text.h"
#include "server/notifications/reminder_repository.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/values/asked_value_rules.h"
#include "server/requests/values/value_supply.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/race.h"

#include <atomic>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using test::codeOf;
using test::JobFixture;
using test::quoted;

class TestValueSupply : public QObject
{
    Q_OBJECT

private:
    const services::AskCapabilities m_means{.hasMailServer = true, .pagesUrl = u"https://sb"_s};
    std::unique_ptr<JobFixture> m_fixture;
    std::unique_ptr<services::ValueSupply> m_supply;
    QString m_email;

    static core::SecretBytes bytes(QByteArray text) { return core::SecretBytes::takeFrom(text); }

    static services::Submission asking(const QString &email)
    {
        services::Submission submission = JobFixture::aPatch({{u"OTHER"_s, "v"}});
        submission.values.push_back({.keyName = u"K"_s, .ask = api::ValueAsk{.email = email}});
        return submission;
    }

    QUuid ask(const QString &email)
    {
        const services::RequestSubmission submission(m_fixture->unitOfWork, m_fixture->kms,
                                                     m_fixture->query, m_means);
        return submission.submit(m_fixture->as(m_fixture->dora), asking(email)).value().id;
    }

    QString enter(const QUuid &id)
    {
        return codeOf(
            m_supply->enter(m_fixture->as(m_fixture->admin), id, u"K"_s, {.value = bytes("v")}));
    }

    void disableDora()
    {
        storage::Transaction tx(m_fixture->db.database.connection());
        tx.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {m_fixture->dora});
        (void)services::endRequestsOfDisabled(tx, m_fixture->dora);
        tx.commit();
    }

    /// Returns the text of the only mail that is due.
    QString mail()
    {
        const services::NotificationOutbox outbox(m_fixture->unitOfWork, std::chrono::hours(1));
        const auto due =
            outbox.claimDue(JobFixture::asSystem(), {.overall = 9, .each = 9}).notifications;
        m_fixture->sql("DELETE FROM notification_outbox");
        return due.size() == 1 ? notify::mailTextOf(due.front(), {}) : QString();
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<JobFixture>();
        m_supply = std::make_unique<services::ValueSupply>(m_fixture->unitOfWork, m_fixture->kms,
                                                           m_fixture->random, m_means);
        m_email =
            m_fixture->value("SELECT email FROM users WHERE id = " + quoted(m_fixture->admin));
    }

    void cleanupTestCase()
    {
        m_supply.reset();
        m_fixture.reset();
    }

    void init()
    {
        m_fixture->sql("DELETE FROM access_requests");
        m_fixture->setWorkflow("min_approvers = 1, notification_channels = '[]'");
        m_fixture->kms.available = true;
    }

    void requestCannotBeApprovedWhileValuesAreMissing()
    {
        const QUuid id = ask(m_email);
        QCOMPARE(codeOf(m_fixture->decision.approve(m_fixture->as(m_fixture->abe), id, {})),
                 u"wrong_state"_s);
        QCOMPARE(m_fixture->count("approvals"), 0);
        m_fixture->sql("UPDATE access_requests SET min_approvers = 0");
        QCOMPARE(m_fixture->decision.approveComplete(JobFixture::asSystem(), 10), 0);
        storage::Transaction tx(m_fixture->db.database.connection());
        const auto request = storage::requests::findForUpdate(tx, id).value();
        QVERIFY(services::RequestDispatch().dispatchAtQuorum(tx, request).empty());
    }

    void voteRacingLastValueNeverQueuesIncompleteJob()
    {
        std::vector<QUuid> ids;
        for (int round = 0; round < test::rounds; ++round)
            ids.push_back(ask(m_email));
        const auto abe = m_fixture->as(m_fixture->abe);
        std::atomic<int> entered = 0;
        std::atomic<int> approved = 0;
        test::race(*m_fixture, [&](int racer, int round) {
            const QUuid &id = ids[static_cast<std::size_t>(round)];
            if (racer == 0)
                entered += enter(id) == "none"_L1;
            // Some of these attempts come before the value, and some after it.
            for (int attempt = 0; racer > 0 && racer < 4 && attempt < 5; ++attempt)
                approved += m_fixture->decision.approve(abe, id, {}).has_value();
        });
        QCOMPARE(entered.load(), test::rounds);
        QCOMPARE(m_fixture->count("approvals"), approved.load());
        QCOMPARE(m_fixture->count("sync_jobs"), approved.load());
        QCOMPARE(m_fixture->count("sync_jobs WHERE jsonb_array_length(payload -> 'wraps') <> 2"),
                 0);
    }

    void disablingRequesterInvalidatesConcurrentlyCreatedLinks()
    {
        const QUuid id = ask({});
        const auto dora = m_fixture->as(m_fixture->dora);
        for (int round = 0; round < test::rounds; ++round) {
            std::atomic<bool> hasLink = false;
            QByteArray token;
            std::jthread requester([&] {
                while (const auto made = m_supply->createLink(dora, id, u"K"_s)) {
                    token = QByteArrayView(made->url.view()).last(43).toByteArray();
                    hasLink = true;
                }
                m_fixture->db.database.closeThreadConnection();
            });
            const bool hadLink = test::waitUntil([&] { return hasLink.load(); });
            disableDora();
            requester.join();
            m_fixture->sql("UPDATE users SET enabled = true");
            QVERIFY(hadLink);
            // One address would reach the rate limit.
            const domain::CallContext visitor{.peerAddress = u"198.51.100.%1"_s.arg(round % 256)};
            QCOMPARE(codeOf(m_supply->openLink(visitor, bytes(token))), u"not_found"_s);
        }
    }

    void linkCannotBeCreatedWhileRequesterIsBeingDisabled()
    {
        const QUuid id = ask({});
        const auto dora = m_fixture->as(m_fixture->dora);
        std::atomic<bool> isDone = false;
        bool hasLink = false;
        {
            std::jthread requester;
            storage::Transaction disabling(m_fixture->db.database.connection());
            disabling.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s,
                              {m_fixture->dora});
            requester = std::jthread([&] {
                hasLink = m_supply->createLink(dora, id, u"K"_s).has_value();
                isDone = true;
                m_fixture->db.database.closeThreadConnection();
            });
            const QString waiting =
                u"SELECT FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))"_s;
            QVERIFY(test::waitUntil([&] { return isDone || disabling.queryRow(waiting); }));
            disabling.commit();
        }
        m_fixture->sql("UPDATE users SET enabled = true");
        QVERIFY(!hasLink);
    }

    void emergencyApprovalAndRemindersAreBlockedUntilValuesAreEntered()
    {
        m_fixture->setWorkflow("remind_after_seconds = 3600, emergency_role_id = (SELECT id FROM "
                               "roles WHERE name = 'approver')");
        const QUuid id = ask(m_email);
        m_fixture->setWorkflow("remind_after_seconds = 0, emergency_role_id = NULL");
        const auto mayUse = [&] {
            return codeOf(domain::checkMayUseEmergency(m_fixture->as(m_fixture->abe).actor,
                                                       m_fixture->stored(id).value()));
        };
        const auto remind = [&] {
            m_fixture->sql("UPDATE request_reminders SET due_at = now()");
            storage::Transaction tx(m_fixture->db.database.connection());
            QCOMPARE(storage::reminders::queueDue(tx, 9), 1);
            tx.commit();
        };
        QCOMPARE(mayUse(), u"wrong_state"_s);
        remind();
        QCOMPARE(m_fixture->count("notification_outbox WHERE event = 'waiting'"), 0);
        // A reminder of other requests does not stand for this one.
        m_fixture->sql("INSERT INTO notification_outbox (request_id, event, actor_id, channel, "
                       "finished_at) VALUES (" +
                       quoted(id) + ", 'waiting', " + quoted(m_fixture->abe) +
                       ", 'email:abe@example.org', now())");
        QCOMPARE(enter(id), u"none"_s);
        QCOMPARE(mayUse(), u"none"_s);
        remind();
        QCOMPARE(m_fixture->count("notification_outbox WHERE event = 'waiting'"), 2);
    }

    void lastValueTriggersAutoApproval()
    {
        m_fixture->setWorkflow("min_approvers = 0");
        const QUuid id = ask(m_email);
        QCOMPARE(m_fixture->decision.approveComplete(JobFixture::asSystem(), 9), 0);
        m_fixture->kms.available = false;
        QCOMPARE(enter(id), u"unavailable"_s);
        QCOMPARE(m_fixture->count("sync_jobs"), 0);
        m_fixture->kms.available = true;
        QCOMPARE(enter(id), u"none"_s);
        QCOMPARE(m_fixture->statusOf(id), u"approved"_s);
        QCOMPARE(m_fixture->value("SELECT jsonb_array_length(payload -> 'wraps') FROM sync_jobs"),
                 u"2"_s);
    }

    void emailsShowWhoEnteredOrDidNotEnterValue()
    {
        m_fixture->setWorkflow(R"(notification_channels = '["email:ops@example.org"]')");
        const QUuid supplied = ask(m_email);
        const QString asked = mail();
        QVERIFY2(asked.contains(u"needs a value from you for"_s) &&
                     asked.contains(u"Keys: K\n"_s) && asked.contains(u"sbctl value enter"_s),
                 qPrintable(asked));
        QCOMPARE(enter(supplied), u"none"_s);
        QVERIFY(mail().contains(u"Value: K: entered by Ann"_s));

        const QUuid ignored = ask(m_email);
        QVERIFY(!mail().isEmpty());
        m_fixture->sql("UPDATE access_requests SET expires_at = now() WHERE id = " +
                       quoted(ignored));
        QCOMPARE(enter(ignored), u"not_found"_s);
        QCOMPARE(m_fixture->expiry.expireOverdue(JobFixture::asSystem(), 9), 1);
        const QString expired = mail();
        QVERIFY2(expired.contains(u"Value: K: not entered by "_s + m_email), qPrintable(expired));
    }

    void valueIsRejectedIfRequesterLostPermission()
    {
        const QUuid id = ask(m_email);
        const QUuid linked = ask({});
        const auto made = m_supply->createLink(m_fixture->as(m_fixture->dora), linked, u"K"_s);
        const auto token = bytes(QByteArrayView(made.value().url.view()).last(43).toByteArray());
        m_fixture->revokeGrants(m_fixture->dora);
        QCOMPARE(enter(id), u"not_found"_s);
        QCOMPARE(codeOf(m_supply->enterByLink({}, token, {.value = bytes("v")})), u"not_found"_s);
        m_fixture->grant(m_fixture->dora, u"developer"_s);
        QVERIFY(m_supply->openLink({}, token));
        disableDora();
        QCOMPARE(enter(id), u"not_found"_s);
        m_fixture->sql("UPDATE users SET enabled = true");
        QVERIFY(!m_supply->openLink({}, token));
        QCOMPARE(enter(id), u"none"_s);
    }

    void correctionKeepsConcurrentlyEnteredValue()
    {
        for (int round = 0; round < 10; ++round) {
            m_fixture->sql("DELETE FROM access_requests");
            services::Submission correction = JobFixture::aPatch({{u"NEW"_s, "v"}});
            correction.correctsId = ask(m_email);
            correction.values.push_back({.keyName = u"K"_s, .isKept = true});
            QString entered;
            std::jthread colleague([&] {
                entered = enter(*correction.correctsId);
                m_fixture->db.database.closeThreadConnection();
            });
            const auto correct = [&] {
                return m_fixture->submission.submit(m_fixture->as(m_fixture->dora), correction);
            };
            auto made = correct();
            colleague.join();
            if (codeOf(made) == "conflict"_L1)
                made = correct();
            const bool isEntered = entered == "none"_L1;
            QCOMPARE(made.value().lacksValues(), !isEntered);
            QCOMPARE(m_fixture->count("secret_wraps WHERE key_name = 'K' AND shredded_at IS NULL"),
                     isEntered ? 1 : 0);
        }
    }

    void linksAreRejectedIfServerHasNoWebPages()
    {
        QCOMPARE(codeOf(m_fixture->submission.submit(m_fixture->as(m_fixture->dora), asking({}))),
                 u"invalid_value"_s);
    }

    void enteredValueIsValidatedAgainstStoreLimits_data()
    {
        QTest::addColumn<QString>("store");
        QTest::addColumn<QByteArray>("value");
        QTest::addColumn<int>("bytesStored");
        QTest::addColumn<bool>("isTaken");
        QTest::newRow("lines") << u"vault"_s << "a\nb\n"_ba << 0 << true;
        QTest::newRow("no text") << u"vault"_s << "\xff\xfe"_ba << 0 << false;
        QTest::newRow("fits") << u"aws-sm"_s << QByteArray(40'000, 'x') << 0 << true;
        QTest::newRow("not with others")
            << u"aws-sm"_s << QByteArray(40'000, 'x') << 40'000 << false;
    }

    void enteredValueIsValidatedAgainstStoreLimits()
    {
        QFETCH(const QString, store);
        QFETCH(const QByteArray, value);
        QFETCH(const int, bytesStored);
        QTEST(domain::checkEntered({.targetProviderType = store}, u"K"_s, bytes(value), bytesStored)
                  .has_value(),
              "isTaken");
    }

    void exactlyOneConcurrentUseOfLinkSucceeds()
    {
        // Later rounds would only cost time.
        std::vector<core::SecretBytes> tokens;
        for (int round = 0; round < 3; ++round) {
            const auto made = m_supply->createLink(m_fixture->as(m_fixture->dora), ask({}), u"K"_s);
            tokens.push_back(bytes(QByteArrayView(made.value().url.view()).last(43).toByteArray()));
        }
        std::atomic<int> winners = 0;
        std::atomic<int> losers = 0;
        test::race(*m_fixture, [&](int racer, int round) {
            if (round >= std::ssize(tokens))
                return;
            const QString code = codeOf(m_supply->enterByLink(
                {.peerAddress = u"192.0.2.%1"_s.arg(racer)},
                tokens[static_cast<std::size_t>(round)], {.value = bytes("v")}));
            winners += code == "none"_L1 ? 1 : 0;
            losers += code == "not_found"_L1 ? 1 : 0;
        });
        QCOMPARE(std::pair(winners.load(), losers.load()), std::pair(3, 3 * (test::racers - 1)));
        QCOMPARE(m_fixture->count("secret_wraps WHERE key_name = 'K'"), 3);
    }
};

QTEST_GUILESS_MAIN(TestValueSupply)
#include "tst_value_supply.moc"
