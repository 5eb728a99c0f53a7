// Finds objects by name, ID or ID prefix. Edits send the object's ETag, so that they never
// overwrite another user's edit.
#pragma once

#include "cli/core/session.h"
#include "shared/contract/routes.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

/// Minimum length of an ID prefix. Anything shorter is more likely a mistyped name.
inline constexpr qsizetype minIdPartLength = 4;

struct NamedObject
{
    QJsonObject object = {};
    /// ETag as the server sent it. Empty for kinds of objects without one.
    QByteArray entityTag = {};

    [[nodiscard]] QString id() const { return object.value(QLatin1String("id")).toString(); }

    [[nodiscard]] QString name() const { return object.value(QLatin1String("name")).toString(); }

    /// Returns the name including its project, such as `shop/prod`, if the user typed it that way.
    /// Otherwise returns just the name.
    [[nodiscard]] QString nameAsTyped(const QString &typed) const
    {
        return typed.endsWith(QString(u'/' + name())) ? typed : name();
    }
};

/// One kind of object: its routes, and how users name it.
struct ObjectRoutes
{
    const char *all = nullptr;
    const char *one = nullptr;
    /// Name of the kind in messages, such as `workflow`.
    QString noun = {};
    /// Member that holds the name. Empty if users know these objects only by their ids.
    QString nameMember = QStringLiteral("name");
    /// Query parameter for searching by name on the server. Empty if the list is short enough to
    /// fetch in full.
    QString nameFilter = {};
    /// Whether the server can search by ID prefix. If not, the list is short enough to fetch in
    /// full.
    bool hasIdFilter = false;
    /// Members to show in order to distinguish objects with the same ID prefix.
    QStringList description = {nameMember};
    /// Whether the objects are secrets, whose display names only the server can resolve.
    bool hasSecretNames = false;
    /// A second list to search by ID prefix, for objects that `all` hides from the caller. It also
    /// matches the IDs of their sets.
    const char *alsoByIdPrefix = nullptr;
};

inline const ObjectRoutes userRoutes{.all = contract::routes::users,
                                     .one = contract::routes::user,
                                     .noun = QStringLiteral("user"),
                                     .nameMember = QStringLiteral("email"),
                                     .nameFilter = contract::query_names::email};
inline const ObjectRoutes roleRoutes{
    .all = contract::routes::roles, .one = contract::routes::role, .noun = QStringLiteral("role")};
inline const ObjectRoutes workflowRoutes{.all = contract::routes::workflows,
                                         .one = contract::routes::workflow,
                                         .noun = QStringLiteral("workflow")};
inline const ObjectRoutes policyRoutes{.all = contract::routes::policies,
                                       .one = contract::routes::policy,
                                       .noun = QStringLiteral("policy")};
inline const ObjectRoutes projectRoutes{.all = contract::routes::projects,
                                        .one = contract::routes::project,
                                        .noun = QStringLiteral("project")};
inline const ObjectRoutes environmentRoutes{.all = contract::routes::environments,
                                            .one = contract::routes::environment,
                                            .noun = QStringLiteral("environment")};
inline const ObjectRoutes agentRoutes{.all = contract::routes::agents,
                                      .one = contract::routes::agent,
                                      .noun = QStringLiteral("agent")};
inline const ObjectRoutes argocdRoutes{.all = contract::routes::argocdEndpoints,
                                       .one = contract::routes::argocdEndpoint,
                                       .noun = QStringLiteral("Argo CD server")};
inline const ObjectRoutes mappingRoutes{
    .all = contract::routes::gitopsAppMappings,
    .one = contract::routes::gitopsAppMapping,
    .noun = QStringLiteral("mapping"),
    .nameMember = QStringLiteral("application_name"),
    .description = {QStringLiteral("application_name"), QStringLiteral("secret_ref_prefix")}};
