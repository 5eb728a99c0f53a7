#include "cli/core/command_groups.h"
#include "cli/core/effect_notice.h"
#include "cli/core/member_options.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/parsed_object.h"
#include "cli/core/report.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/project.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString projectName = u"project"_s;
const QString environmentName = u"project/environment"_s;

/// Fetches the environment named on the command line.
NamedObject environmentOf(Session &session, const Invocation &given)
{
    return lookUp(session, environmentRoutes,
                  lookUpEnvironment(session, given.argument(environmentName)));
}

/// Parses targets such as `provider_type=vault,cluster_name=edge,secret_ref_prefix=app/`.
QJsonArray targetsFrom(const QStringList &texts)
{
    QJsonArray targets;
    if (texts == QStringList{u"none"_s})
        return targets;
    for (const QString &text : texts)
        targets.append(orStop(pairsFrom(text.split(u','))));
    return targets;
}

int setTargets(Session &session, const Invocation &given)
{
    if (!given.has(u"--target"_s))
        stop(u"Specify each target with --target, or use --target none."_s);
    const auto targets = targetsFrom(given.options.value(u"--target"_s));
    session.requireLogin();
    const auto environment = environmentOf(session, given);
    replaceRule(session, given, contract::pathOf(routes::environmentTargets, {environment.id()}),
                {{u"targets"_s, targets}}, environment.entityTag);
    return reportChange(session,
                        u"Updated the targets of environment “%1”."_s.arg(
                            environment.nameAsTyped(given.argument(environmentName))),
                        environment.id(), u"updated"_s);
}

int setType(Session &session, const Invocation &given)
{
    if (!given.has(u"--type"_s))
        stop(u"Specify the new type with --type."_s);
    session.requireLogin();
    const auto environment = environmentOf(session, given);
    const QString type = given.value(u"--type"_s);
    replaceRule(session, given, contract::pathOf(routes::environmentType, {environment.id()}),
                {{u"type"_s, type}}, environment.entityTag);
    return reportChange(
        session,
        u"Changed the type of environment “%1” to %2. This applies to new requests."_s.arg(
            environment.nameAsTyped(given.argument(environmentName)), type),
        environment.id(), u"updated"_s);
}

int activateProject(Session &session, const Invocation &given)
{
    session.requireLogin();
    const QString name = given.argument(projectName);
    const QString id = lookUpId(session, projectRoutes, name);
    replaceRule(session, given, contract::pathOf(routes::projectStatus, {id}),
                {{u"status"_s, u"active"_s}});
    return reportChange(session, u"Restored project “%1”."_s.arg(name), id, u"active"_s);
}

/// Wraps `command` so that it warns about anyone who lost access once it has succeeded. Plans show
/// the same warnings. `method`, `route` and `body` describe the API call that the command makes.
Command withLosses(Command command, const Subject &subject, const QByteArray &method,
                   const char *route, const QJsonObject &body = {})
{
    command.run = [=, change = command.run](Session &session, const Invocation &given) {
        session.requireLogin();
        const QString id = subject.find(session, given.argument(subject.argument));
        const QStringList losses =
            lossesOfChange(session, method, contract::pathOf(route, {id}), body);
        const int exitCode = change(session, given);
        for (const QString &loss : losses)
            printError(terminalSafe(u"Warning: "_s + loss));
        return exitCode;
    };
    return command;
}

const std::vector<MemberOption> &watchMemberOptions()
{
    static const std::vector<MemberOption> table{
        {u"--max-age"_s, u"DURATION"_s,
         u"Maximum secret age before rotation is due, such as 90d; 0 means no limit"_s,
         u"max_age_seconds"_s, MemberForm::Seconds},
        {u"--notify"_s, u"CHANNEL"_s,
         u"Where to send notifications: email:ADDRESS, slack:URL, teams:URL, webhook:URL, or none"_s,
         u"notification_channels"_s, MemberForm::List}};
    return table;
}

