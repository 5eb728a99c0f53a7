// A claim costs the same however many jobs wait for other stores. The test reads PostgreSQL's own
// counters of the real statement.
#include "server/agents/job_repository.h"
#include "server/agents/store_reports.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Transaction;
using test::PostgresFixture;

namespace {

const QUuid agentId(u"0a000000-0000-4000-8000-0000000000a1"_s);
/// The other jobs are for 40 stores. A claim may look at a few rows of each.
constexpr std::int64_t maxRowsRead = 400;

const QByteArray otherJobs = R"(
    INSERT INTO agents (id, name, secret_hash) VALUES
        ('0a000000-0000-4000-8000-0000000000a1', 'one', decode(repeat('00', 32), 'hex'));
    INSERT INTO sync_jobs (job_type, scope_provider, scope_cluster, payload, correlation_id, created_at)
    SELECT 'discover', 'vault', 'other' || n % 40, jsonb_build_object('target_provider_type', 'vault'), gen_random_uuid(),
           now() - interval '1 day' + n * interval '1 second'
    FROM generate_series(1, :count) n;
    INSERT INTO sync_jobs (job_type, scope_provider, scope_cluster, payload, correlation_id)
    SELECT 'discover', 'vault', 'mine', jsonb_build_object('target_provider_type', 'vault'), gen_random_uuid()
    FROM generate_series(1, 200) n;)";

} // namespace

class TestClaimCost : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void claimDoesNotScanJobsOfOtherStores_data()
    {
        QTest::addColumn<int>("count");
        QTest::newRow("few enough for PostgreSQL to prefer a scan") << 2'000;
        QTest::newRow("many") << 40'000;
    }

    void claimDoesNotScanJobsOfOtherStores()
    {
        QFETCH(const int, count);
        test::TestDatabase db;
        const QString owner = PostgresFixture::ownerUrl(db.url);
        test::runSql(owner, QByteArray(otherJobs).replace(":count", QByteArray::number(count)));
        test::runSql(owner, "VACUUM ANALYZE");
        const auto rowsRead = [&] {
            return test::sqlValue(owner,
                                  "SELECT sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM "
                                  "pg_stat_user_tables WHERE relname = 'sync_jobs'")
                .toLongLong();
        };
        const QJsonArray mine{
            QJsonObject{{u"provider_type"_s, u"vault"_s}, {u"cluster_name"_s, u"mine"_s}}};
        const QJsonArray none{QJsonObject{{u"provider_type"_s, u"file"_s}}};
        {
            Transaction tx(db.database.connection());
            QVERIFY(!services::takeReportedStores(tx, agentId, mine).empty());
            tx.commit();
        }
        // After five runs PostgreSQL may switch to a generic plan, which must be as good.
        for (int run = 0; run < 8; ++run) {
            for (const QJsonArray &stores : {mine, none}) {
                const std::int64_t before = rowsRead();
                bool hasJob = false;
                {
                    Transaction tx(db.database.connection());
                    hasJob = !storage::jobs::claim(tx, {.agentId = agentId,
                                                        .room = {.maxJobs = 16, .maxPatches = 4},
                                                        .stores = stores})
                                  .empty();
                    tx.query(u"SELECT pg_stat_force_next_flush()"_s);
                    tx.commit();
                }
                QCOMPARE(hasJob, stores == mine);
                // PostgreSQL publishes the counters when the session becomes idle.
                QTest::qWait(100);
                const std::int64_t read = rowsRead() - before;
                QVERIFY2(read <= maxRowsRead,
                         qPrintable(u"run %1 reads %2 rows"_s.arg(run).arg(read)));
            }
        }
    }
};

QTEST_GUILESS_MAIN(TestClaimCost)
#include "tst_claim_cost.moc"
