#include "cli/requests/view/set_view.h"

#include "cli/requests/view/inbox_view.h"
#include "cli/requests/view/key_view.h"
#include "cli/requests/view/request_view.h"
#include "cli/requests/view/secret_notes.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/text_width.h"
#include "shared/api/change_text.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/lock/distrust.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

QString commonFolderOf(const std::vector<AccessRequest> &members)
{
    QString folder = members.empty() ? QString() : members.front().shownName();
    for (const AccessRequest &member : members) {
        const QString name = member.shownName();
        folder.truncate(std::ranges::mismatch(std::as_const(folder), name).in1 - folder.cbegin());
    }
    return folder.first(folder.lastIndexOf(u'/') + 1);
}

/// Returns `PASSWORD replaced (ends with a line break)`, for example.
QString memberKeyText(const AccessRequest &member, const QString &key)
{
    QString state = member.removedKeys.contains(key) ? u"removed"_s : QString();
    QStringList remarks = findingsOfKey(member, key);
    const api::KeyChanges changes = member.keyChanges.value_or(api::KeyChanges());
    if (const auto found = std::ranges::find(changes.keys, key, &api::KeyChange::keyName);
        found != changes.keys.end()) {
        state = lock::showsValues(member) ? found->valueText : keyStateText(member, *found);
        if (found->isSuspicious && !found->note.isEmpty())
            remarks.append(found->note);
    }
    QStringList parts{isPlainValue(member) ? QString() : key, state,
                      remarks.isEmpty() ? QString() : u"(%1)"_s.arg(remarks.join(u"; "_s))};
    parts.removeAll(QString());
    return parts.join(u' ');
}

/// Values can contain commas, so several keys with values can't share their member's line.
bool hasOwnKeyLines(const AccessRequest &member)
{
    return !isPlainValue(member) && lock::showsValues(member);
}

QString memberChangeText(const AccessRequest &member)
{
    QStringList keys;
    for (const QString &key : hasOwnKeyLines(member) ? QStringList() : member.targetKeys)
        keys.append(memberKeyText(member, key));
    if (!isPlainValue(member) && (member.targetKeys.isEmpty() || api::isOfWholeSecret(member)))
        keys.prepend(u"whole secret"_s);
    return keys.join(u", "_s);
}

/// Returns why a member needs its requester's attention, or an empty string.
QString memberFailureText(const AccessRequest &member)
{
    QStringList parts;
    if (member.status == api::RequestStatus::Executed) {
        parts = {member.note, member.rolloutFailure};
    } else if (member.status == api::RequestStatus::Failed || !member.outcome.isEmpty()) {
        parts = {member.failureReason.isEmpty() ? api::withLocalTimes(member.progressText)
                                                : member.failureReason,
                 member.whatToCheck};
    }
    parts.removeAll(QString());
    return parts.join(u' ');
}

/// Returns who rejected the members and why, unless the set's own state already says so.
QStringList rejectionLines(const VisibleSet &set)
{
    const QString state = api::withLocalTimes(set.state.progressText);
    SecretNotes notes(set.members.size());
    for (const AccessRequest &member : set.members) {
        if (member.status != api::RequestStatus::Rejected)
            continue;
        if (member.isPatch() && !member.rejectReason.isEmpty() &&
            state.endsWith(member.rejectReason))
            return {};
        notes.add(member.shownName(),
                  QStringList{terminalSafe(api::withLocalTimes(member.progressText))});
    }
    return notes.lines();
}

QString labelOfMemberText(const AccessRequest &member)
{
    if (member.status != api::RequestStatus::Executed)
        return member.outcome.isEmpty() ? u"Failed"_s : u"Outcome unknown"_s;
    return hasCreatedSecret(member) && member.rolloutFailure.isEmpty() ? u"Note"_s
                                                                       : u"Needs attention"_s;
}

/// Returns a line for each different text of the members that have this label.
QStringList failureLines(const VisibleSet &set, const QString &label)
{
    SecretNotes notes(set.members.size());
    for (const AccessRequest &member : set.members) {
        if (const QString text = memberFailureText(member);
            labelOfMemberText(member) == label && !text.isEmpty())
            notes.add(u"%1 (%2)"_s.arg(member.shownName(), shortIdOf(member.id)),
                      QStringList{terminalSafe(text)});
    }
    QStringList lines;
    for (const auto &[text, names] : notes.all()) {
        const bool isEveryMember = names.size() == set.state.size;
        lines.append(u"%1: %2. %3"_s.arg(
            label, isEveryMember ? u"every secret"_s : terminalSafe(core::enumeration(names)),
            text));
    }
    return lines;
}

} // namespace

