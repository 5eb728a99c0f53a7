// The only type that can be bound to a statement. QtSql inserts a bound QVariant of an unusual type
// (QJsonValue, QUrl, …) as raw SQL, so each permitted type has a constructor here, and other types
// don't compile.
#pragma once

#include "shared/core/timestamp.h"

#include <concepts>
#include <cstdint>
#include <optional>

#include <QByteArray>
#include <QString>
#include <QUuid>
#include <QVariant>

namespace sb::storage {

class SqlValue
{
public:
    // Null strings become empty ones, because QtSql would bind them as NULL.
    SqlValue(const QString &text) : m_value(text.isNull() ? QStringLiteral("") : text) {}

    SqlValue(const QByteArray &bytes) : m_value(bytes.isNull() ? QByteArray("") : bytes) {}

    SqlValue(const QUuid &id) : m_value(id.toString(QUuid::WithoutBraces)) {}

    /// Bound as microseconds (bigint). Write `sb_ts(?)` where a timestamptz is needed.
    SqlValue(core::Timestamp time) : m_value(static_cast<qlonglong>(time.micros)) {}

    SqlValue(double number) : m_value(number) {}

    SqlValue(std::same_as<bool> auto flag) : m_value(flag) {}

    template <typename Integer>

    requires(std::integral<Integer> && !std::same_as<Integer, bool>) SqlValue(Integer number)
        : m_value(static_cast<qlonglong>(number))
    {}

    template <typename T>

    requires std::constructible_from<SqlValue, const T &> SqlValue(const std::optional<T> &maybe)
        : m_value(maybe ? SqlValue(*maybe).m_value : QVariant())
    {}

    SqlValue(std::nullopt_t) {}

    /// A named value, bound to every `:name` in a statement. `name` must be a string literal.
    SqlValue(const char *name, const SqlValue &value) : m_value(value.m_value), m_name(name) {}

    SqlValue(const char *) = delete;
    SqlValue(const QVariant &) = delete;

    [[nodiscard]] const QVariant &variant() const { return m_value; }

    /// Empty for the value of a `?`.
    [[nodiscard]] QLatin1StringView name() const { return m_name; }

private:
    QVariant m_value;
    QLatin1StringView m_name = {};
};

} // namespace sb::storage
