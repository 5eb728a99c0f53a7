#include "server/requests/query/request_query.h"

#include "server/inventory/automatic_discovery.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/sentence_text.h"
#include "server/platform/memory/batch_size.h"
#include "server/policies/policy_voters.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/decide/approval_rules.h"
#include "server/requests/decide/colleague_comments.h"
#include "server/requests/decide/comment_repository.h"
#include "server/requests/decide/comment_rules.h"
#include "server/requests/decide/current_rule.h"
#include "server/requests/decide/emergency_rules.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/query/correction_rules.h"
#include "server/requests/query/new_secret_warnings.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/request_event_repository.h"
#include "server/requests/query/request_search.h"
#include "server/requests/query/request_sentences.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_state.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/newer_values_in_set.h"
#include "server/requests/sets/set_rules.h"
#include "server/requests/sets/set_sentences.h"
#include "server/requests/sets/set_state.h"
#include "server/requests/submit/undo_permission.h"
#include "server/requests/values/asked_value_rules.h"
#include "server/requests/values/database_user_repository.h"
#include "server/requests/values/repeat_reveals.h"
#include "server/requests/values/timed_access_repository.h"
#include "server/requests/values/timed_access_rules.h"
#include "shared/api/literal_names.h"
#include "shared/api/request_warnings.h"
#include "shared/api/store_rules.h"
#include "shared/core/clock.h"
#include "shared/model/permission.h"

#include <algorithm>
#include <array>
#include <ranges>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::Approval;
using domain::RequestStatus;
using storage::Transaction;

