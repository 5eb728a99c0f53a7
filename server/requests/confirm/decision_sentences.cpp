#include "server/requests/confirm/decision_sentences.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/confirm/decision_scope.h"
#include "server/requests/decide/similar_requests.h"
#include "server/requests/query/summary_rules.h"
#include "server/requests/sets/set_sentences.h"
#include "server/requests/values/value_check_rules.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/core/person_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString sentenceOf(const DecisionFacts &facts)
{
    const AccessRequest &first = facts.first();
    if (!first.set && facts.candidates.size() == 1)
        return first.summary.value().sentence;
    const QString requester = shortName(first.requesterName, first.requesterEmail);
    const QString environment = environmentText(first, facts.projectName);
    const QString place = environment.isEmpty() ? QString() : QString(u" in "_s + environment);
    if (!first.set)
        return u"%1 has %2%3."_s.arg(
            requester, countText(std::ssize(facts.candidates), u"similar request"_s), place);
    return u"%1 %2 to %3%4."_s.arg(requester,
                                   first.set->counts.pending > 0 ? u"wants"_s : u"asked"_s,
                                   first.set->action, place);
}

/// Returns the first request that the decision covers.
const AccessRequest &leadOf(const DecisionFacts &facts)
{
    return facts.decidable().front().request;
}

QString approvalEffectOf(const DecisionFacts &facts, core::Timestamp now)
{
    const int count = facts.decidableCount();
    const auto isHelped = [](const Candidate &one) { return api::needsCaller(one.request.quorum); };
    if (count == 1)
        return leadOf(facts).approvalEffect;
    if (std::ranges::none_of(facts.decidable(), isHelped))
        return u"Your role has enough approvals, so your vote won't count toward these requests."_s;
    if (releasesSet(facts))
        return u"If you approve, the set's %1 secrets will be written one by one%2."_s.arg(
            QString::number(facts.set().value().size), startOfWrites(leadOf(facts).notBefore, now));
    const auto complete = std::ranges::count_if(
        facts.candidates, [&](const Candidate &one) { return isLastApproval(facts.action, one); });
    if (facts.isAboutSetOfChanges())
        return u"After your vote, %1 will still need approval. %2"_s.arg(
            countText(facts.set().value().needsApproval - complete, u"request"_s),
            holdText(facts.set().value()));
    if (complete == 0)
        return u"These requests need more approvals after yours. Nothing happens until then."_s;
    return complete == count
               ? u"If you approve, an agent will run all %1 requests."_s.arg(count)
               : u"If you approve, an agent will run %1 of the %2 requests. The others need more "
                 u"approvals."_s.arg(complete)
                     .arg(count);
}

QString emergencyEffectOf(const DecisionFacts &facts, core::Timestamp now)
{
    const bool isOne = facts.decidableCount() == 1;
    const QString review = isOne ? u"An approver must review it afterwards."_s
                                 : u"An approver must review each request afterwards."_s;
    if (facts.isAboutSetOfChanges())
        return u"This approves the whole set immediately, without waiting for the remaining votes. "
               u"The secrets will be written one by one%1. %2"_s.arg(
                   startOfWrites(leadOf(facts).notBefore, now), review);
    return u"Your approval will take effect immediately, without waiting for the remaining "
           u"votes. "_s +
           review;
}

QString endingEffectOf(const DecisionFacts &facts)
{
    const AccessRequest &lead = leadOf(facts);
    if (facts.isAboutSetOfChanges())
        return lead.isPending()
                   ? u"This closes the whole set. None of its %1 secrets will be written."_s.arg(
                         facts.set().value().size)
                   : u"This set is already approved. This stops every write that no agent has "
                     u"started yet. Secrets that were already written will not be restored."_s;
    if (facts.decidableCount() > 1)
        return u"This closes %1 requests. Any values that they hold will be deleted from the "
               u"server."_s.arg(facts.decidableCount());
    if (lead.isPending())
        return u"The request will be closed and can no longer be approved."_s +
               (lead.isPatch() && !lead.deletesOrRestores() && !lead.undoesId
                    ? u" Its new values will be deleted from the server."_s
                    : QString());
    const QString approved = u"The request is already approved. "_s;
    if (api::createsDatabaseUser(lead))
        return approved + u"Its database user hasn't been revealed yet, and will be removed."_s;
    return approved + (lead.isPatch()
                           ? u"If no agent has fetched a value yet, nothing will be written."_s
                           : u"If no value has been revealed yet, the values will be deleted."_s);
}

