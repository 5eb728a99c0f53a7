// A window with a list and its action buttons.
#pragma once

#include "console/forms/plain_dialog.h"
#include "console/tables/table_panel.h"

namespace sb::console {

struct ListDialogText
{
    QString title = {};
    /// Tool tip of the button that closes the window.
    QString close = {};
};

/// Fills the empty `dialog`. Pressing Delete in the list clicks `danger`, if there is one. Returns
/// the layout that contains the heading, the list, and a line for the result of an export.
QVBoxLayout &fillListDialog(PlainDialog &dialog, TablePanel &panel,
                            const std::vector<QPushButton *> &buttons, QPushButton *danger,
                            const ListDialogText &text, const QSize &size);

/// Returns a dialog that displays `paragraphs` as read-only text.
[[nodiscard]] QDialog *showParagraphs(const QString &title, const QStringList &paragraphs,
                                      QWidget *parent);

} // namespace sb::console
