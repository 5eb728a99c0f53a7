#include "cli/app/server_names.h"

#include "cli/core/member_options.h"
#include "cli/core/named_objects.h"
#include "cli/core/own_permissions.h"
#include "cli/core/value_text.h"
#include "cli/requests/view/key_view.h"
#include "shared/api/object_json.h"
#include "shared/model/permission.h"

#include <map>

#include <QSet>
#include <QTimer>

namespace sb::cli {

using namespace Qt::StringLiterals;
using client::JsonResponse;
using client::Query;
using client::ResponseCallback;
namespace routes = contract::routes;
namespace names = contract::query_names;

namespace {

/// The longest that a user should have to wait after pressing Tab.
constexpr std::chrono::milliseconds maxWait{1500};
/// Long enough to distinguish the objects in a list. A full ID would fill the line.
constexpr qsizetype shortId = 8;

/// A list route that provides the names to complete in a single call.
struct NamedList
{
    const char *route = nullptr;
    QString member = {};
    QStringList about = {};
};

const QMap<QString, NamedList> &namedLists()
{
    static const QMap<QString, NamedList> lists{
        {u"role"_s, {routes::roles, u"name"_s, {u"description"_s}}},
        {u"workflow"_s, {routes::workflows, u"name"_s, {u"description"_s}}},
        {u"policy"_s, {routes::policies, u"name"_s}},
        {u"project"_s, {routes::projects, u"name"_s, {u"status"_s}}},
        {u"environment"_s, {routes::environments, u"name"_s, {u"type"_s}}},
        {u"agent"_s, {routes::agents, u"name"_s, {u"status"_s}}},
        {u"server"_s, {routes::argocdEndpoints, u"name"_s, {u"base_url"_s}}},
        {u"user"_s, {routes::users, u"email"_s, {u"display_name"_s}}}};
    return lists;
}

/// Returns query filters for the requests that `command` can act on.
Query requestsFor(const QStringList &command)
{
    const QString last = command.value(command.size() - 1);
    if (last == "approve"_L1 || last == "reject"_L1)
        return {{names::mayDecide, u"true"_s}};
    if (last == "reveal"_L1)
        return {{names::type, u"read"_s}, {names::status, u"executed"_s}};
    return {};
}

bool takesSecretNames(const QStringList &command)
{
    const Command *found = findCommand(command);
    return (found && found->acceptsName) ||
           QStringList{u"change"_s, u"read"_s, u"run"_s}.contains(command.value(0));
}

std::vector<Candidate> permissionKeys()
{
    std::vector<Candidate> found;
    for (const model::Permission &permission : model::permissionCatalogue())
        found.push_back({permission.key, permission.description});
    return found;
}

/// Returns a candidate for each distinct value of `member`. The members listed in `about` form its
/// description.
std::vector<Candidate> candidatesOf(const QJsonArray &list, const QString &member,
                                    const QStringList &about)
{
    std::vector<Candidate> found;
    QSet<QString> known;
    for (const QJsonValue &object : list) {
        const QString name = plainText(memberOf(object, member));
        if (name.isEmpty() || known.contains(name))
            continue;
        known.insert(name);
        QStringList facts;
        for (const QString &fact : about)
            facts.append(plainText(memberOf(object, fact)));
        facts.removeAll(QString());
        found.push_back({name, facts.join(u' ')});
    }
    return found;
}

/// Returns shortened IDs, or full IDs if the user has already typed more than `shortId` characters.
std::vector<Candidate> idCandidates(const QJsonArray &list, const QString &begun,
                                    const QStringList &about)
{
    std::vector<Candidate> found = candidatesOf(list, u"id"_s, about);
    if (begun.size() <= shortId) {
        for (Candidate &candidate : found)
            candidate.value.truncate(shortId);
    }
    return found;
}

class ServerNames
{
public:
    explicit ServerNames(Session &session) : m_session(session) {}

