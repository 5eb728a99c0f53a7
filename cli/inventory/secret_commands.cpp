#include "cli/core/command_groups.h"
#include "cli/core/listing.h"
#include "cli/core/near_secrets.h"
#include "cli/core/object_commands.h"
#include "cli/core/own_permissions.h"
#include "cli/core/parsed_object.h"
#include "cli/core/report.h"
#include "cli/core/value_text.h"
#include "cli/inventory/secret_view.h"
#include "cli/inventory/stores.h"
#include "cli/requests/view/request_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/api/discovered_secret.h"
#include "shared/api/location.h"
#include "shared/api/request_text.h"
#include "shared/codec/json_writer.h"
#include "shared/contract/routes.h"
#include "shared/core/timestamp_text.h"
#include "shared/core/uuid_text.h"

#include <algorithm>

#include <QDeadlineTimer>
#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;
using codec::JsonWriter;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

const QString secretWord = u"secret"_s;

std::vector<Column> secretListColumns()
{
    using enum Shown;
    return {{u"ID"_s, u"id"_s, InPipes},
            {u"CLUSTER"_s, u"cluster_name"_s, InPipes},
            {u"PROVIDER"_s, u"provider_type"_s, InPipes},
            {u"REF"_s, u"secret_ref"_s, InPipes},
            {u"STATUS"_s, u"status"_s, InPipes},
            {u"VERSION"_s, u"version"_s, InPipes},
            {u"LAST SEEN"_s, u"last_seen_at"_s, InPipes},
            {u"SECRET"_s, u"secret_name"_s, AtTerminal},
            {u"MATCHING KEYS"_s, u"matching_keys"_s, AtTerminal},
            {u"STATE"_s, u"detail"_s, AtTerminal},
            {u"ENVIRONMENT"_s, u"environment_text"_s, AtWideTerminal},
            {u"LABELS"_s, u"labels"_s}};
}

QJsonObject listedSecretForPeople(QJsonObject fields)
{
    const auto secret = parsed<api::DiscoveredSecret>(fields);
    QStringList place{secret.projectName, secret.environment.value_or(QString())};
    place.removeAll(QString());
    fields[u"environment_text"] = place.join(u'/');
    fields[u"detail"] = tagsText(secret.tags);
    return fields;
}

void printWatchNote(const QJsonValue &response)
{
    if (const QString note = response[u"watch_note"].toString(); !note.isEmpty())
        printNote(terminalSafe(note));
}

void printWhatIsNotWatched(Session &session)
{
    session.requireLogin();
    printWatchNote(session.get(contract::pathOf(routes::secretsSummary)).value);
}

/// Wraps the `list` command to put what needs attention first. At a terminal, it starts with a
/// summary, and --due-within lists the most overdue secret first.
Command withUrgentFirst(Command list)
{
    list.run = [run = list.run, filters = list.options](Session &session, Invocation given) {
        if (given.has(u"--changed-outside"_s))
            printWhatIsNotWatched(session);
        if (isForPrograms(session))
            return run(session, given);
        session.requireLogin();
        const bool isWholeList =
            std::ranges::none_of(filters, [&](const Option &one) { return given.has(one.name); });
        if (isWholeList) {
            const QJsonValue summary = session.get(contract::pathOf(routes::secretsSummary)).value;
            if (const QString text = summary[u"text"].toString(); !text.isEmpty())
                print(terminalSafe(text) + u'\n');
        }
        if (given.has(u"--due-within"_s) && !given.has(u"--sort"_s))
            given.options.insert(u"--sort"_s, QStringList{u"due"_s});
        return run(session, given);
    };
    return list;
}

Command secretList()
{
    return listing(
        {.word = secretWord, .routes = secretRoutes},
        u"List the secrets that agents have discovered or written\n\nValues are not shown. Use "
        u"“sbctl read” to request them."_s,
        secretListColumns(),
        {.filters =
             {{.option = {u"--search"_s, u"WORDS"_s,
                          u"Only secrets with these words in their name or known keys"_s},
               .parameter = names::search,
               .implied = {{names::withKeys, u"true"_s}}},
              {{u"--store"_s, u"STORE"_s, u"Only secrets in stores with this name"_s},
               names::clusterName},
              {{u"--provider"_s, u"PROVIDER"_s, u"Only secrets in stores of this type"_s},
               names::provider},
              {.option = {u"--prefix"_s, u"TEXT"_s,
                          u"Only secrets whose path starts with this text"_s},
               .parameter = names::refPrefix,
               .find = checkedPrefix},
              {{u"--status"_s, u"present|missing"_s, u"Only secrets with this status"_s},
               names::status},
              {{u"--label"_s, u"KEY:VALUE"_s, u"Only secrets with this label"_s, true},
               names::label},
              {.option = {u"--due-within"_s, u"DURATION"_s,
                          u"Only secrets that are overdue or due within this time, such as 30d"_s},
               .parameter = names::dueBefore,
               .find = [](Session &,
                          const QString &text) { return timeTextOfOption(text, Tense::Future); }},
              {{u"--changed-outside"_s,
                {},
                u"Only secrets that were changed outside Secret Broker"_s},
               names::changedOutside},
              {{u"--sort"_s, u"name|due|project"_s,
                u"Sort order (default: name, or due when using --due-within in a terminal)"_s},
               names::sort}},
         .examples = {u"--prefix shop/"_s, u"--search DB_PASSWORD"_s, u"--due-within 30d"_s},
         .forPeople = listedSecretForPeople});
}

