#include "server/requests/confirm/concern_rules.h"

#include "server/platform/common/sentence_text.h"
#include "server/requests/confirm/decision_scope.h"
#include "server/requests/confirm/decision_sentences.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/core/person_text.h"
#include "shared/core/wording.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

/// Names the doubtful keys of a `similar_key` or `absent_key` warning. Empty for other warnings.
QString doubtfulKeysText(const AccessRequest &request, const QString &code)
{
    constexpr qsizetype mostShown = 5;
    if (!request.keyChanges || (code != "similar_key"_L1 && code != "absent_key"_L1))
        return {};
    const auto state = code == "similar_key"_L1 ? api::KeyState::New : api::KeyState::Absent;
    QStringList sentences;
    for (const api::KeyChange &key : request.keyChanges->keys) {
        if (key.isSuspicious && key.state == state)
            sentences.append(u"The secret has no key %1.%2"_s.arg(
                core::quoted(key.keyName),
                key.note.isEmpty() ? QString() : u" The name is %1."_s.arg(key.note)));
    }
    if (const qsizetype more = sentences.size() - mostShown; more > 0) {
        sentences.resize(mostShown);
        sentences.append(
            u"Check the spelling of %1 as well."_s.arg(countText(more, u"other key"_s)));
    }
    return withDoubledBraces(sentences.join(u' '));
}

/// Whether the request's concerns weigh on a script's vote. Those of another member of its set only
/// do if nobody will look at that member again.
bool isDecisive(const DecisionFacts &facts, const Candidate &candidate)
{
    return candidate.isDecidable() ||
           (candidate.request.waitsForSet.value_or(false) && releasesSet(facts));
}

Concern warningConcern(const DecisionFacts &facts, const Candidate &candidate, qsizetype index)
{
    // Pipelines create secrets and queue several changes all the time.
    static const QStringList ordinary{u"unseen_secret"_s, u"other_request_waits"_s};
    const AccessRequest &request = candidate.request;
    const QString &code = request.warnings.at(index);
    // The confirmation of a set already says that it's an undo.
    const QString level =
        request.set && code == "undoes_a_change"_L1 ? u"info"_s : request.warningLevels.at(index);
    const QString keys = doubtfulKeysText(request, code);
    Concern concern{.shown = {.kind = u"warning"_s,
                              .level = level,
                              .code = code,
                              .text = keys.isEmpty() ? request.warningTexts.at(index) : keys},
                    .requestId = request.id};
    if (level == "info"_L1)
        return concern;
    const bool isMistake = level == "danger"_L1 && !ordinary.contains(code);
    concern.weight = isMistake ? Weight::Danger : Weight::Warning;
    concern.fact = code + u' ' + concern.shown.text;
    // `other_request_waits` turns into `changed_by_colleague` once the other request is written,
    // and scripts must still be able to approve changes one after the other.
    concern.shown.stopsScripts =
        isMistake && code != "changed_by_colleague"_L1 && isDecisive(facts, candidate);
    if (isAboutOverwrite(code)) {
        // A second newer value has the same text as the first.
        concern.fact += QString::number(request.newerValuesUntil.micros);
        concern.shown.scriptAdvice =
            u"To overwrite a newer value, approve it at a terminal, in the "
            u"browser or in the console. With --yes, the request fails "
            u"instead."_s;
    }
    if (code == "newer_value_in_set"_L1)
        concern.isRedundant = facts.hiddenCount() == 0;
    return concern;
}

void addValueProblems(const AccessRequest &request, std::vector<Concern> &concerns)
{
    if (!request.valueChecks)
        return;
    QMap<std::pair<QString, QString>, QStringList> keysByProblem;
    for (const api::ValueFinding &finding : request.valueChecks->findings) {
        if (finding.isProblem())
            keysByProblem[{finding.code, finding.text}].append(core::quoted(finding.keyName));
    }
    const bool isOneValue = request.targetKeys == QStringList{api::valueKey.toString()} &&
                            api::factsOf(request.targetProviderType).hasValueKey;
    for (const auto &[problem, keys] : keysByProblem.asKeyValueRange()) {
        const auto &[code, text] = problem;
        const QString place = isOneValue ? QString() : QString(u" in "_s + shortList(keys));
        concerns.push_back(
            {.shown = {.kind = u"value_problem"_s,
                       .level = u"danger"_s,
                       .code = code,
                       .text = withDoubledBraces(u"Value problem%1: %2"_s.arg(place, text)),
                       .stopsScripts = true},
             .requestId = request.id,
             .weight = Weight::ValueProblem,
             .fact = code + u' ' + keys.join(u' ')});
    }
}

