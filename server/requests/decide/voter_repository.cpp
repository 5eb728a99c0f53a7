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

/// Uses `@>` because PostgreSQL has statistics for it. With jsonb_exists, it would expect many
/// roles and read all grants.
const QString whoMayVote = uR"( r
    CROSS JOIN sb_role_holders(r, NULL) h
    JOIN users u ON u.id = h.user_id
    JOIN held_roles ur ON ur.user_id = u.id
    JOIN roles ro ON ro.id = ur.role_id AND ro.permissions @> '["secret.approve"]'
    WHERE sb_may_vote(r, h.user_id)
      AND sb_scope_covers(ur.scope, r))"_s;

const QString byName = uR"(
    GROUP BY u.id
    ORDER BY display_name, u.id
    LIMIT ?)"_s;

/// %1 is the SQL expression for the people who may get an email, and %2 limits their number. The
/// subquery hides :mails from the planner, which would otherwise replan every call.
const QString findAddressees = uR"(
    SELECT to_jsonb(ARRAY(
               SELECT channel FROM (
                   (SELECT (SELECT 'email:' || email FROM users WHERE id = voter) FROM %1 AS candidate (voter)
                    WHERE (SELECT :mails::boolean) AND voter <> r.requester_id AND sb_waits_for(r, voter)
                    LIMIT %2)
                   UNION SELECT jsonb_array_elements_text(r.notification_channels)) AS told (channel)
               WHERE channel NOT IN ('email:requester', 'email:approvers') AND NOT starts_with(channel, 'webhook:')
                 AND (:mails::boolean OR NOT starts_with(channel, 'email:'))
               EXCEPT SELECT channel FROM gone_channels)) AS approvers, sent.reminded_at, sent.called_at
    FROM access_requests r CROSS JOIN LATERAL (
        SELECT max(o.created_at) FILTER (WHERE o.event = 'reminded') AS reminded_at,
               max(o.created_at) FILTER (WHERE o.event = 'emergency_called') AS called_at
        FROM notification_outbox o WHERE o.request_id = r.id AND o.created_at > now() - interval '1 hour') AS sent
    WHERE r.id = :id)"_s;

QString idText(const QUuid &id)
{
    return id.toString(QUuid::WithoutBraces);
}

/// Returns the access_requests columns that sb_may_vote and sb_quorum read, as a JSON object.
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
    add(u"store_id"_s, request.storeId, idText);
    add(u"project_id"_s, request.projectId, idText);
    add(u"order_agent_id"_s, request.orderAgentId, idText);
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
    for (const auto rows = tx.query(listHolders, {rowText(request), limit}); const Row &row : rows)
        names.append(row.text("name"_L1));
    return names;
}

domain::ReminderFacts voters::reminderFacts(Transaction &tx, const domain::AccessRequest &request,
                                            bool hasMailServer, Approvers wanted)
{
    static const QString findAll = findAddressees.arg(u"sb_some_approvers(r, 50)"_s, u"ALL"_s);
    static const QString findOne = findAddressees.arg(u"sb_role_holders(r, NULL)"_s, u"1"_s);
    static const QString listHolders = uR"(
        SELECT coalesce(nullif(u.display_name, ''), u.email) AS name, u.email
        FROM access_requests r CROSS JOIN sb_role_holders(r, r.emergency_role_id) h
        CROSS JOIN LATERAL (SELECT * FROM users WHERE id = h.user_id OFFSET 0) AS u
        WHERE r.id = ? AND u.id <> r.requester_id AND sb_may_use_emergency(r, u.id)
        ORDER BY 1 LIMIT 50)"_s;

    domain::ReminderFacts facts;
    if (hasMailServer || !request.snapshot.notificationChannels.isEmpty()) {
        const Row row = tx.queryRow(wanted == Approvers::All ? findAll : findOne,
                                    {{"mails", hasMailServer}, {"id", request.id}})
                            .value();
        facts.approvers = {.channels = row.textList("approvers"_L1),
                           .notifiedAt = row.optionalTime("reminded_at"_L1)};
        facts.onCall.notifiedAt = row.optionalTime("called_at"_L1);
    }
    if (!request.snapshot.emergencyRoleId)
        return facts;
    for (const auto rows = tx.query(listHolders, {request.id}); const Row &row : rows) {
        facts.holders.append(row.text("name"_L1));
        if (hasMailServer)
            facts.onCall.channels.append(u"email:"_s + row.text("email"_L1));
    }
    return facts;
}

} // namespace sb::storage
