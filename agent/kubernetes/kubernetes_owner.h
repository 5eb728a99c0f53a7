// Finds out what else manages a Secret in Kubernetes. Such a controller or tool would undo a patch.
#pragma once

#include "shared/codec/json_reader.h"

#include <QString>
#include <QStringList>

namespace sb::agent {

struct SecretOwner
{
    /// Explains why a patch would be undone within minutes. Empty if it wouldn't be.
    QString whyReadOnly = {};
    /// A warning about what may undo a patch later. Empty if we know of nothing.
    QString remark = {};
};

/// Detects what manages the Secret. `type` is the Secret's type, such as `Opaque`, and `keys` are
/// the keys that the patch changes.
[[nodiscard]] SecretOwner ownerOf(const codec::JsonNode &metadata, const QString &type,
                                  const QStringList &keys);

/// Returns a warning if the last-applied annotation contains one of `keys`. “kubectl apply” and
/// Argo CD copy the manifest there, so a replaced or removed value survives in it. The agent leaves
/// the annotation alone, because the next apply needs it to find the keys that were dropped from
/// the manifest.
[[nodiscard]] QString remarkOnAppliedValues(const codec::JsonNode &metadata,
                                            const QStringList &keys);

/// Returns whether another client may have changed the Secret after this agent's last write,
/// judging by the timestamps in managedFields, which only have whole seconds.
[[nodiscard]] bool mayOthersHaveWrittenSince(const codec::JsonNode &metadata);

} // namespace sb::agent
