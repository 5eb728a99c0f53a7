#include "console/parts/row.h"

#include "console/style/text_style.h"

#include <algorithm>

#include <QAbstractItemView>
#include <QPainter>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// The gap between a line's text and whatever is to its right.
constexpr int gapInLine = 12;

void drawLine(QPainter &painter, const QRect &room, const QString &text, TextRole role,
              const QColor &colour, Qt::TextElideMode cut)
{
    painter.setFont(fontOf(role));
    painter.setPen(colour);
    // Allow one extra pixel, because measured widths are rounded.
    painter.drawText(room,
                     Qt::AlignLeft | Qt::AlignVCenter | Qt::TextForceLeftToRight |
                         Qt::TextDontClip | Qt::TextSingleLine,
                     painter.fontMetrics().elidedText(text, cut, room.width() + 1));
}

int widthOfChips(const std::vector<Chip> &chips)
{
    int width = 0;
    for (const Chip &chip : chips)
        width += sizeOfChip(chip).width() + spacing::half;
    return width;
}

/// Replaces the last chips with a count until the rest fit, but keeps the most serious one.
/// Red chips are hidden last. The count has the colour of the most serious chip that it hides.
std::vector<Chip> chipsThatFit(std::vector<Chip> chips, int width)
{
    const auto severity = [](const Chip &chip) { return severityOf(chip.tone); };
    std::vector<Chip> number;
    for (int hidden = 1; chips.size() > 1 && widthOfChips(chips) + widthOfChips(number) > width;
         ++hidden) {
        const Chip *worst = &*std::ranges::max_element(chips, {}, severity);
        const auto minor = std::find_if(chips.rbegin(), chips.rend(), [worst](const Chip &chip) {
            return chip.tone != Tone::Bad && &chip != worst;
        });
        const auto last = (minor == chips.rend() ? chips.end() : minor.base()) - 1;
        const Tone before = number.empty() ? Tone::Neutral : number.front().tone;
        number = {
            {u"+%1"_s.arg(hidden), severity(*last) > severityOf(before) ? last->tone : before}};
        chips.erase(last);
    }
    chips.append_range(number);
    return chips;
}

/// Draws the chips at the left of `room`.
void drawChipsFrom(QPainter &painter, const QRect &room, const std::vector<Chip> &chips,
                   const QColor &ground)
{
    int left = room.left();
    for (const Chip &chip : chips) {
        const QSize size = sizeOfChip(chip);
        drawChip(painter, {{left, room.top() + (room.height() - size.height()) / 2}, size}, chip,
                 ground);
        left += size.width() + spacing::half;
    }
}

/// Draws the chips at the right of `room`, and shrinks `room` by their width.
void drawChips(QPainter &painter, QRect &room, const ListRow &row, const QColor &ground)
{
    if (row.chips.empty())
        return;
    // Chips get less width when they share a line with the title.
    const int most = room.width() * (row.kind == RowKind::ThreeLines ? 5 : 4) / 6;
    const std::vector<Chip> chips = chipsThatFit(row.chips, most);
    const int before = room.width() + spacing::half - widthOfChips(chips);
    drawChipsFrom(painter, room.adjusted(before, 0, 0, 0), chips, ground);
    room.setRight(room.left() + before - gapInLine);
}

/// Elides a path but keeps its last two segments, which distinguish staging from production. If
/// even those are too long, each is elided in the middle.
QString pathThatFits(const QString &path, int width)
{
    const QFontMetrics metrics(fontOf(TextRole::Strong));
    if (!path.contains(u'/') || metrics.horizontalAdvance(path) <= width)
        return path;
    const QString name = path.mid(path.lastIndexOf(u'/'));
    const QString above = path.chopped(name.size());
    const QString folder = above.mid(std::max<qsizetype>(0, above.lastIndexOf(u'/')));
    const QString start = above.chopped(folder.size());
    const int spare = width - metrics.horizontalAdvance(folder + name);
    if (spare > metrics.horizontalAdvance(u'…'))
        return metrics.elidedText(start, Qt::ElideRight, spare) + folder + name;
    const QString kept = metrics.elidedText(start, Qt::ElideRight, width / 5) +
                         metrics.elidedText(folder, Qt::ElideMiddle, width * 2 / 5);
    return kept +
           metrics.elidedText(name, Qt::ElideMiddle, width - metrics.horizontalAdvance(kept));
}

