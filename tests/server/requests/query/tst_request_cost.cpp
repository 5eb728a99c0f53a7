// Requests for other secrets must not slow down the read of a request.
#include "server/inventory/secret_state_repository.h"
#include "server/requests/access_request_repository.h"
#include "tests/support/broker/broker_fixture.h"
#include "tests/support/services/secret_rows.h"

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;

class TestRequestCost : public QObject
{
    Q_OBJECT

    static std::int64_t rowsRead(storage::Transaction &tx)
    {
        return tx
            .queryRow(u"SELECT seq_tup_read + idx_tup_fetch AS n FROM pg_stat_xact_user_tables "
                      "WHERE relname = 'access_requests'"_s)
            .value()
            .integer("n"_L1);
    }

private Q_SLOTS:

    void loadingRequestDoesNotScanRequestsOfBusySecret()
    {
        test::BrokerFixture fixture;
        const QUuid id(fixture.submitPatch());
        // The statistics know only the crowded secret.
        fixture.sql(R"(
            ALTER TABLE access_requests SET (autovacuum_enabled = false);
            INSERT INTO access_requests
            SELECT (jsonb_populate_record(r, jsonb_build_object('id', gen_random_uuid()))).*
            FROM access_requests r, generate_series(1, 2000) n;
            ANALYZE access_requests)");
        fixture.sql("UPDATE access_requests SET effective_ref = 'other' WHERE id = '" +
                    id.toByteArray() + '\'' + test::linkSecrets);

        storage::Transaction tx(fixture.db.database.connection());
        for (const auto extras :
             {storage::RequestExtras::None, storage::RequestExtras::ForRequester}) {
            // After five runs PostgreSQL may switch to a generic plan, which must be as good.
            for (int run = 0; run < 8; ++run) {
                const auto before = rowsRead(tx);
                QVERIFY(!storage::requests::open(tx, id, extras).value().warnings.rival);
                const auto read = rowsRead(tx) - before;
                QVERIFY2(read > 0 && read < 20,
                         qPrintable(u"run %1 reads %2 rows"_s.arg(run).arg(read)));
            }
        }
    }

    void loadingChangeDoesNotScanEarlierRequestsForItsSecret()
    {
        test::BrokerFixture fixture;
        const QUuid id(fixture.submitPatch());
        fixture.sql(R"(
            INSERT INTO access_requests
            SELECT copy.* FROM access_requests r, generate_series(1, 2000) n, jsonb_populate_record(
                r, jsonb_build_object('id', md5(n::text)::uuid, 'status', 'expired', 'created_at', r.created_at - n * interval '1 minute',
                                      'finished_at', r.created_at - n * interval '1 minute')) AS copy;
            ANALYZE access_requests)");
        storage::Transaction tx(fixture.db.database.connection());
        for (int run = 0; run < 8; ++run) {
            const auto before = rowsRead(tx);
            QVERIFY(storage::requests::open(tx, id));
            const auto read = rowsRead(tx) - before;
            QVERIFY2(read < 20, qPrintable(u"run %1 reads %2 rows"_s.arg(run).arg(read)));
        }
    }

    /// At this size, reading the whole table looks cheap to the planner.
    void loadingOneRequestDoesNotScanAllOpenRequests()
    {
        test::BrokerFixture fixture;
        const QUuid id(fixture.submitPatch());
        fixture.sql(R"(
            INSERT INTO access_requests
            SELECT copy.* FROM access_requests r, generate_series(1, 1000) n, jsonb_populate_record(
                r, jsonb_build_object('id', md5(n::text)::uuid, 'secret_id', md5(n::text)::uuid)) AS copy;
            ANALYZE access_requests)");
        storage::Transaction tx(fixture.db.database.connection());
        for (int run = 0; run < 8; ++run) {
            const auto before = rowsRead(tx);
            QVERIFY(storage::requests::open(tx, id, storage::RequestExtras::ForRequester));
            QCOMPARE(storage::requests::openMany(tx, {id}, false).size(), 1);
            (void)storage::secret_states::takeWrite(tx, id, {}, {});
            const auto read = rowsRead(tx) - before;
            QVERIFY2(read < 20, qPrintable(u"run %1 reads %2 rows"_s.arg(run).arg(read)));
        }
    }

    void timestampFunctionsRoundTripExactlyAndAreInlined()
    {
        test::BrokerFixture fixture;
        QCOMPARE(
            fixture.value(
                "SET LOCAL timezone = 'Asia/Kathmandu'; SELECT sb_us(sb_ts(1798459200123457))"),
            u"1798459200123457"_s);
        const QString plan =
            fixture.value("EXPLAIN (VERBOSE, FORMAT JSON) SELECT sb_ts(seq) FROM audit_events");
        QVERIFY2(plan.contains("seq"_L1) && !plan.contains("sb_ts"_L1), qPrintable(plan));
    }
};

QTEST_GUILESS_MAIN(TestRequestCost)
#include "tst_request_cost.moc"