client::ApiResult<VisibleSet> fetchSet(const Session &session, const AccessRequest &member)
{
    VisibleSet set{.state = member.set.value()};
    auto page = session.tryCall(session.requests().list,
                                {.setId = core::toText(set.state.id), .withSummary = true},
                                {.limit = api::maxSetSize});
    if (!page)
        return client::apiFailure(page);
    set.members = std::move(page->items);
    std::ranges::reverse(set.members);
    if (!set.members.empty())
        set.state = set.members.front().set.value_or(set.state);
    return set;
}

bool stillNeedsApproval(const AccessRequest &member)
{
    return member.isPending() && !member.waitsForSet.value_or(false);
}

QString setTitle(const VisibleSet &set)
{
    const bool seesFirst = set.members.empty() ||
                           std::cmp_equal(set.members.size(), set.state.counts.total()) ||
                           std::ranges::contains(set.members, set.state.id, &AccessRequest::id);
    const QUuid id = seesFirst ? set.state.id : set.members.front().id;
    const QString title = u"%1: %2"_s.arg(shortIdOf(id), set.state.action);
    const QString folder = std::cmp_equal(set.members.size(), set.state.size)
                               ? commonFolderOf(set.members)
                               : QString();
    return terminalSafe(folder.isEmpty() ? title : u"%1 in %2"_s.arg(title, folder));
}

QString setStateText(const api::RequestSet &set)
{
    return terminalSafe(api::withLocalTimes(set.progressText));
}

QStringList memberLines(const std::vector<AccessRequest> &members)
{
    std::vector<QStringList> rows;
    rows.reserve(members.size());
    for (const AccessRequest &member : members)
        rows.push_back({member.shownName(), memberChangeText(member)});
    return alignedLines(rows);
}

QStringList withKeyLines(const QStringList &lines, const std::vector<AccessRequest> &members)
{
    QStringList all;
    for (qsizetype at = 0; const AccessRequest &member : members) {
        all.append(lines.at(at++));
        if (!hasOwnKeyLines(member))
            continue;
        for (const QString &line : keyAndSummaryLines(member))
            all.append(u"  "_s + line);
    }
    return all;
}

QStringList idAndNameLines(const std::vector<AccessRequest> &members)
{
    QStringList lines;
    for (const AccessRequest &member : members)
        lines.append(u"  %1  %2"_s.arg(shortIdOf(member.id), terminalSafe(member.shownName())));
    return lines;
}

QStringList memberFailureLines(const VisibleSet &set)
{
    return rejectionLines(set) + failureLines(set, u"Note"_s) +
           failureLines(set, u"Needs attention"_s) + failureLines(set, u"Outcome unknown"_s) +
           failureLines(set, u"Failed"_s);
}

QString openUndoText(const QUuid &undoId)
{
    return u"An undo of this set is pending. To see it, run: sbctl show "_s + shortIdOf(undoId);
}

void printSet(const VisibleSet &set)
{
    std::vector<QStringList> rows;
    for (const AccessRequest &member : set.members) {
        QStringList tags = bracketedTags(member);
        tags.removeAll(u"[Production]"_s);
        tags.removeAll(u"[%1]"_s.arg(statusText(member)));
        tags.prepend(memberChangeText(member));
        rows.push_back({shortIdOf(member.id), member.shownName(), statusText(member),
                        tags.join(u' ').trimmed()});
    }
    QStringList lines{u"Set "_s + setTitle(set)};
    for (const QString &line : withKeyLines(alignedLines(rows), set.members))
        lines.append(u"  "_s + line);
    if (const auto hidden = set.state.counts.total() - std::ssize(set.members); hidden > 0)
        lines << u"  and %1 more that you can't see"_s.arg(hidden);
    lines << setStateText(set.state);
    if (set.state.openUndoId)
        lines << openUndoText(*set.state.openUndoId);
    lines << memberFailureLines(set);
    for (const QString &line : std::as_const(lines))
        print(markedRows(line, terminalWidth()).join(u'\n'));
    print({});
}

} // namespace sb::cli