QString effectOf(const DecisionFacts &facts, core::Timestamp now)
{
    if (facts.decidableCount() == 0)
        return {};
    if (facts.endsRequests())
        return endingEffectOf(facts);
    if (facts.action == DecisionAction::Review)
        return u"This closes the %1 for all approvers. Nothing will be undone."_s.arg(
            facts.decidableCount() == 1 ? u"review"_s : u"reviews"_s);
    return facts.action == DecisionAction::Emergency ? emergencyEffectOf(facts, now)
                                                     : approvalEffectOf(facts, now);
}

QString partialEffectOf(const DecisionFacts &facts)
{
    if (facts.decidableCount() < 2 || facts.isAllOrNone())
        return {};
    if (facts.action == DecisionAction::Review || facts.action == DecisionAction::Withdraw)
        return u"The requests that you leave out will stay as they are."_s;
    const QString rest = u"The requests that you leave out will keep waiting."_s;
    if (facts.action == DecisionAction::Reject)
        return rest;
    return facts.isAboutSetOfChanges()
               ? QString(rest + u' ' + holdText(facts.set().value()))
               : QString(u"An agent will run each selected request once it's fully approved. "_s +
                         rest);
}

QString scheduleText(const AccessRequest &request, core::Timestamp now)
{
    if (!request.notBefore)
        return {};
    return timePlaceholder(*request.notBefore) +
           (request.isPending() && !api::waitsUntil(request, now)
                ? u". This time has passed, so nothing will wait for it."_s
                : QString());
}

QString revertedText(const Candidate &candidate)
{
    if (candidate.undoneRequester.isEmpty())
        return {};
    return (candidate.request.restoresSecret ? u"A deletion by %1"_s : u"A change by %1"_s)
        .arg(candidate.undoneRequester);
}

std::vector<api::DecisionDetail> detailsOf(const Candidate &candidate, core::Timestamp now)
{
    const AccessRequest &request = candidate.request;
    const auto plain = [](const QString &label, const QString &text) {
        return api::DecisionDetail{.label = label, .text = withDoubledBraces(text)};
    };
    const bool hasKeyStates = request.keyChanges && !request.keyChanges->keys.empty();
    const QStringList corrected = request.correction ? request.correction->changes : QStringList();
    return {plain(u"Requester"_s, core::personText(request.requesterName, request.requesterEmail)),
            plain(u"Reason"_s, request.justification),
            plain(u"Pipeline"_s, request.pipelineText),
            plain(u"Emergency"_s,
                  request.emergency ? api::emergencyText(*request.emergency) : QString()),
            {.label = u"Access"_s,
             .text = api::createsDatabaseUser(request) && !request.mayDecide
                         ? request.databaseAccessText
                         : api::accessText(request, now)},
            {.label = u"Not before"_s, .text = scheduleText(request, now)},
            {.label = u"New due date"_s,
             .text = request.dueAt ? timePlaceholder(*request.dueAt) : QString()},
            plain(u"Random values"_s, api::generatedText(request.generatedValues)),
            plain(u"Reverts"_s, revertedText(candidate)),
            plain(u"Undo"_s, hasKeyStates ? QString() : api::undoText(request)),
            {.label = u"Correction"_s,
             .text = corrected.isEmpty() && request.correctsId ? u"Replaces an earlier request."_s
                                                               : corrected.join(u' ')}};
}

/// Returns each detail once, in the order of detailsOf().
std::vector<api::DecisionDetail> sharedDetails(const DecisionFacts &facts, core::Timestamp now)
{
    std::map<std::pair<std::ptrdiff_t, QString>, std::pair<QString, QList<QUuid>>> found;
    for (const Candidate &candidate : facts.candidates) {
        const auto details = detailsOf(candidate, now);
        for (const auto &[index, detail] : std::views::enumerate(details)) {
            if (detail.text.isEmpty())
                continue;
            auto &[label, ids] = found[{index, detail.text}];
            label = detail.label;
            ids.append(candidate.request.id);
        }
    }
    std::vector<api::DecisionDetail> shared;
    shared.reserve(found.size());
    for (const auto &[key, value] : found)
        shared.push_back({.label = value.first,
                          .text = key.second,
                          .subject = subjectText(facts, value.second)});
    return shared;
}

