// Descriptions that all programs use for a patch that removes keys, replaces or deletes the whole
// secret, or undoes another patch.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

enum class Tense {
    /// Imperative, as in `Change 1 value and remove 2 keys`.
    Order,
    /// Past tense, as in `wrote 1 value and removed 2 keys`. Only the text for a delete or restore
    /// also works after `has`.
    Perfect,
};

/// True if the request's only key represents the secret's entire content.
[[nodiscard]] bool isOfWholeSecret(const AccessRequest &request);

/// Returns the keys to read or remove that the agent didn't find. Empty until the agent has
/// reported its result.
[[nodiscard]] QStringList keysNotFound(const AccessRequest &request);

/// Describes what the request does or did. Returns an empty string if it only writes or reads
/// values.
[[nodiscard]] QString changeText(const AccessRequest &request, Tense tense);

/// Returns the keys with removals marked, as in `OLD (remove)`, `NEW`. Removed keys come first, so
/// that they stay visible if the list is truncated.
[[nodiscard]] QStringList markedKeys(const QStringList &keys, const QStringList &removed);
/// Returns the request's keys with removals marked. A key that represents the whole secret is
/// marked as well.
[[nodiscard]] QStringList markedKeys(const AccessRequest &request);

/// The prefix of an undo's error message if the agent found newer values. The server looks for it
/// (`sb_changed_since` in sql/) to warn about those values in the next undo.
inline constexpr QStringView undoFoundNewerValues = u"The undo would overwrite newer values";

/// Describes what an undo does to the keys. `versionBefore` is the secret's version before the
/// change that is being undone.
[[nodiscard]] QString undoEffect(const QString &versionBefore);
/// Describes what an undo or restore request does. Empty for other requests.
[[nodiscard]] QString undoText(const AccessRequest &request);

} // namespace sb::api
