#include "console/requests/view/set_members.h"

#include "console/requests/text/decision_text.h"
#include "console/requests/view/request_view.h"
#include "console/style/tr.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

Sentence keysOfMember(const AccessRequest &member)
{
    const Sentence table = plainKeyTableOf(member);
    Sentence keys(table.text.isEmpty() ? oneLine(keysText(member)) : QString());
    if (member.correctsId)
        keys.addItem(tr("corrected"));
    if (member.colleagueComment)
        keys.addItem(tr("has a comment"), Emphasis::Caution);
    // The table includes the findings.
    if (!table.text.isEmpty())
        return keys.add(keys.text.isEmpty() ? QString() : u"\n"_s).append(table);
    if (!member.valueChecks)
        return keys;
    for (const api::ValueFinding &finding : member.valueChecks->findings)
        keys.addItem(member.targetKeys.size() == 1
                         ? oneLine(finding.text)
                         : u"%1: %2"_s.arg(oneLine(finding.keyName), oneLine(finding.text)),
                     finding.isProblem() ? Emphasis::Caution : Emphasis::None);
    return keys;
}

/// Like statusOf(), but names an open review. A red “executed” would look like a failed write.
ShownStatus statusOfMember(AccessRequest member)
{
    if (!member.isToReview())
        return statusOf(member);
    member.emergency.reset();
    const ShownStatus status = statusOf(member);
    return {.text = tr("%1, needs review").arg(status.text),
            .tone = status.tone == Tone::Bad ? Tone::Bad : Tone::Warning};
}

} // namespace

void fetchSetMembers(Session &session, const QUuid &setId, client::CallSlot &slot,
                     const client::ResponseCallback<SetMembers> &done)
{
    session.requests().list({.setId = core::toText(setId), .withSummary = true},
                            {.limit = api::maxSetSize}, slot,
                            [done](client::ApiResult<client::Page<AccessRequest>> response) {
                                if (!response)
                                    return done(client::apiFailure(response));
                                std::ranges::reverse(response->items);
                                done(std::move(response->items));
                            });
}

Sentence commentsOnMembers(const SetMembers &members,
                           const std::vector<api::DecisionConcern> &previewed)
{
    Sentence comments;
    QStringList coveredIds;
    for (const api::DecisionConcern &concern : previewed) {
        addConcernTo(comments, concern);
        coveredIds += concern.requestIds;
    }
    for (const AccessRequest &member : members) {
        if (coveredIds.contains(core::toText(member.id)))
            continue;
        for (const api::Comment &comment : member.colleagueComments)
            comments.add(comments.text.isEmpty() ? QString() : u"\n"_s)
                .add((comment.requestId == member.id
                          ? tr("%1 commented on %2")
                          : tr("%1 commented on the earlier request for %2"))
                         .arg(oneLine(authorText(comment)), oneLine(member.shownName())),
                     Emphasis::Bold)
                .add(u'\n' + excerptOf(comment.text));
    }
    return comments;
}

std::vector<CardLine> linesOfMembers(const SetMembers &members, const QUuid &shown,
                                     const std::function<void(const QUuid &)> &open)
{
    std::vector<CardLine> lines;
    for (const AccessRequest &member : members) {
        const ShownStatus status = statusOfMember(member);
        const QString name = oneLine(member.shownName());
        CardLine line{.name = tr("Secret"), .note = keysOfMember(member)};
        if (member.id == shown)
            line.title.add(name, Emphasis::Mono);
        else
            line.title.addLink(
                name, [open, id = member.id] { open(id); }, Emphasis::Mono);
        if (needsApproval(member))
            line.aside =
                tr("Needs %1")
                    .arg(counted(std::max(1, member.requiredApprovals - member.approveCount),
                                 tr("approval"), tr("approvals")));
        else
            line.status = {status.text, status.tone};
        lines.push_back(std::move(line));
    }
    return lines;
}

CardLine lineOfHiddenMembers(const SetMembers &members)
{
    if (members.empty())
        return {};
    const int hidden =
        members.front().set.value_or(api::RequestSet()).size - static_cast<int>(members.size());
    return {.name = tr("Other secrets"),
            .text = hidden > 0 ? counted(hidden, tr("more secret that you can't see."),
                                         tr("more secrets that you can't see."))
                               : QString()};
}

CardLine lineOfSetHint(const SetMembers &members)
{
    QString hint;
    for (const AccessRequest &member : members) {
        if (member.mayCorrect.value_or(false))
            return {.name = tr("Hint"),
                    .text = tr("Open a secret to correct it or comment on it.")};
        if (member.isPending() && member.mayComment.value_or(false))
            hint = tr("Open a secret to comment on it.");
        else if (hint.isEmpty() && lacksUndo(member))
            hint = tr("This store doesn't keep earlier versions, so the set can't be undone.");
    }
    return {.name = tr("Hint"), .text = hint};
}

} // namespace sb::console
