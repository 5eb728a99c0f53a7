// What the server shows and does after an agent has stopped.
#include "server/agents/agent_repository.h"
#include "server/agents/store_repository.h"
#include "server/agents/sweepers.h"
#include "server/inventory/discovery_job_repository.h"
#include "tests/support/services/file_stores.h"
#include "tests/support/services/job_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace std::chrono_literals;
using namespace sb;
using test::JobFixture;

class TestAgentSilence : public QObject
{
    Q_OBJECT

    std::unique_ptr<JobFixture> m_fixture;
    QUuid m_agent;

    void beat()
    {
        QVERIFY(m_fixture->lifecycle.heartbeat(
            JobFixture::asAgent(m_agent),
            {.stores = test::fileStores(u"eu"_s), .abilities = {u"inspect"_s}}));
    }

    api::AccessRequest shown(const QUuid &request)
    {
        return m_fixture->query.get(m_fixture->as(m_fixture->admin), request).value();
    }

    /// Returns for each place that asks whether it takes the agent for online. A change waits
    /// before `read`.
    QMap<QString, bool> verdicts(const QUuid &read)
    {
        const api::AccessRequest request = shown(read);
        const QUuid secret(m_fixture->value("SELECT id FROM secrets"));
        QMap<QString, bool> online{
            {u"agent"_s, m_fixture->lifecycle.get(m_agent)->isOnline()},
            {u"request"_s, !request.warnings.contains(u"no_live_agent"_s)},
            {u"order of jobs"_s, request.warnings.contains(u"earlier_change_waits"_s)}};
        return m_fixture->unitOfWork.read([&](storage::Transaction &tx) {
            const QUuid store = request.storeId.value();
            online[u"dashboard"_s] = storage::agents::countByStatus(tx).active == 1;
            online[u"explanation"_s] = storage::agents::countMatching(tx, request).live == 1;
            online[u"store"_s] =
                !storage::stores::find(tx, store)->hasHealth(api::StoreHealth::Offline);
            online[u"discovery"_s] =
                !storage::stores::listDue(tx, {store.toString(QUuid::WithoutBraces)}).empty();
            online[u"keys"_s] =
                !storage::discovery_jobs::findInspections(tx, {secret}, 0ms, false).empty();
            return online;
        });
    }

private Q_SLOTS:

    void init()
    {
        m_fixture = std::make_unique<JobFixture>();
        m_agent = m_fixture->mint();
        beat();
    }

    void cleanup() { m_fixture.reset(); }

    void onlineStatusFollowsStaleTimeoutEverywhere_data()
    {
        QTest::addColumn<int>("staleAfterMinutes");
        QTest::addColumn<int>("silentMinutes");
        QTest::addColumn<bool>("isOnline");
        QTest::newRow("a short time") << 1 << 2 << false;
        QTest::newRow("a long time") << 60 << 30 << true;
    }

    void onlineStatusFollowsStaleTimeoutEverywhere()
    {
        QFETCH(const int, staleAfterMinutes);
        QFETCH(const int, silentMinutes);
        QFETCH(const bool, isOnline);
        m_fixture->approvedPatch();
        const QUuid read = m_fixture->approvedRead();
        m_fixture->sql("UPDATE agents SET last_seen_at = now() - interval '1 minute' * " +
                       QByteArray::number(silentMinutes));
        sweepers::Sweepers all;
        addAgentSweepers(all, m_fixture->unitOfWork, std::chrono::minutes(staleAfterMinutes), 1s);
        QCOMPARE(all.list.front()->sweep().changed, isOnline ? 0 : 1);
        QCOMPARE(verdicts(read).keys(!isOnline).join(u' '), QString());
        beat();
        QCOMPARE(verdicts(read).keys(false).join(u' '), QString());
    }

    void progressTextReportsWhenNoAgentIsWorking()
    {
        const QUuid request = m_fixture->approvedPatch();
        const QString atWork = u"1 value is being written."_s;
        QCOMPARE(shown(request).progressText, atWork);
        m_fixture->sql("UPDATE sync_jobs SET created_at = now() - interval '31 seconds'");
        QVERIFY(shown(request).progressText.startsWith(u"No agent has picked this up yet."));
        m_fixture->claimed(m_agent);
        QCOMPARE(shown(request).progressText, atWork);
        m_fixture->lapse();
        QVERIFY(
            shown(request).progressText.startsWith(u"The agent that picked this up has stopped"));
        m_fixture->sql("UPDATE agents SET status = 'stale'");
        QVERIFY(shown(request).progressText.startsWith(u"No agent is online."));
    }
};

QTEST_GUILESS_MAIN(TestAgentSilence)
#include "tst_agent_silence.moc"
