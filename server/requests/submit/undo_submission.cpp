#include "server/requests/submit/undo_submission.h"

#include "server/identity/users/user_repository.h"
#include "server/platform/common/not_found.h"
#include "server/platform/transactions/caller_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/outbox.h"
#include "server/requests/request_permissions.h"
#include "server/requests/submit/undo_rules.h"

namespace sb::services {

using namespace Qt::StringLiterals;

core::Result<void> completeUndo(storage::Transaction &tx, domain::AccessRequest &undo)
{
    const auto undone = storage::requests::find(tx, undo.undoesId.value());
    if (!undone)
        return notVisible(u"request");
    undo.overwriteNewer = domain::mayOverwriteNewer(
        undo, storage::request_warnings::isChangedAfterPatch(tx, undone->id));
    // The undo can bring back a value that its requester never knew. For a locked secret, the lock
    // file decides who must approve, and it may name nobody.
    if (undone->requesterId != undo.requesterId && !undo.isSigned())
        domain::guardAgainstWeakerRule(undo, *undone);
    return {};
}

void notifyOriginalRequester(storage::Transaction &tx, const domain::AccessRequest &undo)
{
    const auto undone = storage::requests::find(tx, undo.undoesId.value());
    if (!undone || undone->requesterId == undo.requesterId)
        return;
    const auto person = storage::callers::findAccount(tx, undone->requesterId);
    if (person && person->kind == domain::IdentityKind::Person &&
        domain::checkMayRequest(*person, domain::placeOf(undo)) &&
        storage::users::find(tx, person->id).value().user.enabled)
        storage::outbox::add(tx, undo.id, domain::NotificationEvent::UndoRequested,
                             {u"email:"_s + person->email});
}

} // namespace sb::services