/// Draws the title's ranges one after another. If space is short, grey ranges such as email
/// addresses are elided first, and then the first range that doesn't fit.
void drawTitle(QPainter &painter, QRect room, const Sentence &title, TextRole role)
{
    const Colours &colours = currentColours();
    if (title.marks.empty())
        return drawLine(painter, room, title.text, role, colours.text, Qt::ElideMiddle);
    const auto roleOf = [role](Emphasis emphasis) {
        if (emphasis == Emphasis::Bold || emphasis == Emphasis::Alarm)
            return TextRole::Strong;
        return emphasis == Emphasis::Mono    ? TextRole::Mono
               : emphasis == Emphasis::Muted ? TextRole::Body
                                             : role;
    };
    std::vector<std::pair<QString, Emphasis>> parts;
    qsizetype at = 0;
    for (const Sentence::Mark &mark : title.marks) {
        parts.emplace_back(title.text.mid(at, mark.from - at), Emphasis::None);
        parts.emplace_back(title.text.mid(mark.from, mark.size), mark.emphasis);
        at = mark.from + mark.size;
    }
    parts.emplace_back(title.text.mid(at), Emphasis::None);
    int rest = 0;
    for (const auto &[text, emphasis] : parts)
        rest += QFontMetrics(fontOf(roleOf(emphasis))).horizontalAdvance(text);
    for (auto &[text, emphasis] : parts) {
        if (text.isEmpty() || room.width() <= 0)
            continue;
        const QFontMetrics metrics(fontOf(roleOf(emphasis)));
        rest -= metrics.horizontalAdvance(text);
        if (emphasis == Emphasis::Muted && rest > 0)
            text =
                metrics.elidedText(text, Qt::ElideRight, std::max(scaled(44), room.width() - rest));
        const QColor colour = emphasis == Emphasis::Alarm ? colours.bad : colours.text;
        drawLine(painter, room, text, roleOf(emphasis),
                 emphasis == Emphasis::Muted ? colours.muted : colour, Qt::ElideRight);
        room.setLeft(room.left() + metrics.horizontalAdvance(text));
    }
}

/// Draws the text at the right of `room`, and shrinks `room` by its width.
void drawAside(QPainter &painter, QRect &room, const QString &text)
{
    if (text.isEmpty())
        return;
    const int width = std::min(QFontMetrics(fontOf(TextRole::Small)).horizontalAdvance(text),
                               room.width() * 3 / 5);
    drawLine(painter, room.adjusted(room.width() - width, 0, 0, 0), text, TextRole::Small,
             currentColours().muted, Qt::ElideRight);
    room.setRight(room.right() - width - gapInLine);
}

void drawOneLine(QPainter &painter, QRect room, const ListRow &row, const QColor &ground)
{
    const Colours &colours = currentColours();
    if (!row.time.isEmpty()) {
        drawLine(painter, room, row.time, TextRole::Small, colours.muted, Qt::ElideRight);
        room.setLeft(room.left() + painter.fontMetrics().horizontalAdvance(row.time) + gapInLine);
    }
    if (!row.badge.isEmpty()) {
        const int side = scaled(row.badge.isRound() ? 24 : 16);
        drawBadge(painter, {room.left(), room.top() + (room.height() - side) / 2, side, side},
                  row.badge, ground);
        room.setLeft(room.left() + side + (row.badge.isRound() ? gapInLine : spacing::one));
    }
    drawChips(painter, room, row, ground);
    drawAside(painter, room, row.aside);
    const bool isBold = row.kind == RowKind::Name && ground == colours.selection;
    drawTitle(painter, room, row.title, isBold ? TextRole::Strong : TextRole::Body);
}

void drawRow(QPainter &painter, const QRect &place, const ListRow &row, const QColor &ground)
{
    if (row.kind == RowKind::Name || row.kind == RowKind::Event)
        return drawOneLine(painter, place.adjusted(12, 0, -12, 0), row, ground);
    const Colours &colours = currentColours();
    const bool hasThree = row.kind == RowKind::ThreeLines;
    QRect first(place.topLeft() + QPoint(12, scaled(hasThree ? 9 : 10)),
                QSize(place.width() - 24, scaled(hasThree ? 22 : 20)));
    if (!row.badge.isEmpty()) {
        const int side = scaled(row.badge.isRound() ? 28 : 16);
        drawBadge(painter,
                  {first.left(), place.top() + scaled(row.badge.isRound() ? 10 : 12), side, side},
                  row.badge, ground);
        first.setLeft(first.left() + side + 10);
    }
    QRect second = first.translated(0, first.height());
    QRect third = second.translated(0, first.height());
    if (row.kind == RowKind::TwoLines)
        drawChips(painter, first, row, ground);
    drawAside(painter, first, row.aside);
    if (hasThree && row.title.marks.empty())
        drawLine(painter, first, pathThatFits(row.title.text, first.width() - 1), TextRole::Strong,
                 colours.text, Qt::ElideMiddle);
    else
        drawTitle(painter, first, row.title, TextRole::Strong);
    if (row.kind == RowKind::ChipsBelow) {
        third.translate(0, spacing::half);
        drawChipsFrom(painter, third, chipsThatFit(row.chips, third.width()), ground);
    }
    if (hasThree) {
        // If the chips don't fit next to the name, move them to the grey line instead of eliding
        // the name.
        const int needed = QFontMetrics(fontOf(TextRole::Body)).horizontalAdvance(row.line) +
                           gapInLine + widthOfChips(row.chips) - spacing::half;
        drawChips(painter, needed <= second.width() ? second : third, row, ground);
        drawLine(painter, second, row.line, TextRole::Body, colours.text, Qt::ElideMiddle);
    }
    drawLine(painter, hasThree ? third : second, row.note, TextRole::Body, colours.muted,
             Qt::ElideRight);
}

