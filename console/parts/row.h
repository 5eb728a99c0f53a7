// A row of a list: initials, three lines and chips. One delegate paints all rows of a list.
#pragma once

#include "console/parts/chip.h"

#include <functional>
#include <vector>

#include <QStyledItemDelegate>

namespace sb::console {

/// Each text is one line that `oneLine` has made safe.
struct ListRow
{
    /// The circle has the initials of this name.
    QString person = {};
    QString title = {};
    /// Small, at the right of the title.
    QString aside = {};
    QString line = {};
    /// At the right of `line`. The last ones become a number if there is no room.
    std::vector<Chip> chips = {};
    /// The grey last line.
    QString note = {};
};

/// Returns all lines and chips, for screen readers and tool tips.
[[nodiscard]] QString spokenText(const ListRow &row);

class RowDelegate final : public QStyledItemDelegate
{
public:
    using RowAt = std::function<ListRow(const QModelIndex &)>;

    RowDelegate(RowAt rowAt, QObject *parent);

    [[nodiscard]] static int rowHeight();

    void paint(QPainter *painter, const QStyleOptionViewItem &option,
               const QModelIndex &index) const override;
    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem &option,
                                 const QModelIndex &index) const override;

private:
    RowAt m_rowAt;
};

/// Draws the rounded ground of a selected entry. It has a frame while its list has the focus.
void drawSelection(QPainter &painter, const QRect &place, const QColor &ground, bool hasFocus);

} // namespace sb::console
