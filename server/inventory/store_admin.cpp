#include "server/inventory/store_admin.h"

#include "server/agents/store_health.h"
#include "server/agents/store_link_repository.h"
#include "server/agents/store_reports.h"
#include "server/agents/store_repository.h"
#include "server/inventory/discovery.h"
#include "server/inventory/mount_rules.h"
#include "server/inventory/secret_identity_repository.h"
#include "server/inventory/secret_state_repository.h"
#include "server/inventory/store_merge_repository.h"
#include "server/locks/lock_repository.h"
#include "server/platform/common/location.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/visible_text.h"
#include "server/policies/policy_rule_repository.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QJsonArray>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;
using ChangedStore = api::WithEffect<api::Store>;

namespace {

QStringList namesOf(const api::Store &store)
{
    return QStringList{store.name} + store.aliases;
}

/// Fails if a rule uses one of `names`. If the store lost that name, the rule would stop protecting
/// anything, and nobody would notice.
Result<void> checkNoRuleUses(Transaction &tx, const api::Store &store, const QStringList &names)
{
    constexpr qsizetype maxNamed = 5;
    const QStringList rules = storage::policies::rulesNamingStore(tx, store.providerType, names);
    if (rules.isEmpty())
        return {};
    QStringList named = rules.mid(0, maxNamed);
    if (rules.size() > maxNamed)
        named.append(u"%1 more"_s.arg(rules.size() - maxNamed));
    return failure(
        ErrorCode::Conflict,
        u"The store's name is still used in %1. Change or remove that reference first. %2"_s.arg(
            core::enumeration(named),
            names.contains(store.name) ? u"If the store was only renamed, use “sbctl store "
                                         u"rename”, which keeps its rules."_s
                                       : u"For a protected folder, run “sbctl protect” again."_s));
}

/// Fails if a lock file covers the store. Such a store can't be renamed, because signed orders use
/// the store name from the lock file.
Result<void> checkHasNoLock(const storage::StoreRow &store)
{
    const domain::StoreLocks locks = storage::storeLocksFrom(store.locks);
    if (std::ranges::all_of(locks, [](const auto &one) { return one.places.empty(); }))
        return {};
    return failure(ErrorCode::Conflict,
                   u"The store %1 is covered by a lock file, so it cannot be renamed."_s.arg(
                       core::quoted(store.name)));
}

Result<void> checkMayMerge(const storage::StoreRow &store, const storage::StoreRow &other,
                           const api::StoreNameEdit &edit)
{
    if (store.agentCount > 0 && other.agentCount > 0)
        return failure(
            ErrorCode::Conflict,
            u"The name %1 belongs to another store, and both stores have agents. If they are the "
            u"same store, first configure all of the agents with the same store name."_s.arg(
                core::quoted(edit.name)));
    if (!edit.merge)
        return failure(ErrorCode::Conflict,
                       u"The name %1 belongs to another store%2. If they are the same store, merge "
                       u"them with “sbctl store rename --merge”."_s.arg(
                           core::quoted(edit.name),
                           other.isForgotten ? u", which was forgotten"_s : QString()));
    return checkHasNoLock(other);
}

/// The rules that use `names` will start to apply to other secrets, so if there are any, the caller
/// must be allowed to edit rules.
Result<void> checkMayMoveRules(Transaction &tx, const domain::Caller &caller,
                               const api::Store &store, const QStringList &names)
{
    using namespace model::permissions;
    if ((caller.holdsGlobally(policyEdit) && caller.holdsGlobally(userRoleEdit)) ||
        storage::store_links::kindsOfRules(tx, store.providerType, names).isEmpty())
        return {};
    return failure(core::Error{
        .code = ErrorCode::MissingPermission,
        .message = u"A policy, target or grant uses this name and would then apply to different "
                   u"secrets, so you also need the policy.edit and user_role.edit permissions."_s,
        .auditAction = u"store.rename"_s,
        .auditResource = u"store:"_s + core::toText(store.id)});
}

/// Checks that the rename is allowed. Returns the other store that already has the new name, if
/// there is one.
Result<std::optional<storage::StoreRow>> checkRename(Transaction &tx, const domain::Caller &caller,
                                                     const storage::StoreRow &store,
                                                     const api::StoreNameEdit &edit)
{
    const auto holder = storage::store_links::findHolder(tx, store.providerType, edit.name);
    const auto other =
        holder && holder != store.id ? storage::stores::find(tx, *holder) : std::nullopt;
    if (store.isForgotten && (!other || other->isForgotten))
        return failure(
            ErrorCode::Conflict,
            u"This store has been forgotten, so it can only be merged into one that hasn't been."_s);
    QStringList gained;
    if (other)
        gained = namesOf(store) + namesOf(*other);
    else if (!store.aliases.contains(edit.name))
        gained = {edit.name};
    auto allowed = checkHasNoLock(store);
    if (allowed && other)
        allowed = checkMayMerge(store, *other, edit);
    if (allowed)
        allowed = checkMayMoveRules(tx, caller, store, gained);
    if (!allowed)
        return failure(allowed);
    return other;
}

/// Returns the store whose agents and settings remain after `renamed` is merged with `other`.
QUuid servedOf(const storage::StoreRow &renamed, const storage::StoreRow &other)
{
    return other.agentCount > 0 || renamed.isForgotten || renamed.awaitsAgent ? other.id
                                                                              : renamed.id;
}

} // namespace

