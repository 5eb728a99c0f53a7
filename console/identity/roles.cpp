#include "console/forms/record_form.h"
#include "console/pages/records.h"
#include "console/tables/columns.h"
#include "shared/model/permission.h"

#include <iterator>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Role;

namespace {

QString rolePermissionsText(const Role &role)
{
    if (role.permissions.size() == std::ssize(model::permissionCatalogue()))
        return tr("all permissions");
    return role.permissions.isEmpty() ? tr("none") : role.permissions.join(u", "_s);
}

QString explainedPermissions(const Role &role)
{
    QStringList allowed;
    for (const QString &key : role.permissions) {
        const model::Permission *known = model::findPermission(key);
        allowed.append(known ? u"%1 — %2"_s.arg(key, known->description) : key);
    }
    return allowed.isEmpty() ? tr("none") : allowed.join(u'\n');
}

QString originText(const Role &role)
{
    return role.isSystem ? tr("built-in") : tr("custom");
}

std::vector<Column<Role>> roleColumns()
{
    return {nameColumn(u"name"_s, tr("Name"), 176, &Role::name),
            {.id = u"permissions"_s,
             .title = tr("Permissions"),
             .text = rolePermissionsText,
             .width = 400,
             .less =
                 [](const Role &left, const Role &right) {
                     return left.permissions.size() < right.permissions.size();
                 },
             .toolTip = [](const Role &role) { return role.permissions.join(u'\n'); },
             .exact = [](const Role &role) { return role.permissions.join(u' '); }},
            textColumn(u"description"_s, tr("Description"), 240, &Role::description),
            textColumn(u"origin"_s, tr("Type"), 88, originText),
            timeColumn(u"updated"_s, tr("Last changed"), 136, &Role::updatedAt)};
}

std::vector<Fact> roleFacts(const Role &role)
{
    return {{tr("Description"), role.description},
            {tr("Permissions"), explainedPermissions(role)},
            {tr("Type"), role.isSystem ? tr("built-in, cannot be removed") : tr("custom")},
            {tr("Last changed"), exactText(role.updatedAt)}};
}

Confirmation roleRemoval(const Role &role)
{
    return {.title = tr("Remove role “%1”?").arg(oneLine(role.name)),
            .what = tr("All users with this role lose its permissions at once."),
            .action = tr("&Remove role"),
            .name = role.name};
}

} // namespace

PageEntry rolesPage()
{
    return pageOf({.id = u"roles"_s,
                   .title = tr("Roles"),
                   .icon = u"roles"_s,
                   .permission = model::permissions::roleEdit},
                  roles);
}

Record<Role> roles(Session &session, NameDirectory & /*names*/)
{
    const auto form = [&](const Role &role, QWidget *parent) {
        return editRole(session, role, parent);
    };
    return {
        .one = tr("role"),
        .many = tr("roles"),
        .empty = {.title = tr("No roles"),
                  .detail = tr("A role is a set of permissions for users.")},
        .columns = roleColumns(),
        .title = &Role::name,
        .facts = roleFacts,
        .list = callOf(session, &BrokerApis::roles, &client::RoleApi::list),
        .creation = {.name = u"newRole"_s,
                     .text = tr("Create &role…"),
                     .what = tr("A set of permissions for users"),
                     .dialog = form,
                     .notice = always(tr("The role was created."))},
        .actions = {
            {.name = u"editRole"_s,
             .text = tr("&Edit role…"),
             .what = tr("Changes apply at once to all users with this role"),
             .icon = u"settings"_s,
             .dialog = form,
             .notice =
                 [](const Role &role) { return tr("The role “%1” was changed.").arg(role.name); },
             .isUsual = true},
            {.name = u"deleteRole"_s,
             .text = tr("Re&move role…"),
             .what = tr("Also removes it from all users"),
             .question = roleRemoval,
             .call = callById(session, &BrokerApis::roles, &client::RoleApi::remove),
             .notice =
                 [](const Role &role) { return tr("The role “%1” was removed.").arg(role.name); },
             .isShown = [](const Role &role) { return !role.isSystem; },
             .isDangerous = true}}};
}

FormDialog *editRole(Session &session, const Role &role, QWidget *parent)
{
    const bool isNew = role.id.isNull();
    auto *form = new RecordForm<Role>(
        u"editRoleDialog"_s, isNew ? tr("Create role") : tr("Edit role “%1”").arg(role.name),
        isNew ? tr("&Create role") : tr("&Save"), role, parent);
    if (isNew) {
        form->line(
            u"name"_s, tr("&Name"), &Role::name,
            {.tip = tr("Shown where the role is granted"), .whenEmpty = tr("Enter a name.")});
    }
    form->line(u"description"_s, tr("&Description"), &Role::description,
               {.tip = tr("Optional. Tells administrators what the role is for")});
    form->permissions(
        u"permissions"_s, tr("&Permissions"), &Role::permissions, session.user().permissions,
        // With the frame of the window.
        isNew ? 270 : 240,
        {.hint = isNew ? tr("You can only select permissions that you have yourself.")
                       : tr("Changes apply at once to all users with this role. You can only "
                            "select permissions that you have yourself.")});
    return form->start(780,
                       {.get = callOf(session, &BrokerApis::roles, &client::RoleApi::get),
                        .create = callOf(session, &BrokerApis::roles, &client::RoleApi::create),
                        .replace = callOf(session, &BrokerApis::roles, &client::RoleApi::replace)});
}

} // namespace sb::console
