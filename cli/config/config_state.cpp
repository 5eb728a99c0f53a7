#include "cli/config/config_state.h"

#include "cli/admin/workflow_roles.h"
#include "cli/config/config_grants.h"
#include "cli/config/spelling.h"
#include "cli/core/own_permissions.h"
#include "cli/terminal/stop.h"
#include "shared/api/object_json.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"

#include <algorithm>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

QString keyOf(StepObject object, const QString &text)
{
    return nounOf(object) + u':' + text;
}

/// Copies the named members. An absent one becomes an empty string.
QJsonObject picked(const QJsonObject &given, const QStringList &names)
{
    QJsonObject object;
    for (const QString &name : names)
        object.insert(name, given.contains(name) ? given.value(name) : QJsonValue(QString()));
    return object;
}

/// Removes members that are empty strings. In the API an absent member means "none".
QJsonObject withoutEmpty(QJsonObject object)
{
    for (const QString &name : object.keys()) {
        if (object.value(name).isString() && object.value(name).toString().isEmpty())
            object.remove(name);
    }
    return object;
}

QJsonArray targetsFrom(const QJsonArray &given)
{
    QJsonArray targets;
    for (const QJsonValue &target : given)
        targets.append(picked(target.toObject(), {"provider_type"_L1, "cluster_name"_L1,
                                                  "kv_mount"_L1, "secret_ref_prefix"_L1}));
    return targets;
}

QJsonArray targetsTo(const QJsonArray &wanted)
{
    QJsonArray targets;
    for (const QJsonValue &value : wanted) {
        QJsonObject target = withoutEmpty(value.toObject());
        // Keep this member even if it's empty, because an empty prefix means all secrets.
        target.insert(u"secret_ref_prefix"_s, value.toObject().value("secret_ref_prefix"_L1));
        targets.append(target);
    }
    return targets;
}

} // namespace

QString ConfigState::idOf(StepObject object, const QString &name) const
{
    return m_ids.value(keyOf(object, name));
}

QString ConfigState::nameOf(StepObject object, const QString &id) const
{
    return m_names.value(keyOf(object, id));
}

void ConfigState::remember(StepObject object, const QString &name, const QString &id)
{
    m_ids.insert(keyOf(object, name), id);
    m_names.insert(keyOf(object, id), name);
}

void ConfigState::rememberAll(StepObject object, const QJsonArray &list)
{
    for (const QJsonValue &value : list) {
        const QJsonObject one = value.toObject();
        const QString name = one.value("name"_L1).toString();
        remember(object, name, one.value("id"_L1).toString());
        if (one.value("is_system"_L1).toBool())
            m_kept.append(keyOf(object, name));
        if (object == StepObject::Role && one.value("is_emergency_role"_L1).toBool())
            m_emergencyTexts.insert(name, one.value("workflow_text"_L1).toString());
    }
}

QJsonObject ConfigState::named(QJsonObject selector) const
{
    const QString project = nameOf(StepObject::Project, selector.value("project_id"_L1).toString());
    // A deleted project has no name, so its id is kept.
    if (!project.isEmpty()) {
        selector.remove(u"project_id"_s);
        selector.insert(u"project"_s, project);
    }
    return selector;
}

QJsonObject ConfigState::withIds(QJsonObject selector) const
{
    if (selector.contains("project"_L1))
        selector.insert(u"project_id"_s,
                        idOf(StepObject::Project, selector.take(u"project"_s).toString()));
    return selector;
}

QJsonObject ConfigState::mappingFrom(const QJsonObject &given) const
{
    QJsonObject mapping =
        picked(given, {"application_name"_L1, "application_namespace"_L1, "project_name"_L1});
    mapping.insert(u"endpoint"_s, m_endpoints.key(given.value("argocd_endpoint_id"_L1).toString()));
    QJsonObject selector = picked(given, {"provider_type"_L1, "secret_ref_prefix"_L1,
                                          "cluster_name"_L1, "project_id"_L1, "environment"_L1});
    mapping.insert(u"selector"_s, named(withoutEmpty(selector)));
    return mapping;
}

