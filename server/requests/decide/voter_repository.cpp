#include "server/requests/decide/voter_repository.h"

#include "server/platform/database/object_rows.h"
#include "server/requests/quorum_column.h"

#include <QJsonDocument>
#include <QJsonObject>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString selectEligible = uR"(
    SELECT u.id AS user_id, coalesce(nullif(u.display_name, ''), u.email) AS display_name, min(ro.name) AS via_role
    FROM )"_s;

/// PostgreSQL uses its statistics for `@>`. With jsonb_exists, it expects many roles and reads all
/// grants.
const QString whoMayVote = uR"( r
    CROSS JOIN users u
    JOIN held_roles ur ON ur.user_id = u.id
    JOIN roles ro ON ro.id = ur.role_id AND ro.permissions @> '["secret.approve"]'
    WHERE sb_may_vote(r, u.id)
      AND sb_scope_covers(ur.scope, r))"_s;

const QString byName = uR"(
    GROUP BY u.id
    ORDER BY display_name, u.id
    LIMIT ?)"_s;

QString idText(const QUuid &id)
{
    return id.toString(QUuid::WithoutBraces);
}

/// Returns the columns of access_requests that sb_may_vote and sb_quorum read.
QString rowText(const domain::AccessRequest &request)
{
    QJsonObject row{
        {u"requester_id"_s, idText(request.requesterId)},
        {u"target_provider_type"_s, request.targetProviderType},
        {u"effective_ref"_s, request.effectiveRef},
        {u"status"_s, u"pending"_s},
        {u"min_approvers"_s, request.snapshot.minApprovers},
        {u"approver_role_name"_s, request.snapshot.approverRoleName},
        {u"further_groups"_s,
         QJsonDocument::fromJson(jsonText(request.snapshot.furtherGroups).toUtf8()).array()},
        {u"asked_values"_s,
         QJsonDocument::fromJson(jsonText(request.askedValues).toUtf8()).array()},
        {u"is_owned"_s, request.isOwned},
        {u"is_default_mount"_s, request.isDefaultMount},
        {u"allow_self_approval"_s, request.snapshot.allowSelfApproval}};
    const auto add = [&](const QString &column, const auto &value, auto &&textOf) {
        if (value)
            row.insert(column, textOf(*value));
    };
    const auto same = [](const QString &text) { return text; };
    add(u"kv_mount"_s, request.kvMount, same);
    add(u"cluster_name"_s, request.clusterName, same);
    add(u"environment"_s, request.environment, same);
    add(u"environment_type"_s, request.environmentType,
        [](const auto &type) { return type.text(); });
    add(u"project_id"_s, request.projectId, idText);
    add(u"approver_role_id"_s, request.snapshot.approverRoleId, idText);
    add(u"emergency_role_id"_s, request.snapshot.emergencyRoleId, idText);
    return QString::fromUtf8(QJsonDocument(row).toJson(QJsonDocument::Compact));
}

} // namespace

std::vector<api::EligibleApprover> voters::eligible(Transaction &tx, const QUuid &requestId,
                                                    int limit)
{
    static const QString listEligible = selectEligible + u"access_requests"_s + whoMayVote +
                                        uR"( AND r.id = ?
      AND NOT EXISTS (SELECT FROM approvals v WHERE v.request_id = r.id AND v.approver_id = u.id))"_s +
                                        byName;

    return objectsFrom<api::EligibleApprover>(tx.query(listEligible, {requestId, limit}));
}

std::vector<api::EligibleApprover>
voters::eligibleFor(Transaction &tx, const domain::AccessRequest &request, int limit)
{
    static const QString listEligible =
        selectEligible + u"jsonb_populate_record(NULL::access_requests, ?::jsonb)"_s + whoMayVote +
        byName;

    return objectsFrom<api::EligibleApprover>(tx.query(listEligible, {rowText(request), limit}));
}

std::optional<api::Quorum> voters::quorumFor(Transaction &tx, const domain::AccessRequest &request)
{
    static const QString findQuorum =
        u"SELECT "_s + quorumColumn +
        u" FROM jsonb_populate_record(NULL::access_requests, ?::jsonb) r"_s;

    if (request.snapshot.furtherGroups.empty())
        return std::nullopt;
    return quorumFrom(tx.queryRow(findQuorum, {rowText(request)}).value(), true);
}

QStringList voters::emergencyApprovers(Transaction &tx, const domain::AccessRequest &request,
                                       int limit)
{
    static const QString listHolders = uR"(
        SELECT coalesce(nullif(u.display_name, ''), u.email) AS name
        FROM jsonb_populate_record(NULL::access_requests, ?::jsonb) r
        CROSS JOIN sb_role_holders(r, r.emergency_role_id) h JOIN users u ON u.id = h.user_id
        WHERE sb_may_use_emergency(r, u.id)
        ORDER BY 1 LIMIT ?)"_s;

    QStringList names;
    if (!request.snapshot.emergencyRoleId)
        return names;
    for (const Row &row : tx.query(listHolders, {rowText(request), limit}))
        names.append(row.text("name"_L1));
    return names;
}

} // namespace sb::storage
