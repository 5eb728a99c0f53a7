// What all programs say about a patch that removes keys, replaces or deletes the whole secret, or
// undoes another patch.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

enum class Tense {
    /// `Write 1 value and remove 2 keys`
    Order,
    /// `wrote 1 value and removed 2 keys`. Only a delete or restore can also follow `has`.
    Perfect,
};

/// Returns whether the only key of the request stands for the whole content of the secret.
[[nodiscard]] bool isOfWholeSecret(const AccessRequest &request);

/// Returns the keys to read or remove that the agent has not found. Empty until it has told that.
[[nodiscard]] QStringList keysNotFound(const AccessRequest &request);

/// Returns what the request does, or has done. Empty if it only writes or reads values.
[[nodiscard]] QString changeText(const AccessRequest &request, Tense tense);

/// Returns the keys as in `OLD (remove)`, `NEW`. Those that are removed come first, so that a list
/// that is cut off still has them.
[[nodiscard]] QStringList markedKeys(const QStringList &keys, const QStringList &removed);
/// The same for a request. It also marks a key that stands for the whole secret.
[[nodiscard]] QStringList markedKeys(const AccessRequest &request);

/// The error of an undo begins with this if the agent has found newer values. The server then warns
/// of them in the next undo (`sb_changed_since` in sql/).
inline constexpr QStringView undoFoundNewerValues = u"The undo would overwrite newer values";

/// Returns what an undo does to its keys. `versionBefore` is that of the undone change.
[[nodiscard]] QString undoEffect(const QString &versionBefore);
/// The same for a request. Empty if it is no undo.
[[nodiscard]] QString undoText(const AccessRequest &request);

} // namespace sb::api
