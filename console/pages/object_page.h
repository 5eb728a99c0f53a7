// The part of RecordPage that does not depend on the type of the objects: the list, its selection,
// the detail, and dialogs that change them.
#pragma once

#include "console/pages/detail_loader.h"
#include "console/pages/record_table.h"

#include <QComboBox>

namespace sb::console {

class DetailView;

class ObjectPage : public TablePage
{
    Q_OBJECT

public:
    ObjectPage(const PageInfo &info, const PageContext &context, QWidget *parent);
    ~ObjectPage() override;

    [[nodiscard]] NameDirectory &names() { return m_names; }

    /// Shows only the rows that match `filter`, which gives the texts of columns, such as
    /// `status=offline`. If `filter` is an ID, selects that object instead.
    void open(const QString &filter) override;

    /// Returns additional data about the selected object, for use in `sections`. `call(context,
    /// done)` fetches it once for each `key`, and again on each refresh. `sections` runs again when
    /// the data arrives.
    ///
    ///     const auto jobs = page.load<client::Page<Job>>(u"jobs"_s, callOf(…, filter, request));
    ///     Section section{.title = tr("Jobs"), .text = jobs.text};
    ///     if (jobs) …
    template <typename V, typename Call> Loaded<V> load(const QString &key, const Call &call)
    {
        return m_loader.load<V>(key, call);
    }

    /// Returns a link callback that opens a dialog. If the dialog is accepted, the page shows
    /// `notice` and reloads the list and the details.
    [[nodiscard]] Callback opening(const std::function<QDialog *(QWidget *parent)> &dialog,
                                   const QString &notice = {});
    /// Like `opening`, but the callback asks for confirmation and then runs `call`.
    [[nodiscard]] Callback asking(const Confirmation &question, const ConfirmDialog::Action &call,
                                  const QString &notice = {});

    /// Returns a callback for a section's `exportAll`. `name` describes the rows, e.g. `sessions`.
    template <typename T>
    [[nodiscard]] Callback exporting(const QString &name, const std::vector<Column<T>> &columns,
                                     const std::vector<T> &rows)
    {
        return [=, this] {
            const auto table = std::make_shared<RowTableModel<T>>(columns);
            table->setRows(rows);
            exportRows(name, table);
        };
    }

    /// Turns an action on another kind of object, such as “Revoke…”, into an Action for a line in a
    /// card.
    template <typename T>
    [[nodiscard]] Action actionFor(const T &object, const RecordAction<T> &action)
    {
        return {.name = action.name,
                .text = QString(action.text).remove(u'&'),
                .run = [=, this] { follow(beginAction(object, action, window())); },
                .what = action.what};
    }

protected:
    /// `table` must be a child of the page.
    void showRecords(RecordTable &table);
    /// Updates the list and the details once the names for their IDs have loaded.
    void refreshTexts();
    /// Returns the ID to show under “Details”. An empty string omits that line.
    [[nodiscard]] virtual QString shownId(int row) const;
    /// Adds a widget across the page, between the header and the list.
    void addBand(QWidget &band);

    void fetchRelated() override;
    void fetch(const client::PageRequest &page) override;

    /// Inserts a filter combo box at index `at` in the bar above the table. The filtering happens
    /// on the server, based on the selected entry's data.
    void addFilter(int at, QComboBox &choices, const QString &name, const QString &title,
                   const QString &what);

    /// Selects the object as soon as the list has it, and removes filters that hide it.
    void select(const QUuid &id);
    /// Like `select`, for the target of a link. Shows a notice if the object is missing.
    void selectLinked(const QString &id);
    /// Returns the row that shows the object with this ID, or -1.
    [[nodiscard]] virtual int rowShowing(const QString &id);
    /// Reselects the previously selected object, which may have moved to another row.
    void received() override;
    void showCurrentRow();
    /// Returns -1 when no row is selected.
    [[nodiscard]] int currentRow();

    /// Opens `dialog` over the window. If the user accepts it, the list is refreshed, and any
    /// object that it created is selected.
    void openDialog(QDialog *dialog, const QString &notice = {});
    void confirm(const Confirmation &confirmation, ConfirmDialog::Action action,
                 const QString &notice);

private:
    void exportRows(const QString &name, const std::shared_ptr<TableModel> &rows);
    void showList();
    void addToHeader(const RecordTable::Button &spec, const std::function<void()> &press);
    void makeHeader();
    void makeFooter();
    void addDetailButton(std::size_t action);
    void fillMenu(QMenu &menu);
    void activateRow();
    /// Clicks the button of the first available action that has `flag` set. Returns false if there
    /// is none.
    bool pressFirst(bool RecordTable::Button::*flag);
    void follow(const RecordTable::Begun &action);
    /// Shows the details of the row and enables the matching buttons.
    void showRow(int row);
    /// Selects the object that was passed to `select`. Returns false if it isn't in the list.
    bool selectWanted();

    /// If no row is selected, selects the one at the position of the previous selection.
    void selectAnother();

    NameDirectory m_names{session()};
    RecordTable *m_table = nullptr;
    DetailView *m_view = nullptr;
    DetailLoader m_loader{[this] { showCurrentRow(); }};
    /// One button for each action, or null if the action is in the header.
    std::vector<QPushButton *> m_buttons;
    /// The display position of the most recently selected row.
    int m_selectedRow = 0;
    /// A link's target is missing. No other row is selected automatically, so that it can't be
    /// mistaken for the target.
    bool m_isLinkBroken = false;
    /// Id of the object to select.
    QString m_wantedId;
    bool m_isLinked = false;
    /// Id of the object in the details.
    QString m_shownId;
};

} // namespace sb::console
