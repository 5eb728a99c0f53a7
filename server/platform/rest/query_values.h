// Query parameters as typed values. An absent parameter is nullopt (or false). An invalid value
// returns 400 invalid_query with the parameter's name.
#pragma once

#include "server/platform/http/request.h"
#include "shared/api/unknown_name.h"
#include "shared/core/timestamp.h"
#include "shared/core/uuid_text.h"

#include <optional>

namespace sb::handlers {

enum class UuidForm {
    Dashed,
    /// Accepts 32 hexadecimal digits, too.
    DashedOrHex,
};

[[nodiscard]] core::Result<std::optional<QUuid>>
uuidQuery(const http::Request &request, const QString &name, UuidForm form = UuidForm::Dashed);
/// Reads `id_prefix`.
[[nodiscard]] core::Result<std::optional<core::UuidRange>>
idPrefixQuery(const http::Request &request);
/// Accepts RFC 3339 in any time zone.
[[nodiscard]] core::Result<std::optional<core::Timestamp>> timeQuery(const http::Request &request,
                                                                     const QString &name);
/// Accepts 0 to 2^31 - 1.
[[nodiscard]] core::Result<std::optional<int>> wholeNumberQuery(const http::Request &request,
                                                                const QString &name);
/// Accepts `true` or `false`.
[[nodiscard]] core::Result<bool> flagQuery(const http::Request &request, const QString &name);

/// Accepts the names of `Enum`'s values.
template <api::NamedEnum Enum>
[[nodiscard]] core::Result<std::optional<QString>> enumQuery(const http::Request &request,
                                                             const QString &name)
{
    auto value = request.queryText(name);
    if (value && !api::fromName<Enum>(*value))
        return core::failure(core::ErrorCode::InvalidQuery, api::unknownName<Enum>(name, *value),
                             name);
    return value;
}

} // namespace sb::handlers