    [[nodiscard]] std::vector<Candidate> find(const NameQuery &asked)
    {
        const QString &kind = asked.kind;
        // Auditors can't list users, so use the audit trail's actors instead.
        if (kind == "user"_L1 && asked.command.value(0) == "audit"_L1)
            return candidatesOf(pageOf(routes::auditActors), u"actor_display"_s, {});
        if (const auto list = namedLists().find(kind); list != namedLists().end()) {
            auto found = candidatesOf(pageOf(list->route), list->member, list->about);
            if (kind == "user"_L1)
                found.push_back({u"me"_s, u"Your own account"_s});
            return found;
        }
        if (kind == "request"_L1)
            return idCandidates(pageOf(routes::requests, requestsFor(asked.command)), asked.begun,
                                requestRoutes.description);
        if (kind == "job"_L1)
            return idCandidates(pageOf(routes::jobs), asked.begun, jobRoutes.description);
        if (kind == "mapping"_L1)
            return idCandidates(pageOf(routes::gitopsAppMappings), asked.begun,
                                mappingRoutes.description);
        if ((kind == "name"_L1 && takesSecretNames(asked.command)) || kind == "name-or-id"_L1 ||
            kind == "left"_L1 || kind == "right"_L1)
            return candidatesOf(pageOf(routes::secrets, {{names::search, asked.begun}}),
                                u"secret_name"_s, {});
        if (kind == "secret"_L1)
            return secrets(asked);
        if (kind == "project/environment"_L1)
            return environmentsOfProjects();
        if (kind == "store"_L1 || kind == "cluster_name"_L1)
            return stores(asked);
        if (kind == "key"_L1 || kind == "key=path"_L1 || kind == "key=email"_L1)
            return keys(asked);
        if (kind == "token"_L1)
            return namesOfUser(asked.positionals.value(u"user"_s), routes::userTokens,
                               u"expires_at"_s);
        if (kind == "trust"_L1)
            return namesOfUser(asked.positionals.value(u"user"_s), routes::userTrusts, u"issuer"_s);
        if (kind == "application"_L1)
            return applicationsOf(asked.positionals.value(u"server"_s));
        return {};
    }

private:
    /// Returns null if the call fails or takes too long.
    template <typename Start> [[nodiscard]] static QJsonValue callWithTimeout(const Start &start)
    {
        std::stop_source giveUp;
        QTimer timer;
        timer.setSingleShot(true);
        QObject::connect(&timer, &QTimer::timeout, [&giveUp] { giveUp.request_stop(); });
        timer.start(maxWait);
        const auto response = client::await<JsonResponse>(start, giveUp.get_token());
        return response ? response->value : QJsonValue();
    }

    [[nodiscard]] QJsonValue get(const QString &path, const Query &query = {})
    {
        return callWithTimeout([&](QObject *context, ResponseCallback<JsonResponse> callback) {
            m_session.api().get(path, query, context, std::move(callback));
        });
    }

    /// Returns the first page of a list.
    [[nodiscard]] QJsonArray listAt(const QString &path, Query query = {})
    {
        query.emplace_back(names::limit, u"1000"_s);
        const QJsonValue page = get(path, query);
        return page.isObject() ? page[u"items"].toArray() : page.toArray();
    }

    [[nodiscard]] QJsonArray pageOf(const char *route, const Query &query = {})
    {
        if (!mayList(route, [&] { return get(contract::pathOf(routes::me)); }))
            return {};
        return listAt(contract::pathOf(route), query);
    }

    [[nodiscard]] std::vector<Candidate> environmentsOfProjects()
    {
        std::map<QString, QString> projects;
        for (const QJsonValue &project : pageOf(routes::projects))
            projects[project[u"id"].toString()] = project[u"name"].toString();
        std::vector<Candidate> found;
        for (const QJsonValue &environment : pageOf(routes::environments))
            found.push_back({projects[environment[u"project_id"].toString()] + u'/' +
                                 environment[u"name"].toString(),
                             environment[u"type"].toString()});
        return found;
    }

    /// Returns the names of known stores. Except for `store` commands, also includes the names in
    /// agents' scopes.
    [[nodiscard]] std::vector<Candidate> stores(const NameQuery &asked)
    {
        const QString type = asked.positionals.value(u"provider"_s);
        QStringList found;
        for (const QJsonValue &store : pageOf(routes::stores)) {
            if (type.isEmpty() || store[u"provider_type"] == type)
                found.append(store[u"name"].toString());
        }
        const bool mustExist = asked.command.value(0) == "store"_L1;
        for (const QJsonValue &agent : mustExist ? QJsonArray() : pageOf(routes::agents))
            found += agent[u"scope"][u"clusters"].toVariant().toStringList();
        found.removeAll(QString());
        found.removeDuplicates();
        std::vector<Candidate> candidates;
        for (const QString &name : found)
            candidates.push_back({.value = name});
        return candidates;
    }

