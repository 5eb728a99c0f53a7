// A database with many rows, and PostgreSQL's own counters of what statements read in it. EXPLAIN
// would show plans for other parameter values.
#pragma once

#include "tests/support/services/postgres_fixture.h"

#include <cstdint>
#include <functional>
#include <memory>

#include <QByteArray>
#include <QString>
#include <QTest>

namespace sb::test {

/// The base of a test class.
class PlanFixture
{
protected:
    /// Commas separate the names of tables.
    struct Watched
    {
        /// The tables whose rows count.
        QByteArray large = {};
        /// The tables that no statement may scan whole.
        QByteArray endless = {};
        std::int64_t maxRowsRead = 0;
        /// What a query writes is rolled back.
        storage::Access access = storage::Access::ReadOnly;
    };

    void fill(const QByteArray &statements, const Watched &watched)
    {
        m_db = std::make_unique<TestDatabase>();
        m_owner = PostgresFixture::ownerUrl(m_db->url);
        m_watched = watched;
        // VACUUM cannot run in a transaction, so each statement runs alone.
        for (const QByteArray &statement : statements.split(';')) {
            if (!statement.trimmed().isEmpty())
                runSql(m_owner, statement);
        }
        // Otherwise the scans of these statements may be published during the first measurement.
        runSql(m_owner, "SELECT pg_stat_force_next_flush()");
    }

    [[nodiscard]] std::int64_t rowsReadSoFar() const
    {
        return counter("sum(seq_tup_read + coalesce(idx_tup_fetch, 0)) FROM pg_stat_user_tables",
                       m_watched.large)
            .toLongLong();
    }

    /// Returns the number of full scans of the endless tables.
    [[nodiscard]] std::int64_t wholeScansSoFar() const
    {
        return counter("sum(seq_scan) FROM pg_stat_user_tables", m_watched.endless).toLongLong();
    }

    /// Returns the use count of each index of the large tables as one text.
    [[nodiscard]] QString indexUseSoFar() const
    {
        return counter("string_agg(indexrelname || ' ' || idx_scan, ', ' ORDER BY indexrelname) "
                       "FROM pg_stat_user_indexes",
                       m_watched.large);
    }

    /// Returns the number of rows of the large tables that one query reads.
    std::int64_t rowsRead(const std::function<void(storage::Transaction &)> &runQuery) const
    {
        const std::int64_t before = rowsReadSoFar();
        {
            storage::Transaction tx(m_db->database.connection(), m_watched.access);
            runQuery(tx);
            tx.query(QStringLiteral("SELECT pg_stat_force_next_flush()"));
        }
        // PostgreSQL publishes the counters after it has answered, and before its next statement.
        storage::Transaction(m_db->database.connection(), storage::Access::ReadOnly)
            .query(QStringLiteral("SELECT 1"));
        return rowsReadSoFar() - before;
    }

    /// Measures the first and the seventh run. After five runs PostgreSQL may switch to a generic
    /// plan, which must be as good. `runQuery` returns the number of rows that it shows.
    void checkFew(const char *name, std::size_t minRows,
                  const std::function<std::size_t(storage::Transaction &)> &runQuery) const
    {
        for (int time = 0; time < 7; ++time) {
            if (time > 0 && time < 6) {
                // PostgreSQL would otherwise publish these rows with those of the last run.
                rowsRead([&](storage::Transaction &tx) { runQuery(tx); });
                continue;
            }
            std::size_t shown = 0;
            const std::int64_t scansBefore = wholeScansSoFar();
            const QString useBefore = indexUseSoFar();
            const std::int64_t read =
                rowsRead([&](storage::Transaction &tx) { shown = runQuery(tx); });
            const QByteArray run = QByteArray(name) + " (time " + QByteArray::number(time) + ") ";
            QVERIFY2(
                shown >= minRows,
                QByteArray(run + "shows " + QByteArray::number(qulonglong{shown})).constData());
            QVERIFY2(read <= m_watched.maxRowsRead,
                     QByteArray(run + "reads " + QByteArray::number(qlonglong{read}) + " rows")
                         .constData());
            QVERIFY2(wholeScansSoFar() == scansBefore,
                     QByteArray(run + "reads a whole table").constData());
            QVERIFY2(indexUseSoFar() != useBefore, QByteArray(run + "uses no index").constData());
        }
    }

    std::unique_ptr<TestDatabase> m_db;
    QString m_owner;

private:
    [[nodiscard]] QString counter(const QByteArray &select, const QByteArray &tables) const
    {
        return sqlValue(m_owner, "SELECT " + select + " WHERE relname = ANY ('{" + tables + "}')");
    }

    Watched m_watched;
};

} // namespace sb::test
