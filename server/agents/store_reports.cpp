#include "server/agents/store_reports.h"

#include "server/agents/store_link_repository.h"
#include "server/agents/store_repository.h"
#include "server/policies/coverage/rule_change.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;

namespace {

/// Adds the link's store if the store is new, or puts it into use. With `namesStore`,
/// gives the store its name.
std::vector<AuditEvent> prepareStore(storage::Transaction &tx, domain::StoreLink &link,
                                     const std::vector<domain::KnownStore> &known,
                                     bool autoDiscover)
{
    const QString &type = link.reported.providerType;
    const auto found =
        std::ranges::find(known, link.storeId.value_or(QUuid()), &domain::KnownStore::id);
    if (found == known.end() || !found->isInUse()) {
        const api::Store store = storage::store_links::addStore(
            tx, type, found == known.end() ? link.storeName() : found->name, autoDiscover);
        link.storeId = store.id;
        return {storeEvent(u"store.create"_s, store)};
    }
    if (!link.namesStore)
        return {};
    storage::store_links::rename(tx, found->id, link.effectiveName);
    const AuditEvent event = storeEvent(
        u"store.rename"_s, {.id = found->id, .providerType = type, .name = link.effectiveName},
        {{u"previous_name"_s, found->name}});
    return withEffectsOf(tx, FirstFact::Name, {{.storeId = found->id, .event = event}});
}

/// Handles an agent that reports a different default mount. Changing the default moves permissions,
/// so normally we only record the report, and an administrator must confirm it. If nothing has used
/// or referred to the mount yet, we correct it without confirmation, even though a scoped grant
/// without `kv_mount` follows the default to the new mount.
AuditEvent handleChangedMount(storage::Transaction &tx, const api::Store &store)
{
    if (!storage::stores::mayCorrectMount(tx, store.id, store.reportedMount))
        return storeEvent(
            u"store.default_mount.report"_s, store,
            {{u"default_mount"_s, store.defaultMount}, {u"reported_mount"_s, store.reportedMount}});
    storage::stores::setDefaultMount(tx, store.id, store.reportedMount);
    return storeEvent(
        u"store.default_mount.set"_s, store,
        {{u"default_mount"_s, store.reportedMount}, {u"previous_mount"_s, store.defaultMount}});
}

} // namespace

AuditEvent storeEvent(const QString &action, const api::Store &store, QJsonObject metadata)
{
    metadata.insert(u"provider_type"_s, store.providerType);
    metadata.insert(u"name"_s, store.name);
    return {.action = action,
            .resource = u"store:"_s + core::toText(store.id),
            .metadata = std::move(metadata)};
}

std::optional<QJsonArray> withoutHealth(const std::optional<QJsonArray> &stores)
{
    if (!stores)
        return std::nullopt;
    QJsonArray plain;
    for (const QJsonValue one : *stores) {
        QJsonObject store = one.toObject();
        store.remove("trouble"_L1);
        store.remove("paused"_L1);
        plain.append(store);
    }
    return plain;
}

std::vector<AuditEvent> takeReportedStores(storage::Transaction &tx, const QUuid &agentId,
                                           const std::optional<QJsonArray> &stores,
                                           const std::optional<domain::ReportedStore> &listed)
{
    const auto agent = storage::store_links::lockAgent(tx, agentId);
    if (!agent)
        return {};
    const auto sent = stores ? stores : agent->stores;
    const auto known = storage::store_links::listKnown(tx, agentId);
    const auto reported = sent ? domain::reportedStoresFrom(*sent)
                               : domain::impliedStores(agentId, agent->scope, known, listed);
    domain::StoreLinks links = domain::linkStores({.id = agentId,
                                                   .scope = agent->scope,
                                                   .typesNeedingName = agent->typesNeedingName,
                                                   .sendsStores = sent.has_value(),
                                                   .hasSentStores = agent->stores.has_value()},
                                                  reported, known);

    std::vector<AuditEvent> events;
    for (domain::StoreLink &link : links.links) {
        // A new store gets automatic discovery only if the agent sends `stores`. With any other
        // agent, discoveries are still started manually.
        for (AuditEvent &event : prepareStore(tx, link, known, sent.has_value()))
            events.push_back(std::move(event));
    }
    storage::store_links::save(tx, agentId, sent, links);
    if (sent == agent->stores && events.empty())
        return events;
    for (AuditEvent &event : acceptFirstMounts(tx))
        events.push_back(std::move(event));
    for (const api::Store &store : storage::stores::listOtherMountsOf(tx, agentId))
        events.push_back(handleChangedMount(tx, store));
    return events;
}

std::vector<AuditEvent> acceptFirstMounts(storage::Transaction &tx)
{
    std::vector<StoreEvent> changes;
    for (const api::Store &store : storage::stores::acceptFirstMounts(tx))
        changes.push_back({.storeId = store.id,
                           .event = storeEvent(u"store.default_mount.set"_s, store,
                                               {{u"default_mount"_s, store.defaultMount}})});
    return withEffectsOf(tx, FirstFact::DefaultMount, changes);
}

} // namespace sb::services