QString namedSecretId(Session &session, const Invocation &given)
{
    session.requireLogin();
    return lookUpId(session, secretRoutes, given.argument(secretWord));
}

int secretHistory(Session &session, const Invocation &given)
{
    client::Query filters = periodQuery(given);
    if (given.has(u"--type"_s))
        filters.emplace_back(names::type, given.value(u"--type"_s));
    if (given.has(u"--key"_s))
        filters.emplace_back(names::key, given.value(u"--key"_s));
    const QString id = namedSecretId(session, given);
    const auto page =
        session.get(contract::pathOf(routes::secretHistory, {id}), pageQuery(given, filters));
    const QJsonValue secret = session.get(contract::pathOf(routes::secretDetails, {id})).value;
    const int shown = showHistory(session, page.value);
    if (const QString note = secret[u"history_note"].toString(); !note.isEmpty())
        printNote(terminalSafe(note));
    if (given.value(u"--type"_s) != "read"_L1)
        printWatchNote(secret);
    printHowToContinue(page);
    return shown;
}

/// Sends the edit and returns the updated secret.
QJsonObject editSecret(Session &session, const Invocation &given, const char *route,
                       const QJsonObject &body)
{
    return replaceObject(session, contract::pathOf(route, {namedSecretId(session, given)}), body,
                         {});
}

int reportSecret(const Session &session, const QJsonObject &secret, const QString &state)
{
    return reportChange(
        session,
        u"Secret “%1”: %2"_s.arg(
            plainText(memberOf(secret, u"secret_name|location/effective_ref"_s)), state),
        secret[u"id"].toString(), u"updated"_s);
}

int setSecretDue(Session &session, const Invocation &given)
{
    const QStringList choices{u"--on"_s, u"--never"_s, u"--by-rule"_s};
    if (std::ranges::count_if(choices, [&](const QString &each) { return given.has(each); }) != 1)
        stop(u"Specify exactly one of --on DATE, --never or --by-rule."_s);
    QJsonObject body{{u"never_due"_s, given.has(u"--never"_s)}};
    if (given.has(u"--on"_s))
        body.insert(u"due_at"_s, timeTextOfOption(given.value(u"--on"_s), Tense::Future));
    const QJsonObject secret = editSecret(session, given, routes::secretDue, body);
    const QString due = api::withLocalTimes(secret[u"due_text"].toString());
    return reportSecret(
        session, secret,
        due.isEmpty() ? u"Neither the secret's store nor its environment sets a due date."_s : due);
}

int setSecretWatch(Session &session, const Invocation &given)
{
    const bool isOn = given.has(u"--on"_s);
    if (isOn == given.has(u"--off"_s))
        stop(u"Use either --on or --off."_s);
    return reportSecret(
        session, editSecret(session, given, routes::secretWatch, {{u"outside_changes"_s, isOn}}),
        isOn ? u"Outside changes will be reported if the secret's environment is monitored for "
               u"them."_s
             : u"Outside changes will be ignored."_s);
}

