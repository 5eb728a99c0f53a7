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
                .message = u"The server is low on memory. Try again."_s,
                .retryAfterSeconds = 2};
    const auto *storage = dynamic_cast<const storage::StorageError *>(&fault);
    // A full disk or a read-only database needs an operator, so a quick retry won't help.
    if (storage && storage->sqlState() == "53100"_L1)
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The database cannot save changes because its disk is full. An "
                           u"administrator needs to free up space."_s,
                .retryAfterSeconds = 30};
    if (storage && storage->sqlState() == "25006"_L1)
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The database cannot save changes because it is read-only. Try again, "
                           u"or contact an administrator."_s,
                .retryAfterSeconds = 5};
    if (storage && storage->sqlState() == "57014"_L1)
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The database took too long to respond. Try again, and contact an "
                           u"administrator if it keeps happening."_s,
                .retryAfterSeconds = 2};
    if (storage && storage->isUnavailable())
        return {.code = core::ErrorCode::Unavailable,
                .message = u"The database is not available. Try again."_s,
                .retryAfterSeconds = 2};
    return {.code = core::ErrorCode::Internal};
}

} // namespace sb::app
