#include "console/tables/table_text.h"

#include "shared/codec/csv_text.h"

#include <QJsonDocument>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QString cellOf(const TableFilterModel &model, int row, int column)
{
    return model.index(row, column).data(TableModel::ExactRole).toString();
}

} // namespace

QString rowAsText(const TableFilterModel &model, int row, const std::vector<int> &columns)
{
    QStringList cells;
    for (const int column : columns)
        cells.append(cellOf(model, row, column));
    return cells.join(u'\t');
}

QString rowAsJson(const TableFilterModel &model, int row)
{
    const int source = model.mapToSource(model.index(row, 0)).row();
    return QString::fromUtf8(
        QJsonDocument(model.table().rowJson(source)).toJson(QJsonDocument::Indented));
}

TableWriter::Format TableWriter::formatOf(const QString &path)
{
    return path.endsWith(".ndjson"_L1) || path.endsWith(".jsonl"_L1) ? Format::Ndjson : Format::Csv;
}

TableWriter::TableWriter(const TableFilterModel &model, Format format, std::vector<int> columns)
    : m_model(model), m_format(format), m_columns(std::move(columns))
{}

QByteArray TableWriter::heading() const
{
    if (m_format != Format::Csv)
        return {};
    QStringList cells;
    for (const int column : m_columns)
        cells.append(m_model.headerData(column, Qt::Horizontal).toString());
    return codec::csvHeading(cells);
}

QByteArray TableWriter::rows(int first, int count) const
{
    QByteArray text;
    for (int row = first; row < std::min(first + count, m_model.rowCount()); ++row) {
        if (m_format == Format::Ndjson) {
            const int source = m_model.mapToSource(m_model.index(row, 0)).row();
            text += QJsonDocument(m_model.table().rowJson(source)).toJson(QJsonDocument::Compact) +
                    '\n';
            continue;
        }
        QStringList cells;
        for (const int column : m_columns)
            cells.append(cellOf(m_model, row, column));
        text += codec::csvRow(cells);
    }
    return text;
}

} // namespace sb::console