namespace {

/// Whether the request waits for votes or for an agent.
bool isOpen(const api::AccessRequest &request)
{
    return request.isPending() || request.status == RequestStatus::Approved;
}

/// The same condition as RequestFilter::mayDecide, for a single request.
bool mayDecide(const domain::Caller &caller, const storage::OpenedRequest &opened)
{
    const std::vector<Approval> &votes = *opened.request.approvals;
    const bool hasVoted = std::ranges::contains(votes, caller.id, &Approval::approverId);
    const auto &signers = opened.warnings.signers;
    return !opened.isOverdue && !hasVoted && domain::needsVotes(opened.request) &&
           domain::checkMayVote(caller, opened.request) &&
           (!signers || signers->approve.contains(caller.id));
}

void markGroups(const domain::Caller &caller, api::AccessRequest &request)
{
    if (request.quorum)
        domain::markGroupsOf(caller, domain::placeOf(request), *request.quorum);
}

/// Says which keys the change would overwrite, and whose values. Notifications never get these
/// texts, because their readers are unknown.
void describeOverwrites(storage::OpenedRequest &opened, domain::WriteVisibility visible)
{
    AccessRequest &request = opened.request;
    const storage::RequestWarnings &found = opened.warnings;
    const auto describe = [&](const QString &code, const std::vector<domain::LastWrite> &writes) {
        if (const qsizetype at = request.warnings.indexOf(code); at >= 0 && !writes.empty())
            request.warningTexts[at] = domain::withDoubledBraces(
                domain::overwriteText(request, writes, code == "newer_change"_L1, visible));
    };
    describe(u"newer_change"_s, domain::laterWrites(found.newerValues, found.lastWrites));
    describe(u"changed_by_colleague"_s,
             domain::colleaguesWrites(request, found.newerValues, found.lastWrites));
}

std::optional<QUuid> otherRequestIdFor(const domain::Caller &caller,
                                       const storage::OpenedRequest &opened)
{
    const storage::RequestWarnings &found = opened.warnings;
    auto other = found.changeSince ? found.changeSince : found.rival;
    if (const domain::LaterWrite *write = domain::laterWriteIn(found.newerValues))
        other = {.id = write->requestId, .requesterId = write->requesterId};
    const bool maySee =
        other && (other->requesterId == caller.id ||
                  domain::maySeeOthersRequests(caller, domain::placeOf(opened.request)));
    return maySee ? std::optional(other->id) : std::nullopt;
}

QString codeOfMissingAbility(const api::AccessRequest &request)
{
    if (request.deletesOrRestores())
        return u"no_deleting_agent"_s;
    if (api::needsAnyNames(request.targetProviderType, request.effectiveRef))
        return u"no_agent_for_name"_s;
    return request.undoesId ? u"no_undoing_agent"_s : u"no_removing_agent"_s;
}

void warnOfMissingAbilities(api::AccessRequest &request, const storage::RequestWarnings &found)
{
    if (!found.hasLiveAgent)
        return;
    if (!found.hasGeneratingAgent && !request.generatedValues.isEmpty())
        domain::addWarning(request, u"no_generating_agent"_s);
    if (!found.hasAgentForTypes && !request.valueTypes.isEmpty())
        domain::addWarning(request, u"no_agent_for_types"_s);
    if (found.lacksAbleAgent)
        domain::addWarning(request, codeOfMissingAbility(request));
}

/// The services that add what is known about a request's values.
struct ValueSources
{
    const ValueChecker &checker;
    const PlainChanges &plainChanges;
};

/// Loads what the summaries of listed requests depend on, and calls `visit` with each request and
/// its most complete version.
template <typename Visit>
void forEachWithWarnings(Transaction &tx, const domain::Caller &caller, const ValueSources &sources,
                         std::vector<api::AccessRequest> &requests, Visit visit)
{
    auto opened = storage::requests::openListed(tx, requests);
    addColleagueComments(tx, caller, requests);
    std::vector<AccessRequest *> open;
    for (storage::OpenedRequest &one : opened) {
        RequestQuery::addWarnings(one, domain::keyVisibilityOf(caller, one.request));
        open.push_back(&one.request);
    }
    sources.plainChanges.addWarnings(tx, open);
    const auto valueChecks =
        sources.checker.resultsFor(tx, caller, open, core::SystemClock().now());
    for (api::AccessRequest &request : requests) {
        if (valueChecks.contains(request.id))
            request.valueChecks = valueChecks.value(request.id);
        const auto more = opened.find(request.id);
        if (more != opened.end()) {
            more->request.colleagueComment = request.colleagueComment;
            more->request.waitsForSet = request.waitsForSet;
            more->request.valueChecks = request.valueChecks;
            more->request.mayDecide = request.mayDecide;
        }
        visit(request, more == opened.end() ? request : more->request);
    }
}

void addSummaries(Transaction &tx, const domain::Caller &caller, const ValueSources &sources,
                  std::vector<api::AccessRequest> &requests)
{
    const core::Timestamp now = core::SystemClock().now();
    QList<QUuid> withUsers;
    for (const api::AccessRequest &request : requests) {
        if (domain::createsDatabaseUser(request) && !request.isPending())
            withUsers.append(request.id);
    }
    const QSet<QUuid> unremoved = storage::database_users::withUnremovedUser(tx, withUsers);
    forEachWithWarnings(tx, caller, sources, requests,
                        [&](api::AccessRequest &request, const api::AccessRequest &complete) {
                            request.databaseAccessText = domain::databaseAccessText(request);
                            request.summary = domain::summaryOf(complete, now);
                            if (unremoved.contains(request.id))
                                domain::addUnremovedUserTag(*request.summary);
                        });
}

/// Summarizes the visible members of each set. Only `batchSize` members are in memory at a time.
QHash<QUuid, domain::SetSummary> summarizeSets(Transaction &tx, const domain::Caller &caller,
                                               const ValueSources &sources,
                                               const QHash<QUuid, domain::StoredSet> &sets,
                                               int batchSize)
{
    QHash<QUuid, domain::SetSummary> summaries;
    std::vector<QUuid> ids;
    for (const domain::StoredSet &set : sets)
        ids.append_range(set.members | std::views::transform(&domain::SetMember::id));
    if (ids.empty())
        return summaries;
    const storage::RequestViewer viewer = viewerOf(caller);
    const auto visible = storage::requests::visibleAmong(tx, {ids.begin(), ids.end()}, viewer);
    std::erase_if(ids, [&](const QUuid &id) { return !visible.contains(id); });
    const core::Timestamp now = core::SystemClock().now();
    for (const auto batch : ids | std::views::chunk(batchSize)) {
        auto members = storage::requests::listByIds(tx, viewer, {batch.begin(), batch.end()});
        forEachWithWarnings(tx, caller, sources, members,
                            [&](const api::AccessRequest &, const api::AccessRequest &member) {
                                summaries[member.setId.value()].add(member, now);
                            });
    }
    return summaries;
}

/// Describes how the request differs from the one it corrects. Even the list of differences reveals
/// parts of that request, so the caller must be allowed to read it.
void addCorrection(Transaction &tx, const domain::Caller &caller, AccessRequest &request)
{
    if (!request.correctsId)
        return;
    const auto corrected = storage::requests::open(tx, *request.correctsId);
    if (!corrected || !mayRead(tx, caller, corrected->request))
        return;
    const AccessRequest &before = corrected->request;
    request.correction =
        api::Correction{.changes = domain::correctionChanges(
                            before, request, storage::request_events::keptKeys(tx, before.id))};
    if (before.commentCount > 0)
        request.correction->comments = storage::comments::listByRequest(tx, before.id);
}

storage::RequestFilter withSecretNamesParsed(Transaction &tx, storage::RequestFilter filter)
{
    if (filter.words.isEmpty())
        return filter;
    const api::NameSearch search = storage::secret_names::load(tx).searchFor(filter.words);
    if (search.words != filter.words)
        filter.typedWords = filter.words;
    filter.words = search.words;
    filter.typeInName = search.providerType;
    filter.storeInName = search.storeId;
    return filter;
}

/// Turns a search for a request's ID into a filter by ID, which finds requests of any age. A short
/// ID can also be an ordinary word, so this only happens if a request has that ID.
storage::RequestFilter withIdParsed(Transaction &tx, const storage::RequestViewer &viewer,
                                    const storage::RequestFilter &filter)
{
    constexpr qsizetype shortIdLength = 8;
    if (filter.ids || filter.words.size() != 1 || filter.words.front().size() < shortIdLength)
        return filter;
    storage::RequestFilter byId = filter;
    byId.ids = core::uuidsBeginningWith(byId.words.takeFirst());
    const bool isId =
        byId.ids && !storage::searchRequests(tx, viewer, byId, {.limit = 1}).items.empty();
    return isId ? byId : filter;
}

/// Marks the request that this one undoes as hidden if the caller may not see it, so that clients
/// don't link to it. That can happen because people can undo a change without being allowed to see
/// it.
void markHiddenUndone(Transaction &tx, const domain::Caller &caller, AccessRequest &request)
{
    if (!request.undoesId)
        return;
    const auto undone = storage::requests::find(tx, *request.undoesId);
    if (!undone || !mayRead(tx, caller, *undone))
        request.undone.insert(u"is_hidden"_s, true);
}

void addDatabaseUsers(Transaction &tx, const domain::Caller &caller, AccessRequest &request)
{
    if (!domain::createsDatabaseUser(request) || request.isPending())
        return;
    const QUuid accessId = request.accessRequestId.value_or(request.id);
    domain::describeDatabaseUsers(request, storage::database_users::listByAccess(tx, accessId),
                                  caller);
    if (std::ranges::any_of(request.databaseUsers, [&](const api::DatabaseUser &user) {
            return user.state == api::DatabaseUserState::NotRemoved &&
                   (request.id == accessId || request.id == user.requestId);
        }))
        domain::addUnremovedUserTag(request.summary.value());
}

/// Marks a timed access as paused if its secret was deleted. The access still counts as running, so
/// that people can end it before an undo revives it.
void markPausedAccess(Transaction &tx, AccessRequest &request)
{
    if (!request.accessIsRunning.value_or(false) ||
        !storage::timed_access::hasLostSecret(tx, request.accessRequestId.value_or(request.id)))
        return;
    request.mayRevealAgain = false;
    if (request.status != RequestStatus::Executed)
        return;
    const QString pause = u"Access is paused because the secret was deleted. No further reads are "
                          u"allowed until the deletion is undone."_s;
    request.progressText =
        request.valuesExpireAt ? QString(request.progressText + u' ' + pause) : pause;
}

void warnOfBusySecret(api::AccessRequest &request, const storage::RequestWarnings &found)
{
    if (found.hasUncomparedWrites && !request.warnings.contains("changed_since"_L1))
        domain::addWarning(request, u"changed_since"_s);
    if (found.isCrowded)
        domain::warnOfManyOpenChanges(request, storage::maxComparedRequests);
}

} // namespace

