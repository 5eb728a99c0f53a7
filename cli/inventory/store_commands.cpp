#include "cli/core/command_groups.h"
#include "cli/core/effect_notice.h"
#include "cli/core/named_objects.h"
#include "cli/core/report.h"
#include "cli/inventory/stores.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/output.h"
#include "cli/terminal/questions.h"
#include "cli/terminal/suggestion.h"
#include "cli/terminal/terminal_text.h"
#include "cli/terminal/time_input.h"
#include "shared/core/uuid_text.h"
#include "shared/core/wording.h"

#include <algorithm>

#include <QJsonDocument>

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QString storeWord = u"store"_s;

bool hasStoreName(const api::Store &store, const QString &name)
{
    return store.name == name || store.aliases.contains(name);
}

/// Finds the store by its type and name, by its type alone, or by the beginning of its ID.
api::Store storeAmong(const std::vector<api::Store> &stores, const Invocation &given)
{
    constexpr qsizetype minStoreIdLength = 4;
    const QString type = given.argument(u"provider"_s);
    const QString name = given.argument(storeWord);
    const bool hasName = given.positionals.contains(storeWord);
    std::vector<api::Store> found;
    QStringList others;
    for (const api::Store &store : stores) {
        const bool hasId = !hasName && type.size() >= minStoreIdLength &&
                           core::toText(store.id).startsWith(type, Qt::CaseInsensitive);
        if (hasId || (store.providerType == type && (!hasName || hasStoreName(store, name))))
            found.push_back(store);
        else if (store.providerType == type)
            others.append(store.name);
    }
    if (found.size() == 1)
        return found.front();
    const auto named = std::ranges::find(stores, type, &api::Store::name);
    if (found.empty() && others.isEmpty() && named != stores.end())
        stop(terminalSafe(u"Specify the store type before the name: %1."_s.arg(storeTitle(*named))),
             exit_codes::notFound);
    if (found.empty())
        stop(terminalSafe(
                 u"Could not find store %1.%2 Run “sbctl store list” to see all stores."_s.arg(
                     hasName ? storeTitle(type, name) : core::quoted(type),
                     didYouMean(name, others))),
             exit_codes::notFound);
    printError(terminalSafe(u"%1 stores match %2. Use the store's ID, or add its name:"_s.arg(
        QString::number(found.size()), core::quoted(type))));
    for (const api::Store &store : found)
        printError(terminalSafe(u"  %1  %2"_s.arg(core::toText(store.id), storeTitle(store))));
    throw Stop{exit_codes::usage};
}

api::Store namedStore(Session &session, const Invocation &given)
{
    session.requireLogin();
    return storeAmong(fetchStores(session), given);
}

/// Returns why no agent takes the store's jobs, or an empty string if one does.
QString lackOfAgents(const QJsonValue &store)
{
    const QString health = store[u"health"].toString();
    const bool isUnserved = health == api::toName(api::StoreHealth::NoAgent) ||
                            health == api::toName(api::StoreHealth::Offline);
    return isUnserved ? store[u"health_text"].toString() : QString();
}

