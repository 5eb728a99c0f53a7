#include "cli/requests/decide/set_confirmation.h"

#include "cli/requests/decide/vote_questions.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/access_text.h"
#include "shared/api/alike_requests.h"
#include "shared/api/generated_text.h"
#include "shared/api/later_text.h"
#include "shared/api/request_warnings.h"
#include "shared/core/clock.h"
#include "shared/core/person_text.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <utility>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

constexpr std::size_t maxMembersOnScreen = 15;

/// Members that have the same lines.
struct MemberGroup
{
    QStringList lines = {};
    QStringList names = {};
    QList<QUuid> ids = {};
};

void addToGroup(std::vector<MemberGroup> &groups, const QStringList &lines,
                const AccessRequest &member)
{
    auto group = std::ranges::find(groups, lines, &MemberGroup::lines);
    if (group == groups.end())
        group = groups.insert(group, {.lines = lines});
    if (group->ids.contains(member.id))
        return;
    group->names.append(terminalSafe(member.shownName()));
    group->ids.append(member.id);
}

/// Returns each distinct line from `linesOf` once. Lines that don't apply to all members are listed
/// under the names of the secrets that they apply to.
template <typename LinesOf>
QStringList linesOncePerSet(const std::vector<AccessRequest> &members, const LinesOf &linesOf)
{
    std::vector<MemberGroup> byLine;
    for (const AccessRequest &member : members) {
        for (const QString &line : linesOf(member))
            addToGroup(byLine, {line}, member);
    }
    QStringList shared;
    QStringList others;
    QStringList lastNames;
    for (const MemberGroup &group : byLine) {
        if (std::cmp_equal(group.ids.size(), members.size())) {
            shared.append(u"  "_s + group.lines.first());
            continue;
        }
        if (group.names != std::exchange(lastNames, group.names))
            others.append(u"  For %1:"_s.arg(group.names.join(u", "_s)));
        others.append(u"    "_s + group.lines.first());
    }
    return shared + others;
}

/// Returns lines that say who requested the member and why, plus any other details that aren't
/// about its keys.
QStringList memberFactLines(const AccessRequest &member)
{
    const core::Timestamp now = core::SystemClock().now();
    const QString requester =
        u"Requested by "_s + core::personText(member.requesterName, member.requesterEmail);
    QStringList lines{member.justification.isEmpty()
                          ? requester
                          : u"%1: “%2”"_s.arg(requester, member.justification)};
    for (const auto &[label, text] :
         {std::pair(u"Pipeline: "_s, member.pipelineText),
          {QString(), api::accessText(member, now)},
          {u"Not before: "_s, api::notBeforeText(member, now)},
          {u"New due date: "_s, member.dueAt ? localTime(*member.dueAt) : QString()},
          {u"Random values: "_s, api::generatedText(member.generatedValues)},
          {QString(), undoEffectText(member)},
          {QString(), member.correctsId ? u"Corrects an earlier request"_s : QString()}}) {
        if (!text.isEmpty())
            lines.append(label + text);
    }
    std::ranges::transform(lines, lines.begin(), terminalSafe);
    return lines;
}

QString setHeading(Session &session, const VisibleSet &set, const AccessRequest &member)
{
    const QString environment = fullEnvironmentName(session, member.source[u"target_scope"]);
    QString heading = environment.isEmpty()
                          ? setAction(set)
                          : terminalSafe(u"%1 in %2"_s.arg(set.state.action, environment));
    heading = heading.left(1).toUpper() + heading.mid(1);
    return member.isProduction() ? heading + u" [Production]"_s : heading;
}

/// Returns the warnings that a question should mention. Being an undo isn't one, because the
/// heading already says so.
QStringList warningsToConfirm(AccessRequest member)
{
    api::removeWarning(member, u"undoes_a_change");
    return voteWarningLines(member, false);
}

bool hasOnlyCheckedValues(const AccessRequest &member)
{
    return member.valueChecks && member.valueChecks->checkedKeys.size() ==
                                     member.targetKeys.size() - member.removedKeys.size();
}

} // namespace

