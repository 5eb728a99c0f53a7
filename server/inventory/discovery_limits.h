// Limits that keep what an agent reports from filling the server's memory or the database.
#pragma once

#include "shared/core/result.h"

#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::domain {

/// These two apply to one post, and to all posts of a job together.
inline constexpr qsizetype maxListedFolders = 10'000;
inline constexpr qsizetype maxNotListed = 200'000;

/// Checks the number and total size of the entries in `listed_only` and `not_listed`. Fails with
/// InvalidField.
[[nodiscard]] core::Result<void> checkPlaceTotals(const QStringList &listedOnly,
                                                  const QStringList &notListed);

/// Returns one detail per option that is too large. `pointer` refers to `config`.
[[nodiscard]] std::vector<core::ErrorDetail> validateOptionSizes(const QJsonObject &config,
                                                                 const QString &pointer);

/// Returns a version or checksum as it's stored. A long one is replaced by its SHA-256, which still
/// changes whenever the text does.
[[nodiscard]] QString storedVersion(const QString &text);

} // namespace sb::domain
