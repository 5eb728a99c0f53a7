#include "cli/core/command_groups.h"
#include "cli/core/confirmation.h"
#include "cli/core/listing.h"
#include "cli/core/named_objects.h"
#include "cli/core/object_commands.h"
#include "cli/core/parsed_object.h"
#include "cli/core/report.h"
#include "cli/core/value_text.h"
#include "cli/inventory/stores.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/suggestion.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/api/agent_setup.h"
#include "shared/api/job.h"
#include "shared/api/provider_types.h"
#include "shared/client/agent_registry_api.h"
#include "shared/client/base_url.h"
#include "shared/codec/json_reader.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/private_file.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::AgentRegistryApi;
using client::MintedAgent;
using client::ResponseCallback;
using codec::JsonWriter;
namespace routes = contract::routes;

namespace {

const QString agentName = u"agent"_s;
const QString toIdentityFile = u"--identity-file"_s;
const QString asToken = u"--token"_s;
const QString enrollmentFile = u"--token-file"_s;
const QString enrollmentValid = u"--valid"_s;
const QString graceOption = u"--grace"_s;

QByteArray scopeFrom(const Invocation &given)
{
    const QStringList providers = given.options.value(u"--provider"_s);
    const QStringList clusters = given.options.value(u"--store"_s);
    JsonWriter json;
    json.beginObject();
    if (!providers.isEmpty())
        json.field(u"providers", providers);
    if (!clusters.isEmpty())
        json.field(u"clusters", clusters);
    json.endObject();
    return json.take();
}

/// Returns the content of the file that sb-agent reads through SB_IDENTITY_FILE.
QByteArray identityJson(const MintedAgent &agent)
{
    JsonWriter json;
    json.beginObject()
        .field(u"agent_id", agent.id)
        .fieldIfPresent(u"name", agent.name)
        .key(u"agent_secret")
        .utf8(QByteArrayView(agent.secret.data(), static_cast<qsizetype>(agent.secret.size())))
        .endObject();
    return json.take() + '\n';
}

/// Checks that the file named by `option`, if given, can be written. Call this before asking for a
/// secret, because the server shows it only once.
core::Result<void> probeFile(const Invocation &given, const QString &option)
{
    return given.has(option) ? core::probePrivateFile(given.value(option)) : core::Result<void>();
}

std::int64_t secondsFrom(const Invocation &given, const QString &option)
{
    const auto duration = durationOfOption(option, given.value(option));
    if (!duration)
        stop(option + u" must be a duration such as 90m, 2h or 7d."_s);
    return duration->count();
}

/// Prints why the agent couldn't be created, and ends the command.
[[noreturn]] void explainFailure(const Session &session, const client::ApiError &error,
                                 const Invocation &given)
{
    const int code = session.reportError(error);
    if (error.error.code == core::ErrorCode::Conflict)
        printError(terminalSafe(
            u"A revoked agent's name cannot be reused. If the agent has only lost its identity, "
            u"give it a new secret: sbctl agent rotate %1 --identity-file FILE"_s.arg(
                given.argument(u"name"_s))));
    throw Stop{code};
}

/// Warns about unknown store types, and returns whether there were any. They aren't an error,
/// because a newer server may support more types.
bool warnOfUnknownProviders(const Invocation &given)
{
    const QStringList &known = api::providerTypeNames();
    QStringList unknown = given.options.value(u"--provider"_s);
    unknown.removeIf([&](const QString &provider) { return known.contains(provider); });
    for (const QString &provider : unknown) {
        QString advice = provider.endsWith("bao"_L1, Qt::CaseInsensitive)
                             ? u" For OpenBao, use “vault”."_s
                             : didYouMean(provider, known);
        for (const api::ProviderType &type : api::providerTypes) {
            if (type.mistakenNames.split(u' ', Qt::SkipEmptyParts).contains(provider))
                advice = u" For %1, use “%2”."_s.arg(type.label, type.name);
        }
        printError(terminalSafe(
            u"Warning: The agent will not receive jobs for “%1” because that is not a known store "
            u"type.%2 Valid types: %3."_s.arg(provider, advice, known.join(u", "_s))));
    }
    return !unknown.isEmpty();
}

/// Warns if a store name clashes with an existing store of another type. The agent can't detect
/// this, because it only knows its own stores. Returns whether a warning was printed.
bool warnOfSharedStoreNames(Session &session, const Invocation &given)
{
    const QStringList providers = given.options.value(u"--provider"_s);
    const QStringList names = given.options.value(u"--store"_s);
    if (providers.isEmpty())
        return false;
    // Ignore errors, because creating an agent must also work for someone who can't list stores.
    const auto page = session.tryGet(contract::pathOf(routes::stores), {{u"limit"_s, u"1000"_s}});
    if (!page)
        return false;
    const auto needsOwnName = [](const QString &type) {
        return api::factsOf(type).needsOwnStoreName;
    };
    bool hasWarned = false;
    const QJsonArray items = page->value.toArray();
    for (const QJsonValue &item : items) {
        const auto store = parsed<api::Store>(item.toObject());
        if (store.isForgotten || !names.contains(store.name) ||
            providers.contains(store.providerType) ||
            !(needsOwnName(store.providerType) || std::ranges::any_of(providers, needsOwnName)))
            continue;
        printError(terminalSafe(
            u"Warning: A store of type %1 is already named “%2”. Once this agent connects, names "
            "like %2:PATH will be ambiguous, and commands that use them will fail. Choose a "
            "different name with --store."_s.arg(store.providerType, store.name)));
        hasWarned = true;
    }
    return hasWarned;
}

/// Returns instructions for copying the file named by `option` to `path` on the agent's machine.
QString installAdvice(const Invocation &given, const QString &option, const QString &path)
{
    return u"Copy %1 to %2 on that machine, with mode 0600 and owner secret-broker-agent."_s.arg(
        given.value(option), path);
}

/// Prints how to start and test the new agent, unless the output is piped or JSON. `login` contains
/// the settings that the agent logs in with, and `advice` explains how to fill them in.
void printAgentSetup(const Session &session, const Invocation &given, const QStringList &login,
                     const QString &advice)
{
    if (!terminalWidth() || session.form() == OutputForm::Json)
        return;
    const api::AgentSetup setup{.server = client::baseOf(session.server()),
                                .hasOwnAuthority = !session.transport().caCertificates.isEmpty(),
                                .login = login,
                                .storeName = given.options.value(u"--store"_s).value(0),
                                .providers = given.options.value(u"--provider"_s)};
    print(u"\nOn the agent's machine, fill in these lines in /etc/secret-broker/agent.env:\n"_s);
    for (const QString &line : api::configurationOf(setup).split(u'\n'))
        print(terminalSafe(line));
    print({});
    for (const QString &step : QStringList{advice} + api::preparationsFor(setup))
        print(terminalSafe(step));
    if (setup.providers.contains(u"file"_s))
        print(u"Add the directory to ReadWritePaths: systemctl edit sb-agent"_s);
    print(u"Start the agent: systemctl enable --now sb-agent"_s);
    const QString store = api::settingWord(setup.storeName);
    for (const QString &type : setup.providers.isEmpty() ? QStringList{u"TYPE"_s} : setup.providers)
        print(terminalSafe(u"Then test it: sbctl job discover %1 --store %2"_s.arg(
            api::settingWord(type), store)));
}

/// Shows a response that has a newly issued secret in `member`. If `option` names a file, writes
/// `content` to that file instead of printing the secret.
int showIssued(Session &session, const Invocation &given, const QString &option,
               const QByteArray &content, QJsonObject response, const QString &member,
               const std::vector<Column> &columns, const QString &advice)
{
    if (given.has(option)) {
        orStop(core::writePrivateFile(given.value(option), content), exit_codes::refused);
        response.remove(member);
        return session.showObject(response, columns);
    }
    printOnceOnly();
    const int shown = session.showObject(response, columns);
    printError(advice);
    return shown;
}

int createWithSecret(Session &session, const Invocation &given)
{
    orStop(probeFile(given, toIdentityFile), exit_codes::refused);
    const QString key = client::makeIdempotencyKey();
    const auto minted = session.waitWithRetry<MintedAgent>(
        [&](QObject *context, ResponseCallback<MintedAgent> callback) {
            AgentRegistryApi(session.api())
                .mint(given.argument(u"name"_s), given.options.value(u"--provider"_s),
                      given.options.value(u"--store"_s), key, context, std::move(callback));
        });
    if (!minted)
        explainFailure(session, minted.error(), given);
    if (given.has(toIdentityFile)) {
        orStop(core::writePrivateFile(given.value(toIdentityFile), identityJson(*minted)),
               exit_codes::refused);
        if (session.form() == OutputForm::Json)
            print(QString::fromUtf8(
                JsonWriter().beginObject().field(u"id", minted->id).endObject().take()));
        else
            print(core::toText(minted->id));
        const QString path = u"/etc/secret-broker/identity.json"_s;
        printAgentSetup(session, given, {u"SB_IDENTITY_FILE="_s + path},
                        installAdvice(given, toIdentityFile, path));
        return exit_codes::done;
    }
    printOnceOnly();
    if (session.form() == OutputForm::Json) {
        print(QString::fromUtf8(identityJson(*minted)).trimmed());
        return exit_codes::done;
    }
    print(u"id      "_s + core::toText(minted->id));
    print(u"secret  "_s + QString::fromLatin1(minted->secret.view().data(),
                                              static_cast<qsizetype>(minted->secret.size())));
    printError(u"Save this secret now. It won't be shown again."_s);
    printAgentSetup(session, given,
                    {u"SB_AGENT_ID="_s + core::toText(minted->id), u"SB_AGENT_SECRET="_s},
                    u"Set SB_AGENT_SECRET to the secret shown above."_s);
    return exit_codes::done;
}

/// Creates an agent with an enrollment token, which the agent uses to set up its own secret.
int createWithToken(Session &session, const Invocation &given)
{
    JsonWriter json;
    json.beginObject().field(u"name", given.argument(u"name"_s));
    json.key(u"scope").raw(scopeFrom(given));
    if (given.has(enrollmentValid))
        json.field(u"valid_seconds", secondsFrom(given, enrollmentValid));
    json.endObject();
    orStop(probeFile(given, enrollmentFile), exit_codes::refused);
    const auto invited = session.tryPost(contract::pathOf(routes::agentEnrollments), json.take(),
                                         client::makeIdempotencyKey());
    if (!invited)
        explainFailure(session, invited.error(), given);
    const int shown = showIssued(
        session, given, enrollmentFile, invited->value[u"token"].toString().toUtf8() + '\n',
        invited->value.toObject(), u"token"_s,
        {{u"Id"_s, u"id"_s}, {u"Token"_s, u"token"_s}, {u"Valid until"_s, u"expires_at"_s}},
        u"This token won't be shown again. Set it as the agent's SB_ENROLLMENT_TOKEN."_s);
    const QString path = u"/etc/secret-broker/enrollment-token"_s;
    if (given.has(enrollmentFile))
        printAgentSetup(session, given, {u"SB_ENROLLMENT_TOKEN_FILE="_s + path},
                        installAdvice(given, enrollmentFile, path));
    else
        printAgentSetup(session, given, {u"SB_ENROLLMENT_TOKEN="_s},
                        u"Set SB_ENROLLMENT_TOKEN to the token shown above."_s);
    return shown;
}

int createAgent(Session &session, const Invocation &given)
{
    const bool hasToken =
        given.has(asToken) || given.has(enrollmentFile) || given.has(enrollmentValid);
    if (hasToken && given.has(toIdentityFile))
        stop(u"An identity file contains a secret, so it cannot be combined with %1, %2 or %3."_s
                 .arg(asToken, enrollmentFile, enrollmentValid));
    if (!given.has(u"--store"_s))
        stop(u"Specify the agent's store with --store. For an agent without "
             u"SB_CLUSTER_NAME, use “--store default”."_s);
    session.requireLogin();
    const bool hasUnknownType = warnOfUnknownProviders(given);
    if (warnOfSharedStoreNames(session, given) || hasUnknownType)
        confirm(given, {.question =
                            terminalSafe(u"Agent names cannot be reused. Create “%1” anyway?"_s.arg(
                                given.argument(u"name"_s)))});
    return hasToken ? createWithToken(session, given) : createWithSecret(session, given);
}

int rotate(Session &session, const Invocation &given)
{
    session.requireLogin();
    const auto id = lookUpId(session, agentRoutes, given.argument(agentName));
    JsonWriter json;
    json.beginObject();
    if (given.has(graceOption))
        json.field(u"grace_seconds", secondsFrom(given, graceOption));
    json.endObject();
    orStop(probeFile(given, toIdentityFile), exit_codes::refused);
    const auto rotated = session.post(contract::pathOf(routes::agentRotate, {id}), json.take(),
                                      client::makeIdempotencyKey());
    QByteArray secret = rotated.value[u"agent_secret"].toString().toUtf8();
    return showIssued(
        session, given, toIdentityFile,
        identityJson({.id = QUuid(id), .secret = core::SecretBytes::takeFrom(secret)}),
        rotated.value.toObject(), u"agent_secret"_s,
        {{u"Id"_s, u"id"_s},
         {u"Secret"_s, u"agent_secret"_s},
         {u"Old valid until"_s, u"previous_valid_until"_s}},
        u"Save this secret now. It won't be shown again."_s);
}

Command agentRevocation()
{
    Command command =
        changing({.word = agentName, .routes = agentRoutes},
                 {.word = u"revoke"_s,
                  .help = u"Permanently revoke an agent\n\nIts jobs return to the queue, where "
                          u"other agents can pick them up."_s,
                  .method = "POST",
                  .route = routes::agentRevoke,
                  .result = u"revoked"_s,
                  .successMessage = u"Revoked agent “%1”. Its jobs were returned to the queue."_s,
                  .options = {{u"--reason"_s, u"TEXT"_s, u"Reason to record in the audit trail"_s,
                               u"reason"_s, MemberForm::TextIfAny}},
                  .examples = {u"edge-1 --reason \"the machine is gone\""_s}});
    command.options.push_back(withoutQuestionOption());
    command.run = [revoke = command.run](Session &session, const Invocation &given) {
        session.requireLogin();
        // Look up the agent first, so that an unknown name fails before the prompt.
        if (canAsk())
            (void)lookUpId(session, agentRoutes, given.argument(agentName));
        confirm(given, {.concern = Concern::Routine,
                        .question = terminalSafe(
                            u"Agent “%1” will never be able to connect again, and its name "
                            u"cannot be reused. Revoke it?"_s.arg(given.argument(agentName)))});
        return revoke(session, given);
    };
    return command;
}

Command jobList()
{
    namespace names = contract::query_names;
    return listing(
        {.word = u"job"_s, .routes = jobRoutes}, u"List agent jobs, newest first"_s,
        {{u"ID"_s, u"id"_s},
         {u"TYPE"_s, u"job_type"_s},
         {u"STATUS"_s, u"status"_s},
         {u"ATTEMPTS"_s, u"attempts"_s},
         {u"AGENT"_s, u"claimed_by"_s},
         {u"SECRET"_s, u"secret_name|secret_ref"_s, Shown::AtTerminal},
         {u"REQUEST"_s, u"request_id"_s},
         {u"CREATED"_s, u"created_at"_s},
         {u"ERROR"_s, u"error"_s}},
        {.filters = {{{.name = u"--status"_s,
                       .valueName = u"STATUS"_s,
                       .help = u"Only jobs with this status"_s,
                       .words = api::allNames<api::JobStatus>()},
                      names::status},
                     {{u"--job-type"_s, u"patch|read|discover"_s, u"Only jobs of this type"_s},
                      names::jobType},
                     {.option = {u"--agent-id"_s, u"AGENT"_s, u"Only jobs claimed by this agent"_s},
                      .parameter = names::agentId,
                      .find = finderOf(agentRoutes)},
                     {.option = {u"--request-id"_s, u"REQUEST"_s, u"Only jobs for this request"_s},
                      .parameter = names::requestId,
                      .find = finderOf(requestRoutes)}},
         .examples = {u"--status failed"_s, u"--agent-id edge-1 --limit 10"_s}});
}

QJsonObject agentForPeople(QJsonObject agent)
{
    const QJsonValue scope = agent.value(u"scope");
    const QString types = plainText(memberOf(scope, u"providers|provider|provider_type"_s));
    const QString places = plainText(memberOf(scope, u"clusters|cluster|cluster_name"_s));
    const QString ofType = types.isEmpty() ? u"any type"_s : types;
    // Scopes created by early versions can have other JSON members or empty lists. Show such scopes
    // unchanged.
    if (scope.toObject().size() == (types.isEmpty() ? 0 : 1) + (places.isEmpty() ? 0 : 1))
        agent[u"scope"] =
            places.isEmpty() ? u"%1, any name"_s.arg(ofType) : storeTitle(ofType, places);
    QStringList served;
    for (const QJsonValue store : agent.value(u"stores").toArray()) {
        const QString trouble = store[u"trouble"].toString();
        served.append(
            storeTitle(store[u"provider_type"].toString(), store[u"cluster_name"].toString()) +
            (trouble.isEmpty() ? trouble : u": %1"_s.arg(trouble)));
    }
    agent[u"stores"] = served.join(u"; "_s);
    return agent;
}

std::vector<Column> jobColumns()
{
    return {{u"id"_s, u"id"_s},
            {u"type"_s, u"job_type"_s},
            {u"status"_s, u"status"_s},
            {u"scope"_s, u"agent_scope"_s},
            {u"agent"_s, u"claimed_by"_s},
            {u"lease until"_s, u"claim_expires_at"_s},
            {u"attempts"_s, u"attempts"_s},
            {u"request"_s, u"request_id"_s},
            {u"error"_s, u"error"_s},
            {u"result"_s, u"result/text"_s},
            {u"note"_s, u"note"_s},
            {u"created"_s, u"created_at"_s},
            {u"updated"_s, u"updated_at"_s}};
}

} // namespace

