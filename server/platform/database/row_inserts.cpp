#include "server/platform/database/row_inserts.h"

#include <algorithm>

#include <QStringList>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxRowsTogether = 8;
/// Limits the size of a statement's values, because the driver briefly needs about ten times as
/// much memory.
constexpr qsizetype maxBytesTogether = 256 * 1024;

qsizetype bytesIn(std::span<const SqlValue> values)
{
    qsizetype bytes = 0;
    for (const SqlValue &value : values) {
        if (value.variant().typeId() == QMetaType::QByteArray)
            bytes += value.variant().toByteArray().size();
    }
    return bytes;
}

} // namespace

RowInserts::RowInserts(const QString &into, const QString &row)
    : m_columns(static_cast<std::size_t>(row.count(u'?')))
{
    QStringList rows;
    while (rows.size() < maxRowsTogether) {
        rows.append(row);
        m_statements.push_back(into + rows.join(u", "_s));
    }
}

std::size_t RowInserts::rowsTogether(std::span<const SqlValue> values) const
{
    std::size_t rows = std::min(values.size() / m_columns, m_statements.size());
    while (rows > 1 && bytesIn(values.first(rows * m_columns)) > maxBytesTogether)
        --rows;
    return rows;
}

void RowInserts::run(Transaction &tx, std::span<const SqlValue> values) const
{
    while (!values.empty()) {
        const std::size_t rows = rowsTogether(values);
        tx.send(m_statements.at(rows - 1), values.first(rows * m_columns));
        values = values.subspan(rows * m_columns);
    }
}

std::vector<Row> RowInserts::runWith(Transaction &tx, std::span<const SqlValue> values,
                                     const QString &statement,
                                     std::span<const SqlValue> statementValues) const
{
    if (values.empty())
        return tx.query(statement, statementValues);
    const std::size_t rows = rowsTogether(values);
    const auto first = values.first(rows * m_columns);
    std::vector<SqlValue> all(first.begin(), first.end());
    all.append_range(statementValues);
    auto result =
        tx.query(u"WITH inserted AS ("_s + m_statements.at(rows - 1) + u") "_s + statement, all);
    run(tx, values.subspan(first.size()));
    return result;
}

} // namespace sb::storage
