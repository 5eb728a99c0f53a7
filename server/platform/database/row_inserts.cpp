#include "server/platform/database/row_inserts.h"

#include <algorithm>

#include <QStringList>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

constexpr qsizetype maxRowsTogether = 8;
/// For a moment, the driver needs about ten times the size of a statement's values.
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

RowInserts::RowInserts(const QString &into, const QString &row) : m_columns(row.count(u'?'))
{
    QStringList rows;
    while (rows.size() < maxRowsTogether) {
        rows.append(row);
        m_statements.push_back(into + rows.join(u", "_s));
    }
}

void RowInserts::run(Transaction &tx, std::span<const SqlValue> values) const
{
    const auto columns = static_cast<std::size_t>(m_columns);
    while (!values.empty()) {
        std::size_t rows = std::min(values.size() / columns, m_statements.size());
        while (rows > 1 && bytesIn(values.first(rows * columns)) > maxBytesTogether)
            --rows;
        tx.execute(m_statements.at(rows - 1), values.first(rows * columns));
        values = values.subspan(rows * columns);
    }
}

} // namespace sb::storage
