// Agents get the changes to a secret in the order in which they were approved, so two sets that
// share secrets never leave a mix of both.
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/request_dispatch.h"
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>
#include <QTimer>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;

class TestWriteOrder : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    /// Lets the requests be approved without a vote.
    void waiveVotes(const QStringList &ids) const
    {
        for (const QString &id : ids)
            m_broker->update(id, "min_approvers = 0");
    }

    static bool approveIn(storage::Transaction &tx, const QString &id)
    {
        const auto request = storage::requests::findForUpdate(tx, QUuid(id)).value();
        return !services::RequestDispatch().dispatchAtQuorum(tx, request).empty();
    }

    /// Claims and finishes the next `count` jobs, and returns the IDs of their requests.
    QStringList writeNext(qsizetype count)
    {
        QStringList ids;
        while (ids.size() < count)
            ids.append(m_broker->agent.claim().value(u"payload")[u"request_id"].toString());
        m_broker->sql("UPDATE sync_jobs SET status = 'succeeded', finished_at = now(), "
                      "claim_expires_at = NULL WHERE status = 'claimed'");
        return ids;
    }

private Q_SLOTS:

    void initTestCase() { m_broker = std::make_unique<SetBroker>(); }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void changesApprovedInOneTransactionKeepTheirOrder_data()
    {
        QTest::addColumn<bool>("isScheduled");
        QTest::newRow("due at once") << false;
        QTest::newRow("scheduled for the same time") << true;
    }

    void changesApprovedInOneTransactionKeepTheirOrder()
    {
        QFETCH(const bool, isScheduled);
        const QJsonObject time = isScheduled ? tomorrow() : QJsonObject();
        QStringList ids;
        for (int left = 8; left > 0; --left)
            ids.prepend(m_broker->submitId(changeOf(u"app/a"_s, time)));
        waiveVotes(ids);
        storage::Transaction tx(m_broker->db.database.connection());
        for (const QString &id : std::as_const(ids))
            QVERIFY(approveIn(tx, id));
        tx.commit();
        QCOMPARE(m_broker->count("sync_jobs WHERE not_before IS NOT NULL"), isScheduled ? 8 : 0);
        m_broker->sql("UPDATE sync_jobs SET created_at = created_at - interval '2 days', "
                      "not_before = not_before - interval '2 days'");
        for (const QString &id : std::as_const(ids))
            QCOMPARE(writeNext(1), QStringList{id});
    }

    void setApprovedLaterIsWrittenLaterEvenIfItsTransactionStartedFirst()
    {
        const QStringList slow = m_broker->submitSet(threeSecrets);
        waiveVotes(slow);
        storage::Transaction tx(m_broker->db.database.connection());
        QVERIFY(storage::requests::lock(tx, QUuid(slow[0])));
        const QStringList fast = m_broker->submitApprovedSet(threeSecrets);
        QVERIFY(approveIn(tx, slow[0]));
        tx.commit();
        QCOMPARE(writeNext(fast.size()), fast);
        QCOMPARE(writeNext(slow.size()), slow);
    }

    void setIsNotReleasedWhileAnEarlierReleaseIsUncommitted()
    {
        const QStringList slow = m_broker->submitSet(twoSecrets);
        const QStringList fast = m_broker->submitSet(twoSecrets);
        waiveVotes(slow);
        m_broker->approve(fast[0]);
        storage::Transaction tx(m_broker->db.database.connection());
        QVERIFY(approveIn(tx, slow[0]));
        // The vote below runs the event loop while it waits.
        QTimer poll;
        connect(&poll, &QTimer::timeout, this, [&] {
            if (m_broker->count("pg_locks l JOIN pg_stat_activity a USING (pid) WHERE NOT "
                                "l.granted AND a.datname = current_database()") > 0) {
                poll.stop();
                tx.commit();
            }
        });
        poll.start(10);
        QCOMPARE(m_broker->vote(fast[1]).status, 200);
        QCOMPARE(writeNext(slow.size()), slow);
        QCOMPARE(writeNext(fast.size()), fast);
    }
};

QTEST_GUILESS_MAIN(TestWriteOrder)
#include "tst_write_order.moc"
