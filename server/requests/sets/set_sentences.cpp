#include "server/requests/sets/set_sentences.h"

#include "server/platform/common/sentence_text.h"
#include "shared/core/person_text.h"

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

int &counterFor(api::SetCounts &counts, const SetMember &member)
{
    if (member.isOutcomeUnknown)
        return counts.unknown;
    switch (member.status) {
    case RequestStatus::Pending:
        return counts.pending;
    case RequestStatus::Approved:
        return counts.approved;
    case RequestStatus::Executed:
        return counts.executed;
    case RequestStatus::Failed:
        return counts.failed;
    case RequestStatus::Rejected:
        return counts.rejected;
    case RequestStatus::Cancelled:
        return counts.cancelled;
    case RequestStatus::Expired:
        break;
    }
    return counts.expired;
}

QString joinedSentences(QStringList sentences)
{
    sentences.removeAll(QString());
    return sentences.join(u' ');
}

QString actionOfSet(const StoredSet &set)
{
    const QString secrets = countText(set.size, u"secret"_s);
    if (!set.isOfChanges)
        return u"read "_s + secrets;
    const bool isUndo = std::ranges::all_of(set.members, &SetMember::isUndo);
    return (isUndo ? u"undo changes to "_s : u"change "_s) + secrets;
}

QString finishedText(const api::RequestSet &set, const QString &participle)
{
    const bool isOne = set.counts.executed == 1;
    const QString share = u"%1 of %2 secrets"_s.arg(set.counts.executed).arg(set.size);
    if (set.counts.open() > 0)
        return u"%1 %2 been %3 so far"_s.arg(share, isOne ? u"has"_s : u"have"_s, participle);
    return u"%1 %2 %3"_s.arg(share, isOne ? u"was"_s : u"were"_s, participle);
}

QString stillNeededText(int count)
{
    return (count == 1 ? u"%1 still needs approval."_s : u"%1 still need approval."_s).arg(count);
}

QString pendingChangesText(const StoredSet &stored, const api::RequestSet &set)
{
    if (set.counts.pending < set.counts.total())
        return u"One request in this set has ended, so nothing will be written."_s;
    if (set.needsApproval > 0)
        return joinedSentences(
            {u"Pending."_s, holdText(set),
             set.needsApproval < set.size ? stillNeededText(set.needsApproval) : QString()});
    return stored.isRequesterEnabled
               ? u"All approvals have been received. The writes will be queued shortly."_s
               : u"This set is on hold until the requester's account is re-enabled."_s;
}

/// Returns the set's rejection if it accounts for every rejected member, or null.
const SetRejection *rejectionOf(const StoredSet &set)
{
    const auto rejected =
        std::ranges::count(set.members, RequestStatus::Rejected, &SetMember::status);
    return set.rejection && (set.isOfChanges || set.rejection->votes == rejected) ? &*set.rejection
                                                                                  : nullptr;
}

/// Returns e.g. ` by Ana (ana@example.org)`, or an empty string.
QString byVoterText(const SetRejection *rejection)
{
    if (!rejection)
        return {};
    return u" by "_s +
           withDoubledBraces(core::personText(rejection->voterName, rejection->voterEmail));
}

/// The reason may lack a period, so nothing can follow this text.
QString rejectionReasonText(const SetRejection *rejection)
{
    if (!rejection || rejection->reason.isEmpty())
        return {};
    return u"Reason: "_s + withDoubledBraces(rejection->reason);
}

/// Returns how the set ended if its members were all rejected, all withdrawn or all expired.
/// Returns an empty string otherwise.
QString commonEnding(const api::SetCounts &counts, const QString &byVoter)
{
    if (counts.rejected == counts.total())
        return u"Rejected%1."_s.arg(byVoter);
    if (counts.cancelled == counts.total())
        return u"Withdrawn."_s;
    return counts.expired == counts.total() ? u"Expired."_s : QString();
}

QString resultOfSet(const api::RequestSet &set, const QString &participle, const QString &byVoter)
{
    if (const QString ending = commonEnding(set.counts, byVoter); !ending.isEmpty())
        return u"%1 Nothing was %2."_s.arg(ending, participle);
    return joinedSentences({set.hasSucceeded() ? u"Done."_s : QString(),
                            finishedText(set, participle) + u'.',
                            unsuccessfulText(set.counts, byVoter)});
}

QString laterUndosText(const StoredSet &set)
{
    const auto count = std::ranges::count_if(set.members, &SetMember::isUndone);
    if (count == 0)
        return {};
    return (count == 1 ? u"%1 change was later undone."_s : u"%1 changes were later undone."_s)
        .arg(count);
}

QString progressOfChanges(const StoredSet &stored, const api::RequestSet &set, core::Timestamp now)
{
    if (set.counts.pending > 0)
        return pendingChangesText(stored, set);
    if (set.counts.approved < set.size)
        return joinedSentences({resultOfSet(set, u"written"_s, byVoterText(rejectionOf(stored))),
                                laterUndosText(stored)});
    return u"Approved. The %1 secrets will be written one by one%2."_s.arg(
        QString::number(set.size), startOfWrites(stored.notBefore, now));
}

