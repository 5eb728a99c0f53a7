#include "console/requests/text/set_text.h"

#include "console/style/text_style.h"
#include "console/style/tr.h"
#include "shared/api/request_text.h"

#include <algorithm>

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
    if (!set.statusText.isEmpty())
        return {.text = oneLine(set.statusText), .icon = u"error"_s, .tone = Tone::Bad};
    return {.text = labelOfRequestStatus(set.status),
            .icon = iconOfRequestStatus(set.status),
            .tone = toneOfRequestStatus(set.status)};
}

QString progressOfSet(const api::RequestSet &set)
{
    return oneLine(api::withLocalTimes(set.progressText));
}

QStringList failureLines(const SetMembers &members)
{
    const auto isQuotedBySet = [](const AccessRequest &member) {
        return member.set && !member.rejectReason.isEmpty() &&
               progressOfSet(*member.set).contains(oneLine(member.rejectReason));
    };
    // Changes are rejected together, so one quote in the set's progress explains them all.
    const bool hasQuote = std::ranges::any_of(members, isQuotedBySet);
    QStringList failures;
    QHash<QString, QStringList> secrets;
    for (const AccessRequest &member : members) {
        QString failure = member.rolloutFailure;
        if (isOutcomeUnknown(member))
            failure = tr("May or may not have been changed. Check the secret store.");
        else if (member.status == RequestStatus::Failed)
            failure = member.failureReason.isEmpty() ? tr("Failed.") : member.failureReason;
        else if (!member.rejectReason.isEmpty() &&
                 !(member.isPatch() ? hasQuote : isQuotedBySet(member)))
            failure = tr("Rejected: “%1”").arg(member.rejectReason);
        if (failure.isEmpty())
            continue;
        if (!secrets.contains(failure))
            failures.append(failure);
        secrets[failure].append(member.shownName());
    }
    for (QString &failure : failures)
        failure = u"%1: %2"_s.arg(someSecretsText(secrets.value(failure)), oneLine(failure));
    return failures;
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
    if (!members.empty() && members.front().set.value_or(api::RequestSet()).openUndoId)
        lines.append(tr("An undo has been requested, but hasn't been written yet."));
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

bool needsApproval(const AccessRequest &member)
{
    return member.isPending() && !member.waitsForSet.value_or(false);
}

} // namespace sb::console
