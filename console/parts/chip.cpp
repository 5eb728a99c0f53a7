#include "console/parts/chip.h"

#include "console/style/icon.h"
#include "console/style/text_style.h"

#include <QPainter>
#include <QTextBoundaryFinder>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

int widthOfSign(const Chip &chip)
{
    return chip.tone == Tone::Warning || chip.tone == Tone::Bad ? scaled(spacing::two) : 0;
}

void drawPill(QPainter &painter, const QRect &place, const QColor &colour)
{
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(Qt::NoPen);
    painter.setBrush(colour);
    painter.drawRoundedRect(place, place.height() / 2.0, place.height() / 2.0);
}

/// Returns the fill colour for a pill that is drawn on the background `ground`.
QColor groundOf(Tone tone, const QColor &ground)
{
    const Colours &colours = currentColours();
    const QColor back = toneBackground(tone, currentPalette());
    const bool isFaint = ground == colours.selection && (back == ground || back == colours.hover);
    return isFaint ? colours.surface : back;
}

QString firstLetterOf(const QString &word)
{
    QTextBoundaryFinder letters(QTextBoundaryFinder::Grapheme, word);
    return word.left(letters.toNextBoundary()).toUpper();
}

QString initialsOf(const QString &name)
{
    QStringList words = name.split(u' ', Qt::SkipEmptyParts);
    words.removeIf([](const QString &word) { return !word.front().isLetterOrNumber(); });
    if (words.isEmpty())
        return u"?"_s;
    return firstLetterOf(words.front()) +
           (words.size() > 1 ? firstLetterOf(words.back()) : QString());
}

} // namespace

QSize sizeOfChip(const Chip &chip)
{
    const int text = QFontMetrics(fontOf(TextRole::Chip)).horizontalAdvance(chip.text);
    return {text + widthOfSign(chip) + scaled(spacing::two), scaled(20)};
}

void drawChip(QPainter &painter, const QRect &place, const Chip &chip, const QColor &ground)
{
    const QPalette palette = currentPalette();
    painter.save();
    drawPill(painter, place, groundOf(chip.tone, ground));
    painter.setFont(fontOf(TextRole::Chip));
    painter.setPen(toneColour(chip.tone, palette));
    painter.drawText(place.adjusted(widthOfSign(chip), 0, 0, 0), Qt::AlignCenter, chip.text);
    if (widthOfSign(chip) > 0)
        icon(u"warning"_s, chip.tone)
            .paint(&painter, place.left() + scaled(8), place.top() + scaled(4), scaled(12),
                   scaled(12));
    painter.restore();
}

void drawInitials(QPainter &painter, const QRect &place, const QString &name)
{
    drawBadge(painter, place, {.number = initialsOf(name)});
}

void drawBadge(QPainter &painter, const QRect &place, const Badge &badge, const QColor &ground)
{
    const Colours &colours = currentColours();
    const Tone tone = badge.tone.value_or(Tone::Muted);
    painter.save();
    if (badge.isRound())
        drawPill(painter, place, groundOf(tone, ground));
    if (badge.icon.isEmpty()) {
        QFont font = fontOf(TextRole::Chip);
        font.setPixelSize(place.height() * 2 / 5 + (place.height() < scaled(24) ? 1 : 0));
        painter.setFont(font);
        painter.setPen(colours.muted);
        painter.drawText(place, Qt::AlignCenter,
                         badge.person.isEmpty() ? badge.number : initialsOf(badge.person));
    } else {
        const int edge = badge.isRound() ? place.height() / 4 - 1 : 0;
        icon(badge.icon, tone).paint(&painter, place.adjusted(edge, edge, -edge, -edge));
    }
    painter.restore();
}

ChipLabel::ChipLabel(QWidget *parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    hide();
}

void ChipLabel::setChip(const Chip &chip)
{
    m_chip = chip;
    setText(chip.text);
    setVisible(!chip.text.isEmpty());
    updateGeometry();
    update();
}

void ChipLabel::paintEvent(QPaintEvent *)
{
    QPainter painter(this);
    drawChip(painter, rect(), m_chip);
}

} // namespace sb::console

#include "moc_chip.cpp"
