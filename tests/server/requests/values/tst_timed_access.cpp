// One approval allows repeat reveals, for the approved time and no longer (invariant S14).
#include "server/maintenance/archive_repository.h"
#include "server/requests/values/timed_access.h"
#include "shared/api/access_text.h"
#include "tests/support/services/job_fixture.h"
#include "tests/support/services/race.h"
#include "tests/support/services/secret_rows.h"

#include <atomic>
#include <latch>
#include <mutex>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using services::Submission;
using test::codeOf;
using test::JobFixture;
using test::quoted;

class TestTimedAccess : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<JobFixture> m_fixture;
    std::unique_ptr<services::TimedAccess> m_access;

    static Submission readFor(std::optional<std::int64_t> seconds,
                              const QStringList &keys = {u"K"_s, u"L"_s})
    {
        Submission submission = JobFixture::aRead(keys);
        submission.accessSeconds = seconds;
        return submission;
    }

    QUuid executed(const QUuid &id)
    {
        m_fixture->postWrap(id, u"K"_s, "k");
        m_fixture->postWrap(id, u"L"_s, "l");
        m_fixture->complete(id);
        m_fixture->sql(
            "UPDATE secret_wraps SET expires_at = now() + interval '1 day' WHERE request_id = " +
            quoted(id));
        return id;
    }

    QUuid readyToReveal()
    {
        const QUuid id = m_fixture->submitted(m_fixture->dora, readFor(3600));
        (void)m_fixture->decision.approve(m_fixture->as(m_fixture->abe), id, {}).value();
        return executed(id);
    }

    QString reveal(const QUuid &id, const QByteArray &key = "K")
    {
        return codeOf(m_fixture->reveal.reveal(m_fixture->as(m_fixture->dora), id,
                                               m_fixture->wrapOf(id, key)));
    }

    /// Its value L is not revealed yet.
    QUuid running()
    {
        const QUuid id = readyToReveal();
        if (reveal(id) != u"none"_s)
            qFatal("the first reveal has failed");
        return id;
    }

    auto again(const QUuid &id)
    {
        return m_access->revealAgain(m_fixture->as(m_fixture->dora), id);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_fixture = std::make_unique<JobFixture>();
        m_access = std::make_unique<services::TimedAccess>(m_fixture->unitOfWork,
                                                           m_fixture->submission, m_fixture->query);
    }

    void cleanupTestCase() { m_fixture.reset(); }

    void init()
    {
        m_fixture->sql("DELETE FROM access_requests; UPDATE users SET enabled = true");
        m_fixture->setWorkflow(
            "max_access_seconds = 14400, fresh_login_seconds = 0, notification_channels = '[]'");
    }

    void durationTextIsNotRounded()
    {
        QCOMPARE(api::accessLengthText(5400), u"1 hour 30 minutes"_s);
        QCOMPARE(api::accessLengthText(172'861), u"2 days 1 minute 1 second"_s);
    }

    void oneRevealStartsSeveralAccesses()
    {
        const std::vector<api::RevealSelection> both{{.requestId = readyToReveal()},
                                                     {.requestId = readyToReveal()}};
        const auto page = m_fixture->reveal.revealPage(m_fixture->as(m_fixture->dora), both, {});
        QCOMPARE(codeOf(page), u"none"_s);
        QCOMPARE(page->values.size(), 4U);
        QCOMPARE(m_fixture->count("running_accesses"), 2);
        QCOMPARE(m_fixture->count("audit_events e JOIN request_accesses a ON a.request_id = "
                                  "e.correlation_id WHERE e.action = 'wrap.retrieve' AND "
                                  "(e.metadata ->> 'access_ends_at')::timestamptz = a.ends_at"),
                 4);
    }

    void accessPeriodStartsAtFirstReveal()
    {
        const QUuid id = readyToReveal();
        QCOMPARE(codeOf(again(id)), u"wrong_state"_s);
        QCOMPARE(reveal(id), u"none"_s);
        QCOMPARE(m_fixture->count(
                     "request_accesses a JOIN secret_wraps w USING (request_id) WHERE w.expires_at "
                     "= a.ends_at AND "
                     "a.ends_at = (SELECT min(consumed_at) + interval '1 hour' FROM secret_wraps)"),
                 2);
        const auto end = m_fixture->stored(id)->accessEndsAt;
        QCOMPARE(reveal(id, "L"), u"none"_s);
        QCOMPARE(reveal(executed(again(id).value().id)), u"none"_s);
        QVERIFY(end && m_fixture->stored(id)->accessEndsAt == end);
        QCOMPARE(m_fixture->count("request_accesses"), 1);
    }

    void accessNeverStartsIfValuesExpireUnrevealed()
    {
        const QUuid id = readyToReveal();
        m_fixture->sql("UPDATE secret_wraps SET expires_at = now()");
        QCOMPARE(reveal(id), u"wrap_expired"_s);
        QCOMPARE(m_fixture->count("request_accesses"), 0);
    }

    void repeatRevealCreatesSeparateAutoApprovedRequest()
    {
        m_fixture->setWorkflow(
            R"(notification_channels = '["email:approvers", "email:ops@example.org", "webhook:https://localhost/x"]')");
        const QUuid first = running();
        m_fixture->setWorkflow("max_access_seconds = 0");
        const auto repeatReveal =
            m_fixture->submission.submit(m_fixture->as(m_fixture->dora), readFor(3600)).value();
        QVERIFY(repeatReveal.accessRequestId == first && !repeatReveal.accessSeconds &&
                repeatReveal.status == api::RequestStatus::Approved);
        QCOMPARE(reveal(executed(repeatReveal.id)), u"none"_s);
        QCOMPARE(reveal(repeatReveal.id), u"wrap_consumed"_s);
        QCOMPARE(
            m_fixture->value("SELECT string_agg(DISTINCT channel, ' ') FROM notification_outbox "
                             "WHERE request_id = " +
                             quoted(repeatReveal.id)),
            u"webhook:https://localhost/x"_s);
        QCOMPARE(m_fixture->count(
                     "audit_events WHERE action = 'request.reveal_again' AND correlation_id = " +
                     quoted(first)),
                 1);
    }

    void activeAccessContinuesAfterWorkflowTurnsOffTimedAccess()
    {
        running();
        m_fixture->setWorkflow("max_access_seconds = 0");
        QCOMPARE(m_fixture->statusOf(m_fixture->submitted(m_fixture->dora, readFor({}))),
                 u"approved"_s);
    }

    void errorSuggestsRejectOrEndAccessDependingOnState()
    {
        const QUuid id = readyToReveal();
        const auto abe = m_fixture->as(m_fixture->abe);
        const QString early = m_access->end(abe, id).error().message;
        QVERIFY2(early.contains(u"reject or withdraw"_s), qPrintable(early));
        QCOMPARE(reveal(id), u"none"_s);
        const QString late = m_fixture->decision.reject(abe, id, u"no"_s).error().message;
        QVERIFY2(late.contains(u"still end access"_s), qPrintable(late));
    }

    void requestsNotCoveredByAccessNeedApproval()
    {
        running();
        Submission elsewhere = readFor({});
        elsewhere.targetSecretRef = u"app/other"_s;
        m_fixture->sql(test::awaitingStore("west", "file"));
        Submission otherCluster = readFor({});
        otherCluster.clusterName = u"west"_s;
        const auto statusOf = [&](const QUuid &user, const Submission &submission) {
            return m_fixture->statusOf(m_fixture->submitted(user, submission));
        };
        const QUuid dora = m_fixture->dora;
        QCOMPARE(statusOf(dora, readFor({}, {u"L"_s})), u"approved"_s);
        for (const QString &status :
             {statusOf(dora, readFor(3601)), statusOf(dora, readFor(1800)),
              statusOf(dora, readFor({}, {})), statusOf(dora, readFor({}, {u"K"_s, u"M"_s})),
              statusOf(dora, elsewhere), statusOf(dora, otherCluster),
              statusOf(dora, JobFixture::aPatch()), statusOf(m_fixture->admin, readFor({}))})
            QCOMPARE(status, u"pending"_s);
    }

    void databaseApprovesOnlyRequestsCoveredByAccess_data()
    {
        QTest::addColumn<QByteArray>("change");
        QTest::addColumn<QString>("status");
        QTest::newRow("the same") << "type = 'read'"_ba << u"approved"_s;
        for (const char *change :
             {"type = 'patch'", "target_keys = '[]'", "target_keys = '[\"M\"]'",
              "effective_ref = 'x'", "kv_mount = 'x'", "cluster_name = 'x'", "environment = 'x'",
              "access_seconds = 60", "access_request_id = id",
              "requester_id = (SELECT approver_id FROM approvals)"})
            QTest::newRow(change) << QByteArray(change) << u"pending"_s;
    }

    void databaseApprovesOnlyRequestsCoveredByAccess()
    {
        QFETCH(QByteArray, change);
        const QUuid repeatReveal = again(running()).value().id;
        const QByteArray where = " WHERE id = " + quoted(repeatReveal);
        m_fixture->sql("UPDATE access_requests SET status = 'pending', " + change + where +
                       test::linkSecrets);
        m_fixture->sql("UPDATE access_requests SET status = 'approved'" + where);
        QTEST(m_fixture->statusOf(repeatReveal), "status");
    }

    void aRepeatRevealNeedsPermissionAndAFreshLogin()
    {
        const QUuid first = running();
        m_fixture->revokeGrants(m_fixture->dora);
        QCOMPARE(codeOf(again(first)), u"missing_permission"_s);
        m_fixture->grant(m_fixture->dora, u"developer"_s);
        m_fixture->sql("UPDATE access_requests SET fresh_login_seconds = 60");
        QCOMPARE(codeOf(again(first)), u"fresh_login_required"_s);
    }

    void endingAccessStopsRepeatRevealsAndErasesValues()
    {
        const QUuid first = running();
        const QUuid unrevealed = executed(again(first).value().id);
        const QUuid halfRevealed = executed(again(first).value().id);
        QCOMPARE(reveal(halfRevealed), u"none"_s);
        const QUuid queued = again(first).value().id;
        QVERIFY(m_access->end(m_fixture->as(m_fixture->dora), first));
        QCOMPARE(m_fixture->count("secret_wraps WHERE shredded_at IS NULL"), 0);
        QCOMPARE(m_fixture->statusOf(unrevealed) + m_fixture->statusOf(queued),
                 u"cancelledcancelled"_s);
        QCOMPARE(m_fixture->statusOf(first) + m_fixture->statusOf(halfRevealed),
                 u"executedexecuted"_s);
        QCOMPARE(m_fixture->jobStatus(m_fixture->jobOf(queued)), u"expired"_s);
        QCOMPARE(codeOf(again(first)), u"wrong_state"_s);
        QCOMPARE(m_fixture->statusOf(m_fixture->submitted(m_fixture->dora, readFor(3600))),
                 u"pending"_s);
    }

    void valuesCannotBeRevealedAfterAccessEnds()
    {
        const QUuid first = running();
        const QUuid repeatReveal = executed(again(first).value().id);
        QCOMPARE(
            m_fixture->count("secret_wraps w, request_accesses a WHERE w.expires_at > a.ends_at"),
            0);
        m_fixture->sql("UPDATE request_accesses SET ends_at = now()");
        QCOMPARE(reveal(first, "L") + reveal(repeatReveal), u"wrap_expiredwrap_expired"_s);
        QCOMPARE(codeOf(again(first)), u"wrong_state"_s);
    }

    void disablingRequesterEndsAccess()
    {
        const QUuid first = running();
        {
            storage::Transaction tx(m_fixture->db.database.connection());
            tx.execute(u"UPDATE users SET enabled = false WHERE id = ?"_s, {m_fixture->dora});
            const auto stopped = services::endRequestsOfDisabled(tx, m_fixture->dora);
            QCOMPARE(stopped.events.at(0).action, u"request.end_access"_s);
            tx.commit();
        }
        m_fixture->sql("UPDATE users SET enabled = true");
        QCOMPARE(codeOf(again(first)) + reveal(first, "L"), u"wrong_statewrap_expired"_s);
    }

    void runningAccessIsNotArchived()
    {
        QCOMPARE(reveal(running(), "L"), u"none"_s);
        const auto old = [&] {
            storage::Transaction tx(m_fixture->db.database.connection());
            return storage::ArchiveRepository(QDate::currentDate().addDays(2))
                .list(tx, domain::ArchiveKind::Request, {}, 10)
                .size();
        };
        QCOMPARE(old(), 0U);
        m_fixture->sql("UPDATE request_accesses SET ends_at = now()");
        QCOMPARE(old(), 1U);
    }

    void endingAccessStopsAllConcurrentRepeatReveals()
    {
        std::vector<QUuid> firsts;
        for (int round = 0; round < test::rounds; ++round) {
            // Otherwise the next request would be a repeat reveal.
            m_fixture->sql("UPDATE request_accesses SET is_stopped = true");
            firsts.push_back(running());
        }
        m_fixture->sql("UPDATE request_accesses SET is_stopped = false");
        const auto dora = m_fixture->as(m_fixture->dora);
        const auto abe = m_fixture->as(m_fixture->abe);
        std::atomic<int> ends = 0;
        std::atomic<int> repeatReveals = 0;
        std::atomic<int> surprises = 0;
        std::mutex connecting;
        std::latch connected(test::racers);
        test::race(*m_fixture, [&](int racer, int round) {
            // On a busy machine, connections time out while other racers work already.
            if (round == 0) {
                {
                    const std::scoped_lock turn(connecting);
                    (void)m_fixture->stored(firsts.front());
                }
                connected.arrive_and_wait();
            }
            const QUuid &id = firsts[static_cast<std::size_t>(round)];
            const bool isEnder = racer % 16 == 15;
            const QString code = codeOf(isEnder ? m_access->end(racer < 32 ? dora : abe, id)
                                                : m_access->revealAgain(dora, id));
            if (code == u"none"_s)
                ++(isEnder ? ends : repeatReveals);
            else if (code != u"wrong_state"_s)
                ++surprises;
        });
        QCOMPARE(std::pair(ends.load(), surprises.load()), std::pair(test::rounds, 0));
        QCOMPARE(m_fixture->count("access_requests WHERE status IN ('cancelled', 'rejected')"),
                 repeatReveals.load());
        QCOMPARE(m_fixture->count("access_requests WHERE status IN ('pending', 'approved')"), 0);
        QCOMPARE(m_fixture->count("secret_wraps WHERE shredded_at IS NULL"), 0);
    }
};

QTEST_GUILESS_MAIN(TestTimedAccess)

#include "tst_timed_access.moc"
