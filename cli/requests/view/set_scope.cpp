#include "cli/requests/view/set_scope.h"

#include "cli/core/named_objects.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/output.h"
#include "cli/terminal/terminal_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonArray>
#include <QSet>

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

/// Returns the ID of the only set that starts with `prefix` and that the caller can approve in an
/// emergency. Returns std::nullopt if the prefix matches a request that the caller can see.
std::optional<QUuid> hiddenSetStartingWith(Session &session, const QString &prefix)
{
    const auto matches = [&](const QUuid &id) {
        return core::toText(id).startsWith(prefix, Qt::CaseInsensitive);
    };
    if (prefix.size() < minIdPartLength || !core::uuidsBeginningWith(prefix) ||
        std::ranges::any_of(lock::keptRequestIds(), matches))
        return std::nullopt;
    const auto visible = session.tryGet(contract::pathOf(contract::routes::requests),
                                        {{contract::query_names::idPrefix, prefix}});
    if (!visible || !visible->value.toArray().isEmpty())
        return std::nullopt;
    const auto page =
        session.tryCall(session.requests().list, {.mayUseEmergency = true}, {.limit = 1000});
    if (!page)
        return std::nullopt;
    QSet<QUuid> found;
    for (const AccessRequest &request : page->items) {
        if (request.setId && matches(*request.setId))
            found.insert(*request.setId);
    }
    return found.size() == 1 ? std::optional(*found.cbegin()) : std::nullopt;
}

} // namespace

std::optional<AccessRequest> visibleMemberOfSet(Session &session, const QString &text)
{
    // Ignore errors, because the command reports them when it looks up the request.
    const QString linked = idInLink(requestRoutes, text.trimmed());
    const QString typed = linked.isEmpty() ? text.trimmed() : linked;
    std::optional<QUuid> setId;
    if (const auto id = core::uuidFromText(typed); !id)
        setId = hiddenSetStartingWith(session, typed);
    else if (const auto named = fetchRequest(session, *id); !named && named.error().status == 404)
        setId = *id;
    if (!setId || keptOrderOf(*setId))
        return std::nullopt;
    const auto page = session.tryCall(session.requests().list, {.setId = core::toText(*setId)},
                                      {.limit = api::maxSetSize});
    if (!page || page->items.empty() || !page->items.front().set)
        return std::nullopt;
    return page->items.front();
}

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
                     shortIdOf(request.id))));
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
    auto set = fetchSet(session, request);
    if (!set)
        return noteSingleMember(request);
    std::erase_if(set->members, [&](const AccessRequest &member) {
        return member.id == request.id || !isLeft(member);
    });
    if (!set->members.empty())
        std::ranges::for_each(QStringList{heading} + idAndNameLines(set->members), printNote);
}

} // namespace sb::cli