    /// Returns the keys of the secret named on the command line.
    [[nodiscard]] std::vector<Candidate> keys(const NameQuery &asked)
    {
        api::RequestDraft draft{.targetProviderType = asked.positionals.value(u"provider"_s),
                                .targetSecretRef = asked.positionals.value(u"secret"_s),
                                .clusterName = asked.options.value(u"--store"_s)};
        for (const MemberOption &option : providerMemberOptions()) {
            if (asked.options.contains(option.option))
                draft.targetProviderConfig.insert(option.member,
                                                  asked.options.value(option.option));
        }
        if (const QString name =
                asked.positionals.value(u"name"_s, asked.options.value(u"--secret"_s));
            !name.isEmpty() && takesSecretNames(asked.command)) {
            const QJsonValue found =
                get(contract::pathOf(routes::secretNames), {{names::secretName, name}});
            const QJsonValue place = found[u"location"];
            draft.targetProviderType = place[u"provider_type"].toString();
            draft.targetSecretRef = place[u"effective_ref"].toString();
            draft.clusterName = place[u"cluster_name"].toString();
            if (place[u"kv_mount"].isString())
                draft.targetProviderConfig.insert(u"kvMount"_s, place[u"kv_mount"]);
        }
        if (draft.targetSecretRef.isEmpty() ||
            !mayList(routes::secrets, [&] { return get(contract::pathOf(routes::me)); }))
            return {};
        const auto ask = [&](QObject *context, ResponseCallback<JsonResponse> callback) {
            m_session.api().post(contract::pathOf(routes::requestsPreview),
                                 api::creationBody(draft), {}, context, std::move(callback));
        };
        KeyPauses pauses{QDeadlineTimer(maxWait)};
        QJsonObject preview = callWithTimeout(ask).toObject();
        while (preview.value(u"secret_keys").toArray().isEmpty() &&
               memberOf(preview, u"key_changes/is_refreshing"_s).toBool() && pauses.pause())
            preview = callWithTimeout(ask).toObject();
        std::vector<Candidate> found;
        for (const QJsonValue &key : preview.value(u"secret_keys").toArray())
            found.push_back(
                {.value = key.toString() + (asked.kind == "key"_L1 ? QString() : u"="_s)});
        return found;
    }

    /// Returns matching secret paths. The server does the filtering, because there can be many
    /// secrets.
    [[nodiscard]] std::vector<Candidate> secrets(const NameQuery &asked)
    {
        Query query{{names::refPrefix, asked.begun}};
        if (asked.positionals.contains(u"provider"_s))
            query.emplace_back(names::provider, asked.positionals.value(u"provider"_s));
        return candidatesOf(pageOf(routes::secrets, query), u"secret_ref"_s,
                            {u"provider_type"_s, u"cluster_name"_s});
    }

    [[nodiscard]] std::vector<Candidate> namesOfUser(const QString &user, const char *route,
                                                     const QString &about)
    {
        const QJsonValue found = user == "me"_L1
                                     ? get(contract::pathOf(routes::me))
                                     : pageOf(routes::users, {{names::email, user}}).first();
        return candidatesOf(listAt(contract::pathOf(route, {found[u"id"].toString()})), u"name"_s,
                            {about});
    }

    /// Returns the applications on the given Argo CD server.
    [[nodiscard]] std::vector<Candidate> applicationsOf(const QString &server)
    {
        for (const QJsonValue &endpoint : pageOf(routes::argocdEndpoints)) {
            if (endpoint[u"name"].toString() == server)
                return candidatesOf(
                    get(contract::pathOf(routes::argocdEndpointApps, {endpoint[u"id"].toString()}))
                        .toArray(),
                    u"name"_s, {u"namespace"_s, u"project"_s});
        }
        return {};
    }

    Session &m_session;
};

} // namespace

std::vector<Candidate> serverNames(Session &session, const NameQuery &asked)
{
    if (asked.kind == "permission"_L1)
        return permissionKeys();
    auto token = session.token();
    if (!token || token->isEmpty())
        return {};
    session.api().setToken(std::move(*token));
    return ServerNames(session).find(asked);
}

} // namespace sb::cli
