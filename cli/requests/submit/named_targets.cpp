#include "cli/requests/submit/named_targets.h"

#include "cli/core/named_objects.h"
#include "cli/locks/own_orders.h"
#include "cli/requests/submit/request_prompt.h"
#include "cli/requests/submit/secret_choice.h"
#include "cli/requests/submit/set_batches.h"
#include "cli/requests/submit/submit_commands.h"
#include "shared/api/secret_name.h"
#include "shared/client/inventory_api.h"

namespace sb::cli {

using namespace Qt::StringLiterals;

namespace {

const QStringList optionsInNames{u"--store"_s, u"--kv-mount"_s, u"--kv-prefix"_s};

/// Removes the server's hint about a colon in the path. It would be misleading, because sbctl added
/// that colon when it prefixed the name with the value of --store.
void dropAdviceAboutColon(core::Error &error)
{
    error.message = error.message.section(u" If the colon is part of the path"_s, 0, 0);
}

template <typename T>
T resolvedOrStop(Session &session, const Invocation &given, client::ApiResult<T> response)
{
    if (!response && given.has(u"--store"_s)) {
        client::ApiError refusal = response.error();
        dropAdviceAboutColon(refusal.error);
        throw Stop{session.reportError(refusal)};
    }
    return session.orStop(std::move(response));
}

/// Resolves a secret's name on the server. `name` must already include the location from the
/// options.
api::ResolvedSecret resolve(Session &session, const Invocation &given, const QString &name)
{
    return resolvedOrStop(session, given,
                          session.tryCall(client::InventoryApi(session.api()).resolveName, name));
}

std::vector<api::ResolvedSecret> resolveAll(Session &session, const Invocation &given,
                                            const QStringList &names)
{
    if (names.size() == 1)
        return {resolve(session, given, names.first())};
    const client::InventoryApi inventory(session.api());
    std::vector<api::ResolvedSecret> secrets;
    for (const Batch &batch : batchesOf(static_cast<std::size_t>(names.size()))) {
        const auto page = resolvedOrStop(session, given,
                                         session.tryCall(inventory.resolveNames, batch.of(names)));
        if (page.items.size() != batch.size)
            stop(u"The server did not resolve every name."_s, exit_codes::unavailable);
        secrets.append_range(page.items);
    }
    return secrets;
}

} // namespace

QString nameWithPlace(const Invocation &given, const QString &name)
{
    api::NameParts parts = orStop(api::readSecretName(name));
    const api::NameParts typed = parts;
    const auto add = [&](const QString &option, std::optional<QString> &part) {
        if (!given.has(option))
            return;
        if (given.value(option).isEmpty())
            stop(option + u" is empty. Specify the secret name as shown by “sbctl secrets”."_s);
        if (part && *part != given.value(option))
            stop(u"The location in the secret name conflicts with %1."_s.arg(option));
        part = given.value(option);
    };
    add(u"--store"_s, parts.store);
    add(u"--kv-mount"_s, parts.mount);
    if (const QString prefix = given.value(u"--kv-prefix"_s); !prefix.isEmpty())
        parts.path.prepend(prefix.endsWith(u'/') ? prefix : QString(prefix + u'/'));
    return parts == typed ? name.trimmed() : api::writeSecretName(parts);
}

Invocation withProjectId(Session &session, Invocation given)
{
    if (const QString project = given.value(u"--project"_s); !project.isEmpty())
        given.options.insert(u"--project"_s,
                             QStringList{lookUpId(session, projectRoutes, project)});
    return given;
}

RequestTarget resolvedTarget(Session &session, Invocation given, const QString &name,
                             const api::ResolvedSecret &secret)
{
    for (const QString &option : optionsInNames)
        given.options.remove(option);
    // With a lock file, show the name as typed, because the server's name could hide where a value
    // really goes.
    RequestTarget target{.name = ownLocks().empty() ? secret.secretName : name,
                         .state = secret.state};
    target.typed = fillFromResolved(name, secret, target.draft);
    applyRequestOptions(session, given, target.draft);
    return target;
}

Invocation withTypeAndPath(Session &session, Invocation given)
{
    if (!given.positionals.contains(u"name"_s))
        return given;
    session.requireLogin();
    const api::Location place =
        resolve(session, given, nameWithPlace(given, given.argument(u"name"_s))).location;
    given.positionals = {{u"provider"_s, place.providerType}, {u"secret"_s, place.effectiveRef}};
    for (const QString &option : optionsInNames)
        given.options.remove(option);
    given.options.insert(u"--store"_s, QStringList{place.clusterName.value_or(QString())});
    if (place.kvMount)
        given.options.insert(u"--kv-mount"_s, QStringList{*place.kvMount});
    return given;
}

RequestTargets namedTargets(Session &session, const Invocation &given,
                            const QStringList &secretNames)
{
    session.requireLogin();
    checkMayRequest(session);
    QStringList names;
    for (const QString &typed : secretNames)
        names.append(nameWithPlace(given, typed));
    const Invocation options = withProjectId(session, given);
    RequestTargets targets;
    for (const api::ResolvedSecret &secret : resolveAll(session, given, names))
        targets.push_back(resolvedTarget(session, options, names[std::ssize(targets)], secret));
    return targets;
}

} // namespace sb::cli
