#include "server/requests/sets/set_state.h"

#include "server/requests/sets/set_repository.h"
#include "server/requests/sets/set_sentences.h"
#include "shared/core/clock.h"

namespace sb::services {

QHash<QUuid, domain::StoredSet> addSetStates(storage::Transaction &tx,
                                             const std::vector<api::AccessRequest *> &requests,
                                             const storage::RequestViewer *viewer)
{
    QSet<QUuid> ids;
    for (const api::AccessRequest *request : requests) {
        if (request->setId)
            ids.insert(*request->setId);
    }
    auto sets = storage::sets::findMany(tx, ids);
    if (viewer)
        storage::sets::addVisibleFacts(tx, sets, *viewer);
    for (const domain::StoredSet &set : std::as_const(sets)) {
        const api::RequestSet described = domain::describeSet(set, core::SystemClock().now());
        for (api::AccessRequest *request : requests) {
            if (request->setId == set.id)
                domain::addSet(*request, set, described);
        }
    }
    return sets;
}

std::optional<domain::StoredSet> addSetState(storage::Transaction &tx, api::AccessRequest &request,
                                             const storage::RequestViewer *viewer)
{
    if (!request.setId)
        return std::nullopt;
    return addSetStates(tx, {&request}, viewer).take(*request.setId);
}

std::optional<domain::StoredSet> addSetStateAfterVote(storage::Transaction &tx,
                                                      api::AccessRequest &request)
{
    if (!request.setId)
        return std::nullopt;
    auto set = storage::sets::findMany(tx, {*request.setId}, request.id).take(*request.setId);
    const api::RequestSet described = domain::describeSet(set, core::SystemClock().now());
    if (described.counts.pending > 0 && described.needsApproval == 0)
        return addSetState(tx, request);
    domain::addSet(request, set, described);
    return set;
}

} // namespace sb::services
