// Suggests the word that the user most likely meant.
#pragma once

#include <QString>
#include <QStringList>

namespace sb::cli {

/// Returns ` Did you mean “word”?` for the nearest word, or an empty string.
[[nodiscard]] QString didYouMean(const QString &typed, const QStringList &known);

} // namespace sb::cli
