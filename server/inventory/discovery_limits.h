// Limits that keep agents' reports from filling up the server's memory or the database.
#pragma once

#include "shared/core/result.h"

#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::domain {

/// Both limits apply to each post, and also to the total of all posts for a job.
inline constexpr qsizetype maxListedFolders = 10'000;
inline constexpr qsizetype maxNotListed = 200'000;

/// Checks the number and total size of the entries in `listed_only` and `not_listed`. Fails with
/// InvalidField.
[[nodiscard]] core::Result<void> checkPlaceTotals(const QStringList &listedOnly,
                                                  const QStringList &notListed);

/// Returns one detail per option that is too large. `pointer` refers to `config`.
[[nodiscard]] std::vector<core::ErrorDetail> validateOptionSizes(const QJsonObject &config,
                                                                 const QString &pointer);

/// Returns a version or checksum in the form in which it's stored. A long one is replaced by its
/// SHA-256 hash, which still changes whenever the original does.
[[nodiscard]] QString storedVersion(const QString &text);

} // namespace sb::domain
