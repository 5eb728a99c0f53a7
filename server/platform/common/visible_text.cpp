#include "server/platform/common/visible_text.h"

#include "server/platform/common/name_rules.h"
#include "shared/core/invisible_text.h"

#include <algorithm>
#include <array>
#include <iterator>

#include <QList>

using namespace Qt::StringLiterals;

namespace sb::domain {

namespace {

struct Range
{
    char32_t first;
    char32_t last;
};

template <std::size_t Size> bool isWithin(const std::array<Range, Size> &ranges, char32_t character)
{
    return std::any_of(ranges.begin(), ranges.end(), [&](const Range &range) {
        return character >= range.first && character <= range.last;
    });
}

constexpr std::array<Range, 3> variationSelectors{
    {{0x180B, 0x180D}, {0xFE00, 0xFE0F}, {0xE0100, 0xE01EF}}};

constexpr char32_t zeroWidthNonJoiner = 0x200C;
constexpr char32_t zeroWidthJoiner = 0x200D;
/// The empty Braille pattern looks like a space, but Unicode does not classify it as white space.
constexpr char32_t brailleBlank = 0x2800;
/// The flags of England, Scotland and Wales consist of this character and invisible letters.
constexpr char32_t blackFlag = 0x1F3F4;

/// Returns whether the character belongs to a writing system in which a joiner changes how the
/// adjacent letters are drawn.
bool joinsLetters(char32_t character)
{
    switch (QChar::script(character)) {
    case QChar::Script_Arabic:
    case QChar::Script_Syriac:
    case QChar::Script_Nko:
    case QChar::Script_Mandaic:
    case QChar::Script_Manichaean:
    case QChar::Script_Adlam:
    case QChar::Script_Mongolian:
    case QChar::Script_PhagsPa:
    case QChar::Script_Devanagari:
    case QChar::Script_Bengali:
    case QChar::Script_Gurmukhi:
    case QChar::Script_Gujarati:
    case QChar::Script_Oriya:
    case QChar::Script_Tamil:
    case QChar::Script_Telugu:
    case QChar::Script_Kannada:
    case QChar::Script_Malayalam:
    case QChar::Script_Sinhala:
    case QChar::Script_Khmer:
    case QChar::Script_Myanmar:
    case QChar::Script_Tibetan:
    case QChar::Script_Balinese:
    case QChar::Script_Javanese:
        return true;
    default:
        return false;
    }
}

bool isPicture(char32_t character)
{
    const QChar::Category category = QChar::category(character);
    return category == QChar::Symbol_Other || category == QChar::Symbol_Math ||
           category == QChar::Symbol_Modifier;
}

/// Returns whether a variation selector can apply to the character. Selectors choose the color
/// version of a symbol or digit, or an older form of a Chinese character. Letters of most alphabets
/// have no variants.
bool hasVariants(char32_t character)
{
    const QChar::Script script = QChar::script(character);
    return !QChar::isSpace(character) && (script == QChar::Script_Common ||
                                          script == QChar::Script_Han || joinsLetters(character));
}

/// Returns whether the invisible character at `at` has an effect. `base` is the last visible
/// character before it, ignoring accents, or 0 if there is none.
bool isWritten(const QList<uint> &text, qsizetype at, char32_t base)
{
    const char32_t character = text[at];
    if (base == 0)
        return false;
    if (isWithin(variationSelectors, character))
        return hasVariants(base);
    if (character >= 0xE0020 && character <= 0xE007F)
        return base == blackFlag;
    if (character == zeroWidthJoiner && isPicture(base))
        return at + 1 < text.size() && isPicture(text[at + 1]);
    return (character == zeroWidthJoiner || character == zeroWidthNonJoiner ||
            character == 0x180E) &&
           joinsLetters(base);
}

QString nameOf(char32_t character)
{
    static const std::array<std::pair<char32_t, QStringView>, 9> names{
        {{0x00AD, u"soft hyphen"},
         {0x200B, u"zero width space"},
         {0x200C, u"zero width non-joiner"},
         {0x200D, u"zero width joiner"},
         {0x200E, u"left-to-right mark"},
         {0x200F, u"right-to-left mark"},
         {0x2060, u"word joiner"},
         {0x3164, u"Hangul filler"},
         {0xFEFF, u"byte order mark"}}};

    const QString code = u"U+%1"_s.arg(uint(character), 4, 16, QChar(u'0')).toUpper();
    const auto named = std::find_if(names.begin(), names.end(),
                                    [&](const auto &one) { return one.first == character; });
    return named == names.end() ? code : u"%1 (%2)"_s.arg(code, named->second);
}

} // namespace

bool isVisible(QStringView text)
{
    const QList<uint> characters = text.toUcs4();
    return std::any_of(characters.begin(), characters.end(), [](char32_t character) {
        return !QChar::isSpace(character) && !core::isInvisible(character) &&
               character != brailleBlank && QChar::category(character) != QChar::Other_Control;
    });
}

QString validateVisible(QStringView text)
{
    const QList<uint> characters = text.toUcs4();
    char32_t base = 0;
    for (qsizetype at = 0; at < characters.size(); ++at) {
        const char32_t character = characters[at];
        if (!core::isInvisible(character)) {
            if (!QChar::isMark(character))
                base = character;
        } else if (!isWritten(characters, at, base)) {
            return u"must not contain the invisible character "_s + nameOf(character);
        }
    }
    return {};
}

} // namespace sb::domain