int listStores(Session &session, const Invocation &)
{
    constexpr int usualInterval = 3600;
    session.requireLogin();
    const bool isForPeople = session.form() == OutputForm::Table && terminalWidth();
    QJsonArray rows;
    QStringList notes;
    bool hasOtherInterval = false;
    for (const api::Store &store : fetchStores(session)) {
        hasOtherInterval |= store.discoverEverySeconds.value_or(usualInterval) != usualInterval;
        QJsonObject row = store.source;
        if (isForPeople && !store.discoverEverySeconds)
            row[u"discover_every_seconds"] = u"off"_s;
        rows.append(row);
        for (const QString &note :
             {store.trouble, store.nameNote, mountAdvice(store), store.discoveryNote,
              store.lockText, store.lockNote, store.databaseUserNote}) {
            if (!note.isEmpty())
                notes.append(terminalSafe(u"%1: %2"_s.arg(storeTitle(store), note)));
        }
    }
    const int shown = session.showList(
        rows, {{u"ID"_s, u"id"_s, Shown::InPipes},
               {u"PROVIDER"_s, u"provider_type"_s},
               {u"NAME"_s, u"name"_s},
               {u"AGENTS"_s, u"agent_count"_s},
               {u"SECRETS"_s, u"secret_count"_s},
               {u"MOUNT"_s, u"default_mount"_s, Shown::InPipes},
               {u"MOUNT"_s, u"default_mount"_s, Shown::AtTerminal},
               {u"HOURLY"_s, u"auto_discover"_s, Shown::InPipes},
               {u"EVERY"_s, u"discover_every_seconds"_s, Shown::AtTerminal},
               {u"DISCOVERED"_s, u"last_discovery_at"_s},
               {u"HEALTH"_s, u"health"_s, Shown::AtTerminal},
               {u"PROBLEM"_s, u"trouble|lock_note|name_note|mount_note|discovery_note"_s,
                Shown::InPipes, lackOfAgents},
               {u"LOCK"_s, u"lock_text"_s, Shown::InPipes}});
    // Print the notes below the table, because a column would truncate them.
    if (isForPeople && !notes.isEmpty())
        print(u'\n' + notes.join(u'\n'));
    // Scripts read HOURLY as an on/off flag, so its heading and values can't change. If a store's
    // interval isn't hourly, say so in a note instead.
    if (session.form() == OutputForm::Table && !isForPeople && hasOtherInterval)
        printNote(u"The HOURLY column shows only whether automatic discovery is on. Some stores "
                  u"use a different interval. Run “sbctl store show” to see a store's interval."_s);
    return shown;
}

int showStore(Session &session, const Invocation &given)
{
    const api::Store store = namedStore(session, given);
    if (session.form() == OutputForm::Json)
        return session.showObject(store.source, {});
    QJsonObject fields = store.source;
    fields[u"mount_note"] = mountAdvice(store);
    QStringList aliases = store.aliases;
    std::ranges::replace(aliases, QString(), u"(no name)"_s);
    if (!aliases.isEmpty())
        fields[u"aliases"] = aliases.join(u", "_s);
    const int shown = session.showObject(
        fields, {{u"id"_s, u"id"_s},
                 {u"provider"_s, u"provider_type"_s},
                 {u"name"_s, u"name"_s},
                 {u"problem"_s, u"trouble"_s},
                 {u"secrets"_s, u"secret_count"_s},
                 {u"default mount"_s, u"default_mount"_s},
                 {u"reported mount"_s, u"reported_mount"_s},
                 {u"mount note"_s, u"mount_note"_s},
                 {u"hourly discovery"_s, u"auto_discover"_s, Shown::InPipes},
                 {u"automatic discovery"_s, u"auto_discover"_s, Shown::AtTerminal},
                 {u"discovered every"_s, u"discover_every_seconds"_s},
                 {u"own interval"_s, u"discover_interval_seconds"_s},
                 {u"last discovery"_s, u"last_discovery_at"_s},
                 {u"discovery note"_s, u"discovery_note"_s},
                 {u"agents"_s, u"agent_count"_s},
                 {u"created"_s, u"created_at"_s},
                 {u"lock"_s, u"lock_text"_s},
                 {u"lock note"_s, u"lock_note"_s},
                 {u"database users"_s, u"database_user_note"_s},
                 {u"aliases"_s, u"aliases"_s},
                 {u"name note"_s, u"name_note"_s},
                 {u"health"_s, u"health"_s},
                 {u"health note"_s, u"health_text"_s}});
    if (store.agents.empty())
        return shown;
    print({});
    return session.showList(fields.value(u"agents"),
                            {{u"AGENT"_s, u"name"_s},
                             {u"STATUS"_s, u"status"_s},
                             {u"MOUNT"_s, u"default_mount"_s, Shown::AtTerminal},
                             {u"PROBLEM"_s, u"trouble"_s, Shown::AtTerminal}});
}

int storeIntervalFrom(const Invocation &given)
{
    const auto interval = durationOfOption(u"--interval"_s, given.value(u"--interval"_s));
    const auto seconds = interval ? interval->count() : -1;
    if (seconds != 0 && (seconds < api::minDiscoverSeconds || seconds > api::maxDiscoverSeconds))
        stop(u"--interval must be between 1m and 24h, or 0 for the default."_s);
    return static_cast<int>(seconds);
}

