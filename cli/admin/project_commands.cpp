#include "cli/core/command_groups.h"
#include "cli/core/member_options.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "shared/api/project.h"
#include "shared/contract/routes.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

const QString projectName = u"project"_s;
const QString environmentName = u"project/environment"_s;

/// Reads the environment that the command names.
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
        stop(u"Name every target with --target, or use --target none."_s);
    const auto targets = targetsFrom(given.options.value(u"--target"_s));
    session.requireLogin();
    const auto environment = environmentOf(session, given);
    const auto replaced =
        replaceObject(session, contract::pathOf(routes::environmentTargets, {environment.id()}),
                      {{u"targets"_s, targets}}, environment.entityTag);
    warn(replaced.value("warnings"_L1));
    return reportChange(session,
                        u"Updated the targets of environment “%1”."_s.arg(environment.name()),
                        environment.id(), u"updated"_s);
}

int setType(Session &session, const Invocation &given)
{
    if (!given.has(u"--type"_s))
        stop(u"Name the new type with --type."_s);
    session.requireLogin();
    const auto environment = environmentOf(session, given);
    const QString type = given.value(u"--type"_s);
    (void)replaceObject(session, contract::pathOf(routes::environmentType, {environment.id()}),
                        {{u"type"_s, type}}, environment.entityTag);
    return reportChange(session,
                        u"Environment “%1” now has the type %2. It applies to new requests."_s.arg(
                            environment.name(), type),
                        environment.id(), u"updated"_s);
}

std::vector<Command> environmentCommands(const Subject &project)
{
    const Subject environment{.word = u"environment"_s,
                              .sample = u"shop/prod"_s,
                              .routes = environmentRoutes,
                              .argument = environmentName,
                              .find = lookUpEnvironment};
    return {
        listingAll(
            environment,
            u"List environments and their targets, which are the places of their secrets"_s,
            listColumnsOf<api::Environment>({u"id", u"project_id", u"name", u"type", u"targets"}),
            {.filters = {{.option = {u"--project"_s, u"PROJECT"_s,
                                     u"Only environments of this project"_s},
                          .route = routes::projectEnvironments,
                          .find = project.find,
                          .repeated = u"project_id"_s}},
             .examples = {u"--project shop"_s}}),
        creating(environment,
                 formOf({{.option = u"--type"_s,
                          .valueName = u"TYPE"_s,
                          .help = u"Type of the environment (default: other)"_s,
                          .member = u"type"_s,
                          .words = api::allWords<api::EnvironmentType>()}}),
                 u"Create an environment in a project"_s, u"shop prod --type prod"_s,
                 {.owner = project, .ownerMember = u"project_id"_s}),
        {.words = {u"environment"_s, u"set-targets"_s},
         .positionals = {environmentName},
         .options = {{u"--target"_s, u"KEY=VALUE,…"_s,
                      u"Place of secrets that belong to the environment, or none"_s, true}},
         .help =
             u"Replace the targets of an environment\n\nA target has the keys provider_type and "
             u"secret_ref_prefix, and optionally cluster_name and kv_mount. Secrets in a target "
             u"belong to the environment."_s,
         .examples = {u"sbctl environment set-targets shop/prod --target "
                      u"provider_type=vault,kv_mount=kv,secret_ref_prefix=prod/"_s},
         .run = setTargets},
        {.words = {u"environment"_s, u"set-type"_s},
         .positionals = {environmentName},
         .options = {{.name = u"--type"_s,
                      .valueName = u"TYPE"_s,
                      .help = u"New type"_s,
                      .words = api::allWords<api::EnvironmentType>()}},
         .help = u"Change the type of an environment\n\nPolicies and grants with environment_type "
                 u"follow it. To "
                 u"change prod into another type, you also need the permission policy.edit."_s,
         .examples = {u"sbctl environment set-type shop/live --type prod"_s},
         .run = setType},
        deleting(environment, u"Delete an environment"_s),
    };
}

} // namespace

std::vector<Command> tenancyCommands()
{
    static const std::vector<MemberOption> members{
        {u"--owner"_s, u"TEAM"_s, u"Team that owns the project"_s, u"owner_team_id"_s}};
    const Subject project{.word = projectName, .sample = u"shop"_s, .routes = projectRoutes};
    std::vector<Command> commands{
        listingAll(project, u"List projects, oldest first"_s,
                   listColumnsOf<api::Project>(
                       {u"id", u"name", u"status", u"owner_team_id", u"created_at"})),
        creating(project, formOf(members), u"Create a project"_s, u"shop --owner payments"_s),
        changing(project, {.word = u"archive"_s,
                           .help = u"Archive a project\n\nThe server then rejects new requests for "
                                   u"it."_s,
                           .route = routes::projectStatus,
                           .body = {{u"status"_s, u"archived"_s}},
                           .result = u"archived"_s}),
        changing(project, {.word = u"activate"_s,
                           .help = u"Restore an archived project"_s,
                           .route = routes::projectStatus,
                           .body = {{u"status"_s, u"active"_s}},
                           .result = u"active"_s,
                           .said = u"Restored project “%1”."_s}),
    };
    for (Command &command : environmentCommands(project))
        commands.push_back(std::move(command));
    return commands;
}

} // namespace sb::cli
