#include "shared/api/store_names.h"

#include "shared/api/location.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>
#include <set>

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

/// Returns the clusters that the agent is limited to. Empty if its scope allows all of them.
QStringList clustersInScope(const Agent &agent)
{
    for (const auto key : {"clusters"_L1, "cluster"_L1, "cluster_name"_L1}) {
        if (agent.scope.contains(key))
            return agent.scope.value(key).toVariant().toStringList();
    }
    return {};
}

} // namespace

QStringList storeNameWarnings(const std::vector<Agent> &agents)
{
    // Agent names, keyed by store type and then by store name.
    std::map<QString, std::map<QString, QStringList>> agentNames;
    std::set<QString> unclearTypes;
    for (const Agent &agent : agents) {
        if (agent.status == AgentStatus::Revoked)
            continue;
        const QStringList clusters = clustersInScope(agent);
        for (const AgentStore &store : agent.stores) {
            const bool isNamedByScope = store.clusterName.isEmpty() && clusters.size() == 1;
            const QString name = isNamedByScope ? clusters.first() : store.clusterName;
            agentNames[store.providerType][name.isEmpty() ? QString(defaultStore) : name].append(
                agent.name);
            if (clusters.isEmpty() && std::ranges::count(agent.stores, store.providerType,
                                                         &AgentStore::providerType) == 1)
                unclearTypes.insert(store.providerType);
        }
    }
    QStringList warnings;
    for (const QString &type : unclearTypes) {
        QStringList stores;
        for (const auto &[name, ofStore] : agentNames[type])
            stores.append(u"%1 (%2)"_s.arg(core::quoted(name), ofStore.join(u", "_s)));
        if (stores.size() > 1)
            warnings.append(
                u"The %1 agents report %2 stores: %3. Use the same SB_CLUSTER_NAME for all agents "
                u"that serve the same store. If these are different stores, create each agent with "
                u"--store."_s.arg(type, QString::number(stores.size()), core::enumeration(stores)));
    }
    return warnings;
}

} // namespace sb::api
