// Rejection, withdrawal and expiry end a whole set of changes, and the sweepers leave no set stuck.
#include "tests/server/requests/sets/set_broker.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using namespace sb::test::set_broker;
using test::Reply;

class TestSetStop : public QObject
{
    Q_OBJECT

private:
    std::unique_ptr<SetBroker> m_broker;

    /// Ends the request in the way that gives it this status.
    void end(const QString &id, const QString &status)
    {
        if (status == u"expired")
            m_broker->update(id, "expires_at = now()");
        else
            QCOMPARE((status == u"rejected" ? m_broker->reject(id) : m_broker->cancel(id)).status,
                     200);
    }

    /// Waits until each sweeper has run at least once since the call.
    void awaitSweepers()
    {
        for (int round = 0; round < 2; ++round) {
            const QString id = m_broker->submitId(changeOf(u"app/clock"_s));
            end(id, u"expired"_s);
            QTRY_COMPARE(m_broker->statuses({id}), u"expired"_s);
        }
    }

private Q_SLOTS:

    void initTestCase()
    {
        m_broker = std::make_unique<SetBroker>([](config::ServerConfig &config) {
            test::withPeriodicWork(config);
            config.sweeps.requestsExpired = std::chrono::milliseconds(100);
        });
    }

    void cleanupTestCase() { m_broker.reset(); }

    void init() { m_broker->forgetRequests(); }

    void endingOneMemberEndsWholeSet_data()
    {
        QTest::addColumn<QString>("status");
        QTest::addColumn<bool>("isApproved");
        for (const QString &status : {u"rejected"_s, u"cancelled"_s, u"expired"_s}) {
            QTest::addRow("pending, %s", qPrintable(status)) << status << false;
            QTest::addRow("scheduled, %s", qPrintable(status)) << status << true;
        }
    }

    void endingOneMemberEndsWholeSet()
    {
        QFETCH(const QString, status);
        QFETCH(const bool, isApproved);
        const QStringList ids = m_broker->submitSet(threeSecrets, tomorrow());
        const QStringList bystanders = m_broker->submitSet(twoSecrets);
        for (const QString &id : ids.mid(0, isApproved ? 3 : 1))
            m_broker->approve(id);
        end(ids[1], status);
        QTRY_COMPARE(m_broker->statuses({ids[1]}), status);
        QCOMPARE(m_broker->statuses(ids), QStringList(3, status).join(u' '));
        QCOMPARE(m_broker->statuses(bystanders), u"pending pending"_s);
        QCOMPARE(m_broker->count("sync_jobs WHERE request_id IS NOT NULL AND status <> 'expired'"),
                 0);
        QCOMPARE(m_broker->count("secret_wraps WHERE shredded_at IS NULL"), 2);
        QCOMPARE(m_broker->count("audit_events WHERE metadata ->> 'ended_request_id' = '" +
                                 ids[1].toLatin1() + "'"),
                 2);
        QVERIFY(m_broker->progressOf(ids[0]).contains(u". Nothing was written."));
    }

