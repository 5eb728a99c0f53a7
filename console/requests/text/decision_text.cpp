#include "console/requests/text/decision_text.h"

#include "console/locks/known_locks.h"
#include "console/requests/text/request_words.h"
#include "console/requests/text/set_text.h"
#include "console/requests/text/timeline_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/access_text.h"
#include "shared/api/request_text.h"
#include "shared/lock/kept_orders.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

template <typename IsSo> int howMany(const std::vector<AccessRequest> &requests, IsSo isSo)
{
    return static_cast<int>(std::count_if(requests.begin(), requests.end(), isSo));
}

/// True if one more approval is enough, so that an agent starts at once.
bool isLastApproval(const AccessRequest &request)
{
    return request.approveCount + 1 >= request.requiredApprovals &&
           api::needsCaller(request.quorum);
}

QString requestCountText(std::size_t count)
{
    return counted(static_cast<int>(count), tr("request"), tr("requests"));
}

/// Summarizes the progress of the requests.
QString nextStepsText(const std::vector<AccessRequest> &requests)
{
    if (const AccessRequest &latest = requests.back(); latest.set && latest.isPatch())
        return progressOfSet(*latest.set);
    const auto withStatus = [&](api::RequestStatus status) {
        return howMany(requests, [status](const auto &each) { return each.status == status; });
    };
    const int executed = withStatus(api::RequestStatus::Executed);
    const int approved = withStatus(api::RequestStatus::Approved);
    const int waiting = withStatus(api::RequestStatus::Pending);
    QStringList sentences;
    const auto add = [&](int count, const QString &one, const QString &many) {
        if (count > 0)
            sentences.append(counted(count, one, many));
    };
    const int unconfirmed = howMany(requests, lacksReceipt);
    add(executed - unconfirmed, tr("completed."), tr("completed."));
    add(unconfirmed, tr("has not been confirmed by the agent."),
        tr("have not been confirmed by the agent."));
    add(howMany(requests, [](const auto &each) { return !each.note.isEmpty(); }),
        tr("has a note from the agent."), tr("have a note from the agent."));
    add(approved, tr("is ready for an agent."), tr("are ready for an agent."));
    add(waiting, tr("is waiting for approval."), tr("are waiting for approval."));
    add(static_cast<int>(requests.size()) - executed - approved - waiting, tr("did not succeed."),
        tr("did not succeed."));
    return sentences.join(u' ');
}

/// Appends the reason for the first failure, if there is one.
QString withFailure(const QString &text, const std::vector<AccessRequest> &requests)
{
    const auto failed = std::ranges::find_if(requests, hasFailed);
    return failed == requests.end() ? text : u"%1 %2"_s.arg(text, failureNotice(*failed));
}

} // namespace

QString progressOf(const AccessRequest &request)
{
    if (const auto checked = checkExecution(request))
        return checked->text;
    const QString unverified =
        request.progressText.isEmpty()
            ? tr("Status: %1. %2")
                  .arg(labelOfRequestStatus(request.status),
                       unhidden(request.rejectReason + request.failureReason))
                  .trimmed()
            : unhidden(api::withLocalTimes(request.progressText));
    // If this machine may have signed an order for the request, attribute the text to the server,
    // so that it isn't mistaken for the agent's confirmation.
    const auto kept = lock::findKeptOrder(request.id);
    return !kept || *kept ? tr("Reported by the server: %1").arg(unverified) : unverified;
}

QString approvalEffect(const AccessRequest &request)
{
    if (!request.approvalEffect.isEmpty())
        return oneLine(api::withLocalTimes(request.approvalEffect));
    // Lists don't include this text. Fall back to our own, so that nobody gives the last
    // approval without knowing it.
    return isLastApproval(request) ? tr("Yours is the last approval needed.")
                                   : tr("More approvals are needed after yours.");
}

QString effectOfVotes(const std::vector<AccessRequest> &requests)
{
    const int last = howMany(requests, isLastApproval);
    const int others = static_cast<int>(requests.size()) - last;
    QStringList sentences;
    if (last > 0)
        sentences.append(tr("If you approve, %1 will be fully approved and run by an agent.")
                             .arg(counted(last, tr("request"), tr("requests"))));
    if (others > 0)
        sentences.append(
            tr("%1 more approvals after yours.")
                .arg(counted(others, tr("request will need"), tr("requests will need"))));
    return sentences.join(u' ');
}

bool hasFailed(const AccessRequest &request)
{
    return request.status == api::RequestStatus::Failed;
}

