#include "server/identity/roles/access_results.h"

#include "server/identity/oidc/group_role_repository.h"
#include "server/identity/roles/holding_repository.h"
#include "server/identity/roles/role_repository.h"
#include "server/identity/roles/user_role_repository.h"
#include "server/identity/roles/workflow_ability_repository.h"
#include "server/identity/users/user_repository.h"
#include "server/platform/common/permission_rules.h"
#include "server/platform/common/prefix_lint.h"
#include "server/platform/common/selector_keys.h"
#include "server/platform/common/sentence_text.h"
#include "server/projects/environment_repository.h"
#include "server/projects/project_repository.h"
#include "server/projects/project_rules.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>

namespace sb::services {

using namespace Qt::StringLiterals;
using storage::Transaction;

namespace {

api::LintFinding findingAboutAccess(const QString &warning)
{
    return {.code = api::LintCode::MisleadingGrant, .detail = warning};
}

QString remarkIfDisabled(const api::User &user)
{
    return user.enabled ? QString() : u" Roles have no effect while the account is disabled."_s;
}

std::set<api::Scope> scopesOfGroup(Transaction &tx, const api::GroupRole &grant)
{
    std::set<api::Scope> scopes;
    for (const api::GroupRole &each : storage::group_roles::listOfRole(tx, grant.roleId)) {
        if (each.group == grant.group)
            scopes.insert(each.scope);
    }
    return scopes;
}

QUuid projectOf(const api::Scope &scope)
{
    const auto named = scope.find(domain::projectKey);
    return named == scope.end() ? QUuid() : QUuid(named->second);
}

/// Returns the scope with its store's current name, since it may use an alias.
api::Scope withCurrentStoreName(Transaction &tx, api::Scope scope)
{
    const auto type = scope.find(domain::providerKey);
    const auto store = scope.find(domain::clusterKey);
    if (type != scope.end() && store != scope.end())
        store->second = storage::environments::withTodaysName(
                            tx, {.providerType = type->second, .clusterName = store->second})
                            .clusterName.value();
    return scope;
}

} // namespace

std::map<api::Scope, QString> AccessResults::placeOfEach(const std::set<api::Scope> &scopes) const
{
    const auto ownScopes = domain::scopesOf(m_call.actor);
    std::vector<QUuid> visible;
    for (const api::Scope &scope : scopes) {
        if (const QUuid id = projectOf(scope); !id.isNull() && domain::maySeeProject(ownScopes, id))
            visible.push_back(id);
    }
    auto names = storage::projects::namesOf(m_tx, visible);
    std::map<api::Scope, QString> places;
    for (const api::Scope &scope : scopes)
        places.emplace(scope, domain::grantPlaceText(scope, names[projectOf(scope)]));
    return places;
}

QString AccessResults::placeOf(const api::Scope &scope) const
{
    return placeOfEach({scope}).at(scope);
}

QString AccessResults::placesOf(const std::set<api::Scope> &scopes) const
{
    QStringList places;
    for (const auto &[scope, place] : placeOfEach(scopes))
        places.append(place);
    return places.join(u", and "_s);
}

QString AccessResults::nameOf(const api::User &user) const
{
    return domain::maySeePeople(m_call.actor) ? core::quoted(user.email) : u"The user"_s;
}

QString AccessResults::namesOf(const QStringList &addresses) const
{
    return domain::maySeePeople(m_call.actor) ? domain::someNamesText(addresses)
                                              : domain::countText(addresses.size(), u"user"_s);
}

std::vector<domain::PlacedGrant> AccessResults::holdingsOf(const QUuid &userId,
                                                           const std::optional<QUuid> &roleId) const
{
    auto holdings = storage::holdings::ofUser(m_tx, userId, roleId);
    std::set<api::Scope> scopes;
    for (const domain::PlacedGrant &each : holdings)
        scopes.insert(each.grant.scope);
    const auto places = placeOfEach(scopes);
    for (domain::PlacedGrant &each : holdings)
        each.place = places.at(each.grant.scope);
    return holdings;
}

QString AccessResults::sentence(const api::User &user, const QString &verb,
                                const std::vector<domain::PlacedGrant> &holdings) const
{
    std::map<QString, std::vector<domain::PlacedGrant>> byRole;
    for (const domain::PlacedGrant &each : holdings)
        byRole[each.roleName].push_back(each);
    const bool seesPeople = domain::maySeePeople(m_call.actor);
    QStringList roles;
    for (const auto &role : byRole)
        roles.append(domain::heldRoleText(role.second, seesPeople));
    const QString name = domain::withDoubledBraces(nameOf(user));
    if (roles.isEmpty())
        return u"%1 has no roles."_s.arg(name);
    return u"%1 %2 %3.%4"_s.arg(name, verb, roles.join(u"; "_s),
                                seesPeople ? remarkIfDisabled(user) : QString());
}

api::AccessResult AccessResults::review(GivenRole given,
                                        std::vector<api::LintFinding> &findings) const
{
    const api::Role &role = given.role;
    findings = domain::lintPrefix(given.scope);
    api::AccessResult result;
    storage::workflowAbilitiesOf(m_tx, {role.id}).value(role.id).copyTo(result);
    const api::Scope folder = storage::holdings::folderOf(m_tx, role.id);
    result.isBeyondFolder =
        !folder.empty() && !domain::staysInFolder(withCurrentStoreName(m_tx, given.scope),
                                                  withCurrentStoreName(m_tx, folder));
    if (result.isBeyondFolder)
        result.warnings.append(
            u"The role %1 is meant for approvals %2, but this grant applies %3."_s.arg(
                core::quoted(role.name), placeOf(folder),
                given.scope.empty() ? u"everywhere"_s
                                    : u"%1, which may be broader"_s.arg(placeOf(given.scope))));
    if (const QString idle = domain::validateScopedRole(role, given.scope); !idle.isEmpty()) {
        result.warnings.append(idle);
        result.shortfalls.append(idle);
    }
    for (const QString &warning : std::as_const(result.warnings))
        findings.push_back(findingAboutAccess(warning));

    given.scopes.erase(given.scope);
    if (!given.scopes.empty()) {
        result.warnings.append(u"%1 also has the role %2 %3. Grants are additive, so this one does "
                               u"not narrow or replace that access."_s.arg(
                                   given.holder, core::quoted(role.name), placesOf(given.scopes)));
        // A series of changes moves a grant by adding the new one before it removes the old one.
        // The overlap is then temporary, so it isn't worth a finding.
        if (!m_call.isPartOfSeries)
            findings.push_back(findingAboutAccess(result.warnings.last()));
    }
    if (given.isNew && given.scope.empty())
        result.probableScope = given.scopes.size() == 1 ? *given.scopes.begin() : folder;
    return result;
}

api::GrantResponse AccessResults::granted(const api::UserRole &grant, const api::Role &role,
                                          bool isNew) const
{
    const api::User user = storage::users::find(m_tx, grant.userId).value().user;
    const auto holdings = holdingsOf(grant.userId, grant.roleId);
    api::GrantResponse response;
    static_cast<api::UserRole &>(response) = grant;
    GivenRole given{.role = role, .scope = grant.scope, .isNew = isNew, .holder = nameOf(user)};
    bool isEndless = false;
    const domain::PlacedGrant *own = nullptr;
    for (const domain::PlacedGrant &each : holdings) {
        given.scopes.insert(each.grant.scope);
        isEndless = isEndless || (each.grant.scope == grant.scope && !each.grant.endsAt);
        if (each.grant.id == grant.id)
            own = &each;
    }
    if (own && domain::maySeePeople(m_call.actor))
        response.fromGroups = own->grant.fromGroups;
    api::AccessResult result = review(std::move(given), response.warnings);
    // Don't suggest a scope that the user has through a group, because a direct grant there would
    // outlast the membership.
    if (std::ranges::any_of(holdings, [&](const domain::PlacedGrant &each) {
            return each.grant.fromGroup && each.grant.scope == result.probableScope;
        }))
        result.probableScope.clear();
    // The grant may expire while this call is running.
    result.text = holdings.empty() ? u"The grant has already expired."_s
                                   : sentence(user, u"now has"_s, holdings);
    if (grant.endsAt && isEndless) {
        result.warnings.append(
            u"The end date has no effect while the user has the role %1 through a group. Remove "
            u"the user from the group as well."_s.arg(core::quoted(role.name)));
        response.warnings.push_back(findingAboutAccess(result.warnings.last()));
    } else if (own && user.enabled && domain::maySeePeople(m_call.actor)) {
        result.summary = domain::grantSummary(user.name(), role, *own);
    }
    response.access = std::move(result);
    return response;
}

api::GroupRoleResponse AccessResults::granted(const api::GroupRole &grant, const api::Role &role,
                                              bool isNew) const
{
    api::GroupRoleResponse response;
    static_cast<api::GroupRole &>(response) = grant;
    const auto scopes = scopesOfGroup(m_tx, grant);
    api::AccessResult result = review({.role = role,
                                       .scope = grant.scope,
                                       .isNew = isNew,
                                       .holder = u"The group %1"_s.arg(core::quoted(grant.group)),
                                       .scopes = scopes},
                                      response.warnings);
    response.workflowText = result.workflowText;
    response.isEmergencyRole = result.isEmergencyRole.value_or(false);
    const auto sizes = storage::holdings::groupSizes(m_tx);
    // Report this under `shortfalls` rather than `warnings`, because `sbctl user invite` tests its
    // role on a made-up group, which would always trigger the warning.
    if (!sizes.contains(grant.group))
        result.shortfalls.append(domain::emptyGroupWarning(
            grant.group, domain::maySeePeople(m_call.actor) ? sizes.keys() : QStringList()));
    result.text = domain::withDoubledBraces(domain::groupRoleSentence(
        grant.group, sizes.value(grant.group), role.name, placesOf(scopes)));
    response.access = std::move(result);
    return response;
}

api::AccessResult AccessResults::revoked(const api::UserRole &grant) const
{
    const api::User user = storage::users::find(m_tx, grant.userId).value().user;
    const auto holdings = holdingsOf(grant.userId, grant.roleId);
    if (holdings.empty())
        return {.text = domain::withDoubledBraces(u"%1 no longer has the role %2."_s.arg(
                    nameOf(user),
                    core::quoted(storage::roles::find(m_tx, grant.roleId).value().name)))};
    const bool hasGroup = std::ranges::any_of(
        holdings, [](const domain::PlacedGrant &each) { return !each.grant.fromGroups.isEmpty(); });
    return {
        .text = sentence(user, u"still has"_s, holdings),
        .warnings = {
            hasGroup
                ? u"The grant was removed, but the user still has the role through a group. Remove "
                  u"the role from the group, or remove the user from the group."_s
                : u"The grant was removed, but the user still has the role through another grant."_s}};
}

api::AccessResult AccessResults::revoked(const api::GroupRole &grant) const
{
    const QString role = core::quoted(storage::roles::find(m_tx, grant.roleId).value().name);
    const QString group = domain::maySeePeople(m_call.actor)
                              ? u"The group %1"_s.arg(core::quoted(grant.group))
                              : u"The group"_s;
    if (const auto scopes = scopesOfGroup(m_tx, grant); !scopes.empty())
        return {
            .text = domain::withDoubledBraces(
                u"%1 still has the role %2 %3."_s.arg(group, role, placesOf(scopes))),
            .warnings = {
                u"The grant was removed, but the group still has the role in another scope."_s}};
    api::AccessResult result{
        .text = domain::withDoubledBraces(u"%1 no longer has the role %2."_s.arg(group, role))};
    const QStringList keepers = storage::holdings::addressesWith(m_tx, grant.roleId, grant.group);
    if (!keepers.isEmpty())
        result.warnings.append(u"In this group, %1 still %2 the role."_s.arg(
            namesOf(keepers), keepers.size() == 1 ? u"has"_s : u"have"_s));
    return result;
}

api::AccessResult AccessResults::ofUser(const QUuid &userId) const
{
    return {.text = sentence(storage::users::find(m_tx, userId).value().user, u"has"_s,
                             holdingsOf(userId, std::nullopt))};
}

api::AccessResult AccessResults::ofRole(const QUuid &roleId) const
{
    if (!domain::maySeeGrants(m_call.actor))
        return {.text = u"This affects everyone with the role."_s};
    const QStringList holders = storage::holdings::addressesWith(m_tx, roleId);
    return {.text = domain::withDoubledBraces(u"This affects %1."_s.arg(
                holders.isEmpty() ? u"no users yet"_s : namesOf(holders)))};
}

api::AccessResponse
responseToRemoval(Transaction &tx, const domain::CallContext &call,
                  const std::function<api::AccessResult(const AccessResults &)> &describe)
{
    if (call.isPartOfSeries)
        return {};
    return {.access = describe(AccessResults(tx, call))};
}

} // namespace sb::services
