// The habits with which people type paths, keys and addresses. Each of the three has one function
// here, so that a habit is known to every command, form and route at once.
#pragma once

#include "shared/api/secret_name.h"

#include <vector>

#include <QString>
#include <QStringList>

namespace sb::api {

// In bytes of UTF-8. Locations have a unique index, and an index row holds at most 2,704 bytes. The
// sum of these limits stays below that.
inline constexpr qsizetype maxRefBytes = 1024;
inline constexpr qsizetype maxMountBytes = 512;
inline constexpr qsizetype maxClusterBytes = 253;

/// What a path or a prefix can mean, besides itself. A known secret with the very path always wins.
struct PathReadings
{
    /// The same path, if the text begins with a mount as Vault prints it: `MOUNT/PATH`, then
    /// `MOUNT/data/PATH` or `MOUNT/metadata/PATH`. Empty if the name has a mount.
    std::vector<NameParts> withMount = {};
    /// The path without spaces around it, stars at its end, backslashes, double slashes, and `./`
    /// or `/` at its start. A store can have most of these in a name, so this is only for advice.
    QString plain = {};
    /// Also for advice: `plain` with the slash at its start, which AWS allows, then without that
    /// slash, then with each mount.
    std::vector<NameParts> guesses = {};
};

[[nodiscard]] PathReadings readTypedPath(const NameParts &typed);

/// Returns why the key is probably `KEY=value`, without repeating it. Empty: it is a name, or one
/// of the `known` keys of the secret.
[[nodiscard]] QString validateTypedKey(const QString &key, const QStringList &known);

/// Returns why the text is more than a bare address, as the rest of a sentence about it. Empty: it
/// is not. Accounts of earlier versions can have such an address, so look for the account first.
[[nodiscard]] QString validateTypedAddress(const QString &text);

/// Splits a pasted list at commas, semicolons and line breaks. Returns at least one text.
[[nodiscard]] QStringList addressesIn(const QString &list);

} // namespace sb::api
