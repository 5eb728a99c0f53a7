#include "console/parts/detail.h"

#include <QEvent>
#include <QScrollBar>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

QPushButton *makeFooterButton(const QString &name, const QString &text, const QString &what,
                              QWidget *footer)
{
    auto *button = new QPushButton(text, footer);
    button->setObjectName(name);
    button->setToolTip(what);
    button->setAutoDefault(false);
    return button;
}

} // namespace

Detail::Detail(const QString &name, QWidget *parent)
    : QWidget(parent), m_headline(new Headline(name, TextRole::Title, this)),
      m_sections(new QVBoxLayout), m_footer(new QFrame(this)),
      m_bar(new QBoxLayout(QBoxLayout::LeftToRight, m_footer)), m_links(new QHBoxLayout),
      m_buttons(new QHBoxLayout)
{
    auto *content = new QWidget(this);
    auto *body = new QVBoxLayout(content);
    // Subtract the area's one-pixel focus frame from the margins.
    body->setContentsMargins(sideOfDetail - 1, 20, sideOfDetail - 1, spacing::two);
    body->setSpacing(15);
    body->addWidget(m_headline);
    body->addLayout(m_sections);
    body->addStretch(1);
    m_sections->setSpacing(spacing::two);
    m_area = new ReadingArea(name, content, this);
    m_area->setObjectName(u"story"_s);
    m_area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_footer->setProperty("role", u"footer"_s);
    m_footer->installEventFilter(this);
    m_bar->setContentsMargins(sideOfDetail, 12, sideOfDetail, 11);
    m_bar->setSpacing(spacing::one);
    for (QHBoxLayout *half : {m_links, m_buttons}) {
        half->setSpacing(spacing::one);
        half->addStretch(1);
        m_bar->addLayout(half);
    }
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(0);
    column->addWidget(m_area, 1);
    column->addWidget(m_footer);
}

QPushButton *Detail::addLink(const QString &name, const QString &text, const QString &what)
{
    QPushButton *link = makeFooterButton(name, text, what, m_footer);
    setTone(*link, u"quiet"_s);
    m_links->insertWidget(m_links->count() - 1, link);
    return link;
}

QPushButton *Detail::addButton(const QString &name, const QString &text, const QString &what)
{
    QPushButton *button = makeFooterButton(name, text, what, m_footer);
    m_buttons->addWidget(button);
    return button;
}

void Detail::moveToEnd(QPushButton &button)
{
    const bool isLink = m_links->indexOf(&button) >= 0;
    QHBoxLayout *half = isLink ? m_links : m_buttons;
    half->removeWidget(&button);
    half->insertWidget(half->count() - (isLink ? 1 : 0), &button);
}

void Detail::scrollToTop()
{
    m_area->verticalScrollBar()->setValue(0);
}

QSize Detail::minimumSizeHint() const
{
    return {std::max(m_links->sizeHint().width(), m_buttons->sizeHint().width()) + 2 * sideOfDetail,
            QWidget::minimumSizeHint().height()};
}

bool Detail::eventFilter(QObject *watched, QEvent *event)
{
    if (watched == m_footer &&
        (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)) {
        const int needed = m_links->sizeHint().width() + m_buttons->sizeHint().width() +
                           spacing::one + 2 * sideOfDetail;
        m_bar->setDirection(needed <= width() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    }
    return QWidget::eventFilter(watched, event);
}

} // namespace sb::console

#include "moc_detail.cpp"
