#include "server/requests/submit/undo_rules.h"

#include "server/platform/common/permission_rules.h"
#include "server/platform/common/scope_match.h"
#include "server/policies/coverage/requirement_losses.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/query/team_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/submit/delete_rules.h"
#include "shared/api/change_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

#include <QJsonArray>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString whyNoRestore(const AccessRequest &deletion)
{
    if (deletion.status == RequestStatus::Approved)
        return u"No agent has reported a result for this deletion yet. Withdraw the request, or "
               u"undo it once it has finished."_s;
    if (!isFinishedChange(deletion))
        return u"This request did not delete anything, so there is nothing to undo."_s;
    if (deletion.undo)
        return u"This deletion has already been undone."_s;
    return {};
}

QString whyNoUndo(const AccessRequest &request)
{
    if (!request.isPatch())
        return u"This is a read request, so there is nothing to undo."_s;
    if (request.restoresSecret)
        return u"A restore cannot be undone. Create a request to delete the secret instead."_s;
    if (request.laterDeleteId && request.deletesSecret)
        return u"Request %1 later deleted a secret with the same name, and only that deletion can "
               u"be undone. To get an earlier secret back, restore it directly in the store."_s.arg(
                   core::toText(*request.laterDeleteId));
    if (request.laterDeleteId)
        return u"A later request deleted the secret. Undo that request first: %1."_s.arg(
            core::toText(*request.laterDeleteId));
    if (request.deletesSecret)
        return whyNoRestore(request);
    if (request.status == RequestStatus::Failed && request.undoesId)
        return u"This undo failed. To try again, undo the original change: %1."_s.arg(
            core::toText(*request.undoesId));
    if (request.status != RequestStatus::Executed)
        return u"Only an executed change can be undone."_s;
    if (!api::factsOf(request.targetProviderType).keepsVersions)
        return u"Stores of type “%1” do not keep earlier versions, so the change cannot be undone. "
               u"Request a change back to the previous values instead."_s.arg(
                   request.targetProviderType);
    // In a cloud store, an empty `versionBefore` means that the secret didn't exist. Vault uses
    // version 0 for that, so there an empty string means that no version was recorded.
    if (request.versionAfter.isEmpty() ||
        (request.versionBefore.isEmpty() && request.targetProviderType == "vault"_L1))
        return u"The agent did not record a version for this change, so it cannot be undone. "
               u"Request a change back to the previous values instead."_s;
    if (request.versionBefore.isEmpty() && api::isOfWholeSecret(request))
        return u"This request created the secret, so there is no previous value. Request a change "
               u"to a different value, or delete the secret%1."_s.arg(
                   api::factsOf(request.targetProviderType).canDelete
                       ? QString()
                       : u" directly in the store"_s);
    if (request.versionBefore == request.versionAfter)
        return u"This request did not change anything, so there is nothing to undo."_s;
    return {};
}

/// Returns the requirements by which a request and its undo are compared. The emergency role is
/// left out: a delete never has that role, so a restore that has it would always look weaker.
api::Workflow requirementsIn(const Snapshot &rules)
{
    api::Workflow workflow = requirementsOf(rules);
    workflow.emergencyRoleId.reset();
    return workflow;
}

} // namespace

core::Result<void> checkNameIsFree(const AccessRequest &deletion)
{
    if (deletion.liveVersion.isEmpty() || deletion.liveVersion == deletedVersionOf(deletion))
        return {};
    return core::failure(core::ErrorCode::WrongState,
                         u"The secret was recreated after it was deleted. A restore never replaces "
                         u"an existing secret, so you cannot undo the deletion or any earlier "
                         u"change. The deletion did not destroy any values: ask the store's "
                         u"operator for the deleted version, then request a change."_s);
}

core::Result<void> checkCanBeUndone(const AccessRequest &request)
{
    if (const QString why = whyNoUndo(request); !why.isEmpty())
        return core::failure(core::ErrorCode::WrongState, why);
    return request.deletesSecret ? checkNameIsFree(request) : core::Result<void>();
}

core::Result<void> checkMayUndo(const AccessRequest &request, const Caller &actor)
{
    if (auto can = checkCanBeUndone(request); !can)
        return can;
    if (!holdsFor(actor, model::permissions::secretRequest, placeOf(request)))
        return core::failure(
            core::ErrorCode::MissingPermission,
            u"You need the permission secret.request to undo a change to this secret."_s);
    return {};
}

core::Result<void> checkTeammateMayUndo(const AccessRequest &request, const Caller &teammate)
{
    // Undoing a signed change takes its order, which contains the reason.
    if (request.isSigned() && !maySee(teammate, request))
        return core::failure(core::ErrorCode::WrongState,
                             u"This change was made with a signed order, which you don't have "
                             u"permission to see. Ask its requester to undo it."_s);
    return checkCanBeUndone(request);
}

void guardAgainstWeakerRule(AccessRequest &undo, const AccessRequest &undone)
{
    Snapshot &today = undo.snapshot;
    undo.hasWeakerRule =
        !lossesOf(requirementsIn(undone.snapshot), requirementsIn(today), RequestType::Patch)
             .isEmpty();
    if (undo.hasWeakerRule && approvesItself(today)) {
        today.minApprovers = 1;
        today.allowSelfApproval = undone.snapshot.allowSelfApproval;
    }
}

QJsonObject undoneOf(const AccessRequest &request)
{
    QJsonObject undone{{u"version_before"_s,
                        request.deletesSecret ? deletedVersionOf(request) : request.versionBefore},
                       {u"version_after"_s, request.versionAfter},
                       {u"requested_at"_s, QString::fromLatin1(core::toTextTn(request.createdAt))},
                       {u"executed_at"_s, QString::fromLatin1(core::toTextTn(
                                              request.finishedAt.value_or(request.updatedAt)))}};
    if (!request.keyChanges || request.deletesOrRestores())
        return undone;
    QJsonArray restored;
    for (const api::KeyChange &change : request.keyChanges->keys) {
        if (change.state == api::KeyState::Replaced || change.state == api::KeyState::Removed)
            restored.append(change.keyName);
    }
    undone.insert(u"earlier_keys"_s, restored);
    return undone;
}

bool mayOverwriteNewer(const AccessRequest &undo, bool isChangedSince)
{
    // The agent of a locked secret never overwrites newer values, so a signed undo must not promise
    // that.
    return isChangedSince && !undo.isSigned() && undo.overwriteNewer.value_or(false);
}

} // namespace sb::domain
