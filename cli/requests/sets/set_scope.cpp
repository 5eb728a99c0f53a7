#include "cli/requests/sets/set_scope.h"

#include "cli/core/value_text.h"
#include "cli/locks/own_orders.h"
#include "cli/terminal/output.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::AccessRequest;

namespace {

QUuid chooseMember(const Session &session, const QUuid &id, bool prefersUnapproved)
{
    // Ignore errors, because some commands work for people who can't see the request. The command
    // reports its own errors.
    const auto named = fetchRequest(session, id);
    // An order is never part of a set, whatever the server claims.
    if (!named || !named->set || keptOrderOf(id))
        return id;
    const bool isReplacedFirst = named->correctedById && named->set->id == id;
    if (!isReplacedFirst && (!prefersUnapproved || stillNeedsApproval(*named)))
        return id;
    const auto members = session.orStop(fetchSet(session, *named)).members;
    auto chosen = std::ranges::find(members, named->effectiveRef, &AccessRequest::effectiveRef);
    if (!isReplacedFirst)
        chosen = members.end();
    const auto unapproved = std::ranges::find_if(members, stillNeedsApproval);
    if (prefersUnapproved && unapproved != members.end() &&
        (chosen == members.end() || !stillNeedsApproval(*chosen)))
        chosen = unapproved;
    return chosen == members.end() ? id : chosen->id;
}

} // namespace

QUuid currentMemberId(const Session &session, const QUuid &id)
{
    return chooseMember(session, id, false);
}

QUuid unapprovedMemberId(const Session &session, const QUuid &id)
{
    return chooseMember(session, id, true);
}

void noteSingleMember(const AccessRequest &request)
{
    if (request.set)
        printNote(terminalSafe(
            u"This only covers %1, one of a set of %2. To list the others, run: sbctl show %3"_s
                .arg(request.shownName(), QString::number(request.set->size),
                     shortenedId(core::toText(request.id)))));
}

void noteSingleMember(const Session &session, const QUuid &id)
{
    if (const auto request = fetchRequest(session, id))
        noteSingleMember(*request);
}

void noteOtherMembers(const Session &session, const AccessRequest &request, const QString &heading,
                      const std::function<bool(const AccessRequest &)> &isLeft)
{
    if (!request.set)
        return;
    // The command itself has succeeded, so a failure here must not end it.
    const auto set = fetchSet(session, request);
    if (!set)
        return noteSingleMember(request);
    QStringList lines;
    for (const AccessRequest &member : set->members) {
        if (member.id != request.id && isLeft(member))
            lines.append(u"  %1  %2"_s.arg(shortenedId(core::toText(member.id)),
                                           terminalSafe(member.shownName())));
    }
    if (!lines.isEmpty())
        lines.prepend(heading);
    std::ranges::for_each(lines, printNote);
}

} // namespace sb::cli
