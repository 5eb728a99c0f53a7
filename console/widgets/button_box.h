// A button box that preserves the focus and keeps hidden buttons hidden when the theme changes. On
// a theme change, QDialogButtonBox briefly hides all buttons and then shows all of them.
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
