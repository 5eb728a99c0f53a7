#include "console/widgets/page_heading.h"

#include "console/style/colours.h"
#include "console/style/text_style.h"

#include <algorithm>

#include <QEvent>
#include <QPainter>
#include <QStyle>
#include <QVBoxLayout>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Paints its own tabs, because a style sheet can't make only the current tab bold without
/// truncating its text.
class PillTabs final : public QTabBar
{
public:
    using QTabBar::QTabBar;

protected:
    [[nodiscard]] QSize tabSizeHint(int at) const override
    {
        // Always use the bold width, so that no tab moves when another one is selected.
        const QFontMetrics metrics(fontOf(TextRole::Strong));
        return {metrics.size(Qt::TextShowMnemonic, tabText(at)).width() + 22, scaled(28)};
    }

    [[nodiscard]] QSize minimumTabSizeHint(int at) const override { return tabSizeHint(at); }

    void paintEvent(QPaintEvent *) override
    {
        const Colours &colours = currentColours();
        const int keys = style()->styleHint(QStyle::SH_UnderlineShortcut, nullptr, this)
                             ? Qt::TextShowMnemonic
                             : Qt::TextHideMnemonic;
        QPainter painter(this);
        painter.setRenderHint(QPainter::Antialiasing);
        for (int at = 0; at < count(); ++at) {
            const bool isCurrent = at == currentIndex();
            const QRectF place = QRectF(tabRect(at)).adjusted(1.5, 0.5, -1.5, -0.5);
            if (isCurrent) {
                painter.setPen(hasFocus() ? colours.accent : colours.hover);
                painter.setBrush(colours.hover);
                painter.drawRoundedRect(place, 6, 6);
            }
            painter.setFont(fontOf(isCurrent ? TextRole::Strong : TextRole::Body));
            painter.setPen(isCurrent ? colours.text : colours.muted);
            painter.drawText(tabRect(at), Qt::AlignCenter | keys, tabText(at));
        }
    }
};

} // namespace

PageHeading::PageHeading(const QString &title, QWidget *parent)
    : QFrame(parent), m_title(makeLabel(TextRole::Heading, title, this)),
      m_count(makeLabel(TextRole::Muted, {}, this)), m_tabs(new PillTabs(this)),
      m_row(new QHBoxLayout), m_actions(new QHBoxLayout)
{
    setProperty("role", u"header"_s);
    m_title->setMinimumHeight(scaled(spacing::four));
    m_title->setContentsMargins(0, 0, spacing::one + spacing::half, 0);
    m_count->setObjectName(u"count"_s);
    m_tabs->setObjectName(u"tabs"_s);
    m_tabs->setAccessibleName(tr("Tabs"));
    m_tabs->setAccessibleDescription(tr("The selected tab is shown below."));
    m_tabs->setExpanding(false);
    m_tabs->setUsesScrollButtons(false);
    m_tabs->setFocusPolicy(Qt::TabFocus);
    m_tabs->hide();
    m_actions->setSpacing(spacing::one);
    m_row->setSpacing(spacing::one);
    m_row->addWidget(m_title);
    m_row->addWidget(m_count);
    m_row->addWidget(m_tabs, 0, Qt::AlignVCenter);
    m_row->addStretch(1);
    m_actions->setAlignment(Qt::AlignRight);
    m_line->setSpacing(spacing::one);
    m_line->addLayout(m_row, 1);
    m_line->addLayout(m_actions);
    auto *column = new QVBoxLayout(this);
    column->setContentsMargins(20, 12, 20, 11);
    column->setSpacing(spacing::one);
    column->addLayout(m_line);
    connect(m_tabs, &QTabBar::currentChanged, this,
            [this](int at) { Q_EMIT tabChosen(m_tabs->tabData(at).toString()); });
}

void PageHeading::setTabs(const std::vector<HeadingTab> &tabs, const QString &currentId)
{
    const QSignalBlocker quiet(m_tabs);
    m_shownTabs = tabs;
    while (m_tabs->count() > std::ssize(tabs))
        m_tabs->removeTab(m_tabs->count() - 1);
    int at = 0;
    for (const HeadingTab &tab : tabs) {
        if (at == m_tabs->count())
            m_tabs->addTab(QString());
        m_tabs->setTabData(at, tab.id);
        m_tabs->setTabToolTip(at, tab.tip);
        if (tab.id == currentId)
            m_tabs->setCurrentIndex(at);
        ++at;
    }
    m_tabs->setVisible(tabs.size() > 1);
    showTitles();
}

void PageHeading::showTitles()
{
    int at = 0;
    for (const HeadingTab &tab : m_shownTabs) {
        const QString count = at == m_tabs->currentIndex() ? m_count->text() : QString();
        m_tabs->setTabText(at++, u"%1 %2"_s.arg(tab.title, count).trimmed());
    }
    m_count->setVisible(m_tabs->isHidden());
}

void PageHeading::setTools(QWidget &tools)
{
    m_tools = &tools;
    m_row->addWidget(m_tools);
    arrange();
}

void PageHeading::setCount(const QString &count)
{
    m_count->setText(count);
    showTitles();
}

int PageHeading::widthOfTitle() const
{
    const QWidget *afterTitle = m_tabs->isHidden() ? static_cast<QWidget *>(m_count) : m_tabs;
    return m_title->sizeHint().width() + afterTitle->sizeHint().width() + spacing::one;
}

void PageHeading::arrange()
{
    const int spare = width() - 2 * layout()->contentsMargins().left() - widthOfTitle() -
                      spacing::one - m_actions->sizeHint().width();
    m_line->setDirection(spare < 0 ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    if (!m_tools)
        return;
    const bool isBelow = m_tools->sizeHint().width() + spacing::two > spare;
    if (isBelow == m_areToolsBelow)
        return;
    m_areToolsBelow = isBelow;
    if (isBelow) {
        m_row->removeWidget(m_tools);
        layout()->addWidget(m_tools);
    } else {
        layout()->removeWidget(m_tools);
        m_row->addWidget(m_tools);
    }
}

QSize PageHeading::minimumSizeHint() const
{
    const int widest = std::max({widthOfTitle(), m_actions->sizeHint().width(),
                                 m_tools ? m_tools->minimumSizeHint().width() : 0});
    return {widest + 2 * layout()->contentsMargins().left(), layout()->totalMinimumSize().height()};
}

bool PageHeading::event(QEvent *event)
{
    const bool isHandled = QFrame::event(event);
    if (event->type() == QEvent::LayoutRequest || event->type() == QEvent::Resize)
        arrange();
    return isHandled;
}

} // namespace sb::console

#include "moc_page_heading.cpp"
