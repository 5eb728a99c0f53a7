#include "console/requests/fields/key_card.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"

#include <QEvent>

namespace sb::console {

using namespace Qt::StringLiterals;

QPushButton *linkWithMnemonic(const Action &action, QWidget *parent)
{
    auto *link = new ActionButton(parent);
    link->setAction(action, {});
    link->setText(action.text);
    return link;
}

QString lastSetText(const api::SecretKey &key)
{
    return key.lastSetAt ? tr("set %1").arg(relativeText(*key.lastSetAt)) : QString();
}

KeyCard::KeyCard(QWidget *parent) : QFrame(parent)
{
    setProperty("role", u"card"_s);
    m_area->column().setSpacing(0);
    m_area->widget()->installEventFilter(this);
    auto *last = new QFrame(this);
    last->setProperty("role", u"line"_s);
    last->setLayout(m_links);
    m_links->setContentsMargins(10, 10, 10, 10);
    m_links->addStretch(1);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_area);
    column->addWidget(last);
}

void KeyCard::setHeight(Height height)
{
    m_height = height;
    fitRows();
}

void KeyCard::addLine(QFrame &line, int at)
{
    line.setProperty("role", u"line"_s);
    m_area->column().insertWidget(at, &line);
    // Show the line right away. The layout would only do so later, and a hidden widget loses the
    // focus.
    line.show();
}

QPushButton *KeyCard::addLink(const Action &action)
{
    QPushButton *link = linkWithMnemonic(action, this);
    m_links->insertWidget(m_links->count() - 1, link);
    return link;
}

void KeyCard::fitRows()
{
    bool isFirst = true;
    for (int at = 0; at < m_area->column().count(); ++at) {
        QWidget &line = *m_area->column().itemAt(at)->widget();
        setTone(line, !line.isHidden() && std::exchange(isFirst, false) ? u"first"_s : QString());
    }
    // Both heights deliberately cut through a row, to show that more rows follow.
    const int most = m_height == Height::OfSomeRows ? scaled(264) : QWIDGETSIZE_MAX;
    const int needed = m_area->heightNeeded(isVisible() ? contentsRect().width() : scaled(510));
    m_area->setFixedHeight(m_height == Height::Fixed ? scaled(168) : std::min(needed, most));
}

bool KeyCard::eventFilter(QObject *watched, QEvent *event)
{
    const QEvent::Type type = event->type();
    if (type == QEvent::LayoutRequest || type == QEvent::Resize || type == QEvent::Show)
        QMetaObject::invokeMethod(
            this, [this] { fitRows(); }, Qt::QueuedConnection);
    return QFrame::eventFilter(watched, event);
}

} // namespace sb::console
