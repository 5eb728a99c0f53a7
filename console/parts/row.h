// A row of a list: a badge, up to three lines and chips. One delegate paints all rows of a list.
#pragma once

#include "console/parts/chip.h"
#include "console/style/sentence.h"

#include <functional>
#include <vector>

#include <QStyledItemDelegate>

namespace sb::console {

enum class RowKind {
    /// One line: `badge`, `title`, and at the right `aside` and `chips`.
    Name,
    /// The same with more room, and `time` before it.
    Event,
    /// A bold `title` with `aside` and `chips` at its right, and the grey `note` below it.
    TwoLines,
    /// The same, but chips have a third line, which only a row with chips has.
    ChipsBelow,
    /// A bold `title` with `aside`, `line` with `chips`, and `note`.
    ThreeLines,
};

/// Each text is one line that `oneLine` or `inOneLine` has made safe.
struct ListRow
{
    RowKind kind = RowKind::ThreeLines;
    /// A heading stands above each row whose group differs from that of the row before it.
    QString group = {};
    Chip groupChip = {};
    QString time = {};
    Badge badge = {};
    /// Its ranges can be bold, muted or monospaced.
    Sentence title = {};
    /// Small and grey.
    QString aside = {};
    QString line = {};
    /// If there is no room, the last ones become a number. The most serious one always stays.
    std::vector<Chip> chips = {};
    /// The grey last line.
    QString note = {};
};

/// Returns the height of the row, without a heading.
[[nodiscard]] int heightOf(const ListRow &row);
[[nodiscard]] int heightOfGroupHeading();
/// Returns all lines and chips, for screen readers and tool tips.
[[nodiscard]] QString spokenText(const ListRow &row);

class RowDelegate final : public QStyledItemDelegate
{
public:
    using RowAt = std::function<ListRow(const QModelIndex &)>;

    RowDelegate(RowAt rowAt, QObject *parent);

    /// A row that is higher than `heightOf` gets the heading of its group.
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    RowAt m_rowAt;
};

/// Draws the rounded ground of a selected entry. It has a frame while its list has the focus.
void drawSelection(QPainter &painter, const QRect &place, const QColor &ground, bool hasFocus);

} // namespace sb::console
