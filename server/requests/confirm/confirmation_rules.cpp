#include "server/requests/confirm/confirmation_rules.h"

#include "server/requests/confirm/concern_rules.h"
#include "server/requests/confirm/decision_scope.h"
#include "server/requests/confirm/decision_sentences.h"
#include "shared/core/uuid_text.h"

#include <algorithm>
#include <map>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// The fact that a request or a remark was listed at all.
const QString listedFact = u"listed"_s;

QString stateFactOf(const DecisionFacts &facts, const AccessRequest &request)
{
    if (facts.action == DecisionAction::Review)
        return request.isToReview() ? u"to review"_s : u"closed"_s;
    if (!request.isPending())
        return u"closed"_s;
    // Nobody has confirmed a preview in which they couldn't decide.
    const bool mayAct = facts.action == DecisionAction::Emergency
                            ? request.mayUseEmergency.value_or(false)
                            : request.mayDecide;
    return (mayAct ? u"open with %1"_s : u"blocked with %1"_s).arg(request.approveCount);
}

QString valuesFactOf(const AccessRequest &request)
{
    return u"values "_s + QString::fromLatin1(request.plainRows.digest.toHex());
}

/// Whether a plain value has changed, appeared or disappeared.
bool hasUnseenValues(const DecisionFacts &facts, const Candidate &candidate, const SeenToken &seen)
{
    const AccessRequest &request = candidate.request;
    return !request.plainRows.digest.isEmpty() && request.isPending() &&
           facts.concerns(candidate) && !seen.has(request.id, valuesFactOf(request));
}

bool isUnseen(const Concern &concern, const SeenToken &seen)
{
    return !concern.fact.isEmpty() && !seen.has(concern.requestId, concern.fact);
}

/// Returns a sentence about the most serious thing that `seen` lacks, or an empty string.
QString updateText(const DecisionFacts &facts, const std::vector<Concern> &concerns,
                   const SeenToken &seen)
{
    const QString subject = facts.set()                    ? u"This set"_s
                            : facts.candidates.size() == 1 ? u"This request"_s
                                                           : u"One of these requests"_s;
    auto unseen = concerns | std::views::filter([&](auto &one) { return isUnseen(one, seen); });
    if (!unseen.empty()) {
        QString kind = std::ranges::max_element(unseen, {}, &Concern::weight)->shown.kind;
        return u"%1 has a new %2."_s.arg(subject, kind.replace(u'_', u' '));
    }
    QString text;
    for (const Candidate &one : facts.candidates) {
        // A preview doesn't list a corrected member, so no token has it. Its own error says more.
        if (facts.endsRequests() || one.request.correctedById ||
            (!one.isNamed && !facts.concerns(one)))
            continue;
        if (!seen.has(one.request.id, listedFact))
            return one.request.correctsId ? u"The requester has corrected a request."_s
                                          : u"There is a new request in this list."_s;
        if (hasUnseenValues(facts, one, seen))
            return u"The values to review have changed."_s;
        if (!seen.has(one.request.id, stateFactOf(facts, one.request)))
            text = one.request.isPending() ? u"The approvals have changed."_s
                                           : subject + u" has changed."_s;
    }
    return text;
}

/// A concern with all the requests that have it.
struct SharedConcern : Concern
{
    QList<QUuid> requestIds = {};
    /// Several requests can be decided, and they all have it.
    bool isCommon = false;
};

/// Merges the concerns that read the same, and sorts them for display.
std::vector<SharedConcern> merged(const DecisionFacts &facts, const std::vector<Concern> &concerns,
                                  const std::optional<SeenToken> &seen)
{
    std::vector<SharedConcern> shared;
    std::map<std::pair<QString, QString>, std::size_t> indexes;
    // The current conversation stays together, and so does that on earlier requests.
    Weight ofCurrent = Weight::Note;
    Weight ofEnded = Weight::Note;
    const auto ofComments = [&](const Concern &concern) -> Weight & {
        return concern.isOnEndedRequest ? ofEnded : ofCurrent;
    };
    for (const Concern &concern : concerns) {
        if (concern.isRedundant)
            continue;
        const auto [found, isFirst] =
            indexes.try_emplace({concern.shown.text, concern.shown.quote}, shared.size());
        SharedConcern &one = isFirst ? shared.emplace_back(concern) : shared[found->second];
        if (!one.requestIds.contains(concern.requestId))
            one.requestIds.append(concern.requestId);
        if (concern.weight > one.weight) {
            one.weight = concern.weight;
            one.shown.level = concern.shown.level;
        }
        // A comment that is repeated belongs where it was last made, which may be after an answer.
        one.at = std::max(one.at, concern.at);
        one.shown.stopsScripts |= concern.shown.stopsScripts;
        one.shown.isNew |= seen && (concern.remarkId ? !seen->has(*concern.remarkId, listedFact)
                                                     : isUnseen(concern, *seen));
        if (concern.shown.kind == "comment"_L1)
            ofComments(concern) = std::max(ofComments(concern), concern.weight);
    }
    for (SharedConcern &one : shared)
        one.isCommon = facts.decidableCount() > 1 &&
                       std::ranges::all_of(facts.decidable(), [&](const Candidate &candidate) {
                           return one.requestIds.contains(candidate.request.id);
                       });
    std::ranges::stable_sort(shared, {}, [&](const SharedConcern &one) {
        const Weight weight = one.shown.kind == "comment"_L1 ? ofComments(one) : one.weight;
        return std::tuple(-std::to_underlying(weight), one.isOnEndedRequest, one.at);
    });
    return shared;
}

