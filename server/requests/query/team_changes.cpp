#include "server/requests/query/team_changes.h"

#include "server/inventory/secret_pages.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/query/team_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/sets/set_state.h"
#include "server/requests/submit/undo_permission.h"

namespace sb::services {

using api::FinishedChange;
using domain::AccessRequest;
using storage::Transaction;

namespace {

FinishedChange changeOf(Transaction &tx, const domain::Caller &caller, AccessRequest request,
                        const domain::ScopeTarget &place)
{
    request.mayUndo = offersUndo(tx, caller, request, true);
    domain::hideUndo(caller, request, true);
    // The secret may have belonged to another team when it was changed.
    request.projectId = place.projectId;
    request.environment = place.environment;
    request.environmentType = place.environmentType;
    return {std::move(request)};
}

void addNamesAndSets(Transaction &tx, std::vector<FinishedChange> &changes)
{
    const api::SecretNames names = storage::secret_names::load(tx);
    std::vector<api::AccessRequest *> requests;
    requests.reserve(changes.size());
    for (FinishedChange &change : changes)
        requests.push_back(&change);
    addSetStates(tx, requests);
    for (FinishedChange &change : changes) {
        change.secretName = names.nameOf(domain::placeOf(change).location, change.storeId);
        if (const auto &set = change.set)
            change.setOutline =
                api::SetOutline{.id = set->id, .size = set->size, .isOpen = set->counts.open() > 0};
    }
}

} // namespace

bool isTeamChange(Transaction &tx, const domain::Caller &caller, const AccessRequest &request)
{
    return domain::isFinishedChange(request) &&
           !placesOfTeamSecrets(tx, caller, {request.secretId.value()}).isEmpty();
}

core::Result<std::vector<FinishedChange>> listTeamChanges(const UnitOfWork &unitOfWork,
                                                          const domain::CallContext &call,
                                                          const storage::ChangeFilter &filter)
{
    return unitOfWork.read([&](Transaction &tx) -> core::Result<std::vector<FinishedChange>> {
        const QList<QUuid> ids = storage::listFinishedChanges(tx, filter);
        const auto requests = storage::requests::findMany(tx, {ids.begin(), ids.end()});
        QSet<QUuid> secretIds;
        for (const AccessRequest &request : requests)
            secretIds.insert(request.secretId.value());
        const auto places = placesOfTeamSecrets(tx, call.actor, secretIds);
        std::vector<FinishedChange> changes;
        for (const QUuid &id : ids) {
            const AccessRequest request = requests.value(id);
            if (const auto place = places.find(request.secretId.value_or(QUuid()));
                place != places.end())
                changes.push_back(changeOf(tx, call.actor, request, *place));
        }
        if (!changes.empty())
            addNamesAndSets(tx, changes);
        return changes;
    });
}

} // namespace sb::services
