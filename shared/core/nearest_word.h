// Finds the word that the user most likely meant.
#pragma once

#include <QString>
#include <QStringList>

namespace sb::core {

/// Returns the optimal string alignment distance: the number of insertions, deletions,
/// substitutions and swaps of adjacent letters.
[[nodiscard]] qsizetype editDistance(const QString &left, const QString &right);

/// Returns the word in `known` that is most similar to `typed`, ignoring case, or an empty string
/// if none is close.
[[nodiscard]] QString nearestWord(const QString &typed, const QStringList &known);

} // namespace sb::core
