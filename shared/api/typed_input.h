// Handles the common ways in which people type or mistype paths, keys and email addresses. Each of
// the three has one function here, so that every command, form and route treats them alike.
#pragma once

#include "shared/api/secret_name.h"

#include <vector>

#include <QString>
#include <QStringList>

namespace sb::api {

// These limits are in UTF-8 bytes. Their sum must stay below 2,704, because locations have a unique
// index, and an index row can't be larger than that.
inline constexpr qsizetype maxRefBytes = 1024;
inline constexpr qsizetype maxMountBytes = 512;
inline constexpr qsizetype maxClusterBytes = 253;

/// Alternative interpretations of a path or prefix. A known secret with the exact path always takes
/// precedence.
struct PathReadings
{
    /// Interpretations in which the text starts with a mount, the way Vault prints paths:
    /// `MOUNT/PATH`, then `MOUNT/data/PATH` or `MOUNT/metadata/PATH`. Empty if the name already has
    /// a mount.
    std::vector<NameParts> withMount = {};
    /// The path without surrounding spaces, trailing asterisks, backslashes, double slashes, or a
    /// leading `./` or `/`. Stores allow most of these in a name, so use this only for suggestions.
    QString plain = {};
    /// More candidates for suggestions, in order: `plain` with its leading slash (which AWS
    /// allows), then without it, then with each possible mount.
    std::vector<NameParts> guesses = {};
};

[[nodiscard]] PathReadings readTypedPath(const NameParts &typed);

/// Returns an error if the key looks like `KEY=value`. The error doesn't repeat the key. Returns an
/// empty string for an ordinary name, or for one of the secret's `known` keys.
[[nodiscard]] QString validateTypedKey(const QString &key, const QStringList &known);

/// Checks that the text is just a bare email address. Returns an empty string if so, and otherwise
/// the end of a sentence, such as “must be …”. Accounts from earlier versions can have addresses
/// that fail this check, so look up the account first.
[[nodiscard]] QString validateTypedAddress(const QString &text);

/// Splits a pasted list at commas, semicolons and line breaks. Always returns at least one string.
[[nodiscard]] QStringList addressesIn(const QString &list);

} // namespace sb::api
