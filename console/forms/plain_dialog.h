// Base of dialogs. The Tab key follows the order of the screen, and Enter presses the button that
// has the focus.
#pragma once

#include <QBoxLayout>
#include <QDialog>

namespace sb::console {

class PlainDialog : public QDialog
{
    Q_OBJECT

public:
    using QDialog::QDialog;

    /// Ends `column`, which has no margins, with a bar for the buttons.
    void addFooter(QBoxLayout &column, QWidget &buttons);

protected:
    /// Returns the width of all forms, or more if the content cannot be so narrow. `side` is the
    /// width of a second column.
    [[nodiscard]] int usualWidth(int side = 0) const;

    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace sb::console
