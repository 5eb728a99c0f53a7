// The part of RowTableModel that doesn't depend on the row type. It tracks the loading state,
// provides cell data to views, and works out which rows a refresh adds, changes and removes.
#pragma once

#include "console/style/colours.h"

#include <functional>
#include <optional>
#include <utility>
#include <vector>

#include <QAbstractTableModel>
#include <QJsonObject>
#include <QSet>
#include <QString>

namespace sb::console {

/// A column for rows of one type. Only `id`, `title` and `text` are required.
template <typename Row> struct Column
{
    /// Must not change, because saved layouts and exported files refer to it.
    QString id = {};
    QString title = {};
    std::function<QString(const Row &)> text = {};
    /// The width when the table has no spare space. Columns with truncated text get more if there
    /// is room.
    int width = 140;
    /// Names the row. This column gets spare width first, and is never left out.
    bool isName = false;
    /// A narrow table omits the highest-ranked columns first, and later columns first within a
    /// rank. This lets the columns keep their order, which saved layouts rely on.
    int rank = 0;
    /// Where long text is elided. Use Qt::ElideLeft for a path, to keep its more informative end.
    Qt::TextElideMode cut = Qt::ElideRight;
    /// Hidden until the user shows the column.
    bool isHidden = false;
    /// The table is sorted by this column until the user picks another. If no column has this flag,
    /// the rows keep the server's order.
    bool isFirstOrder = false;
    bool isMono = false;
    Qt::Alignment alignment = Qt::AlignLeft | Qt::AlignVCenter;
    /// Order of two rows. Default: order of their texts.
    std::function<bool(const Row &, const Row &)> less = {};
    /// The cell's tooltip. Defaults to its text.
    std::function<QString(const Row &)> toolTip = {};
    /// The full text for exports and search, if `text` is abbreviated.
    std::function<QString(const Row &)> exact = {};
    std::function<Tone(const Row &)> tone = {};
    std::function<QString(const Row &)> icon = {};
};

/// The members of a Column that aren't functions.
struct ColumnStyle
{
    QString id = {};
    QString title = {};
    int width = 0;
    bool isName = false;
    int rank = 0;
    Qt::TextElideMode cut = Qt::ElideRight;
    bool isHidden = false;
    bool isFirstOrder = false;
    bool isMono = false;
    Qt::Alignment alignment = {};
};

/// Returns a function that always returns `value`.
template <typename Value> auto always(const Value &value)
{
    return [value](const auto &) { return value; };
}

class TableModel : public QAbstractTableModel
{
    Q_OBJECT

public:
    enum class State { Empty, Loading, Ready, Failed };

    enum Role {
        /// Id of the row as text.
        IdRole = Qt::UserRole + 1,
        /// Text of the cell in exported files.
        ExactRole,
        /// Qt::TextElideMode of the column.
        CutRole,
        /// Tone of the cell.
        ToneRole,
    };

    using QAbstractTableModel::QAbstractTableModel;

    [[nodiscard]] State state() const { return m_state; }

    /// Returns the displayable error of the last load.
    [[nodiscard]] const QString &problem() const { return m_problem; }

    /// True when the server has more pages.
    [[nodiscard]] bool hasMore() const { return m_hasMore; }

    void setHasMore(bool more);
    /// Marks the model as loading. Existing rows stay visible.
    void beginLoading();
    /// Marks the load as failed. Existing rows stay.
    void fail(const QString &problem);

    /// Returns the number of rows that were passed to RowTableModel::collect and aren't shown yet.
    [[nodiscard]] int collectedCount() const { return static_cast<int>(m_collected.size()); }

    /// Replaces the rows with the collected ones. Rows that remain keep their selection. Views are
    /// notified of differences only.
    void showCollected();
    /// Adds the collected rows as the next page.
    void appendCollected();
    void dropCollected();

    /// Updates the texts after names have changed. The rows stay the same.
    void refreshTexts();
    void clear();

