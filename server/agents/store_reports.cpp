#include "server/agents/store_reports.h"

#include "server/agents/store_repository.h"
#include "shared/core/uuid_text.h"

namespace sb::services {

using namespace Qt::StringLiterals;

AuditEvent storeEvent(const QString &action, const api::Store &store, QJsonObject metadata)
{
    metadata.insert(u"provider_type"_s, store.providerType);
    metadata.insert(u"name"_s, store.name);
    return {.action = action,
            .resource = u"store:"_s + core::toText(store.id),
            .metadata = std::move(metadata)};
}

std::vector<AuditEvent> takeReportedStores(storage::Transaction &tx, const QUuid &agentId)
{
    std::vector<AuditEvent> events;
    for (const api::Store &store : storage::stores::addReportedBy(tx, agentId))
        events.push_back(storeEvent(u"store.create"_s, store));
    for (AuditEvent &event : acceptFirstMounts(tx))
        events.push_back(std::move(event));
    for (const api::Store &store : storage::stores::listOtherMountsOf(tx, agentId))
        events.push_back(storeEvent(u"store.default_mount.report"_s, store,
                                    {{u"default_mount"_s, store.defaultMount},
                                     {u"reported_mount"_s, store.reportedMount}}));
    return events;
}

std::vector<AuditEvent> acceptFirstMounts(storage::Transaction &tx)
{
    std::vector<AuditEvent> events;
    for (const api::Store &store : storage::stores::acceptFirstMounts(tx))
        events.push_back(storeEvent(u"store.default_mount.set"_s, store,
                                    {{u"default_mount"_s, store.defaultMount}}));
    return events;
}

} // namespace sb::services