Result<AccessRequest> RequestQuery::get(const domain::CallContext &call, const QUuid &id,
                                        bool withApprovers) const
{
    const auto extras = call.actor.holdsSomewhere(model::permissions::secretApprove)
                            ? storage::RequestExtras::ForVoter
                            : storage::RequestExtras::None;
    const auto query = [&](Transaction &tx) {
        auto request = details(tx, call, id, extras);
        if (!request)
            return request;
        markOutdatedRule(tx, *request);
        markOutdatedReads(tx, {&*request});
        // The history reveals requests that the caller may not see, so only include it when the
        // caller has to decide this request.
        if (!request->mayDecide || request->requesterId == call.actor.id)
            request->history.reset();
        if (request->isPending() && request->requesterId == call.actor.id &&
            domain::checkActsAsRequester(call.actor))
            request->reminders = domain::remindersOf(
                *request, storage::voters::reminderFacts(tx, *request, m_hasMailServer,
                                                         storage::voters::Approvers::One));
        if (withApprovers && request->isPending() && !request->quorum)
            request->possibleApprovers = api::PossibleApprovers{
                .people = storage::voters::eligible(tx, id, domain::maxApproversNamed),
                .roleName = request->snapshot.approverRoleName};
        return request;
    };
    auto request = m_unitOfWork.read(query);
    if (request && askForKeys(call, *request))
        request = m_unitOfWork.read(query);
    return request;
}

