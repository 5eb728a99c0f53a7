#include "console/forms/plain_dialog.h"

#include "console/widgets/button_key.h"
#include "console/widgets/tab_order.h"

namespace sb::console {

bool PlainDialog::focusNextPrevChild(bool next)
{
    return moveFocusIn(*this, next);
}

void PlainDialog::keyPressEvent(QKeyEvent *event)
{
    if (!pressFocusedButton(*this, *event))
        QDialog::keyPressEvent(event);
}

} // namespace sb::console

#include "moc_plain_dialog.cpp"
