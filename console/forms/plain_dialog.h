// Base of dialogs. The Tab key follows the order of the screen, and Enter presses the button that
// has the focus.
#pragma once

#include <QDialog>

namespace sb::console {

class PlainDialog : public QDialog
{
    Q_OBJECT

public:
    using QDialog::QDialog;

protected:
    bool focusNextPrevChild(bool next) override;
    void keyPressEvent(QKeyEvent *event) override;
};

} // namespace sb::console