Result<api::AccessRequest> RequestQuery::getWithValueDetails(const domain::CallContext &call,
                                                             const QUuid &id,
                                                             bool withApprovers) const
{
    auto request = get(call, id, withApprovers);
    if (!request)
        return failure(request);
    const bool lacksValues = m_unitOfWork.read([&](Transaction &tx) {
        addValueDetails(tx, call.actor, {&*request});
        return domain::lacksValuesToDecide(*request);
    });
    if (lacksValues && askForKeys(call, *request))
        request->keyChanges.value().isRefreshing = true;
    return api::AccessRequest(std::move(*request));
}

Result<domain::Page<api::AccessRequest>> RequestQuery::list(const domain::CallContext &call,
                                                            const storage::RequestFilter &filter,
                                                            const domain::PageRequest &page,
                                                            bool withSummary) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<domain::Page<api::AccessRequest>> {
        const storage::RequestViewer viewer = viewerOf(call.actor);
        auto found = storage::requests::list(
            tx, viewer, withSecretNamesParsed(tx, withIdParsed(tx, viewer, filter)), page,
            withSummary);
        std::vector<api::AccessRequest *> items;
        items.reserve(found.items.size());
        for (api::AccessRequest &request : found.items)
            items.push_back(&request);
        const auto sets = addSetStates(tx, items, &viewer);
        const ValueSources sources{.checker = m_checker, .plainChanges = m_plainChanges};
        if (withSummary)
            addSummaries(tx, call.actor, sources, found.items);
        if (withSummary && filter.setId && !found.items.empty())
            addMemberDetails(tx, call.actor, sets.value(*filter.setId), found.items);
        // Load no more members at once than the page has rows, because the caller lowers that limit
        // if the rows are too large.
        const bool summarizesSets = withSummary && filter.foldsSets;
        const auto summaries =
            summarizesSets ? summarizeSets(tx, call.actor, sources, sets,
                                           std::max(page.limit, memory::BatchLimit::minRows))
                           : QHash<QUuid, domain::SetSummary>();
        for (api::AccessRequest &request : found.items) {
            if (summarizesSets && request.set)
                request.summary = summaries.value(request.set->id).describe(request);
            markGroups(call.actor, request);
            domain::hideUndo(call.actor, request);
        }
        return found;
    });
}

Result<AccessRequest> RequestQuery::details(Transaction &tx, const domain::CallContext &call,
                                            const QUuid &id, storage::RequestExtras extras) const
{
    auto opened = storage::requests::open(tx, id, extras);
    if (!opened || !mayRead(tx, call.actor, opened->request))
        return notVisible(u"request");
    const storage::RequestViewer viewer = viewerOf(call.actor);
    const auto set = addSetState(tx, opened->request, &viewer);
    if (extras != storage::RequestExtras::ForRequester)
        markNewerValuesInSet(tx, {&*opened});
    return describe(tx, call.actor, std::move(*opened), set ? &*set : nullptr, extras);
}

Result<AccessRequest> RequestQuery::afterVote(Transaction &tx, const domain::CallContext &call,
                                              const QUuid &id) const
{
    auto opened = storage::requests::open(tx, id);
    if (!opened || !mayRead(tx, call.actor, opened->request))
        return notVisible(u"request");
    const auto set = addSetStateAfterVote(tx, opened->request);
    return describe(tx, call.actor, std::move(*opened), set ? &*set : nullptr,
                    storage::RequestExtras::None);
}