    void rejectionReasonIsStoredOnlyOnRejectedMember()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QCOMPARE(m_broker->reject(ids[0]).object().value(u"set")[u"counts"][u"rejected"], 2);
        QCOMPARE(m_broker->request(ids[0]).value(u"reject_reason"), u"wrong release"_s);
        QCOMPARE(m_broker->request(ids[1]).value(u"reject_reason"),
                 u"Another request in the set was rejected."_s);
        QVERIFY(
            test::eachOf(m_broker->read(u"/requests/%1/timeline"_s.arg(ids[1])), u"text"_s)
                .contains(
                    u"The request was stopped because another request in the set was rejected."_s));
    }

    void claimedSetCanStillBeWithdrawn()
    {
        const QStringList ids = m_broker->submitApprovedSet(twoSecrets);
        const auto jobs = m_broker->claimAll();
        QCOMPARE(m_broker->cancel(ids[0]).status, 200);
        QCOMPARE(m_broker->agent.call(jobs[ids[1]], u"write"_s, {{u"version"_s, u"1"_s}}).status,
                 409);
    }

    void partlyWrittenSetCanBeRejectedButNotWithdrawn_data()
    {
        QTest::addColumn<int>("through");
        QTest::newRow("through a written member") << 0;
        QTest::newRow("through a member that is being written") << 1;
        QTest::newRow("through a waiting member") << 3;
    }

    void partlyWrittenSetCanBeRejectedButNotWithdrawn()
    {
        QFETCH(const int, through);
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets + QStringList{u"app/d"_s});
        const auto jobs = m_broker->claimAll();
        m_broker->write(jobs[ids[0]]);
        m_broker->startWrite(jobs[ids[1]]);
        QCOMPARE(m_broker->request(ids[through], developer).value(u"may_cancel"), false);
        QCOMPARE(m_broker->cancel(ids[through]).error(), u"not_pending"_s);
        QCOMPARE(m_broker->reject(ids[through], developer).status, 403);
        QCOMPARE(m_broker->request(ids[through]).value(u"may_reject"), true);
        QCOMPARE(
            m_broker->reject(ids[through]).object().value(u"set")[u"progress_text"],
            u"1 of 4 secrets has been written so far. 2 were rejected by approver (approver@example.org). Reason: wrong release"_s);
        QCOMPARE(m_broker->statuses(ids), u"executed approved rejected rejected"_s);
        QCOMPARE(m_broker->count("access_requests WHERE reject_reason = 'wrong release'"), 1);
        QCOMPARE(m_broker->request(ids[0]).value(u"approvals")[0][u"decision"], u"approve"_s);
        QCOMPARE(m_broker->request(ids[0]).value(u"may_reject"), false);
        QCOMPARE(m_broker->reject(ids[0]).error(), u"not_pending"_s);
    }

    void rejectionOfPartlyWrittenSetIsRecordedOnMemberInVotersScope()
    {
        const QStringList ids = m_broker->submitApprovedSet({u"app/a"_s, u"other/b"_s, u"app/c"_s});
        m_broker->write(m_broker->claimAll().value(ids[0]));
        QCOMPARE(m_broker->reject(ids[0], partial).status, 200);
        QCOMPARE(m_broker->statuses(ids), u"executed rejected rejected"_s);
        QCOMPARE(m_broker->value("SELECT request_id FROM approvals WHERE decision = 'reject'"),
                 ids[2]);
        QCOMPARE(m_broker->request(ids[2], partial).value(u"reject_reason"), u"wrong release"_s);
    }

    void expiryInPartlyWrittenSetAffectsOnlyThatMember()
    {
        const QStringList ids = m_broker->submitApprovedSet(threeSecrets);
        QJsonObject job = m_broker->agent.claim();
        // A sweeper may have queued a discovery of the store first.
        while (job.value(u"job_type") == u"discover"_s)
            job = m_broker->agent.claim();
        m_broker->write(job);
        QStringList waiting = ids;
        waiting.removeAll(job.value(u"payload")[u"request_id"].toString());
        end(waiting[0], u"expired"_s);
        awaitSweepers();
        QCOMPARE(m_broker->statuses(waiting), u"expired approved"_s);
    }

    void expiryOfOneMemberIsExplainedOnTheOthers()
    {
        const QStringList ids = m_broker->submitSet(twoSecrets);
        end(ids[0], u"expired"_s);
        QTRY_COMPARE(m_broker->statuses(ids), u"expired expired"_s);
        QCOMPARE(m_broker->request(ids[1]).value(u"progress_text"),
                 u"Expired. Another request in the set expired."_s);
    }

    void sweeperApprovesSetAfterUserIsReenabled_data()
    {
        QTest::addColumn<QString>("disabled");
        QTest::newRow("voter") << colleague;
        QTest::newRow("requester") << developer;
    }

    void sweeperApprovesSetAfterUserIsReenabled()
    {
        QFETCH(const QString, disabled);
        const QStringList ids = m_broker->submitSet(twoSecrets);
        QCOMPARE(m_broker->vote(ids[0], colleague).status, 200);
        m_broker->setEnabled(disabled, false);
        const Reply last = m_broker->vote(ids[1]);
        m_broker->setEnabled(disabled, true);
        QCOMPARE(last.object().value(u"status"), u"pending"_s);
        QTRY_COMPARE(m_broker->statuses(ids), u"approved approved"_s);
    }

    void disablingTheRequesterStopsEveryMember()
    {
        SetBroker broker;
        const QStringList ids = broker.submitApprovedSet(threeSecrets, tomorrow());
        const QString user = broker.idOf(developer).toString(QUuid::WithoutBraces);
        QCOMPARE(
            broker.send("PUT", u"/users/%1/enabled"_s.arg(user), {{u"enabled"_s, false}}).status /
                100,
            2);
        QCOMPARE(broker.statuses(ids), u"rejected rejected rejected"_s);
        QCOMPARE(broker.count("audit_events WHERE metadata ->> 'cause' = 'requester disabled'"), 3);
    }
};

QTEST_GUILESS_MAIN(TestSetStop)
#include "tst_set_stop.moc"
