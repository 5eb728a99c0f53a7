// The types that a field of the API may have.
#pragma once

#include "shared/api/field.h"
#include "shared/core/timestamp.h"

#include <map>
#include <optional>
#include <type_traits>
#include <vector>

#include <QJsonObject>
#include <QString>
#include <QStringList>
#include <QUuid>

namespace sb::api {

/// Where a grant or a rule applies, as keys such as `environment` with their values. An empty scope
/// applies everywhere.
using Scope = std::map<QString, QString>;

template <typename T> inline constexpr bool isOptional = false;
template <typename T> inline constexpr bool isOptional<std::optional<T>> = true;
template <typename T> inline constexpr bool isListOfObjects = false;
template <HasFields T> inline constexpr bool isListOfObjects<std::vector<T>> = true;
template <typename T> inline constexpr bool isListOfObjects<std::optional<T>> = isListOfObjects<T>;

/// Whether `readableIfSet` omits the value. An empty string counts as unset.
template <typename Value> bool isEmpty(const Value &value)
{
    if constexpr (std::is_same_v<Value, std::optional<QString>>)
        return !value || value->isEmpty();
    else if constexpr (isOptional<Value>)
        return !value.has_value();
    else if constexpr (std::is_same_v<Value, QUuid>)
        return value.isNull();
    else if constexpr (requires { value.isEmpty(); })
        return value.isEmpty();
    else if constexpr (requires { value.empty(); })
        return value.empty();
    else
        return false;
}

} // namespace sb::api
