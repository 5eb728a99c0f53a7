#include "cli/requests/submit/folder.h"

#include "cli/core/named_objects.h"
#include "cli/core/near_secrets.h"
#include "cli/core/own_permissions.h"
#include "cli/core/parsed_object.h"
#include "cli/requests/submit/named_targets.h"
#include "cli/requests/submit/request_prompt.h"
#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/set_checks.h"
#include "cli/requests/submit/typed_keys.h"
#include "cli/requests/view/key_view.h"
#include "cli/terminal/local_time.h"
#include "cli/terminal/terminal_text.h"
#include "shared/api/key_forms.h"
#include "shared/api/provider_types.h"
#include "shared/api/store_rules.h"
#include "shared/client/inventory_api.h"
#include "shared/core/clock.h"
#include "shared/core/wording.h"

#include <algorithm>
#include <map>
#include <ranges>

namespace sb::cli {

using namespace Qt::StringLiterals;
using api::DiscoveredSecret;

namespace {

/// The server only resolves names of secrets, so this key stands in for any secret in a folder.
const QString standInKey = u"x"_s;

/// Returns the store types in which a name with this prefix and last character refers to a folder.
QStringList folderTypesFor(QChar ending, const QString &prefix)
{
    QStringList types = api::providerTypesWith(&api::ProviderType::hasValueKey);
    types.removeIf([&](const QString &type) {
        return ending != (api::factsOf(type).hasFolders ? u'/' : u'*') ||
               !api::validateStoreName(type, prefix + standInKey).isEmpty();
    });
    return types;
}

std::vector<DiscoveredSecret> secretsBelow(Session &session, const QStringList &types,
                                           const QString &prefix)
{
    namespace query = contract::query_names;
    namespace routes = contract::routes;
    std::vector<DiscoveredSecret> secrets;
    if (!mayList(routes::secrets, [&] { return session.me(); }))
        return secrets;
    for (const QString &type : types) {
        client::Query filters{{query::provider, type}, {query::status, u"present"_s}};
        if (!prefix.isEmpty())
            filters.emplace_back(query::refPrefix, prefix);
        for (const QJsonValue row : fetchAll(session, contract::pathOf(routes::secrets), filters)) {
            auto secret = parsed<DiscoveredSecret>(row.toObject());
            if (secret.secretRef.startsWith(api::foldedName(type, prefix)) &&
                secret.secretRef.size() > prefix.size())
                secrets.push_back(std::move(secret));
        }
    }
    return secrets;
}

client::ApiResult<api::ResolvedSecret> resolveIn(Session &session, api::NameParts parts,
                                                 const QString &key)
{
    parts.path += key;
    return session.tryCall(client::InventoryApi(session.api()).resolveName,
                           api::writeSecretName(parts));
}

QString exampleWithStore(const Folder &folder)
{
    return core::quoted(QString(u"STORE:"_s + folder.name.section(u':', -1)));
}

/// The server can't choose a store for a folder that none of them has, but a typo is more likely
/// than a new folder.
[[noreturn]] void stopAtUnknownFolder(Session &session, const Folder &folder)
{
    const QString suggestion = nearFolderText(session, folder.typed.path);
    stop(terminalSafe(u"There are no known secrets in %1.%2 If it's new, start its name with the "
                      u"store, as in %3."_s.arg(
                          core::quoted(folder.name),
                          suggestion.isEmpty() ? u" Check the folder's name."_s : suggestion,
                          exampleWithStore(folder))),
         exit_codes::refused);
}

[[noreturn]] void stopAtUnclearStore(const Folder &folder)
{
    stop(terminalSafe(u"The folder %1 could be in more than one store. Start its name with the "
                      u"store, as in %2, or use “sbctl secrets” to find it."_s.arg(
                          core::quoted(folder.name), exampleWithStore(folder))),
         exit_codes::refused);
}

/// Resolves a secret in the folder, so that the server chooses the store by its usual rules.
api::ResolvedSecret sampleOf(Session &session, const Folder &folder)
{
    // The sample key may come from a secret in another store. That doesn't matter if the folder's
    // name specifies the store.
    auto sample =
        resolveIn(session, folder.typed,
                  folder.secrets.empty() ? standInKey : folder.keyOf(folder.secrets.front()));
    if (!sample && sample.error().error.code == core::ErrorCode::ClusterAmbiguous) {
        if (folder.secrets.empty() &&
            mayList(contract::routes::secrets, [&] { return session.me(); }))
            stopAtUnknownFolder(session, folder);
        stopAtUnclearStore(folder);
    }
    if (!sample && sample.error().error.code == core::ErrorCode::NotFound)
        stop(terminalSafe(u"The folder %1 does not exist, or you don't have permission to request "
                          u"or list its secrets."_s.arg(core::quoted(folder.name))),
             exit_codes::notFound);
    return session.orStop(std::move(sample));
}

/// Returns whether a trailing `*` is part of a secret's name and not a wildcard. Other store types
/// allow it in names.
bool isLiteralName(Session &session, const Folder &folder, const QStringList &types)
{
    if (!folder.name.endsWith(u'*'))
        return false;
    const auto literal = resolveIn(session, folder.typed, u"*"_s);
    if (!literal || types.contains(literal->location.providerType))
        return false;
    if (literal->secretId)
        return true;
    if (!folder.secrets.empty())
        return false;
    // Treat it as a new secret's name, unless it could also refer to a folder in a store that has
    // `*` folders.
    return std::ranges::none_of(types, [&](const QString &type) {
        return !folder.typed.store &&
               resolveIn(session, {.store = type, .path = folder.typed.path}, standInKey);
    });
}

QString comparedForm(const Folder &folder, const QString &key)
{
    return folder.matchesSlashesExactly ? api::upperCasePath(key) : api::upperCaseForm(key);
}

/// Returns the known secret that matches `key`, or nullptr. Ends the command if several match.
const DiscoveredSecret *matchOf(const Folder &folder, const QString &key)
{
    const QString form = comparedForm(folder, key);
    // Compare lengths first, because this runs for every pair of up to 500 keys and secrets.
    auto candidates = folder.secrets | std::views::filter([&](const DiscoveredSecret &secret) {
                          return secret.secretRef.size() == folder.typed.path.size() + form.size();
                      });
    const auto exact = std::ranges::find(
        candidates, key, [&](const DiscoveredSecret &secret) { return folder.keyOf(secret); });
    if (folder.prefersExactNames && exact != candidates.end())
        return &*exact;
    const DiscoveredSecret *match = nullptr;
    for (const DiscoveredSecret &secret : candidates) {
        if (comparedForm(folder, folder.keyOf(secret)) != form)
            continue;
        if (match)
            stop(terminalSafe(u"%1 matches both %2 and %3. Use the secret's full name instead of "
                              u"the folder."_s.arg(core::quoted(key),
                                                   core::quoted(match->shownName()),
                                                   core::quoted(secret.shownName()))));
        match = &secret;
    }
    return match;
}

api::ResolvedSecret resolvedFromList(const DiscoveredSecret &secret)
{
    return {.secretName = secret.shownName(),
            .location =
                api::locationOf(secret.providerType, secret.clusterName, {}, secret.secretRef),
            .projectId = secret.projectId,
            .environment = secret.environment,
            .secretId = secret.id,
            .state = api::SecretState::Present};
}

/// Returns how to spell `key` in the name of a secret that isn't known.
QString spellingIn(const Folder &folder, QString key)
{
    if (key.split(u'/').contains(QString()))
        stop(u"Each key must be a secret's path relative to the folder, such as API_URL or "
             u"db/user."_s);
    if (!api::validateStoreName(folder.providerType, folder.typed.path + u'_').isEmpty())
        key.replace(u'_', u'-');
    if (const QString fault = api::validateStoreName(folder.providerType, folder.typed.path + key);
        !fault.isEmpty())
        stop(terminalSafe(u"%1 can't be a secret in %2. %3"_s.arg(
                 core::quoted(key), core::quoted(folder.name), fault)),
             exit_codes::refused);
    return key;
}

/// Resolves a secret that isn't in the folder's list. Only the first takes a call, because the
/// others differ from it in their path alone. The server refuses a set that spans environments.
api::ResolvedSecret resolveUnlisted(Session &session, const Folder &folder, const QString &spelling,
                                    std::optional<api::ResolvedSecret> &first)
{
    if (!first)
        return first.emplace(session.orStop(resolveIn(
            session,
            {.providerType = folder.providerType, .store = folder.store, .path = folder.typed.path},
            spelling)));
    api::NameParts name = orStop(api::readSecretName(first->secretName));
    name.path = api::foldedName(folder.providerType, folder.typed.path + spelling);
    api::ResolvedSecret secret{.secretName = api::writeSecretName(name),
                               .location = first->location,
                               .projectId = first->projectId,
                               .environment = first->environment};
    secret.location.effectiveRef = name.path;
    return secret;
}

RequestTarget targetIn(Session &session, const Invocation &given, const Folder &folder,
                       const QString &key, std::optional<api::ResolvedSecret> &firstUnlisted)
{
    const DiscoveredSecret *known = matchOf(folder, key);
    const QString spelling = known ? key : spellingIn(folder, key);
    const api::ResolvedSecret secret =
        known ? resolvedFromList(*known)
              : resolveUnlisted(session, folder, spelling, firstUnlisted);
    // Check lock files against what the user typed, not against a similar name from the server's
    // list.
    api::NameParts typed = folder.typed;
    typed.path += spelling;
    return resolvedTarget(session, given, api::writeSecretName(typed), secret);
}

/// Returns the keys of the secrets that are disabled or have no value. Someone may have changed
/// that since the last discovery, so an agent checks them again.
QStringList unreadableKeysIn(Session &session, const Folder &folder, const QStringList &except)
{
    QStringList keys;
    RequestTargets targets;
    for (const DiscoveredSecret &secret : folder.secrets) {
        if (!secret.unreadable || except.contains(folder.keyOf(secret)))
            continue;
        keys.append(folder.keyOf(secret));
        api::NameParts typed = folder.typed;
        typed.path += keys.last();
        targets.push_back(
            resolvedTarget(session, {}, api::writeSecretName(typed), resolvedFromList(secret)));
    }
    previewReads(session, targets,
                 std::vector(targets.size(), QStringList{api::valueKey.toString()}),
                 QDeadlineTimer(maxWaitForKeys));
    QStringList unreadable;
    for (std::size_t at = 0; at < targets.size(); ++at) {
        if (targets[at].preview.value().warnings.contains("unreadable_secret"_L1))
            unreadable.append(keys[static_cast<qsizetype>(at)]);
    }
    return unreadable;
}

QString knownKeysText(const Folder &folder)
{
    QStringList keys;
    for (const DiscoveredSecret &secret : folder.secrets)
        keys.append(folder.keyOf(secret));
    if (keys.size() > api::maxSetSize)
        return u"Run “sbctl secrets” to see its secrets."_s;
    return u"It contains %1."_s.arg(core::enumeration(keys));
}

/// Ends the command if a prefix such as `prod*` lacks the separator that all its secrets have next.
void stopAtMissingSeparator(const Folder &folder)
{
    if (!folder.name.endsWith(u'*') || folder.typed.path.isEmpty() || folder.secrets.empty())
        return;
    const QChar next = folder.keyOf(folder.secrets.front()).front();
    if ((next == u'-' || next == u'_') &&
        std::ranges::all_of(folder.secrets, [&](const DiscoveredSecret &secret) {
            const QString key = folder.keyOf(secret);
            return key.size() > 1 && key.startsWith(next);
        }))
        stop(terminalSafe(u"Every key in %1 would start with “%2”. Did you mean %3?"_s.arg(
            core::quoted(folder.name), QString(next),
            core::quoted(QString(folder.name.chopped(1) + next + u'*')))));
}

/// Ends the command if a key is in a subfolder, and the store has no such thing.
void stopAtUnsupportedSubfolders(const Folder &folder, const QStringList &keys)
{
    if (api::factsOf(folder.providerType).hasFolders)
        return;
    QStringList subfolders;
    for (const QString &key : keys.filter(u"/"_s))
        subfolders.append(core::quoted(QString(key.section(u'/', 0, 0) + u'/')));
    subfolders.removeDuplicates();
    if (!subfolders.isEmpty())
        stop(terminalSafe(u"%1 can't have subfolders such as %2. Use names without a slash, or "
                          u"copy each subfolder separately. Nothing was requested."_s.arg(
                              core::quoted(folder.name), core::enumeration(subfolders))));
}

} // namespace

QString storedKeyOf(const Folder &folder, const QString &key)
{
    const DiscoveredSecret *known = matchOf(folder, key);
    return known ? folder.keyOf(*known) : key;
}

std::optional<Folder> findFolder(Session &session, const Invocation &given, const QString &name)
{
    if (!name.trimmed().endsWith(u'/') && !name.trimmed().endsWith(u'*'))
        return std::nullopt;
    Folder folder{.name = nameWithPlace(given, name)};
    folder.typed = orStop(api::readSecretName(folder.name));
    const QChar ending = folder.name.back();
    if (ending == u'*')
        folder.typed.path.chop(1);
    const QStringList types = folderTypesFor(ending, folder.typed.path);
    if (types.isEmpty() || folder.typed.mount)
        return std::nullopt;
    session.requireLogin();
    folder.secrets = secretsBelow(session, types, folder.typed.path);
    if (isLiteralName(session, folder, types))
        return std::nullopt;
    const api::ResolvedSecret sample = sampleOf(session, folder);
    folder.providerType = sample.location.providerType;
    folder.store = sample.location.clusterName.value_or(QString());
    if (!types.contains(folder.providerType))
        return std::nullopt;
    const auto otherTypes = std::erase_if(folder.secrets, [&](const DiscoveredSecret &secret) {
        return secret.providerType != folder.providerType;
    });
    const auto otherStores = std::erase_if(folder.secrets, [&](const DiscoveredSecret &secret) {
        return secret.clusterName != folder.store;
    });
    // The text before the colon may just be a store type, which can have several stores.
    const bool namesStore = folder.typed.store && folder.typed.store != folder.providerType;
    if ((otherTypes > 0 && !folder.typed.store) || (otherStores > 0 && !namesStore))
        stopAtUnclearStore(folder);
    stopAtMissingSeparator(folder);
    folder.isVisible = !folder.secrets.empty() || sample.state != api::SecretState::Unknown;
    checkMayRequest(session);
    return folder;
}

QString intendedFolder(Session &session, const RequestTarget &target)
{
    QString path = target.draft.targetSecretRef;
    while (path.endsWith(u'*') || path.endsWith(u'/'))
        path.chop(1);
    path = (path.startsWith(u'/') ? u"%1/"_s : u"/%1/"_s).arg(path);
    const QStringList types = folderTypesFor(u'/', path);
    // Skip stores without `/` folders, unless the path starts with a slash. With several stores,
    // the server may have assigned such an unknown name to a store of the wrong type.
    if (target.state != api::SecretState::Missing ||
        (!types.contains(target.draft.targetProviderType) &&
         !target.draft.targetSecretRef.startsWith(u'/')))
        return {};
    const std::vector<DiscoveredSecret> secrets = secretsBelow(session, types, path);
    if (secrets.empty())
        return {};
    const auto own = std::ranges::find(secrets, target.draft.clusterName.value_or(QString()),
                                       &DiscoveredSecret::clusterName);
    const DiscoveredSecret &sample = own == secrets.end() ? secrets.front() : *own;
    return sample.shownName().chopped(sample.secretRef.size() - path.size());
}

QStringList keyArgumentsIn(Session &session, const Folder &folder, const Invocation &given)
{
    if (!given.positionals.contains(u"key"_s))
        return {};
    QStringList words = QStringList{given.argument(u"key"_s)} + given.further;
    const QString name = core::quoted(folder.name);
    refuseValuesInKeys(words, {});
    if (!folder.isVisible)
        stop(terminalSafe(u"sbctl cannot see the secrets in %1. Specify their exact names with "
                          u"--key KEY. Nothing was requested."_s.arg(name)));
    if (folder.secrets.empty()) {
        const QString other = nearFolderText(session, folder.typed.path);
        stop(terminalSafe(u"There are no known secrets in %1.%2"_s.arg(
            name,
            other.isEmpty() ? u" Check the folder's name. If it's new, use --key KEY."_s : other)));
    }
    for (qsizetype at = 0; at < words.size(); ++at) {
        if (!matchOf(folder, words[at]))
            stop(terminalSafe(u"Argument %1 after the folder is not a known secret in %2. %3 %4 "
                              u"For a new secret, use --key KEY."_s.arg(QString::number(at + 1),
                                                                        name, knownKeysText(folder),
                                                                        typedValueAdvice)));
    }
    words.removeDuplicates();
    return words;
}

QStringList allKeysIn(Session &session, const Folder &folder, const QStringList &named)
{
    const QString name = core::quoted(folder.name);
    if (!folder.isVisible)
        stop(terminalSafe(u"sbctl cannot see the secrets in %1. --all needs the permission "
                          u"secret.list and a finished discovery. Specify the secrets with --key "
                          u"KEY instead."_s.arg(name)),
             exit_codes::forbidden);
    if (folder.secrets.empty())
        stop(terminalSafe(u"There are no known secrets in %1."_s.arg(name)), exit_codes::notFound);
    checkSecretCount(std::ssize(folder.secrets));
    const QStringList skipped = unreadableKeysIn(session, folder, named);
    QStringList keys;
    for (const DiscoveredSecret &secret : folder.secrets) {
        if (!skipped.contains(folder.keyOf(secret)))
            keys.append(folder.keyOf(secret));
    }
    if (keys.isEmpty())
        stop(terminalSafe(u"Every secret in %1 is disabled or has no value."_s.arg(name)),
             exit_codes::notFound);
    // Requests also update `lastSeenAt`, so use the oldest value, which is the one set by a
    // discovery.
    const core::Timestamp discovered =
        std::ranges::min_element(folder.secrets, {}, &DiscoveredSecret::lastSeenAt)->lastSeenAt;
    printError(terminalSafe(u"Secrets in %1: %2."_s.arg(folder.name, keys.join(u", "_s))));
    if (!skipped.isEmpty())
        printError(terminalSafe(
            u"Skipped (disabled or without a value): %1."_s.arg(skipped.join(u", "_s))));
    printError(u"Last discovery: %1. Secrets created directly in the store since then are not "
               u"included."_s.arg(relativeTime(discovered, core::SystemClock().now())));
    return keys;
}

RequestTargets targetsIn(Session &session, const Invocation &given, const Folder &folder,
                         const QStringList &keys)
{
    refuseValuesInKeys(keys, {});
    checkSecretCount(keys.size());
    stopAtUnsupportedSubfolders(folder, keys);
    std::map<QString, QString> keyBySecret;
    for (const QString &key : keys) {
        const DiscoveredSecret *known = matchOf(folder, key);
        if (const auto [other, isNew] =
                keyBySecret.emplace(known ? folder.keyOf(*known) : comparedForm(folder, key), key);
            !isNew)
            stop(terminalSafe(
                key == other->second
                    ? u"The key %1 was specified twice."_s.arg(core::quoted(key))
                    : u"%1 and %2 mean the same secret, because case and “-”, “.”, “/” and “_” are "
                      u"ignored in a folder."_s.arg(core::quoted(other->second),
                                                    core::quoted(key))));
    }
    const Invocation options = withProjectId(session, given);
    RequestTargets targets;
    std::optional<api::ResolvedSecret> firstUnlisted;
    for (const QString &key : keys)
        targets.push_back(targetIn(session, options, folder, key, firstUnlisted));
    if (!folder.isVisible)
        printError(terminalSafe(u"sbctl cannot see the secrets in %1, so it uses the exact names "
                                u"that you gave."_s.arg(core::quoted(folder.name))));
    return targets;
}

void refuseForFolder(const Invocation &given, const QStringList &options)
{
    for (const QString &option : options) {
        if (given.has(option))
            stop(option + u" can't be used with a folder."_s);
    }
}

} // namespace sb::cli
