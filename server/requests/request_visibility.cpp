#include "server/requests/request_visibility.h"

#include "server/platform/common/not_found.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/decide/emergency_repository.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/request_permissions.h"
#include "shared/model/permission.h"

#include <QJsonObject>

namespace sb::services {

storage::RequestViewer viewerOf(const domain::Caller &identity)
{
    using namespace model::permissions;
    storage::RequestViewer viewer{.userId =
                                      domain::seesOwnRequests(identity) ? identity.id : QUuid(),
                                  .readAll = identity.holdsGlobally(requestReadAll),
                                  .canUseEmergency = domain::hasPersonalLogin(identity)};
    if (!identity.holdsSomewhere(secretApprove))
        return viewer;
    viewer.canVote = identity.kind == domain::IdentityKind::Person;
    for (const domain::Grant &grant : identity.grants) {
        if (!grant.permissions.contains(secretApprove))
            continue;
        for (const QJsonValue scope : domain::scopesForQuery(grant.scope))
            viewer.approveScopes.append(scope);
    }
    return viewer;
}

core::Result<domain::AccessRequest> ifVisible(std::optional<domain::AccessRequest> request,
                                              const domain::Caller &viewer)
{
    if (!request || !domain::maySee(viewer, *request))
        return notVisible(u"request");
    return std::move(*request);
}

bool mayRead(storage::Transaction &tx, const domain::Caller &viewer,
             const domain::AccessRequest &request)
{
    return domain::maySee(viewer, request) ||
           (request.isPatch() &&
            (request.status == domain::RequestStatus::Executed || request.deletesSecret) &&
            domain::hasPersonalLogin(viewer) &&
            storage::emergencies::isConcernedWithUndo(tx, request.id, viewer.id));
}

storage::RequestViewer rolloutViewerOf(const domain::Caller &identity)
{
    // The null ID matches no requester.
    return {.userId = domain::checkActsAsRequester(identity) ? identity.id : QUuid()};
}

} // namespace sb::services