/// Describes the monitoring settings. Channels are only counted, because anyone who knows a
/// webhook's URL can post to it.
QString watchText(const api::WatchRule &watch)
{
    const qsizetype channels = watch.notificationChannels.size();
    QStringList sentences{watch.maxAgeSeconds > 0
                              ? u"Secrets are due for rotation %1 after their last change."_s.arg(
                                    durationText(std::chrono::seconds(watch.maxAgeSeconds)))
                              : u"Secrets are due for rotation only if they have a due date."_s,
                          watch.outsideChanges ? u"Outside changes are reported."_s
                                               : u"Outside changes are not reported."_s};
    if (channels == 0)
        sentences.append(u"No one will be notified. Add a channel with --notify."_s);
    else
        sentences.append(channels == 1 ? u"Notifications go to 1 channel."_s
                                       : u"Notifications go to %1 channels."_s.arg(channels));
    return sentences.join(u' ');
}

int setWatch(Session &session, const Invocation &given)
{
    QJsonObject body;
    orStop(setMembers(body, watchMemberOptions(), given));
    const bool isReported = given.has(u"--outside-changes"_s);
    if (isReported && given.has(u"--no-outside-changes"_s))
        stop(u"Use either --outside-changes or --no-outside-changes."_s);
    if (isReported || given.has(u"--no-outside-changes"_s))
        body.insert(u"outside_changes"_s, isReported);
    if (body.isEmpty() != given.has(u"--off"_s))
        stop(u"Specify what to monitor with --max-age, --outside-changes or --notify, or use --off "
             u"by itself."_s);
    if (body.isEmpty())
        body = {{u"max_age_seconds"_s, 0},
                {u"outside_changes"_s, false},
                {u"notification_channels"_s, QJsonArray()}};
    session.requireLogin();
    const auto environment = environmentOf(session, given);
    const QJsonObject written =
        replaceObject(session, contract::pathOf(routes::environmentWatch, {environment.id()}), body,
                      environment.entityTag);
    warn(written.value("warnings"_L1));
    const auto watch = parsed<api::Environment>(written).watch;
    return reportChange(session,
                        u"Environment “%1” is %2"_s.arg(
                            environment.nameAsTyped(given.argument(environmentName)),
                            watch ? u"monitored. "_s + watchText(*watch) : u"not monitored."_s),
                        environment.id(), u"updated"_s);
}

Command watchCommand()
{
    std::vector<Option> options = optionsOf(watchMemberOptions());
    options.insert(options.end(),
                   {{u"--outside-changes"_s,
                     {},
                     u"Report secrets changed, added or removed without a request"_s},
                    {u"--no-outside-changes"_s, {}, u"Don't report outside changes"_s},
                    {u"--off"_s, {}, u"Turn off monitoring and remove the channels"_s}});
    return {.words = {u"environment"_s, u"set-watch"_s},
            .positionals = {environmentName},
            .options = std::move(options),
            .help = u"Monitor secret age and changes made outside Secret Broker\n\nThe server "
                    u"detects both through discovery. Only the settings you specify are changed."_s,
            .examples = {u"sbctl environment set-watch shop/prod --max-age 90d --outside-changes "
                         u"--notify email:shop@example.org"_s},
            .run = setWatch};
}

std::vector<Column> environmentColumns()
{
    auto columns =
        listColumnsOf<api::Environment>({u"id", u"project_id", u"name", u"type", u"targets"});
    columns.insert(columns.end() - 1,
                   {{u"MAX AGE"_s, u"watch/max_age_seconds"_s, Shown::AtTerminal},
                    {u"OUTSIDE CHANGES"_s, u"watch/outside_changes"_s, Shown::AtTerminal}});
    return columns;
}

