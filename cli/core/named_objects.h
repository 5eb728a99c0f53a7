// Finds objects by name, id or the beginning of an id. Edits send the object's ETag, so that they
// never overwrite another user's edit.
#pragma once

#include "cli/core/session.h"
#include "shared/contract/routes.h"

#include <QJsonArray>
#include <QJsonObject>

namespace sb::cli {

/// Shorter beginnings of an id are more likely a mistyped name.
inline constexpr qsizetype minIdPartLength = 4;

struct NamedObject
{
    QJsonObject object = {};
    /// ETag as the server sent it. Empty for kinds of objects without one.
    QByteArray entityTag = {};

    [[nodiscard]] QString id() const { return object.value(QLatin1String("id")).toString(); }

    [[nodiscard]] QString name() const { return object.value(QLatin1String("name")).toString(); }

    /// Returns the name with its project, such as `shop/prod`, if the user has typed both.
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
    /// Query parameter with which the server searches for names. Empty if the list is short.
    QString nameFilter = {};
    /// Whether the server searches for the beginning of an id. Otherwise the list is short.
    bool hasIdFilter = false;
    /// Members that tell objects apart whose ids begin alike.
    QStringList description = {nameMember};
    /// They are secrets, whose printed names only the server can read.
    bool hasSecretNames = false;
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

/// Returns the id of the object that `text` names: by its id, its link, its name, or a beginning of
/// its id that no other object shares. A complete id is returned without a call to the server, so
/// it also works without the permission to list. Ends the command if none or several objects fit.
[[nodiscard]] QString lookUpId(Session &session, const ObjectRoutes &routes, const QString &text);
/// The same for the objects of the list at `path`, such as the tokens of one user.
[[nodiscard]] QString lookUpIdIn(Session &session, const QString &path, const ObjectRoutes &routes,
                                 const QString &text);
/// Also accepts `me`.
[[nodiscard]] QString lookUpUser(Session &session, const QString &text);
/// Names of environments are unique only within a project, so they are written `project/name`.
[[nodiscard]] QString lookUpEnvironment(Session &session, const QString &text);
/// Without `text`, returns the caller's own newest request.
[[nodiscard]] QString lookUpRequest(Session &session, const QString &text);
/// Also finds a request that asks the caller for a value, which they may not be allowed to see.
[[nodiscard]] QString lookUpAskingRequest(Session &session, const QString &text);

/// Returns the rules of a policy or a grant with the project's id in `project_id`. Users may also
/// write the project's name there, or use the key `project`. Ends the command if the server is too
/// old for one of the rules.
[[nodiscard]] QJsonObject withProjectId(Session &session, QJsonObject rules);

/// Reads the object that `text` names, as in lookUpId.
[[nodiscard]] NamedObject lookUp(Session &session, const ObjectRoutes &routes, const QString &text);

/// Sends a POST and returns the new object.
[[nodiscard]] QJsonObject createObject(Session &session, const ObjectRoutes &routes,
                                       const QJsonObject &object);
/// Sends a PUT to `path` on condition that the ETag is unchanged. Returns the answer, which may be
/// empty.
QJsonObject replaceObject(Session &session, const QString &path, const QJsonObject &object,
                          const QByteArray &entityTag);
/// Returns the answer, which is empty unless the deletion has an effect on rules.
QJsonObject deleteObject(Session &session, const ObjectRoutes &routes, const NamedObject &object);

/// Prints the `warnings` of an answer on standard error.
void warn(const QJsonValue &findings);

} // namespace sb::cli
