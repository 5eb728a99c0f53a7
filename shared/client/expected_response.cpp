#include "shared/client/expected_response.h"

#include "shared/codec/json_reader.h"
#include "shared/contract/pages.h"
#include "shared/contract/routes.h"
#include "shared/contract/security_key_routes.h"

#include <algorithm>
#include <vector>

#include <QUuid>

namespace sb::client {

namespace {

enum class SuccessStatus { Ok, OkOrNoContent, Created };

struct ExpectedBody
{
    QByteArray method = {};
    SuccessStatus status = SuccessStatus::Ok;
    /// A JSON member that every release sends. Empty if the status alone is distinctive, or if the
    /// caller validates the body. We can't go by headers, because proxies add and remove them.
    QStringView member = {};
    std::vector<QByteArray> routes = {};
};

/// The expected responses by route. Any non-GET route that isn't listed responds with 204.
const std::vector<ExpectedBody> &expectedBodies()
{
    using namespace contract::routes;
    using enum SuccessStatus;
    static const std::vector<ExpectedBody> bodies{
        {"POST", Created, {}, {users, userTokens, userTrusts, invitations, scimTokens}},
        {"POST", Created, {}, {roles, userRoles, groupRoles, workflows, policies}},
        {"POST", Created, {}, {projects, environments, argocdEndpoints, gitopsAppMappings}},
        {"POST", Created, {}, {requests, requestsRead, requestsSigned, requestUndo, requestSets}},
        {"POST", Created, {}, {requestRevealAgain, requestComments, requestLinks}},
        {"POST", Created, {}, {jobs, agents, agentEnrollments, agentDek, agentWraps}},
        {"POST", Ok, u"id", {requestApprove, requestReject, requestCancel, requestEndAccess}},
        {"POST", Ok, u"id", {requestEmergency, requestReview, requestRemind, requestCallEmergency}},
        {"POST",
         Ok,
         u"id",
         {requestConfirmRemoval, secretRefresh, secretAcknowledge, storeDropAlias}},
        {"POST", Ok, u"id", {agentEnroll, agentRotate}},
        {"POST", Ok, u"token", {login, trustLogin, oidcToken}},
        {"POST", Ok, u"secret", {secondFactor}},
        {"POST", Ok, u"recovery_codes", {secondFactorConfirm}},
        {"POST", Ok, u"url", {securityKeys}},
        {"POST", Ok, u"code", {securityKeyCode}},
        {"POST", Ok, u"email", {invitationOpen}},
        {"POST", Ok, u"not_erased", {userEraseName}},
        {"POST", Ok, u"key_name", {linkOpen}},
        {"POST", Ok, u"wrap_id", {requestWrapConsume}},
        {"POST", Ok, u"values", {reveals}},
        {"POST", Ok, u"is_locked", {requestsPreview}},
        {"POST", Ok, u"members", {requestSetsCheck}},
        {"POST", Ok, u"secret_name", {secretNames}},
        {"POST", Ok, u"since", {comparisons}},
        {"POST", Ok, u"token", {decisionsPreview}},
        {"POST", Ok, u"id", {decisions}},
        {"POST", Ok, u"considered", {policiesSimulate}},
        {"POST", Ok, u"answers", {dryRun}},
        {"POST", Ok, u"effect", {apply}},
        {"POST", Ok, u"is_saved", {protections, protectionsRemove}},
        {"POST", Ok, u"kms_key_id", {kmsRewrap}},
        {"POST", Ok, u"upserted_ids", {agentSecretsBulk}},
        {"POST", Ok, u"claim_expires_at", {agentJobRenew}},
        {"POST", OkOrNoContent, {}, {agentClaim}},
        {"POST", OkOrNoContent, u"values", {agentJobWrite}},
        {"POST", OkOrNoContent, u"next_heartbeat_seconds", {agentHeartbeat}},
        {"PUT", Ok, u"id", {environmentWatch, secretDue, secretWatch}},
        {"PUT", Ok, u"id", {storeDiscovery, storeDefaultMount, storeName}},
        {"PUT", OkOrNoContent, u"id", {workflow, policy, environmentTargets, environmentType}},
        {"PUT", OkOrNoContent, u"access", {userEnabled, userIdentity, role, rolePermissions}},
        {"PUT", OkOrNoContent, u"effect", {projectStatus}},
        {"DELETE", Ok, u"ended", {userSessions}},
        {"DELETE", Ok, u"revoked", {userTokens}},
        {"DELETE", OkOrNoContent, u"access", {role, userRole, groupRole, userIdentity}},
        {"DELETE", OkOrNoContent, u"effect", {workflow, policy, environment}},
    };
    return bodies;
}

bool bodyHasMember(const HttpResponse &response, QStringView name)
{
    const auto body = codec::JsonDocument::parse(response.text(), maxValuesIn(response));
    if (!body)
        return false;
    // A list is judged by its first element.
    const codec::JsonNode root = body->root();
    const auto elements = root.isArray() ? root.elements() : std::vector<codec::JsonNode>();
    const codec::JsonNode object = elements.empty() ? root : elements.front();
    const auto member = object.isObject() ? object.member(name) : std::nullopt;
    if (!member)
        return false;
    // An `id` must be a UUID, because some gateways send {"id":"maintenance"}.
    return name != u"id" || (member->isString() && !QUuid::fromString(member->toText()).isNull());
}

} // namespace

qsizetype maxValuesIn(const HttpResponse &response)
{
    // Scale with the size, because a page that was assembled from several responses is larger than
    // any one of them.
    return 2'000'000 * (1 + response.text().size() / contract::maxResponseBytes);
}

bool isExpectedResponse(const QByteArray &method, const QString &path, const HttpResponse &response)
{
    if (method == "GET")
        return true;
    const QByteArrayList segments = path.section(u'?', 0, 0).toUtf8().split('/');
    const auto expected = std::ranges::find_if(expectedBodies(), [&](const ExpectedBody &body) {
        return body.method == method &&
               std::ranges::any_of(body.routes, [&](const QByteArray &route) {
                   return matchesRoute(route, segments);
               });
    });
    if (expected == expectedBodies().end())
        return response.status == 204;
    if (response.status == 204)
        return expected->status == SuccessStatus::OkOrNoContent;
    return response.status == (expected->status == SuccessStatus::Created ? 201 : 200) &&
           (expected->member.isEmpty() || bodyHasMember(response, expected->member));
}

bool matchesRoute(const QByteArray &pattern, const QByteArrayList &segments)
{
    return std::ranges::equal(pattern.split('/'), segments,
                              [](const QByteArray &wanted, const QByteArray &segment) {
                                  return wanted.startsWith('{') || wanted == segment;
                              });
}

} // namespace sb::client
