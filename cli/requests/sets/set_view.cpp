#include "cli/requests/sets/set_view.h"

#include "cli/core/value_text.h"
#include "cli/requests/key_view.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/change_text.h"
#include "shared/api/provider_types.h"
#include "shared/api/request_text.h"
#include "shared/core/uuid_text.h"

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

/// Returns `replaced`, for example, or nothing if there's nothing to say about the key.
QString memberKeyState(const AccessRequest &member, const QString &key)
{
    if (member.keyChanges) {
        const auto &keys = member.keyChanges->keys;
        if (const auto found = std::ranges::find(keys, key, &api::KeyChange::keyName);
            found != keys.end())
            return keyStateText(*found);
    }
    return member.removedKeys.contains(key) ? u"removed"_s : QString();
}

QString memberKeyText(const AccessRequest &member, const QString &key, bool namesKey)
{
    QStringList remarks = keyRemarks(member, key);
    if (member.generatedValues.contains(key))
        remarks.prepend(u"random value"_s);
    QStringList parts{namesKey ? key : QString(), memberKeyState(member, key),
                      remarks.isEmpty() ? QString() : u"(%1)"_s.arg(remarks.join(u"; "_s))};
    parts.removeAll(QString());
    return parts.join(u' ');
}

/// Returns why a member needs its requester's attention, or nothing.
QString memberFailureText(const AccessRequest &member)
{
    QStringList parts;
    if (member.status == api::RequestStatus::Executed) {
        // The note of a change that created its secret only repeats an earlier warning.
        const bool hasCreated = member.versionBefore.isEmpty() && !member.versionAfter.isEmpty();
        parts = {hasCreated ? QString() : member.note, member.rolloutFailure};
    } else if (member.status == api::RequestStatus::Failed || !member.outcome.isEmpty()) {
        parts = {member.failureReason.isEmpty() ? api::withLocalTimes(member.progressText)
                                                : member.failureReason,
                 member.whatToCheck};
    }
    parts.removeAll(QString());
    return parts.join(u' ');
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

QString setAction(const VisibleSet &set)
{
    const QString folder = std::cmp_equal(set.members.size(), set.state.size)
                               ? commonFolderOf(set.members)
                               : QString();
    return terminalSafe(folder.isEmpty() ? set.state.action
                                         : u"%1 in %2"_s.arg(set.state.action, folder));
}

QString setTitle(const VisibleSet &set)
{
    return u"%1: %2"_s.arg(shortenedId(core::toText(set.state.id)), setAction(set));
}

QString setStateText(const api::RequestSet &set)
{
    return terminalSafe(api::withLocalTimes(set.progressText));
}

QString memberChangeText(const AccessRequest &member)
{
    if (member.targetKeys.isEmpty())
        return u"all values"_s;
    const bool isPlainValue = api::factsOf(member.targetProviderType).hasValueKey &&
                              member.targetKeys == QStringList{api::valueKey.toString()};
    QStringList keys;
    for (const QString &key : member.targetKeys)
        keys.append(memberKeyText(member, key, !isPlainValue));
    if (!isPlainValue && api::isOfWholeSecret(member))
        keys.prepend(u"whole secret"_s);
    return terminalSafe(keys.join(u", "_s));
}

QStringList memberLines(const std::vector<AccessRequest> &members)
{
    std::vector<QStringList> rows;
    rows.reserve(members.size());
    for (const AccessRequest &member : members)
        rows.push_back({member.shownName(), memberChangeText(member)});
    return alignedLines(rows);
}

QStringList memberFailureLines(const VisibleSet &set)
{
    QStringList lines;
    for (const AccessRequest &member : set.members) {
        const QString text = memberFailureText(member);
        const QString label = member.status == api::RequestStatus::Executed ? u"Needs attention"_s
                              : member.outcome.isEmpty()                    ? u"Failed"_s
                                                                            : u"Outcome unknown"_s;
        if (!text.isEmpty())
            lines.append(terminalSafe(u"%1: %2 (%3). %4"_s.arg(
                label, member.shownName(), shortenedId(core::toText(member.id)), text)));
    }
    return lines;
}

} // namespace sb::cli
