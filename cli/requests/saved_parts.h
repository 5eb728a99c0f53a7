// What has arrived of a reveal that failed. The server has deleted these values, so they wait in
// private files beside the file of --out, until a later reveal of the request completes them.
#pragma once

#include "cli/core/token_store.h"
#include "shared/client/broker_client.h"
#include "shared/core/result.h"

#include <vector>

#include <QStringList>

namespace sb::cli {

struct OutputTarget
{
    /// The file of --out.
    QString file;
    /// The request that the user has named.
    QString namedId;
    /// The request that has the values. During a timed access, it can be a repeat read.
    QString readId;
    /// A note beside the login leads to each part, from any folder.
    TokenStore login;
};

struct SavedParts
{
    QStringList paths = {};
    std::vector<client::RevealedValue> values = {};
    /// The keys that the failed reveals wanted, but that no part has.
    QStringList missing = {};
};

/// Reads the parts of `readId`, whichever file they were meant for.
[[nodiscard]] core::Result<SavedParts> readParts(const OutputTarget &output);

/// Writes a new part, and returns its path. It has the form of `-o json`, with null for `missing`.
[[nodiscard]] core::Result<QString> savePart(const OutputTarget &output,
                                             const std::vector<client::RevealedValue> &values,
                                             const QStringList &missing);

/// Deletes the parts of `namedId` and of its repeat reads. Warns of each part that stays.
void removeParts(const OutputTarget &output);

} // namespace sb::cli
