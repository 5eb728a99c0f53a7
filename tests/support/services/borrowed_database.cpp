// Lends a database to one test function after the other, and resets it in between.
#include "tests/support/services/postgres_fixture.h"

#include <utility>
#include <vector>

#include <QThread>

namespace sb::test {

using namespace Qt::StringLiterals;

namespace {

/// The result changes with the schema, the applied migrations, the grants, the settings and the
/// planner's statistics. Each changed row gets a new xmin. Only VACUUM and ANALYZE write in place,
/// into reltuples.
const QByteArray fingerprintQuery = R"(
    SELECT concat_ws(' ', count(*), sum(xmin::text::bigint),
                     (SELECT sum(reltuples::numeric) FROM pg_class))
    FROM (SELECT xmin FROM pg_class UNION ALL SELECT xmin FROM pg_attribute
          UNION ALL SELECT xmin FROM pg_proc UNION ALL SELECT xmin FROM pg_trigger
          UNION ALL SELECT xmin FROM pg_constraint UNION ALL SELECT xmin FROM pg_depend
          UNION ALL SELECT xmin FROM pg_namespace UNION ALL SELECT xmin FROM pg_policy
          UNION ALL SELECT xmin FROM pg_sequence UNION ALL SELECT xmin FROM pg_default_acl
          UNION ALL SELECT xmin FROM pg_statistic UNION ALL SELECT xmin FROM schema_migrations
          UNION ALL SELECT xmin FROM pg_database WHERE datname = current_database()
          UNION ALL SELECT s.xmin FROM pg_db_role_setting s JOIN pg_database d ON d.oid = setdatabase
                    WHERE datname = current_database()) catalogs)";

/// The tables that have or had rows. The rewind marker is left alone, because a copy of its row
/// would be invalid. So is the long list of migrations, which is part of the fingerprint.
const QByteArray usedTables = "pg_class WHERE relnamespace = 'public'::regnamespace AND "
                              "relname NOT IN ('rewind_marker', 'schema_migrations') AND CASE WHEN "
                              "relkind = 'r' THEN pg_relation_size(oid) > 0 END";

/// Returns the databases that wait for their next borrower.
std::vector<BorrowedDatabase::Original> &returnedDatabases()
{
    static std::vector<BorrowedDatabase::Original> databases;
    return databases;
}

/// Returns the statement that inserts the current rows of a table.
QByteArray insertOfRows(const QString &owner, const QByteArray &table)
{
    const QByteArray columns =
        sqlValue(owner, "SELECT string_agg(quote_ident(attname), ', ') FROM pg_attribute "
                        "WHERE attnum > 0 AND NOT attisdropped AND attgenerated = '' "
                        "AND attrelid = '" +
                            table + "'::regclass")
            .toUtf8();
    const QByteArray rows =
        sqlValue(owner, "SELECT quote_nullable(array_agg(t.*)::text) FROM " + table + " t")
            .toUtf8();
    return "INSERT INTO " + table + " (" + columns + ") OVERRIDING SYSTEM VALUE SELECT " + columns +
           " FROM unnest(" + rows + "::" + table + "[]);";
}

/// Returns the statements that bring back the current rows and sequences.
QByteArray resetScriptOf(const QString &owner)
{
    // As a replica, the session runs no triggers and checks no foreign keys. TRUNCATE would create
    // new files for all tables and indexes.
    QByteArray script = "SET LOCAL session_replication_role = replica; "
                        "DO $$ DECLARE used regclass; BEGIN FOR used IN SELECT oid FROM " +
                        usedTables + " LOOP EXECUTE 'DELETE FROM ' || used; END LOOP; END $$;";
    const QString tables = sqlValue(owner, "SELECT string_agg(relname, ' ') FROM " + usedTables);
    for (const QString &table : tables.split(u' '))
        script += insertOfRows(owner, table.toUtf8());
    return script + sqlValue(owner, "SELECT string_agg(format('SELECT setval(%L, %s, %L);', "
                                    "sequencename, coalesce(last_value, start_value), "
                                    "last_value IS NOT NULL), '') FROM pg_sequences")
                        .toUtf8();
}

/// Returns whether all other sessions end soon. That of a closed connection needs a moment.
bool becomesUnused(const QString &owner)
{
    for (int attempt = 0; attempt < 50; ++attempt) {
        if (sqlValue(owner, "SELECT pid FROM pg_stat_activity WHERE datname = current_database() "
                            "AND pid <> pg_backend_pid()")
                .isEmpty())
            return true;
        QThread::msleep(10);
    }
    return false;
}

/// Deleted rows keep their pages. The planner assumes at least 10 pages for a table that was never
/// analysed, so up to this size it plans as in a new database.
bool hasLargeTable(const QString &owner)
{
    return !sqlValue(owner,
                     "SELECT relname FROM " + usedTables + " AND pg_relation_size(oid) > 10 * 8192")
                .isEmpty();
}

/// Returns false if the database cannot be made equal to a new one.
bool reset(const BorrowedDatabase::Original &original)
{
    const QString owner = PostgresFixture::ownerUrl(original.url);
    // This thread's connection lasts, with the settings and locks of the last test.
    runSql(owner, "DISCARD ALL");
    if (!becomesUnused(owner) || sqlValue(owner, fingerprintQuery) != original.catalogFingerprint ||
        hasLargeTable(owner))
        return false;
    // Some tests count the rows that were read. Those of the reset must not arrive later.
    runSql(owner, original.resetScript + "SELECT pg_stat_force_next_flush()");
    runSql(owner, "SELECT pg_stat_reset()");
    return true;
}

} // namespace

BorrowedDatabase::BorrowedDatabase()
{
    const bool isInSharedCluster = PostgresFixture::usesSharedCluster();
    for (auto &returned = returnedDatabases(); !returned.empty();) {
        m_original = std::move(returned.back());
        returned.pop_back();
        if (m_original.isInSharedCluster == isInSharedCluster && reset(m_original))
            return;
    }
    const QString url = PostgresFixture::instance().freshDatabase();
    const QString owner = PostgresFixture::ownerUrl(url);
    m_original = {.url = url,
                  .isInSharedCluster = isInSharedCluster,
                  .catalogFingerprint = sqlValue(owner, fingerprintQuery),
                  .resetScript = resetScriptOf(owner)};
}

BorrowedDatabase::~BorrowedDatabase()
{
    returnedDatabases().push_back(std::move(m_original));
}

} // namespace sb::test
