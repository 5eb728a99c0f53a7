// Tells whether a change creates its parameter without encryption.
#pragma once

#include "shared/api/access_request.h"

namespace sb::domain {

/// Returns the unencrypted type that the request's parameter gets if it doesn't exist yet.
[[nodiscard]] inline std::optional<api::ValueType>
unencryptedTypeOf(const api::AccessRequest &request)
{
    for (const QJsonValue name : request.valueTypes) {
        const auto type = api::fromName<api::ValueType>(name.toString());
        if (type && api::isUnencrypted(*type))
            return type;
    }
    return std::nullopt;
}

} // namespace sb::domain
