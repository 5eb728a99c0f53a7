// Works out which decisions to offer in the footer for a request, similar requests or a set.
#pragma once

#include "console/requests/inbox/request_detail.h"

namespace sb::console {

/// What the user can decide about the shown request, or about its whole set.
struct VoteRights
{
    /// The number of requests that an approval covers.
    std::size_t votes = 0;
    bool mayReject = false;
    bool mayUseEmergency = false;
    bool mayReview = false;
    bool mayWithdraw = false;
};

/// Returns the user's rights for what `detail` shows. For a set, there are none until
/// its members have loaded.
[[nodiscard]] VoteRights rightsIn(const RequestDetail &detail, const QUuid &user);

} // namespace sb::console
