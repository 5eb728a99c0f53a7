#include "console/widgets/button_box.h"

#include <QAbstractButton>

namespace sb::console {

void ButtonBox::changeEvent(QEvent *event)
{
    QList<QAbstractButton *> hidden = buttons();
    // Only count explicitly hidden buttons. One that was never shown or hidden also reports
    // isHidden() until its parent is shown.
    hidden.removeIf([](const QAbstractButton *button) {
        return !button->isHidden() || !button->testAttribute(Qt::WA_WState_ExplicitShowHide);
    });
    QWidget *focused = window()->focusWidget();
    const bool isInside = focused && isAncestorOf(focused);
    QDialogButtonBox::changeEvent(event);
    for (QAbstractButton *button : hidden)
        button->hide();
    if (isInside && window()->focusWidget() != focused)
        focused->setFocus();
}

} // namespace sb::console

#include "moc_button_box.cpp"
