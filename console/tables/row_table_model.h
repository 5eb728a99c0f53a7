// Table model over values of one type. Its columns are data.
#pragma once

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/tables/table_model.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QFont>
#include <QHash>
#include <QSet>

namespace sb::console {

/// Returns the text that identifies a row. Specialise it for objects without an ID.
template <typename Row> QString rowIdOf(const Row &row)
{
    return core::toText(row.id);
}

template <typename Row> class RowTableModel : public TableModel
{
public:
    using IdOf = std::function<QString(const Row &)>;

    RowTableModel(std::vector<Column<Row>> columns, IdOf idOf, QObject *parent)
        : TableModel(parent), m_columns(std::move(columns)), m_idOf(std::move(idOf))
    {}

    explicit RowTableModel(std::vector<Column<Row>> columns, QObject *parent = nullptr)
        : RowTableModel(std::move(columns), rowIdOf<Row>, parent)
    {}

    [[nodiscard]] const std::vector<Row> &rows() const { return m_rows; }

    [[nodiscard]] const Row &at(int row) const { return m_rows[static_cast<std::size_t>(row)]; }

    /// Replaces the rows after a refresh. Rows that remain keep their selection. Views are notified
    /// of differences only.
    void setRows(std::vector<Row> rows)
    {
        // A row may move to a later page between two calls and then arrives twice.
        QSet<QString> known;
        std::erase_if(rows, [&](const Row &row) {
            const qsizetype before = known.size();
            known.insert(m_idOf(row));
            return known.size() == before;
        });
        if (!updateInPlace(rows)) {
            beginResetModel();
            m_rows = std::move(rows);
            m_ids = std::move(known);
            endResetModel();
        }
        setState(m_rows.empty() ? State::Empty : State::Ready);
    }

    /// Adds the next page.
    void appendRows(std::vector<Row> rows)
    {
        // A row may move to a later page between two calls and then arrives twice.
        std::erase_if(rows, [this](const Row &row) { return m_ids.contains(m_idOf(row)); });
        if (!rows.empty()) {
            const int first = rowCount();
            for (const Row &row : rows)
                m_ids.insert(m_idOf(row));
            beginInsertRows({}, first, first + static_cast<int>(rows.size()) - 1);
            std::move(rows.begin(), rows.end(), std::back_inserter(m_rows));
            endInsertRows();
        }
        setState(m_rows.empty() ? State::Empty : State::Ready);
    }

    /// Replaces the row with the same id. Returns false when there is none.
    bool updateRow(const Row &row)
    {
        const int at = rowOf(m_idOf(row));
        if (at < 0)
            return false;
        m_rows[static_cast<std::size_t>(at)] = row;
        rowsChanged(at, at);
        return true;
    }

    /// Updates the texts after names have changed. The rows stay the same.
    void refreshTexts()
    {
        if (!m_rows.empty())
            rowsChanged(0, rowCount() - 1);
    }

    void removeRow(const QString &id)
    {
        const int at = rowOf(id);
        if (at >= 0)
            removeAt(at);
        if (m_rows.empty())
            setState(State::Empty);
    }

    void clear()
    {
        beginResetModel();
        m_rows.clear();
        m_ids.clear();
        endResetModel();
        setHasMore(false);
        setState(State::Empty);
    }

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_rows.size());
    }

    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override
    {
        return parent.isValid() ? 0 : static_cast<int>(m_columns.size());
    }

    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override
    {
        if (!checkIndex(index, CheckIndexOption::IndexIsValid))
            return {};
        const Row &row = at(index.row());
        const Column<Row> &column = columnAt(index.column());
        switch (role) {
        case Qt::DisplayRole:
            return oneLine(column.text(row).left(maxShown));
        case Qt::ToolTipRole:
            return unhidden(column.toolTip ? column.toolTip(row) : column.text(row))
                .toHtmlEscaped();
        case Qt::TextAlignmentRole:
            return static_cast<int>(column.alignment);
        case Qt::FontRole:
            return column.isMono ? QVariant(fontOf(TextRole::Mono)) : QVariant();
        case Qt::ForegroundRole:
            return column.tone ? QVariant(toneColour(column.tone(row), currentPalette()))
                               : QVariant();
        case Qt::DecorationRole:
            return column.icon ? decorationOf(row, column) : QVariant();
        case IdRole:
            return m_idOf(row);
        case ExactRole:
            return exactText(column, row);
        case CutRole:
            return static_cast<int>(column.cut);
        case ToneRole:
            return static_cast<int>(column.tone ? column.tone(row) : Tone::Neutral);
        default:
            return {};
        }
    }

    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override
    {
        if (orientation == Qt::Vertical)
            return role == Qt::DisplayRole ? QVariant(section + 1) : QVariant();
        if (section < 0 || section >= columnCount())
            return {};
        if (role == Qt::DisplayRole)
            return columnAt(section).title;
        if (role == Qt::TextAlignmentRole)
            return static_cast<int>(columnAt(section).alignment);
        return {};
    }

    [[nodiscard]] QString columnId(int column) const override { return columnAt(column).id; }

    [[nodiscard]] int columnWidth(int column) const override { return columnAt(column).width; }

    [[nodiscard]] bool isNameColumn(int column) const override { return columnAt(column).isName; }

    [[nodiscard]] int columnRank(int column) const override { return columnAt(column).rank; }

    [[nodiscard]] bool isHiddenAtFirst(int column) const override
    {
        return columnAt(column).isHidden;
    }

    [[nodiscard]] int firstOrder() const override
    {
        const auto found =
            std::find_if(m_columns.begin(), m_columns.end(),
                         [](const Column<Row> &column) { return column.isFirstOrder; });
        return found == m_columns.end() ? -1 : static_cast<int>(found - m_columns.begin());
    }

    [[nodiscard]] bool hasOrder(int column) const override
    {
        return static_cast<bool>(columnAt(column).less);
    }

    [[nodiscard]] bool isLess(int column, int left, int right) const override
    {
        return columnAt(column).less(at(left), at(right));
    }

    [[nodiscard]] QString rowId(int row) const override { return m_idOf(at(row)); }

    [[nodiscard]] int rowOf(const QString &id) const override
    {
        return m_ids.contains(id) ? TableModel::rowOf(id) : -1;
    }

    [[nodiscard]] QString cellSearchText(int row, int column) const override
    {
        const Column<Row> &shown = columnAt(column);
        const QString text = shown.text(at(row));
        return (shown.exact ? text + QLatin1Char('\n') + shown.exact(at(row)) : text).toLower();
    }

    [[nodiscard]] QJsonObject rowJson(int row) const override
    {
        if constexpr (requires(const Row &value) { value.source; }) {
            return at(row).source;
        } else {
            QJsonObject object;
            for (const Column<Row> &column : m_columns)
                object.insert(column.id, exactText(column, at(row)));
            return object;
        }
    }

