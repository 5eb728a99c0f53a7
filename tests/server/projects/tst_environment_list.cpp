// The list of all environments, while one of them is deleted.
#include "server/platform/database/connection.h"
#include "server/projects/environment_repository.h"
#include "tests/support/services/postgres_fixture.h"

#include <thread>

#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::Transaction;

class TestEnvironmentList : public QObject
{
    Q_OBJECT

private Q_SLOTS:

    void listToleratesConcurrentlyDeletedEnvironment()
    {
        test::TestDatabase db;
        const QString owner = test::PostgresFixture::ownerUrl(db.url);
        test::runSql(owner,
                     "INSERT INTO projects (name) VALUES ('shop');"
                     "INSERT INTO environments (project_id, name) SELECT id, 'prod' FROM projects;"
                     "INSERT INTO environment_targets (environment_id, provider_type, "
                     "secret_ref_prefix) SELECT id, 'vault', 'shop/' FROM environments");
        storage::Database other{{.url = db.url, .applicationName = u"other"_s}};
        std::optional<std::size_t> listed;
        std::thread reader;
        {
            Transaction deletion(other.connection());
            other.connection().run(u"LOCK TABLE environments IN ACCESS EXCLUSIVE MODE"_s);
            QCOMPARE(deletion.execute(u"DELETE FROM environments"_s), 1);
            // Its first query still finds the target. The second one waits for the deletion.
            reader = std::thread([&] {
                Transaction tx(db.database.connection());
                listed = storage::environments::listAll(tx).size();
                tx.commit();
            });
            const auto isWaiting = [&] {
                return test::sqlValue(owner,
                                      "SELECT count(*) FROM pg_stat_activity WHERE datname = "
                                      "current_database() AND wait_event_type = 'Lock'") == "1"_L1;
            };
            const bool hasWaited = test::waitUntil(isWaiting);
            deletion.commit();
            reader.join();
            QVERIFY(hasWaited);
        }
        QCOMPARE(listed, std::optional<std::size_t>(0));
    }
};

QTEST_GUILESS_MAIN(TestEnvironmentList)
#include "tst_environment_list.moc"
