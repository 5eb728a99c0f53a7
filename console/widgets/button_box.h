// A button box that keeps its hidden buttons hidden, and its focus, when the theme changes. Qt
// briefly hides all buttons then, and shows them all again.
#pragma once

#include <QDialogButtonBox>

namespace sb::console {

class ButtonBox final : public QDialogButtonBox
{
    Q_OBJECT

public:
    using QDialogButtonBox::QDialogButtonBox;

protected:
    void changeEvent(QEvent *event) override;
};

} // namespace sb::console
