#include "server/requests/submit/undo_permission.h"

#include "server/inventory/secret_pages.h"
#include "server/requests/request_permissions.h"
#include "server/requests/submit/secret_place.h"
#include "server/requests/submit/undo_rules.h"

namespace sb::services {

namespace {

/// Returns whether the caller may request the undo. Resolves the place like
/// RequestUndo::submissionFor: with the undone request's environment if that is still valid, and
/// without it otherwise.
bool maySubmitUndo(storage::Transaction &tx, const domain::Caller &caller,
                   const domain::AccessRequest &undone)
{
    const auto isAny = [](const domain::ScopeTarget &) { return true; };
    NamedSecret named{.location = domain::placeOf(undone).location,
                      .owner = {.projectId = undone.projectId, .environment = undone.environment},
                      .firstRequestId = undone.id,
                      .needsFirstStore = true};
    auto found = findPlace(tx, named, isAny);
    if (!found) {
        named.owner = {};
        found = findPlace(tx, named, isAny);
    }
    return found && domain::checkMayRequest(caller, found->place);
}

} // namespace

bool mayRepeatDelete(storage::Transaction &tx, const domain::Caller &caller,
                     const domain::AccessRequest &request)
{
    if (!domain::mayHaveDeleted(request))
        return false;
    const auto secret = findListableSecret(tx, caller, request.secretId.value());
    return secret && domain::checkMayRequest(caller, secret->place);
}

bool offersUndo(storage::Transaction &tx, const domain::Caller &caller,
                const domain::AccessRequest &request)
{
    if (request.undo || !domain::checkCanBeUndone(request))
        return false;
    const bool mayAsk =
        (domain::maySee(caller, request) && domain::checkMayUndo(request, caller)) ||
        mayRepeatDelete(tx, caller, request);
    return mayAsk && (!request.deletesSecret || maySubmitUndo(tx, caller, request));
}

} // namespace sb::services
