// Shares the width of a table among its columns, so that no text is cut beside empty space. Widths
// that the user has set stay. A narrow table leaves out the columns that are needed least. Those
// that the user has asked for stay longest.
#pragma once

#include <set>
#include <utility>
#include <vector>

#include <QObject>
#include <QTimer>

namespace sb::console {

class TableView;

/// Widths in pixels.
struct ColumnNeed
{
    /// Width of the heading. The column is never narrower.
    int min = 0;
    /// Width of a column in a table without spare width.
    int usual = 0;
    /// Width at which no text is cut.
    int whole = 0;
    /// Gets half as much again, and is never left out.
    bool isName = false;
    /// Set by the user: the column keeps `usual`, and is never left out.
    bool isFixed = false;
    /// The highest rank is left out first, and the last columns of a rank.
    int rank = 0;
};

/// Returns the width of each column. Short texts are shown whole, and long ones share the rest in
/// proportion to their usual widths. Width that no text needs goes to the last column.
[[nodiscard]] std::vector<int> sharedWidths(const std::vector<ColumnNeed> &columns, int room);
/// Returns the places of the columns to leave out, so that the others fit. At least three stay.
[[nodiscard]] std::set<std::size_t> columnsWithoutRoom(const std::vector<ColumnNeed> &columns,
                                                       int room);

class ColumnFitter : public QObject
{
    Q_OBJECT

public:
    /// Becomes a child of `view`.
    explicit ColumnFitter(TableView &view);

    void fit();
    /// Fits after all changes of the current event. Does not narrow a column whose texts have
    /// become shorter, because the table would move with every refresh.
    void fitSoon();

    /// Drops the measured widths, e.g. because another filter has brought other rows.
    void forgetTexts() { m_whole.clear(); }

    /// Columns that are hidden only because there is no room for them.
    [[nodiscard]] const std::set<int> &leftOut() const { return m_leftOut; }

    void forgetLeftOut() { m_leftOut.clear(); }

    /// Columns that the user has shown in the menu, or moved forward.
    [[nodiscard]] const std::set<int> &chosenColumns() const { return m_chosen; }

    void setChosenColumns(std::set<int> columns) { m_chosen = std::move(columns); }

    /// The user has shown the column or moved it forward, or has hidden it.
    void followChoice(int column, bool isWanted);

    /// Columns with a width that the user has set.
    [[nodiscard]] const std::set<int> &fixedColumns() const { return m_fixed; }

    void setFixedColumns(std::set<int> columns);
    /// Returns the width of the column in a table without spare width.
    [[nodiscard]] int usualWidth(int column) const;
    /// Returns the visible columns and those that are left out, in their order on the screen.
    [[nodiscard]] std::vector<int> wantedColumns() const;

Q_SIGNALS:
    void widthSetByUser();

private:
    [[nodiscard]] int rankOf(int column) const;
    void followResize(int column, int before, int now);
    void fillWithLast();

    TableView &m_view;
    std::set<int> m_chosen;
    std::set<int> m_fixed;
    /// Largest measured width by column.
    std::vector<int> m_whole;
    /// Width of the heading by column.
    std::vector<int> m_least;
    std::set<int> m_leftOut;
    bool m_isFitting = false;
    QTimer m_soon;
};

} // namespace sb::console
