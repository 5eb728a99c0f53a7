#include "server/requests/submit/undo_permission.h"

#include "server/requests/query/team_changes.h"
#include "server/requests/request_permissions.h"
#include "server/requests/submit/secret_place.h"
#include "server/requests/submit/undo_rules.h"

namespace sb::services {

namespace {

/// Returns whether the caller may request the undo in the secret's current environment.
bool maySubmitUndo(storage::Transaction &tx, const domain::Caller &caller,
                   const domain::AccessRequest &undone)
{
    const auto isAny = [](const domain::ScopeTarget &) { return true; };
    const auto found = findPlace(tx,
                                 {.location = domain::placeOf(undone).location,
                                  .firstRequestId = undone.id,
                                  .needsFirstStore = true},
                                 isAny);
    return found && domain::checkMayRequest(caller, found->place);
}

} // namespace

bool offersUndo(storage::Transaction &tx, const domain::Caller &caller,
                const domain::AccessRequest &request, std::optional<bool> isOnTeam)
{
    if (request.undo || !domain::checkCanBeUndone(request))
        return false;
    const bool mayAsk =
        (domain::maySee(caller, request) && domain::checkMayUndo(request, caller)) ||
        (domain::checkTeammateMayUndo(request, caller) &&
         (isOnTeam ? *isOnTeam : isTeamChange(tx, caller, request)));
    return mayAsk && (!request.deletesSecret || maySubmitUndo(tx, caller, request));
}

} // namespace sb::services
