// Plain settings: values that are shown without an approval, because an administrator listed their
// key (docs/plain-settings.md).
#pragma once

#include "shared/api/value_kinds.h"
#include "shared/api/value_type.h"

namespace sb::api {

inline constexpr int maxPlainKeys = 200;
/// A longer value stays hidden, even if its key is listed.
inline constexpr int maxPlainValueBytes = 512;

struct PlainValue
{
    static constexpr QLatin1StringView schemaName{"PlainValue"};

    /// The exact value. It's untrusted, so show the text that the server formats next to it.
    QString text = {};
    OpenEnum<ValueType> type = ValueType::String;

    bool operator==(const PlainValue &) const = default;

    static constexpr auto fields()
    {
        return FieldList{field("text", &PlainValue::text).readable(),
                         field("type", &PlainValue::type).readable()};
    }
};

} // namespace sb::api
