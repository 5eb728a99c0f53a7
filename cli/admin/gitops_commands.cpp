#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/core/near_secrets.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/report.h"
#include "cli/terminal/secret_input.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/argocd.h"
#include "shared/api/gitops.h"
#include "shared/codec/json_writer.h"
#include "shared/codec/plain_bytes.h"
#include "shared/contract/routes.h"
#include "shared/core/base64_text.h"

namespace sb::cli {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
using core::SecretBytes;
namespace routes = contract::routes;

namespace {

const QString serverName = u"server"_s;
const QString requestName = u"request"_s;
const QString tokenStdin = u"--token-stdin"_s;
const QString tokenFileOption = u"--token-file"_s;

SecretBytes tokenFrom(const Invocation &given)
{
    auto token = tokenIn(orStop(given.has(tokenStdin) ? readLineFromStdin()
                                : given.has(tokenFileOption)
                                    ? readSecretFromFile(given.value(tokenFileOption))
                                    : promptSecret(u"Argo CD token"_s, tokenFileOption)));
    if (!token)
        stop(terminalSafe(u"Argo CD token: "_s + token.error().message));
    return std::move(*token);
}

int addEndpoint(Session &session, const Invocation &given)
{
    session.confirmLogin();
    QString environment;
    if (given.has(u"--environment-id"_s))
        environment = lookUpEnvironment(session, given.value(u"--environment-id"_s));
    JsonWriter json;
    json.beginObject()
        .field(u"name", given.argument(u"name"_s))
        .field(u"base_url", given.argument(u"url"_s))
        .fieldIfPresent(u"environment_id", environment)
        .fieldIfPresent(u"tls_server_name", given.value(u"--tls-server-name"_s));
    if (given.has(u"--argocd-ca"_s)) {
        const auto pem = orStop(readSecretFromFile(given.value(u"--argocd-ca"_s)));
        json.field(u"tls_ca_pem", core::toText(codec::plainBytes(viewOf(pem))));
    }
    const auto token = tokenFrom(given);
    json.base64(u"token_b64", QByteArrayView(token.data(), static_cast<qsizetype>(token.size())))
        .endObject();
    QByteArray body = json.take();
    auto response = session.tryPost(contract::pathOf(routes::argocdEndpoints), body,
                                    client::makeIdempotencyKey());
    core::wipe(body);
    const auto made = session.orStop(std::move(response));
    return reportCreation(session, u"Added Argo CD server “%1”."_s.arg(given.argument(u"name"_s)),
                          made.value,
                          {{u"id"_s, u"id"_s}, {u"name"_s, u"name"_s}, {u"url"_s, u"base_url"_s}});
}

Form mappingForm()
{
    const auto text = MemberForm::TextIfAny;
    Form form = formOf(
        {{u"--provider"_s, u"PROVIDER"_s, u"Only secrets in stores of this type"_s,
          u"provider_type"_s, text},
         {u"--prefix"_s, u"TEXT"_s, u"Only secrets whose path starts with this text"_s,
          u"secret_ref_prefix"_s, text},
         {u"--store"_s, u"STORE"_s, u"Only secrets in this store"_s, u"cluster_name"_s, text},
         {u"--project"_s, u"PROJECT"_s, u"Only requests in this project"_s, u"project_id"_s},
         {u"--environment"_s, u"ENVIRONMENT"_s, u"Only requests in this environment"_s,
          u"environment"_s, text},
         {u"--namespace"_s, u"NAME"_s,
          u"The NAMESPACE shown by “sbctl argocd apps”, not the pods' namespace (default: Argo "
          u"CD's own)"_s,
          u"application_namespace"_s, text},
         {u"--argocd-project"_s, u"NAME"_s, u"The application's Argo CD project"_s,
          u"project_name"_s, text}});
    form.fill = [fill = form.fill](Session &session, const QJsonObject &object,
                                   const Invocation &given) {
        checkedPrefix(session, given.value(u"--prefix"_s));
        return withProjectId(session, fill(session, object, given));
    };
    return form;
}

std::vector<Column> rolloutColumns()
{
    auto columns =
        listColumnsOf<api::GitopsObservation>({u"application_name", u"polling_state", u"evidence",
                                               u"polls_count", u"last_polled_at", u"last_error"});
    columns.insert(columns.begin() + 3, {{u"HEALTH"_s, u"observed_state/health_status"_s},
                                         {u"SYNC"_s, u"observed_state/sync_status"_s}});
    return columns;
}

using Run = decltype(Command::run);

/// Wraps `run` so that it explains the 404 from a server without SB_GITOPS_ENABLED, which has none
/// of these routes.
Run withDisabledHint(Run run)
{
    return [run = std::move(run)](Session &session, const Invocation &given) {
        try {
            return run(session, given);
        } catch (const Stop &stop) {
            if (stop.exitCode != exit_codes::notFound)
                throw;
            const auto list = session.tryGet(contract::pathOf(routes::argocdEndpoints));
            if (!list && list.error().status == 404)
                printError(u"Argo CD is not enabled on this server (SB_GITOPS_ENABLED is off)."_s);
            throw;
        }
    };
}

std::vector<Command> endpointCommands(const Subject &server)
{
    return {
        listing(server, u"List Argo CD servers by name"_s,
                listColumnsOf<api::ArgocdEndpoint>(
                    {u"id", u"name", u"base_url", u"enabled", u"last_health_at", u"health_error"})),
        showing(server, u"Show an Argo CD server (including deleted ones)"_s,
                columnsOf<api::ArgocdEndpoint>()),
        {.words = {u"argocd"_s, u"add"_s},
         .positionals = {u"name"_s, u"url"_s},
         .options = {{tokenFileOption, u"FILE"_s, u"Read the token from this file"_s},
                     {tokenStdin, {}, u"Read the token from standard input"_s},
                     {u"--argocd-ca"_s, u"FILE"_s,
                      u"Trust only the certificates in this file (PEM)"_s},
                     {u"--tls-server-name"_s, u"NAME"_s,
                      u"Hostname in the server's certificate, if different from the URL"_s},
                     {u"--environment-id"_s, u"PROJECT/ENVIRONMENT"_s,
                      u"Environment that the server deploys to"_s}},
         .help = u"Add an Argo CD server\n\nIf you don't pass a token option, sbctl prompts for "
                 u"the token. The token only needs read access."_s,
         .examples = {u"sbctl argocd add main https://argocd.example.org --token-file token"_s},
         .run = addEndpoint},
        changing(server, {.word = u"disable"_s,
                          .help = u"Disable an Argo CD server and stop checking its applications"_s,
                          .route = routes::argocdEndpointEnabled,
                          .body = {{u"enabled"_s, false}},
                          .result = u"disabled"_s}),
        changing(server, {.word = u"enable"_s,
                          .help = u"Enable a disabled Argo CD server"_s,
                          .route = routes::argocdEndpointEnabled,
                          .body = {{u"enabled"_s, true}},
                          .result = u"enabled"_s}),
        changing(server, {.word = u"delete"_s,
                          .help = u"Delete an Argo CD server, along with its token and mappings"_s,
                          .method = "DELETE",
                          .route = routes::argocdEndpoint,
                          .result = u"deleted"_s}),
        listingUnpaged(server, u"List the applications on an Argo CD server"_s,
                       listColumnsOf<api::ArgocdApplication>({u"name", u"namespace", u"project",
                                                              u"destination_cluster",
                                                              u"health_status", u"sync_status"}),
                       {.word = u"apps"_s,
                        .filters = {{.option = {serverName},
                                     .route = routes::argocdEndpointApps,
                                     .find = server.find},
                                    {{u"--project"_s, u"NAME"_s,
                                      u"Only applications in this Argo CD project"_s},
                                     u"project"_s}},
                        .examples = {server.sample}}),
    };
}

std::vector<Command> mappingCommands(const Subject &server)
{
    const Subject mapping{.word = u"mapping"_s, .sample = u"shop"_s, .routes = mappingRoutes};
    return {
        listing(mapping, u"List the mappings between applications and secrets"_s,
                listColumnsOf<api::GitopsAppMapping>(
                    {u"id", u"application_name", u"application_namespace", u"argocd_endpoint_id",
                     u"provider_type", u"secret_ref_prefix", u"cluster_name", u"project_id",
                     u"environment"})),
        creating(
            mapping, mappingForm(),
            u"Check an application whenever matching secrets change\n\nSpecify at least one of "
            u"--provider, --prefix, --store, --project or --environment. A secret must match all "
            u"the options you specify."_s,
            u"main shop --prefix shop/"_s,
            {.word = u"add"_s,
             .argument = u"application"_s,
             .successMessage = u"The server will check “%1” whenever matching secrets change."_s,
             .owner = server,
             .ownerMember = u"argocd_endpoint_id"_s,
             .columns = {{u"id"_s, u"id"_s},
                         {u"application"_s, u"application_name"_s},
                         {u"endpoint"_s, u"argocd_endpoint_id"_s}}}),
        changing(
            mapping,
            {.word = u"delete"_s,
             .help =
                 u"Delete a mapping and stop checking its application when those secrets change"_s,
             .method = "DELETE",
             .route = routes::gitopsAppMapping,
             .result = u"deleted"_s}),
        listingUnpaged({.word = requestName},
                       u"Show whether Argo CD applications have received the new values\n\nIf you "
                       u"don't specify a request, your most recent request is used."_s,
                       rolloutColumns(),
                       {.word = u"gitops"_s,
                        .filters = {{.option = {requestName},
                                     .route = routes::requestGitops,
                                     .find = lookUpRequest,
                                     .usual = QString()}},
                        .examples = {u"d68d11b5"_s}}),
    };
}

} // namespace

std::vector<Command> gitopsCommands()
{
    const Subject server{
        .word = u"argocd"_s, .sample = u"main"_s, .routes = argocdRoutes, .argument = serverName};
    std::vector<Command> all = endpointCommands(server);
    for (Command &command : mappingCommands(server))
        all.push_back(std::move(command));
    for (Command &command : all)
        command.run = withDisabledHint(std::move(command.run));
    return all;
}

} // namespace sb::cli
