// Table view with sorting, movable and hideable columns, and copying of rows as text or JSON. The
// layout can be saved and restored.
#pragma once

#include "console/parts/row.h"
#include "console/tables/column_fitter.h"
#include "console/tables/table_filter_model.h"

#include <set>
#include <vector>

#include <QTableView>

namespace sb::console {

class TableView : public QTableView
{
    Q_OBJECT

public:
    explicit TableView(QWidget *parent = nullptr);

    void setTable(TableFilterModel &model);

    [[nodiscard]] TableFilterModel *table() const { return m_table; }

    /// Paints each row as a single list item instead of as columns. `rowAt` receives a TableModel
    /// row.
    void showAsRows(const std::function<ListRow(int row)> &rowAt);

    [[nodiscard]] bool showsRows() const { return static_cast<bool>(m_rowAt); }

    void scrollTo(const QModelIndex &index, ScrollHint hint = EnsureVisible) override;

    /// Calls `change`, which replaces rows, and keeps the topmost visible row in place.
    void keepScrollPositionDuring(const std::function<void()> &change);

    /// Returns the visible columns in display order.
    [[nodiscard]] std::vector<int> shownColumns() const;

    /// Like shownColumns(), but includes the columns that don't fit in the window. Copies and
    /// exports use these.
    [[nodiscard]] std::vector<int> wantedColumns() const
    {
        return showsRows() ? m_columnsOfRows : m_fitter->wantedColumns();
    }

    /// Returns the row of the TableModel, or -1.
    [[nodiscard]] int currentSourceRow() const;
    /// Returns the selected rows of the TableModel, in the displayed order.
    [[nodiscard]] std::vector<int> selectedSourceRows() const;
    /// Lets the user select several rows.
    void allowSeveral();
    /// Selects a TableModel row. Passing -1, or a row that a filter hides, clears the selection.
    void selectSourceRow(int row);

    [[nodiscard]] QByteArray saveLayout() const;
    /// Restores a layout from `saveLayout`. It's ignored if it can't be parsed, or was saved for a
    /// different set of columns.
    void restoreLayout(const QByteArray &layout);
    /// Adds entries that show and filter columns. `column` is the one under the mouse, or -1.
    void fillColumnMenu(QMenu &menu, int column = -1);
    /// Opens a dialog for the column filter. The table is filtered during typing.
    void askForFilter(int column);

    /// Returns the width that the texts of the column need, measured on the first rows.
    [[nodiscard]] int widthOfTexts(int column) const { return sizeHintForColumn(column); }

    /// Room for the header and one row.
    [[nodiscard]] QSize minimumSizeHint() const override;
    /// Room for all rows, unless there are very many.
    [[nodiscard]] QSize sizeHint() const override;
    /// Returns the height of the table with that number of rows.
    [[nodiscard]] int heightFor(int rows) const;

    /// Shows or hides a column, like the user does in the menu.
    void showColumn(int column, bool isWanted);

    /// True when more rows exist than are visible.
    [[nodiscard]] bool isFull() const;

public Q_SLOTS:
    void copyAsText();
    void copyAsJson();

Q_SIGNALS:
    void layoutChangedByUser();
    void rowActivated(int sourceRow);
    /// Also emitted with -1 when the selected row is removed. No other row is selected
    /// automatically.
    void currentSourceRowChanged(int sourceRow);
    /// The last loaded row is visible.
    void endReached();
    /// Lets the page add actions for the row.
    void contextMenuWanted(QMenu *menu, int sourceRow);

protected:
    QModelIndex moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers) override;
    void keyPressEvent(QKeyEvent *event) override;
    void contextMenuEvent(QContextMenuEvent *event) override;
    void currentChanged(const QModelIndex &current, const QModelIndex &previous) override;
    void rowsAboutToBeRemoved(const QModelIndex &parent, int start, int end) override;
    void reset() override;
    void resizeEvent(QResizeEvent *event) override;
    void showEvent(QShowEvent *event) override;
    void focusInEvent(QFocusEvent *event) override;

private:
    [[nodiscard]] QByteArray columnSignature() const;
    void applyFirstLayout();
    void checkForEnd();
    void addFilters(QMenu &menu, int column);
    void reportLostSelection();
    void followTexts();
    /// Sets the heights of the displayed rows near `row`. Measuring all rows would freeze the
    /// window.
    void fitRowsAround(int row);

    TableFilterModel *m_table = nullptr;
    ColumnFitter *m_fitter;
    /// Takes a display row, not a source row.
    std::function<ListRow(int row)> m_rowAt;
    std::vector<int> m_columnsOfRows;
    bool m_isRestoring = false;
    bool m_isFittingRows = false;
    bool m_hasCurrent = false;
};

} // namespace sb::console
