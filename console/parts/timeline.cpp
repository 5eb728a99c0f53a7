#include "console/parts/timeline.h"

#include "console/parts/chip.h"
#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/widgets/text_block.h"

#include <algorithm>

#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int sizeOfMarker = 24;

/// Names with their initials, in as many lines as they need.
class People final : public QLabel
{
public:
    People(const QStringList &names, bool isColumn, QWidget *parent)
        : QLabel(parent), m_isColumn(isColumn)
    {
        for (const QString &name : names)
            m_names.append(oneLine(name));
        setObjectName(u"people"_s);
        setAccessibleName(m_names.join(u", "_s));
        setToolTip(u"<p>%1</p>"_s.arg(accessibleName().toHtmlEscaped()));
        QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred);
        policy.setHeightForWidth(true);
        setSizePolicy(policy);
    }

    [[nodiscard]] int heightForWidth(int width) const override
    {
        return placesIn(width).back().bottom() + 1;
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setPen(toneColour(m_isColumn ? Tone::Neutral : Tone::Muted, currentPalette()));
        const QList<QRect> places = placesIn(width());
        for (qsizetype at = 0; at < places.size(); ++at) {
            const int side = places[at].height();
            drawInitials(painter, {places[at].topLeft(), QSize(side, side)}, m_names[at]);
            const QRect room = places[at].adjusted(side + spacing::one, 0, 0, 0);
            painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter,
                             fontMetrics().elidedText(m_names[at], Qt::ElideRight, room.width()));
        }
    }

private:
    [[nodiscard]] QList<QRect> placesIn(int room) const
    {
        const int side = scaled(22);
        QList<QRect> places;
        QPoint next;
        for (const QString &name : m_names) {
            const int needed = side + spacing::one + fontMetrics().horizontalAdvance(name) + 1;
            if (next.x() > 0 && (m_isColumn || next.x() + needed > room))
                next = {0, next.y() + side + spacing::half};
            places.append({next, QSize(std::min(needed, room), side)});
            next.rx() += needed + spacing::two;
        }
        return places;
    }

    bool m_isColumn;
    QStringList m_names;
};

void drawMarker(QPainter &painter, const QRect &place, const TimelineEntry &entry)
{
    const QPalette palette = currentPalette();
    const Colours &colours = coloursFor(palette);
    if (entry.kind == TimelineEntry::Kind::Past) {
        painter.setPen(Qt::NoPen);
        painter.setBrush(toneBackground(entry.tone, palette));
        painter.drawEllipse(place);
        const int edge = scaled(5);
        icon(entry.icon, entry.tone).paint(&painter, place.adjusted(edge, edge, -edge, -edge));
        return;
    }
    QPen pen(colours.accent, 2);
    if (entry.kind == TimelineEntry::Kind::Later) {
        pen = QPen(colours.borderStrong, 2, Qt::CustomDashLine, Qt::RoundCap);
        pen.setDashPattern({0.01, 1.91});
    }
    painter.setPen(pen);
    painter.setBrush(Qt::NoBrush);
    painter.drawEllipse(place.adjusted(1, 1, -1, -1));
}

} // namespace

QWidget *makePeople(const QStringList &names, bool isColumn, QWidget *parent)
{
    return new People(names, isColumn, parent);
}

Timeline::Timeline(QWidget *parent) : QWidget(parent), m_column(new QVBoxLayout(this))
{
    m_column->setContentsMargins(scaled(sizeOfMarker) + 12, 0, 0, 0);
    m_column->setSpacing(scaled(14));
    renewEachMinute(this, [this] { renewTimes(); });
}

void Timeline::setEntries(const std::vector<TimelineEntry> &entries)
{
    // Keep the unchanged steps, so that a text selection in a comment survives when more events
    // arrive.
    const auto stale = std::ranges::mismatch(m_steps, entries, {}, &Step::entry).in1;
    for (auto step = stale; step != m_steps.end(); ++step)
        delete step->widget;
    m_steps.erase(stale, m_steps.end());
    while (m_steps.size() < entries.size())
        addStep(entries[m_steps.size()]);
    for (std::size_t at = 0; at < entries.size(); ++at) {
        m_steps[at].title->setSentence(inOneLine(entries[at].title));
        m_steps[at].action->setAction(entries[at].action, entries[at].title.text);
    }
    renewTimes();
    update();
}

void Timeline::renewTimes()
{
    for (const Step &step : m_steps) {
        if (step.entry.at)
            step.time->setText(relativeText(*step.entry.at));
    }
}

void Timeline::addStep(const TimelineEntry &entry)
{
    auto *step = new QWidget(this);
    auto *title = new TextBlock(tr("Step"), step);
    title->setIsName(true);
    title->setSentence(inOneLine(entry.title));
    if (entry.kind == TimelineEntry::Kind::Later)
        setTone(*title, u"muted"_s);
    QLabel *time = makeLabel(TextRole::Small, {}, step);
    time->setMinimumHeight(scaled(20));
    time->setToolTip(entry.at ? exactText(*entry.at) : QString());
    auto *line = new QHBoxLayout;
    line->setContentsMargins(0, scaled(2), 0, scaled(1));
    line->setSpacing(spacing::one);
    line->addWidget(title, 1);
    auto *action = new ActionButton(step);
    line->addWidget(action, 0, Qt::AlignTop);
    line->addWidget(time, 0, Qt::AlignTop);
    auto *column = new QVBoxLayout(step);
    column->setContentsMargins(0, 0, 0, 0);
    column->setSpacing(entry.people.isEmpty() ? spacing::half : 2);
    column->addLayout(line);
    if (!entry.note.isEmpty()) {
        auto *note = new TextBlock(tr("Remark"), step);
        setTone(*note, u"muted"_s);
        note->setSentence(entry.note, true);
        column->setSpacing(0);
        column->addWidget(note);
    }
    if (!entry.detail.isEmpty()) {
        // The frame shows where a person's text ends, so that none of its lines can be mistaken for
        // an event.
        auto *frame = new QFrame(step);
        frame->setProperty("role", u"card"_s);
        auto *detail = new TextBlock(title->text(), frame);
        detail->setObjectName(u"quote"_s);
        detail->setSentence(entry.detail, true);
        auto *inside = new QVBoxLayout(frame);
        inside->setContentsMargins(12, spacing::one, 12, spacing::one - 1);
        inside->addWidget(detail);
        column->addWidget(frame);
    }
    if (!entry.people.isEmpty())
        column->addWidget(makePeople(entry.people, false, step));
    m_column->addWidget(step);
    step->show();
    m_steps.push_back(
        {.entry = entry, .widget = step, .title = title, .action = action, .time = time});
}

void Timeline::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    painter.setRenderHint(QPainter::Antialiasing);
    const int side = scaled(sizeOfMarker);
    std::optional<int> above;
    for (const Step &step : m_steps) {
        const int top = step.widget->y();
        if (above)
            painter.fillRect(side / 2 - 1, *above + 1, 2, top - *above - 2,
                             currentColours().border);
        drawMarker(painter, {0, top, side, side}, step.entry);
        above = top + side;
    }
}

} // namespace sb::console

#include "moc_timeline.cpp"
