// What an error means when one action of a user is several calls, one after the other.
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

/// True if the error is not about this one call. Each further call would wait for the same server,
/// or ask for the same login again.
[[nodiscard]] inline bool endsSeries(const ApiError &error)
{
    // A firewall or a limit of size objects to the content of one call.
    if (error.isForeign())
        return error.isServerAway() || error.foreignStatus < 400 || error.foreignStatus == 401;
    return error.kind != ApiError::Kind::Refused || error.isServerAway() || error.status == 401;
}

} // namespace sb::client
