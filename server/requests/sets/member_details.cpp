// The part of RequestQuery that lets clients show and poll a whole set with one call.
#include "server/requests/query/new_secret_warnings.h"
#include "server/requests/query/request_query.h"
#include "server/requests/sets/newer_values_in_set.h"
#include "server/requests/sets/set_rules.h"
#include "server/requests/submit/undo_permission.h"

namespace sb::services {

namespace {

/// Copies the fields that lists omit but that a confirmation or a result report needs.
void copyDetails(const api::AccessRequest &from, api::AccessRequest &to)
{
    to.keyChanges = from.keyChanges;
    to.warnings = from.warnings;
    to.warningTexts = from.warningTexts;
    to.warningLevels = from.warningLevels;
    to.otherRequestId = from.otherRequestId;
    to.progressText = from.progressText;
    to.approvalEffect = from.approvalEffect;
    to.note = from.note;
    to.whatToCheck = from.whatToCheck;
    to.mayUseEmergency = from.mayUseEmergency;
    to.mayReject = from.mayReject;
    to.mayCancel = from.mayCancel;
    to.mayCorrect = from.mayCorrect;
    to.mayComment = from.mayComment;
    to.mayUndo = from.mayUndo;
    to.maySeeSecret = from.maySeeSecret;
}

} // namespace

void RequestQuery::addMemberDetails(storage::Transaction &tx, const domain::Caller &caller,
                                    const domain::StoredSet &set,
                                    std::vector<api::AccessRequest> &members)
{
    QSet<QUuid> ids;
    for (const api::AccessRequest &member : members)
        ids.insert(member.id);
    auto found = storage::requests::openWithVotes(tx, ids);
    std::vector<storage::OpenedRequest *> all;
    for (storage::OpenedRequest &opened : found)
        all.push_back(&opened);
    markNewerValuesInSet(tx, all);
    for (api::AccessRequest &member : members) {
        storage::OpenedRequest opened = found.take(member.id);
        opened.request.set = member.set;
        opened.request.waitsForSet = member.waitsForSet;
        domain::AccessRequest details = complete(std::move(opened), caller);
        domain::adjustActions(details, set, caller);
        details.mayUndo = offersUndo(tx, caller, details);
        addFolderNote(tx, caller, details);
        copyDetails(details, member);
    }
}

} // namespace sb::services