void drawGroupHeading(QPainter &painter, QRect room, const ListRow &row)
{
    const Colours &colours = currentColours();
    room.setTop(room.bottom() - scaled(27));
    const int chip =
        row.groupChip.text.isEmpty() ? 0 : widthOfChips({row.groupChip}) + spacing::half;
    drawLine(painter, room.adjusted(0, 0, -chip, 0), row.group, TextRole::Section,
             row.kind == RowKind::Name ? colours.text : colours.muted, Qt::ElideMiddle);
    if (chip == 0)
        return;
    room.setLeft(room.left() + spacing::one +
                 std::min(painter.fontMetrics().horizontalAdvance(row.group), room.width() - chip));
    drawChipsFrom(painter, room, {row.groupChip}, colours.surface);
}

} // namespace

int heightOf(const ListRow &row)
{
    if (row.kind == RowKind::Name || row.kind == RowKind::Event)
        return scaled(row.kind == RowKind::Name ? 34 : 39);
    const bool hasThree =
        row.kind == RowKind::ThreeLines || (row.kind == RowKind::ChipsBelow && !row.chips.empty());
    return scaled(hasThree ? 85 : 61);
}

int heightOfGroupHeading()
{
    return scaled(36);
}

QString spokenText(const ListRow &row)
{
    QStringList parts{row.group,        row.groupChip.text, row.time,
                      row.badge.number, row.line,           row.title.text};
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
    painter.setPen(hasFocus ? currentColours().accent : ground);
    painter.setBrush(ground);
    painter.drawRoundedRect(QRectF(place).adjusted(0.5, 0.5, -0.5, -0.5), radius, radius);
    painter.restore();
}

RowDelegate::RowDelegate(RowAt rowAt, QObject *parent)
    : QStyledItemDelegate(parent), m_rowAt(std::move(rowAt))
{}

void RowDelegate::paint(QPainter *painter, const QStyleOptionViewItem &option,
                        const QModelIndex &index) const
{
    const Colours &colours = currentColours();
    const ListRow row = m_rowAt(index);
    const int above = std::max(0, option.rect.height() - heightOf(row));
    const QRect place = option.rect.adjusted(spacing::one, above, -spacing::one, -1);
    const bool isSelected = option.state.testFlag(QStyle::State_Selected);
    const auto *view = qobject_cast<const QAbstractItemView *>(option.widget);
    painter->save();
    painter->setClipRect(option.rect);
    if (above > 0)
        drawGroupHeading(*painter,
                         {place.left() + 12, option.rect.top(), place.width() - 24, above}, row);
    if (isSelected) {
        drawSelection(*painter, place, colours.selection, option.widget->hasFocus());
        // Add an accent bar, because the selection colour alone has little contrast.
        painter->setRenderHint(QPainter::Antialiasing);
        painter->setPen(Qt::NoPen);
        painter->setBrush(colours.accent);
        painter->drawRoundedRect(QRect(place.left(), place.top() + 9, 3, place.height() - 18), 1.5,
                                 1.5);
    } else if (index.row() == 0 && view && view->hasFocus() && !view->currentIndex().isValid()) {
        // The list has no frame to show that it has the focus, so outline its first row.
        drawSelection(*painter, place, colours.surface, true);
    } else if (option.state.testFlag(QStyle::State_MouseOver)) {
        drawSelection(*painter, place, colours.alternate, false);
    }
    drawRow(*painter, place, row, isSelected ? colours.selection : colours.surface);
    painter->restore();
}

} // namespace sb::console
