// Classifies errors for user actions that consist of several calls in a row.
#pragma once

#include "shared/client/api_error.h"

namespace sb::client {

/// True if the server may have done the work in spite of the error.
[[nodiscard]] inline bool mayHaveWorked(const ApiError &error)
{
    if (error.isInDoubt)
        return true;
    if (error.isForeign())
        return error.foreignStatus < 300 || error.foreignStatus >= 500;
    return error.kind != ApiError::Kind::Refused || error.status >= 500 ||
           error.error.code == core::ErrorCode::InProgress;
}

/// True if the error isn't specific to this call, so the series should stop. Every further call
/// would wait for the same server, or ask for the same login again.
[[nodiscard]] inline bool endsSeries(const ApiError &error)
{
    // Other foreign errors, such as from a firewall or a size limit, are about the content of this
    // one call.
    if (error.isForeign())
        return error.isServerAway() || error.foreignStatus < 400 || error.foreignStatus == 401;
    return error.kind != ApiError::Kind::Refused || error.isServerAway() || error.status == 401;
}

} // namespace sb::client
