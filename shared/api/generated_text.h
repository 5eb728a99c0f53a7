// Descriptions of the random values that agents generate.
#pragma once

#include <QJsonObject>
#include <QString>

namespace sb::api {

/// True if `alphabet` is the default alphabet, which is used when the request doesn't specify one.
[[nodiscard]] bool isLettersAndDigits(const QString &alphabet);
/// Describes AccessRequest::generatedValues, e.g. `PASSWORD (32 letters and digits)`.
[[nodiscard]] QString generatedText(const QJsonObject &values);
/// Describes a single generated value, e.g. `32 letters and digits`.
[[nodiscard]] QString generatedKindText(const QJsonObject &value);

} // namespace sb::api
