#include "console/forms/plain_dialog.h"

#include "console/style/text_style.h"
#include "console/widgets/button_key.h"
#include "console/widgets/first_size.h"
#include "console/widgets/tab_order.h"

#include <algorithm>

namespace sb::console {

int PlainDialog::usualWidth(int side) const
{
    ensurePolished();
    const int needed = layout()->totalMinimumSize().width();
    // Only a very long name can need more width than the screen has. In that case, keep the
    // standard width.
    const bool fits = sizeOnScreen(*this, {needed, 0}).width() == needed;
    return std::max(sizeOnScreen(*this, {scaled(560) + side, 0}).width(), fits ? needed : 0);
}

void PlainDialog::addFooter(QBoxLayout &column, QWidget &buttons)
{
    auto *footer = new QFrame(this);
    footer->setProperty("role", QStringLiteral("footer"));
    auto *bar = new QHBoxLayout(footer);
    bar->setContentsMargins(spacing::three, 11, spacing::three, 12);
    bar->addWidget(&buttons);
    column.addWidget(footer);
}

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
