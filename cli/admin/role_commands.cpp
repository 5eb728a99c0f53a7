#include "cli/core/access_notice.h"
#include "cli/core/command_groups.h"
#include "cli/core/effect_notice.h"
#include "cli/core/member_options.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/grant_end.h"
#include "shared/api/role.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"
#include "shared/model/permission.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
namespace routes = contract::routes;

namespace {

const QString noPermission = u"--none"_s;
const QString holderName = u"user"_s;
const QString roleName = u"role"_s;

const QStringList &scopeKeys()
{
    static const QStringList keys{u"project"_s,       u"environment"_s,       u"environment_type"_s,
                                  u"provider_type"_s, u"secret_ref_prefix"_s, u"cluster_name"_s,
                                  u"kv_mount"_s};
    return keys;
}

const ObjectRoutes grantRoutes{.all = routes::userRoles,
                               .one = routes::userRole,
                               .noun = u"grant"_s,
                               .nameMember = {},
                               .description = {u"scope"_s}};

QString findRole(Session &session, const Invocation &given)
{
    return lookUpId(session, roleRoutes, given.argument(roleName));
}

QStringList permissionKeysOf(const QJsonObject &role)
{
    return role[u"permissions"].toVariant().toStringList();
}

QJsonObject withAbilities(QJsonObject role)
{
    QStringList abilities = model::abilitiesOf(permissionKeysOf(role));
    if (role.value(u"is_emergency_role").toBool())
        abilities.prepend(u"approve alone in an emergency"_s);
    role.insert(u"permissions"_s, abilities.join(u", "_s));
    return role;
}

QJsonObject withEmergencyNote(QJsonObject grant)
{
    if (grant.value(u"is_emergency_role").toBool())
        grant.insert(u"note"_s, u"approves alone in an emergency"_s);
    return grant;
}

std::vector<Column> roleColumns()
{
    std::vector<Column> columns = columnsOf<api::Role>();
    for (const QString &member : {u"holder_count"_s, u"workflow_text"_s})
        std::ranges::find(columns, member, &Column::member)->shown = Shown::AtTerminal;
    std::erase_if(columns,
                  [](const Column &column) { return column.member == "is_emergency_role"_L1; });
    return columns;
}

std::vector<Column> roleListColumns()
{
    auto columns = listColumnsOf<api::Role>({u"id", u"name", u"is_system", u"permissions"});
    columns.insert(columns.end() - 1, {u"HOLDERS"_s, u"holder_count"_s, Shown::AtTerminal});
    return columns;
}

/// Shows a role. At a terminal, also describes in words what the role allows, with one line per
/// category of permissions.
int showRole(Session &session, const Invocation &given)
{
    session.requireLogin();
    QJsonObject role = lookUp(session, roleRoutes, findRole(session, given)).object;
    std::vector<Column> columns = roleColumns();
    if (session.form() == OutputForm::Json)
        return session.showObject(role, columns);
    for (const model::PermissionSubject &subject : model::permissionSubjects()) {
        QStringList keys = permissionKeysOf(role);
        keys.removeIf([&](const QString &key) { return !subject.keys.contains(key); });
        role.insert(subject.name, model::abilitiesOf(keys).join(u", "_s));
        columns.push_back({subject.name.toLower(), subject.name, Shown::AtTerminal});
    }
    return session.showObject(role, columns);
}

int setPermissions(Session &session, const Invocation &given)
{
    const QStringList permissions = given.options.value(u"--permission"_s);
    // Require an explicit --none, so that a forgotten option doesn't remove all permissions.
    if (permissions.isEmpty() != given.has(noPermission))
        stop(u"Specify every permission the role should have with --permission, or use --none."_s);
    session.requireLogin();
    const auto role = findRole(session, given);
    JsonWriter json;
    json.beginObject().field(u"permissions", permissions).endObject();
    const QString message =
        sendChange(session,
                   {.method = "PUT",
                    .path = contract::pathOf(routes::rolePermissions, {role}),
                    .body = json.take()},
                   u"Set the permissions of role “%1”."_s.arg(given.argument(roleName)));
    return reportChange(session, message, role, u"set"_s);
}

void writeGrantEnd(JsonWriter &json, const QString &until)
{
    if (until != "never"_L1)
        json.field(u"ends_at", orStop(api::grantEndFromText(until, QDateTime::currentDateTime())),
                   codec::TimeFormat::Tn);
    else
        json.field(u"never_ends", true);
}

int addGrant(Session &session, const Invocation &given)
{
    const auto pairs = orStop(pairsFrom(given.options.value(u"--scope"_s)));
    session.requireLogin();
    JsonWriter json;
    json.beginObject();
    if (given.has(u"--until"_s))
        writeGrantEnd(json, given.value(u"--until"_s));
    const auto scope = withProjectId(session, pairs);
    const auto user = lookUpUser(session, given.argument(holderName));
    const auto role = findRole(session, given);
    json.field(u"user_id", user).field(u"role_id", role);
    json.key(u"scope").json(scope).endObject();
    const QJsonArray before = given.has(u"--until"_s)
                                  ? fetchAll(session, contract::pathOf(routes::userRolesOf, {user}))
                                  : QJsonArray();
    const QString path = contract::pathOf(routes::userRoles);
    QJsonObject body = QJsonDocument::fromJson(json.take()).object();
    QStringList shown = confirmGrant(session, given, path, body);
    const auto made = session.post(path, QJsonDocument(body).toJson(QJsonDocument::Compact),
                                   client::makeIdempotencyKey());
    warnOfChange(made.value.toObject(), shown);
    for (const QJsonValue &warning : made.value[u"warnings"].toArray())
        shown.append(warning[u"detail"].toString());
    const QString result = printAccessResult(session, made.value.toObject(), shown);
    const auto end = core::timestampFromText(made.value["ends_at"_L1].toString());
    if (end && !given.has(u"--until"_s))
        printNote(u"The grant's expiration is unchanged. To remove it, pass --until never."_s);
    const auto wasEndless = [&](const QJsonValue &grant) {
        return grant[u"role_id"] == made.value[u"role_id"] &&
               grant[u"scope"] == made.value[u"scope"] && grant[u"ends_at"].isUndefined() &&
               !grant[u"from_group"].toBool();
    };
    if (end && std::any_of(before.begin(), before.end(), wasEndless))
        printError(u"Warning: This grant previously had no expiration. To make it permanent again, "
                   u"repeat the command with --until never."_s);
    return reportCreation(session, result.isEmpty() ? u"Saved the grant."_s : result, made.value,
                          {{u"id"_s, u"id"_s},
                           {u"user"_s, u"user_id"_s},
                           {u"role"_s, u"role_id"_s},
                           {u"scope"_s, u"scope"_s},
                           {u"until"_s, u"ends_at"_s}});
}

/// Finds the grant by its id, or by its user and role.
QString findGrant(Session &session, const Invocation &given)
{
    const QString first = given.argument(holderName);
    if (!given.positionals.contains(roleName)) {
        if (!first.contains(u'@') && first != "me"_L1)
            return lookUpId(session, grantRoutes, first);
        stop(u"Specify the role as well: sbctl grant remove %1 <role>"_s.arg(terminalSafe(first)));
    }
    const auto user = lookUpUser(session, first);
    const auto role = findRole(session, given);
    const auto grants = fetchAll(session, contract::pathOf(routes::userRolesOf, {user}));
    QStringList found;
    for (const QJsonValue &grant : grants) {
        if (grant[u"role_id"].toString() == role)
            found.append(grant[u"id"].toString());
    }
    if (found.size() == 1)
        return found.first();
    const QString roleText = terminalSafe(given.argument(roleName));
    if (found.isEmpty())
        stop(u"“%1” does not have the role “%2”."_s.arg(terminalSafe(first), roleText),
             exit_codes::notFound);
    stop(u"“%1” has %3 grants of the role “%2”. Use one of these IDs: %4"_s.arg(
        terminalSafe(first), roleText, QString::number(found.size()), found.join(u", "_s)));
}

int removeGrant(Session &session, const Invocation &given)
{
    session.requireLogin();
    const auto grant = findGrant(session, given);
    const QString message = sendChange(
        session, {.method = "DELETE", .path = contract::pathOf(routes::userRole, {grant})},
        u"Removed the grant."_s);
    return reportChange(session, message, grant, u"removed"_s);
}

Command grantListCommand(const Subject &role)
{
    std::vector<Column> grantColumns = listColumnsOf<api::UserRole>(
        {u"id", u"user_id", u"role_id", u"granted_at", u"granted_by", u"scope"});
    grantColumns.push_back({u"UNTIL"_s, u"ends_at"_s, Shown::AtTerminal});
    grantColumns.push_back({u"GROUPS"_s, u"from_groups"_s, Shown::AtTerminal});
    grantColumns.push_back({u"ENABLED"_s, u"user_enabled"_s, Shown::AtTerminal});
    grantColumns.push_back({u"NOTE"_s, u"note"_s, Shown::AtTerminal});
    return listing({.word = u"grant"_s, .routes = grantRoutes}, u"List role grants, oldest first"_s,
                   grantColumns,
                   {.filters = {{.option = {u"--user"_s, u"USER"_s, u"Only this user's roles"_s},
                                 .route = routes::userRolesOf,
                                 .find = lookUpUser},
                                {.option = {u"--role"_s, u"ROLE"_s, u"Only grants of this role"_s},
                                 .parameter = contract::query_names::roleId,
                                 .find = role.find}},
                    .examples = {QString(), u"--user ada@example.org"_s, u"--role approver"_s},
                    .forPeople = withEmergencyNote});
}

} // namespace

