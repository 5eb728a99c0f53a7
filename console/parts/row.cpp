#include "console/parts/row.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// Distance between the text of a line and what stands at its right.
constexpr int gapInLine = 12;

void drawLine(QPainter &painter, const QRect &room, const QString &text, TextRole role,
              const QColor &colour, Qt::TextElideMode cut)
{
    painter.setFont(fontOf(role));
    painter.setPen(colour);
    // Measured widths are rounded.
    painter.drawText(room,
                     Qt::AlignLeft | Qt::AlignVCenter | Qt::TextForceLeftToRight | Qt::TextDontClip,
                     painter.fontMetrics().elidedText(text, cut, room.width() + 1));
}

int widthOfChips(const std::vector<Chip> &chips)
{
    int width = 0;
    for (const Chip &chip : chips)
        width += sizeOfChip(chip).width() + spacing::half;
    return width;
}

/// Replaces the last chips with their number until the rest fits. That number is red if one of
/// them is.
std::vector<Chip> chipsThatFit(const std::vector<Chip> &all, int width)
{
    std::vector<Chip> shown = all;
    Chip rest;
    for (std::size_t kept = all.size(); kept > 1 && widthOfChips(shown) > width;) {
        --kept;
        rest.text = u"+%1"_s.arg(all.size() - kept);
        if (all[kept].tone == Tone::Bad || all[kept].tone == Tone::Warning)
            rest.tone = Tone::Bad;
        shown.resize(kept);
        shown.push_back(rest);
    }
    return shown;
}

/// Draws the chips at the right of `room`, and takes their width from it.
void drawChips(QPainter &painter, QRect &room, const ListRow &row, const QColor &ground)
{
    if (row.chips.empty())
        return;
    const std::vector<Chip> chips = chipsThatFit(row.chips, room.width() * 5 / 6);
    int left = room.right() + 1 + spacing::half - widthOfChips(chips);
    room.setRight(left - gapInLine);
    for (const Chip &chip : chips) {
        const QSize size = sizeOfChip(chip);
        drawChip(painter, {{left, room.top() + (room.height() - size.height()) / 2}, size}, chip,
                 ground);
        left += size.width() + spacing::half;
    }
}

void drawRow(QPainter &painter, const QRect &place, const ListRow &row, const QColor &ground)
{
    const Colours &colours = coloursFor(currentPalette());
    drawInitials(painter, {place.left() + 12, place.top() + scaled(10), scaled(28), scaled(28)},
                 row.person, ground);
    QRect first(place.topLeft() + QPoint(22 + scaled(28), scaled(9)), QSize(0, scaled(22)));
    first.setRight(place.right() - 12);
    QRect second = first.translated(0, first.height());
    QRect third = second.translated(0, first.height());
    painter.setFont(fontOf(TextRole::Small));
    painter.setPen(colours.muted);
    painter.drawText(first, Qt::AlignRight | Qt::AlignVCenter, row.aside);
    first.setRight(first.right() - painter.fontMetrics().horizontalAdvance(row.aside) - gapInLine);
    drawLine(painter, first, row.title, TextRole::Strong, colours.text, Qt::ElideMiddle);
    // The grey line gives way to the chips before a name does.
    const int needed = QFontMetrics(fontOf(TextRole::Body)).horizontalAdvance(row.line) +
                       gapInLine + widthOfChips(row.chips) - spacing::half;
    drawChips(painter, needed <= second.width() ? second : third, row, ground);
    drawLine(painter, second, row.line, TextRole::Body, colours.text, Qt::ElideMiddle);
    drawLine(painter, third, row.note, TextRole::Body, colours.muted, Qt::ElideRight);
}

} // namespace

QString spokenText(const ListRow &row)
{
    QStringList parts{row.line, row.title};
    for (const Chip &chip : row.chips)
        parts.append(chip.text);
    parts << row.aside << row.note;
    parts.removeAll(QString());
    return parts.join(u", "_s);
}

void drawSelection(QPainter &painter, const QRect &place, const QColor &ground, bool hasFocus)
{
    constexpr qreal radius = 7;
    painter.save();
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(hasFocus ? coloursFor(currentPalette()).accent : ground);
    painter.setBrush(ground);
    painter.drawRoundedRect(QRectF(place).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.restore();
}

RowDelegate::RowDelegate(RowAt rowAt, QObject *parent)
    : QStyledItemDelegate(parent), m_rowAt(std::move(rowAt))
{}

int RowDelegate::rowHeight()
{
    return scaled(85);
}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                        const QModelIndex &index) const
{
    const Colours &colours = coloursFor(currentPalette());
    const QRect place = option.rect.adjusted(spacing::one, 0, -spacing::one, -1);
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    painter->save();
    painter->setClipRect(option.rect);
    if (isSelected) {
        drawSelection(*painter, place, colours.selection, option.widget->hasFocus());
        // The colour of the selection alone has little contrast.
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(colours.accent);
        painter->drawRoundedRect(QRect(place.left(), place.top() + 9, 3, place.height() - 18), 1.5,
                                 1.5);
    } else if (option.state.testFlag(QStyle::State_MouseOver)) {
        drawSelection(*painter, place, colours.alternate, false);
    }
    drawRow(*painter, place, m_rowAt(index), isSelected ? colours.selection : colours.surface);
    painter->restore();
}

QSize RowDelegate::sizeHint(const QStyleOptionViewItem &, const QModelIndex &) const
{
    return {0, rowHeight()};
}

} // namespace sb::console
