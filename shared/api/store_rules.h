// What a kind of secret store can never take. The server refuses such a request before people
// approve it. The agent checks again, because it does not rely on the server.
#pragma once

#include "shared/core/secret_bytes.h"

#include <optional>

#include <QString>
#include <QStringView>

namespace sb::api {

/// True for a name that Kubernetes accepts for a namespace. It needs no encoding in a path.
[[nodiscard]] bool isKubernetesNamespace(const QString &name);

/// Returns why the store cannot have a secret with this name. Empty: it can.
[[nodiscard]] QString faultOfStoreName(QStringView providerType, const QString &name);

/// Returns why no secret of the store can have this key. Empty: one can.
[[nodiscard]] QString faultOfStoreKey(QStringView providerType, const QString &key);

/// Returns why a secret that is stored as JSON cannot have this value. Empty: it can.
[[nodiscard]] QString faultOfJsonValue(const QString &key, const core::SecretBytes &value);

/// The same for a store, whose secrets need not all be JSON.
[[nodiscard]] QString faultOfStoreValue(QStringView providerType, const QString &key,
                                        const core::SecretBytes &value);

/// Returns how many bytes all values of one secret can have. nullopt: the store's settings say it.
[[nodiscard]] std::optional<std::size_t> mostBytesOfSecret(QStringView providerType);

/// True if the store keeps earlier versions of a secret, from which a change can be undone.
[[nodiscard]] bool keepsVersions(QStringView providerType);

} // namespace sb::api
