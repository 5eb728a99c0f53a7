// A table with a quick filter, an options menu, export, and messages for loading, empty, filtered
// and failed lists. A filter only covers the loaded rows, so the panel requests more while
// filtering: automatically up to a limit, and then when the user asks.
#pragma once

#include "console/style/text_style.h"
#include "console/tables/table_export.h"
#include "console/tables/table_view.h"
#include "console/widgets/busy_bar.h"
#include "console/widgets/empty_state.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QShortcut>
#include <QStackedWidget>
#include <QToolButton>

namespace sb::console {

class TablePanel : public QWidget
{
    Q_OBJECT

public:
    /// `model` must outlive the panel. `name` is the accessible name, and the basis for export file
    /// names.
    TablePanel(TableModel &model, const QString &name, QWidget *parent = nullptr);

    void setEmptyText(const EmptyStateText &text);
    /// Sets what the rows are called, e.g. `agent` and `agents`. Default: `row` and `rows`.
    void setRowName(const QString &one, const QString &many);

    /// Focuses the list, even if its rows haven't arrived yet.
    void takeFocus();

    /// Moves the focus from the quick filter to the selected row, or to the first one.
    void enterList();

    /// Layout to the left of the quick filter, for buttons and filters of the page.
    [[nodiscard]] QHBoxLayout &bar() { return *m_bar; }

    /// Detaches the toolbar with the filter and options, so that the caller can place it elsewhere.
    [[nodiscard]] QWidget &takeTools();

    /// Shows list rows instead of columns, below a search field with this placeholder. If the
    /// placeholder is empty, the field only appears after Ctrl+F. Exports include all columns from
    /// `firstExported` on.
    void showAsRows(const std::function<ListRow(int row)> &rowAt, const QString &placeholder,
                    int firstExported = 0);
    /// Adds filters or a note between the search field and the rows.
    void addAboveRows(QWidget &widget);

    [[nodiscard]] TableView &view() { return *m_view; }

    [[nodiscard]] TableFilterModel &filter() { return *m_filter; }

    [[nodiscard]] QLineEdit &quickFilter() { return *m_quickFilter; }

    /// Turns the quick filter into a server-side search. The page must send its text to the server,
    /// and call `enterList` when the rows have arrived.
    void searchOnServer();

    void setSlow(bool isSlow);
    /// Returns the current view for tests and screen readers: `table`, `loading`, `empty`,
    /// `filtered` or `failed`.
    [[nodiscard]] QString shownState() const;
    /// Asks for a file, and exports to it.
    void chooseExport();
    /// Exports the loaded rows that match the filters. A notice reports the result.
    void exportTo(const QString &path);

Q_SIGNALS:
    void refreshWanted();
    /// Asks the owner to load `rows` more rows.
    void moreWanted(int rows);
    /// The user pressed the button of the empty state.
    void emptyActionTriggered();
    void noticeRaised(const QString &text);
    /// Emitted with the number of rows for display, e.g. `25` or `100+`. `count` is empty if there
    /// are no rows.
    void countChanged(const QString &count);

protected:
    /// Moves the focus to the list if the focused button hides itself after a click.
    bool focusNextPrevChild(bool next) override;

private:
    void makeBar(const QString &name);
    void makeOptions();
    void find();
    void showPlaceholder(const QString &text);

    [[nodiscard]] QString rows(int count) const { return counted(count, m_rowName, m_rowsName); }

    void update();
    void updateCount();
    [[nodiscard]] EmptyStateText filteredText() const;
    /// True while the panel keeps loading rows because too few of them match the filter to fill the
    /// view.
    [[nodiscard]] bool isSearching() const;
    void searchOn();
    void searchFurther();
    void emptyActionPressed();

    TableModel &m_model;
    QString m_name;
    QString m_rowName;
    QString m_rowsName;
    TableFilterModel *m_filter;
    QWidget *m_tools;
    QHBoxLayout *m_bar;
    QLineEdit *m_quickFilter;
    QShortcut *m_findKey;
    QToolButton *m_options;
    BusyBar *m_busy;
    QStackedWidget *m_stack;
    TableView *m_view;
    EmptyState *m_emptyState;
    QLabel *m_count;
    QPushButton *m_further;
    EmptyStateText m_emptyText;
    /// Pause after typing, and before the next request for rows.
    QTimer m_searchPause;
    /// Number of rows to search before the user must confirm.
    int m_searchLimit = 0;
    /// The first exported column. Only set by `showAsRows`.
    std::optional<int> m_firstExported;
};

} // namespace sb::console
