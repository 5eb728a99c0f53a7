#include "server/app/exception_response.h"

#include "server/app/log_setup.h"
#include "server/platform/database/storage_error.h"

#include <new>

namespace sb::app {

using namespace Qt::StringLiterals;

core::Error faultResponse(const std::exception &fault, const domain::CallContext &call)
{
    logFault(call, fault.what());
    if (dynamic_cast<const std::bad_alloc *>(&fault))
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The server is short of memory. Try again."_s,
                .retryAfterSeconds = 2};
    const auto *storage = dynamic_cast<const storage::StorageError *>(&fault);
    // An operator must fix these two errors, so a quick retry does not help.
    if (storage && storage->sqlState() == "53100"_L1)
        return {
            .code = core::ErrorCode::Unavailable,
            .message =
                u"The database accepts no changes: its disk is full. An administrator must free "
                "space."_s,
            .retryAfterSeconds = 30};
    if (storage && storage->sqlState() == "25006"_L1)
        return {.code = core::ErrorCode::Unavailable,
                .message =
                    u"The database accepts no changes: it is read-only. Try again, or tell an "
                    "administrator."_s,
                .retryAfterSeconds = 5};
    if (storage && storage->sqlState() == "57014"_L1)
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The database took too long for this call. Try again, and tell an "
                           "administrator if it keeps happening."_s,
                .retryAfterSeconds = 2};
    if (storage && storage->isUnavailable())
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The database is not available. Try again."_s,
                .retryAfterSeconds = 2};
    return {.code = core::ErrorCode::Internal};
}

} // namespace sb::app
