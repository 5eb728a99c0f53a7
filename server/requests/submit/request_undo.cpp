#include "server/requests/submit/request_undo.h"

#include "server/platform/common/not_found.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/query/team_changes.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_permissions.h"
#include "server/requests/submit/undo_rules.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

Result<AccessRequest> RequestUndo::findUndoable(Transaction &tx, const domain::CallContext &call,
                                                const QUuid &id) const
{
    auto request = storage::requests::find(tx, id);
    if (!request)
        return notVisible(u"request");
    const bool maySee = domain::maySee(call.actor, *request);
    const bool needsTeam =
        !maySee || !domain::checkMayRequest(call.actor, domain::placeOf(*request));
    const bool actsAsTeammate = needsTeam && isTeamChange(tx, call.actor, *request);
    if (!maySee && !actsAsTeammate)
        return notVisible(u"request");
    // The error below would advise undoing the later delete. That can't work if the secret has been
    // recreated, so check for that first.
    if (request->laterDeleteId) {
        const auto later = storage::requests::find(tx, *request->laterDeleteId);
        if (const auto isFree = later ? domain::checkNameIsFree(*later) : Result<void>(); !isFree)
            return failure(isFree);
    }
    const auto may = actsAsTeammate ? domain::checkTeammateMayUndo(*request, call.actor)
                                    : domain::checkMayUndo(*request, call.actor);
    if (!may && may.error().code == core::ErrorCode::MissingPermission)
        return auditedRefusal(may.error(), u"request.submit"_s, requestResource(id), id);
    if (!may)
        return failure(may);
    return std::move(*request);
}

Result<api::UndoPreview> RequestUndo::preview(const domain::CallContext &call,
                                              const QUuid &id) const
{
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<api::UndoPreview> {
        const auto undone = findUndoable(tx, call, id);
        if (!undone)
            return failure(undone);
        api::UndoPreview preview{.exposureText =
                                     m_submission.plainChanges().exposureTextOfUndo(tx, *undone)};
        if (undone->deletesSecret)
            preview.warnings.append(u"restores_secret"_s);
        else
            preview.overwriteNewer = storage::request_warnings::isChangedAfterPatch(tx, id);
        if (preview.overwriteNewer.value_or(false))
            preview.warnings.append(u"changed_since"_s);
        if (!preview.exposureText.isEmpty())
            preview.warnings.append(domain::exposureWarning.toString());
        return preview;
    });
}

Result<Submission> RequestUndo::submissionFor(const domain::CallContext &call, const QUuid &id,
                                              const api::AccessRequest &wanted) const
{
    // An executed request never changes, so it can be read before the submission.
    return m_unitOfWork.read(call, [&](Transaction &tx) -> Result<Submission> {
        const auto undone = findUndoable(tx, call, id);
        if (!undone)
            return failure(undone);
        Submission undo;
        undo.justification = wanted.justification;
        undo.notBefore = wanted.notBefore;
        undo.correctsId = wanted.correctsId;
        undo.overwriteNewer = wanted.overwriteNewer;
        undo.undoesId = id;
        undo.restoresSecret = undone->deletesSecret;
        // Load the request again, because only this query returns what the change did to each key.
        undo.undone =
            domain::undoneOf(storage::requests::findWithVotes(tx, {id}).value(id, *undone));
        undo.targetProviderType = undone->targetProviderType;
        undo.targetProviderConfig = undone->targetProviderConfig;
        undo.targetSecretRef = undone->targetSecretRef;
        undo.targetKeys = undone->targetKeys;
        undo.clusterName = undone->clusterName;
        // An undo gets the rules of the secret's current environment. But if the undone request got
        // its rules by naming a project, as older versions allowed, the undo must not fall back to
        // the default rule. Naming the project again refuses it until a target covers the secret.
        if (undone->projectId && !undone->isOwned) {
            if (const auto now = m_submission.resolve(tx, undo); now && !now->place.isOwned) {
                undo.projectId = undone->projectId;
                undo.environment = undone->environment;
            }
        }
        return undo;
    });
}

Result<AccessRequest> RequestUndo::submit(const domain::CallContext &call, const QUuid &id,
                                          const api::AccessRequest &wanted) const
{
    const auto submission = submissionFor(call, id, wanted);
    if (!submission)
        return failure(submission);
    return m_submission.submit(call, *submission);
}

} // namespace sb::services
