#include "console/requests/state_timeline.h"

#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/icon_label.h"
#include "console/widgets/text_block.h"

#include <algorithm>

namespace sb::console {

StateTimeline::StateTimeline(QWidget *parent) : QWidget(parent), m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins(0, 0, 0, 0);
    m_grid->setHorizontalSpacing(spacing::one);
    m_grid->setVerticalSpacing(spacing::half);
    m_grid->setColumnStretch(1, 1);
    renewEachMinute(this, [this] { renewTimes(); });
}

void StateTimeline::show(const std::vector<TimelineEntry> &entries)
{
    // What the user has selected in a comment stays when more events arrive.
    if (std::ranges::mismatch(m_entries, entries).in1 != m_entries.end()) {
        qDeleteAll(findChildren<QWidget *>(Qt::FindDirectChildrenOnly));
        m_times.clear();
    }
    m_entries = entries;
    while (m_times.size() < entries.size())
        addEntry(entries[m_times.size()]);
    renewTimes();
}

void StateTimeline::renewTimes()
{
    for (std::size_t at = 0; at < m_times.size(); ++at)
        m_times[at]->setText(relativeText(m_entries[at].at));
}

void StateTimeline::addEntry(const TimelineEntry &entry)
{
    const int row = 2 * static_cast<int>(m_times.size());
    auto *sign = new IconLabel(16, this);
    sign->showIcon(entry.icon, entry.tone);
    m_grid->addWidget(sign, row, 0, Qt::AlignTop);
    QLabel *title = makeLabel(TextRole::Body, oneLine(entry.title), this);
    title->setWordWrap(true);
    // A long name must not widen the window.
    title->setMinimumWidth(spacing::four);
    title->setTextInteractionFlags(Qt::TextSelectableByMouse);
    m_grid->addWidget(title, row, 1);
    QLabel *time = makeLabel(TextRole::Muted, {}, this);
    time->setToolTip(exactText(entry.at));
    m_times.push_back(time);
    m_grid->addWidget(time, row, 2, Qt::AlignTop | Qt::AlignRight);
    if (entry.detail.isEmpty())
        return;
    auto *detail = new TextBlock(title->text(), this);
    // Its bar shows where a person's text ends, so that no line of it passes for an event.
    setTone(*detail, QStringLiteral("quote"));
    detail->show(entry.detail, true);
    m_grid->addWidget(detail, row + 1, 1, 1, 2);
}

} // namespace sb::console

#include "moc_state_timeline.cpp"
