// Roles granted to users and to identity provider groups.
#include "console/forms/list_dialog.h"
#include "console/identity/people.h"
#include "console/pages/access_notice.h"
#include "console/tables/columns.h"
#include "console/texts/permission_text.h"
#include "shared/api/grant_end.h"
#include "shared/api/rule_text.h"
#include "shared/model/permission.h"

#include <algorithm>

namespace sb::console {

using namespace Qt::StringLiterals;
using api::GroupRole;
using api::UserRole;
using GrantPage = client::Page<UserRole>;
using Kind = NameDirectory::Kind;

namespace {

/// Returns the granter's name if the granter is a user, or else `granter` itself.
QString granterText(const QString &granter, const NameOf &nameOf)
{
    const QString prefix = u"user:"_s;
    const QString text = granter.startsWith(prefix) ? granter.mid(prefix.size()) : granter;
    const auto id = core::uuidFromText(text);
    return id ? nameOf(*id) : text;
}

/// Returns the groups that grant the role. Empty if there are none, or if the signed-in user may
/// not see them.
QString grantingGroups(const UserRole &grant)
{
    return grant.source.value(u"from_groups").toVariant().toStringList().join(u", "_s);
}

/// True if no group grants the role any more, but the user kept it because they are the last
/// administrator.
bool outlastsItsGroup(const UserRole &grant)
{
    return grant.source.value(u"outlasts_group").toBool();
}

std::vector<Column<UserRole>> holderColumns(const NameDirectory &names)
{
    return {
        {.id = u"user"_s,
         .title = tr("User"),
         .text = [&names](const UserRole &row) { return holderAddress(row, names); },
         .width = 240,
         .isName = true},
        textColumn(u"name"_s, tr("Name"), 160, &UserRole::userDisplayName),
        {.id = u"scope"_s,
         .title = tr("Scope"),
         .text = [&names](const UserRole &row) { return scopeText(row.scope, std::cref(names)); },
         .width = 240},
        timeColumn(u"ends"_s, tr("Ends"), 104, &UserRole::endsAt),
        {.id = u"granted_by"_s,
         .title = tr("Granted by"),
         .text =
             [&names](const UserRole &row) {
                 const QString groups = grantingGroups(row);
                 if (outlastsItsGroup(row))
                     return tr("a former group");
                 if (row.fromGroup)
                     return groups.isEmpty() ? tr("a group") : tr("group %1").arg(groups);
                 const QString granter = granterText(row.grantedBy, std::cref(names));
                 return groups.isEmpty() ? granter : tr("%1 and group %2").arg(granter, groups);
             },
         .width = 200},
        timeColumn(u"granted"_s, tr("Granted"), 136, &UserRole::grantedAt)};
}

Confirmation revocation(const UserRole &grant, const NameDirectory &names)
{
    return {.title = tr("Revoke this role?"),
            .what = (grantingGroups(grant).isEmpty()
                         ? tr("%1 will immediately lose this grant of the “%2” role (%3).")
                         : tr("%1 will keep the “%2” role (%3) through a group. Only the direct "
                              "grant will be revoked."))
                        .arg(oneLine(holderAddress(grant, names)),
                             oneLine(names.nameOf(grant.roleId)), grantPlace(grant.scope, names)),
            .action = tr("&Revoke role")};
}

Confirmation revocation(const GroupRole &role, const NameDirectory &names)
{
    return {.title = tr("Revoke this role?"),
            .what = tr("Members of “%1” will immediately lose the “%2” role (%3). They will keep "
                       "any roles granted directly or through another group.")
                        .arg(oneLine(role.group), oneLine(names.nameOf(role.roleId)),
                             grantPlace(role.scope, names)),
            .action = tr("&Revoke role")};
}

std::vector<RecordAction<UserRole>> grantActions(Session &session, const NameDirectory &names)
{
    if (!session.may(model::permissions::userRoleEdit))
        return {};
    // A role that comes from a group can't be revoked here, because the user's next sign-in would
    // restore it.
    const auto isRevocable = [](const UserRole &grant) {
        return !grant.fromGroup || outlastsItsGroup(grant);
    };
    return {
        {.name = u"setGrantEnd"_s,
         .text = tr("Set &end date…"),
         .what = tr("Change or remove this grant's end date"),
         .dialog = [&](const UserRole &grant,
                       QWidget *parent) { return changeGrantEnd(session, grant, names, parent); },
         .notice = always(tr("End date updated.")),
         .isPossible = isRevocable},
        reportingAccess<UserRole>(
            {.name = u"revokeGrant"_s,
             .text = tr("&Revoke…"),
             .what = tr("The user will lose these permissions immediately"),
             .question = [&](const UserRole &grant) { return revocation(grant, names); },
             .call = callById(session, &BrokerApis::roles, &client::RoleApi::revoke),
             .notice = always(tr("Grant revoked.")),
             .isPossible = isRevocable,
             .isDangerous = true})};
}

} // namespace

QString scopeText(const api::Scope &scope, const NameOf &nameOf)
{
    return scope.empty() ? tr("everywhere") : boundsText(scope, nameOf);
}

bool holdsEverywhere(const Session &session, const QString &permission)
{
    return std::ranges::any_of(session.user().grants, [&](const api::Grant &grant) {
        return grant.scope.empty() && grant.permissions.contains(permission);
    });
}

QString scopeWords(const api::Scope &scope, const NameDirectory &names)
{
    const auto bound = scope.find(u"project_id"_s);
    const QString project = bound == scope.end() ? QString() : names.nameOf(QUuid(bound->second));
    // The directory falls back to the ID if it doesn't know the project's name.
    return api::whereText(scope, core::uuidFromText(project) ? QString() : project);
}

QString grantPlace(const api::Scope &scope, const NameDirectory &names)
{
    return scope.empty() ? tr("everywhere")
                         : tr("in %1").arg(oneLine(withSmallStart(scopeWords(scope, names))));
}

QString grantTerm(const UserRole &grant)
{
    if (outlastsItsGroup(grant))
        return tr("kept from a former group");
    if (const QString groups = oneLine(grantingGroups(grant)); !groups.isEmpty())
        return (grant.fromGroup ? tr("from group %1") : tr("no end date, also from group %1"))
            .arg(groups);
    return grant.endsAt      ? tr("until %1").arg(api::grantEndText(*grant.endsAt))
           : grant.fromGroup ? tr("from a group")
                             : tr("no end date");
}

QString holderAddress(const UserRole &grant, const NameDirectory &names)
{
    return grant.userEmail.isEmpty() ? names.nameOf(grant.userId) : grant.userEmail;
}

std::vector<Action> grantLinks(Session &session, ObjectPage &page, const UserRole &grant)
{
    std::vector<Action> links;
    for (const RecordAction<UserRole> &action : grantActions(session, page.names())) {
        if (action.isPossible(grant))
            links.push_back(page.actionFor(grant, action));
    }
    return links;
}

std::vector<Action> grantLinks(Session &session, ObjectPage &page, const GroupRole &grant)
{
    if (!session.may(model::permissions::userRoleEdit))
        return {};
    return {page.actionFor<GroupRole>(
        grant,
        reportingAccess<GroupRole>(
            {.name = u"revokeGroupRole"_s,
             .text = tr("Revoke…"),
             .what = tr("Group members will lose these permissions immediately"),
             .question = [&page](const GroupRole &role) { return revocation(role, page.names()); },
             .call = callById(session, &BrokerApis::groupRoles, &client::GroupRoleApi::remove),
             .notice = always(tr("Grant revoked."))}))};
}

void fetchHolders(Session &session, const QUuid &roleId, std::optional<int> limit, QObject *context,
                  const client::ResponseCallback<GrantPage> &done)
{
    using client::RoleApi;
    const auto ofRole = callOf(session, &BrokerApis::roles, &RoleApi::grantsOfRole, roleId);
    if (limit)
        ofRole(client::PageRequest{.limit = *limit}, context, done);
    else
        fetchWhole<UserRole>(ofRole, context, done);
}

Record<UserRole> holders(Session &session, NameDirectory &names, const QUuid &roleId)
{
    return {.one = tr("grant"),
            .many = tr("grants"),
            .empty = {.icon = u"assignment"_s,
                      .title = tr("No grants"),
                      .detail = tr("No users have this role.")},
            .columns = holderColumns(names),
            .list =
                [&session, roleId](const client::PageRequest &, QObject *context,
                                   const client::ResponseCallback<GrantPage> &done) {
                    fetchHolders(session, roleId, std::nullopt, context, done);
                },
            .actions = grantActions(session, names)};
}

QDialog *showHolders(Session &session, NameDirectory &names, const api::Role &role, QWidget *parent)
{
    auto *dialog = new PlainDialog(parent);
    dialog->setObjectName(u"holdersDialog"_s);
    auto *panel = new RecordPanel<UserRole>(u"grants"_s, tr("Grants"),
                                            holders(session, names, role.id), dialog);
    fillListDialog(*dialog, *panel, panel->buttons(),
                   panel->buttons().empty() ? nullptr : panel->buttons().back(),
                   {.title = tr("Who has the “%1” role").arg(oneLine(role.name)),
                    .close = tr("Go back to the role (Esc)")},
                   {1120, 520});
    QObject::connect(&names, &NameDirectory::changed, panel,
                     [panel] { panel->rows().refreshTexts(); });
    names.refresh(Kind::Users);
    panel->reload();
    return dialog;
}

std::vector<Column<GroupRole>> groupRoleColumns(const NameOf &nameOf)
{
    return {nameColumn(u"group"_s, tr("Group"), 240, &GroupRole::group),
            {.id = u"role"_s,
             .title = tr("Role"),
             .text =
                 [=](const GroupRole &row) {
                     return markedRoleName(nameOf(row.roleId), row.isEmergencyRole);
                 },
             .width = 160,
             .exact = [=](const GroupRole &row) { return nameOf(row.roleId); }},
            {.id = u"scope"_s,
             .title = tr("Scope"),
             .text = [=](const GroupRole &row) { return scopeText(row.scope, nameOf); },
             .width = 320},
            {.id = u"granted_by"_s,
             .title = tr("Granted by"),
             .text = [=](const GroupRole &row) { return granterText(row.createdBy, nameOf); },
             .width = 200},
            timeColumn(u"granted"_s, tr("Granted"), 136, &GroupRole::createdAt)};
}

QDialog *showGroupRoles(Session &session, NameDirectory &names, QWidget *parent)
{
    auto *dialog = new PlainDialog(parent);
    dialog->setObjectName(u"groupRolesDialog"_s);
    Record<GroupRole> record{
        .one = tr("group role"),
        .many = tr("group roles"),
        .empty = {.icon = u"group"_s,
                  .title = tr("No group roles"),
                  .detail = tr("You can grant a role to everyone in an identity provider group.")},
        .columns = groupRoleColumns(std::cref(names)),
        .list = [&session](const client::PageRequest &, QObject *context,
                           const client::ResponseCallback<client::Page<GroupRole>> &done) {
            fetchWhole<GroupRole>(
                callOf(session, &BrokerApis::groupRoles, &client::GroupRoleApi::list), context,
                done);
        }};
    auto *panel =
        new RecordPanel<GroupRole>(u"groupRoles"_s, tr("Group roles"), std::move(record), dialog);
    fillListDialog(*dialog, *panel, {}, nullptr,
                   {.title = tr("All group roles"), .close = tr("Go back to the role (Esc)")},
                   {1120, 520});
    QObject::connect(&names, &NameDirectory::changed, panel,
                     [panel] { panel->rows().refreshTexts(); });
    names.refresh(Kind::Users);
    names.refresh(Kind::Roles);
    panel->reload();
    return dialog;
}

QDialog *refreshingAfter(QDialog *dialog, Page &page)
{
    QObject::connect(dialog, &QDialog::finished, &page, &Page::refresh);
    return dialog;
}

QUuid roleWithTooFew(const api::Workflow &workflow, const NameDirectory &names)
{
    for (const api::ApproverGroup &group : api::groupsOf(workflow)) {
        if (!group.roleId.isNull() &&
            names.holdersOf(group.roleId).value_or(group.minApprovers) < group.minApprovers)
            return group.roleId;
    }
    if (workflow.emergencyRoleId && names.holdersOf(*workflow.emergencyRoleId) == 0)
        return *workflow.emergencyRoleId;
    return {};
}

QDialog *grantApproverRole(Session &session, NameDirectory &names, api::Scope selector,
                           const api::Workflow &workflow, QWidget *parent)
{
    const QUuid role = roleWithTooFew(workflow, names);
    // A grant applies to both reads and changes, so its scope can't include a request type.
    selector.erase(u"type"_s);
    return grantRole(session, names, {}, {role, names.nameOf(role)}, parent, selector);
}

} // namespace sb::console
