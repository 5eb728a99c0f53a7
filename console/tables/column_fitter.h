// Distributes a table's width among its columns, so that no text is truncated while there is spare
// space. Widths that the user has set are kept. A narrow table omits the least important columns
// first. Columns that the user has chosen are the last to go.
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
    /// The column's width when the table has no spare space.
    int usual = 0;
    /// Width at which no text is cut.
    int whole = 0;
    /// Gets 1.5 times the usual share, and is never omitted.
    bool isName = false;
    /// The user set the width, so the column keeps `usual` and is never omitted.
    bool isFixed = false;
    /// Columns with the highest rank are omitted first. Within a rank, later columns go first.
    int rank = 0;
};

/// Returns the width of each column. Columns with short texts get all they need, and the others
/// share the remaining width in proportion to their usual widths. Any width that is left over goes
/// to the last column.
[[nodiscard]] std::vector<int> sharedWidths(const std::vector<ColumnNeed> &columns, int room);
/// Returns the indexes of the columns to omit so that the others fit. At least three are kept.
[[nodiscard]] std::set<std::size_t> columnsWithoutRoom(const std::vector<ColumnNeed> &columns,
                                                       int room);

class ColumnFitter : public QObject
{
    Q_OBJECT

public:
    /// Becomes a child of `view`.
    explicit ColumnFitter(TableView &view);

    void fit();
    /// Schedules `fit` for after the current event. A column isn't narrowed just because its texts
    /// have become shorter, since the table would then shift with every refresh.
    void fitSoon();

    /// Discards the measured widths, e.g. because a new filter has changed the rows.
    void forgetTexts() { m_whole.clear(); }

    /// Columns that are hidden only because there is no room for them.
    [[nodiscard]] const std::set<int> &leftOut() const { return m_leftOut; }

    void forgetLeftOut() { m_leftOut.clear(); }

    /// Columns that the user has enabled in the menu, or moved forward.
    [[nodiscard]] const std::set<int> &chosenColumns() const { return m_chosen; }

    void setChosenColumns(std::set<int> columns) { m_chosen = std::move(columns); }

    /// Records that the user has shown the column or moved it forward (`isWanted`), or has hidden
    /// it.
    void followChoice(int column, bool isWanted);

    /// Columns with a width that the user has set.
    [[nodiscard]] const std::set<int> &fixedColumns() const { return m_fixed; }

    void setFixedColumns(std::set<int> columns);
    /// Returns the column's width when the table has no spare space.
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
    /// The largest measured text width of each column.
    std::vector<int> m_whole;
    /// The heading width of each column.
    std::vector<int> m_least;
    std::set<int> m_leftOut;
    bool m_isFitting = false;
    QTimer m_soon;
};

} // namespace sb::console
