// The type of a secret value. Values always travel as text, and the type says how a store holds it.
#pragma once

#include "shared/api/enum_names.h"

namespace sb::api {

/// The bytes of a value are its JSON text, except for the three kinds of string.
enum class ValueType {
    /// Includes a SecureString parameter, and binary values.
    String,
    Number,
    Boolean,
    Null,
    Array,
    Object,
    /// An unencrypted String parameter in Parameter Store.
    PlainString,
    /// An unencrypted StringList parameter in Parameter Store.
    StringList,
};

constexpr EnumNames<ValueType, 8> enumNames(ValueType)
{
    return {{{ValueType::String, u"string"},
             {ValueType::Number, u"number"},
             {ValueType::Boolean, u"boolean"},
             {ValueType::Null, u"null"},
             {ValueType::Array, u"array"},
             {ValueType::Object, u"object"},
             {ValueType::PlainString, u"unencrypted_string"},
             {ValueType::StringList, u"unencrypted_string_list"}}};
}

[[nodiscard]] constexpr bool isUnencrypted(ValueType type)
{
    return type == ValueType::PlainString || type == ValueType::StringList;
}

/// True if a JSON document holds a value of this type as a string.
[[nodiscard]] constexpr bool isString(ValueType type)
{
    return type == ValueType::String || isUnencrypted(type);
}

/// An agent with this ability writes each value with the type that its job specifies.
inline constexpr QStringView typesAbility = u"types";

} // namespace sb::api
