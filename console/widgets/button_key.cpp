#include "console/widgets/button_key.h"

#include <QPushButton>
#include <QShortcut>

namespace sb::console {

bool isEnter(const QKeyEvent &event)
{
    return event.key() == Qt::Key_Return || event.key() == Qt::Key_Enter;
}

bool pressFocusedButton(const QWidget &window, QKeyEvent &event)
{
    auto *button = qobject_cast<QPushButton *>(window.focusWidget());
    if (!isEnter(event) || !button)
        return false;
    event.accept();
    if (!event.isAutoRepeat())
        button->click();
    return true;
}

void addKeyTo(QWidget &part, const QKeySequence &key, const std::function<void()> &action)
{
    auto *shortcut = new QShortcut(key, &part, &part, action, Qt::WidgetWithChildrenShortcut);
    shortcut->setAutoRepeat(false);
}

} // namespace sb::console
