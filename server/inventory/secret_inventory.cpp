#include "server/inventory/secret_inventory.h"

#include "server/agents/agent_targeting.h"
#include "server/platform/common/not_found.h"
#include "server/projects/environment_repository.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

Result<void> checkAgentScope(const domain::Caller &agent, const domain::DiscoveryReport &report)
{
    const auto scope = domain::agentScopeFromStored(
        QJsonDocument::fromJson(agent.agentScopeJson.toUtf8()).object());
    if (domain::mayServe(scope, agent.id,
                         {.provider = report.providerType, .cluster = report.clusterName}))
        return {};
    return failure(core::Error{
        .code = ErrorCode::OutOfScope,
        .message = u"The scope of this agent does not cover this provider type in this cluster."_s,
        .auditAction = u"discovery.upsert"_s,
        .auditResource = u"cluster:"_s + report.clusterName});
}

QJsonObject metadataOf(const domain::DiscoveryReport &report)
{
    QJsonObject metadata{{u"provider_type"_s, report.providerType},
                         {u"count"_s, static_cast<qint64>(report.items.size())}};
    if (!report.notListed.isEmpty())
        metadata.insert(u"not_listed"_s, static_cast<qint64>(report.notListed.size()));
    return metadata;
}

/// A scope with an unknown key or an empty value covers nothing.
bool canCover(const domain::Scope &scope)
{
    return std::all_of(scope.begin(), scope.end(), [](const auto &rule) {
        return domain::scopeKeys().contains(rule.first) && !rule.second.isEmpty();
    });
}

} // namespace

storage::SecretViewer secretViewerOf(const domain::Caller &identity)
{
    using model::permissions::secretList;
    storage::SecretViewer viewer{.all = identity.holdsGlobally(secretList)};
    if (viewer.all || !identity.holdsSomewhere(secretList))
        return viewer;
    for (const domain::Grant &grant : identity.grants) {
        if (!grant.permissions.contains(secretList) || !canCover(grant.scope))
            continue;
        QJsonObject scope;
        for (const auto &[key, value] : grant.scope)
            scope.insert(key, value);
        // Several roles are often granted with the same scope.
        if (!viewer.scopes.contains(scope))
            viewer.scopes.append(scope);
    }
    return viewer;
}

Result<std::vector<QUuid>> SecretInventory::report(const domain::CallContext &call,
                                                   const domain::DiscoveryReport &report) const
{
    if (const auto served = checkAgentScope(call.actor, report); !served)
        return failure(served);
    if (report.items.empty() && report.notListed.isEmpty())
        return std::vector<QUuid>{};
    const auto sightings = domain::foldedByRef(report.items);
    return m_unitOfWork.write(call, [&](Transaction &tx) -> Result<Audited<std::vector<QUuid>>> {
        const auto idsByRef = storage::secrets::upsert(tx, report, sightings);
        storage::secrets::excuse(tx, report, report.notListed);
        std::vector<QUuid> ids;
        ids.reserve(report.items.size());
        for (const domain::SecretSighting &item : report.items)
            ids.push_back(idsByRef.at(item.secretRef));
        return Audited<std::vector<QUuid>>(
            std::move(ids), AuditEvent{.action = u"discovery.upsert"_s,
                                       .resource = u"cluster:"_s + report.clusterName,
                                       .metadata = metadataOf(report)});
    });
}

Result<storage::SecretPage> SecretInventory::list(const domain::CallContext &call,
                                                  const storage::SecretFilter &filter,
                                                  const storage::SecretPageRequest &page) const
{
    const storage::SecretViewer viewer = secretViewerOf(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<storage::SecretPage> {
        // The cursor stays valid even when its secret is no longer visible to the caller.
        if (page.after && !storage::secrets::find(tx, {.all = true}, *page.after))
            return failure(ErrorCode::InvalidQuery,
                           u"must come from the Link header of an earlier response"_s, u"cursor"_s);
        storage::SecretPage secrets = storage::secrets::list(tx, viewer, filter, page);
        addProjectEnvironments(tx, secrets.items);
        return secrets;
    });
}

Result<api::DiscoveredSecret> SecretInventory::get(const domain::CallContext &call,
                                                   const QUuid &id) const
{
    const storage::SecretViewer viewer = secretViewerOf(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::DiscoveredSecret> {
        auto secret = storage::secrets::find(tx, viewer, id);
        if (!secret)
            return notVisible(u"secret");
        std::vector<api::DiscoveredSecret> found{std::move(*secret)};
        addProjectEnvironments(tx, found);
        return std::move(found.front());
    });
}

void SecretInventory::addProjectEnvironments(Transaction &tx,
                                             std::vector<api::DiscoveredSecret> &secrets) const
{
    QStringList refs;
    for (const api::DiscoveredSecret &secret : secrets)
        refs.append(secret.secretRef);
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    for (api::DiscoveredSecret &secret : secrets) {
        const domain::ScopeTarget place = domain::placeOf(secret, claims);
        secret.projectId = place.projectId;
        secret.environment = place.environment;
    }
}

} // namespace sb::services
