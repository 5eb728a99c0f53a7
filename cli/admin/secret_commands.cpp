#include "cli/core/command_groups.h"
#include "cli/core/object_columns.h"
#include "cli/core/object_commands.h"
#include "cli/core/own_permissions.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/discovered_secret.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"

#include <QDeadlineTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

std::vector<Column> secretListColumns()
{
    auto columns = listColumnsOf<api::DiscoveredSecret>({u"id", u"cluster_name", u"provider_type",
                                                         u"secret_ref", u"status", u"version",
                                                         u"last_seen_at", u"labels"});
    columns.insert(columns.begin() + 3,
                   {u"MOUNT"_s, u"provider_config/kvMount"_s, Shown::AtTerminal});
    return columns;
}

/// Writes `key=value` pairs as members of an object. Returns false if one has no key.
bool writePairs(JsonWriter &json, const QStringList &pairs)
{
    json.beginObject();
    for (const QString &pair : pairs) {
        const qsizetype at = pair.indexOf(u'=');
        if (at <= 0)
            return false;
        json.field(pair.left(at), pair.mid(at + 1));
    }
    json.endObject();
    return true;
}

/// Returns the body of POST /jobs for a discovery. Empty if an option has the wrong form.
QByteArray discoverJson(const Invocation &given, const QString &agentId)
{
    JsonWriter json;
    json.beginObject().field(u"job_type", u"discover"_s).key(u"agent_scope").beginObject();
    json.fieldIfPresent(u"cluster_name", given.value(u"--cluster"_s))
        .fieldIfPresent(u"agent_id", agentId)
        .field(u"provider", given.argument(u"provider"_s))
        .endObject();
    json.key(u"payload")
        .beginObject()
        .field(u"target_provider_type", given.argument(u"provider"_s))
        .fieldIfPresent(u"cluster_name", given.value(u"--cluster"_s))
        .fieldIfPresent(u"scope", given.value(u"--scope"_s));
    if (given.has(u"--config"_s)) {
        json.key(u"target_provider_config");
        if (!writePairs(json, given.options.value(u"--config"_s)))
            return {};
    }
    if (given.has(u"--label"_s)) {
        json.key(u"label_selector");
        if (!writePairs(json, given.options.value(u"--label"_s)))
            return {};
    }
    json.endObject().endObject();
    return json.take();
}

/// Returns the job once it has ended. Until then, it says why the job waits.
QJsonValue endedDiscovery(Session &session, const QString &id)
{
    constexpr std::chrono::milliseconds lookInterval(500);
    // An agent that is online and has no other work takes a job at once.
    const QDeadlineTimer timeout(std::chrono::seconds(3));
    const QString path = contract::pathOf(routes::job, {id});
    for (QString said;;) {
        QJsonValue job = session.get(path).value;
        const bool isQueued = job[u"status"] == "queued"_L1;
        if (!isQueued && job[u"status"] != "claimed"_L1)
            return job;
        QString why = harmless(job[u"note"].toString());
        if (why.isEmpty())
            why = u"No agent has taken it yet. “sbctl agent list” shows the agents and their "
                  u"stores."_s;
        if (isQueued && timeout.hasExpired() && why != said) {
            printNote(u"The discovery waits. %1 Ctrl+C leaves it in the queue."_s.arg(why));
            said = why;
        }
        (void)client::pauseFor(lookInterval, {});
    }
}

int tellDiscovery(Session &session, const QJsonValue &job)
{
    if (session.form() == OutputForm::Json)
        (void)session.showObject(job, {});
    const QString note = harmless(job[u"note"].toString());
    if (job[u"status"] != "succeeded"_L1) {
        const QString error = harmless(job[u"error"].toString());
        const QString end = job[u"status"] == "expired"_L1 ? u"The discovery has expired. "_s
                                                           : u"The discovery has failed. "_s;
        stop((end + (error.isEmpty() ? note : error)).trimmed(), exit_codes::refused);
    }
    const QString result = note.isEmpty() ? u"The discovery has finished."_s : note;
    if (session.form() == OutputForm::Table && terminalWidth())
        print(result + u"\nNext: sbctl secret list"_s);
    else
        printNote(result);
    return exit_codes::done;
}

