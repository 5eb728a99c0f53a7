// What has arrived of a reveal that failed. The server has deleted these values, so they wait in
// private files beside the file of --out, until a later reveal of the request completes them.
#pragma once

#include "shared/client/people_api.h"
#include "shared/core/result.h"

#include <vector>

#include <QStringList>

namespace sb::cli {

struct SavedParts
{
    QStringList paths = {};
    std::vector<client::RevealedValue> values = {};
    /// The keys that the failed reveals wanted, but that no part has.
    QStringList missing = {};
};

/// Reads the request's parts in the folder of `file`, whichever file they were meant for.
[[nodiscard]] core::Result<SavedParts> readParts(const QString &file, const QString &requestId);

/// Writes a new part, and returns its path. It has the form of `-o json`, with null for `missing`.
[[nodiscard]] core::Result<QString> savePart(const QString &file, const QString &requestId,
                                             const std::vector<client::RevealedValue> &values,
                                             const QStringList &missing);

/// Deletes what readParts() reads. Warns of each part that stays.
void removeParts(const QString &file, const QString &requestId);

} // namespace sb::cli
