#include "console/parts/bar.h"

#include "console/style/text_style.h"
#include "console/widgets/text_block.h"

#include <algorithm>
#include <numeric>

#include <QLocale>
#include <QMouseEvent>
#include <QPainter>
#include <QPainterPath>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int heightOfBar = 14;
constexpr int heightOfDays = 80;
constexpr int gapInBar = 3;

void drawSegment(QPainter &painter, const QRect &place, Tone tone, qreal radius)
{
    const QPalette palette = currentPalette();
    QColor colour = toneColour(tone, palette);
    if (tone == Tone::Muted || tone == Tone::Neutral) {
        colour = coloursFor(palette).borderStrong;
        colour.setAlphaF(isDark(palette) ? 1.0F : 0.6F);
    }
    QPainterPath shape;
    shape.addRoundedRect(place, radius, radius);
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.fillPath(shape, colour);
    // Hatch the segment, so that colour isn't the only sign of an alarm.
    if (tone == Tone::Bad) {
        painter.setClipPath(shape);
        painter.setPen(QPen(toneBackground(tone, palette), 1.2));
        for (int x = place.left() - place.height(); x < place.right(); x += 7)
            painter.drawLine(x, place.bottom() + 1, x + place.height(), place.top());
    }
    painter.restore();
}

class Swatch final : public QWidget
{
public:
    Swatch(Tone tone, QWidget *parent) : QWidget(parent), m_tone(tone)
    {
        setFixedSize(scaled(11), scaled(20));
    }

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        drawSegment(painter, {0, (height() - width()) / 2, width(), width()}, m_tone, 3);
    }

private:
    Tone m_tone;
};

} // namespace

Bar::Bar(const QString &name, Qt::Orientation legend, QWidget *parent)
    : QWidget(parent), m_orientation(legend),
      m_legend(new QBoxLayout(QBoxLayout::TopToBottom, this))
{
    setAccessibleName(name);
    m_legend->setSizeConstraint(QLayout::SetNoConstraint);
}

void Bar::setSegments(const std::vector<Segment> &segments, const std::vector<BarDay> &days)
{
    m_days = days;
    m_legend->setContentsMargins(0, scaled(days.empty() ? heightOfBar + 10 : heightOfDays + 32), 0,
                                 0);
    if (std::exchange(m_segments, segments) != segments) {
        while (const QLayoutItem *item = m_legend->takeAt(0)) {
            if (QWidget *entry = item->widget()) {
                entry->hide();
                entry->deleteLater();
            }
            delete item;
        }
        m_entries.clear();
        for (std::size_t at = 0; at < segments.size(); ++at)
            m_entries.push_back(segments[at].count > 0 ? makeEntry(at) : nullptr);
        const auto alarm = std::ranges::find_if(
            segments, [](const Segment &each) { return each.tone == Tone::Bad && each.count > 0; });
        const auto place = static_cast<std::size_t>(alarm - segments.begin());
        m_legend->insertStretch(alarm == segments.end() ? -1 : m_legend->indexOf(m_entries[place]),
                                1);
    }
    QStringList spoken;
    for (std::size_t at = 0; at < segments.size(); ++at) {
        const Segment &segment = segments[at];
        if (!m_entries[at])
            continue;
        const Sentence text =
            Sentence()
                .addLink(QLocale().toString(segment.count), segment.open, Emphasis::Bold)
                .add(u' ' + segment.text);
        m_entries[at]->findChild<TextBlock *>()->setSentence(text);
        m_entries[at]->findChild<ActionButton *>()->setAction(segment.action, text.text);
        spoken.append(text.text);
    }
    for (const BarDay &day : days) {
        for (std::size_t at = 0; at < day.counts.size(); ++at) {
            if (day.counts[at] > 0)
                spoken.append(day.name + u": %1 "_s.arg(day.counts[at]) + segments.at(at).text);
        }
    }
    setAccessibleDescription(spoken.join(u", "_s));
    placeLegend();
    update();
}

