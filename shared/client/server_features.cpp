#include "shared/client/server_features.h"

#include "shared/client/expected_response.h"
#include "shared/contract/routes.h"

#include <algorithm>
#include <vector>

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::client {

using namespace Qt::StringLiterals;
namespace routes = contract::routes;

namespace {

struct Feature
{
    /// The first release that has the feature.
    const char *version = nullptr;
    /// The feature's name, as it appears after “too old to support”.
    const char *words = nullptr;
    /// The feature's routes, JSON pointers and query parameters. `{…}` matches any segment. A route
    /// is prefixed with its method if older servers have the same path with other methods.
    std::vector<QByteArray> names = {};
};

/// The user-visible features that were added after version 0.1.0.
const std::vector<Feature> &newerFeatures()
{
    using namespace routes;
    static const std::vector<Feature> features{
        {"0.2.0", "the overview", {overview}},
        {"0.2.0", "group roles", {groupRoles, groupRole}},
        {"0.2.0", "SCIM", {scimTokens, scimToken}},
        {"0.2.0", "second factors", {secondFactor, userSecondFactor}},
        {"0.2.0", "identity providers", {userIdentity}},
        {"0.2.0", "listing sessions", {userSessions, userSession}},
        {"0.2.0", "agent tokens", {agentEnrollments}},
        {"0.2.0", "workflows that require a recent login", {"/fresh_login_seconds"}},
        {"0.3.0", "editing users", {"PUT "_ba + user}},
        {"0.3.0", "revoking all tokens at once", {"DELETE "_ba + userTokens}},
        {"0.3.0", "expiring grants", {"/ends_at", "/never_ends"}},
        {"0.3.0",
         "rules based on environment type",
         {"/scope/environment_type", "/selector/environment_type"}},
        {"0.3.0", "changing an environment's type", {environmentType}},
        {"0.3.0", "multiple approver roles", {"/further_groups"}},
        {"0.3.0", "reminders", {"/remind_after_seconds"}},
        {"0.3.0", "reveal time limits", {"/reveal_ttl_seconds"}},
        {"0.3.0",
         "emergencies",
         {requestEmergency, requestReview, "/emergency_role_id", "to_review", "with_reviews"}},
        {"0.3.0",
         "timed access",
         {requestEndAccess, "/access_seconds", "/max_access_seconds", "running_access"}},
        {"0.3.0", "comments", {requestComments}},
        {"0.3.0", "corrections", {"/corrects_id"}},
        {"0.3.0", "scheduled changes", {"/not_before"}},
        {"0.3.0", "undoing a change", {requestUndo}},
        {"0.3.0", "removing keys", {"/key_values/{key}/remove"}},
        {"0.3.0",
         "asking others for a value",
         {wantedValues, requestValues, requestLinks, "/key_values/{key}/ask"}},
        {"0.4.0", "declining to enter a value", {requestDecline}},
        {"0.4.0", "removing text from a request", {requestRedact}},
        {"0.4.0", "listing stores", {stores, store, storeDiscovery, storeDefaultMount}},
        {"0.4.0",
         "viewing a secret's keys and history",
         {secretDetails, secretHistory, secretRefresh, requestsPreview, "secret_id", "open",
          "with_keys"}},
        {"0.4.0",
         "due dates and outside changes",
         {environmentWatch, secretDue, secretWatch, "/due_at", "due_before", "changed_outside"}},
        {"0.4.0",
         "sending reminders and requesting emergency approval",
         {requestRemind, requestCallEmergency}},
        {"0.4.0", "listing requests you voted on", {"decided_by_me", "may_use_emergency"}},
        {"0.4.0", "locked secrets", {requestsSigned}},
        {"0.4.0", "reports", {accessReport, requestsReport}},
        {"0.4.0", "ticket numbers", {"/justification_pattern", "/justification_hint"}},
        {"0.4.0", "pipeline logins", {trustLogin, userTrusts, userTrust}},
        {"0.5.0", "per-store discovery intervals", {"/discover_interval_seconds"}},
        {"0.5.0", "invitations", {invitations, invitation}},
        {"0.5.0", "rule coverage", {coverage, coverageFolders}},
        {"0.5.0", "protecting a folder in one step", {protections}},
        {"0.5.0", "renaming stores", {storeName, storeDropAlias, "with_forgotten"}},
        {"0.5.0", "selecting the unnamed store", {"/unnamed_store"}},
        {"0.5.0", "summarizing and sorting secrets", {secretsSummary, "sort"}},
        {"0.5.0", "acknowledging outside changes", {secretAcknowledge}},
        {"0.5.0", "hiding job steps", {"without_job_steps"}},
        {"0.5.0", "the known values report", {knownValuesReport}},
        {"0.5.0", "secret names", {secretNames}},
        {"0.6.0", "deleting a secret", {"/deletes_secret"}},
        {"0.6.0", "saving multiple changes together", {routes::apply}},
        {"0.6.0", "changing a role's description", {"PUT "_ba + role}},
        {"0.6.0", "listing who has a role", {"role_id"}},
        {"0.7.0", "account warnings", {"only_warnings"}},
        {"0.7.0", "checking a change before a copy", {requestsCheck}},
        {"0.8.0", "removing a folder's protection", {protectionsRemove}},
        {"0.8.0", "listing requests that are waiting for their requester", {"awaits_me"}},
        {"0.9.0", "erasing a user's name", {userEraseName}},
        {"0.10.0", "confirming the removal of a database user", {requestConfirmRemoval}},
        {"0.10.0", "sets of requests", {"/set_id", "/set_size", "/set_members", "set_id"}},
        {"0.10.0", "checking for new comments before a vote", {"/seen_comments"}},
    };
    return features;
}

const Feature *findFeature(const QString &name)
{
    const QByteArrayList segments = name.toUtf8().split('/');
    const auto matches = [&](const QByteArray &pattern) { return matchesRoute(pattern, segments); };
    for (const Feature &feature : newerFeatures()) {
        if (std::ranges::any_of(feature.names, matches))
            return &feature;
    }
    return nullptr;
}

/// Guesses from the server's error which feature it may lack. Returns nullptr if none matches.
const Feature *refusedFeature(const QString &method, const QString &path, const ApiError &error)
{
    QStringList names;
    if (error.status == 404 || error.status == 405)
        names = {path, method + u' ' + path};
    for (const core::ErrorDetail &detail : error.error.details)
        names.append(detail.pointer);
    for (const QString &name : names) {
        if (const Feature *feature = findFeature(name))
            return feature;
    }
    return nullptr;
}

bool lacksFeature(const QVersionNumber &server, const Feature &feature)
{
    return !server.isNull() &&
           server < QVersionNumber::fromString(QLatin1StringView(feature.version));
}

core::Error errorForMissing(const Feature &feature)
{
    return {.code = core::ErrorCode::NotImplemented,
            .message =
                u"This server is too old to support %1. Upgrade it to version %2 or later."_s.arg(
                    QLatin1StringView(feature.words), QLatin1StringView(feature.version))};
}

/// Reads the version from the description of the API, which every release publishes.
QVersionNumber versionInDescription(const HttpResponse &response)
{
    const QJsonDocument description = QJsonDocument::fromJson(response.text().toByteArray());
    const auto version = QVersionNumber::fromString(description[u"info"][u"version"].toString());
    // Release 0.2.0 reports its version as 0.1.0, so we recognize it by its dry run route.
    if (version == QVersionNumber(0, 1, 0) &&
        description[u"paths"][QLatin1StringView(routes::dryRun)].isObject())
        return {0, 2, 0};
    return version;
}

} // namespace

void ServerFeatures::fetchVersion(QObject *context,
                                  std::function<void(const QVersionNumber &)> callback) const
{
    if (const std::optional<QVersionNumber> known = *m_version)
        return callback(*known);
    m_channel.call(
        {.path = contract::pathOf(routes::openApi)}, context,
        [kept = m_version, callback = std::move(callback)](const ApiResult<HttpResponse> &result) {
            const auto version = result ? versionInDescription(*result) : QVersionNumber();
            if (result || (!result.error().isTransient() && !result.error().isForeign()))
                *kept = version;
            callback(version);
        });
}

void ServerFeatures::has(const QString &name, QObject *context,
                         std::function<void(bool)> callback) const
{
    const Feature *feature = findFeature(name);
    if (!feature)
        return callback(true);
    fetchVersion(context, [feature, callback = std::move(callback)](const QVersionNumber &version) {
        callback(!lacksFeature(version, *feature));
    });
}

HttpCallback ServerFeatures::explaining(const ApiCall &call, QObject *context,
                                        HttpCallback callback) const
{
    return [*this, method = QString::fromLatin1(call.method), path = call.path.section(u'?', 0, 0),
            context, callback = std::move(callback)](ApiResult<HttpResponse> result) {
        const Feature *feature = result ? nullptr : refusedFeature(method, path, result.error());
        if (!feature)
            return callback(std::move(result));
        fetchVersion(context, [feature, callback,
                               refusal = result.error()](const QVersionNumber &version) mutable {
            if (lacksFeature(version, *feature))
                refusal.error = errorForMissing(*feature);
            callback(apiFailure(refusal));
        });
    };
}

QString missingFeatureText(const QString &name)
{
    const Feature *feature = findFeature(name);
    return feature ? errorForMissing(*feature).message : QString();
}

bool isMissingFeature(const ApiError &error)
{
    return error.error.code == core::ErrorCode::NotImplemented && error.status < 500;
}

} // namespace sb::client