ConfigDocument ConfigState::named(ConfigDocument wanted) const
{
    for (const auto &[list, member] :
         {std::pair(&wanted.policies, u"selector"_s), std::pair(&wanted.mappings, u"selector"_s),
          std::pair(&wanted.grants, u"scope"_s), std::pair(&wanted.groupRoles, u"scope"_s)}) {
        if (!*list)
            continue;
        for (QJsonValueRef value : **list) {
            QJsonObject object = value.toObject();
            object.insert(member, named(object.value(member).toObject()));
            value = object;
        }
    }
    if (wanted.stores) {
        for (QJsonValueRef value : *wanted.stores) {
            QJsonObject store = value.toObject();
            const QString key = storeName(store);
            if (idOf(StepObject::Store, key).isEmpty() && m_storeAliases.contains(key))
                store.insert(u"name"_s, m_storeAliases.value(key));
            value = store;
        }
    }
    return spelledAsIn(m_document, std::move(wanted));
}

QJsonObject ConfigState::fromServer(StepObject object, const QJsonObject &given) const
{
    switch (object) {
    case StepObject::Role:
    case StepObject::Store:
        return picked(given, memberNames(object));
    case StepObject::Workflow:
        return picked(
            withRoleNames(given,
                          [this](const QString &id) { return nameOf(StepObject::Role, id); }),
            memberNames(object));
    case StepObject::Policy: {
        QJsonObject read = picked(given, memberNames(object));
        read.insert(u"workflow"_s,
                    nameOf(StepObject::Workflow, given.value("workflow_id"_L1).toString()));
        read.insert(u"selector"_s, named(given.value("selector"_L1).toObject()));
        return read;
    }
    case StepObject::Project:
        return picked(given, {"name"_L1, "owner_team_id"_L1, "status"_L1});
    case StepObject::Mapping:
        return mappingFrom(given);
    case StepObject::Grant: {
        QJsonObject grant{
            {u"role"_s, nameOf(StepObject::Role, given.value("role_id"_L1).toString())},
            {u"user"_s, m_emails.value(given.value("user_id"_L1).toString())},
            {u"scope"_s, named(given.value("scope"_L1).toObject())}};
        if (const auto end = core::timestampFromText(given.value("ends_at"_L1).toString()))
            grant.insert(u"until"_s, QString::fromLatin1(core::toTextTs(*end)));
        return grant;
    }
    case StepObject::GroupRole:
        return {{u"role"_s, nameOf(StepObject::Role, given.value("role_id"_L1).toString())},
                {u"group"_s, given.value("group_name"_L1)},
                {u"scope"_s, named(given.value("scope"_L1).toObject())}};
    case StepObject::Environment:
        break;
    }
    QJsonObject read = picked(given, memberNames(object));
    read.insert(u"targets"_s, targetsFrom(given.value("targets"_L1).toArray()));
    read.insert(u"watch"_s, completeWatch(given.value("watch"_L1).toObject()));
    return read;
}