    [[nodiscard]] int rowCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] int columnCount(const QModelIndex &parent = {}) const override;
    [[nodiscard]] QVariant data(const QModelIndex &index, int role) const override;
    [[nodiscard]] QVariant headerData(int section, Qt::Orientation orientation,
                                      int role = Qt::DisplayRole) const override;

    [[nodiscard]] const ColumnStyle &styleOf(int column) const;
    /// Returns the initial sort column, or -1 for the server's order.
    [[nodiscard]] int firstOrder() const;
    /// True if the column has its own comparison function, instead of being sorted by text.
    [[nodiscard]] virtual bool hasOrder(int column) const = 0;
    /// Compares two rows with the column's own comparison function.
    [[nodiscard]] virtual bool isLess(int column, int left, int right) const = 0;
    [[nodiscard]] QString rowId(int row) const;
    /// Returns the searchable text of a cell in lower case: the shown text and the exported text.
    [[nodiscard]] virtual QString cellSearchText(int row, int column) const;

    /// For a table shown as rows, sets the function that returns a row's full text. Screen readers,
    /// tooltips and the search use it.
    void setSpokenText(std::function<QString(int row)> text) { m_spokenText = std::move(text); }

    /// Returns the searchable text of all cells.
    [[nodiscard]] QString searchText(int row) const;
    /// Returns the row as the server sent it, or its columns if that is not available.
    [[nodiscard]] virtual QJsonObject rowJson(int row) const;
    /// Returns -1 when there is no such row.
    [[nodiscard]] int rowOf(const QString &id) const;

Q_SIGNALS:
    /// The state, the error text or hasMore has changed.
    void stateChanged();

protected:
    void addColumn(const ColumnStyle &style) { m_styles.push_back(style); }

    /// Registers a collected value. Call it for each one, in the order in which they are stored.
    void addCollected(const QString &id, bool isFirst);

    // These call the Column's functions, and return std::nullopt if an optional one isn't set.

    [[nodiscard]] virtual QString cellText(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<QString> cellToolTip(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<QString> cellExact(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<QString> cellIcon(int row, int column) const = 0;
    [[nodiscard]] virtual std::optional<Tone> cellTone(int row, int column) const = 0;

    // These modify the stored values. `place` is the index of the collected value to move in.

    virtual void insertValue(int row, std::size_t place) = 0;
    /// Returns false if the row has an equal value already.
    virtual bool updateValue(int row, std::size_t place) = 0;
    virtual void removeValues(int row, int count) = 0;
    virtual void dropCollectedValues() = 0;

private:
    struct Collected
    {
        QString id = {};
        std::size_t place = 0;
        bool isFirst = false;
    };

    void setState(State state, const QString &problem = {});
    void rowsChanged(int first, int last);
    [[nodiscard]] QString exactText(int row, int column) const;
    [[nodiscard]] QVariant decorationOf(int row, int column) const;
    /// Removes and returns the collected rows, without duplicates or those in `known`.
    [[nodiscard]] std::vector<Collected> takeCollected(QSet<QString> known);
    /// True if few rows were added or removed, and the others kept their order.
    [[nodiscard]] bool differsLittleFrom(const std::vector<Collected> &wanted) const;
    void updateInPlace(const std::vector<Collected> &wanted);
    /// Inserts a row without emitting signals. The caller must notify the views.
    void insertAt(int row, const Collected &collected);
    /// Removes all rows without emitting signals. The caller must notify the views.
    void removeAll();
    void removeAt(int row);

    std::vector<ColumnStyle> m_styles;
    std::vector<Collected> m_collected;
    /// The ID of each row.
    QStringList m_ids;
    QSet<QString> m_idSet;
    std::function<QString(int row)> m_spokenText;
    State m_state = State::Empty;
    QString m_problem;
    bool m_hasMore = false;
};

} // namespace sb::console
