// Strict UUIDs as the API accepts them: 36 characters, dashed, hexadecimal in either case. QUuid
// also accepts braces and trailing text.
#pragma once

#include <optional>

#include <QString>
#include <QUuid>

namespace sb::core {

[[nodiscard]] std::optional<QUuid> uuidFromText(QStringView text);
/// Accepts 32 hexadecimal digits without dashes.
[[nodiscard]] std::optional<QUuid> uuidFromHexText(QStringView text);

/// All UUIDs from `first` to `last`, in PostgreSQL's order.
struct UuidRange
{
    QUuid first = {};
    QUuid last = {};
};

/// Returns the range of UUIDs whose text starts with `prefix`, ignoring case. Returns nullopt if
/// the prefix is empty, or if no UUID can start with it.
[[nodiscard]] std::optional<UuidRange> uuidsBeginningWith(QStringView prefix);
/// Returns lower case with dashes, without braces.
[[nodiscard]] QString toText(const QUuid &id);

} // namespace sb::core
