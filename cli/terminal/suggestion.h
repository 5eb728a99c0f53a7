// Finds the word that the user most likely meant.
#pragma once

#include <QString>
#include <QStringList>

namespace sb::cli {

/// Returns the word in `known` that is most similar to `typed`, ignoring case, or an empty string
/// if none is close.
[[nodiscard]] QString nearestWord(const QString &typed, const QStringList &known);

/// Returns ` Did you mean “word”?` for the nearest word, or an empty string.
[[nodiscard]] QString didYouMean(const QString &typed, const QStringList &known);

} // namespace sb::cli
