#include "console/style/text_style.h"

#include "shared/core/system.h"

#include <algorithm>
#include <array>
#include <utility>

#include <QApplication>
#include <QFontDatabase>
#include <QFontInfo>
#include <QLocale>
#include <QStyle>

namespace sb::console {

using namespace Qt::StringLiterals;

namespace {

/// True when the text may contain characters of a right-to-left script.
bool mayBeRightToLeft(const QString &text)
{
    constexpr char16_t firstOfThem = 0x0590;
    if (std::all_of(text.begin(), text.end(),
                    [](QChar character) { return character.unicode() < firstOfThem; }))
        return false;
    const QList<uint> characters = text.toUcs4();
    return std::any_of(characters.begin(), characters.end(), [](uint character) {
        const QChar::Direction direction = QChar::direction(character);
        return direction == QChar::DirR || direction == QChar::DirAL || direction == QChar::DirAN;
    });
}

/// The first and last code point, inclusive.
using Range = std::pair<char32_t, char32_t>;

/// Arabic, Syriac and Kaithi signs that are visible even though their category is Format.
constexpr std::array<Range, 7> signs{{{0x0600, 0x0605},
                                      {0x06dd, 0x06dd},
                                      {0x070f, 0x070f},
                                      {0x0890, 0x0891},
                                      {0x08e2, 0x08e2},
                                      {0x110bd, 0x110bd},
                                      {0x110cd, 0x110cd}}};
/// Invisible letters and marks: Default_Ignorable_Code_Point in Unicode, but neither Control nor
/// Format.
constexpr std::array<Range, 10> blanks{{{0x034f, 0x034f},
                                        {0x115f, 0x1160},
                                        {0x17b4, 0x17b5},
                                        {0x180b, 0x180f},
                                        {0x2065, 0x2065},
                                        {0x3164, 0x3164},
                                        {0xfe00, 0xfe0f},
                                        {0xffa0, 0xffa0},
                                        {0xfff0, 0xfff8},
                                        {0xe0000, 0xe0fff}}};

template <std::size_t count>
bool isAmong(const std::array<Range, count> &ranges, char32_t character)
{
    return std::any_of(ranges.begin(), ranges.end(), [character](const Range &range) {
        return character >= range.first && character <= range.second;
    });
}

/// Returns the code point at that position, including surrogate pairs, or 0 outside the text.
char32_t characterAt(const QString &text, qsizetype at)
{
    if (at < 0 || at >= text.size())
        return 0;
    const QChar unit = text[at];
    if (unit.isHighSurrogate() && at + 1 < text.size() && text[at + 1].isLowSurrogate())
        return QChar::surrogateToUcs4(unit, text[at + 1]);
    if (unit.isLowSurrogate() && at > 0 && text[at - 1].isHighSurrogate())
        return QChar::surrogateToUcs4(text[at - 1], unit);
    return unit.unicode();
}

/// Returns the nearest character in the direction `step` (1 or -1), skipping those for which
/// `isPassed` is true.
template <typename Pass> char32_t nextTo(const QString &text, qsizetype at, int step, Pass isPassed)
{
    at += step;
    while (at >= 0 && at < text.size() && isPassed(characterAt(text, at)))
        at += step;
    return characterAt(text, at);
}

/// True if the position is between letters that would otherwise be joined. This is the condition in
/// RFC 5892, A.1.
bool separatesJoiningLetters(const QString &text, qsizetype at)
{
    const auto isMark = [](char32_t character) {
        return QChar::joiningType(character) == QChar::Joining_Transparent;
    };
    const auto before = QChar::joiningType(nextTo(text, at, -1, isMark));
    const auto behind = QChar::joiningType(nextTo(text, at, 1, isMark));
    return (before == QChar::Joining_Dual || before == QChar::Joining_Left) &&
           (behind == QChar::Joining_Dual || behind == QChar::Joining_Right);
}

/// True when the invisible character changes how its neighbours are displayed.
bool affectsRendering(const QString &text, qsizetype at, char32_t character)
{
    constexpr char32_t nonJoiner = 0x200c;
    constexpr char32_t joiner = 0x200d;
    constexpr char32_t asText = 0xfe0e;
    constexpr char32_t asPicture = 0xfe0f;
    constexpr char32_t frame = 0x20e3;
    constexpr unsigned char virama = 9;
    const char32_t before = characterAt(text, at - 1);
    const char32_t behind = characterAt(text, at + 1);
    const auto isPicture = [](char32_t each) {
        return QChar::category(each) == QChar::Symbol_Other;
    };
    if (character == asText || character == asPicture)
        return isPicture(before) || behind == frame;
    // Mongolian variation selectors choose the form of a letter.
    if (character >= 0x180b && character <= 0x180f)
        return QChar::script(before) == QChar::Script_Mongolian;
    if (character != joiner && character != nonJoiner)
        return false;
    // In Indic scripts, the character after a virama decides whether consonants are joined.
    const auto isVirama = [](char32_t each) { return QChar::combiningClass(each) == virama; };
    if (character == nonJoiner)
        return (isVirama(before) && QChar::isLetter(behind)) || separatesJoiningLetters(text, at);
    if (isVirama(before) || isVirama(behind))
        return true;
    const auto isColour = [](char32_t each) {
        return each == asPicture || (each >= 0x1f3fb && each <= 0x1f3ff);
    };
    return isPicture(nextTo(text, at, -1, isColour)) && isPicture(behind);
}

} // namespace

int scaled(int pixels)
{
    return pixels * std::max(bodyPixels, QFontInfo(QApplication::font()).pixelSize()) / bodyPixels;
}

QFont fontOf(TextRole role)
{
    QFont font = QApplication::font();
    const qreal size = font.pointSizeF();
    const auto sized = [&](qreal pixels, QFont::Weight weight) {
        font.setPointSizeF(size * pixels / bodyPixels);
        font.setWeight(weight);
        return font;
    };
    switch (role) {
    case TextRole::Title:
        return sized(20, QFont::DemiBold);
    case TextRole::Heading:
        return sized(16, QFont::DemiBold);
    case TextRole::Quote:
        return sized(15, QFont::Normal);
    case TextRole::Body:
    case TextRole::Muted:
        break;
    case TextRole::Strong:
        return sized(bodyPixels, QFont::DemiBold);
    case TextRole::Small:
        return sized(12, QFont::Normal);
    case TextRole::Section:
        return sized(12, QFont::DemiBold);
    case TextRole::Chip:
        return sized(11.4, QFont::DemiBold);
    case TextRole::Mono:
        font = QFontDatabase::systemFont(QFontDatabase::FixedFont);
        // Qt defaults to Courier New, in which 0 and O, or 1 and l, look alike.
        if (core::isWindows)
            font.setFamilies({QStringLiteral("Consolas"), font.family()});
        font.setPointSizeF(size);
        break;
    }
    return font;
}

void applyRole(QLabel &label, TextRole role)
{
    label.setFont(fontOf(role));
    QString name;
    switch (role) {
    case TextRole::Title:
    case TextRole::Heading:
        name = u"title"_s;
        break;
    case TextRole::Muted:
    case TextRole::Small:
        name = u"muted"_s;
        break;
    case TextRole::Section:
        name = u"section"_s;
        break;
    case TextRole::Quote:
    case TextRole::Body:
    case TextRole::Strong:
    case TextRole::Chip:
    case TextRole::Mono:
        break;
    }
    label.setProperty("role", name);
}

QLabel *makeLabel(TextRole role, const QString &text, QWidget *parent)
{
    auto *label = new QLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setText(text);
    applyRole(*label, role);
    return label;
}

void restyle(QWidget &widget)
{
    // Nothing to do before the widget is first shown, because Qt styles it then.
    if (!widget.testAttribute(Qt::WA_WState_Polished))
        return;
    widget.style()->unpolish(&widget);
    widget.style()->polish(&widget);
    widget.update();
}

void setTone(QWidget &widget, const QString &tone)
{
    if (widget.property("tone").toString() == tone)
        return;
    widget.setProperty("tone", tone);
    restyle(widget);
}

QString counted(int number, const QString &one, const QString &many)
{
    return QLocale().toString(number) + u' ' + (number == 1 ? one : many);
}

bool isHidden(const QString &text, qsizetype at)
{
    const char32_t character = characterAt(text, at);
    if (character == U'\n' || character == U'\r' || character == U'\t')
        return false;
    const QChar::Category category = QChar::category(character);
    const bool isUnseen = category == QChar::Other_Control ||
                          (category == QChar::Other_Format && !isAmong(signs, character)) ||
                          isAmong(blanks, character);
    return isUnseen && !affectsRendering(text, at, character);
}

QString unhidden(const QString &text)
{
    QString shown = text;
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (isHidden(text, at))
            shown[at] = QChar::ReplacementCharacter;
    }
    return shown;
}

QString oneLine(const QString &text)
{
    QString line = unhidden(text);
    for (QChar &character : line) {
        if (character == u'\n' || character == u'\t' || character == u'\r' ||
            character == QChar::LineSeparator || character == QChar::ParagraphSeparator)
            character = u' ';
    }
    // Wrap right-to-left text in isolate marks. They keep a path's segments in order, so that `a/b`
    // and `b/a` look different.
    return mayBeRightToLeft(line) ? QChar(0x2066) + line + QChar(0x2069) : line;
}

} // namespace sb::console
