#include "cli/terminal/terminal_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

/// Returns the code point at that position. Both halves of a surrogate pair give the same result.
char32_t characterAt(const QString &text, qsizetype at)
{
    const qsizetype first = at > 0 && text[at].isLowSurrogate() ? at - 1 : at;
    const bool isPair = first + 1 < text.size() && text[first].isHighSurrogate() &&
                        text[first + 1].isLowSurrogate();
    if (isPair)
        return QChar::surrogateToUcs4(text[first], text[first + 1]);
    return text[at].unicode();
}

bool isHarmful(char32_t character)
{
    switch (QChar::category(character)) {
    case QChar::Other_Control:
    case QChar::Other_Format:
    case QChar::Separator_Line:
    case QChar::Separator_Paragraph:
        return true;
    default:
        return false;
    }
}

} // namespace

QString terminalSafe(const QString &text)
{
    QString safe;
    safe.reserve(text.size());
    // A character above U+FFFF becomes two escapes, as in JSON, so that quoted values still parse.
    for (qsizetype at = 0; at < text.size(); ++at) {
        if (isHarmful(characterAt(text, at)))
            safe += u"\\u%1"_s.arg(uint(text[at].unicode()), 4, 16, QLatin1Char('0'));
        else
            safe += text[at];
    }
    return safe;
}

} // namespace sb::cli