QString despiteText(const std::vector<AccessRequest> &members)
{
    qsizetype comments = 0;
    for (const AccessRequest &member : members)
        comments += std::ssize(member.colleagueComments);
    QStringList warnings;
    for (const AccessRequest &member : members)
        warnings += warningsToConfirm(member);
    warnings.removeDuplicates();
    QStringList concerns;
    const auto add = [&](qsizetype count, const QString &noun) {
        if (count > 0)
            concerns.append(count == 1 ? noun : QString(noun + u's'));
    };
    add(comments, u"the comment"_s);
    add(std::ranges::count_if(members, &AccessRequest::hasValueProblem), u"the value problem"_s);
    add(warnings.size(), u"the warning"_s);
    return concerns.isEmpty() ? QString() : QString(u" despite "_s + core::enumeration(concerns));
}

QString shareOfSetText(std::size_t count, const api::RequestSet &set)
{
    if (std::cmp_not_equal(count, set.size))
        return u"%1 of the %2"_s.arg(count).arg(set.size);
    return count == 2 ? u"both"_s : u"all %1"_s.arg(count);
}

QStringList setConfirmationLines(Session &session, const VisibleSet &set,
                                 const std::vector<AccessRequest> &listed)
{
    QStringList lines{setHeading(session, set, listed.front())};
    lines += linesOncePerSet(listed, [&](const AccessRequest &member) {
        return memberFactLines(member) + objectionLines(member) + voteWarningLines(member, true);
    });
    for (const QString &line : otherMemberLines(otherMembers(set, listed)))
        lines.append(u"  "_s + line);
    // A blank line separates the remarks from the list of secrets.
    if (lines.size() > 2)
        lines.append(QString());
    for (const QString &line : memberLines(listed))
        lines.append(u"  "_s + line);
    // Summarize the value checks, because an unchecked value would otherwise look like one without
    // findings.
    const bool isPlural = std::ranges::count_if(listed, hasOnlyCheckedValues) > 1;
    return lines + linesOncePerSet(listed, [&](const AccessRequest &member) {
               if (isPlural && hasOnlyCheckedValues(member))
                   return QStringList{u"The values were checked for common mistakes only."_s};
               return member.valueChecks
                          ? QStringList{terminalSafe(member.valueChecks->summaryText)}
                          : QStringList();
           });
}

std::vector<AccessRequest> askWhichMembers(const api::RequestSet &set,
                                           const std::vector<AccessRequest> &listed,
                                           bool isEmergency)
{
    std::vector<MemberGroup> groups;
    for (const AccessRequest &member : listed) {
        const QStringList concerns = objectionLines(member) + warningsToConfirm(member);
        if (api::startsUnselected(member) && !concerns.isEmpty())
            addToGroup(groups, concerns, member);
    }
    const bool isOneQuestion =
        groups.size() == 1 && std::cmp_equal(groups.front().ids.size(), listed.size());
    std::vector<AccessRequest> selected = listed;
    for (const MemberGroup &group : groups) {
        // Repeat the concerns if a long list has pushed them off the screen.
        if (listed.size() > maxMembersOnScreen)
            printConfirmation(group.lines, true);
        if (isOneQuestion)
            break;
        const AccessRequest &first =
            *std::ranges::find(listed, group.ids.first(), &AccessRequest::id);
        const QString question =
            u"Include %1%2?"_s.arg(group.names.join(u", "_s), despiteText({first}));
        if (!askYesNo(question, Usual::No))
            std::erase_if(selected, [&](const auto &each) { return group.ids.contains(each.id); });
    }
    const QString question = u"Approve %1%2%3?"_s.arg(
        shareOfSetText(selected.size(), set), isEmergency ? u" in an emergency"_s : QString(),
        isOneQuestion ? despiteText(listed) : QString());
    if (selected.empty() || !askYesNo(question, Usual::No))
        stop(u"No vote was cast."_s, exit_codes::refused);
    return selected;
}

} // namespace sb::cli
