// Inserts several rows with one statement, because each statement costs PostgreSQL more than an
// extra row does.
#pragma once

#include "server/platform/database/transaction.h"

#include <span>
#include <vector>

#include <QString>

namespace sb::storage {

class RowInserts
{
public:
    /// `into` is the SQL before the rows, and `row` is one parenthesized row of placeholders.
    RowInserts(const QString &into, const QString &row);

    /// `values` has the values of all rows, one row after the other. See Transaction::send().
    void run(Transaction &tx, std::span<const SqlValue> values) const;
    /// Like `run`, but combines `statement` with the insert of the first rows into a single SQL
    /// statement, and returns the result of `statement`. `statement` can't see the new rows, but
    /// they may refer to a row that it inserts.
    std::vector<Row> runWith(Transaction &tx, std::span<const SqlValue> values,
                             const QString &statement,
                             std::span<const SqlValue> statementValues) const;

private:
    /// Returns how many of the first rows fit into one statement.
    [[nodiscard]] std::size_t rowsTogether(std::span<const SqlValue> values) const;

    std::size_t m_columns;
    /// The statements for one row, two rows and so on. PostgreSQL prepares each of them once.
    std::vector<QString> m_statements;
};

} // namespace sb::storage