AccessRequest RequestQuery::describe(Transaction &tx, const domain::Caller &caller,
                                     storage::OpenedRequest opened, const domain::StoredSet *set,
                                     storage::RequestExtras extras)
{
    // Load the comments here rather than with the warnings, because notifications share the code
    // for warnings.
    addColleagueComments(tx, caller, std::vector<api::AccessRequest *>{&opened.request});
    AccessRequest request = complete(std::move(opened), caller);
    if (set) {
        domain::adjustActions(request, *set, caller);
        domain::explainRejection(request, *set);
    }
    // Skip this during submission, when the audit event that lists the kept keys hasn't been
    // written yet.
    if (extras != storage::RequestExtras::ForRequester)
        addCorrection(tx, caller, request);
    request.mayUndo = offersUndo(tx, caller, request);
    markHiddenUndone(tx, caller, request);
    addFolderNote(tx, caller, request);
    markPausedAccess(tx, request);
    addDatabaseUsers(tx, caller, request);
    return request;
}

Result<AccessRequest> RequestQuery::afterSubmit(Transaction &tx, const domain::CallContext &call,
                                                AccessRequest request, ResponseDetail detail) const
{
    // A minimal response needs no query, except after an automatic approval: only the database
    // knows whether that succeeded.
    if (detail == ResponseDetail::Minimal && !domain::approvesItself(request.snapshot)) {
        request.status = RequestStatus::Pending;
        return request;
    }
    auto stored = details(tx, call, request.id, storage::RequestExtras::ForRequester);
    if (const auto approved = stored ? RepeatReveals::checkWasApproved(*stored) : Result<void>();
        !approved)
        return failure(approved);
    return stored;
}

std::vector<AccessRequest> RequestQuery::afterSubmitOfSet(Transaction &tx,
                                                          const domain::Caller &caller,
                                                          const QList<QUuid> &ids)
{
    constexpr auto extras = storage::RequestExtras::ForRequester;
    std::vector<storage::OpenedRequest> found;
    found.reserve(static_cast<std::size_t>(ids.size()));
    std::vector<api::AccessRequest *> all;
    for (const QUuid &id : ids)
        all.push_back(&found.emplace_back(storage::requests::open(tx, id, extras).value()).request);
    const domain::StoredSet set = addSetStates(tx, all).take(ids.first());
    std::vector<AccessRequest> members;
    members.reserve(found.size());
    for (storage::OpenedRequest &opened : found)
        members.push_back(describe(tx, caller, std::move(opened), &set, extras));
    return members;
}

Result<void> RequestQuery::checkSeenWarnings(Transaction &tx, const domain::CallContext &call,
                                             const QUuid &id,
                                             const std::optional<QStringList> &seen) const
{
    if (!seen)
        return {};
    storage::OpenedRequest opened = storage::requests::open(tx, id).value();
    markNewerValuesInSet(tx, {&opened});
    AccessRequest request = complete(std::move(opened), call.actor);
    m_plainChanges.addWarnings(tx, std::array{&request});
    return domain::checkSeenWarnings(request.warnings, *seen);
}

void RequestQuery::markOutdatedRule(Transaction &tx, AccessRequest &request)
{
    // A member that only waits for its set keeps its approval, as an approved request does.
    if (!request.isPending() || request.waitsForSet.value_or(false))
        return;
    const auto current = checkRuleIsCurrent(tx, request);
    if (current)
        return;
    api::addWarning(
        request,
        {.code = u"stricter_rule"_s, .level = u"danger"_s, .text = current.error().message}, 0);
    request.mayDecide = false;
    request.mayUseEmergency.reset();
    request.approvalEffect.clear();
    request.progressText = u"Pending. Waiting for the requester."_s;
    request.summary = domain::summaryOf(request, core::SystemClock().now());
}

bool RequestQuery::askForKeys(const domain::CallContext &call, const AccessRequest &request) const
{
    const bool lacksValues = domain::lacksValuesToDecide(request);
    const auto ask = [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto event =
            services::askForKeys(tx, call.actor, request.secretId.value(), lacksValues);
        return event ? MaybeAudited<bool>{.value = true, .events = {*event}} : MaybeAudited<bool>{};
    };
    return (request.mayAskForKeys || lacksValues) && m_unitOfWork.write(call, ask).value_or(false);
}

