// Inserts several rows with one statement, because a statement costs PostgreSQL more than a row.
#pragma once

#include "server/platform/database/transaction.h"

#include <span>
#include <vector>

#include <QString>

namespace sb::storage {

class RowInserts
{
public:
    /// `into` is the text before the rows, and `row` is one row of placeholders with parentheses
    /// around it.
    RowInserts(const QString &into, const QString &row);

    /// `values` has the values of all rows, one row after the other.
    void run(Transaction &tx, std::span<const SqlValue> values) const;
    /// Like `run`, and runs `statement` together with the first rows. Returns the result of
    /// `statement`, which does not see the new rows. They may refer to a row that it inserts.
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
