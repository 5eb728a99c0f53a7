// Base of administration pages: a list of objects, its selection, and dialogs that change it.
#pragma once

#include "console/forms/confirm_dialog.h"
#include "console/pages/table_page.h"
#include "console/session/session.h"

#include <functional>

#include <QComboBox>

namespace sb::console {

class ObjectPage : public TablePage
{
    Q_OBJECT

public:
    ObjectPage(const PageInfo &info, const PageContext &context, QWidget *parent);
    ~ObjectPage() override;

protected:
    /// Called once, after the model was created. With `detail` beside the list, a row is always
    /// selected, if there is one. Without it, the page is a table.
    void showObjects(TableModel &model, const EmptyStateText &empty, QWidget *detail);

    /// Adds a list of choices above the table at that index. The server filters by its current
    /// data.
    void addFilter(int at, QComboBox &choices, const QString &name, const QString &title,
                   const QString &what);

    /// Shows the details of the row and enables the matching buttons.
    virtual void showRow(int row) = 0;
    /// Selects the object as soon as the list has it, and removes filters that hide it.
    void select(const QUuid &id);
    /// The same for the object of a link. The page tells if it is missing.
    void selectLinked(const QString &id);
    /// Returns the row that shows the object with this ID, or -1.
    [[nodiscard]] virtual int rowShowing(const QString &id);
    /// Selects the same object again, at its new position.
    void received() override;
    void showCurrentRow();
    /// Returns -1 when no row is selected.
    [[nodiscard]] int currentRow();

    /// Opens the dialog over the window. The list is refreshed when the user accepts it, and a
    /// new object is selected.
    void openDialog(QDialog *dialog, const QString &notice = {});
    void confirm(const Confirmation &confirmation, ConfirmDialog::Action action,
                 const QString &notice);

private:
    /// Returns false if the list does not have the object of `select`.
    bool selectWanted();

    /// Selects the row at the place of the former one.
    void selectAnother();

    /// The last selected row, as it was displayed.
    int m_place = 0;
    /// The object of a link is missing, and no other one may pass for it.
    bool m_isLinkBroken = false;
    /// Id of the object to select.
    QString m_wantedId;
    bool m_isLinked = false;
    /// Id of the object in the details.
    QString m_shownId;
};

} // namespace sb::console
