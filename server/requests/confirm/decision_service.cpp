#include "server/requests/confirm/decision_service.h"

#include "server/inventory/automatic_discovery.h"
#include "server/platform/common/not_found.h"
#include "server/projects/project_repository.h"
#include "server/projects/project_rules.h"
#include "server/requests/confirm/concern_rules.h"
#include "server/requests/confirm/confirmation_rules.h"
#include "server/requests/confirm/decision_scope.h"
#include "server/requests/confirm/remark_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/decide/similar_requests.h"
#include "server/requests/key_rules.h"
#include "server/requests/plain/plain_change_rules.h"
#include "server/requests/request_permissions.h"
#include "server/requests/request_visibility.h"
#include "server/requests/sets/set_repository.h"
#include "shared/api/unknown_name.h"
#include "shared/core/clock.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using api::DecisionAction;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using domain::Candidate;
using domain::DecisionFacts;
using storage::Transaction;

namespace {

const QString idsPointer = u"/request_ids"_s;

Result<QList<QUuid>> idsFrom(const QStringList &texts)
{
    if (texts.isEmpty() || texts.size() > api::maxDecidedTogether)
        return failure(ErrorCode::InvalidValue,
                       u"You can decide 1 to %1 requests at once."_s.arg(api::maxDecidedTogether),
                       idsPointer);
    QList<QUuid> ids;
    for (const QString &text : texts) {
        const auto id = core::uuidFromText(text);
        if (!id || ids.contains(*id))
            return failure(ErrorCode::InvalidValue,
                           id ? u"is listed twice"_s : u"must be the ID of a request"_s,
                           u"%1/%2"_s.arg(idsPointer).arg(ids.size()));
        ids.append(*id);
    }
    return ids;
}

Result<std::optional<domain::SeenToken>> tokenFrom(const QString &text)
{
    if (text.isEmpty())
        return std::nullopt;
    auto token = domain::SeenToken::fromText(text);
    if (!token)
        return failure(token);
    return std::optional(std::move(*token));
}

template <typename Enum>
Result<void> checkKnown(const api::OpenEnum<Enum> &value, const QString &member)
{
    if (value.isKnown())
        return {};
    return failure(ErrorCode::InvalidValue, api::unknownName<Enum>(u"value", value.text()),
                   u'/' + member);
}

Result<void> checkInput(const api::DecisionInput &input)
{
    if (auto known = checkKnown(input.action, u"action"_s); !known)
        return known;
    const bool isApproval =
        input.action == DecisionAction::Approve || input.action == DecisionAction::Emergency;
    if ((!input.signature.isEmpty() || input.deletesSecret.value_or(false)) &&
        (!isApproval || input.requestIds.size() != 1))
        return failure(ErrorCode::InvalidValue,
                       u"is only allowed when you approve a single request"_s,
                       input.signature.isEmpty() ? u"/deletes_secret"_s : u"/signature"_s);
    if (input.action == DecisionAction::Withdraw && !input.text.isEmpty())
        return failure(ErrorCode::InvalidValue, u"is not allowed for a withdrawal"_s, u"/text"_s);
    return domain::checkJustification(input.text,
                                      input.action != DecisionAction::Approve &&
                                          input.action != DecisionAction::Withdraw,
                                      u"/text"_s);
}

QSet<QUuid> memberIdsOf(Transaction &tx, const QUuid &setId)
{
    QSet<QUuid> ids;
    for (const domain::SetMember &member : storage::sets::get(tx, setId).members)
        ids.insert(member.id);
    return ids;
}

/// Returns the named requests, if they may be decided together. With `acceptsSetId`, the ID of a
/// set also works for someone who can only see other members than the first.
Result<std::vector<AccessRequest>> findNamed(Transaction &tx, const domain::Caller &caller,
                                             DecisionAction action, const QStringList &idTexts,
                                             bool acceptsSetId)
{
    const auto ids = idsFrom(idTexts);
    if (!ids)
        return failure(ids);
    const auto isVisible = [&](const AccessRequest &one) { return domain::maySee(caller, one); };
    auto found = storage::requests::findMany(tx, {ids->begin(), ids->end()});
    std::vector<AccessRequest> named;
    for (const QUuid &id : *ids) {
        if (!found.contains(id))
            return notVisible(u"request");
        const AccessRequest &request = named.emplace_back(found.take(id));
        if (!isVisible(request) &&
            !(acceptsSetId && ids->size() == 1 && request.setId == id &&
              std::ranges::any_of(storage::requests::findMany(tx, memberIdsOf(tx, id)), isVisible)))
            return notVisible(u"request");
    }
    if (const auto together = domain::checkTogether(action, named); !together)
        return failure(together);
    return named;
}

/// Returns the requester's other changes to the same environment that the caller can decide.
QSet<QUuid> similarIdsOf(Transaction &tx, const domain::Caller &caller, const AccessRequest &first)
{
    QSet<QUuid> ids;
    if (!domain::whyNotSimilar(first, first).isEmpty())
        return ids;
    const storage::RequestFilter filter{.requesterId = first.requesterId,
                                        .projectId = first.projectId,
                                        .environment = first.environment,
                                        .mayDecide = true};
    // Load more than fit, because some won't be routine.
    const auto found = storage::requests::list(tx, viewerOf(caller), filter,
                                               {.limit = 2 * api::maxDecidedTogether});
    for (const api::AccessRequest &other : found.items) {
        if (domain::whyNotSimilar(first, other).isEmpty())
            ids.insert(other.id);
    }
    return ids;
}

/// Takes every lock up front and in the order of the IDs, so that overlapping decisions can't
/// deadlock. Locking one change of a set locks them all.
void lockAll(Transaction &tx, const std::vector<AccessRequest> &named)
{
    QMap<QByteArray, QUuid> sorted;
    for (const AccessRequest &request : named)
        sorted.insert(request.id.toRfc4122(), request.id);
    for (const QUuid &id : std::as_const(sorted)) {
        if (storage::requests::lock(tx, id) && domain::isInSetOfChanges(named.front()))
            return;
    }
}

/// Returns the member through which the caller ends a set of changes.
const AccessRequest &memberToEnd(const DecisionFacts &facts, const QUuid &namedId)
{
    const auto mayEnd = [&](const Candidate &one) {
        return (facts.action == DecisionAction::Reject ? one.request.mayReject
                                                       : one.request.mayCancel)
            .value_or(false);
    };
    const auto &all = facts.candidates;
    // The set's ID stands for all its members. Any other request stands only for itself.
    auto found = std::ranges::find_if(all, [&](auto &one) { return one.isNamed && mayEnd(one); });
    if (found == all.end() && namedId == facts.set().value().id)
        found = std::ranges::find_if(all, mayEnd);
    if (found == all.end())
        found = std::ranges::find_if(all, &Candidate::isNamed);
    return found->request;
}

/// Agents don't wait for a request's lock, so a newer value can appear after the token was checked.
bool overwritesUnseenValue(Transaction &tx, const DecisionFacts &facts)
{
    const auto isWarned = [](const Candidate &one) {
        return std::ranges::any_of(one.request.warnings, domain::isAboutOverwrite);
    };
    const auto allowsMore = [&](const Candidate &one) {
        return one.request.isPending() && storage::newer_values::allowedUntil(tx, one.request.id) >
                                              one.request.newerValuesUntil;
    };
    return std::ranges::any_of(facts.candidates, isWarned) &&
           std::ranges::any_of(facts.candidates, allowsMore);
}

/// Names the people whose changes the undos among the candidates revert.
void addUndoneRequesters(Transaction &tx, const domain::Caller &caller, DecisionFacts &facts)
{
    QSet<QUuid> ids;
    for (const Candidate &one : facts.candidates) {
        if (one.request.undoesId)
            ids.insert(*one.request.undoesId);
    }
    const auto undone = storage::requests::findMany(tx, ids);
    for (Candidate &one : facts.candidates) {
        const auto found = undone.find(one.request.undoesId.value_or(QUuid()));
        // The undo's requester may know the change only from the secret's history.
        if (found != undone.end() &&
            (one.request.requesterId == caller.id || domain::maySee(caller, *found)))
            one.undoneRequester = core::personText(found->requesterName, found->requesterEmail);
    }
}

/// Asks for the keys and plain values that the caller needs to decide. Returns whether an agent was
/// asked. Errors are ignored, so that the voter still gets the preview.
bool askAgentsAbout(const DecisionFacts &facts, const domain::CallContext &call,
                    const UnitOfWork &unitOfWork, const RequestQuery &query)
{
    bool hasAsked = false;
    QSet<QUuid> lackingValues;
    for (const Candidate &one : facts.decidable()) {
        if (domain::lacksValuesToDecide(one.request))
            lackingValues.insert(one.request.secretId.value());
        else if (!one.request.set)
            hasAsked |= query.askForKeys(call, one.request);
    }
    const auto ask = [&](Transaction &tx) -> Result<MaybeAudited<bool>> {
        const auto events = askForRecentValues(tx, call.actor, lackingValues);
        return MaybeAudited<bool>{.value = !events.empty(), .events = events};
    };
    return (!lackingValues.isEmpty() && unitOfWork.write(call, ask).value_or(false)) || hasAsked;
}

/// Says which of several requests was refused.
core::Error withRequest(core::Error error, const api::DecisionInput &input,
                        const AccessRequest &request)
{
    if (input.requestIds.size() == 1 || error.code == ErrorCode::FreshLoginRequired ||
        !error.details.empty())
        return error;
    const qsizetype index = idsFrom(input.requestIds).value().indexOf(request.id);
    error.message = u"Nothing was decided because of the request for %1. %2"_s.arg(
        core::quoted(request.shownName()), error.message);
    error.details.push_back(
        {.pointer = u"%1/%2"_s.arg(idsPointer).arg(index), .detail = error.message});
    return error;
}

/// Returns the requests in the order of `ids`.
Result<std::vector<api::AccessRequest>> describeDecided(Transaction &tx,
                                                        const domain::CallContext &call,
                                                        const RequestQuery &query,
                                                        const QList<QUuid> &ids)
{
    using Decided = std::vector<api::AccessRequest>;
    // sbctl prints a single request as JSON, so it gets the fields that batches leave out.
    if (ids.size() == 1)
        return query.details(tx, call, ids.front()).transform([](AccessRequest one) {
            return Decided{std::move(one)};
        });
    Decided decided;
    for (AccessRequest &one : RequestQuery::detailsOfMany(tx, call.actor, {ids.begin(), ids.end()}))
        decided.push_back(std::move(one));
    std::ranges::sort(decided, {}, [&](const auto &one) { return ids.indexOf(one.id); });
    return decided;
}

} // namespace