void RequestQuery::addValueDetails(Transaction &tx, const domain::Caller &caller,
                                   const std::vector<AccessRequest *> &requests) const
{
    const core::Timestamp now = core::SystemClock().now();
    m_plainChanges.addValues(tx, caller, requests);
    const auto results = m_checker.resultsFor(tx, caller, requests, now);
    for (AccessRequest *request : requests) {
        if (!results.contains(request->id))
            continue;
        request->valueChecks = results.value(request->id);
        request->summary = domain::summaryOf(*request, now);
    }
}

void RequestQuery::markOutdatedReads(Transaction &tx, const std::vector<AccessRequest *> &requests)
{
    QList<QUuid> ids;
    for (const AccessRequest *request : requests) {
        if (request->isReadyToReveal())
            ids.append(request->id);
    }
    const QSet<QUuid> outdated = storage::request_warnings::outdatedReadsAmong(tx, ids);
    for (AccessRequest *request : requests) {
        if (outdated.contains(request->id))
            domain::addWarning(*request, u"changed_after_read"_s);
    }
}

domain::ReminderFacts RequestQuery::reminderFacts(Transaction &tx,
                                                  const AccessRequest &request) const
{
    return storage::voters::reminderFacts(tx, request, m_hasMailServer,
                                          storage::voters::Approvers::All);
}

AccessRequest RequestQuery::complete(storage::OpenedRequest opened, const domain::Caller &caller)
{
    AccessRequest &request = opened.request;
    if (!request.quorum)
        request.approveCount = domain::countApprovals(*request.approvals);
    markGroups(caller, request);
    request.mayDecide = mayDecide(caller, opened);
    request.whatToCheck = domain::whatToCheck(request);
    request.valuesExpireAt = opened.warnings.valuesExpireAt;
    // While the job is waiting, its note explains why the last agent released it.
    if (request.status == RequestStatus::Approved) {
        const QString trouble =
            request.note.isEmpty() ? opened.warnings.storeTrouble : request.note;
        request.note = trouble.isEmpty()
                           ? QString()
                           : u"The request is waiting for the secret store: "_s + trouble;
    }
    addActions(caller, opened);
    const domain::KeyVisibility visibility = domain::keyVisibilityOf(caller, request);
    request.maySeeSecret = visibility == domain::KeyVisibility::AllKeys;
    request.mayAskForKeys = opened.warnings.mayHaveInspector &&
                            domain::lacksKeysToDecide(request, opened.warnings.secret, visibility);
    if (request.keyChanges)
        request.keyChanges = domain::shownResult(*request.keyChanges, request, visibility);
    domain::hideUndo(caller, request);
    addWarnings(opened, visibility);
    describeOverwrites(
        opened, {.keys = visibility != domain::KeyVisibility::Result,
                 .requesters = domain::maySeeOthersRequests(caller, domain::placeOf(request))});
    request.otherRequestId = otherRequestIdFor(caller, opened);
    const core::Timestamp now = core::SystemClock().now();
    domain::addSentences(
        request, caller.id, now,
        {.isUntaken = opened.warnings.isUntaken, .isAbandoned = opened.warnings.isAbandoned});
    request.summary = domain::summaryOf(request, now);
    return std::move(request);
}

/// Adds what the caller can still do with the request.
void RequestQuery::addActions(const domain::Caller &caller, storage::OpenedRequest &opened)
{
    AccessRequest &request = opened.request;
    const bool canBeEnded =
        domain::mayTransition(request.type, request.status, RequestStatus::Cancelled) &&
        domain::checkCanBeEnded(request, opened.warnings.values).has_value();
    request.mayCancel = canBeEnded && domain::checkActsAsRequester(caller).has_value() &&
                        domain::checkMayCancel(request, caller).has_value();
    request.mayReject =
        canBeEnded && !(request.isPending() && opened.isOverdue) &&
        (domain::checkIsVoter(caller, request) || domain::actsAsSupplier(request, caller));
    request.mayCorrect = *request.mayCancel && !request.accessRequestId &&
                         domain::checkMayCorrect(request, opened.isOverdue, caller).has_value();
    request.mayComment = isOpen(request) && domain::checkMayComment(request, caller).has_value();
    if (request.accessIsRunning.value_or(false)) {
        request.mayRevealAgain = domain::checkMayRevealAgain(request, caller).has_value();
        request.mayEndAccess = domain::checkMayEndAccess(request, caller).has_value();
    }
    if (request.emergency)
        request.mayReview = domain::checkMayReview(caller, request).has_value();
    const auto &signers = opened.warnings.signers;
    if (request.snapshot.emergencyRoleId && !opened.isOverdue && domain::needsVotes(request) &&
        domain::checkMayUseEmergency(caller, request) &&
        (!signers || signers->emergency.contains(caller.id)))
        request.mayUseEmergency = true;
}

