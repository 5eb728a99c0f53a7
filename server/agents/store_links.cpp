#include "server/agents/store_links.h"

#include "server/agents/store_naming.h"
#include "shared/api/location.h"
#include "shared/api/provider_types.h"

#include <algorithm>

namespace sb::domain {

using namespace Qt::StringLiterals;

namespace {

QString nameOrDefault(const QString &name)
{
    return name.isEmpty() ? QString(api::defaultStore) : name;
}

/// An empty name means the store with the empty alias or, failing that, the store `default`.
const KnownStore *storeWithName(const std::vector<KnownStore> &known, const QString &type,
                                const QString &name)
{
    const auto found = std::ranges::find_if(known, [&](const KnownStore &store) {
        return store.providerType == type && (store.name == name || store.aliases.contains(name));
    });
    if (found != known.end())
        return &*found;
    const auto named = std::ranges::find_if(known, [&](const KnownStore &store) {
        return store.providerType == type && store.name == nameOrDefault(name);
    });
    return named == known.end() ? nullptr : &*named;
}

const StoreServer *serverOf(const KnownStore &store, const QUuid &agentId)
{
    const auto found = std::ranges::find(store.servers, agentId, &StoreServer::agentId);
    return found == store.servers.end() ? nullptr : &*found;
}

bool isNameInScope(const AgentScope &scope, const QString &name)
{
    return !scope.clusters || scope.clusters->contains(nameOrDefault(name));
}

/// Returns the store `default` if it's the only one of its type, and the agent only serves it
/// because the server had to guess the agent's stores. The agent's first name for a store then
/// means this one.
const KnownStore *guessedStore(const ReportingAgent &agent, const QString &type,
                               const std::vector<KnownStore> &known)
{
    const auto isOfType = [&](const KnownStore &store) {
        return store.providerType == type && store.isInUse();
    };
    if (agent.hasSentStores || std::ranges::count_if(known, isOfType) != 1)
        return nullptr;
    const KnownStore &only = *std::ranges::find_if(known, isOfType);
    const StoreServer *own = serverOf(only, agent.id);
    return own && own->effectiveName.isEmpty() && api::isDefaultStore(only.name) ? &only : nullptr;
}

/// A store that the agent reports, and the known store that it resolves to. `store` is null if the
/// reported store is new.
struct WantedLink
{
    StoreLink link = {};
    const KnownStore *store = nullptr;
    /// The agent's present or former link to `store`. Null if the agent has never served `store`.
    const StoreServer *own = nullptr;
};

WantedLink wantedLinkOf(const ReportingAgent &agent, const ReportedStore &reported, bool isOnlyOne,
                        const std::vector<KnownStore> &known)
{
    const auto &names = agent.scope.clusters;
    const bool isNamedByScope = reported.name.isEmpty() && names && names->size() == 1;
    StoreLink link{.reported = reported,
                   .effectiveName = isNamedByScope ? names->first() : reported.name};
    const KnownStore *store = storeWithName(known, reported.providerType, link.effectiveName);
    if (!store && isOnlyOne && isNameInScope(agent.scope, link.effectiveName)) {
        store = guessedStore(agent, reported.providerType, known);
        link.namesStore = store && store->servers.size() == 1;
    }
    // If no store has the reported name, use the store that the agent has previously served under
    // that name.
    for (const KnownStore &each : known) {
        const StoreServer *own = serverOf(each, agent.id);
        if (!store && own && each.providerType == reported.providerType &&
            !reported.name.isEmpty() && own->reportedName == reported.name) {
            store = &each;
            link.effectiveName = own->effectiveName;
        }
    }
    if (!store)
        return {.link = link};
    link.storeId = store->id;
    return {.link = link, .store = store, .own = serverOf(*store, agent.id)};
}

/// Returns whether `one` loses its store to another entry in the same report. If an agent reports
/// two names that resolve to the same store, it actually has two different stores. The entry with
/// the store's current name wins or, failing that, the one with the name that the agent has used so
/// far.
bool isDisplaced(const WantedLink &one, const std::vector<WantedLink> &wanted)
{
    const QString &name = one.link.reported.name;
    return name != one.store->name && std::ranges::any_of(wanted, [&](const WantedLink &other) {
               const QString &rival = other.link.reported.name;
               return other.store == one.store && rival != name &&
                      (rival == one.store->name || name != one.own->reportedName);
           });
}

/// Returns the names of the stores of this type that the agent serves or has served, but does not
/// report now.
QStringList storesLeftOut(const ReportingAgent &agent, const QString &type,
                          const std::vector<WantedLink> &wanted,
                          const std::vector<KnownStore> &known)
{
    QStringList names;
    for (const KnownStore &store : known) {
        // Until an agent sends `stores`, its link to the store `default` is only a guess, so its
        // first report is allowed to omit that store.
        const bool isCertain =
            agent.hasSentStores || (agent.sendsStores && !api::isDefaultStore(store.name));
        if (isCertain && store.providerType == type && serverOf(store, agent.id) &&
            !std::ranges::contains(wanted, &store, &WantedLink::store))
            names.append(store.name);
    }
    return names;
}

/// Returns the name of a store of this type that the agent doesn't report, or an empty string. An
/// agent that wasn't created for specific names might really be connected to that store.
QString unreportedStore(const QString &type, const std::vector<WantedLink> &wanted,
                        const std::vector<KnownStore> &known)
{
    const auto found = std::ranges::find_if(known, [&](const KnownStore &store) {
        return store.providerType == type && store.isInUse() &&
               !std::ranges::contains(wanted, &store, &WantedLink::store);
    });
    return found == known.end() ? QString() : found->name;
}

/// Returns the reason why the agent can't be linked to the store, or an empty string if it can.
QString linkRefusalOf(const ReportingAgent &agent, const WantedLink &one,
                      const std::vector<WantedLink> &wanted, const std::vector<KnownStore> &known)
{
    const QString &type = one.link.reported.providerType;
    const QString &name = one.link.reported.name;
    if (one.link.isNamedByScope() && (agent.typesNeedingName.contains(type) ||
                                      (one.store && !one.own && one.store->isReportedByName)))
        return wrongNameNote(type, name, {one.link.effectiveName});
    const QStringList had = storesLeftOut(agent, type, wanted, known);
    // Under an earlier server version, an agent may have moved from the store `default` to a named
    // one. If it then stops reporting the name, it must not get its former store back, because the
    // former store's rules would then be applied to the named store.
    const bool goesBack = name.isEmpty() && agent.typesNeedingName.contains(type) && one.own &&
                          !one.own->isServing && !had.isEmpty();
    if (one.own && !goesBack)
        // NOLINTNEXTLINE(clang-analyzer-core.NonNullParamChecker): `own` is set only with `store`
        return isDisplaced(one, wanted) ? displacedNameNote(type, name, one.store->name)
                                        : QString();
    if (!had.isEmpty())
        return wrongNameNote(type, name, had);
    if (!isNameInScope(agent.scope, one.link.effectiveName))
        return wrongNameNote(type, name, *agent.scope.clusters);
    if (one.store && one.store->name != one.link.storeName())
        return foreignAliasNote(type, one.link.effectiveName, one.store->name);
    const QString other = agent.scope.clusters ? QString() : unreportedStore(type, wanted, known);
    return other.isEmpty() ? QString() : secondStoreNote(type, one.link.storeName(), other);
}

bool isSameStore(const StoreLink &one, const StoreLink &other)
{
    return one.storeId ? one.storeId == other.storeId
                       : one.reported.providerType == other.reported.providerType &&
                             one.storeName() == other.storeName();
}

} // namespace

QString StoreLink::storeName() const
{
    return nameOrDefault(effectiveName);
}

bool StoreLink::isNamedByScope() const
{
    return reported.name.isEmpty() && storeName() != api::defaultStore;
}

std::vector<ReportedStore> reportedStoresFrom(const QJsonArray &stores)
{
    std::vector<ReportedStore> reported;
    for (const QJsonValue store : stores) {
        const QString type = store["provider_type"_L1].toString();
        const QString name = store["cluster_name"_L1].toString();
        if (api::providerTypeNames().contains(type))
            reported.push_back({.providerType = type, .name = name});
    }
    return reported;
}

std::vector<ReportedStore> impliedStores(const QUuid &agentId, const AgentScope &scope,
                                         const std::vector<KnownStore> &known,
                                         const std::optional<ReportedStore> &listed)
{
    QStringList types = scope.providers.value_or(api::providerTypeNames());
    if (listed && !types.contains(listed->providerType))
        types.append(listed->providerType);
    std::vector<ReportedStore> implied;
    for (const QString &type : types) {
        QStringList names;
        for (const KnownStore &store : known) {
            const StoreServer *own = serverOf(store, agentId);
            if (store.providerType == type && own && own->isServing &&
                !own->effectiveName.isEmpty())
                names.append(own->effectiveName);
        }
        if (listed && listed->providerType == type && !names.contains(listed->name))
            names.append(listed->name);
        const bool isCertain =
            !names.isEmpty() || (scope.providers && api::providerTypeNames().contains(type));
        for (const QString &name :
             scope.clusters.value_or(names.isEmpty() ? QStringList{u""_s} : names))
            implied.push_back({.providerType = type, .name = name, .mayBeNew = isCertain});
    }
    return implied;
}

StoreLinks linkStores(ReportingAgent agent, const std::vector<ReportedStore> &reported,
                      const std::vector<KnownStore> &known)
{
    std::vector<WantedLink> wanted;
    for (const ReportedStore &store : reported) {
        const QString &type = store.providerType;
        const bool isOnlyOne =
            std::ranges::count(reported, type, &ReportedStore::providerType) == 1;
        if (!agent.scope.providers || agent.scope.providers->contains(type))
            wanted.push_back(wantedLinkOf(agent, store, isOnlyOne, known));
    }
    // If two entries resolve to the same store, the one that reports the name explicitly wins over
    // the one that takes it from the agent's scope.
    std::ranges::stable_partition(wanted, [](const WantedLink &one) {
        return one.link.effectiveName == one.link.reported.name;
    });
    StoreLinks result;
    QString advice;
    for (const WantedLink &one : wanted) {
        const ReportedStore &store = one.link.reported;
        if (!store.mayBeNew && (!one.store || one.store->isForgotten))
            continue;
        const QString refusal = linkRefusalOf(agent, one, wanted, known);
        // From now on, the agent must report a name for this type. Otherwise, an agent that was
        // refused could get the store by omitting the name, or just by waiting.
        if (agent.sendsStores && (!store.name.isEmpty() || !refusal.isEmpty()))
            agent.typesNeedingName.append(store.providerType);
        if (!refusal.isEmpty()) {
            result.note = refusal;
            result.isSettled = false;
            continue;
        }
        if (one.link.isNamedByScope()) {
            advice = missingNameNote(store.providerType, one.link.effectiveName);
        } else if (one.store && !one.link.namesStore &&
                   !storeWithName(known, store.providerType, store.name)) {
            advice = unknownNameNote(store.providerType, store.name, one.store->name);
            result.isSettled = false;
        }
        if (std::ranges::none_of(
                result.links, [&](const StoreLink &other) { return isSameStore(one.link, other); }))
            result.links.push_back(one.link);
    }
    result.typesNeedingName = agent.typesNeedingName;
    result.typesNeedingName.removeDuplicates();
    if (result.note.isEmpty())
        result.note = advice;
    return result;
}

} // namespace sb::domain