std::vector<Command> environmentCommands(const Subject &project)
{
    const Subject environment{.word = u"environment"_s,
                              .sample = u"shop/prod"_s,
                              .routes = environmentRoutes,
                              .argument = environmentName,
                              .find = lookUpEnvironment,
                              .hasEffect = true};
    return {
        listingAll(environment,
                   u"List environments and their targets (where their secrets are stored)"_s,
                   environmentColumns(),
                   {.filters = {{.option = {u"--project"_s, u"PROJECT"_s,
                                            u"Only environments in this project"_s},
                                 .route = routes::projectEnvironments,
                                 .find = project.find,
                                 .repeated = u"project_id"_s}},
                    .examples = {u"--project shop"_s}}),
        creating(environment,
                 formOf({{.option = u"--type"_s,
                          .valueName = u"TYPE"_s,
                          .help = u"Environment type (default: other)"_s,
                          .member = u"type"_s,
                          .words = api::allNames<api::EnvironmentType>()}}),
                 u"Create an environment in a project"_s, u"shop prod --type prod"_s,
                 {.owner = project, .ownerMember = u"project_id"_s}),
        {.words = {u"environment"_s, u"set-targets"_s},
         .positionals = {environmentName},
         .options =
             withEffectOption({Option{u"--target"_s, u"KEY=VALUE,…"_s,
                                      u"Location of the environment's secrets, or none"_s, true}}),
         .help = u"Replace an environment's targets\n\nEach target requires provider_type and "
                 u"secret_ref_prefix, and can include cluster_name and kv_mount. Secrets that "
                 u"match a target belong to the environment. The prefix does not include the "
                 u"mount. An empty prefix covers the whole store or mount."_s,
         .examples = {u"sbctl environment set-targets shop/prod --target "
                      u"provider_type=vault,kv_mount=kv,secret_ref_prefix=prod/"_s,
                      u"sbctl environment set-targets shop/prod --target "
                      u"provider_type=azure-kv,cluster_name=prod,secret_ref_prefix="_s},
         .run = setTargets},
        {.words = {u"environment"_s, u"set-type"_s},
         .positionals = {environmentName},
         .options = withEffectOption({Option{.name = u"--type"_s,
                                             .valueName = u"TYPE"_s,
                                             .help = u"New type"_s,
                                             .words = api::allNames<api::EnvironmentType>()}}),
         .help = u"Change an environment's type\n\nPolicies and grants that use environment_type "
                 u"will match on the new type. Changing a prod environment to another type also "
                 u"requires the policy.edit permission."_s,
         .examples = {u"sbctl environment set-type shop/live --type prod"_s},
         .run = setType},
        watchCommand(),
        withLosses(deleting(environment, u"Delete an environment"_s), environment, "DELETE"_ba,
                   routes::environment),
    };
}

} // namespace

std::vector<Command> tenancyCommands()
{
    static const std::vector<MemberOption> members{
        {u"--owner"_s, u"TEAM"_s, u"Team that owns the project"_s, u"owner_team_id"_s}};
    const Subject project{.word = projectName, .sample = u"shop"_s, .routes = projectRoutes};
    const Change archive{.word = u"archive"_s,
                         .help =
                             u"Archive a project\n\nThe server will refuse new requests for it."_s,
                         .route = routes::projectStatus,
                         .body = {{u"status"_s, u"archived"_s}},
                         .result = u"archived"_s};
    std::vector<Command> commands{
        listingAll(project, u"List projects, oldest first"_s,
                   listColumnsOf<api::Project>(
                       {u"id", u"name", u"status", u"owner_team_id", u"created_at"})),
        creating(project, formOf(members), u"Create a project"_s, u"shop --owner payments"_s),
        withLosses(changing(project, archive), project, archive.method, archive.route,
                   archive.body),
        {.words = {projectName, u"activate"_s},
         .positionals = {projectName},
         .options = withEffectOption(),
         .help = u"Restore an archived project"_s,
         .examples = {u"sbctl project activate shop"_s},
         .run = activateProject},
    };
    for (Command &command : environmentCommands(project))
        commands.push_back(std::move(command));
    return commands;
}

} // namespace sb::cli
