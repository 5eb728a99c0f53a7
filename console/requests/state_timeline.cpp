#include "console/requests/state_timeline.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/icon_label.h"

namespace sb::console {

using namespace Qt::StringLiterals;

StateTimeline::StateTimeline(QWidget *parent) : QScrollArea(parent)
{
    setWidgetResizable(true);
    setFrameShape(NoFrame);
    setAccessibleName(tr("Timeline"));
    renewEachMinute(this, [this] { renewTimes(); });
}

void StateTimeline::show(const std::vector<TimelineEntry> &entries)
{
    if (entries == m_entries && widget())
        return renewTimes();
    m_entries = entries;
    m_times.clear();
    auto *content = new QWidget;
    content->setProperty("role", u"scrolled"_s);
    auto *grid = new QGridLayout(content);
    grid->setContentsMargins(0, spacing::one, spacing::one, spacing::one);
    grid->setHorizontalSpacing(spacing::two);
    grid->setVerticalSpacing(spacing::one);
    grid->setColumnStretch(2, 1);
    int row = 0;
    for (const TimelineEntry &entry : entries)
        addEntry(entry, row++, *grid, content);
    grid->setRowStretch(row, 1);
    setWidget(content);
}

QSize StateTimeline::sizeHint() const
{
    constexpr int lines = 6;
    return {QScrollArea::sizeHint().width(), fontMetrics().height() * lines};
}

void StateTimeline::renewTimes()
{
    for (std::size_t at = 0; at < m_times.size(); ++at)
        m_times[at]->setText(relativeText(m_entries[at].at));
}

void StateTimeline::addEntry(const TimelineEntry &entry, int row, QGridLayout &grid,
                             QWidget *parent)
{
    auto *sign = new IconLabel(16, parent);
    sign->showIcon(entry.icon, entry.tone);
    grid.addWidget(sign, row, 0, Qt::AlignTop);
    QLabel *time = makeLabel(TextRole::Muted, relativeText(entry.at), parent);
    time->setToolTip(exactText(entry.at));
    m_times.push_back(time);
    grid.addWidget(time, row, 1, Qt::AlignTop);
    QLabel *title = makeLabel(TextRole::Body, oneLine(entry.title), parent);
    title->setWordWrap(true);
    title->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid.addWidget(title, row, 2, Qt::AlignTop);
    if (entry.detail.isEmpty())
        return;
    QLabel *detail = makeLabel(TextRole::Muted, unhidden(entry.detail), parent);
    detail->setWordWrap(true);
    detail->setTextInteractionFlags(Qt::TextSelectableByMouse);
    grid.addWidget(detail, row, 3, Qt::AlignTop);
    grid.setColumnStretch(3, 1);
}

} // namespace sb::console

#include "moc_state_timeline.cpp"