DecisionFacts DecisionService::load(Transaction &tx, const domain::Caller &caller,
                                    DecisionAction action, const std::vector<AccessRequest> &named,
                                    api::Inclusion inclusion) const
{
    const AccessRequest &first = named.front();
    const bool addsSimilar =
        inclusion == api::Inclusion::Similar && !first.setId &&
        (action == DecisionAction::Approve || action == DecisionAction::Reject);
    QSet<QUuid> ids = first.setId   ? memberIdsOf(tx, *first.setId)
                      : addsSimilar ? similarIdsOf(tx, caller, first)
                                    : QSet<QUuid>();
    const QSet<QUuid> unnamed = ids;
    for (const AccessRequest &request : named)
        ids.insert(request.id);
    DecisionFacts facts{.action = action, .callerId = caller.id};
    for (AccessRequest &request : m_query.detailsOfMany(tx, caller, ids)) {
        const bool isNamed = std::ranges::contains(named, request.id, &AccessRequest::id);
        facts.candidates.push_back({.request = std::move(request), .isNamed = isNamed});
    }
    // A correction has taken the place of a member, so a whole set is shown without that one.
    const auto isMember = [&](const Candidate &one) { return unnamed.contains(one.request.id); };
    if (first.setId && inclusion != api::Inclusion::None &&
        std::ranges::any_of(facts.candidates, isMember))
        std::erase_if(facts.candidates, std::not_fn(isMember));
    // A request can stop being visible after it was found, such as when its emergency ends.
    if (facts.candidates.empty())
        return facts;
    domain::markDecidable(facts, caller, inclusion == api::Inclusion::None);
    const auto addressOf = [](Candidate &one) { return &one.request; };
    m_query.addValueDetails(tx, caller,
                            facts.candidates | std::views::transform(addressOf) |
                                std::ranges::to<std::vector>());
    if (addsSimilar)
        domain::keepRoutine(facts);
    QList<QUuid> concernedIds;
    for (const Candidate &candidate : facts.candidates) {
        if (facts.concerns(candidate))
            concernedIds.append(candidate.request.id);
    }
    facts.remarks = storage::remarks::list(tx, viewerOf(caller), caller.id, concernedIds);
    return facts;
}

