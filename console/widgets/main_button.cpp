#include "console/widgets/main_button.h"

#include "console/style/text_style.h"

#include <QEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

MainButton::MainButton(const QString &text, const QString &what, QWidget &page)
    : QPushButton(text, &page), m_page(page)
{
    setShortcut(QKeySequence::New);
    setToolTip(u"%1 (%2)"_s.arg(what, shortcut().toString(QKeySequence::NativeText)));
}

void MainButton::showEvent(QShowEvent *event)
{
    QPushButton::showEvent(event);
    followOthers();
}

bool MainButton::eventFilter(QObject *watched, QEvent *event)
{
    // Queued, because a button also hides while its page is deleted.
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        QMetaObject::invokeMethod(this, &MainButton::followOthers, Qt::QueuedConnection);
    return QPushButton::eventFilter(watched, event);
}

void MainButton::followOthers()
{
    const QString blue = u"primary"_s;
    bool isOnlyOne = true;
    for (QPushButton *other : m_page.findChildren<QPushButton *>()) {
        if (other == this || other->window() != window() || other->property("tone") != blue)
            continue;
        other->installEventFilter(this);
        isOnlyOne = isOnlyOne && !other->isVisibleTo(&m_page);
    }
    setTone(*this, isOnlyOne ? blue : QString());
}

} // namespace sb::console

#include "moc_main_button.cpp"
