// One row of a query's result, read by column name into the project's types. A wrong name or type
// is a programming error and throws std::logic_error.
#pragma once

#include "shared/core/timestamp.h"

#include <cstdint>
#include <memory>
#include <optional>

#include <QByteArray>
#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

struct pg_result;

namespace sb::storage {

class Row
{
public:
    /// `result` is in libpq's text format. All its rows share it.
    Row(std::shared_ptr<const pg_result> result, int index)
        : m_result(std::move(result)), m_index(index)
    {}

    /// Returns the size of all values as text, in bytes.
    [[nodiscard]] qint64 size() const;
    [[nodiscard]] bool isNull(QLatin1StringView column) const;
    /// NULL reads as an empty string.
    [[nodiscard]] QString text(QLatin1StringView column) const;
    [[nodiscard]] std::optional<QString> optionalText(QLatin1StringView column) const;
    /// A bytea; NULL reads as an empty array.
    [[nodiscard]] QByteArray bytes(QLatin1StringView column) const;
    /// NULL reads as 0.
    [[nodiscard]] std::int64_t integer(QLatin1StringView column) const;
    /// NULL reads as false.
    [[nodiscard]] bool flag(QLatin1StringView column) const;
    [[nodiscard]] QUuid uuid(QLatin1StringView column) const;
    [[nodiscard]] std::optional<QUuid> optionalUuid(QLatin1StringView column) const;
    /// A timestamptz, or microseconds since 1970 as bigint.
    [[nodiscard]] core::Timestamp time(QLatin1StringView column) const;
    [[nodiscard]] std::optional<core::Timestamp> optionalTime(QLatin1StringView column) const;
    /// A jsonb object; NULL reads as an empty one.
    [[nodiscard]] QJsonObject jsonObject(QLatin1StringView column) const;
    /// A jsonb array of strings; NULL reads as an empty list.
    [[nodiscard]] QStringList textList(QLatin1StringView column) const;

private:
    [[nodiscard]] int indexOf(QLatin1StringView column) const;
    [[nodiscard]] QByteArrayView raw(QLatin1StringView column) const;

    std::shared_ptr<const pg_result> m_result;
    int m_index;
    /// Column that was read last.
    mutable int m_column = 0;
};

} // namespace sb::storage
