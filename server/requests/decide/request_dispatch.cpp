#include "server/requests/decide/request_dispatch.h"

#include "server/locks/lock_rules.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/decide/overtaken_changes.h"
#include "server/requests/decide/request_to_decide.h"
#include "server/requests/expiry.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_transitions.h"
#include "server/requests/sets/set_repository.h"
#include "shared/core/clock.h"

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

std::optional<AuditEvent> approveAndEnqueue(storage::Transaction &tx,
                                            const domain::AccessRequest &request,
                                            const domain::JobInputs &inputs)
{
    const domain::RequestJob job = domain::jobFor(request, inputs, QUuid::createUuid());
    const qint64 ttl = domain::secondsWithinOrder(
        request, domain::approvedTtlSeconds(request.snapshot), core::SystemClock().now());
    if (!storage::requests::approveAtQuorum(tx, job, ttl))
        return std::nullopt;
    return AuditEvent{.action = u"job.enqueue"_s,
                      .resource = jobResource(job.id),
                      .metadata =
                          withDeleteFlag({{u"job_type"_s, domain::toName(request.type)}}, request),
                      .correlationId = request.id};
}

/// Records that the approver was shown the change's newer values, and notes it in the job's event.
void allowOverwrite(storage::Transaction &tx, const QUuid &id,
                    const std::vector<domain::NewerValue> &values, AuditEvent &enqueued)
{
    storage::newer_values::allowUntil(tx, id, domain::shownUntil(values));
    enqueued.metadata.insert(u"may_overwrite_newer"_s, true);
}

std::vector<AuditEvent> releaseSetOf(storage::Transaction &tx, const domain::AccessRequest &request,
                                     const QStringList &seenWarnings)
{
    const std::vector<QUuid> ids = storage::sets::release(tx, request.setId.value());
    if (ids.empty())
        return {};
    const auto members = storage::requests::findMany(tx, {ids.begin(), ids.end()});
    const auto inputs = storage::requests::readJobValuesOfSet(tx, *request.setId);
    auto changed = storage::newer_values::findInSet(tx, *request.setId);
    std::vector<AuditEvent> events;
    for (const QUuid &id : ids) {
        if (id != request.id) {
            events.push_back(
                requestEvent(u"request.transition"_s, id,
                             {{u"target"_s, domain::toName(domain::RequestStatus::Approved)},
                              {u"set_id"_s, core::toText(*request.setId)}}));
            // Attribute this to the system, because the caller may not have been a voter for this
            // member.
            events.back().actor = u"system"_s;
        }
        const domain::AccessRequest member = members.value(id);
        // This can't fail for a member that was just released. If it did, the exception would roll
        // back the whole set.
        events.push_back(approveAndEnqueue(tx, member, inputs.at(id)).value());
        if (const auto since = changed.find(id);
            since != changed.end() &&
            domain::wasShown(member, since->values, seenWarnings, id == request.id))
            allowOverwrite(tx, id, std::exchange(since->values, {}), events.back());
    }
    events.append_range(failOvertaken(tx, changed));
    return events;
}

} // namespace

std::vector<AuditEvent> RequestDispatch::dispatchAtQuorum(storage::Transaction &tx,
                                                          const domain::AccessRequest &request,
                                                          const QStringList &seenWarnings) const
{
    return dispatchAtQuorum(tx, request, storage::requests::readJobInputs(tx, request.id),
                            seenWarnings);
}

std::vector<AuditEvent> RequestDispatch::dispatchAtQuorum(storage::Transaction &tx,
                                                          const domain::AccessRequest &request,
                                                          const domain::JobInputs &inputs,
                                                          const QStringList &seenWarnings) const
{
    if (domain::isInSetOfChanges(request))
        return releaseSetOf(tx, request, seenWarnings);
    const auto enqueued = approveAndEnqueue(tx, request, inputs);
    if (!enqueued)
        return {};
    std::vector events{*enqueued};
    if (domain::wasShown(request, inputs.newerValues, seenWarnings, true))
        allowOverwrite(tx, request.id, inputs.newerValues, events.front());
    else if (!inputs.newerValues.empty())
        events.append_range(failOvertaken(tx, {{request.id, {.values = inputs.newerValues}}}));
    return events;
}

} // namespace sb::services