private:
    /// Longest text of a cell. Tool tips and exported files contain the whole text.
    static constexpr int maxShown = 400;

    const Column<Row> &columnAt(int column) const
    {
        return m_columns[static_cast<std::size_t>(column)];
    }

    static QString exactText(const Column<Row> &column, const Row &row)
    {
        return column.exact ? column.exact(row) : column.text(row);
    }

    static QVariant decorationOf(const Row &row, const Column<Row> &column)
    {
        const QString name = column.icon(row);
        if (name.isEmpty())
            return {};
        return column.tone ? icon(name, column.tone(row)) : icon(name, Tone::Muted);
    }

    void rowsChanged(int first, int last)
    {
        Q_EMIT dataChanged(index(first, 0), index(last, columnCount() - 1));
    }

    void removeAt(int row)
    {
        beginRemoveRows({}, row, row);
        m_ids.remove(m_idOf(at(row)));
        m_rows.erase(m_rows.begin() + row);
        endRemoveRows();
    }

    void insertAt(int row, Row value)
    {
        beginInsertRows({}, row, row);
        m_ids.insert(m_idOf(value));
        m_rows.insert(m_rows.begin() + row, std::move(value));
        endInsertRows();
    }

    /// Updates single rows when few were added or removed and the others kept their order.
    /// Otherwise returns false and changes nothing.
    bool updateInPlace(std::vector<Row> &wanted)
    {
        constexpr std::size_t maxSingleSteps = 64;
        if (m_rows.empty())
            return false;
        QHash<QString, std::size_t> places;
        for (std::size_t at = 0; at < wanted.size(); ++at)
            places.insert(m_idOf(wanted[at]), at);
        std::size_t kept = 0;
        std::size_t last = 0;
        for (const Row &row : m_rows) {
            const auto place = places.constFind(m_idOf(row));
            if (place == places.constEnd())
                continue;
            if (kept > 0 && *place < last)
                return false;
            last = *place;
            ++kept;
        }
        if (kept == 0 || m_rows.size() + wanted.size() - 2 * kept > maxSingleSteps ||
            static_cast<std::size_t>(places.size()) != wanted.size())
            return false;
        for (int row = rowCount() - 1; row >= 0; --row) {
            if (!places.contains(m_idOf(at(row))))
                removeAt(row);
        }
        int firstChanged = -1;
        int lastChanged = -1;
        for (std::size_t place = 0; place < wanted.size(); ++place) {
            const int row = static_cast<int>(place);
            if (place >= m_rows.size() || m_idOf(m_rows[place]) != m_idOf(wanted[place])) {
                insertAt(row, std::move(wanted[place]));
            } else if (!(m_rows[place] == wanted[place])) {
                m_rows[place] = std::move(wanted[place]);
                firstChanged = firstChanged < 0 ? row : firstChanged;
                lastChanged = row;
            }
        }
        // One signal for all rows, because sorting and filtering process the whole list each time.
        if (firstChanged >= 0)
            rowsChanged(firstChanged, lastChanged);
        return true;
    }

    std::vector<Column<Row>> m_columns;
    IdOf m_idOf;
    std::vector<Row> m_rows;
    QSet<QString> m_ids;
};

} // namespace sb::console