int acknowledgeChange(Session &session, const Invocation &given)
{
    const QString id = namedSecretId(session, given);
    const QJsonValue secret = session.get(contract::pathOf(routes::secretDetails, {id})).value;
    const QJsonValue noticed = secret[u"changed_outside_at"];
    const auto time = core::timestampFromText(noticed.toString());
    if (!time)
        stop(u"This secret is not marked as changed outside Secret Broker. Run “sbctl secret list "
             u"--changed-outside” to see which secrets are."_s,
             exit_codes::refused);
    const QByteArray body = QJsonDocument(QJsonObject{{u"changed_outside_at"_s, noticed}}).toJson();
    const auto done = session.post(contract::pathOf(routes::secretAcknowledge, {id}), body,
                                   client::makeIdempotencyKey());
    return reportSecret(
        session, done.value.toObject(),
        u"Marked the outside change detected on %1 as expected."_s.arg(localTime(*time)));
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

/// Returns the body of POST /jobs for a discovery, or an empty array if an option is malformed.
QByteArray discoverJson(const Invocation &given, const QString &agentId)
{
    JsonWriter json;
    json.beginObject().field(u"job_type", u"discover"_s).key(u"agent_scope").beginObject();
    json.fieldIfPresent(u"cluster_name", given.value(u"--store"_s))
        .fieldIfPresent(u"agent_id", agentId)
        .field(u"provider", given.argument(u"provider"_s))
        .endObject();
    json.key(u"payload")
        .beginObject()
        .field(u"target_provider_type", given.argument(u"provider"_s))
        .fieldIfPresent(u"cluster_name", given.value(u"--store"_s))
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

/// Waits for the job to end, and returns it. While it's queued, prints why.
QJsonValue endedDiscovery(Session &session, const QString &id)
{
    constexpr std::chrono::milliseconds pollInterval(500);
    // An idle online agent claims a job immediately, so a few seconds in the queue are worth
    // explaining.
    const QDeadlineTimer timeout(std::chrono::seconds(3));
    const QString path = contract::pathOf(routes::job, {id});
    for (QString lastReason;;) {
        QJsonValue job = session.get(path).value;
        const bool isQueued = job[u"status"] == "queued"_L1;
        if (!isQueued && job[u"status"] != "claimed"_L1)
            return job;
        QString why = terminalSafe(job[u"note"].toString());
        if (why.isEmpty())
            why = u"No agent has picked it up yet. Run “sbctl agent list” to see agents and their "
                  u"stores."_s;
        if (isQueued && timeout.hasExpired() && why != lastReason) {
            printNote(
                u"Discovery is waiting to start. %1 If you press Ctrl+C, it stays in the queue."_s
                    .arg(why));
            lastReason = why;
        }
        (void)client::pauseFor(pollInterval, {});
    }
}

int showDiscoveryResult(Session &session, const QJsonValue &job)
{
    if (session.form() == OutputForm::Json)
        (void)session.showObject(job, {});
    const QString note = terminalSafe(job[u"note"].toString());
    if (job[u"status"] != "succeeded"_L1) {
        const QString error = terminalSafe(job[u"error"].toString());
        const QString end =
            job[u"status"] == "expired"_L1 ? u"Discovery expired. "_s : u"Discovery failed. "_s;
        stop((end + (error.isEmpty() ? note : error)).trimmed(), exit_codes::refused);
    }
    // The agent's note mostly repeats the result, so only add it to explain why a location was
    // skipped.
    QString result = terminalSafe(job[u"result"][u"text"].toString());
    if (result.isEmpty())
        result = note.isEmpty() ? u"Discovery finished."_s : note;
    else if (job[u"result"][u"not_listed"].toInt() > 0 && !note.isEmpty())
        result += u" The agent reported: "_s + note;
    if (session.form() == OutputForm::Table && terminalWidth())
        print(result + u"\nNext: sbctl secret list"_s);
    else
        printNote(result);
    return exit_codes::done;
}

/// Returns the ID of an online agent of the store `default`, if other stores of the same type
/// exist. Without an agent ID, a job that names no store could run in any of them. Returns an empty
/// string in all other cases.
QString agentOfDefaultStore(Session &session, const QString &type)
{
    std::vector<api::Store> stores = fetchStores(session);
    std::erase_if(stores, [&](const api::Store &one) { return one.providerType != type; });
    const auto store = std::ranges::find_if(stores, api::isDefaultStore, &api::Store::name);
    if (stores.size() < 2 || store == stores.end())
        return {};
    const auto online = std::ranges::find_if(store->agents, [](const api::StoreAgent &agent) {
        return agent.status == api::AgentStatus::Active && agent.trouble.isEmpty();
    });
    return online == store->agents.end() ? QString() : core::toText(online->id);
}

int discover(Session &session, const Invocation &given)
{
    session.requireLogin();
    const bool isJson = session.form() == OutputForm::Json;
    const bool mustWait = given.has(u"--wait"_s);
    const bool maySee =
        mayList(routes::jobs, [&] { return session.get(contract::pathOf(routes::me)).value; });
    if (mustWait && !maySee)
        stop(u"--wait requires the agent.list permission to view jobs."_s, exit_codes::forbidden);
    const bool waits = mustWait || (maySee && !isJson && canAsk());
    QString agentId;
    if (given.has(u"--agent-id"_s))
        agentId = lookUpId(session, agentRoutes, given.value(u"--agent-id"_s));
    else if (maySee && given.value(u"--store"_s).isEmpty())
        agentId = agentOfDefaultStore(session, given.argument(u"provider"_s));
    checkedPrefix(session, given.value(u"--scope"_s));
    const QByteArray body = discoverJson(given, agentId);
    if (body.isEmpty())
        stop(u"--label and --config must be in KEY=VALUE format."_s);
    const auto job =
        session.post(contract::pathOf(routes::jobs), body, client::makeIdempotencyKey());
    const QString id = job.value[u"id"].toString();
    if (!isJson)
        print(id);
    if (waits)
        return showDiscoveryResult(session, endedDiscovery(session, id));
    printNote(
        maySee
            ? u"Discovery queued. Run “sbctl job show %1” to see the result, or use --wait to wait "
              u"for it."_s.arg(id)
            : u"Discovery queued. Only users with the agent.list permission can see the result."_s);
    return isJson ? session.showObject(job.value, {}) : exit_codes::done;
}

} // namespace

std::vector<Command> secretCommands()
{
    return {
        withUrgentFirst(secretList()),
        {.words = {secretWord, u"show"_s},
         .positionals = {secretWord},
         .help = u"Show a secret with its keys, requests and history\n\nAn agent looks up the key "
                 u"names no more than once a minute, which may involve reading the secret from the "
                 u"store. Only the values of plain keys are shown."_s,
         .examples = {u"sbctl secret show shop/db"_s},
         .run =
             [](Session &session, const Invocation &given) {
                 return showSecret(session, namedSecretId(session, given));
             }},
        {.words = {secretWord, u"history"_s},
         .positionals = {secretWord},
         .options =
             withPaging({{u"--type"_s, u"patch|read"_s, u"Show only changes, or only reads"_s},
                         {u"--key"_s, u"KEY"_s, u"Only entries that affect this key"_s},
                         {u"--since"_s, u"TIME"_s,
                          u"Only entries since this time, such as 7d or 2026-03-31"_s}}),
         .help =
             u"Show who changed or read a secret, newest first\n\nThe history includes the "
             u"requests you can see and any changes made outside Secret Broker. If you can request the secret, it also includes your teammates' changes."_s,
         .examples = {u"sbctl secret history shop/db --type read --since 7d"_s,
                      u"sbctl secret history shop/prod/app --key TIMEOUT_MS"_s},
         .run = secretHistory},
        {.words = {secretWord, u"set-due"_s},
         .positionals = {secretWord},
         .options = {{u"--on"_s, u"DATE"_s,
                      u"Set a due date, such as 2029-05-01, or 90d from now"_s},
                     {u"--never"_s, {}, u"Never mark the secret as due"_s},
                     {u"--by-rule"_s,
                      {},
                      u"Revert to the due date set by the store or the environment's rule"_s}},
         .help = u"Set when a secret is due for rotation"_s,
         .examples = {u"sbctl secret set-due shop/ca --on 2029-05-01"_s},
         .run = setSecretDue},
        {.words = {secretWord, u"set-watch"_s},
         .positionals = {secretWord},
         .options = {{u"--off"_s, {}, u"Ignore changes made outside Secret Broker"_s},
                     {u"--on"_s,
                      {},
                      u"Resume reporting outside changes if the environment is monitored"_s}},
         .help = u"Ignore or report outside changes to a secret\n\nUse this for secrets that are "
                 u"rotated by another tool, such as AWS or cert-manager."_s,
         .examples = {u"sbctl secret set-watch shop/tls --off"_s},
         .run = setSecretWatch},
        {.words = {secretWord, u"acknowledge"_s},
         .positionals = {secretWord},
         .help = u"Mark a change made outside Secret Broker as expected\n\nThis clears the mark on "
                 u"the secret and records your name in its history and the audit trail. The secret "
                 u"will be marked again if there is another outside change."_s,
         .examples = {u"sbctl secret acknowledge shop/db"_s},
         .run = acknowledgeChange},
        {.words = {u"job"_s, u"discover"_s},
         .positionals = {u"provider"_s},
         .options =
             {{u"--store"_s, u"STORE"_s,
               u"Store name (default: the store “default” if there is one, otherwise any store)"_s},
              {u"--agent-id"_s, u"AGENT"_s, u"Agent to run the discovery (default: any)"_s},
              {u"--scope"_s, u"TEXT"_s, u"Only secrets whose path starts with this text"_s},
              {u"--label"_s, u"KEY=VALUE"_s, u"Only secrets with this label"_s, true},
              {.name = u"--config"_s,
               .valueName = u"KEY=VALUE"_s,
               .help = u"Store setting: kvMount or kvPrefix for Vault"_s,
               .isRepeatable = true,
               .keys = {u"kvMount"_s, u"kvPrefix"_s}},
              {u"--wait"_s, {}, u"Wait for the result, even when running non-interactively"_s}},
         .help =
             u"Discover the secrets in a store\n\nAn agent runs the discovery, and sbctl prints "
             u"the job ID. In a terminal, the command waits, shows the result, and exits with 0 "
             u"only if the job succeeded. Run “sbctl secret list” to see the secrets."_s,
         .examples = {u"sbctl job discover vault --store edge"_s},
         .run = discover},
    };
}

} // namespace sb::cli