Result<api::DecisionPreview> DecisionService::preview(const domain::CallContext &call,
                                                      const api::DecisionPreviewInput &input) const
{
    const auto seen = tokenFrom(input.seen);
    if (!seen)
        return failure(seen);
    for (const auto &known :
         {checkKnown(input.action, u"action"_s), checkKnown(input.include, u"include"_s)}) {
        if (!known)
            return failure(known);
    }
    const DecisionAction action = input.action;
    const api::Inclusion inclusion = input.include;
    const auto read = [&](Transaction &tx) -> Result<DecisionFacts> {
        const auto named =
            findNamed(tx, call.actor, action, input.requestIds, inclusion != api::Inclusion::None);
        if (!named)
            return failure(named);
        DecisionFacts facts = load(tx, call.actor, action, *named, inclusion);
        if (facts.candidates.empty())
            return notVisible(u"request");
        for (Candidate &one : facts.candidates) {
            const bool lacksKeys = !one.request.keyChanges || !one.request.keyChanges->knownAt;
            if (facts.candidates.size() == 1 || one.request.correctsId ||
                (lacksKeys && !one.request.set))
                m_query.addContext(tx, call, one.request);
        }
        addUndoneRequesters(tx, call.actor, facts);
        if (const auto project = facts.first().projectId;
            project && domain::maySeeProject(domain::scopesOf(call.actor), *project))
            facts.projectName = storage::projects::namesOf(tx, {*project})[*project];
        return facts;
    };
    auto facts = m_unitOfWork.read(read);
    if (!facts)
        return failure(facts);
    if (!facts->endsRequests() && askAgentsAbout(*facts, call, m_unitOfWork, m_query))
        facts = m_unitOfWork.read(read);
    if (!facts)
        return failure(facts);
    return domain::previewOf(*facts, *seen, core::SystemClock().now());
}