QJsonObject ConfigState::toServer(StepObject object, const QJsonObject &wanted) const
{
    QJsonObject sent = withoutEmpty(wanted);
    switch (object) {
    case StepObject::Workflow:
        return withRoleIds(sent,
                           [this](const QString &name) { return idOf(StepObject::Role, name); });
    case StepObject::Policy: {
        sent.insert(u"workflow_id"_s,
                    idOf(StepObject::Workflow, sent.take(u"workflow"_s).toString()));
        sent.insert(u"selector"_s, withIds(wanted.value("selector"_L1).toObject()));
        break;
    }
    case StepObject::Environment:
        sent.insert(u"targets"_s, targetsTo(wanted.value("targets"_L1).toArray()));
        break;
    case StepObject::Mapping:
        sent = withoutEmpty(withIds(wanted.value("selector"_L1).toObject()));
        for (const QLatin1StringView member :
             {"application_name"_L1, "application_namespace"_L1, "project_name"_L1}) {
            if (!wanted.value(member).toString().isEmpty())
                sent.insert(member, wanted.value(member));
        }
        sent.insert(u"argocd_endpoint_id"_s,
                    m_endpoints.value(wanted.value("endpoint"_L1).toString()));
        break;
    case StepObject::Grant:
        sent = {{u"user_id"_s, m_users.value(wanted.value("user"_L1).toString())},
                {u"role_id"_s, idOf(StepObject::Role, wanted.value("role"_L1).toString())},
                {u"scope"_s, withIds(wanted.value("scope"_L1).toObject())}};
        if (const QString until = wanted.value("until"_L1).toString(); until == "never"_L1)
            sent.insert(u"never_ends"_s, true);
        else if (!until.isEmpty())
            sent.insert(u"ends_at"_s, until);
        break;
    case StepObject::GroupRole:
        return {{u"group_name"_s, wanted.value("group"_L1)},
                {u"role_id"_s, idOf(StepObject::Role, wanted.value("role"_L1).toString())},
                {u"scope"_s, withIds(wanted.value("scope"_L1).toObject())}};
    case StepObject::Role:
    case StepObject::Project:
    case StepObject::Store:
        sent.remove(u"environments"_s);
        break;
    }
    return sent;
}

ConfigState ConfigState::fetch(Session &session, Grants grants)
{
    ConfigState state;
    state.fetchCaller(session);
    const auto list = [&](StepObject object, const char *route, std::optional<QJsonArray> &into) {
        const QJsonArray all = fetchAll(session, contract::pathOf(route));
        state.rememberAll(object, all);
        QJsonArray objects;
        for (const QJsonValue &one : all)
            objects.append(state.fromServer(object, one.toObject()));
        into = objects;
    };
    ConfigDocument &document = state.m_document;
    list(StepObject::Role, routes::roles, document.roles);
    list(StepObject::Workflow, routes::workflows, document.workflows);
    list(StepObject::Project, routes::projects, document.projects);
    list(StepObject::Policy, routes::policies, document.policies);
    const auto environments = fetchAll(session, contract::pathOf(routes::environments));

    QHash<QString, QJsonArray> ofProject;
    for (const QJsonValue &value : environments) {
        const QJsonObject one = value.toObject();
        const QString project =
            state.nameOf(StepObject::Project, one.value("project_id"_L1).toString());
        state.remember(StepObject::Environment, joined(project, one.value("name"_L1).toString()),
                       one.value("id"_L1).toString());
        ofProject[project].append(state.fromServer(StepObject::Environment, one));
    }
    QJsonArray withEnvironments;
    for (const QJsonValue &value : *document.projects) {
        QJsonObject project = value.toObject();
        project.insert(u"environments"_s, ofProject.value(project.value("name"_L1).toString()));
        withEnvironments.append(project);
    }
    document.projects = withEnvironments;
    state.fetchMappings(session);
    if (grants == Grants::Read)
        state.fetchGrants(session);
    return state;
}

/// Mirrors the logic of domain::scopesOf and domain::maySeeEnvironment in the server.
void ConfigState::requireFullView() const
{
    const bool isApiToken = !m_caller.sessionExpiresAt;
    bool hasGrant = false;
    for (const api::Grant &grant : m_caller.grants) {
        if (isApiToken && std::ranges::none_of(grant.permissions, [&](const QString &permission) {
                return m_caller.may(permission);
            }))
            continue;
        if (!grant.scope.contains(u"project_id"_s) && !grant.scope.contains(u"environment"_s))
            return;
        hasGrant = true;
    }
    stop((hasGrant ? u"You can only see the projects and environments within your grants' scopes"_s
                   : u"You can't see any policies, projects or environments"_s) +
             u", so the result would be wrong or incomplete. Use an account with an unscoped "
             u"grant. A role with only the agent.list permission is enough."_s,
         exit_codes::forbidden);
}

