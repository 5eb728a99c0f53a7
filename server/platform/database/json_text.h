// Values of jsonb columns as the text that a statement binds.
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
/// A jsonb array of texts. Statements turn it into text[], because the driver has no array type.
[[nodiscard]] QString jsonText(const QStringList &list);
[[nodiscard]] std::optional<QString> jsonText(const std::optional<QStringList> &list);

} // namespace sb::storage