Result<AccessRequest> DecisionService::applyTo(const domain::CallContext &call,
                                               const api::DecisionInput &input,
                                               const AccessRequest &request,
                                               const QList<QUuid> &setMembers) const
{
    // The token has been checked, so the caller has seen these warnings. They only need to be
    // passed on, and checked again, if they let the change overwrite a newer value.
    SeenByApprover seen;
    if (!input.seen.isEmpty() && std::ranges::any_of(request.warnings, domain::isAboutOverwrite))
        seen.warnings = request.warnings;
    // `load` ran under the lock, and clears `mayDecide` if the rule is outdated. For a refusal, the
    // vote checks everything again and returns the specific error.
    const auto precheck = request.mayDecide && !request.waitsForSet.value_or(false)
                              ? VotePrecheck::LockedWithCurrentRule
                              : VotePrecheck::None;
    switch (DecisionAction(input.action)) {
    case DecisionAction::Approve:
        return m_votes.approve(call, request.id, input.text, seen, input.signature,
                               input.deletesSecret.value_or(false), ResponseDetail::Minimal,
                               precheck);
    case DecisionAction::Reject:
        return m_votes.reject(call, request.id, input.text);
    case DecisionAction::Withdraw:
        return m_votes.cancel(call, request.id);
    case DecisionAction::Emergency:
        return m_emergency.approve(call, request.id, input.text, input.signature, seen, setMembers);
    case DecisionAction::Review:
        break;
    }
    return m_emergency.closeReview(call, request.id, input.text);
}