void RequestQuery::addWarnings(storage::OpenedRequest &opened, domain::KeyVisibility visibility)
{
    const storage::RequestWarnings &found = opened.warnings;
    AccessRequest &request = opened.request;
    const auto warn = [&](bool holds, const QString &code) {
        if (holds)
            domain::addWarning(request, code);
    };
    warn(found.hasPassedChange, u"read_before_change"_s);
    warn(domain::hasDeletedOtherVersion(request), u"other_version_deleted"_s);
    if (!isOpen(request))
        return;
    warn(request.deletesSecret, u"deletes_secret"_s);
    warn(request.restoresSecret, u"restores_secret"_s);
    warn(request.hasWeakerRule, u"weaker_rule"_s);
    request.isUrgent = found.isUrgent;
    request.areKeysKnown = found.secret.knownAt.has_value();
    if (!request.keyChanges)
        request.keyChanges =
            domain::expectedChanges(request, found.secret, visibility, core::SystemClock().now());
    warn(request.lacksValues(), u"values_missing"_s);
    warn(found.isColleagueDisabled, u"colleague_disabled"_s);
    warn(found.hasRequesterAccess, u"requester_has_access"_s);
    warn(std::any_of(request.askedValues.begin(), request.askedValues.end(),
                     [](const api::AskedValue &one) { return one.isByLink() && one.enteredAt; }),
         u"value_from_link"_s);
    warn(!found.hasLiveAgent, u"no_live_agent"_s);
    warn(found.isUnserved, u"no_agent_for_store"_s);
    warn(found.isHeldUp, u"earlier_change_waits"_s);
    warnOfMissingAbilities(request, found);
    const bool overwrites = request.overwriteNewer.value_or(false) && !found.isWrittenAfterUndo;
    warn(overwrites || found.isChangedSince, overwrites ? u"changed_since"_s : u"undo_may_fail"_s);
    warn(!opened.isRequesterEnabled, u"requester_disabled"_s);
    warn(opened.isRequesterEnabled && !found.mayRequesterRequest, u"requester_lost_permission"_s);
    warn(found.isProjectArchived, u"project_archived"_s);
    warn(found.isEnvironmentGone, u"environment_gone"_s);
    warn(found.isDeletedSince, u"deleted_since"_s);
    warn(found.changeSince && !found.isDeletedSince, u"newer_change"_s);
    for (const QString &code : domain::newerValueWarnings(request, found.newerValues))
        warn(!found.isDeletedSince, code);
    warn(!found.isDeletedSince &&
             !domain::colleaguesWrites(request, found.newerValues, found.lastWrites).empty(),
         u"changed_by_colleague"_s);
    request.newerValuesUntil = domain::shownUntil(found.newerValues);
    warn(found.hasNewerValueInSet, u"newer_value_in_set"_s);
    warn(found.isPartialUndo, u"partial_undo"_s);
    warn(found.rival.has_value(), u"other_request_waits"_s);
    warnOfBusySecret(request, found);
    warn(request.quorum && !request.quorum->warning.isEmpty(), u"quorum_unreachable"_s);
    warn(request.accessSeconds && request.mayDecide, u"allows_repeated_reveals"_s);
    warn(!request.removedKeys.isEmpty() && request.mayDecide, u"removes_keys"_s);
    warn(request.undoesId && !request.restoresSecret && request.mayDecide, u"undoes_a_change"_s);
    warn(api::isWholeValue(request.targetProviderConfig) && request.mayDecide,
         u"replaces_whole_secret"_s);
    domain::addSecretWarnings(request, found.secret, request.keyChanges);
    if (!request.keyChanges)
        request.keyChanges = domain::expectedChangesOfUndo(request, request.mayHavePlainKeys);
    warn(found.hasBinaryValue && domain::isKnownAsText(found.secret, visibility),
         u"binary_for_text"_s);
    warn(domain::mayCreateUnencrypted(request, found.secret, visibility), u"creates_unencrypted"_s);
    warn(request.isPending() && found.isAskedTwice, u"asked_twice"_s);
    warn(request.isPending() && !found.isQuorumReachable && !request.quorum,
         u"quorum_unreachable"_s);
}

} // namespace sb::services
