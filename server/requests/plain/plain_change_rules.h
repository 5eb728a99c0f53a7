// Which values of a change are plain, who sees them, and how they're shown.
#pragma once

#include "server/inventory/current_values.h"
#include "server/requests/access_request.h"
#include "shared/core/secret_bytes.h"

#include <QHash>

namespace sb::domain {

inline constexpr QStringView exposureWarning = u"exposes_hidden_value";

/// Returns the change's keys that `listed` covers. Deletes and restores name no keys, so they get
/// the whole list. `isOneValue` means that the secret is known to hold a single value.
[[nodiscard]] QStringList listedKeysOf(const api::AccessRequest &change, const QStringList &listed,
                                       bool isOneValue);

/// Returns nullopt if the key's new value must stay hidden. The type is the one that the text
/// appears to have, because the type to write can depend on the current value.
[[nodiscard]] std::optional<api::PlainValue>
plainCopyOf(const api::AccessRequest &change, const QString &key, const core::SecretBytes &value);

/// Returns the text of `exposureWarning`, or an empty string if the change makes no hidden value
/// visible.
[[nodiscard]] QString exposureTextOf(const api::AccessRequest &change,
                                     const CurrentValues &current);

/// Says that these keys are plain, and who can see their values.
[[nodiscard]] QString plainKeysText(const QStringList &keys);

/// True for the requester and the possible approvers of a pending change with plain keys.
[[nodiscard]] bool maySeePlainChanges(const Caller &caller, const AccessRequest &change,
                                      core::Timestamp now);

/// Describes the change's plain keys for a caller who may see them. The change must have its
/// warnings.
[[nodiscard]] PlainRows plainRowsOf(const Caller &caller, const AccessRequest &change,
                                    const CurrentValues &current,
                                    const QHash<QString, api::PlainValue> &newValues);

/// Whether the caller can decide the change and may list its secret, but a current value is unknown
/// or old, and no agent is reading it.
[[nodiscard]] bool lacksValuesToDecide(const AccessRequest &change);

/// Merges the change's `plainRows` into its `keyChanges`.
void showPlainRows(AccessRequest &change);

} // namespace sb::domain