Result<void> DecisionService::apply(const domain::CallContext &call,
                                    const api::DecisionInput &input,
                                    const DecisionFacts &facts) const
{
    // Oldest first, so that the newer of two changes to a key is written last.
    std::vector<const AccessRequest *> chosen;
    QList<QUuid> setMembers;
    for (const Candidate &candidate : facts.candidates) {
        if (candidate.isNamed)
            chosen.push_back(&candidate.request);
        if (candidate.isNamed && facts.isAllOrNone())
            setMembers.append(candidate.request.id);
    }
    if (chosen.size() != static_cast<std::size_t>(input.requestIds.size()))
        return notVisible(u"request");
    if (facts.isAllOrNone())
        chosen = {facts.endsRequests() ? &memberToEnd(facts, chosen.front()->id) : chosen.front()};
    for (const AccessRequest *request : chosen) {
        auto done = applyTo(call, input, *request, setMembers);
        if (done)
            continue;
        if (!done.error().details.empty() &&
            done.error().details.front().pointer == "/seen_warnings"_L1)
            done.error().details.front().pointer = u"/seen"_s;
        return failure(facts.isAllOrNone() ? done.error()
                                           : withRequest(done.error(), input, *request));
    }
    return {};
}

Result<std::vector<api::AccessRequest>>
DecisionService::decide(const domain::CallContext &call, const api::DecisionInput &input) const
{
    using Decided = std::vector<api::AccessRequest>;
    const auto seen = tokenFrom(input.seen);
    if (!seen)
        return failure(seen);
    if (const auto valid = checkInput(input); !valid)
        return failure(valid);
    QList<QUuid> ids;
    const auto lockAndCheck = [&](Transaction &tx) -> Result<Unaudited<DecisionFacts>> {
        const auto named = findNamed(tx, call.actor, input.action, input.requestIds, false);
        if (!named)
            return failure(named);
        ids = *named | std::views::transform(&AccessRequest::id) | std::ranges::to<QList>();
        // Adding a comment takes the same locks, so it's either checked here or comes too late.
        lockAll(tx, *named);
        auto facts = load(tx, call.actor, input.action, *named, api::Inclusion::None);
        if (facts.candidates.empty())
            return notVisible(u"request");
        // If the requests have all ended, the usual error explains more than a new preview.
        const auto isOpen = [](const Candidate &one) {
            return one.isDecidable() || one.request.isPending();
        };
        if (*seen && std::ranges::any_of(facts.candidates, isOpen)) {
            if (const auto same = domain::checkNothingIsNew(facts, **seen); !same)
                return failure(same);
        }
        return Unaudited<DecisionFacts>{.why = AuditExemption::NothingChanged,
                                        .value = std::move(facts)};
    };
    return m_unitOfWork.writeSeries(call, [&]() -> Result<Decided> {
        const auto facts = m_unitOfWork.write(call, lockAndCheck);
        if (!facts)
            return failure(facts);
        if (const auto done = apply(call, input, *facts); !done)
            return failure(done);
        return m_unitOfWork.read([&](Transaction &tx) -> Result<Decided> {
            if (*seen && overwritesUnseenValue(tx, *facts))
                return failure(ErrorCode::PreconditionFailed,
                               u"A secret has just been changed. Review it before you continue."_s,
                               u"/seen"_s);
            return describeDecided(tx, call, m_query, ids);
        });
    });
}

Result<void> DecisionService::checkVisible(const domain::CallContext &call,
                                           const QStringList &requestIds) const
{
    return m_unitOfWork.read([&](Transaction &tx) -> Result<void> {
        const auto named = findNamed(tx, call.actor, DecisionAction::Approve, requestIds, false);
        return named ? Result<void>() : failure(named);
    });
}

} // namespace sb::services