api::Store StoreAdmin::withNotes(const storage::StoreRow &row) const
{
    api::Store store = static_cast<const api::Store &>(row);
    domain::judgeMounts(store, row.agentMounts);
    const domain::StoreLocks locks = storage::storeLocksFrom(row.locks);
    store.nameNote = domain::nameNoteOf(row.naming);
    store.lockText = domain::lockText(locks);
    store.lockNote = domain::lockNote(locks);
    store.discoveryNote = QStringList{domain::mountErrorsText(row.mountErrors), row.discoveryNote}
                              .join(u' ')
                              .trimmed();
    if (store.autoDiscover && store.agentCount > 0 && !row.canBeDiscovered)
        store.discoveryNote =
            u"Its agents report no name for it, and cannot list a store without one. Upgrade them, or set their SB_CLUSTER_NAME."_s;
    if (store.autoDiscover) {
        const auto interval = domain::discoveryInterval(row.discoverIntervalSeconds,
                                                        m_discoverInterval, row.lastFound);
        store.discoverEverySeconds =
            static_cast<int>(std::chrono::ceil<std::chrono::seconds>(interval).count());
    }
    return store;
}

Result<api::Store> StoreAdmin::findStore(Transaction &tx, const QUuid &id) const
{
    const auto row = storage::stores::find(tx, id);
    if (!row || row->isForgotten)
        return notFound(u"store");
    return withNotes(*row);
}

Result<api::Store> StoreAdmin::lockStore(Transaction &tx, const QUuid &id) const
{
    if (!storage::stores::lock(tx, id))
        return notFound(u"store");
    return findStore(tx, id);
}

Result<domain::Page<api::Store>> StoreAdmin::list(const domain::PageRequest &page,
                                                  bool withForgotten) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) -> Result<domain::Page<api::Store>> {
        const auto rows = storage::stores::list(tx, page, withForgotten);
        domain::Page<api::Store> stores{.next = rows.next};
        for (const storage::StoreRow &row : rows.items)
            stores.items.push_back(withNotes(row));
        return stores;
    });
}

Result<api::Store> StoreAdmin::get(const QUuid &id) const
{
    return m_unitOfWork.readOnce([&](Transaction &tx) { return findStore(tx, id); });
}

