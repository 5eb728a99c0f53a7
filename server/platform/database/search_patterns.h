// Case-insensitive comparisons. lower() follows the database's locale, and only handles A to Z in
// the C locale, so statements also pass the text through translate().
#pragma once

#include <QStringList>

namespace sb::storage {

/// The arguments that make translate() map each letter of a given string to a single case.
struct CaseTable
{
    QString from = {};
    QString to = {};
    /// The case-folded letters that didn't fit in the table.
    QStringList leftOut = {};
};

/// Returns the table for the letters in `text`, which is empty if `text` is all ASCII. Its size is
/// limited, because translate() compares each character of a row with the entire table.
[[nodiscard]] CaseTable caseTableFor(const QString &text);

struct WordSearch
{
    /// LIKE patterns, one for each word.
    QStringList patterns = {};
    /// Cheaper prefilter patterns, matched directly against the result of lower(). They match every
    /// row that `patterns` would match via searchedText(), plus some false positives. They cost a
    /// third as much, so a full table search tries them first.
    QStringList roughPatterns = {};
    CaseTable letters = {};
};

[[nodiscard]] WordSearch wordSearchFor(const QStringList &words);

/// Returns the SQL expression to match a WordSearch's patterns against. `from` and `to` are the
/// placeholders for its `letters`, and `lowered` is an expression that calls lower(). Each appears
/// exactly once in the SQL, in this order.
[[nodiscard]] QString searchedText(const QString &from, const QString &to, const QString &lowered);

} // namespace sb::storage
