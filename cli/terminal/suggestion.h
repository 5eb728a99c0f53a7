// Finds the word that the user most likely meant.
#pragma once

#include <QString>
#include <QStringList>

namespace sb::cli {

/// Returns the word of `known` that is nearest to `typed`, or an empty text if none is near.
/// Ignores letter case.
[[nodiscard]] QString nearestWord(const QString &typed, const QStringList &known);

/// Returns ` Did you mean “word”?` for the nearest word, or an empty text.
[[nodiscard]] QString didYouMean(const QString &typed, const QStringList &known);

} // namespace sb::cli
