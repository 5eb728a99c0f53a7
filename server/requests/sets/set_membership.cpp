#include "server/requests/sets/set_membership.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/sets/set_rules.h"
#include "server/requests/values/open_ask_repository.h"
#include "shared/api/later_text.h"
#include "shared/core/clock.h"

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using domain::AccessRequest;
using storage::Transaction;

Result<void> joinSet(Transaction &tx, AccessRequest &request)
{
    if (request.correctsId || (!request.setId && !request.setSize))
        return {};
    if (auto fits = domain::checkCanBeInSet(request); !fits)
        return fits;
    if (!request.setId) {
        request.setId = request.id;
        return {};
    }
    const QUuid setId = *request.setId;
    const auto first = storage::requests::find(tx, setId);
    if (!first || first->setId != setId || first->requesterId != request.requesterId)
        return failure(ErrorCode::InvalidValue, u"You have no set with this ID."_s, u"/set_id"_s);
    if (auto same = domain::checkMatchesMember(request, *first, core::SystemClock().now()); !same)
        return same;
    storage::sets::lock(tx, setId);
    if (auto room = domain::checkHasRoom(storage::sets::get(tx, setId)); !room)
        return room;
    if (request.secretId && storage::sets::findMemberFor(tx, setId, *request.secretId))
        return failure(ErrorCode::InvalidValue, u"This secret is already part of the set."_s,
                       u"/target_secret_ref"_s);
    request.setSize = first->setSize;
    return {};
}

Result<void> inheritSet(Transaction &tx, const AccessRequest &corrected, AccessRequest &correction)
{
    if (correction.setId && correction.setId != corrected.setId)
        return failure(ErrorCode::InvalidValue, u"A correction cannot join a different set."_s,
                       u"/set_id"_s);
    if (!corrected.setId)
        return {};
    if (corrected.isPatch() && !corrected.isPending())
        return failure(ErrorCode::NotPending,
                       u"This request is part of a set that has been approved, so it can no longer "
                       u"be corrected. Withdraw the set and submit a new one."_s);
    if (auto fits = domain::checkCanBeInSet(correction); !fits)
        return fits;
    // Lock the set explicitly, because locking a read doesn't lock its set.
    if (!corrected.isPatch())
        storage::sets::lock(tx, *corrected.setId);
    if (storage::sets::findMemberFor(tx, *corrected.setId, correction.secretId.value()) !=
        corrected.id)
        return failure(ErrorCode::InvalidValue,
                       u"This request is part of a set, so its correction must be for the same "
                       u"secret."_s,
                       u"/target_secret_ref"_s);
    correction.setId = corrected.setId;
    correction.setSize = corrected.setSize;
    const core::Timestamp now = core::SystemClock().now();
    // Clients resend the set's scheduled time. Once it has passed, there is nothing to wait for.
    if (correction.notBefore == corrected.notBefore && !api::waitsUntil(corrected, now))
        correction.notBefore.reset();
    return domain::checkMatchesMember(correction, corrected, now);
}

std::vector<AuditEvent> openSetIfFull(Transaction &tx, const AccessRequest &request)
{
    std::vector<AuditEvent> events;
    if (!request.setId || request.correctsId ||
        storage::sets::countMembers(tx, *request.setId) != request.setSize)
        return events;
    for (const domain::SetMember &member : storage::sets::get(tx, *request.setId).members) {
        if (!member.needsApproval())
            continue;
        storage::open_asks::notifyApprovers(tx, member.id);
        // Add an event to each earlier member, because someone who can't see the last member
        // wouldn't get any event otherwise.
        if (member.id != request.id)
            events.push_back(requestEvent(u"request.set_submitted"_s, member.id,
                                          {{u"set_id"_s, core::toText(*request.setId)}}));
    }
    return events;
}

Result<void> checkSetIsFull(Transaction &tx, const AccessRequest &request)
{
    if (!request.setId)
        return {};
    return domain::checkIsFull(storage::sets::countMembers(tx, *request.setId),
                               static_cast<int>(request.setSize.value()));
}

} // namespace sb::services