int setStoreDiscovery(Session &session, const Invocation &given)
{
    const bool hasInterval = given.has(u"--interval"_s);
    const bool isOn = given.has(u"--on"_s) || hasInterval;
    if (isOn == given.has(u"--off"_s))
        stop(
            u"Specify --on or --interval to turn on discovery, or --off by itself to turn it off."_s);
    QJsonObject body{{u"auto_discover"_s, isOn}};
    if (hasInterval)
        body.insert(u"discover_interval_seconds"_s, storeIntervalFrom(given));
    const api::Store store = namedStore(session, given);
    const QJsonObject changed = replaceObject(
        session, contract::pathOf(contract::routes::storeDiscovery, store.id), body, {});
    QString text = u"Automatic discovery is %2 for store %1."_s.arg(storeTitle(store),
                                                                    isOn ? u"on"_s : u"off"_s);
    if (const int every = changed[u"discover_every_seconds"].toInt(); every > 0)
        text += u" It runs every %1."_s.arg(durationText(std::chrono::seconds(every)));
    return reportChange(session, text, core::toText(store.id), u"updated"_s);
}

int confirmStoreMount(Session &session, const Invocation &given)
{
    // Require the mount explicitly, because the agents may have reported a different one since the
    // user last checked.
    const QString mount = given.value(u"--mount"_s);
    if (mount.isEmpty())
        stop(u"Specify the new default mount with --mount. Run “sbctl store show” to see which "
             u"mount the agents report."_s);
    const api::Store store = namedStore(session, given);
    replaceRule(session, given, contract::pathOf(contract::routes::storeDefaultMount, store.id),
                {{u"default_mount"_s, mount}});
    return reportChange(
        session,
        u"The default mount for store %1 is now %2. Requests without a mount will use it, and "
        u"grants without a mount will cover it."_s.arg(storeTitle(store), core::quoted(mount)),
        core::toText(store.id), u"confirmed"_s);
}

/// Returns whether to merge `store` with another store that is already called `name`. If such a
/// store exists, shows both, and may ask the user whether they're the same.
bool confirmMerge(const std::vector<api::Store> &stores, const Invocation &given,
                  const api::Store &store, const QString &name)
{
    const auto other = std::ranges::find_if(stores, [&](const api::Store &one) {
        return one.id != store.id && one.providerType == store.providerType &&
               hasStoreName(one, name);
    });
    if (other == stores.end())
        return given.has(u"--merge"_s);
    for (const api::Store *one : {&store, &*other})
        printError(terminalSafe(one->isForgotten
                                    ? u"%1  forgotten"_s.arg(storeTitle(*one))
                                    : u"%1  agents: %2, secrets: %3"_s.arg(
                                          storeTitle(*one), QString::number(one->agentCount),
                                          QString::number(one->secretCount))));
    return given.has(u"--merge"_s) ||
           (canAsk() && (store.agentCount == 0 || other->agentCount == 0) &&
            askYesNo(u"Are these the same store? Their secrets and histories will be merged "
                     u"permanently."_s,
                     Usual::No));
}

int renameStore(Session &session, const Invocation &given)
{
    session.requireLogin();
    const auto stores = fetchStores(session, {{contract::query_names::withForgotten, u"true"_s}});
    const api::Store store = storeAmong(stores, given);
    const QString name = given.argument(u"new-name"_s);
    const bool merges = confirmMerge(stores, given, store, name);
    const QJsonObject renamed =
        replaceRule(session, given, contract::pathOf(contract::routes::storeName, store.id),
                    {{u"name"_s, name}, {u"merge"_s, merges}});
    return reportChange(
        session,
        u"The store is now %1. Agents, rules and scripts that use the old name will keep working."_s
            .arg(storeTitle(store.providerType, name)),
        renamed[u"id"].toString(), u"renamed"_s);
}

int dropStoreAlias(Session &session, const Invocation &given)
{
    const api::Store store = namedStore(session, given);
    const QString alias = given.argument(storeWord);
    session.send("POST", contract::pathOf(contract::routes::storeDropAlias, store.id),
                 QJsonDocument(QJsonObject{{u"alias"_s, alias}}).toJson(QJsonDocument::Compact));
    return reportChange(
        session,
        u"%1 no longer refers to store %2. Another store can now use that name."_s.arg(
            core::quoted(alias), storeTitle(store)),
        core::toText(store.id), u"dropped"_s);
}

