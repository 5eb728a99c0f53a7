#include "server/requests/submit/request_delete.h"

#include "server/platform/common/not_found.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/query/key_change_rules.h"
#include "server/requests/request_audit.h"
#include "server/requests/submit/delete_repository.h"
#include "server/requests/submit/undo_rules.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;

Result<domain::KnownVersion> versionToDelete(storage::Transaction &tx, const SecretPlace &found)
{
    domain::DeleteFacts facts = storage::findDeleteFacts(tx, found.secretId, found.place);
    facts.isLocked = found.isLocked;
    if (const auto can = domain::checkCanBeDeleted(facts); !can)
        return failure(can);
    return facts.version;
}

Result<void> completeDelete(storage::Transaction &tx, const domain::Caller &caller,
                            const SecretPlace &found, domain::AccessRequest &request)
{
    if (request.restoresSecret) {
        const auto deletion = storage::requests::find(tx, request.undoesId.value());
        if (!deletion)
            return notVisible(u"request");
        // Check again, because another restore or delete may have finished since the undo was
        // checked.
        auto may = domain::checkCanBeUndone(*deletion);
        if (may)
            domain::bindRestore(request, *deletion);
        return may;
    }
    // The response to a delete reveals whether the secret exists and its version, so the caller
    // needs secret.list.
    if (!domain::mayListSecret(caller, found.place))
        return auditedRefusal(
            {.code = core::ErrorCode::MissingPermission,
             .message = u"You need the permission secret.list to delete the %1 secret “%2”."_s.arg(
                 request.targetProviderType, request.targetSecretRef)},
            u"request.submit"_s, requestResource(request.id), request.id);
    const auto version = versionToDelete(tx, found);
    if (!version)
        return failure(version);
    domain::bindDelete(request, *version);
    return {};
}

} // namespace sb::services
