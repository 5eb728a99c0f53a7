// Shows the cost of reading the audit trail without a clock.
#pragma once

#include "tests/support/deadline.h"
#include "tests/support/services/postgres_fixture.h"

#include <QTest>

namespace sb::test {

/// Returns how many rows and index entries of `audit_events` have been read. PostgreSQL publishes
/// the counters of a connection at its end at the latest, so close all connections first.
inline qint64 auditRowsReadSoFar(const TestDatabase &db)
{
    const QString owner = PostgresFixture::ownerUrl(db.url);
    const auto isUnused = [&] {
        return sqlValue(owner, "SELECT pid FROM pg_stat_activity WHERE usename = 'sb_app' AND "
                               "datname = current_database()")
            .isEmpty();
    };
    if (!waitUntil(isUnused))
        qFatal("a connection to the database is still open");
    return sqlValue(owner, "SELECT seq_tup_read + (SELECT sum(idx_tup_read) FROM "
                           "pg_stat_user_indexes i WHERE i.relid = t.relid) "
                           "FROM pg_stat_user_tables t WHERE relname = 'audit_events'")
        .toLongLong();
}

} // namespace sb::test
