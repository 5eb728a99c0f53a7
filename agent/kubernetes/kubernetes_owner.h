// Finds out what else manages a Secret in Kubernetes. Such a controller or tool would undo a patch.
#pragma once

#include "shared/codec/json_reader.h"

#include <QString>
#include <QStringList>

namespace sb::agent {

struct SecretOwner
{
    /// Why a patch would be undone within minutes. Empty if it would not.
    QString whyReadOnly = {};
    /// What may undo a patch later. Empty if nothing is known.
    QString remark = {};
};

/// `type` is the type of the Secret, such as `Opaque`. `keys` are those that the patch changes.
[[nodiscard]] SecretOwner ownerOf(const codec::JsonNode &metadata, const QString &type,
                                  const QStringList &keys);

/// “kubectl apply” and Argo CD copy the manifest into an annotation, where a replaced or removed
/// value lives on. Returns what users must know if it has one of `keys`. The agent leaves it alone,
/// because the next apply needs it to find the keys that the manifest has dropped.
[[nodiscard]] QString remarkOnAppliedValues(const codec::JsonNode &metadata,
                                            const QStringList &keys);

/// Returns whether another client may have changed the Secret after this agent's last write, as far
/// as the times tell. They have whole seconds.
[[nodiscard]] bool mayOthersHaveWrittenSince(const codec::JsonNode &metadata);

} // namespace sb::agent