/// Says which values were checked, because an unchecked one would look like one without problems.
QString valueChecksText(const DecisionFacts &facts)
{
    qsizetype checked = 0;
    qsizetype total = 0;
    for (const Candidate &candidate : facts.decidable()) {
        const AccessRequest &request = candidate.request;
        checked += request.valueChecks ? request.valueChecks->checkedKeys.size() : 0;
        total += request.isPatch() ? request.targetKeys.size() - request.removedKeys.size() : 0;
    }
    return checked == 0 ? QString() : checkedValuesText(checked, total);
}

QString counted(qint64 count, const QString &one, const QString &many)
{
    return count <= 0 ? QString() : (count == 1 ? one : many).arg(count);
}

QStringList setNotes(const DecisionFacts &facts)
{
    const api::RequestSet &set = facts.set().value();
    QStringList notes{counted(facts.hiddenCount(),
                              u"This set has %1 more request that you can't see."_s,
                              u"This set has %1 more requests that you can't see."_s)};
    if (facts.action != DecisionAction::Approve)
        return notes;
    const auto own = std::ranges::count_if(
        facts.candidates, [](const Candidate &one) { return one.request.mayDecide; });
    const auto voted = std::ranges::count_if(facts.candidates, [&](const Candidate &one) {
        return one.request.isPending() && !one.request.waitsForSet.value_or(false) &&
               hasVoted(one.request, facts.callerId);
    });
    return notes
           << counted(
                  voted,
                  u"You already approved %1 request, which still needs someone else's approval."_s,
                  u"You already approved %1 requests, which still need someone else's approval."_s)
           << counted(set.needsApproval - own - voted,
                      u"%1 other request in this set needs someone else's approval."_s,
                      u"%1 other requests in this set need someone else's approval."_s)
           << counted(set.counts.pending - set.needsApproval + set.counts.approved +
                          set.counts.executed,
                      u"%1 request is already approved."_s, u"%1 requests are already approved."_s);
}

} // namespace

void addSentences(api::DecisionPreview &preview, const DecisionFacts &facts, core::Timestamp now)
{
    preview.sentence = sentenceOf(facts);
    preview.effectText = effectOf(facts, now);
    preview.partialEffectText = partialEffectOf(facts);
    preview.details = sharedDetails(facts, now);
    // Count the kinds if they differ, so that an unusual one can't hide in a long list.
    const QStringList kinds =
        countKinds(facts.decidable() | std::views::transform(&Candidate::request) |
                   std::ranges::to<std::vector<api::AccessRequest>>());
    preview.notes = {
        kinds.size() > 1 ? u"Total: %1."_s.arg(kinds.join(u", "_s)) : QString(),
        facts.endsRequests() ? QString() : valueChecksText(facts),
        counted(
            facts.unusualCount,
            u"%1 other request from this person needs a closer look, so review it on its own."_s,
            u"%1 other requests from this person need a closer look, so review each on its own."_s)};
    if (facts.set())
        preview.notes += setNotes(facts);
    preview.notes.removeAll(QString());
}

QString subjectText(const DecisionFacts &facts, const QList<QUuid> &requestIds)
{
    if (requestIds.size() == std::ssize(facts.candidates))
        return {};
    const auto nameOf = [](const Candidate &one) { return one.request.shownName(); };
    QStringList names;
    for (const Candidate &one : facts.candidates) {
        if (!requestIds.contains(one.request.id))
            continue;
        // Similar requests can be for the same secret.
        names.append(std::ranges::count(facts.candidates, nameOf(one), nameOf) == 1
                         ? nameOf(one)
                         : u"%1 (%2)"_s.arg(nameOf(one), core::toText(one.request.id).first(8)));
    }
    return u"For "_s + shortList(names);
}

QString shortList(QStringList names)
{
    constexpr qsizetype mostShown = 3;
    // Listing one more name is as short as counting it.
    if (const qsizetype others = names.size() - mostShown; others > 1) {
        names.resize(mostShown);
        names.append(countText(others, u"other"_s));
    }
    return core::enumeration(names);
}

} // namespace sb::domain
