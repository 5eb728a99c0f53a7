// Converts values to JSON strings that statements can bind to jsonb columns.
#pragma once

#include "shared/api/value_kinds.h"

#include <optional>

#include <QJsonArray>
#include <QJsonObject>
#include <QString>
#include <QStringList>

namespace sb::storage {

[[nodiscard]] QString jsonText(const QJsonObject &object);
[[nodiscard]] QString jsonText(const api::Scope &scope);
[[nodiscard]] QString jsonText(const QJsonArray &array);
/// Returns a JSON array of strings. Statements convert it to text[], because the driver has no
/// array type.
[[nodiscard]] QString jsonText(const QStringList &list);
[[nodiscard]] std::optional<QString> jsonText(const std::optional<QStringList> &list);

} // namespace sb::storage