QString progressOfReads(const api::RequestSet &set, const QString &byVoter)
{
    if (set.needsApproval == 0)
        return resultOfSet(set, u"read"_s, byVoter);
    const QString needed = set.needsApproval == 1 ? u"Pending. %1 of %2 still needs approval."_s
                                                  : u"Pending. %1 of %2 still need approval."_s;
    return joinedSentences(
        {needed.arg(set.needsApproval).arg(set.size), unsuccessfulText(set.counts, byVoter)});
}

/// `sbctl request watch` prints this status when piped, so scripts depend on the order.
RequestStatus overallStatus(const api::RequestSet &set)
{
    const api::SetCounts &counts = set.counts;
    for (const auto &[count, status] : {std::pair(counts.pending, RequestStatus::Pending),
                                        {counts.approved, RequestStatus::Approved},
                                        {counts.failed + counts.unknown, RequestStatus::Failed},
                                        {counts.rejected, RequestStatus::Rejected},
                                        {counts.cancelled, RequestStatus::Cancelled},
                                        {counts.expired, RequestStatus::Expired}}) {
        if (count > 0)
            return status;
    }
    return set.hasSucceeded() ? RequestStatus::Executed : RequestStatus::Failed;
}

/// Returns a label if a member has failed, or if the set has ended with only some members executed.
QString shortfallLabel(const api::RequestSet &set, bool isOfChanges)
{
    const api::SetCounts &counts = set.counts;
    const bool isPartial = counts.open() == 0 && counts.executed > 0 && !set.hasSucceeded();
    if (counts.failed + counts.unknown == 0 && !isPartial)
        return {};
    return (isOfChanges ? u"%1 of %2 written"_s : u"%1 of %2 read"_s)
        .arg(counts.executed)
        .arg(set.size);
}

} // namespace

api::RequestSet describeSet(const StoredSet &set, core::Timestamp now)
{
    api::RequestSet described{.id = set.id,
                              .size = set.size,
                              .needsApproval = static_cast<int>(
                                  std::ranges::count_if(set.members, &SetMember::needsApproval)),
                              .isCorrected = set.isCorrected,
                              .action = actionOfSet(set),
                              .openUndoId = set.openUndoId};
    for (const SetMember &member : set.members)
        ++counterFor(described.counts, member);
    described.status = overallStatus(described);
    described.statusText = shortfallLabel(described, set.isOfChanges);
    const SetRejection *rejection = rejectionOf(set);
    described.progressText =
        joinedSentences({set.isOfChanges ? progressOfChanges(set, described, now)
                                         : progressOfReads(described, byVoterText(rejection)),
                         rejectionReasonText(rejection)});
    if (described.counts.pending > 0)
        described.approvalEffect =
            set.isOfChanges ? u"%1 They are then written one by one%2."_s.arg(
                                  holdText(described), startOfWrites(set.notBefore, now))
                            : u"Each secret is read as soon as its request is approved."_s;
    return described;
}

void addSet(api::AccessRequest &member, const StoredSet &set, const api::RequestSet &described)
{
    member.set = described;
    const auto own = std::ranges::find(set.members, member.id, &SetMember::id);
    if (set.isOfChanges && member.isPending() && own != set.members.end() && own->hasApprovals)
        member.waitsForSet = true;
}

void explainRejection(api::AccessRequest &member, const StoredSet &set)
{
    if (set.isOfChanges && set.rejection && member.status == RequestStatus::Rejected)
        member.progressText = joinedSentences({u"Rejected%1."_s.arg(byVoterText(&*set.rejection)),
                                               rejectionReasonText(&*set.rejection)});
}

QString startOfWrites(const std::optional<core::Timestamp> &notBefore, core::Timestamp now)
{
    return notBefore > now ? QString(u", starting on "_s + timePlaceholder(notBefore.value()))
                           : QString();
}

QString holdText(const api::RequestSet &set)
{
    return u"Nothing is written until %1 are approved."_s.arg(
        set.size == 2 ? u"both secrets"_s : u"all %1"_s.arg(set.size));
}

QString writtenText(const api::RequestSet &set)
{
    return finishedText(set, u"written"_s);
}

QString unsuccessfulText(const api::SetCounts &counts, const QString &byVoter)
{
    QStringList sentences;
    const auto add = [&](int count, const QString &one, const QString &many) {
        if (count > 0)
            sentences.append(u"%1 %2."_s.arg(QString::number(count), count == 1 ? one : many));
    };
    add(counts.failed, u"failed"_s, u"failed"_s);
    add(counts.unknown, u"may have been written"_s, u"may have been written"_s);
    add(counts.rejected, u"was rejected"_s + byVoter, u"were rejected"_s + byVoter);
    add(counts.cancelled, u"was withdrawn"_s, u"were withdrawn"_s);
    add(counts.expired, u"expired"_s, u"expired"_s);
    return sentences.join(u' ');
}

} // namespace sb::domain
