#include "console/requests/decision_text.h"

#include "console/requests/request_columns.h"
#include "console/requests/timeline_text.h"
#include "console/style/text_style.h"
#include "console/style/time_text.h"
#include "console/style/tr.h"
#include "shared/api/access_text.h"
#include "shared/api/change_text.h"
#include "shared/api/later_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

int requiredOf(const AccessRequest &request)
{
    return std::max(1, request.requiredApprovals);
}

QString valuesText(const AccessRequest &request)
{
    if (request.targetKeys.isEmpty())
        return tr("all values");
    return counted(static_cast<int>(request.targetKeys.size()), tr("value"), tr("values"));
}

/// Returns e.g. `writes 2 values to “prod”`.
QString writingText(const AccessRequest &request)
{
    const QString change = api::changeText(request, api::Tense::Present);
    const QString work = change.isEmpty() ? tr("writes %1").arg(valuesText(request)) : change;
    if (request.environment.value_or(QString()).isEmpty())
        return work;
    return (change.isEmpty() ? tr("%1 to “%2”") : tr("%1 in “%2”"))
        .arg(work, oneLine(request.environment->left(80)));
}

QString missingText(const AccessRequest &request)
{
    if (request.lacksValues())
        return tr("It waits for a value from %1.")
            .arg(oneLine(api::missingSuppliers(request.askedValues)));
    const int missing = requiredOf(request) - request.approveCount;
    const QString number = QString::number(missing);
    if (missing <= 0)
        return tr("It has all approvals.");
    const QString from = api::fromOpenGroups(request.quorum);
    if (request.approveCount == 0)
        return missing == 1 ? tr("1 approval is needed%1.").arg(from)
                            : tr("%1 approvals are needed%2.").arg(number, from);
    return missing == 1 ? tr("1 more approval is needed%1.").arg(from)
                        : tr("%1 more approvals are needed%2.").arg(number, from);
}

} // namespace

QString executionText(const AccessRequest &request)
{
    const QString values = valuesText(request);
    const QString requester = oneLine(requesterText(request));
    if (request.warnings.contains("requester_disabled"_L1))
        return tr("Nothing happens until the account of the requester is enabled again.");
    if (request.warnings.contains("no_agent_for_store"_L1))
        return tr("Nothing happens until an agent serves its cluster.");
    if (const auto time = api::waitsUntil(request, currentTime()))
        return tr("An agent %1 on %2.").arg(writingText(request), api::laterText(*time));
    if (request.warnings.contains("earlier_change_waits"_L1))
        return tr("An agent %1 after the earlier change.").arg(writingText(request));
    for (const auto code :
         {"no_generating_agent"_L1, "no_removing_agent"_L1, "no_undoing_agent"_L1}) {
        if (request.warnings.contains(code))
            return tr("No online agent can do this yet. The first agent that can do it %1.")
                .arg(writingText(request));
    }
    const bool hasAgent = !request.warnings.contains("no_live_agent"_L1);
    if (request.isPatch())
        return hasAgent ? tr("An agent %1 now.").arg(writingText(request))
                        : tr("No agent is online. The first one that connects %1.")
                              .arg(writingText(request));
    return hasAgent ? tr("An agent reads %1 for %2 now.").arg(values, requester)
                    : tr("No agent is online. The first one that connects reads %1 "
                         "for %2.")
                          .arg(values, requester);
}

bool isLastApproval(const AccessRequest &request)
{
    return request.approveCount + 1 >= requiredOf(request) && api::needsCaller(request.quorum);
}

namespace {

QString effectOfVote(const AccessRequest &request)
{
    if (!api::needsCaller(request.quorum))
        return tr("Your group has approved already. %1").arg(missingText(request));
    if (isLastApproval(request))
        return tr("This is the last approval. %1").arg(executionText(request));
    const QString effect =
        request.isPatch() ? tr("This is approval %1 of %2. Nothing is written before the last one.")
                          : tr("This is approval %1 of %2. Nothing is read before the last one.");
    return effect.arg(request.approveCount + 1).arg(requiredOf(request));
}

QString withAccess(const QString &effect, const AccessRequest &request)
{
    if (!request.accessSeconds)
        return effect;
    return tr("%1 The access lasts %2.").arg(effect, api::accessLengthText(*request.accessSeconds));
}

} // namespace

QString approvalEffect(const AccessRequest &request)
{
    return withAccess(effectOfVote(request), request);
}

QString emergencyApprovalEffect(const AccessRequest &request)
{
    return tr("%1 All approvers are told, and one of them must review what you have done.")
        .arg(withAccess(executionText(request), request));
}

QString decisionNotice(const AccessRequest &request)
{
    const QString secret = oneLine(request.effectiveRef.left(160));
    if (request.status == api::RequestStatus::Rejected)
        return tr("Rejected the request for %1. The requester sees your reason.").arg(secret);
    const int missing = requiredOf(request) - request.approveCount;
    return tr("Approved the request for %1. %2")
        .arg(secret,
             request.isPending() && missing > 0 ? missingText(request) : executionText(request));
}

QString submissionNotice(const AccessRequest &request)
{
    const QString done = request.correctsId ? tr("Request corrected") : tr("Request created");
    return request.isPending()
               ? u"%1. %2"_s.arg(done, missingText(request))
               : tr("%1 and approved automatically. %2").arg(done, executionText(request));
}

ProgressText progressText(const AccessRequest &request, bool isOwn)
{
    using Status = api::RequestStatus;
    const QString secret = oneLine(request.effectiveRef.left(160));
    if (request.isPending())
        return {tr("The request for %1 is pending. %2").arg(secret, missingText(request))};
    if (isOutcomeUnknown(request))
        return {tr("It is unclear whether %1 was changed. Check the secret store.").arg(secret),
                Tone::Bad};
    if (request.status == Status::Failed)
        return {tr("The request for %1 failed: %2").arg(secret, request.failureReason), Tone::Bad};
    if (isOwn && request.isReadyToReveal())
        return {tr("The values of %1 are ready to reveal.").arg(secret)};
    const QString note = request.note.isEmpty() ? QString() : u' ' + request.note;
    if (const QString done = api::changeText(request, api::Tense::Perfect);
        request.status == Status::Executed && !done.isEmpty())
        return {tr("An agent has %1 in %2.").arg(done, secret) + note, Tone::Good};
    if (request.status == Status::Executed)
        return {(request.isPatch() ? tr("An agent has written %1 to %2.")
                                   : tr("An agent has read %1 of %2."))
                        .arg(valuesText(request), secret) +
                    note,
                Tone::Good};
    const bool isRefused = request.status == Status::Rejected || request.status == Status::Expired;
    return {tr("Request for %1: %2").arg(secret, outcomeText(request)),
            isRefused ? Tone::Bad : Tone::Info};
}

} // namespace sb::console
