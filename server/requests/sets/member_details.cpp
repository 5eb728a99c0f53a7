// The part of RequestQuery that describes a whole set, or several similar requests, at once.
#include "server/requests/decide/colleague_comments.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/query/new_secret_warnings.h"
#include "server/requests/query/request_query.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/newer_values_in_set.h"
#include "server/requests/sets/set_rules.h"
#include "server/requests/sets/set_sentences.h"
#include "server/requests/sets/set_state.h"
#include "server/requests/submit/undo_permission.h"

#include <ranges>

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

std::vector<domain::AccessRequest *> pointersTo(std::vector<domain::AccessRequest> &requests)
{
    const auto addressOf = [](domain::AccessRequest &one) { return &one; };
    return requests | std::views::transform(addressOf) | std::ranges::to<std::vector>();
}

} // namespace

std::vector<domain::AccessRequest>
RequestQuery::completeMany(storage::Transaction &tx, const domain::Caller &caller,
                           const std::vector<storage::OpenedRequest *> &opened,
                           const domain::StoredSet *set)
{
    markNewerValuesInSet(tx, opened);
    std::vector<domain::AccessRequest> requests;
    requests.reserve(opened.size());
    for (storage::OpenedRequest *one : opened) {
        domain::AccessRequest &request = requests.emplace_back(complete(std::move(*one), caller));
        if (set) {
            domain::adjustActions(request, *set, caller);
            domain::explainRejection(request, *set);
        }
        request.mayUndo = offersUndo(tx, caller, request);
        addFolderNote(tx, caller, request);
    }
    markOutdatedReads(tx, pointersTo(requests));
    return requests;
}

void RequestQuery::addMemberDetails(storage::Transaction &tx, const domain::Caller &caller,
                                    const domain::StoredSet &set,
                                    std::vector<api::AccessRequest> &members) const
{
    QSet<QUuid> ids;
    for (const api::AccessRequest &member : members)
        ids.insert(member.id);
    auto found = storage::requests::openWithVotes(tx, ids);
    std::vector<storage::OpenedRequest *> all;
    for (const api::AccessRequest &member : members) {
        storage::OpenedRequest *opened = all.emplace_back(&*found.find(member.id));
        opened->request.set = member.set;
        opened->request.waitsForSet = member.waitsForSet;
    }
    auto completed = completeMany(tx, caller, all, &set);
    m_plainChanges.addValues(tx, caller, pointersTo(completed));
    for (const auto &[details, member] : std::views::zip(completed, members))
        copyDetails(details, member);
}

std::vector<domain::AccessRequest> RequestQuery::detailsOfMany(storage::Transaction &tx,
                                                               const domain::Caller &caller,
                                                               const QSet<QUuid> &ids)
{
    auto found = storage::requests::openWithVotes(tx, ids);
    std::vector<storage::OpenedRequest *> visible;
    std::vector<api::AccessRequest *> described;
    for (storage::OpenedRequest &opened : found) {
        if (domain::maySee(caller, opened.request)) {
            visible.push_back(&opened);
            described.push_back(&opened.request);
        }
    }
    std::ranges::sort(visible, {}, [](const storage::OpenedRequest *one) {
        return std::pair(one->request.createdAt, one->request.id.toRfc4122());
    });
    const storage::RequestViewer viewer = viewerOf(caller);
    const auto sets = addSetStates(tx, described, &viewer);
    addColleagueComments(tx, caller, described);
    auto requests = completeMany(tx, caller, visible, sets.isEmpty() ? nullptr : &*sets.begin());
    for (domain::AccessRequest &request : requests)
        markOutdatedRule(tx, request);
    return requests;
}

void RequestQuery::addContext(storage::Transaction &tx, const domain::CallContext &call,
                              domain::AccessRequest &request) const
{
    // The history reveals requests that the caller may not see, so it's only for their decision.
    const bool isVoter = request.mayDecide && request.requesterId != call.actor.id;
    const auto whole =
        details(tx, call, request.id,
                isVoter ? storage::RequestExtras::ForVoter : storage::RequestExtras::None);
    if (!whole)
        return;
    request.history = whole->history;
    request.mayAskForKeys = whole->mayAskForKeys;
    request.correction = whole->correction;
    request.keyChanges = whole->keyChanges;
    domain::showPlainRows(request);
    request.undone = whole->undone;
    request.databaseUsers = whole->databaseUsers;
}

} // namespace sb::services