int forgetStore(Session &session, const Invocation &given)
{
    const api::Store store = namedStore(session, given);
    session.send("DELETE", contract::pathOf(contract::routes::store, store.id));
    if (!store.databaseUserNote.isEmpty())
        printError(u"Warning: "_s + terminalSafe(store.databaseUserNote));
    return reportChange(session,
                        u"Store %1 has been forgotten. Its secrets are no longer listed, but their "
                        u"requests are kept."_s.arg(storeTitle(store)),
                        core::toText(store.id), u"forgotten"_s);
}

/// Adds the arguments and help text that the commands for a single store share.
Command aboutStore(Command command)
{
    command.positionals = {u"provider"_s};
    command.optionalPositionals = {storeWord};
    command.help +=
        u"\n\nSpecify the store by type and name, or by ID. The type alone is enough if there is "
        u"only one store of that type."_s;
    return command;
}

} // namespace

std::vector<Command> storeCommands()
{
    return {
        {.words = {storeWord, u"list"_s},
         .help = u"List stores, oldest first\n\nA store appears once an agent reports it. EVERY "
                 u"shows how often discovery runs. In piped output, HOURLY shows whether automatic "
                 u"discovery is on, regardless of the interval."_s,
         .examples = {u"sbctl store list"_s},
         .run = listStores},
        aboutStore({.words = {storeWord, u"show"_s},
                    .help = u"Show a store and its agents"_s,
                    .examples = {u"sbctl store show vault eu-1"_s, u"sbctl store show file"_s},
                    .run = showStore}),
        aboutStore(
            {.words = {storeWord, u"set-discovery"_s},
             .options = {{u"--on"_s, {}, u"Turn on automatic discovery"_s},
                         {u"--interval"_s, u"DURATION"_s,
                          u"Discovery interval, from 1m to 24h; 0 restores the default"_s},
                         {u"--off"_s, {}, u"Turn off automatic discovery"_s}},
             .help = u"Configure automatic discovery for a store\n\nThe default interval is one "
                     u"hour per 500 secrets, up to one day. Set SB_WORKER_DISCOVER_INTERVAL on the "
                     u"server to override this default."_s,
             .examples = {u"sbctl store set-discovery vault eu-1 --on"_s,
                          u"sbctl store set-discovery vault eu-1 --interval 6h"_s},
             .run = setStoreDiscovery}),
        aboutStore(
            {.words = {storeWord, u"confirm-mount"_s},
             .options = withEffectOption(
                 {Option{u"--mount"_s, u"MOUNT"_s,
                         u"Default mount that the agents now report (required)"_s}}),
             .help = u"Confirm a store's new default mount\n\nRequests without a mount will use "
                     u"the new mount, and grants without a mount will cover it instead of the old "
                     u"one. Discovery runs afterwards unless automatic discovery is off."_s,
             .examples = {u"sbctl store confirm-mount vault eu-1 --mount secret"_s},
             .run = confirmStoreMount}),
        {.words = {storeWord, u"rename"_s},
         .positionals = {u"provider"_s, storeWord, u"new-name"_s},
         .options = withEffectOption({Option{
             u"--merge"_s, {}, u"Merge with the store that already has the new name, if any"_s}}),
         .help = u"Rename a store\n\nThe store keeps its secrets, history and agents. The old name "
                 u"remains as an alias for rules, scripts and the store's agents. You can merge "
                 u"two stores if one of them has no agents or has been forgotten."_s,
         .examples = {u"sbctl store rename vault prod prod-eu"_s,
                      u"sbctl store rename vault default prod --merge"_s},
         .run = renameStore},
        {.words = {storeWord, u"drop-alias"_s},
         .positionals = {u"provider"_s, storeWord},
         .help = u"Release a store's old name\n\nSpecify the store by the alias you want to "
                 u"release. New requests that use the alias are refused until another store "
                 u"takes the name. The alias must not be in use by any rule or agent."_s,
         .examples = {u"sbctl store drop-alias vault prod"_s},
         .run = dropStoreAlias},
        aboutStore(
            {.words = {storeWord, u"forget"_s},
             .help =
                 u"Forget a store that has no agents\n\nThe store's secrets will no longer be "
                 u"listed. Their requests are kept, and nothing changes in the store itself. The "
                 u"store's name must not be in use by any rule, and will remain reserved."_s,
             .examples = {u"sbctl store forget vault eu-1"_s},
             .run = forgetStore})};
}

} // namespace sb::cli
