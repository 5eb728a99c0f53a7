// A window with a list and the buttons of its actions.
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

/// Fills the empty `dialog`. The Delete key in the list presses `danger`, if there is one. Returns
/// the column with the heading, the list, and a line that tells how an export has ended.
QVBoxLayout &fillListDialog(PlainDialog &dialog, TablePanel &panel,
                            const std::vector<QPushButton *> &buttons, QPushButton *danger,
                            const ListDialogText &text, const QSize &size);

/// Returns a window that only shows the paragraphs.
[[nodiscard]] QDialog *showParagraphs(const QString &title, const QStringList &paragraphs,
                                      QWidget *parent);

} // namespace sb::console
