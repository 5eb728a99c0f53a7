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

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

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

bool isLastApproval(const AccessRequest &request)
{
    return request.approveCount + 1 >= request.requiredApprovals &&
           api::needsCaller(request.quorum);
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

QString emergencyApprovalEffect(const AccessRequest &request)
{
    return tr("%1 Your approval will take effect immediately, without waiting for the remaining "
              "votes. An approver must review it afterwards.")
        .arg(progressOf(request));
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

QString decisionNotice(const AccessRequest &request)
{
    if (hasFailed(request))
        return failureNotice(request);
    const QString secret = oneLine(request.shownName().left(160));
    if (request.status == api::RequestStatus::Rejected)
        return tr("Rejected the request for %1. The requester will see your reason.").arg(secret);
    return tr("Approved the request for %1. %2").arg(secret, progressOf(request));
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

QString withdrawalEffectText(const api::AccessRequest &request)
{
    if (isInSetOfChanges(request))
        return request.isPending()
                   ? tr("The whole set with %1 will be closed and can no longer be approved. Its "
                        "new values will be deleted from the server.")
                   : tr("The set with %1 is already approved. If no agent has fetched any of its "
                        "values yet, nothing will be written.");
    if (request.isPending())
        return request.isPatch()
                   ? tr("The request for %1 will be closed and can no longer be approved. Its new "
                        "values will be deleted from the server.")
                   : tr("The request for %1 will be closed and can no longer be approved.");
    if (api::createsDatabaseUser(request))
        return tr("The request for %1 is already approved. If you have not revealed its database "
                  "user yet, the user will be removed.");
    return request.isPatch() ? tr("The request for %1 is already approved. If no agent has fetched "
                                  "a value yet, nothing will be written.")
                             : tr("The request for %1 is already approved. If you have not "
                                  "revealed a value yet, the values will be deleted.");
}

} // namespace sb::console
