#include "shared/codec/csv_text.h"

namespace sb::codec {

using namespace Qt::StringLiterals;

namespace {

/// Spreadsheets in East Asian languages also treat the full-width characters as formulas.
bool beginsFormula(QChar letter)
{
    return letter == u'=' || letter == u'+' || letter == u'-' || letter == u'@' ||
           letter == u'＝' || letter == u'＋' || letter == u'－' || letter == u'＠';
}

bool isTabOrLineBreak(QChar letter)
{
    return letter == u'\t' || letter == u'\r' || letter == u'\n';
}

void appendCsvCell(QString &row, const QString &text)
{
    const qsizetype begin = row.size();
    if (!text.isEmpty() && isTabOrLineBreak(text.front()))
        row += u'\'';
    // In locales that separate lists with semicolons, such as German, a spreadsheet ignores a
    // cell's quotes and starts new cells inside it. Some also trim spaces. So we check for a
    // formula wherever a cell could start.
    bool mayBeginCell = true;
    bool needsQuotes = false;
    for (const QChar letter : text) {
        if (mayBeginCell && beginsFormula(letter))
            row += u'\'';
        row += letter;
        const bool isQuote = letter == u'"';
        if (isQuote)
            row += letter;
        const bool separates = letter == u';' || isTabOrLineBreak(letter);
        needsQuotes = needsQuotes || separates || isQuote || letter == u',';
        mayBeginCell = separates || (mayBeginCell && (isQuote || letter == u' '));
    }
    if (needsQuotes)
        row.insert(begin, u'"').append(u'"');
}

} // namespace

QByteArray csvRow(const QStringList &cells)
{
    QString row;
    for (qsizetype at = 0; at < cells.size(); ++at) {
        if (at > 0)
            row += u',';
        appendCsvCell(row, cells[at]);
    }
    return row.append("\r\n"_L1).toUtf8();
}

QByteArray csvHeading(const QStringList &titles)
{
    // Without a byte order mark, Excel reads the file in the local code page.
    return "\xef\xbb\xbf"_ba + csvRow(titles);
}

} // namespace sb::codec
