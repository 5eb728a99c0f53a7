// After timed access has been ended for a set, none of its values can be revealed, unless the
// response says how many secrets remain.
#include "tests/server/requests/sets/racing_calls.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::Reply;

namespace {

constexpr int rounds = 6;
const QJsonObject forAnHour{{u"access_seconds"_s, 3600}};

RacingCall ending(const QString &id, const QString &who)
{
    return {.path = u"/requests/%1/end-access"_s.arg(id), .who = who};
}

} // namespace

class TestSetAccess : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;
    std::unique_ptr<app::Application> m_other;

    /// Approves the reads, and lets the agent deliver their values.
    void deliver(const QStringList &ids, const QStringList &keys = {u"K"_s})
    {
        for (const QString &id : ids) {
            m_broker->approve(id);
            const QJsonObject job = m_broker->agent.claim();
            for (const QString &key : keys)
                m_broker->agent.sendValue(job, key);
            m_broker->agent.complete(job);
        }
    }

    QString valuePath(const QString &id, int index = 0)
    {
        const QString path = u"/requests/%1/wraps"_s.arg(id);
        return path + u'/' + m_broker->read(path, developer)[index][u"id"].toString();
    }

    int reveal(const QString &id, int index = 0)
    {
        return m_broker->get(u"/api/v1"_s + valuePath(id, index), developer).status;
    }

    void start(const QStringList &ids)
    {
        deliver(ids);
        for (const QString &id : ids)
            QCOMPARE(reveal(id), 200);
    }

    /// Returns a set with running access to `app/a`, and a one-time read of two keys of `ref`.
    QStringList mixedSet(const QString &ref)
    {
        const QStringList ids =
            m_broker->submitMembers({SetBroker::readOf(u"app/a"_s, {u"K"_s}, forAnHour),
                                     SetBroker::readOf(ref, {u"K"_s, u"L"_s})},
                                    u"read"_s);
        start({ids[0]});
        return ids;
    }

    Reply end(const QString &id, const QString &who = approver)
    {
        return m_broker->act(u"end-access"_s, id, who);
    }

    /// Counts the running accesses, open requests and unrevealed values.
    [[nodiscard]] int usableCount() const
    {
        return m_broker->count("running_accesses") +
               m_broker->count("access_requests WHERE status IN ('pending', 'approved')") +
               m_broker->count("secret_wraps WHERE consumed_at IS NULL AND shredded_at IS NULL");
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_broker = std::make_unique<SetBroker>();
        m_broker->sql("UPDATE workflow_definitions SET max_access_seconds = 3600");
        m_other = m_broker->startAnother();
    }

    void cleanupTestCase()
    {
        m_other.reset();
        m_broker.reset();
    }

    void init() { m_broker->forgetRequests(); }

    void endingAccessRejectsPendingOneTimeRead()
    {
        const QStringList ids = mixedSet(u"app/b"_s);
        QCOMPARE(end(ids[0]).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"executed rejected"_s);
    }

    void endingAccessErasesUnrevealedValuesOfOneTimeRead()
    {
        const QStringList ids = mixedSet(u"app/b"_s);
        deliver({ids[1]}, {u"K"_s, u"L"_s});
        QCOMPARE(reveal(ids[1], 0), 200);
        QCOMPARE(end(ids[0]).status, 200);
        QCOMPARE(reveal(ids[1], 1), 410);
        QCOMPARE(m_broker->statuses(ids), u"executed executed"_s);
    }

    void oneTimeReadOutsideCallersScopeRemainsUntilRevealed()
    {
        const QStringList ids = mixedSet(u"other/c"_s);
        deliver({ids[1]}, {u"K"_s, u"L"_s});
        QCOMPARE(reveal(ids[1], 0), 200);
        const Reply first = end(ids[0], partial);
        QCOMPARE(first.status, 200);
        QVERIFY(first.body.contains("remains for 1 other secret"));
        QCOMPARE(reveal(ids[1], 1), 200);
        QCOMPARE(end(ids[0], partial).error(), u"wrong_state"_s);
    }

    void unstartedAccessCanBeEndedAfterAnotherMembersAccessExpired()
    {
        for (const int named : {0, 1}) {
            const QStringList ids = m_broker->submitSet(twoSecrets, forAnHour, true);
            start({ids[0]});
            deliver({ids[1]});
            m_broker->sql("UPDATE request_accesses SET started_at = now() - interval '2 hours', "
                          "ends_at = now() - interval '1 hour'");
            QCOMPARE(end(ids[named]).status, 200);
            QCOMPARE(reveal(ids[1]), 410);
        }
    }

    void endingFailsIfNoAccessHasStarted()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets, forAnHour, true);
        QCOMPARE(end(ids[0], partial).error(), u"wrong_state"_s);
        QCOMPARE(m_broker->statuses(ids), u"pending pending pending"_s);
    }

    void endingAccessOfResubmittedSetAlsoEndsOriginalSet()
    {
        start(m_broker->submitSet(twoSecrets, forAnHour, true));
        const QStringList rerun =
            m_broker->submitSet({twoSecrets[0], u"app/new"_s}, forAnHour, true);
        m_broker->agent.claim();
        start({rerun[1]});
        QCOMPARE(end(rerun[1]).status, 200);
        QCOMPARE(usableCount(), 0);
    }

    void endingAccessReturns403IfOnlyOutOfScopeAccessRemains()
    {
        const QStringList ids = m_broker->submitSet(threeSecrets, forAnHour, true);
        start(ids);
        QCOMPARE(end(ids[0], partial).status, 200);
        const Reply again = end(ids[0], partial);
        QCOMPARE(again.status, 403);
        QVERIFY(again.body.contains("No access was ended"));
        QVERIFY(again.body.contains("remains for 1 other secret"));
    }

    void onlyOneOfTwoConcurrentCallsEndsTheAccess()
    {
        for (int round = 0; round < rounds; ++round) {
            const QStringList ids = m_broker->submitSet(threeSecrets, forAnHour, true);
            start(ids.first(2));
            const QList<int> statuses = raceOnTwoServers(
                *m_broker, *m_other, {ending(ids[0], approver), ending(ids[1], developer)});
            QCOMPARE(QSet({statuses[0], statuses[1]}), QSet({200, 409}));
            QCOMPARE(usableCount(), 0);
        }
    }

    void endingDuringFirstRevealLeavesNoAccess()
    {
        for (int round = 0; round < rounds; ++round) {
            const QStringList ids = m_broker->submitSet(twoSecrets, forAnHour, true);
            start({ids[0]});
            deliver({ids[1]});
            const QList<int> statuses =
                raceOnTwoServers(*m_broker, *m_other,
                                 {ending(ids[0], approver),
                                  {.path = valuePath(ids[1]), .who = developer, .method = "GET"}});
            QCOMPARE(statuses[0], 200);
            QVERIFY(statuses[1] == 200 || statuses[1] == 410);
            QCOMPARE(usableCount(), 0);
        }
    }

    void endingAccessAlsoStopsConcurrentCorrection()
    {
        for (int round = 0; round < rounds; ++round) {
            const QStringList ids = mixedSet(u"app/b"_s);
            const QJsonObject correction =
                SetBroker::readOf(u"app/b"_s, {u"K"_s}, {{u"corrects_id"_s, ids[1]}});
            const QList<int> statuses = raceOnTwoServers(
                *m_broker, *m_other,
                {ending(ids[0], approver), {u"/requests/read"_s, developer, correction}});
            QCOMPARE(statuses[0], 200);
            // A correction that comes after the rejection is a new request, which may stay open.
            QVERIFY(m_broker->statuses({ids[1]}) == u"rejected"_s || usableCount() == 0);
            m_broker->forgetRequests();
        }
    }
};

QTEST_GUILESS_MAIN(TestSetAccess)
#include "tst_set_access.moc"