Result<api::Store> StoreAdmin::setDiscovery(const domain::CallContext &call, const QUuid &id,
                                            const api::Store &edit) const
{
    const int given = edit.discoverIntervalSeconds.value_or(0);
    if (given != 0 && (given < api::minDiscoverSeconds || given > api::maxDiscoverSeconds))
        return failure(
            ErrorCode::InvalidValue,
            u"must be 0, or between %1 and %2 seconds (1 day)"_s.arg(api::minDiscoverSeconds)
                .arg(api::maxDiscoverSeconds),
            u"/discover_interval_seconds"_s);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<MaybeAudited<api::Store>> {
        const auto store = lockStore(tx, id);
        if (!store)
            return failure(store);
        const int before = store->discoverIntervalSeconds.value_or(0);
        const int seconds = edit.discoverIntervalSeconds.value_or(before);
        if (store->autoDiscover == edit.autoDiscover && seconds == before)
            return MaybeAudited<api::Store>{.value = *store};
        storage::stores::setDiscovery(tx, id, edit.autoDiscover,
                                      seconds == 0 ? std::nullopt : std::optional(seconds));
        return MaybeAudited<api::Store>{
            .value = findStore(tx, id).value(),
            .events = {storeEvent(u"store.discovery.set"_s, *store,
                                  {{u"auto_discover"_s, edit.autoDiscover},
                                   {u"discover_interval_seconds"_s, seconds}})}};
    });
}

Result<ChangedStore> StoreAdmin::confirmMount(const domain::CallContext &call, const QUuid &id,
                                              const QString &mount) const
{
    return m_unitOfWork.writeRules(
        call, [&](Transaction &tx) -> Result<MaybeAudited<ChangedStore>> {
            const auto store = lockStore(tx, id);
            if (!store)
                return failure(store);
            if (!mount.isEmpty() && mount == store->defaultMount)
                return MaybeAudited<ChangedStore>{.value = ChangedStore{*store}};
            if (store->reportedMount.isEmpty())
                return failure(ErrorCode::Conflict,
                               u"There is nothing to confirm because this store's agents do not "
                               u"all report the same new default mount."_s);
            if (mount != store->reportedMount)
                return failure(ErrorCode::Conflict,
                               u"This store's agents report %1 as the default mount, not %2."_s.arg(
                                   core::quoted(store->reportedMount), core::quoted(mount)));
            storage::stores::setDefaultMount(tx, id, mount);
            return MaybeAudited<ChangedStore>{
                .value = ChangedStore{findStore(tx, id).value()},
                .events = {storeEvent(
                    u"store.default_mount.set"_s, *store,
                    {{u"default_mount"_s, mount}, {u"previous_mount"_s, store->defaultMount}})}};
        });
}

Result<ChangedStore> StoreAdmin::rename(const domain::CallContext &call, const QUuid &id,
                                        const api::StoreNameEdit &edit) const
{
    for (const QString &fault :
         {domain::validateClusterName(edit.name), domain::validateVisible(edit.name)}) {
        if (!fault.isEmpty())
            return failure(ErrorCode::InvalidValue, fault, u"/name"_s);
    }
    return m_unitOfWork.writeRules(
        call, [&](Transaction &tx) -> Result<MaybeAudited<ChangedStore>> {
            storage::store_links::lockNames(tx);
            const auto store = storage::stores::find(tx, id);
            if (!store)
                return notFound(u"store");
            if (store->name == edit.name && !store->isForgotten)
                return MaybeAudited<ChangedStore>{.value = ChangedStore{withNotes(*store)}};
            const auto checked = checkRename(tx, call.actor, *store, edit);
            if (!checked)
                return failure(checked);
            const std::optional<storage::StoreRow> &other = *checked;
            // Keep the older store. A merge rewrites every request and job of the deleted store,
            // and the older one usually has far more of them.
            const QUuid kept = other && other->createdAt < store->createdAt ? other->id : id;
            QJsonObject metadata{{u"previous_name"_s, store->name}};
            if (other) {
                const QUuid gone = kept == id ? other->id : id;
                storage::store_merges::merge(tx, gone, kept, servedOf(*store, *other));
                metadata.insert(u"merged_store_id"_s, core::toText(gone));
            }
            storage::store_links::rename(tx, kept, edit.name);
            storage::secret_identity::moveInto(tx, kept, std::nullopt, edit.name);
            if (storage::store_merges::hasRivalTargets(tx, kept))
                return failure(
                    ErrorCode::Conflict,
                    u"This would put the same secrets in two environments, whose targets use "
                    u"different store names. Remove one of the targets first."_s);
            api::Store renamed = findStore(tx, kept).value();
            std::vector<AuditEvent> events{storeEvent(u"store.rename"_s, renamed, metadata)};
            if (other)
                events.append_range(m_afterMerge(tx, kept));
            return MaybeAudited<ChangedStore>{.value = ChangedStore{std::move(renamed)},
                                              .events = std::move(events)};
        });
}