void addApprovalComments(const AccessRequest &request, std::vector<Concern> &concerns)
{
    for (const Approval &vote : request.approvals.value_or(std::vector<Approval>())) {
        if (vote.decision == Decision::Approve && !vote.comment.isEmpty())
            concerns.push_back({.shown = {.kind = u"comment"_s,
                                          .level = u"info"_s,
                                          .text = withDoubledBraces(core::personText(
                                                      vote.approverName, vote.approverEmail)) +
                                                  u" approved:"_s,
                                          .quote = vote.comment},
                                .requestId = request.id,
                                .at = vote.createdAt});
    }
}

QString introductionOf(const Remark &remark, const QUuid &callerId)
{
    const QString author =
        remark.authorId == callerId
            ? u"You"_s
            : withDoubledBraces(core::personText(remark.authorName, remark.authorEmail));
    const QString earlier = u"an earlier request for the same keys"_s;
    if (remark.isRejection && remark.authorId.isNull())
        return u"An earlier request for the same keys was rejected on %1:"_s.arg(
            timePlaceholder(remark.at));
    if (remark.isRejection)
        return u"%1 rejected %2 on %3:"_s.arg(author, earlier, timePlaceholder(remark.at));
    if (remark.source == Remark::Source::Own)
        return author + u" commented:"_s;
    return remark.source == Remark::Source::Corrected
               ? QString(author + u" commented before the correction:"_s)
               : u"%1 commented on %2:"_s.arg(author, earlier);
}

Concern remarkConcern(const DecisionFacts &facts, const Remark &remark, const QUuid &requestId)
{
    Concern concern{.shown = {.kind = u"comment"_s,
                              .level = u"info"_s,
                              .text = introductionOf(remark, facts.callerId),
                              .quote = remark.text},
                    .requestId = requestId,
                    .at = remark.at,
                    .isOnEndedRequest = remark.source == Remark::Source::Ended};
    if (remark.authorId == facts.callerId && !remark.isRejection)
        return concern;
    const bool isObjection = remark.isRejection || remark.authorId != facts.first().requesterId;
    concern.weight = isObjection ? Weight::Objection : Weight::RequesterComment;
    concern.remarkId = remark.id;
    concern.shown.level = remark.isRejection ? u"danger"_s : u"warning"_s;
    concern.shown.stopsScripts = isObjection;
    return concern;
}

/// The tally is what the caller must have seen, because which remarks fit depends on the other
/// requests in the preview.
Concern tallyConcern(const RemarkTally &tally)
{
    return {.shown = {.kind = u"comment"_s,
                      .level = u"danger"_s,
                      .text = u"There are too many comments to show here. Read the rest on each "
                              u"request's page."_s,
                      .stopsScripts = true},
            .requestId = tally.requestId,
            .weight = Weight::Objection,
            .fact = tally.digest,
            .isRedundant = !tally.hasHidden};
}

} // namespace

std::vector<Concern> concernsOf(const DecisionFacts &facts)
{
    std::vector<Concern> concerns;
    for (const Candidate &candidate : facts.candidates) {
        if (!facts.concerns(candidate))
            continue;
        addApprovalComments(candidate.request, concerns);
        // By the time of a review, the work is done or can't be stopped by it.
        if (facts.action == DecisionAction::Review)
            continue;
        addValueProblems(candidate.request, concerns);
        for (qsizetype index = 0; index < candidate.request.warnings.size(); ++index)
            concerns.push_back(warningConcern(facts, candidate, index));
    }
    for (const Remark &remark : facts.remarks.shown) {
        for (const QUuid &requestId : remark.requestIds)
            concerns.push_back(remarkConcern(facts, remark, requestId));
    }
    concerns.append_range(facts.remarks.tallies | std::views::transform(tallyConcern));
    return concerns;
}

bool isAboutOverwrite(const QString &code)
{
    return code == "newer_change"_L1 || code == "changed_in_store"_L1 ||
           code == "newer_value_in_set"_L1;
}

} // namespace sb::domain