/// Returns the weight of the worst concern that sets the request apart from the others. One that
/// they all share is covered by the confirmation itself.
Weight ownWeightOf(const QUuid &requestId, const std::vector<SharedConcern> &concerns)
{
    Weight weight = Weight::Note;
    for (const SharedConcern &concern : concerns) {
        if (!concern.isCommon && concern.requestIds.contains(requestId))
            weight = std::max(weight, concern.weight);
    }
    return weight;
}

bool needsOptIn(const AccessRequest &request, Weight weight)
{
    // Outside production, warnings on a set's members are too common to ask about each.
    const bool toleratesWarnings =
        request.set && request.environmentType && !request.isProduction();
    return weight >= (toleratesWarnings ? Weight::ValueProblem : Weight::Warning);
}

bool hasFailed(const AccessRequest &request)
{
    return request.status == RequestStatus::Failed || !request.outcome.isEmpty() ||
           !request.rolloutFailure.isEmpty();
}

std::vector<api::DecisionItem> itemsOf(const DecisionFacts &facts,
                                       const std::vector<Concern> &concerns,
                                       const std::vector<SharedConcern> &shared,
                                       const std::optional<SeenToken> &seen)
{
    const bool hasChoice = facts.decidableCount() > 1 && !facts.isAllOrNone() &&
                           facts.action != DecisionAction::Review;
    std::multimap<std::tuple<bool, int, bool>, api::DecisionItem> sorted;
    for (const Candidate &candidate : facts.candidates) {
        const AccessRequest &request = candidate.request;
        const Weight weight = ownWeightOf(request.id, shared);
        const bool isNewcomer = seen && !seen->has(request.id, listedFact);
        const auto isOwnUpdate = [&](const Concern &concern) {
            return concern.requestId == request.id && isUnseen(concern, *seen);
        };
        sorted.emplace(
            std::tuple(!hasFailed(request), -std::to_underlying(weight), !candidate.isDecidable()),
            api::DecisionItem{.request = request,
                              .whyNot = candidate.whyNot,
                              .needsOptIn = hasChoice && candidate.isDecidable() &&
                                            (isNewcomer || needsOptIn(request, weight)),
                              .isLastApproval = isLastApproval(facts.action, candidate),
                              .hasUpdate = seen && !facts.endsRequests() &&
                                           (!seen->has(request.id, stateFactOf(facts, request)) ||
                                            hasUnseenValues(facts, candidate, *seen) ||
                                            std::ranges::any_of(concerns, isOwnUpdate))});
    }
    return sorted | std::views::values | std::views::as_rvalue | std::ranges::to<std::vector>();
}

} // namespace

api::DecisionPreview previewOf(const DecisionFacts &facts, const std::optional<SeenToken> &seen,
                               core::Timestamp now)
{
    const std::vector<Concern> concerns = concernsOf(facts);
    std::vector<SharedConcern> shared = merged(facts, concerns, seen);
    api::DecisionPreview preview{.updateText =
                                     seen ? updateText(facts, concerns, *seen) : QString(),
                                 .isAllOrNone = facts.isAllOrNone(),
                                 .items = itemsOf(facts, concerns, shared, seen)};
    addSentences(preview, facts, now);
    SeenToken token;
    for (const Candidate &candidate : facts.candidates) {
        const AccessRequest &request = candidate.request;
        token.add(request.id, listedFact);
        token.add(request.id, stateFactOf(facts, request));
        if (!request.plainRows.digest.isEmpty())
            token.add(request.id, valuesFactOf(request));
        preview.isRefreshing |=
            facts.concerns(candidate) && request.keyChanges && request.keyChanges->isRefreshing;
    }
    for (const Concern &concern : concerns) {
        if (!concern.fact.isEmpty())
            token.add(concern.requestId, concern.fact);
        if (concern.remarkId)
            token.add(*concern.remarkId, listedFact);
    }
    preview.token = token.toText();
    for (SharedConcern &concern : shared) {
        for (const QUuid &id : std::as_const(concern.requestIds))
            concern.shown.requestIds.append(core::toText(id));
        concern.shown.subject = subjectText(facts, concern.requestIds);
        preview.concerns.push_back(std::move(concern.shown));
    }
    return preview;
}

core::Result<void> checkNothingIsNew(const DecisionFacts &facts, const SeenToken &seen)
{
    const QString text = updateText(facts, concernsOf(facts), seen);
    if (text.isEmpty())
        return {};
    return core::failure(core::ErrorCode::PreconditionFailed,
                         text + u" Review it before you continue."_s, u"/seen"_s);
}

} // namespace sb::domain