Result<api::Store> StoreAdmin::dropAlias(const domain::CallContext &call, const QUuid &id,
                                         const QString &alias) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<api::Store>> {
        storage::store_links::lockNames(tx);
        const auto store = findStore(tx, id);
        if (!store)
            return failure(store);
        if (!store->aliases.contains(alias))
            return failure(ErrorCode::Conflict,
                           u"%1 is not an alias for this store."_s.arg(core::quoted(alias)));
        if (const auto free = checkNoRuleUses(tx, *store, {alias}); !free)
            return failure(free);
        if (const auto agent = storage::store_links::findAgentUsing(tx, id, alias)) {
            const QString advice =
                agent->mustBeReplaced
                    ? u"Agent %1 was created for this alias and cannot be reassigned. Create a "
                      u"replacement agent with --store %2, then revoke %1."_s
                    : u"Agent %1 still reports this alias. Change the name to %2 in its SB_CLUSTER_NAME or stores file, then restart it."_s;
            return failure(ErrorCode::Conflict,
                           advice.arg(core::quoted(agent->agentName), core::quoted(store->name)));
        }
        storage::store_links::dropAlias(tx, id, alias);
        return Audited<api::Store>(
            findStore(tx, id).value(),
            storeEvent(u"store.alias.drop"_s, *store, {{u"alias"_s, alias}}));
    });
}

Result<bool> StoreAdmin::forget(const domain::CallContext &call, const QUuid &id) const
{
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<bool>> {
        storage::store_links::lockNames(tx);
        const auto store = lockStore(tx, id);
        if (!store)
            return failure(store);
        if (store->agentCount > 0)
            return failure(
                ErrorCode::Conflict,
                u"Agent %1 still serves this store. Revoke the agent, or remove the store from its "
                u"settings."_s.arg(core::quoted(store->agents.front().name)));
        if (const auto free = checkNoRuleUses(tx, *store, namesOf(*store)); !free)
            return failure(free);
        // Check for temporary database users that haven't been removed yet. Forgetting the store
        // ends both the attempts to remove them and the alert about them.
        const storage::UnremovedUsers users = storage::stores::unremovedUsers(tx, id);
        if (users.lastEnd && users.names.isEmpty())
            return failure(
                ErrorCode::Conflict,
                u"Vault may still know the leases of database users whose removal was "
                "confirmed by hand. Start an agent that can revoke them, or wait until "
                "they expire at %1."_s.arg(QString::fromLatin1(core::toTextTs(*users.lastEnd))));
        if (users.lastEnd)
            return failure(ErrorCode::Conflict,
                           u"%1 Start an agent that can remove them, or wait until they expire at "
                           "%2."_s.arg(domain::unremovedUsersText(users.names),
                                       QString::fromLatin1(core::toTextTs(*users.lastEnd))));
        storage::secret_states::forget(tx, *store);
        storage::stores::forget(tx, id);
        QJsonObject metadata{{u"secret_count"_s, store->secretCount}};
        if (!users.names.isEmpty())
            metadata.insert(u"unremoved_database_users"_s, QJsonArray::fromStringList(users.names));
        return Audited<bool>(true, storeEvent(u"store.delete"_s, *store, metadata));
    });
}

} // namespace sb::services
