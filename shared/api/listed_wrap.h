// An entry in the list of a request's values, which can cover its whole set of reads.
#pragma once

#include "shared/api/access_request.h"

namespace sb::api {

/// The query parameter that adds the values of the rest of the set.
inline const QString withSetParameter = QStringLiteral("with_set");

struct ListedWrap : WrapInfo
{
    /// Only set if the list was requested with `withSetParameter`.
    std::optional<QUuid> requestId = {};

    static constexpr auto fields()
    {
        return WrapInfo::fields().with(field("request_id", &ListedWrap::requestId).readableIfSet());
    }
};

} // namespace sb::api