void ConfigState::fetchStores(Session &session)
{
    QJsonArray stores;
    for (const QJsonValue &one : fetchAll(session, contract::pathOf(routes::stores))) {
        remember(StepObject::Store, storeName(one.toObject()), one["id"_L1].toString());
        for (const QJsonValue &alias : one["aliases"_L1].toArray())
            m_storeAliases.insert(joined(one["provider_type"_L1].toString(), alias.toString()),
                                  one["name"_L1].toString());
        stores.append(fromServer(StepObject::Store, one.toObject()));
    }
    m_document.stores = stores;
}

void ConfigState::fetchCaller(Session &session)
{
    const auto response = session.exchange({.path = contract::pathOf(routes::me)});
    if (!response.document)
        stop(u"The response is empty."_s, exit_codes::refused);
    m_caller =
        orStop(api::objectFrom<api::SignedInUser>(response.document->root()), exit_codes::refused);
    const auto me = [&] { return response.document->root().toQJson(); };
    m_mayListUsers = mayList(routes::users, me);
    m_mayListStores = mayList(routes::stores, me);
}

/// Fetches the grants of all users. Does nothing unless the caller may list users, which is also
/// the permission needed to list their grants.
void ConfigState::fetchGrants(Session &session)
{
    if (!m_mayListUsers)
        return;
    const auto users = fetchAll(session, contract::pathOf(routes::users));
    const auto grants = fetchAll(session, contract::pathOf(routes::userRoles));
    for (const QJsonValue &user : users) {
        m_users.insert(user["email"_L1].toString(), user["id"_L1].toString());
        m_emails.insert(user["id"_L1].toString(), user["email"_L1].toString());
    }
    std::map<QString, QJsonObject> all;
    std::map<QString, QJsonObject> leftovers;
    for (const QJsonValue &one : grants) {
        const QJsonObject grant = fromServer(StepObject::Grant, one.toObject());
        const bool isLeftover =
            one["outlasts_group"_L1].toBool() && !all.contains(grantName(grant));
        // Skip the grant if its user or role was created after we fetched them, or if it comes from
        // a group.
        if (grant.value("user"_L1).toString().isEmpty() ||
            grant.value("role"_L1).toString().isEmpty() ||
            (one["from_group"_L1].toBool() && !isLeftover))
            continue;
        remember(StepObject::Grant, grantName(grant), one["id"_L1].toString());
        (isLeftover ? leftovers : all).emplace(grantName(grant), grant);
    }
    m_document.grants = grantSection(all);
    m_leftoverGrants = grantSection(leftovers);
    fetchGroupRoles(session);
}

void ConfigState::fetchGroupRoles(Session &session)
{
    const auto roles = fetchAll(session, contract::pathOf(routes::groupRoles));
    std::map<QString, QJsonObject> all;
    for (const QJsonValue &one : roles) {
        const QJsonObject role = fromServer(StepObject::GroupRole, one.toObject());
        remember(StepObject::GroupRole, grantName(role), one["id"_L1].toString());
        all.emplace(grantName(role), role);
    }
    m_document.groupRoles = grantSection(all);
}

void ConfigState::fetchMappings(Session &session)
{
    // If GitOps is disabled, its routes return 404.
    const auto probe =
        session.tryGet(contract::pathOf(routes::argocdEndpoints), {{u"limit"_s, u"1"_s}});
    if (!probe && probe.error().status == 404)
        return;
    (void)session.orStop(probe);
    const auto endpoints = fetchAll(session, contract::pathOf(routes::argocdEndpoints));
    const auto mappings = fetchAll(session, contract::pathOf(routes::gitopsAppMappings));
    for (const QJsonValue &value : endpoints)
        m_endpoints.insert(value.toObject().value("name"_L1).toString(),
                           value.toObject().value("id"_L1).toString());
    QJsonArray objects;
    for (const QJsonValue &value : mappings) {
        const QJsonObject mapping = fromServer(StepObject::Mapping, value.toObject());
        remember(StepObject::Mapping, mappingName(mapping),
                 value.toObject().value("id"_L1).toString());
        objects.append(mapping);
    }
    m_document.mappings = objects;
}

} // namespace sb::cli