QWidget *Bar::makeEntry(std::size_t at)
{
    auto *entry = new QWidget(this);
    auto *text = new TextBlock(tr("Share"), entry);
    text->setIsName(true);
    text->fitWidthToText();
    auto *line = new QHBoxLayout(entry);
    line->setContentsMargins(0, 0, 0, 0);
    line->setSpacing(spacing::one);
    line->addWidget(new Swatch(m_segments[at].tone, entry), 0, Qt::AlignTop);
    line->addWidget(text, 1);
    line->addWidget(new ActionButton(entry), 0, Qt::AlignTop);
    line->addStretch();
    m_legend->addWidget(entry);
    entry->show();
    return entry;
}

void Bar::placeLegend()
{
    const int gap = m_days.empty() ? spacing::three : spacing::one;
    int needed = -gap;
    for (const QWidget *entry : m_entries)
        needed += entry ? entry->sizeHint().width() + gap : 0;
    const bool isLine = m_orientation == Qt::Horizontal && needed <= width();
    m_legend->setDirection(isLine ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    m_legend->setSpacing(isLine ? gap : spacing::half);
}

void Bar::resizeEvent(QResizeEvent *event)
{
    QWidget::resizeEvent(event);
    placeLegend();
}

std::vector<QRect> Bar::segmentRects() const
{
    // The minimum width, so that even a share of one in many thousands can be seen and clicked.
    constexpr int least = 6;
    qint64 left = 0;
    int room = width() + gapInBar;
    for (const Segment &segment : m_segments) {
        left += segment.count;
        room -= segment.count > 0 ? least + gapInBar : 0;
    }
    std::vector<QRect> found;
    int x = 0;
    for (const Segment &segment : m_segments) {
        if (segment.count <= 0 || !m_days.empty()) {
            found.emplace_back();
            continue;
        }
        // NOLINTNEXTLINE(clang-analyzer-core.DivideZero): `left` includes the count of this segment
        const auto share = static_cast<int>(qint64(room) * segment.count / left);
        found.emplace_back(x, 0, least + share, scaled(heightOfBar));
        x += least + share + gapInBar;
        room -= share;
        left -= segment.count;
    }
    return found;
}

void Bar::drawDays(QPainter &painter) const
{
    int most = 1;
    for (const BarDay &day : m_days)
        most = std::max(most, std::accumulate(day.counts.begin(), day.counts.end(), 0));
    const int ground = scaled(heightOfDays);
    const int room = ground - gapInBar * static_cast<int>(m_segments.size());
    const qreal step = (width() + spacing::half) / static_cast<qreal>(m_days.size());
    qreal x = 0;
    for (const BarDay &day : m_days) {
        QRect place(qRound(x), ground, qRound(step) - spacing::half, 0);
        for (std::size_t at = 0; at < day.counts.size(); ++at) {
            if (day.counts[at] == 0)
                continue;
            place.setHeight(1 + static_cast<int>(qint64(room) * day.counts[at] / most));
            place.translate(0, -place.height());
            drawSegment(painter, place, m_segments.at(at).tone, 1);
            place.translate(0, -2);
        }
        if (place.height() == 0)
            painter.fillRect(place.adjusted(0, -3, 0, 0), currentColours().border);
        x += step;
    }
    const QRect names(0, ground + spacing::half, width(), scaled(20));
    painter.setFont(fontOf(TextRole::Small));
    painter.setPen(currentColours().muted);
    painter.drawText(names, Qt::AlignLeft | Qt::AlignVCenter, m_days.front().name);
    painter.drawText(names, Qt::AlignRight | Qt::AlignVCenter, m_days.back().name);
}

void Bar::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    if (!m_days.empty())
        return drawDays(painter);
    const std::vector<QRect> all = segmentRects();
    for (std::size_t at = 0; at < all.size(); ++at) {
        if (all[at].isValid())
            drawSegment(painter, all[at], m_segments[at].tone, 4);
    }
}

void Bar::mouseReleaseEvent(QMouseEvent *event)
{
    const std::vector<QRect> all = segmentRects();
    for (std::size_t at = 0; at < all.size(); ++at) {
        if (event->button() == Qt::LeftButton && m_segments[at].open &&
            all[at].contains(event->position().toPoint()))
            return Callback(m_segments[at].open)();
    }
}

} // namespace sb::console

#include "moc_bar.cpp"
