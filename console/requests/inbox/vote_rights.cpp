#include "console/requests/inbox/vote_rights.h"

namespace sb::console {

VoteRights rightsIn(const RequestDetail &detail, const QUuid &user)
{
    const api::AccessRequest &shown = detail.request();
    VoteRights rights;
    for (const api::AccessRequest &each : isInSet(shown) ? detail.members() : SetMembers{shown}) {
        const bool mayVote = each.isPending() && each.mayDecide;
        rights.votes += mayVote ? 1 : 0;
        rights.mayReject |= mayVote;
        rights.mayReview |= each.mayReview.value_or(false);
        // On the page of one read in a set, the remaining decisions only apply to that read.
        if (each.id != shown.id && !shown.isPatch() && !detail.isSet())
            continue;
        rights.mayReject |= each.mayReject.value_or(false);
        rights.mayUseEmergency |= needsApproval(each) && each.mayUseEmergency.value_or(false);
        rights.mayWithdraw |=
            each.requesterId == user && (each.isPending() || each.mayCancel.value_or(false));
    }
    if (!detail.isBatch() || isInSet(shown))
        return rights;
    return {.votes = rights.votes * detail.batch().requests.size(), .mayReject = rights.mayReject};
}

} // namespace sb::console