std::vector<Command> adminCommands()
{
    const Option identityFile{
        toIdentityFile, u"FILE"_s,
        u"Write the ID and secret to this file (mode 0600), for the agent's SB_IDENTITY_FILE"_s};
    return {
        listing({.word = agentName, .routes = agentRoutes}, u"List agents, oldest first"_s,
                {{u"ID"_s, u"id"_s},
                 {u"NAME"_s, u"name"_s},
                 {u"STATUS"_s, u"status"_s, Shown::InPipes},
                 {u"STATUS"_s, u"status_text|status"_s, Shown::AtTerminal},
                 {u"VERSION"_s, u"agent_version"_s},
                 {u"JOBS"_s, u"claimed_jobs"_s},
                 {u"LAST SEEN"_s, u"last_seen_at"_s},
                 {u"SCOPE"_s, u"scope"_s},
                 {u"STORES"_s, u"stores"_s, Shown::AtWideTerminal}},
                {.forPeople = agentForPeople}),
        {.words = {u"agent"_s, u"create"_s},
         .positionals = {u"name"_s},
         .options = {{u"--provider"_s, u"PROVIDER"_s,
                      u"Type of secret store that the agent serves (default: any)"_s, true},
                     {u"--store"_s, u"STORE"_s,
                      u"Name of a store that the agent serves (required)"_s, true},
                     {asToken,
                      {},
                      u"Print an enrollment token that the agent uses to create its own secret"_s},
                     {enrollmentFile, u"FILE"_s,
                      u"Write the enrollment token to this file (mode 0600), for the agent's "
                      u"SB_ENROLLMENT_TOKEN_FILE"_s},
                     {enrollmentValid, u"DURATION"_s,
                      u"How long the token is valid, up to 7d (default: 1h)"_s},
                     identityFile,
                     {u"--yes"_s, {}, u"Create the agent despite warnings, without prompting"_s}},
         .help = u"Create an agent\n\nWith a token, the agent creates its own secret when it first "
                 u"starts and renews it every month. Without a token, the agent gets an ID and a "
                 u"secret that you rotate yourself. Tokens and secrets are shown only once. In a "
                 u"terminal, the command also prints the agent's settings."_s,
         .examples = {u"sbctl agent create edge-1 --provider vault --store eu --token-file token"_s,
                      u"sbctl agent create edge-1 --store eu --identity-file identity.json"_s},
         .run = createAgent},
        {.words = {u"agent"_s, u"rotate"_s},
         .positionals = {agentName},
         .options = {{.name = graceOption,
                      .valueName = u"DURATION"_s,
                      .help = u"How long the old secret remains valid (default: 1h)"_s},
                     identityFile},
         .help = u"Rotate an agent's secret\n\nYou can also use this if an agent has lost its "
                 u"identity. The new secret is shown only once."_s,
         .examples = {u"sbctl agent rotate edge-1 --identity-file identity.json"_s},
         .run = rotate},
        agentRevocation(),
        jobList(),
        showing({.word = u"job"_s, .sample = u"7c9e6679"_s, .routes = jobRoutes}, u"Show a job"_s,
                jobColumns()),
    };
}

} // namespace sb::cli
