// Base class for dialogs. Tab follows the visual order, and Enter presses the focused button.
#pragma once

#include <QBoxLayout>
#include <QDialog>

namespace sb::console {

class PlainDialog : public QDialog
{
    Q_OBJECT

public:
    using QDialog::QDialog;

    /// Appends a button bar to `column`, which must have no margins.
    void addFooter(QBoxLayout &column, QWidget &buttons);

protected:
    /// Returns the standard form width, or more if the content needs it. `side` is the width of a
    /// second column, if any.
    [[nodiscard]] int usualWidth(int side = 0) const;

    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace sb::console
