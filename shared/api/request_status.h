#pragma once

#include "shared/api/enum_names.h"

namespace sb::api {

enum class RequestStatus { Pending, Approved, Rejected, Cancelled, Executed, Failed, Expired };

constexpr EnumNames<RequestStatus, 7> enumNames(RequestStatus)
{
    return {{{RequestStatus::Pending, u"pending"},
             {RequestStatus::Approved, u"approved"},
             {RequestStatus::Rejected, u"rejected"},
             {RequestStatus::Cancelled, u"cancelled"},
             {RequestStatus::Executed, u"executed"},
             {RequestStatus::Failed, u"failed"},
             {RequestStatus::Expired, u"expired"}}};
}

} // namespace sb::api
