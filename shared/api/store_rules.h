// Checks for names, keys and values that a store type can never accept. The server rejects such a
// request before anyone approves it. The agent checks again, because it doesn't rely on the server.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QStringView>

namespace sb::api {

/// The key under which agents present an AWS secret that isn't a JSON object. Such a secret can
/// contain binary data.
inline constexpr QStringView keyOfPlainSecret = u"value";

/// If `target_provider_config` has this member, the value of `keyOfPlainSecret` replaces the whole
/// secret, even if the secret is a JSON object. Unlike the options in provider_types.h, it isn't
/// part of the secret's location, and only a patch can have it. An agent fails a job that has an
/// option it doesn't know.
inline constexpr QStringView wholeValueOption = u"wholeValue";
inline constexpr QStringView typeWithWholeValues = u"aws-sm";

[[nodiscard]] bool isWholeValue(const QJsonObject &providerConfig);

/// Returns whether the only key of a patch or read stands for the whole content of the secret.
[[nodiscard]] bool isOfWholeSecret(QStringView providerType, const QJsonObject &providerConfig,
                                   const QStringList &keys);

/// True if this directory name is reserved in the `file` provider, because secrets, the lock or
/// temporary files use such names.
[[nodiscard]] bool isKeptForFiles(const QString &directory);

/// True for a valid Kubernetes namespace name. Such a name needs no encoding in a URL path.
[[nodiscard]] bool isKubernetesNamespace(const QString &name);

/// If `name` is a different spelling of a valid name, returns that name, such as `/db` for `db` or
/// `/db:3`. Returns an empty string if `name` is already valid, or if there is no such name.
[[nodiscard]] QString intendedName(QStringView providerType, const QString &name);

/// Returns the reason why the store can't have a secret with this name, or an empty string if it
/// can.
[[nodiscard]] QString validateStoreName(QStringView providerType, const QString &name);

/// Returns the reason why a patch can't change a secret with this name, or an empty string if it
/// can.
[[nodiscard]] QString validateNameToChange(QStringView providerType, const QString &name);

/// Returns the reason why the store doesn't accept this key, or an empty string if it does.
[[nodiscard]] QString validateStoreKey(QStringView providerType, const QString &key);

/// Returns the reason why this value can't be stored in a JSON secret, or an empty string if it
/// can.
[[nodiscard]] QString validateJsonValue(const QString &key, const core::SecretBytes &value);

/// Like `validateJsonValue`, but for a specific store type, which may also have secrets that aren't
/// JSON. `keyCount` is the number of keys that the patch changes.
[[nodiscard]] QString validateStoreValue(QStringView providerType, const QString &key,
                                         const core::SecretBytes &value, qsizetype keyCount);

} // namespace sb::api
