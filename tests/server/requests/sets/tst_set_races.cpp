// Calls about one set that reach two servers at the same time. No member of a set of changes has a
// job unless all do, and no set stays pending once all its members are approved.
#include "tests/server/requests/sets/racing_calls.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::Reply;

namespace {

constexpr int rounds = 6;

RacingCall voteOn(const QString &id, const QString &who = approver)
{
    return {.path = u"/requests/%1/approve"_s.arg(id), .who = who};
}

} // namespace

class TestSetRaces : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;
    std::unique_ptr<app::Application> m_other;

    QList<int> race(const std::vector<RacingCall> &calls)
    {
        return raceOnTwoServers(*m_broker, *m_other, calls);
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_broker = std::make_unique<SetBroker>();
        m_other = m_broker->startAnother();
    }

    void cleanupTestCase()
    {
        m_other.reset();
        m_broker.reset();
    }

    void init() { m_broker->forgetRequests(); }

    void cleanup()
    {
        QCOMPARE(m_broker->count(
                     "(SELECT FROM access_requests WHERE corrected_by_id IS NULL GROUP BY set_id "
                     "HAVING count(job_id) NOT IN (0, max(set_size)) OR count(DISTINCT status) > "
                     "1) AS split"),
                 0);
        QCOMPARE(m_broker->count("access_requests WHERE sb_is_set_approved(set_id)"), 0);
    }

    void concurrentFinalVotesQueueAllJobs()
    {
        for (int round = 1; round <= rounds; ++round) {
            const QStringList ids = m_broker->submitSet(threeSecrets);
            QCOMPARE(race({voteOn(ids[0]), voteOn(ids[1], colleague), voteOn(ids[2], u"admin"_s)}),
                     QList<int>(3, 200));
            QCOMPARE(m_broker->jobCount(), 3 * round);
        }
    }

    void rejectionOrWithdrawalWinsRaceWithFinalVote()
    {
        for (int round = 0; round < rounds; ++round) {
            const QStringList ids = m_broker->submitSet(threeSecrets);
            m_broker->approve(ids[0]);
            m_broker->approve(ids[1]);
            const QList<int> statuses =
                race({voteOn(ids[2]),
                      {u"/requests/%1/reject"_s.arg(ids[0]), colleague, {{u"reason"_s, u"no"_s}}},
                      {u"/requests/%1/cancel"_s.arg(ids[1]), developer}});
            QVERIFY(statuses[0] == 200 || statuses[0] == 409);
            QCOMPARE(QSet({statuses[1], statuses[2]}), QSet({200, 409}));
        }
        QCOMPARE(m_broker->count("access_requests WHERE status IN ('pending', 'approved')"), 0);
        QCOMPARE(m_broker->count("sync_jobs WHERE request_id IS NOT NULL AND status <> 'expired'"),
                 0);
    }

    void correctionRacingFinalVoteEitherBlocksSetOrFails()
    {
        for (int round = 0; round < rounds; ++round) {
            const QStringList ids = m_broker->submitSet(twoSecrets);
            m_broker->approve(ids[0]);
            const QList<int> statuses = race(
                {{u"/requests"_s, developer, changeOf(twoSecrets[0], {{u"corrects_id"_s, ids[0]}})},
                 voteOn(ids[1])});
            QCOMPARE(statuses[1], 200);
            QVERIFY(statuses[0] == 201 || statuses[0] == 409);
            QCOMPARE(m_broker->statuses(ids),
                     statuses[0] == 201 ? u"cancelled pending"_s : u"approved approved"_s);
        }
    }

    void rejectingSetAlsoEndsConcurrentlySubmittedCorrection()
    {
        for (int round = 0; round < rounds; ++round) {
            const QStringList ids = m_broker->submitSet(twoSecrets);
            const QList<int> statuses = race(
                {{u"/requests"_s, developer, changeOf(twoSecrets[0], {{u"corrects_id"_s, ids[0]}})},
                 {u"/requests/%1/reject"_s.arg(ids[1]), approver, {{u"reason"_s, u"no"_s}}}});
            QCOMPARE(statuses[1], 200);
        }
        QCOMPARE(m_broker->count("access_requests WHERE status = 'pending'"), 0);
    }

    void setsThatListNewSecretsInOppositeOrdersDoNotDeadlock()
    {
        // The server retries after a deadlock, so count the attempts. A rollback keeps the count.
        m_broker->sql("CREATE SEQUENCE added_secrets; "
                      "CREATE FUNCTION count_secret() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN "
                      "PERFORM nextval('added_secrets'), pg_sleep(0.01); RETURN NULL; END $$; "
                      "CREATE TRIGGER count_secret AFTER INSERT ON secrets FOR EACH ROW "
                      "EXECUTE FUNCTION count_secret()");
        QJsonArray forward;
        QJsonArray backward;
        for (int at = 0; at < 20; ++at) {
            forward.append(changeOf(u"free/new-%1"_s.arg(at)));
            backward.prepend(forward.last());
        }
        const QList<int> statuses = race({{u"/request-sets"_s, developer, setBodyOf(forward)},
                                          {u"/request-sets"_s, developer, setBodyOf(backward)}});
        const QString added = m_broker->value("SELECT last_value FROM added_secrets");
        m_broker->sql("DROP FUNCTION count_secret CASCADE; DROP SEQUENCE added_secrets");
        QCOMPARE(statuses, QList<int>(2, 201));
        QCOMPARE(added, u"20"_s);
    }

    void aRequestAndItsSetAreReadFromOneSnapshot()
    {
        const QByteArray cancelOnceReadWaits = R"(
            DO $$ BEGIN
                LOCK TABLE approvals;
                FOR look IN 1..1000 LOOP
                    PERFORM pg_sleep(0.02), pg_stat_clear_snapshot();
                    EXIT WHEN EXISTS (SELECT FROM pg_stat_activity WHERE pg_backend_pid() = ANY (pg_blocking_pids(pid)));
                END LOOP;
                UPDATE access_requests SET status = 'cancelled' WHERE status = 'pending';
            END $$)";
        const QByteArray isLockedOrCancelled = R"(
            SELECT EXISTS (SELECT FROM pg_locks JOIN pg_stat_activity USING (pid)
                           WHERE datname = current_database() AND relation = 'approvals'::regclass AND mode = 'AccessExclusiveLock')
                OR NOT EXISTS (SELECT FROM access_requests WHERE status = 'pending'))";
        // A connection that runs a statement for the first time waits for the lock while preparing
        // it, and takes its snapshot afterwards. So this needs several rounds.
        for (int round = 0; round < rounds; ++round) {
            const QString id = m_broker->submitSet(twoSecrets).front();
            const std::jthread canceller([&] { m_broker->sql(cancelOnceReadWaits); });
            QTRY_COMPARE(m_broker->value(isLockedOrCancelled), u"t"_s);
            const QJsonObject request = m_broker->request(id, developer);
            QCOMPARE(request[u"set"][u"status"], request[u"status"]);
        }
    }
};

QTEST_GUILESS_MAIN(TestSetRaces)
#include "tst_set_races.moc"
