// Enumerators and their names in JSON and PostgreSQL. Each API enum has a constexpr function
// `enumNames(Enum)` next to it that returns the table.
#pragma once

#include <algorithm>
#include <array>
#include <optional>
#include <type_traits>
#include <utility>

#include <QString>
#include <QStringList>
#include <QStringView>

namespace sb::api {

template <typename Enum, std::size_t Size>
using EnumNames = std::array<std::pair<Enum, QStringView>, Size>;

template <typename Enum>
concept NamedEnum = std::is_enum_v<Enum> && requires(Enum value)
{
    enumNames(value);
};

/// Returns the enumerator's name. The table must contain every enumerator.
template <typename Enum, std::size_t Size>
QString toName(const EnumNames<Enum, Size> &table, Enum value)
{
    const auto *row = std::find_if(table.begin(), table.end(),
                                   [&](const auto &entry) { return entry.first == value; });
    Q_ASSERT(row != table.end());
    return row->second.toString();
}

template <typename Enum, std::size_t Size>
std::optional<Enum> fromName(const EnumNames<Enum, Size> &table, QStringView name)
{
    for (const auto &[value, candidate] : table) {
        if (candidate == name)
            return value;
    }
    return std::nullopt;
}

template <NamedEnum Enum> QString toName(Enum value)
{
    return toName(enumNames(value), value);
}

template <NamedEnum Enum> std::optional<Enum> fromName(QStringView name)
{
    return fromName(enumNames(Enum{}), name);
}

/// Returns the names in table order.
template <NamedEnum Enum> QStringList allNames()
{
    QStringList names;
    for (const auto &[value, name] : enumNames(Enum{}))
        names.append(name.toString());
    return names;
}

/// An `Enum` value in an API object. If a newer server sends an unknown name, clients keep it: it
/// equals no enumerator, but can still be displayed.
template <NamedEnum Enum> class OpenEnum
{
public:
    using Type = Enum;

    OpenEnum(Enum value = {}) : m_value(value) {}

    [[nodiscard]] static OpenEnum fromText(const QString &text)
    {
        OpenEnum result;
        result.m_value = fromName<Enum>(text);
        if (!result.m_value)
            result.m_unknown = text;
        return result;
    }

    [[nodiscard]] bool isKnown() const { return m_value.has_value(); }

    /// Throws std::bad_optional_access for an unknown name, so only the server may rely on this
    /// conversion.
    operator Enum() const { return m_value.value(); }

    [[nodiscard]] QString text() const { return m_value ? toName(*m_value) : m_unknown; }

    bool operator==(const OpenEnum &) const = default;

    friend bool operator==(const OpenEnum &openEnum, Enum value)
    {
        return openEnum.m_value == value;
    }

private:
    std::optional<Enum> m_value;
    QString m_unknown;
};

template <typename Enum> QString toName(const OpenEnum<Enum> &openEnum)
{
    return openEnum.text();
}

template <typename T> inline constexpr bool isOpenEnum = false;
template <typename Enum> inline constexpr bool isOpenEnum<OpenEnum<Enum>> = true;

} // namespace sb::api
