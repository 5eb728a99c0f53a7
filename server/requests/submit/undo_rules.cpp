#include "server/requests/submit/undo_rules.h"

#include "server/platform/common/permission_rules.h"
#include "server/platform/common/scope_match.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/submit/delete_rules.h"
#include "shared/api/change_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/model/permission.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString whyNoRestore(const AccessRequest &deletion)
{
    if (deletion.status == RequestStatus::Approved)
        return u"No agent has reported a result of this delete yet. Withdraw the request, or undo "
               "it when it has ended."_s;
    if (!mayHaveDeleted(deletion))
        return u"This request has deleted nothing, so there is nothing to undo."_s;
    if (deletion.undo)
        return u"This delete was already undone."_s;
    return {};
}

QString whyNoUndo(const AccessRequest &request)
{
    if (!request.isPatch())
        return u"This request reads values, so there is nothing to undo."_s;
    if (request.restoresSecret)
        return u"A restore cannot be undone. Request a delete of the secret instead."_s;
    if (request.laterDeleteId && request.deletesSecret)
        return u"The request %1 has deleted a secret of this name again, and only that delete can be undone. If you want an earlier secret back, restore it in the store."_s
            .arg(core::toText(*request.laterDeleteId));
    if (request.laterDeleteId)
        return u"A later request has deleted the secret. Undo that delete first: %1."_s.arg(
            core::toText(*request.laterDeleteId));
    if (request.deletesSecret)
        return whyNoRestore(request);
    if (request.status != RequestStatus::Executed)
        return u"Only an executed change can be undone."_s;
    if (!api::factsOf(request.targetProviderType).keepsVersions)
        return u"A store of the type “%1” keeps no earlier versions, so the change cannot be "
               "undone. Request the previous values instead."_s.arg(request.targetProviderType);
    // In a cloud store, an empty `versionBefore` means that the secret did not exist. Vault has the
    // version 0 for that, so there an empty text means that no version was recorded.
    if (request.versionAfter.isEmpty() ||
        (request.versionBefore.isEmpty() && request.targetProviderType == "vault"_L1))
        return u"The agent has recorded no version for this change, so it cannot be undone. "
               u"Request "
               "the previous values instead."_s;
    if (request.versionBefore.isEmpty() && api::isOfWholeSecret(request))
        return u"This request has created the secret, so there is no previous value. Request "
               "another value, or delete the secret."_s;
    if (request.versionBefore == request.versionAfter)
        return u"This request has changed nothing, so there is nothing to undo."_s;
    return {};
}

} // namespace

bool mayHaveDeleted(const AccessRequest &request)
{
    return request.deletesSecret &&
           (request.status == RequestStatus::Executed || request.outcome == unknownOutcome);
}

core::Result<void> checkNameIsFree(const AccessRequest &deletion)
{
    if (deletion.liveVersion.isEmpty() || deletion.liveVersion == deletedVersionOf(deletion))
        return {};
    return core::failure(
        core::ErrorCode::WrongState,
        u"The secret was written again after a delete, and a restore never replaces a secret. So "
        "neither that delete nor an earlier change can be undone. The delete has destroyed no "
        "value: ask the store's operator for the deleted version, and request a change."_s);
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
        return core::failure(core::ErrorCode::MissingPermission,
                             u"You need the permission secret.request to undo a change of this "
                             "secret."_s);
    return {};
}

QJsonObject undoneOf(const AccessRequest &request)
{
    return {{u"version_before"_s,
             request.deletesSecret ? deletedVersionOf(request) : request.versionBefore},
            {u"version_after"_s, request.versionAfter},
            {u"requested_at"_s, QString::fromLatin1(core::toTextTn(request.createdAt))},
            {u"executed_at"_s,
             QString::fromLatin1(core::toTextTn(request.finishedAt.value_or(request.updatedAt)))}};
}

bool mayOverwriteNewer(const AccessRequest &undo, NewerValues newer)
{
    // The agent of a locked secret never overwrites newer values, so a signed undo must not promise
    // that.
    if (newer == NewerValues::Unknown || undo.isSigned())
        return false;
    // Clients up to version 0.4.0 do not send `overwrite_newer`. Their undo overwrites only if
    // somebody is warned: the requester by a failed undo, or the approvers.
    return undo.overwriteNewer.value_or(newer == NewerValues::Reported ||
                                        !approvesItself(undo.snapshot));
}

} // namespace sb::domain
