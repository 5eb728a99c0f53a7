#include "server/requests/decide/overtaken_changes.h"

#include "server/requests/access_request_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/request_audit.h"
#include "server/requests/request_stop.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/sets/set_stop.h"

namespace sb::services {

using namespace Qt::StringLiterals;

QString whyOvertaken(const api::AccessRequest &request, const domain::ChangesSince &since)
{
    if (since.isDeleted)
        return domain::deletedSinceText(request.restoresSecret);
    return domain::isOvertaken(request, since.values)
               ? domain::overtakenText(request, since.values, u"someone"_s)
               : QString();
}

void nameWriter(storage::Transaction &tx, const api::AccessRequest &failed,
                const domain::ChangesSince &since)
{
    const domain::LaterWrite *write = domain::laterWriteIn(since.values);
    if (!write || since.isDeleted)
        return;
    const QString name = storage::newer_values::nameOf(tx, write->requesterId);
    storage::newer_values::nameWriter(tx, failed.id, write->requesterId,
                                      domain::overtakenText(failed, since.values, name));
}

std::vector<AuditEvent> failOvertaken(storage::Transaction &tx,
                                      const QHash<QUuid, domain::ChangesSince> &changes)
{
    constexpr auto failed = domain::RequestStatus::Failed;
    if (changes.isEmpty())
        return {};
    auto overtaken =
        storage::requests::findMany(tx, {changes.keyBegin(), changes.keyEnd()}).values();
    overtaken.removeIf([&](const domain::AccessRequest &request) {
        return whyOvertaken(request, changes.value(request.id)).isEmpty();
    });
    if (overtaken.isEmpty())
        return {};
    std::ranges::sort(overtaken, {}, &api::AccessRequest::createdAt);
    if (const auto setId = overtaken.front().setId) {
        storage::sets::lockJobsAndValues(tx, *setId);
        if (storage::sets::get(tx, *setId).isFetched())
            return {};
    }
    std::vector<AuditEvent> events;
    for (const domain::AccessRequest &request : std::as_const(overtaken)) {
        const domain::ChangesSince since = changes.value(request.id);
        QJsonObject metadata =
            RequestStop().end(tx, request, failed, whyOvertaken(request, since)).value();
        nameWriter(tx, request, since);
        metadata.insert(u"target"_s, domain::toName(failed));
        metadata.insert(u"cause"_s, since.isDeleted ? u"secret deleted"_s : u"newer value"_s);
        events.push_back(requestEvent(u"request.transition"_s, request.id, metadata));
    }
    events.append_range(stopRestOfSet(tx, overtaken.front(), failed));
    for (AuditEvent &event : events)
        event.actor = u"system"_s;
    return events;
}

} // namespace sb::services
