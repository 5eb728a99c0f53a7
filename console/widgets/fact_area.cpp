#include "console/widgets/fact_area.h"

#include <algorithm>

#include <QEvent>
#include <QScrollBar>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int maxLines = 26;

} // namespace

FactArea::FactArea(const QString &accessibleName, QWidget *parent)
    : QScrollArea(parent), m_facts(new FactList)
{
    setAccessibleName(accessibleName);
    setWidgetResizable(true);
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::NoFocus);
    m_facts->setProperty("role", u"scrolled"_s);
    setWidget(m_facts);
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
    // The Tab key stops here only if there is something to scroll.
    connect(verticalScrollBar(), &QScrollBar::rangeChanged, this, [this](int least, int most) {
        setFocusPolicy(most > least ? Qt::StrongFocus : Qt::NoFocus);
    });
}

int FactArea::heightForWidth(int width) const
{
    return std::min(m_facts->heightForWidth(width), fontMetrics().height() * maxLines);
}

QSize FactArea::sizeHint() const
{
    const int width = m_facts->sizeHint().width();
    return {width, heightForWidth(width)};
}

QSize FactArea::minimumSizeHint() const
{
    return {m_facts->minimumSizeHint().width(), fontMetrics().height()};
}

bool FactArea::eventFilter(QObject *watched, QEvent *event)
{
    const bool isPassedOn = QScrollArea::eventFilter(watched, event);
    if (watched == m_facts && event->type() == QEvent::LayoutRequest)
        updateGeometry();
    return isPassedOn;
}

} // namespace sb::console

#include "moc_fact_area.cpp"
