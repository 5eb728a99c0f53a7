#include "cli/config/config_calls.h"

#include "shared/api/no_role.h"
#include "shared/contract/routes.h"
#include "shared/core/uuid_text.h"

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

/// Returns a PUT call that replaces a single member, for objects whose other members can't change.
StepCall replacing(const char *route, const QString &id, const QString &member,
                   const QJsonObject &object)
{
    return {.method = "PUT"_ba,
            .path = contract::pathOf(route, {id}),
            .body = {{member, object.value(member)}}};
}

StepCall watching(const QString &environmentId, const ConfigStep &step)
{
    return {.method = "PUT"_ba,
            .path = contract::pathOf(routes::environmentWatch, {environmentId}),
            .body = step.after.value("watch"_L1).toObject()};
}

StepCall creationOf(const ConfigState &state, const ConfigStep &step)
{
    QJsonObject body = state.toServer(step.object, step.after);
    if (step.object == StepObject::Environment) {
        body.remove(u"targets"_s);
        body.remove(u"watch"_s);
        body.insert(u"project_id"_s, state.idOf(StepObject::Project, firstOf(step.name)));
    }
    return {.method = "POST"_ba,
            .path = contract::pathOf(routesOf(step.object).all),
            .body = std::move(body)};
}

/// Returns the follow-up calls for what can't be set at creation: an environment's targets and
/// watch.
std::vector<StepCall> completionsOf(const ConfigState &state, const ConfigStep &step)
{
    std::vector<StepCall> calls;
    if (step.object != StepObject::Environment)
        return calls;
    const QString id = state.idOf(step.object, step.name);
    const QJsonObject chosen = withoutDefaults(step.object, step.after);
    if (chosen.contains("targets"_L1))
        calls.push_back(replacing(routes::environmentTargets, id, u"targets"_s,
                                  state.toServer(step.object, step.after)));
    if (chosen.contains("watch"_L1))
        calls.push_back(watching(id, step));
    return calls;
}

/// Returns the call that updates or deletes the object. `state` must know its ID.
StepCall changeOf(const ConfigState &state, const ConfigStep &step)
{
    const QString id = state.idOf(step.object, step.name);
    const bool isDeleted = step.kind == StepKind::Delete;
    // Projects are archived instead of deleted.
    if (step.object == StepObject::Project)
        return replacing(routes::projectStatus, id, u"status"_s,
                         isDeleted ? QJsonObject{{u"status"_s, u"archived"_s}} : step.after);
    if (isDeleted)
        return {.method = "DELETE"_ba, .path = contract::pathOf(routesOf(step.object).one, {id})};
    QJsonObject after = state.toServer(step.object, step.after);
    if (step.object == StepObject::Grant)
        return creationOf(state, step);
    if (step.object == StepObject::Store)
        return replacing(routes::storeDiscovery, id, u"auto_discover"_s, after);
    if (step.before.value("watch"_L1) != step.after.value("watch"_L1))
        return watching(id, step);
    if (step.object == StepObject::Environment)
        return step.before.value("type"_L1) == step.after.value("type"_L1)
                   ? replacing(routes::environmentTargets, id, u"targets"_s, after)
                   : replacing(routes::environmentType, id, u"type"_s, after);
    if (!step.before.value("emergency_role"_L1).toString().isEmpty() &&
        !after.contains("emergency_role_id"_L1))
        after.insert(u"emergency_role_id"_s, api::noRoleId());
    // Send cleared strings explicitly, because the server keeps the old value of an omitted member.
    // Skip roles, which are sent as IDs.
    for (const QString &member : step.before.keys()) {
        if (!step.before.value(member).toString().isEmpty() && step.after.value(member) == ""_L1 &&
            !member.endsWith("_role"_L1))
            after.insert(member, u""_s);
    }
    return {.method = "PUT"_ba,
            .path = contract::pathOf(routesOf(step.object).one, {id}),
            .body = after};
}

} // namespace

ObjectRoutes routesOf(StepObject object)
{
    switch (object) {
    case StepObject::Role:
        return {routes::roles, routes::role, nounOf(object)};
    case StepObject::Workflow:
        return {routes::workflows, routes::workflow, nounOf(object)};
    case StepObject::Policy:
        return {routes::policies, routes::policy, nounOf(object)};
    case StepObject::Project:
        return {routes::projects, routes::project, nounOf(object)};
    case StepObject::Mapping:
        return {routes::gitopsAppMappings, routes::gitopsAppMapping, nounOf(object)};
    case StepObject::Grant:
        return {routes::userRoles, routes::userRole, nounOf(object)};
    case StepObject::GroupRole:
        return {routes::groupRoles, routes::groupRole, nounOf(object)};
    case StepObject::Store:
        return {routes::stores, routes::store, nounOf(object)};
    case StepObject::Environment:
        break;
    }
    return {routes::environments, routes::environment, nounOf(object)};
}

void StepScript::add(std::size_t index, const ConfigStep &step, const QByteArray &entityTag)
{
    if (step.kind != StepKind::Create) {
        QJsonObject condition;
        if (!entityTag.isEmpty())
            condition.insert(u"if_match"_s, QString::fromLatin1(entityTag));
        return addCall(index, changeOf(m_state, step), condition);
    }
    const QString id = core::toText(QUuid::createUuid());
    addCall(index, creationOf(m_state, step), {{u"new_id"_s, id}});
    m_state.remember(step.object, step.name, id);
    for (const StepCall &completion : completionsOf(m_state, step))
        addCall(index, completion);
}

QByteArray StepScript::body(QJsonObject members) const
{
    members.insert(u"calls"_s, m_calls);
    return QJsonDocument(members).toJson(QJsonDocument::Compact);
}

void StepScript::addCall(std::size_t index, const StepCall &call, QJsonObject members)
{
    members.insert(u"method"_s, QString::fromLatin1(call.method));
    members.insert(u"path"_s, call.path);
    members.insert(u"body"_s, call.body);
    m_bytes += QJsonDocument(members).toJson(QJsonDocument::Compact).size();
    m_calls.append(members);
    m_steps.push_back(index);
}

} // namespace sb::cli
