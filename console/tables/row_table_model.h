// A table model whose rows are values of one type. Its columns are described by Column structs.
#pragma once

#include "console/tables/table_model.h"
#include "shared/core/uuid_text.h"

namespace sb::console {

/// Returns the text that identifies a row. Specialise it for objects without an ID.
template <typename Row> QString rowIdOf(const Row &row)
{
    return core::toText(row.id);
}

template <typename Row> class RowTableModel : public TableModel
{
public:
    using IdOf = QString (*)(const Row &);
    using IsFirst = std::function<bool(const Row &)>;

    RowTableModel(std::vector<Column<Row>> columns, IdOf idOf, QObject *parent)
        : TableModel(parent), m_columns(std::move(columns)), m_idOf(idOf)
    {
        for (const Column<Row> &column : m_columns)
            addColumn({.id = column.id,
                       .title = column.title,
                       .width = column.width,
                       .isName = column.isName,
                       .rank = column.rank,
                       .cut = column.cut,
                       .isHidden = column.isHidden,
                       .isFirstOrder = column.isFirstOrder,
                       .isMono = column.isMono,
                       .alignment = column.alignment});
    }

    explicit RowTableModel(std::vector<Column<Row>> columns, QObject *parent = nullptr)
        : RowTableModel(std::move(columns), rowIdOf<Row>, parent)
    {}

    [[nodiscard]] const std::vector<Row> &rows() const { return m_rows; }

    [[nodiscard]] const Row &at(int row) const { return m_rows[static_cast<std::size_t>(row)]; }

    /// Buffers the rows until `showCollected` or `appendCollected`. `showCollected` puts rows for
    /// which `isFirst` returns true before the others.
    void collect(std::vector<Row> rows, const IsFirst &isFirst = {})
    {
        for (Row &row : rows) {
            addCollected(m_idOf(row), isFirst && isFirst(row));
            m_collectedValues.insert(m_collectedValues.end(), std::move(row));
        }
    }

    /// Replaces the rows after a refresh.
    void setRows(std::vector<Row> rows)
    {
        dropCollected();
        collect(std::move(rows));
        showCollected();
    }

    [[nodiscard]] bool hasOrder(int column) const override
    {
        return static_cast<bool>(columnAt(column).less);
    }

    [[nodiscard]] bool isLess(int column, int left, int right) const override
    {
        return columnAt(column).less(at(left), at(right));
    }

    [[nodiscard]] QJsonObject rowJson(int row) const override
    {
        if constexpr (requires(const Row &value) { value.source; })
            return at(row).source;
        else
            return TableModel::rowJson(row);
    }

private:
    [[nodiscard]] const Column<Row> &columnAt(int column) const
    {
        return m_columns[static_cast<std::size_t>(column)];
    }

    template <typename Value>
    std::optional<Value> callIfSet(const std::function<Value(const Row &)> &function, int row) const
    {
        return function ? std::optional<Value>(function(at(row))) : std::nullopt;
    }

    [[nodiscard]] QString cellText(int row, int column) const override
    {
        return columnAt(column).text(at(row));
    }

    [[nodiscard]] std::optional<QString> cellToolTip(int row, int column) const override
    {
        return callIfSet(columnAt(column).toolTip, row);
    }

    [[nodiscard]] std::optional<QString> cellExact(int row, int column) const override
    {
        return callIfSet(columnAt(column).exact, row);
    }

    [[nodiscard]] std::optional<QString> cellIcon(int row, int column) const override
    {
        return callIfSet(columnAt(column).icon, row);
    }

    [[nodiscard]] std::optional<Tone> cellTone(int row, int column) const override
    {
        return callIfSet(columnAt(column).tone, row);
    }

    void insertValue(int row, std::size_t place) override
    {
        m_rows.insert(m_rows.begin() + row, std::move(m_collectedValues[place]));
    }

    bool updateValue(int row, std::size_t place) override
    {
        if (at(row) == m_collectedValues[place])
            return false;
        m_rows[static_cast<std::size_t>(row)] = std::move(m_collectedValues[place]);
        return true;
    }

    void removeValues(int row, int count) override
    {
        m_rows.erase(m_rows.begin() + row, m_rows.begin() + row + count);
    }

    void dropCollectedValues() override { m_collectedValues = std::vector<Row>(); }

    std::vector<Column<Row>> m_columns;
    IdOf m_idOf;
    std::vector<Row> m_rows;
    std::vector<Row> m_collectedValues;
};

} // namespace sb::console