inline const ObjectRoutes secretRoutes{.all = contract::routes::secrets,
                                       .one = contract::routes::secret,
                                       .noun = QStringLiteral("secret"),
                                       .nameMember = QStringLiteral("secret_ref"),
                                       .nameFilter = contract::query_names::refPrefix,
                                       .hasIdFilter = true,
                                       .description = {QStringLiteral("provider_type"),
                                                       QStringLiteral("cluster_name"),
                                                       QStringLiteral("provider_config/kvMount"),
                                                       QStringLiteral("secret_name|secret_ref")},
                                       .hasSecretNames = true};
inline const ObjectRoutes requestRoutes{
    .all = contract::routes::requests,
    .one = contract::routes::request,
    .noun = QStringLiteral("request"),
    .nameMember = {},
    .hasIdFilter = true,
    .description = {QStringLiteral("requester_email|requester_name"), QStringLiteral("type"),
                    QStringLiteral("secret_name|location/effective_ref"),
                    QStringLiteral("status")}};
/// The requests that the caller can see, and their team's finished changes.
inline const ObjectRoutes undoableRoutes{.all = contract::routes::requests,
                                         .one = contract::routes::request,
                                         .noun = requestRoutes.noun,
                                         .nameMember = {},
                                         .hasIdFilter = true,
                                         .description = requestRoutes.description,
                                         .alsoByIdPrefix = contract::routes::changes};
inline const ObjectRoutes jobRoutes{
    .all = contract::routes::jobs,
    .one = contract::routes::job,
    .noun = QStringLiteral("job"),
    .nameMember = {},
    .hasIdFilter = true,
    .description = {QStringLiteral("job_type"), QStringLiteral("status")}};

/// Reads every page of a list.
[[nodiscard]] QJsonArray fetchAll(Session &session, const QString &path,
                                  const client::Query &filters = {});

/// Returns the ID in a link to an object's page, such as `https://HOST/ui/requests/ID`. Returns an
/// empty string for any other text.
[[nodiscard]] QString idInLink(const ObjectRoutes &routes, const QString &text);

/// Resolves `text` to an object's ID. It can be the ID, a link, the name, or a unique ID prefix. A
/// full ID is returned without calling the server, so it works even without permission to list.
/// Ends the command unless exactly one object matches.
[[nodiscard]] QString lookUpId(Session &session, const ObjectRoutes &routes, const QString &text);
/// Like lookUpId, but searches the list at `path`, such as one user's tokens.
[[nodiscard]] QString lookUpIdIn(Session &session, const QString &path, const ObjectRoutes &routes,
                                 const QString &text);
/// Like lookUpId for users, but also accepts `me`.
[[nodiscard]] QString lookUpUser(Session &session, const QString &text);
/// Like lookUpId for environments. Their names are only unique within a project, so they're written
/// as `project/name`.
[[nodiscard]] QString lookUpEnvironment(Session &session, const QString &text);
/// Like lookUpId for requests. If `text` is empty, returns the caller's most recent request.
[[nodiscard]] QString lookUpRequest(Session &session, const QString &text);
/// Like lookUpId for requests, but also finds a request that asks the caller to provide a value,
/// even if the caller isn't allowed to see that request.
[[nodiscard]] QString lookUpAskingRequest(Session &session, const QString &text);

/// Returns the selector or scope with its project resolved to an ID in `project_id`. In the input,
/// the project can be a name or an ID, in either `project_id` or `project`.
[[nodiscard]] QJsonObject withProjectId(Session &session, QJsonObject rules);

/// Fetches the object that `text` refers to. See lookUpId.
[[nodiscard]] NamedObject lookUp(Session &session, const ObjectRoutes &routes, const QString &text);

/// Sends a POST and returns the new object.
[[nodiscard]] QJsonObject createObject(Session &session, const ObjectRoutes &routes,
                                       const QJsonObject &object);
/// Sends a PUT to `path` that only succeeds if the ETag is unchanged. Returns the response, which
/// may be empty.
QJsonObject replaceObject(Session &session, const QString &path, const QJsonObject &object,
                          const QByteArray &entityTag);
/// Deletes the object. Returns the response, which is empty unless the deletion affects rules.
QJsonObject deleteObject(Session &session, const ObjectRoutes &routes, const NamedObject &object);

/// Prints a response's `warnings` to standard error.
void warn(const QJsonValue &findings);

} // namespace sb::cli
