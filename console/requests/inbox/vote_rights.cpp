#include "console/requests/inbox/vote_rights.h"

#include <algorithm>

namespace sb::console {

VoteRights rightsIn(const RequestDetail &detail)
{
    const api::AccessRequest &request = detail.request();
    const auto rightsOf = [](const api::AccessRequest &each) {
        const bool mayDecide = each.isPending() && each.mayDecide;
        return VoteRights{.votes = mayDecide ? 1U : 0U,
                          .mayReject = mayDecide || each.mayReject.value_or(false),
                          .mayUseEmergency =
                              needsApproval(each) && each.mayUseEmergency.value_or(false)};
    };
    VoteRights rights = rightsOf(request);
    rights.mayUseEmergency = rights.mayUseEmergency && !detail.isBatch();
    if (!isInSet(request)) {
        rights.votes *= std::max<std::size_t>(1, detail.batch().requests.size());
        return rights;
    }
    VoteRights all;
    for (const api::AccessRequest &member : detail.members()) {
        const VoteRights own = rightsOf(member);
        all.votes += own.votes;
        all.mayReject = all.mayReject || own.mayReject;
        all.mayUseEmergency = all.mayUseEmergency || own.mayUseEmergency;
    }
    if (request.isPatch())
        return all;
    // In a set of reads, a vote covers all members. Emergency approval and stopping only apply to
    // this request.
    rights.votes = all.votes;
    rights.mayReject = all.votes > 0 || (rights.mayReject && !detail.isBatch());
    return rights;
}

} // namespace sb::console
