#include "console/requests/text/set_text.h"

#include "console/requests/text/decision_text.h"
#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/alike_requests.h"
#include "shared/api/request_text.h"

#include <algorithm>
#include <ranges>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;
using api::RequestStatus;

bool isInSet(const AccessRequest &request)
{
    return request.set && !request.correctedById;
}

bool isInSetOfChanges(const AccessRequest &request)
{
    return isInSet(request) && request.isPatch();
}

bool isPartOfUnwrittenSet(const AccessRequest &request)
{
    return request.set && isInSetOfChanges(request) && !request.set->hasSucceeded();
}

ShownStatus statusOfSet(const api::RequestSet &set)
{
    const auto shown = [](RequestStatus status) {
        return ShownStatus{.text = labelOfRequestStatus(status),
                           .icon = iconOfRequestStatus(status),
                           .tone = toneOfRequestStatus(status)};
    };
    const api::SetCounts &counts = set.counts;
    if (set.hasSucceeded())
        return shown(RequestStatus::Executed);
    if (counts.failed + counts.unknown > 0 || (counts.executed > 0 && counts.open() == 0))
        return {.text = tr("%1 of %2 written").arg(counts.executed).arg(set.size),
                .icon = u"error"_s,
                .tone = Tone::Bad};
    if (counts.pending > 0 && !set.isFull())
        return {.text = tr("%1 of %2 submitted").arg(counts.total()).arg(set.size),
                .icon = u"clock"_s};
    if (counts.open() > 0)
        return shown(counts.pending > 0 ? RequestStatus::Pending : RequestStatus::Approved);
    if (counts.rejected > 0)
        return shown(RequestStatus::Rejected);
    return shown(counts.expired > 0 ? RequestStatus::Expired : RequestStatus::Cancelled);
}

QString progressOfSet(const api::RequestSet &set)
{
    return oneLine(api::withLocalTimes(set.progressText));
}

QStringList failureLines(const SetMembers &members)
{
    QStringList lines;
    for (const AccessRequest &member : members) {
        QString failure = member.rolloutFailure;
        if (isOutcomeUnknown(member))
            failure = tr("May or may not have been changed. Check the secret store.");
        else if (member.status == RequestStatus::Failed)
            failure = member.failureReason.isEmpty() ? tr("Failed.") : member.failureReason;
        else if (!member.rejectReason.isEmpty())
            failure = tr("Rejected: “%1”").arg(member.rejectReason);
        if (!failure.isEmpty())
            lines.append(u"%1: %2"_s.arg(oneLine(member.shownName()), oneLine(failure)));
    }
    return lines;
}

QStringList followUpLines(const SetMembers &members)
{
    QStringList toReview;
    QStringList undone;
    for (const AccessRequest &member : members) {
        if (member.isToReview())
            toReview.append(member.shownName());
        if (member.undo)
            undone.append(member.shownName());
    }
    QStringList lines;
    if (!toReview.isEmpty())
        lines.append(tr("Emergency review still open: %1").arg(someSecretsText(toReview)));
    if (!undone.isEmpty())
        lines.append(tr("Undone since then: %1").arg(someSecretsText(undone)));
    return lines;
}

QStringList emergencyLines(const SetMembers &members)
{
    QStringList lines;
    for (const AccessRequest &member : members) {
        if (member.emergency)
            lines.append(oneLine(api::emergencyText(*member.emergency)));
    }
    lines.removeDuplicates();
    return lines;
}

SetMembers decidableIn(const SetMembers &members)
{
    const auto isDecidable = [](const AccessRequest &member) {
        return member.isPending() && member.mayDecide;
    };
    return members | std::views::filter(isDecidable) | std::ranges::to<std::vector>();
}

bool needsApproval(const AccessRequest &member)
{
    return member.isPending() && !member.waitsForSet.value_or(false);
}

QString effectOfSetVotes(const api::RequestSet &set, const SetMembers &selected, int listed,
                         int decidable)
{
    const int count = static_cast<int>(selected.size());
    const int last = static_cast<int>(std::ranges::count_if(selected, isLastApproval));
    QStringList sentences{oneLine(api::withLocalTimes(set.approvalEffect))};
    const auto add = [&sentences](int number, const QString &one, const QString &many) {
        if (number > 0)
            sentences.append(counted(number, one, many));
    };
    if (last > 0 && last == set.needsApproval)
        sentences.append(tr("Yours is the last approval that this set needs."));
    add(count - last, tr("secret will need more approvals after yours."),
        tr("secrets will need more approvals after yours."));
    add(listed - count, tr("is not selected and will not get your vote."),
        tr("are not selected and will not get your vote."));
    add(decidable - listed,
        tr("more is now waiting for your vote. Reopen this dialog to review it."),
        tr("more are now waiting for your vote. Reopen this dialog to review them."));
    sentences.append(api::otherApproversText(set, decidable));
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString nextStepOfSet(const api::RequestSet &set, const SetMembers &members)
{
    const SetMembers decidable = decidableIn(members);
    const int count = static_cast<int>(decidable.size());
    return count == 0 ? progressOfSet(set) : effectOfSetVotes(set, decidable, count, count);
}

} // namespace sb::console
