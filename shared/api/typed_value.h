// How the text of a value relates to its JSON type, and which stores can hold such types.
#pragma once

#include "shared/api/value_type.h"
#include "shared/core/secret_bytes.h"

#include <string_view>

#include <QJsonObject>

namespace sb::api {

/// `json` must be a valid JSON value without leading whitespace.
[[nodiscard]] ValueType typeOfJson(std::string_view json);

/// Returns `text` as compact JSON if it's a number, boolean, null, array or object. Numbers keep
/// their digits. Extra whitespace is only accepted for arrays and objects.
[[nodiscard]] std::optional<core::SecretBytes> nonStringJson(const core::SecretBytes &text);

/// Returns the type of `nonStringJson`, or String for any other text, such as `007`.
[[nodiscard]] ValueType apparentTypeOf(const core::SecretBytes &text);

/// True if these keys of a secret can only hold text, rather than any JSON value.
[[nodiscard]] bool holdsOnlyText(QStringView providerType, const QJsonObject &providerConfig,
                                 const QStringList &keys);

/// The only store type that has secrets of the unencrypted types.
inline constexpr QStringView typeWithUnencryptedValues = u"aws-params";

} // namespace sb::api
