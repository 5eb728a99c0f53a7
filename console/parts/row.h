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
    /// Like Name, but taller, and starting with `time`.
    Event,
    /// A bold `title` with `aside` and `chips` at its right, and the grey `note` below it.
    TwoLines,
    /// Like TwoLines, but any chips go on a third line.
    ChipsBelow,
    /// A bold `title` with `aside`, `line` with `chips`, and `note`.
    ThreeLines,
};

/// Every string in a row must be a single line, sanitized with `oneLine` or `inOneLine`.
struct ListRow
{
    RowKind kind = RowKind::ThreeLines;
    /// A heading is drawn above each row whose group differs from the previous row's.
    QString group = {};
    Chip groupChip = {};
    QString time = {};
    Badge badge = {};
    /// Parts of the title can be bold, muted or monospaced.
    Sentence title = {};
    /// Small and grey.
    QString aside = {};
    QString line = {};
    /// Chips that don't fit are replaced by a count, starting from the end. The most serious one
    /// always stays.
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

    /// If the view gives the row more height than `heightOf` returns, its group heading is drawn in
    /// the extra space.
    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;

private:
    RowAt m_rowAt;
};

/// Draws the rounded background of a selected entry, with a frame if its list has the focus.
void drawSelection(QPainter &painter, const QRect &place, const QColor &ground, bool hasFocus);

} // namespace sb::console