std::vector<Command> roleCommands()
{
    const Option permission{u"--permission"_s, u"PERMISSION"_s,
                            u"Permission to include, such as secret.request"_s, true};
    const Subject role{.word = roleName, .sample = u"approver"_s, .routes = roleRoutes};
    const Subject ownRole{.word = roleName, .sample = u"shop-approver"_s, .routes = roleRoutes};
    return {
        listing(role, u"List roles, oldest first"_s, roleListColumns(),
                {.forPeople = withAbilities}),
        {.words = {u"role"_s, u"show"_s},
         .positionals = {roleName},
         .help = u"Show a role"_s,
         .examples = {u"sbctl role show approver"_s},
         .run = showRole},
        creating(
            role,
            formOf({{u"--description"_s, u"TEXT"_s, u"Purpose of the role"_s, u"description"_s},
                    {permission.name, permission.valueName, permission.help, u"permissions"_s,
                     MemberForm::Texts}}),
            u"Create a role\n\nYou can only include permissions that you have yourself."_s,
            u"shop-approver --permission secret.approve"_s, {.columns = roleColumns()}),
        changing(ownRole,
                 {.word = u"set-description"_s,
                  .help = u"Change a role's description\n\nPass an empty string to remove it."_s,
                  .route = routes::role,
                  .result = u"set"_s,
                  .successMessage = u"Set the description of role “%1”."_s,
                  .member = u"description"_s,
                  .sample = u"\"Approves for the shop\""_s}),
        {.words = {u"role"_s, u"set-permissions"_s},
         .positionals = {roleName},
         .options = {permission, {noPermission, {}, u"Remove all permissions"_s}},
         .help = u"Replace a role's permissions"_s,
         .examples = {u"sbctl role set-permissions shop-approver --permission secret.approve "
                      u"--permission secret.list"_s},
         .run = setPermissions},
        changing(ownRole,
                 {.word = u"delete"_s,
                  .help = u"Delete a role\n\nUsers who have the role will lose its permissions."_s,
                  .method = "DELETE",
                  .route = routes::role,
                  .result = u"deleted"_s}),
        grantListCommand(role),
        {.words = {u"grant"_s, u"add"_s},
         .positionals = {holderName, roleName},
         .options =
             {{.name = u"--scope"_s,
               .valueName = u"KEY=VALUE"_s,
               .help = u"Limit the role to requests that match this value (default: everywhere)"_s,
               .isRepeatable = true,
               .keys = scopeKeys()},
              {u"--until"_s, u"TIME"_s,
               u"When the grant expires: a date (inclusive, in your time zone) like 2027-01-10, a "
               u"time, a duration like 14d, or never"_s},
              {u"--yes"_s,
               {},
               u"Continue even if the scope looks wrong or this lowers protection"_s}},
         .help =
             u"Grant a role to a user\n\nKeys for --scope: %1. Without kv_mount, a scope covers "
             u"the default mount. It covers other mounts only if it specifies the project or "
             u"environment whose targets include them.\n\nTo change when a grant expires, grant it "
             u"again with the same --scope and a different --until. A different scope creates a "
             u"second grant, and both apply. Without --until, a new grant never expires and an "
             u"existing grant keeps its expiration."_s.arg(scopeKeys().join(u", "_s)),
         .examples = {u"sbctl grant add ada@example.org approver"_s,
                      u"sbctl grant add ada@example.org approver --until 14d"_s,
                      u"sbctl grant add ada@example.org approver --scope project=shop --scope "
                      u"environment=prod"_s},
         .run = addGrant},
        {.words = {u"grant"_s, u"remove"_s},
         .positionals = {holderName},
         .optionalPositionals = {roleName},
         .help =
             u"Remove a role from a user\n\nIf the user has the role with multiple scopes, pass "
             u"the ID from “sbctl grant list” instead of the user and role. If the user also has "
             u"the role through a group, they keep it and the command prints a warning."_s,
         .examples = {u"sbctl grant remove ada@example.org approver"_s,
                      u"sbctl grant remove 9b2f6a31"_s},
         .run = removeGrant},
    };
}

} // namespace sb::cli
