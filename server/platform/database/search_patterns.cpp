#include "server/platform/database/search_patterns.h"

#include <algorithm>
#include <utility>

#include <QMultiHash>
#include <QRegularExpression>
#include <QSet>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

bool hasOnlyAscii(const QString &text)
{
    return std::ranges::all_of(text, [](QChar unit) { return unit.unicode() < 0x80; });
}

/// Maps each case-folded letter to its other forms, such as `ü` → `Ü`, and `σ` → `Σ` and `ς`. A to
/// Z are left to lower().
const QMultiHash<char32_t, char32_t> &otherCases()
{
    static const QMultiHash<char32_t, char32_t> all = [] {
        // Higher Unicode planes have no cased letters.
        constexpr char32_t end = 0x20000;
        QMultiHash<char32_t, char32_t> found;
        for (char32_t letter = 0x80; letter < end; ++letter) {
            if (const char32_t folded = QChar::toCaseFolded(letter); folded != letter)
                found.insert(folded, letter);
        }
        return found;
    }();
    return all;
}

} // namespace

CaseTable caseTableFor(const QString &text)
{
    // Enough for the whole Russian or Greek alphabet.
    constexpr qsizetype maxPairs = 48;
    CaseTable table;
    if (hasOnlyAscii(text))
        return table;
    QSet<char32_t> seen;
    qsizetype pairs = 0;
    for (const char32_t letter : text.toCaseFolded().toUcs4()) {
        const QList<char32_t> others = otherCases().values(letter);
        if (others.isEmpty() || seen.contains(letter))
            continue;
        seen.insert(letter);
        const QString folded = QString::fromUcs4(&letter, 1);
        pairs += others.size();
        if (pairs > maxPairs) {
            table.leftOut.append(folded);
            continue;
        }
        table.from += QString::fromUcs4(others.constData(), others.size());
        table.to += folded.repeated(others.size());
    }
    return table;
}

WordSearch wordSearchFor(const QStringList &words)
{
    WordSearch search{.letters = caseTableFor(words.join(u' '))};
    // Turkish pairs I with ı, and İ with i, so a search treats all four as the same letter. ICU's
    // lower() turns the dot of İ into a separate character, which translate() drops because it has
    // no counterpart in `to`.
    constexpr QChar dotAbove = u'\u0307';
    search.letters.from += u"ıİ"_s + dotAbove;
    search.letters.to += u"ii"_s;
    for (const QString &word : words) {
        QString pattern = word.toCaseFolded();
        pattern.replace(u'ı', u'i').replace(u'İ', u'i').remove(dotAbove);
        pattern.replace(u'\\', u"\\\\"_s).replace(u'%', u"\\%"_s).replace(u'_', u"\\_"_s);
        // Letters that didn't fit in the table become wildcards, so a search with very many letters
        // may match too much, but never misses anything.
        for (const QString &letter : std::as_const(search.letters.leftOut))
            pattern.replace(letter, u"_"_s);
        search.patterns.append(u'%' + pattern + u'%');
    }
    search.patterns.removeDuplicates();
    static const QRegularExpression translated(uR"([i\x{80}-\x{10ffff}]+)"_s);
    for (QString pattern : std::as_const(search.patterns))
        search.roughPatterns.append(pattern.replace(translated, u"%"_s));
    return search;
}

QString searchedText(const QString &from, const QString &to, const QString &lowered)
{
    // Skip translate() for ASCII-only rows, because it wouldn't change them and would take most of
    // the search time. OFFSET 0 ensures that the text is computed only once.
    return uR"((
        SELECT CASE WHEN octet_length(lowered) = length(lowered) THEN lowered ELSE translate(lowered, %1, %2) END
        FROM (SELECT %3 AS lowered OFFSET 0) AS searched))"_s.arg(from, to, lowered);
}

} // namespace sb::storage
