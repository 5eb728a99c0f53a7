#include "server/inventory/secret_inventory.h"

#include "server/agents/store_link_repository.h"
#include "server/inventory/secret_text.h"
#include "server/platform/common/not_found.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/common/selector_keys.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_rules.h"
#include "server/projects/secret_name_repository.h"
#include "shared/api/provider_types.h"
#include "shared/core/clock.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::services {

using namespace Qt::StringLiterals;
using core::ErrorCode;
using core::failure;
using core::Result;
using storage::Transaction;

namespace {

/// A scope with an unknown key or an empty value covers nothing.
bool canCover(const domain::Scope &scope)
{
    return std::all_of(scope.begin(), scope.end(), [](const auto &rule) {
        return domain::scopeKeys().contains(rule.first) && !rule.second.isEmpty();
    });
}

/// Secret rows only have their store's current name, so for each scope that uses an alias, this
/// adds a copy with the current name.
storage::SecretViewer withCurrentStoreNames(Transaction &tx, storage::SecretViewer viewer)
{
    const QJsonArray scopes = viewer.scopes;
    QStringList names;
    for (const QJsonValue scope : scopes) {
        if (scope[domain::clusterKey].isString())
            names.append(scope[domain::clusterKey].toString());
    }
    for (const storage::StoreAlias &former : storage::store_links::listAliases(tx, names)) {
        for (const QJsonValue one : scopes) {
            QJsonObject scope = one.toObject();
            if (scope.value(domain::clusterKey) != former.alias ||
                scope.value(domain::providerKey).toString(former.providerType) !=
                    former.providerType)
                continue;
            scope.insert(domain::clusterKey, former.name);
            scope.insert(domain::providerKey, former.providerType);
            viewer.scopes.append(scope);
        }
    }
    return viewer;
}

storage::SecretFilter withRenamedStores(Transaction &tx, storage::SecretFilter filter)
{
    if (!filter.clusterName)
        return filter;
    QStringList ids;
    for (const auto &former : storage::store_links::listAliases(tx, {*filter.clusterName}))
        ids.append(core::toText(former.storeId));
    if (!ids.isEmpty())
        filter.renamedStores = ids;
    return filter;
}

storage::SecretFilter withSecretNamesParsed(Transaction &tx, storage::SecretFilter filter)
{
    if (filter.words.isEmpty())
        return filter;
    const api::NameSearch search = storage::secret_names::load(tx).searchFor(filter.words);
    if (search.words != filter.words)
        filter.typedWords = filter.words;
    filter.words = search.words;
    filter.typeInName = search.providerType;
    filter.storeInName = search.storeId;
    return filter;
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
        for (const QJsonValue scope : domain::scopesForQuery(grant.scope)) {
            // Skip duplicates, because several roles are often granted with the same scope.
            if (!viewer.scopes.contains(scope))
                viewer.scopes.append(scope);
        }
    }
    return viewer;
}

bool isVisibleFolder(Transaction &tx, const domain::Caller &identity,
                     const domain::ScopeTarget &place)
{
    if (!place.storeId || !api::factsOf(place.location.providerType).hasFolders ||
        !identity.holdsSomewhere(model::permissions::secretList))
        return false;
    const auto first = storage::secrets::findFirstBelow(tx, *place.storeId, place.location);
    return first &&
           storage::secrets::find(tx, withCurrentStoreNames(tx, secretViewerOf(identity)), *first);
}

Result<storage::SecretPage> SecretInventory::list(const domain::CallContext &call,
                                                  const storage::SecretFilter &filter,
                                                  const storage::SecretPageRequest &page) const
{
    const storage::SecretViewer viewer = secretViewerOf(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<storage::SecretPage> {
        // The cursor stays valid even when its secret is no longer visible to the caller.
        if (page.after && !storage::secrets::exists(tx, *page.after))
            return failure(ErrorCode::InvalidQuery,
                           u"must come from the Link header of an earlier response"_s, u"cursor"_s);
        const storage::SecretFilter wanted =
            withSecretNamesParsed(tx, withRenamedStores(tx, filter));
        storage::SecretPage secrets =
            storage::secrets::list(tx, withCurrentStoreNames(tx, viewer), wanted, page);
        describe(tx, secrets.items);
        if (filter.withKeys)
            storage::secrets::addMatchingKeys(tx, secrets.items, wanted.words + wanted.typedWords);
        return secrets;
    });
}

Result<api::DiscoveredSecret> SecretInventory::get(const domain::CallContext &call,
                                                   const QUuid &id) const
{
    const storage::SecretViewer viewer = secretViewerOf(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) -> Result<api::DiscoveredSecret> {
        auto secret = storage::secrets::find(tx, withCurrentStoreNames(tx, viewer), id);
        if (!secret)
            return notVisible(u"secret");
        std::vector<storage::ListedSecret> found{std::move(*secret)};
        describe(tx, found);
        return api::DiscoveredSecret(std::move(found.front()));
    });
}

api::SecretsSummary SecretInventory::summary(const domain::CallContext &call) const
{
    const storage::SecretViewer viewer = secretViewerOf(call.actor);
    return m_unitOfWork.read([&](Transaction &tx) {
        api::SecretsSummary counted = storage::secrets::summarise(
            tx, withCurrentStoreNames(tx, viewer), core::SystemClock().now());
        counted.text = domain::alarmsText(counted);
        counted.watchNote = domain::unwatchedText(
            storage::environments::findUnwatched(tx, domain::scopesOf(call.actor)));
        return counted;
    });
}

void SecretInventory::describe(Transaction &tx, std::vector<storage::ListedSecret> &secrets) const
{
    QStringList refs;
    for (const storage::ListedSecret &secret : secrets)
        refs.append(secret.secretRef);
    const auto claims = storage::environments::listClaimsOn(tx, refs);
    const core::Timestamp now = core::SystemClock().now();
    for (storage::ListedSecret &secret : secrets) {
        const api::Location location = domain::placeOf(secret, {}).location;
        const auto *claim = domain::winningClaim(claims, location);
        if (claim) {
            secret.projectId = claim->projectId;
            secret.environment = claim->environment;
            secret.projectName = claim->projectName;
            secret.environmentType = claim->environmentType;
        }
        const domain::Due due = domain::dueOf(secret.dates, claim ? claim->maxAgeSeconds : 0);
        domain::setDates(secret, secret.dates, due);
        secret.tags = domain::secretTags({.due = due,
                                          .isMissing = secret.status == api::SecretStatus::Missing,
                                          .isDeleted = secret.isDeleted,
                                          .changeWaits = secret.changeWaits.has_value(),
                                          .isChangedOutside = secret.changedOutsideAt.has_value()},
                                         now);
    }
}

} // namespace sb::services
