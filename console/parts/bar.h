// A bar that shows shares of a whole as coloured segments, with a legend that lists their counts.
#pragma once

#include "console/parts/action.h"
#include "console/style/colours.h"

#include <vector>

#include <QBoxLayout>

namespace sb::console {

struct Segment
{
    /// A segment with a count of 0 is omitted.
    int count = 0;
    /// The text after the count in the legend, e.g. `have the default rule`.
    QString text = {};
    /// A Bad segment is hatched, and is right-aligned in a single-line legend.
    Tone tone = Tone::Muted;
    /// Called when the segment is clicked. If set, its count in the legend becomes a link.
    Callback open = {};
    /// Shown after the text.
    Action action = {};

    bool operator==(const Segment &) const = default;
};

struct BarDay
{
    /// Only the names of the first and last day are shown, below the bar.
    QString name = {};
    /// One count for each segment.
    std::vector<int> counts = {};
};

class Bar final : public QWidget
{
    Q_OBJECT

public:
    /// A horizontal `legend` is laid out in one line if it fits.
    Bar(const QString &name, Qt::Orientation legend, QWidget *parent = nullptr);

    /// If `days` is given, draws one stacked column per day in the segments' colours.
    void setSegments(const std::vector<Segment> &segments, const std::vector<BarDay> &days = {});

protected:
    void paintEvent(QPaintEvent *event) override;
    void mouseReleaseEvent(QMouseEvent *event) override;
    void resizeEvent(QResizeEvent *event) override;

private:
    [[nodiscard]] QWidget *makeEntry(std::size_t at);
    /// Returns the rectangle of each segment.
    [[nodiscard]] std::vector<QRect> segmentRects() const;
    void drawDays(QPainter &painter) const;
    void placeLegend();

    Qt::Orientation m_orientation;
    QBoxLayout *m_legend;
    std::vector<Segment> m_segments;
    std::vector<BarDay> m_days;
    /// The legend entry for each segment, or null if the segment is omitted.
    std::vector<QWidget *> m_entries;
};

} // namespace sb::console
