#include "server/policies/coverage/path_spelling.h"

#include "server/policies/coverage/secret_paths.h"
#include "shared/api/provider_types.h"
#include "shared/api/typed_input.h"

#include <algorithm>
#include <utility>

namespace sb::domain {

namespace {

using SortedPaths = std::span<const QString>;

QString inKnownCase(SortedPaths sorted, const QString &typed)
{
    QStringList known{QString()};
    for (const QChar letter : typed) {
        QStringList longer;
        for (const QString &start : std::as_const(known))
            longer << start + letter.toLower() << start + letter.toUpper();
        longer.removeDuplicates();
        longer.removeIf([&](const QString &start) { return pathsBelow(sorted, start).empty(); });
        if (longer.isEmpty())
            return {};
        known = longer;
    }
    return known.front();
}

/// Returns each character, other than a digit, that follows `start` in some path.
QString lettersAfter(SortedPaths sorted, const QString &start)
{
    QString letters;
    SortedPaths rest = pathsBelow(sorted, start);
    if (!rest.empty() && rest.front() == start)
        rest = rest.subspan(1);
    while (!rest.empty()) {
        const QChar letter = rest.front()[start.size()];
        if (!letter.isDigit())
            letters += letter;
        rest = rest.subspan(pathsBelow(rest, start + letter).size());
    }
    return letters;
}

/// Returns the strings that differ from `typed` by one edit at position `at`.
QStringList editsAt(SortedPaths sorted, const QString &typed, qsizetype at, bool withFolders)
{
    const QString start = typed.first(at);
    const QChar own = typed[at];
    const QString end = typed.sliced(at + 1);
    // Don't drop or replace the last letter, because almost any prefix would then match some path.
    // Keep a folder's trailing slash too, because without it the prefix would also cover other
    // folders whose names start the same way.
    const bool isFixed =
        own.isDigit() || (end.isEmpty() && (own.isLetter() || (own == u'/' && withFolders)));
    QStringList edits;
    if (!end.isEmpty() && !own.isDigit() && !end.front().isDigit())
        edits.append(start + end.front() + own + end.sliced(1));
    for (const QChar letter : lettersAfter(sorted, start)) {
        if (!isFixed && !(end.isEmpty() && letter.isLetter()))
            edits.append(start + letter + end);
        edits.append(start + letter + own + end);
    }
    if (!isFixed)
        edits.append(start + end);
    return edits;
}

QString withOneEdit(SortedPaths sorted, const QString &plain, bool withFolders)
{
    if (plain.isEmpty())
        return {};
    if (QString known = inKnownCase(sorted, plain); !known.isEmpty())
        return known;
    // The input may be a secret's full path followed by a slash.
    if (plain.endsWith(u'/') && std::binary_search(sorted.begin(), sorted.end(), plain.chopped(1)))
        return plain.chopped(1);

    qsizetype matching = 0;
    while (matching + 1 < plain.size() && !pathsBelow(sorted, plain.first(matching + 1)).empty())
        ++matching;
    // The wrong letter is usually the first one that no path has at that position. But it can match
    // another path by chance, so we also try the two letters before it.
    for (qsizetype at = matching; at >= std::max<qsizetype>(0, matching - 2); --at) {
        for (const QString &edit : editsAt(sorted, plain, at, withFolders)) {
            if (!edit.isEmpty() && !pathsBelow(sorted, edit).empty())
                return edit;
        }
    }
    return {};
}

} // namespace

bool hasFolders(const QString &providerType)
{
    return api::factsOf(providerType).hasFolders;
}

QString respelledPrefix(SortedPaths sorted, const QString &typed, bool withFolders)
{
    for (const api::NameParts &guess : api::readTypedPath({.path = typed}).guesses) {
        if (QString spelt = guess.mount ? QString() : withOneEdit(sorted, guess.path, withFolders);
            !spelt.isEmpty())
            return spelt;
    }
    return {};
}

} // namespace sb::domain