QString failureNotice(const AccessRequest &request)
{
    return (isInSetOfChanges(request) ? tr("Set with %1: %2") : tr("Request for %1: %2"))
        .arg(oneLine(request.shownName().left(160)), progressOf(request));
}

QString decisionNotice(api::DecisionAction action, const std::vector<AccessRequest> &requests)
{
    using api::DecisionAction;
    const AccessRequest &last = requests.back();
    const bool isOne = requests.size() == 1;
    const bool isSet = isInSetOfChanges(last);
    const QString some = isOne ? tr("the request for %1").arg(oneLine(last.shownName().left(160)))
                               : requestCountText(requests.size());
    if (action == DecisionAction::Review)
        return isOne ? tr("Review closed.") : tr("Closed %1 reviews.").arg(requests.size());
    if (action == DecisionAction::Withdraw)
        return tr("Withdrew %1.").arg(isSet ? tr("the set") : some);
    if (action == DecisionAction::Reject)
        return tr("Rejected %1. The requester will see your reason.")
            .arg(isSet ? tr("the set") : some);
    const QString next = isOne && !isSet ? progressOf(last) : nextStepsText(requests);
    return withFailure(tr("Approved %1. %2").arg(some, next), requests);
}

QString noticeOfSubmissions(const std::vector<AccessRequest> &requests)
{
    return withFailure(
        tr("Created %1. %2").arg(requestCountText(requests.size()), nextStepsText(requests)),
        requests);
}

QString submissionNotice(const AccessRequest &request)
{
    if (hasFailed(request))
        return failureNotice(request);
    const QString done = request.correctsId ? tr("Request corrected") : tr("Request created");
    return (request.isPending() ? u"%1. %2"_s : tr("%1 and approved automatically. %2"))
        .arg(done, progressOf(request));
}

ProgressText progressText(const AccessRequest &request, bool isOwn)
{
    using Status = api::RequestStatus;
    const QString secret = oneLine(request.shownName().left(160));
    if (request.set && isInSetOfChanges(request)) {
        const Tone tone = statusOfSet(*request.set).tone;
        return {tr("Set with %1: %2").arg(secret, progressOfSet(*request.set)),
                tone == Tone::Good || tone == Tone::Bad ? tone : Tone::Info};
    }
    if (isOutcomeUnknown(request))
        return {tr("%1 may or may not have been changed. Check the secret store.").arg(secret),
                Tone::Bad};
    if (const auto checked = checkExecution(request); checked && checked->tone != Tone::Good)
        return {tr("Request for %1: %2").arg(secret, checked->text), checked->tone};
    if (isOwn && request.isReadyToReveal() && api::createsDatabaseUser(request))
        return {tr("Your database user for %1 is ready to reveal.").arg(secret)};
    if (isOwn && request.isReadyToReveal())
        return {tr("The values in %1 are ready to reveal.").arg(secret)};
    const QString progress = request.status == Status::Approved
                                 ? outcomeText(request)
                                 : (progressOf(request) + u' ' + request.note).trimmed();
    const QString text = tr("Request for %1: %2").arg(secret, progress);
    if (!request.rolloutFailure.isEmpty())
        return {text + u' ' + oneLine(request.rolloutFailure), Tone::Bad};
    if (request.status == Status::Executed && request.isToReview())
        return {text + u' ' + tr("The emergency approval has not been reviewed yet."),
                Tone::Warning};
    if (request.status == Status::Executed)
        return {text, Tone::Good};
    const bool hasGoneWrong = request.status == Status::Failed ||
                              request.status == Status::Rejected ||
                              request.status == Status::Expired;
    return {text, hasGoneWrong ? Tone::Bad : Tone::Info};
}

QString introductionOf(const api::DecisionConcern &concern)
{
    const QString text = oneLine(api::withLocalTimes(concern.text));
    return concern.subject.isEmpty() ? text : u"%1: %2"_s.arg(oneLine(concern.subject), text);
}

void addConcernTo(Sentence &sentence, const api::DecisionConcern &concern)
{
    sentence.add(sentence.text.isEmpty() ? QString() : u"\n"_s)
        .add(concern.isNew ? tr("New") + u" · "_s : QString(), Emphasis::Bold)
        .add(introductionOf(concern), concern.quote.isEmpty() ? Emphasis::None : Emphasis::Bold)
        .add(concern.quote.isEmpty() ? QString() : u'\n' + excerptOf(concern.quote));
}

} // namespace sb::console
