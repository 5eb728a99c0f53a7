#include "console/requests/inbox_delegate.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"
#include "console/widgets/accent_bar.h"

#include <algorithm>

#include <QHeaderView>
#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

constexpr int gapInRow = spacing::one + spacing::half;

int heightOfInboxRow(const QFontMetrics &metrics)
{
    return 2 * metrics.height() + spacing::two + spacing::half;
}

/// Draws the text at the left of `room`, and takes its width from that.
void drawFromLeft(QPainter &painter, QRect &room, const QString &text, const QColor &colour,
                  Qt::TextElideMode cut = Qt::ElideRight)
{
    const QFontMetrics metrics = painter.fontMetrics();
    // Measured widths are rounded.
    const QString shown = metrics.elidedText(text, cut, room.width() + 1);
    painter.setPen(colour);
    painter.drawText(room, Qt::AlignLeft | Qt::AlignVCenter | Qt::TextForceLeftToRight, shown);
    room.setLeft(room.left() + metrics.horizontalAdvance(shown) + gapInRow);
}

/// Returns the width of a tag's triangle, which tells a warning without its colour.
int signOfTag(const InboxTag &tag)
{
    return tag.tone == Tone::Warning || tag.tone == Tone::Bad ? spacing::two : 0;
}

int widthOfTag(const InboxTag &tag, const QFontMetrics &metrics)
{
    return metrics.horizontalAdvance(tag.text) + signOfTag(tag) + gapInRow;
}

/// Draws the tags that fit at the right of `room`, and takes their width from that.
void drawTags(QPainter &painter, QRect &room, const std::vector<InboxTag> &tags, int width)
{
    QRect place = room;
    place.setLeft(std::max(room.left(), room.right() - width));
    room.setRight(place.left() - gapInRow);
    for (const InboxTag &tag : tags) {
        const QRect box(place.topLeft(),
                        QSize(widthOfTag(tag, painter.fontMetrics()), place.height()));
        if (box.right() > place.right())
            return;
        painter.setPen(Qt::NoPen);
        painter.setBrush(toneBackground(tag.tone, currentPalette()));
        painter.drawRoundedRect(box, spacing::half, spacing::half);
        painter.setPen(toneColour(tag.tone, currentPalette()));
        painter.drawText(box.adjusted(signOfTag(tag), 0, 0, 0), Qt::AlignCenter, tag.text);
        if (signOfTag(tag) > 0)
            icon(u"warning"_s, tag.tone)
                .paint(&painter, box.left() + 5, box.center().y() - 6, 13, 13);
        place.setLeft(box.right() + 1 + spacing::half);
    }
}

void drawInboxRow(QPainter &painter, const QRect &room, const InboxRow &row)
{
    const QPalette windowPalette = currentPalette();
    const Colours &colours = coloursFor(windowPalette);
    const QFont plain = painter.font();
    const QFontMetrics metrics(plain);
    QFont bold = plain;
    bold.setWeight(QFont::DemiBold);
    QRect upper(room.topLeft(), QSize(room.width(), room.height() / 2));
    QRect lower = upper.translated(0, upper.height());
    painter.setPen(colours.muted);
    // Both have the same width in all rows, so that they stand in columns.
    for (const auto &[text, widest] :
         {std::pair(row.age, u"000 days"_s), std::pair(row.votes, u"0/0"_s)}) {
        painter.drawText(upper, Qt::AlignRight | Qt::AlignVCenter, text);
        upper.setRight(upper.right() - metrics.horizontalAdvance(widest) - gapInRow);
    }
    int tags = 0;
    for (const InboxTag &tag : row.tags)
        tags += widthOfTag(tag, metrics) + spacing::half;
    const int person = QFontMetrics(bold).horizontalAdvance(row.person) + gapInRow;
    const int action = metrics.horizontalAdvance(row.action) + gapInRow;
    const int free = upper.width() - person - action;
    const int place = metrics.horizontalAdvance(row.place) + gapInRow;
    const bool isPlaceAbove = place <= free;
    const int spare = free - tags - (isPlaceAbove ? place : 0);
    drawTags(painter, spare >= 0 ? upper : lower, row.tags, tags);
    // With room to spare, the actions and the secrets of usual rows stand in columns.
    const int column = metrics.horizontalAdvance(u"change 10 secrets"_s) + spacing::three;
    const int padding = std::max(2 * column, std::max(column, person) + action) - person - action;
    const int step = isPlaceAbove && spare >= padding ? column : 0;
    painter.setFont(bold);
    drawFromLeft(painter, upper, row.person, colours.text);
    upper.setLeft(std::max(upper.left(), room.left() + step));
    painter.setFont(plain);
    drawFromLeft(painter, upper, row.action, colours.muted);
    upper.setLeft(std::max(upper.left(), room.left() + 2 * step));
    drawFromLeft(painter, isPlaceAbove ? upper : lower, row.place, colours.text, Qt::ElideMiddle);
    drawFromLeft(painter, lower, row.reason, colours.muted);
}

} // namespace

InboxDelegate::InboxDelegate(const InboxModel &model, TableView &view)
    : QStyledItemDelegate(&view), m_model(model), m_view(view)
{
    view.setItemDelegate(this);
    view.horizontalHeader()->hide();
    view.verticalHeader()->setDefaultSectionSize(heightOfInboxRow(view.fontMetrics()));
}

void InboxDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                          const QModelIndex &index) const
{
    const QPalette windowPalette = currentPalette();
    const Colours &colours = coloursFor(windowPalette);
    painter->save();
    painter->setClipRect(option.rect);
    if (option.state & QStyle::State_Selected) {
        painter->fillRect(option.rect, colours.selection);
        drawAccentBar(*painter, option.rect);
    }
    painter->fillRect(QRect(option.rect.bottomLeft(), option.rect.bottomRight()), colours.border);
    painter->setRenderHint(QPainter::Antialiasing);
    painter->setFont(option.font);
    constexpr int above = 6;
    drawInboxRow(*painter, option.rect.adjusted(gapInRow, above, -gapInRow, -above),
                 m_model.rowAt(m_view.table()->mapToSource(index).row()));
    painter->restore();
}

QSize InboxDelegate::sizeHint(const QStyleOptionViewItem &option, const QModelIndex &) const
{
    return {0, heightOfInboxRow(option.fontMetrics)};
}

} // namespace sb::console