int discover(Session &session, const Invocation &given)
{
    session.requireLogin();
    const bool isJson = session.form() == OutputForm::Json;
    const bool mustWait = given.has(u"--wait"_s);
    const bool maySee =
        mayList(routes::jobs, [&] { return session.get(contract::pathOf(routes::me)).value; });
    if (mustWait && !maySee)
        stop(u"--wait needs the permission agent.list, which shows jobs."_s, exit_codes::forbidden);
    const bool waits = mustWait || (maySee && !isJson && canAsk());
    QString agentId;
    if (given.has(u"--agent-id"_s))
        agentId = lookUpId(session, agentRoutes, given.value(u"--agent-id"_s));
    const QByteArray body = discoverJson(given, agentId);
    if (body.isEmpty())
        stop(u"--label and --config need KEY=VALUE."_s);
    const auto job =
        session.post(contract::pathOf(routes::jobs), body, client::makeIdempotencyKey());
    const QString id = job.value[u"id"].toString();
    if (!isJson)
        print(id);
    if (waits)
        return tellDiscovery(session, endedDiscovery(session, id));
    printNote(maySee ? u"The discovery is queued. “sbctl job show %1” shows its result, and --wait "
                       u"waits for it."_s.arg(id)
                     : u"The discovery is queued. Only users with the permission agent.list can "
                       u"see its result."_s);
    return isJson ? session.showObject(job.value, {}) : exit_codes::done;
}

} // namespace

std::vector<Command> secretCommands()
{
    const Subject secret{.word = u"secret"_s, .sample = u"shop/db"_s, .routes = secretRoutes};
    return {
        listing(
            secret,
            u"List secrets that agents have discovered\n\nThe list has no values. “sbctl "
            u"request read” requests them."_s,
            secretListColumns(),
            {.filters =
                 {{{u"--cluster"_s, u"CLUSTER"_s, u"Only secrets of this cluster"_s},
                   names::clusterName},
                  {{u"--provider"_s, u"PROVIDER"_s, u"Only secrets in stores of this type"_s},
                   names::provider},
                  {{u"--prefix"_s, u"TEXT"_s, u"Only secrets whose path begins with this text"_s},
                   names::refPrefix},
                  {{u"--status"_s, u"present|missing"_s, u"Only secrets with this status"_s},
                   names::status},
                  {{u"--label"_s, u"KEY:VALUE"_s, u"Only secrets with this label"_s, true},
                   names::label}},
             .examples = {u"--prefix shop/"_s}}),
        showing(secret, u"Show a discovered secret, without its values"_s,
                columnsOf<api::DiscoveredSecret>()),
        {.words = {u"job"_s, u"discover"_s},
         .positionals = {u"provider"_s},
         .options = {{u"--cluster"_s, u"CLUSTER"_s,
                      u"Cluster whose agent lists the secrets (default: any)"_s},
                     {u"--agent-id"_s, u"AGENT"_s,
                      u"Agent that lists the secrets (default: any)"_s},
                     {u"--scope"_s, u"TEXT"_s, u"Only secrets whose path begins with this text"_s},
                     {u"--label"_s, u"KEY=VALUE"_s, u"Only secrets with this label"_s, true},
                     {.name = u"--config"_s,
                      .valueName = u"KEY=VALUE"_s,
                      .help = u"Setting of the store: kvMount or kvPrefix of Vault"_s,
                      .isRepeatable = true,
                      .keys = {u"kvMount"_s, u"kvPrefix"_s}},
                     {u"--wait"_s, {}, u"Wait for the result, also without a terminal"_s}},
         .help = u"Let an agent list the secrets of a store\n\nThe output is the ID of the job. "
                 u"At a terminal, the command waits and tells the result. The exit code is then 0 "
                 u"only if the job has succeeded. “sbctl secret list” shows the secrets."_s,
         .examples = {u"sbctl job discover vault --cluster edge"_s},
         .run = discover},
    };
}

} // namespace sb::cli
