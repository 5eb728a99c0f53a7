#include "console/forms/record_form.h"
#include "console/identity/people.h"
#include "console/pages/access_notice.h"
#include "console/tables/columns.h"
#include "console/texts/permission_text.h"
#include "shared/contract/routes.h"
#include "shared/model/permission.h"

namespace sb::console {

using namespace Qt::StringLiterals;
using api::Role;
using Kind = NameDirectory::Kind;

namespace {

QString originText(const Role &role)
{
    return role.isSystem ? tr("built-in") : tr("custom");
}

std::vector<Column<Role>> roleColumns()
{
    Column<Role> name = nameColumn(u"name"_s, tr("Name"), 176, &Role::name);
    name.isFirstOrder = true;
    name.less = [](const Role &left, const Role &right) {
        return left.isSystem != right.isSystem
                   ? right.isSystem
                   : QString::localeAwareCompare(left.name, right.name) < 0;
    };
    return {
        name,
        {.id = u"permissions"_s,
         .title = tr("Permissions"),
         .text =
             [](const Role &role) { return model::abilitiesOf(role.permissions).join(u", "_s); },
         .exact = [](const Role &role) { return role.permissions.join(u' '); }},
        textColumn(u"description"_s, tr("Description"), 240, &Role::description),
        textColumn(u"origin"_s, tr("Type"), 88, originText),
        timeColumn(u"updated"_s, tr("Last updated"), 136, &Role::updatedAt)};
}

/// Returns the note shown below the role's name. A role without permissions only exists to be used
/// in rules, so its note counts those rules.
QString rolePurpose(const Role &role, const NameDirectory &names)
{
    if (role.isEmergencyRole)
        return role.description.isEmpty() && role.permissions.isEmpty()
                   ? tr("Approve alone in an emergency")
                   : tr("Approve alone in an emergency. %1")
                         .arg(role.description.isEmpty()
                                  ? oneLine(permissionsText(role.permissions))
                                  : withoutFullStop(role.description));
    if (!role.description.isEmpty())
        return withoutFullStop(role.description);
    const QString allowed = oneLine(permissionsText(role.permissions));
    if (!role.permissions.isEmpty())
        return allowed;
    int rules = 0;
    for (const auto &[id, name] : names.entries(Kind::Workflows)) {
        if (namesRole(names.workflow(id).value(), role.id))
            rules += static_cast<int>(names.policiesOf(id).size());
    }
    return rules == 0 ? allowed
                      : tr("%1. Used in %2").arg(allowed, counted(rules, tr("rule"), tr("rules")));
}

ListRow roleRow(const Role &role, const NameDirectory &names)
{
    return {.kind = RowKind::TwoLines,
            .group = role.isSystem ? tr("Built-in roles") : tr("Custom roles"),
            .title = oneLine(role.name),
            .aside = !role.holderCount ? QString()
                     : *role.holderCount == 0
                         ? tr("nobody")
                         : counted(*role.holderCount, tr("person"), tr("people")),
            .note = rolePurpose(role, names)};
}

Confirmation roleRemoval(const Role &role)
{
    return {.title = tr("Remove role “%1”?").arg(oneLine(role.name)),
            .what = tr("All users with this role will lose its permissions immediately."),
            .action = tr("&Remove role"),
            .name = role.name};
}

std::vector<RecordAction<Role>> roleActions(Session &session, NameDirectory &names)
{
    const auto mayEdit = always(session.may(model::permissions::roleEdit));
    const auto mayGrant = always(session.may(model::permissions::userRoleEdit));
    return {
        reportingAccess<Role>(
            {.name = u"deleteRole"_s,
             .text = tr("Re&move…"),
             .what = tr("Remove the role and revoke it from all users"),
             .question = roleRemoval,
             .call = callById(session, &BrokerApis::roles, &client::RoleApi::remove),
             .notice = [](const Role &role) { return tr("Role “%1” removed.").arg(role.name); },
             .isShown = [=](const Role &role) { return mayEdit(role) && !role.isSystem; },
             .isDangerous = true}),
        {.name = u"grantGroupRole"_s,
         .text = tr("Add gro&up…"),
         .what = tr("Grant the role to everyone in an identity provider group"),
         .dialog = [&](const Role &role,
                       QWidget *parent) { return grantGroupRole(session, names, role.id, parent); },
         .notice = always(tr("Role granted to the group. Members will have it the next time they "
                             "sign in, if not sooner.")),
         .isShown = mayGrant},
        reportingAccess<Role>(
            {.name = u"editRole"_s,
             .text = tr("&Edit role…"),
             .what = tr("Changes apply immediately to all users with this role"),
             .dialog = std::bind_front(editRole, std::ref(session)),
             .notice = [](const Role &role) { return tr("Role “%1” updated.").arg(role.name); },
             .isShown = mayEdit,
             .isUsual = true,
             .placement = ActionPlacement::Button}),
        {.name = u"grantRole"_s,
         .text = tr("&Add person…"),
         .what = tr("Grant this role. Defaults to the scope shared by its current members"),
         .dialog =
             [&](const Role &role, QWidget *parent) {
                 return grantRole(session, names, {}, {role.id, role.name}, parent);
             },
         .notice = always(tr("Role granted.")),
         .isShown = mayGrant,
         .placement = ActionPlacement::Main}};
}

/// The Roles page. It hides “Add group” if the server has no identity provider.
class RolesPage final : public RecordPage<Role>
{
public:
    RolesPage(const PageInfo &info, const PageContext &context, QWidget *parent)
        : RecordPage(info, context, parent)
    {
        Record<Role> record = roles(session(), names());
        auto &isShown =
            std::ranges::find(record.actions, u"grantGroupRole"_s, &RecordAction<Role>::name)
                ->isShown;
        isShown = [this, mayGrant = isShown](const Role &role) {
            return m_offersGroups && mayGrant(role);
        };
        start(std::move(record));
        session().broker().get(
            contract::pathOf(contract::routes::authMethods), {}, this,
            [this](const client::ApiResult<client::JsonResponse> &methods) {
                // If the call fails, offer “Add group” anyway. Its form warns about groups without
                // members.
                m_offersGroups = !methods || !methods->value[u"identity_provider"].isUndefined();
                showCurrentRow();
            });
    }

private:
    bool m_offersGroups = false;
};

} // namespace

PageEntry rolesPage()
{
    return pageOf<RolesPage>(
        {.id = u"roles"_s,
         .title = tr("Roles"),
         .icon = u"roles"_s,
         .permission = model::permissions::roleEdit,
         .otherPermissions = {model::permissions::userRoleEdit, model::permissions::userEdit}});
}

Record<Role> roles(Session &session, NameDirectory &names)
{
    Record<Role> record{
        .one = tr("role"),
        .many = tr("roles"),
        .empty = {.title = tr("No roles"),
                  .detail = tr("A role is a set of permissions that you can grant to users.")},
        .columns = roleColumns(),
        .searchHint = tr("Role or permission"),
        .row = [&names](const Role &role) { return roleRow(role, names); },
        .sections = std::bind_front(roleContent, std::ref(session)),
        .names = {Kind::Projects, Kind::Workflows, Kind::Policies},
        // Load all roles at once, so that they can be grouped into built-in and custom roles.
        .list =
            [&session](client::PageRequest page, QObject *context,
                       client::ResponseCallback<client::Page<Role>> done) {
                page.limit = 1000;
                session.apis().roles.list(page, context, std::move(done));
            },
        .actions = roleActions(session, names)};
    if (session.may(model::permissions::roleEdit))
        record.creation = {.name = u"newRole"_s,
                           .text = tr("New &role…"),
                           .what = tr("Create a set of permissions to grant to users"),
                           .dialog = std::bind_front(editRole, std::ref(session)),
                           .notice = always(tr("Role created."))};
    if (session.may(model::permissions::userEdit))
        record.actions.push_back(invitation<Role>(session));
    return record;
}

FormDialog *editRole(Session &session, const Role &role, QWidget *parent)
{
    const bool isNew = role.id.isNull();
    auto *form = new RecordForm<Role>(
        u"editRoleDialog"_s, isNew ? tr("Create role") : tr("Edit role “%1”").arg(role.name),
        isNew ? tr("&Create role") : tr("&Save role"), role, parent);
    if (isNew) {
        form->line(
            u"name"_s, tr("&Name"), &Role::name,
            {.tip = tr("Shown wherever the role is granted"), .whenEmpty = tr("Enter a name.")});
    }
    form->line(u"description"_s, tr("&Description"), &Role::description,
               {.tip = tr("Optional. Helps administrators understand what the role is for")});
    form->permissions(u"permissions"_s, tr("&Permissions"), &Role::permissions,
                      session.user().permissions,
                      {.tip = tr("You can only select permissions that you have yourself")});
    form->addEffect(Tone::Info,
                    isNew ? tr("No one will have this role until you add a person or group.")
                          : tr("Changes apply immediately to everyone with this role."));
    return form->start({.get = callOf(session, &BrokerApis::roles, &client::RoleApi::get),
                        .create = callOf(session, &BrokerApis::roles, &client::RoleApi::create),
                        .replace = callOf(session, &BrokerApis::roles, &client::RoleApi::replace)});
}

} // namespace sb::console
