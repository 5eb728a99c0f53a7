#include "cli/admin/workflow_roles.h"

#include "shared/api/workflow.h"

#include <QJsonArray>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString furtherGroups = u"further_groups"_s;
const QString idEnding = u"_id"_s;

/// Calls `visit` for each role reference, with the object that contains it, its key in file format,
/// and the object's JSON pointer. Returns the modified workflow.
QJsonObject withEachRole(
    QJsonObject workflow,
    const std::function<void(QJsonObject &, const QString &key, const QString &pointer)> &visit)
{
    api::forEachField<api::Workflow>([&](const auto &field) {
        if (field.name.endsWith("_role_id"_L1))
            visit(workflow, field.name.chopped(idEnding.size()), {});
    });
    if (!workflow.contains(furtherGroups))
        return workflow;
    QJsonArray groups;
    for (const QJsonValue &value : workflow.value(furtherGroups).toArray()) {
        QJsonObject group = value.toObject();
        visit(group, u"role"_s, u"/%1/%2"_s.arg(furtherGroups).arg(groups.size()));
        groups.append(group);
    }
    workflow.insert(furtherGroups, groups);
    return workflow;
}

} // namespace

std::vector<RoleReference> rolesOf(const QJsonObject &workflow)
{
    std::vector<RoleReference> roles;
    withEachRole(workflow, [&](QJsonObject &owner, const QString &key, const QString &pointer) {
        if (const QString role = owner.value(key).toString(); !role.isEmpty())
            roles.push_back({.pointer = pointer + u'/' + key, .role = role});
    });
    return roles;
}

QJsonObject withRolesRenamed(QJsonObject workflow, const RoleTranslation &renamed)
{
    return withEachRole(std::move(workflow),
                        [&](QJsonObject &owner, const QString &key, const QString &) {
                            if (owner.value(key).isString())
                                owner.insert(key, renamed(owner.value(key).toString()));
                        });
}

QJsonObject withRoleNames(QJsonObject workflow, const RoleTranslation &nameOf)
{
    return withEachRole(std::move(workflow),
                        [&](QJsonObject &owner, const QString &key, const QString &) {
                            owner.insert(key, nameOf(owner.take(key + idEnding).toString()));
                            owner.remove(key + u"_name"_s);
                        });
}

QJsonObject withRoleIds(QJsonObject workflow, const RoleTranslation &idOf)
{
    return withEachRole(std::move(workflow),
                        [&](QJsonObject &owner, const QString &key, const QString &) {
                            if (const QString role = owner.take(key).toString(); !role.isEmpty())
                                owner.insert(key + idEnding, idOf(role));
                        });
}

} // namespace sb::cli
