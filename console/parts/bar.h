// Shares of a whole as painted segments, with a legend that has their numbers as text.
#pragma once

#include "console/parts/action.h"
#include "console/style/colours.h"

#include <vector>

#include <QBoxLayout>

namespace sb::console {

struct Segment
{
    /// A segment with 0 is left out.
    int count = 0;
    /// Follows the number in the legend: `have the default rule`.
    QString text = {};
    /// Bad is hatched, and stands at the right of a legend in one line.
    Tone tone = Tone::Muted;
    /// Called for a click on the segment. Its number is then a link.
    Callback open = {};
    /// Stands after the text.
    Action action = {};

    bool operator==(const Segment &) const = default;
};

struct BarDay
{
    /// The first and the last name stand below the bar.
    QString name = {};
    /// One for each segment.
    std::vector<int> counts = {};
};

class Bar final : public QWidget
{
    Q_OBJECT

public:
    /// A horizontal `legend` has one line if there is room.
    Bar(const QString &name, Qt::Orientation legend, QWidget *parent = nullptr);

    /// With `days`, each day is a column of the segments' colours.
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
    /// By segment. Null for one that is left out.
    std::vector<QWidget *> m_entries;
};

} // namespace sb::console
