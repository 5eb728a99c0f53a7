// Saves the values that were received before a reveal failed. The server has already deleted its
// copy, so they're kept in private files (parts) next to the --out file, until a later reveal of
// the same request gets the remaining values.
#pragma once

#include "cli/core/token_store.h"
#include "shared/client/broker_client.h"
#include "shared/core/result.h"

#include <vector>

#include <QStringList>

namespace sb::cli {

struct OutputTarget
{
    /// The file given with --out.
    QString file;
    /// The ID of the request that the user specified.
    QString namedId;
    /// The ID of the request that has the values. During timed access, this can be a repeat reveal.
    QString readId;
    /// Each part's path is recorded in a note file in the login's directory, so that the part can
    /// be found from any folder.
    TokenStore login;
};

struct SavedParts
{
    QStringList paths = {};
    std::vector<client::RevealedValue> values = {};
    /// The keys that the failed reveals asked for, but that aren't in any part.
    QStringList missing = {};
};

/// Reads the parts of `readId`, regardless of which output file they were saved for.
[[nodiscard]] core::Result<SavedParts> readParts(const OutputTarget &output);

/// Writes a new part and returns its path. The format is that of `-o json`, with null for the keys
/// in `missing`.
[[nodiscard]] core::Result<QString> savePart(const OutputTarget &output,
                                             const std::vector<client::RevealedValue> &values,
                                             const QStringList &missing);

/// Deletes the parts of `namedId` and of its repeat reveals. Warns about any that can't be deleted.
void removeParts(const OutputTarget &output);

} // namespace sb::cli
