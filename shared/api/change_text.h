// What all programs say about a patch that removes keys or undoes another one.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

enum class Tense {
    /// `Write 1 value and remove 2 keys`
    Order,
    /// `writes 1 value and removes 2 keys`
    Present,
    /// `written 1 value and removed 2 keys`
    Perfect,
};

/// Returns what the request does. Empty if it only writes or reads values.
[[nodiscard]] QString changeText(const AccessRequest &request, Tense tense);

/// Returns the keys as in `OLD (remove)`, `NEW`. Those that are removed come first, so that a list
/// that is cut off still has them.
[[nodiscard]] QStringList markedKeys(const QStringList &keys, const QStringList &removed);

/// Returns what an undo does to its keys. `versionBefore` is that of the undone change.
[[nodiscard]] QString undoEffect(const QString &versionBefore);
/// The same for a request. Empty if it is no undo.
[[nodiscard]] QString undoText(const AccessRequest &request);

} // namespace sb::api
