// What a kind of secret store can never take. The server refuses such a request before people
// approve it. The agent checks again, because it does not rely on the server.
#pragma once

#include "shared/core/secret_bytes.h"

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QStringView>

namespace sb::api {

/// The key under which agents show a secret of AWS that is no JSON object. Such a secret can hold
/// bytes.
inline constexpr QStringView keyOfPlainSecret = u"value";

/// With this member of `target_provider_config`, the value of that key becomes the whole secret,
/// also if that is a JSON object. Unlike the options in provider_types.h, it is no part of a place,
/// and only a patch can have it. Older agents fail a job with an option that they do not know.
inline constexpr QStringView wholeValueOption = u"wholeValue";
inline constexpr QStringView typeWithWholeValues = u"aws-sm";

[[nodiscard]] bool isWholeValue(const QJsonObject &providerConfig);

/// Returns whether the only key of a patch or read stands for the whole content of the secret.
[[nodiscard]] bool isOfWholeSecret(QStringView providerType, const QJsonObject &providerConfig,
                                   const QStringList &keys);

/// True if no directory of the provider `file` may have this name, because secrets, the lock or
/// temporary files use it.
[[nodiscard]] bool isKeptForFiles(const QString &directory);

/// True for a name that Kubernetes accepts for a namespace. It needs no encoding in a path.
[[nodiscard]] bool isKubernetesNamespace(const QString &name);

/// Returns the valid name that `name` is another spelling of, such as `/db` for `db` or `/db:3`.
/// Empty if `name` is valid itself, or there is no such name.
[[nodiscard]] QString intendedName(QStringView providerType, const QString &name);

/// Returns why the store cannot have a secret with this name. Empty: it can.
[[nodiscard]] QString validateStoreName(QStringView providerType, const QString &name);

/// Returns why no patch can change a secret with this name. Empty: one can.
[[nodiscard]] QString validateNameToChange(QStringView providerType, const QString &name);

/// Returns why no secret of the store can have this key. Empty: one can.
[[nodiscard]] QString validateStoreKey(QStringView providerType, const QString &key);

/// Returns why a secret that is stored as JSON cannot have this value. Empty: it can.
[[nodiscard]] QString validateJsonValue(const QString &key, const core::SecretBytes &value);

/// The same for a store, whose secrets need not all be JSON. The patch changes `keyCount` keys.
[[nodiscard]] QString validateStoreValue(QStringView providerType, const QString &key,
                                         const core::SecretBytes &value, qsizetype keyCount);

} // namespace sb::api
