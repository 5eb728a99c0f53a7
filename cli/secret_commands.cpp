#include "cli/command_groups.h"
#include "cli/object_columns.h"
#include "cli/object_commands.h"
#include "shared/api/discovered_secret.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"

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

int discover(Session &session, const Invocation &given)
{
    session.requireLogin();
    QString agentId;
    if (given.has(u"--agent-id"_s))
        agentId = lookUpId(session, agentRoutes, given.value(u"--agent-id"_s));
    const QByteArray body = discoverJson(given, agentId);
    if (body.isEmpty())
        stop(u"--label and --config need KEY=VALUE."_s);
    const auto job =
        session.post(contract::pathOf(routes::jobs), body, client::makeIdempotencyKey());
    if (session.form() == OutputForm::Json)
        return session.showObject(job.value, {});
    print(job.value[u"id"].toString());
    return exit_codes::done;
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
                      .keys = {u"kvMount"_s, u"kvPrefix"_s}}},
         .help = u"Let an agent list the secrets of a store\n\nThe output is the ID of the job. "
                 u"After it has succeeded, “sbctl secret list” shows the secrets."_s,
         .examples = {u"sbctl job discover vault --cluster edge"_s},
         .run = discover},
    };
}

} // namespace sb::cli
