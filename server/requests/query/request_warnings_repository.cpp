#include "server/requests/query/request_warnings_repository.h"

#include "server/inventory/secret_page_repository.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/values/secret_wrap_repository.h"
#include "shared/api/change_text.h"
#include "shared/api/job_payload.h"
#include "shared/api/literal_names.h"

#include <QJsonArray>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL condition: the secret has a request `n` that matches %1. It avoids `= ANY (same_ids)`,
/// because the planner would then expect ten secrets, and scan the whole table if it has a few
/// thousand requests.
const QString secretHasRequest = uR"(
    EXISTS (SELECT FROM unnest(same_ids) AS one (id)
            WHERE EXISTS (SELECT FROM access_requests n WHERE n.secret_id = one.id AND %1 OFFSET 0)))"_s;

const QString writesSameKey = uR"(
    n.type = 'patch' AND (jsonb_exists_any(n.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))
        OR n.deletes_secret OR r.deletes_secret OR n.restores_secret OR r.restores_secret
        OR n.target_provider_config @> '{"wholeValue": true}' OR r.target_provider_config @> '{"wholeValue": true}'))"_s;

/// The JSON that `otherRequestIn` parses, for a request `n`.
const QString otherRequest = u"jsonb_build_object('id', n.id, 'requester_id', n.requester_id)"_s;

const QString isStillOpen = u"n.status IN ('pending', 'approved') AND n.expires_at > now()"_s;

/// SQL column: another open request that writes one of the keys of patch `r`. It stops after
/// maxComparedRequests, because a list would otherwise compare every open request with every other.
const QString rival = uR"(
    CASE WHEN r.type = 'patch' THEN (
        SELECT CASE WHEN is_rival THEN other ELSE '{"is_crowded": true}' END
        FROM (SELECT %1 AS other, %2 AS is_rival, row_number() OVER () AS place
              FROM unnest(same_ids) AS one (id) CROSS JOIN LATERAL (
                  SELECT n.id, n.requester_id, n.type, n.target_keys, n.target_provider_config, n.deletes_secret, n.restores_secret
                  FROM access_requests n WHERE n.secret_id = one.id AND n.type = 'patch' AND %3 AND n.id <> r.id OFFSET 0) AS n) AS compared
        WHERE is_rival OR place > %4 LIMIT 1) END AS rival)"_s.arg(
    otherRequest, writesSameKey, isStillOpen, QString::number(maxComparedRequests));

/// SQL column: whether the requester of the new read `r` already has another read that shares a key
/// with it, and is still open or has values to reveal. Only their newest such reads are compared.
const QString askedTwice =
    uR"(
    r.type = 'read' AND EXISTS (
        SELECT FROM unnest(same_ids) AS one (id) CROSS JOIN LATERAL (
            SELECT n.target_keys FROM access_requests n
            WHERE n.secret_id = one.id AND n.type = 'read' AND n.requester_id = r.requester_id AND n.id <> r.id
              AND (%1 OR n.status = 'executed' AND n.id IN (SELECT w.request_id FROM secret_wraps w WHERE %2))
            ORDER BY n.created_at DESC LIMIT %3) AS n
        WHERE r.target_keys = '[]' OR n.target_keys = '[]'
           OR jsonb_exists_any(n.target_keys, ARRAY(SELECT jsonb_array_elements_text(r.target_keys)))) AS asked_twice)"_s
        .arg(isStillOpen, isRevealable, QString::number(maxComparedRequests));

/// SQL column: whether the new request `r` has enough eligible voters. Null for a signed order,
/// where `signers` is used instead.
const QString quorumReachable = uR"(
    CASE WHEN r.order_agent_id IS NULL THEN r.min_approvers <= (
        SELECT count(*) FROM (
            SELECT FROM sb_role_holders(r, r.approver_role_id) h WHERE sb_may_vote(r, h.user_id)
            LIMIT r.min_approvers) AS voters) END AS quorum_reachable)"_s;

const QString jobFacts =
    u"CASE WHEN r.job_id IS NOT NULL THEN sb_job_facts(r.job_id, same_ids) END AS job_facts"_s;

/// SQL condition for RequestWarnings::isWrittenAfterUndo.
const QString writtenAfterUndo = uR"(r.undoes_id IS NOT NULL AND (%1
    OR (SELECT s.other_version_at > r.created_at FROM secrets s WHERE s.id = (SELECT sb_secret_id(r.secret_id)))) IS TRUE)"_s
                                     .arg(secretHasRequest.arg(writesSameKey + uR"(
    AND (n.status = 'executed' OR n.outcome = 'unknown') AND n.finished_at > r.created_at)"_s));

/// SQL column: whether the request would write binary data to AWS. Signed orders are skipped,
/// because the server can't inspect their sealed values.
const QString binaryValue = uR"(
    CASE WHEN r.target_provider_type = 'aws-sm' AND r.type = 'patch' AND r.status IN ('pending', 'approved') AND r.order_agent_id IS NULL
         THEN sb_has_binary_value(r.id) END AS binary_value)"_s;

const QString anyInspector = uR"(
    r.status = 'pending' AND EXISTS (SELECT FROM agents WHERE jsonb_exists(abilities, 'inspect') AND sb_is_online(agents)) AS has_inspector)"_s;

/// The arguments of sb_agents_for for the request `r`.
const QString agentsWanted = uR"(r.store_id, r.target_provider_type,
    r.status = 'approved' OR r.generated_values <> '{}' OR r.removed_keys <> '[]' OR r.undoes_id IS NOT NULL
    OR r.value_types <> '{}' OR r.deletes_secret OR r.effective_ref ~ '[%?#!\\]')"_s;

/// SQL columns that only call their function for the requests that need it. For example, no value
/// of a pending request can have been used yet. %1 is the expression for the agents, and %2 for the
/// secret's facts.
const QString conditionalCallColumns = uR"(
    CASE WHEN r.status IN ('pending', 'approved') THEN %1 END AS agents,
    CASE WHEN r.status IN ('pending', 'approved') THEN %2 END AS secret_facts,
    CASE WHEN r.status IN ('approved', 'executed') THEN sb_value_traces(r.id) END AS traces,
    CASE WHEN r.status = 'pending' AND r.order_agent_id IS NOT NULL THEN sb_order_signers(r) END AS signers,
    CASE WHEN r.asked_values <> '[]' OR r.generated_values <> '{}' THEN sb_foreign_values(r) END AS foreign_values,
    r.undoes_id IS NOT NULL AND NOT r.restores_secret
        AND sb_changed_since(r, r.undone ->> 'version_after', (r.undone ->> 'executed_at')::timestamptz) AS changed_since)"_s;

const QString mayRequest = uR"(
    EXISTS (SELECT FROM held_roles g JOIN roles o ON o.id = g.role_id
            WHERE g.user_id = r.requester_id AND jsonb_exists(o.permissions, 'secret.request')
              AND sb_scope_covers(g.scope, r)) AS may_request)"_s;

const QString ownerGone = uR"(
    EXISTS (SELECT FROM projects p WHERE p.id = r.project_id AND p.status = 'archived' OFFSET 0) AS project_archived,
    r.project_id IS NOT NULL AND r.environment <> ''
        AND NOT EXISTS (SELECT FROM environments e WHERE e.project_id = r.project_id AND e.name = r.environment) AS environment_gone)"_s;

/// SQL column for RequestWarnings::changeSince. A restore ignores deletes, which have their own
/// warning.
const QString changeSince = uR"(
    CASE WHEN r.deletes_secret OR r.restores_secret THEN (
        SELECT found.other FROM unnest(same_ids) AS one (id) CROSS JOIN LATERAL (
            SELECT %1 AS other FROM access_requests n
            WHERE n.secret_id = one.id AND n.type = 'patch' AND n.status = 'executed' AND n.finished_at > r.created_at
              AND (r.deletes_secret OR NOT n.deletes_secret) OFFSET 0) AS found
        LIMIT 1) END AS change_since)"_s.arg(otherRequest);

/// SQL condition for RequestWarnings::isPartialUndo.
const QString partialUndo = uR"(
    EXISTS (
        SELECT FROM sb_set_members((SELECT set_id FROM access_requests WHERE id = r.undoes_id)) AS m
        WHERE m.id <> r.undoes_id AND m.status = 'executed' AND (m.version_before = m.version_after) IS NOT TRUE AND m.undone_by_id IS NULL
          AND NOT EXISTS (SELECT FROM access_requests other WHERE other.set_id = r.set_id AND other.undoes_id = m.id)))"_s;

/// SQL column: whether the requester has alerted the emergency approvers. Relies on the outbox,
/// which keeps messages for 30 days.
const QString urgentCall = uR"(
    CASE WHEN r.status = 'pending' AND r.emergency_role_id IS NOT NULL
         THEN EXISTS (SELECT FROM notification_outbox o WHERE o.request_id = r.id AND o.event = 'emergency_called' OFFSET 0) END AS is_urgent)"_s;

/// SQL columns for the request's history. No index covers both requester and project, so `is_first`
/// reads at most the requester's last thousand requests. It is false for anyone who has a thousand
/// or more.
const QString history = uR"(
    r.status = 'pending' AND r.project_id IS NOT NULL AND NOT EXISTS (
        SELECT FROM (SELECT n.project_id, n.status, row_number() OVER (ORDER BY n.created_at DESC) AS place
                     FROM access_requests n WHERE n.requester_id = r.requester_id AND n.created_at < r.created_at
                     ORDER BY n.created_at DESC LIMIT 1000) AS n
        WHERE n.place = 1000 OR (n.project_id = r.project_id AND n.status <> 'cancelled')) AS is_first,
    CASE WHEN r.status = 'pending' THEN (
        SELECT jsonb_build_object('at', sb_us(newest.finished_at), 'by', (
                   SELECT coalesce(nullif(u.display_name, ''), u.email) FROM users u WHERE u.id = newest.requester_id))
        FROM unnest(same_ids) AS one (id) CROSS JOIN LATERAL (
            SELECT n.finished_at, n.requester_id FROM access_requests n
            WHERE n.secret_id = one.id AND n.type = 'patch' AND n.status = 'executed' AND n.finished_at IS NOT NULL
            ORDER BY n.finished_at DESC LIMIT 1) AS newest
        ORDER BY newest.finished_at DESC
        LIMIT 1) END AS last_change)"_s;

/// Returns the ability that the request needs, as a key in the result of sb_agents_for, or an empty
/// string if it needs none.
QString abilityFor(const api::AccessRequest &request)
{
    if (request.deletesOrRestores())
        return api::withAbilityForName(api::deleteAbility.toString(), request.targetProviderType,
                                       request.effectiveRef);
    if (api::needsAnyNames(request.targetProviderType, request.effectiveRef))
        return api::anyNamesAbility.toString();
    return request.undoesId ? u"undo"_s : request.removedKeys.isEmpty() ? QString() : u"remove"_s;
}

std::optional<core::Timestamp> timeIn(const QJsonValue &micros)
{
    return micros.isDouble() ? std::optional(core::Timestamp{micros.toInteger()}) : std::nullopt;
}

std::optional<OtherRequest> otherRequestIn(const QJsonObject &other)
{
    if (!other.contains("id"_L1))
        return std::nullopt;
    return OtherRequest{.id = QUuid::fromString(other["id"_L1].toString()),
                        .requesterId = QUuid::fromString(other["requester_id"_L1].toString())};
}

bool isForList(RequestExtras extras)
{
    return extras == RequestExtras::ForMany || extras == RequestExtras::ForSet;
}

/// Returns the SQL for what is known about the secret. Lists use cheaper queries, because they
/// don't show the keys' timestamps.
QString secretFacts(RequestExtras extras)
{
    if (extras == RequestExtras::ForMany)
        return u"(SELECT CASE WHEN s.merged_into IS NULL THEN sb_known_facts(s, same_ids, '[]') "
               u"ELSE sb_secret_facts(s.id, '[]') END FROM secrets s WHERE s.id = r.secret_id)"_s;
    return u"sb_secret_facts(r.secret_id, %1, same_ids)"_s.arg(
        extras == RequestExtras::ForSet ? u"'[]'"_s : u"r.target_keys"_s);
}

QList<QUuid> signerIdsIn(const QJsonValue &list)
{
    QList<QUuid> ids;
    for (const QJsonValue id : list.toArray())
        ids.append(QUuid::fromString(id.toString()));
    return ids;
}

} // namespace

QString request_warnings::sameIds(RequestExtras extras)
{
    // For lists, query the `same_secrets` view directly, because sb_same_secrets would set up its
    // statement again for each row.
    return u"CASE WHEN r.status IN ('pending', 'approved') THEN %1 END AS same_ids"_s.arg(
        isForList(extras)
            ? u"ARRAY(SELECT same_id FROM same_secrets WHERE secret_id = r.secret_id)"_s
            : u"sb_same_secrets(r.secret_id)"_s);
}

QString request_warnings::withServedStores()
{
    return uR"(
        WITH served AS MATERIALIZED (
            SELECT *, sb_agents_for(store, provider, in_detail) AS agents
            FROM (SELECT DISTINCT %1 FROM access_requests r WHERE r.id = ANY ((SELECT :ids::uuid[])::uuid[]) AND r.status IN ('pending', 'approved'))
                AS wanted (store, provider, in_detail)) )"_s.arg(agentsWanted);
}

QString request_warnings::columns(RequestExtras extras)
{
    const QString agents =
        isForList(extras)
            ? u"(SELECT agents FROM served WHERE (store, provider, in_detail) IS NOT DISTINCT FROM (%1))"_s
            : u"sb_agents_for(%1)"_s;
    QStringList list{rival,
                     conditionalCallColumns.arg(agents.arg(agentsWanted), secretFacts(extras))};
    if (extras == RequestExtras::ForRequester)
        list += {askedTwice, quorumReachable};
    else
        list +=
            {changeSince, newer_values::deletedSinceColumn(), ownerGone, mayRequest, urgentCall};
    list += {extras == RequestExtras::ForMany ? newer_values::boundedColumn()
                                              : newer_values::columnWithLastWrites(),
             jobFacts, binaryValue};
    if (extras == RequestExtras::ForVoter)
        list += {anyInspector, history};
    return list.join(u", "_s);
}

RequestWarnings request_warnings::from(const Row &row, const api::AccessRequest &request,
                                       RequestExtras extras)
{
    const QJsonObject agents = row.jsonObject("agents"_L1);
    const QJsonObject traces = row.jsonObject("traces"_L1);
    const QJsonObject foreign = row.jsonObject("foreign_values"_L1);
    const QJsonObject job = row.jsonObject("job_facts"_L1);
    const QJsonObject competing = row.jsonObject("rival"_L1);
    const QString ability = abilityFor(request);
    RequestWarnings found{.values = tracesFrom(traces),
                          .newerValues = newer_values::from(row),
                          .lastWrites = newer_values::lastWritesFrom(row),
                          .hasUncomparedWrites = newer_values::hasUncomparedWrites(row),
                          .rival = otherRequestIn(competing),
                          .isCrowded = competing["is_crowded"_L1].toBool(),
                          .isHeldUp = request.status == api::RequestStatus::Approved &&
                                      job["held_up"_L1].toBool(),
                          .isUntaken = job["untaken"_L1].toBool(),
                          .isAbandoned = job["abandoned"_L1].toBool(),
                          .hasPassedChange = request.status == api::RequestStatus::Executed &&
                                             job["passed_change"_L1].toBool(),
                          .jobNote = job["note"_L1].toString(),
                          .hasBinaryValue = row.flag("binary_value"_L1),
                          .hasGeneratingAgent = agents["generate"_L1].toBool(),
                          .hasAgentForTypes = agents[api::typesAbility].toBool(),
                          .lacksAbleAgent = !ability.isEmpty() && !agents[ability].toBool(),
                          .isChangedSince = row.flag("changed_since"_L1),
                          .hasRequesterAccess = foreign["requester_has_access"_L1].toBool(),
                          .isColleagueDisabled = foreign["colleague_disabled"_L1].toBool(),
                          .secret = secretFactsFrom(row.jsonObject("secret_facts"_L1)),
                          .storeTrouble = agents["trouble"_L1].toString(),
                          .hasLiveAgent = agents["live"_L1].toBool(),
                          .isUnserved = agents["unserved"_L1].toBool()};
    if (!request.isPatch() && request.status == api::RequestStatus::Executed)
        found.valuesExpireAt = timeIn(traces["expire_at"_L1]);
    if (const QJsonObject signers = row.jsonObject("signers"_L1); !signers.isEmpty()) {
        found.signers = {.approve = signerIdsIn(signers["approve"_L1]),
                         .emergency = signerIdsIn(signers["emergency"_L1])};
        found.isQuorumReachable = found.signers->approve.size() >= request.requiredApprovals;
    }
    if (extras == RequestExtras::ForRequester) {
        found.isAskedTwice = row.flag("asked_twice"_L1);
        if (!found.signers)
            found.isQuorumReachable = row.flag("quorum_reachable"_L1);
        return found;
    }
    found.changeSince = otherRequestIn(row.jsonObject("change_since"_L1));
    found.isDeletedSince = row.flag("deleted_since"_L1);
    found.isUrgent = row.flag("is_urgent"_L1);
    found.isProjectArchived = row.flag("project_archived"_L1);
    found.isEnvironmentGone = row.flag("environment_gone"_L1);
    found.mayRequesterRequest = row.flag("may_request"_L1);
    if (extras == RequestExtras::ForVoter)
        found.mayHaveInspector = row.flag("has_inspector"_L1);
    return found;
}

api::RequestHistory request_warnings::historyFrom(const Row &row)
{
    const QJsonObject change = row.jsonObject("last_change"_L1);
    return {.isFirstForProject = row.flag("is_first"_L1),
            .lastChangeAt = timeIn(change["at"_L1]),
            .lastChangeBy = change["by"_L1].toString()};
}

bool request_warnings::isChangedAfterPatch(Transaction &tx, const QUuid &requestId)
{
    static const QString findChange =
        u"SELECT FROM access_requests r WHERE r.id = ? AND sb_changed_since(r, r.version_after, r.finished_at)"_s;

    return tx.queryRow(findChange, {requestId}).has_value();
}

bool request_warnings::hasForeignRival(Transaction &tx, const QUuid &secretId,
                                       const api::RequestDraft &draft, const QUuid &requesterId)
{
    static const QString findRival = uR"(
        SELECT FROM (SELECT sb_same_secrets(?) AS same_ids, ?::jsonb AS target_keys, ?::jsonb AS target_provider_config,
                            ?::boolean AS deletes_secret, false AS restores_secret) AS r
        WHERE )"_s + secretHasRequest.arg(writesSameKey + u" AND n.requester_id <> ? AND "_s +
                                          isStillOpen);

    return tx
        .queryRow(findRival,
                  {secretId, jsonText(draft.targetKeys), jsonText(draft.targetProviderConfig),
                   draft.deletesSecret.value_or(false), requesterId})
        .has_value();
}

QSet<QUuid> request_warnings::outdatedReadsAmong(Transaction &tx, const QList<QUuid> &readIds)
{
    // Check for later requests in addition to comparing versions, because not every agent reports a
    // version, and a request with an unknown outcome has none.
    static const QString findChanges = uR"(
        SELECT r.id,
               (SELECT s.missing_at > r.decided_at OR s.known_until > r.decided_at AND s.version <> r.version_read
                FROM secrets s WHERE s.id = (SELECT sb_secret_id(r.secret_id))) OR %1 AS is_changed
        FROM access_requests r, sb_same_secrets(r.secret_id) AS same_ids WHERE r.id = ANY ((SELECT ?::uuid[])::uuid[]))"_s
                                           .arg(secretHasRequest.arg(uR"(
        n.type = 'patch' AND (n.status = 'executed' OR n.outcome = 'unknown') AND n.finished_at > r.finished_at
        AND NOT n.deletes_secret AND NOT n.restores_secret AND (n.version_after = r.version_read) IS NOT TRUE)"_s));

    QSet<QUuid> outdated;
    if (readIds.isEmpty())
        return outdated;
    for (const auto rows = tx.query(findChanges, {arrayOf(readIds)}); const Row &row : rows) {
        if (row.flag("is_changed"_L1))
            outdated.insert(row.uuid("id"_L1));
    }
    return outdated;
}

bool request_warnings::isWrittenAfterUndo(Transaction &tx, const QUuid &undoId)
{
    static const QString findWrite =
        u"SELECT r.id FROM access_requests r CROSS JOIN LATERAL (SELECT "_s +
        sameIds(RequestExtras::None) + u" OFFSET 0) AS same WHERE r.id = ? AND "_s +
        writtenAfterUndo;

    return tx.queryRow(findWrite, {undoId}).has_value();
}

void request_warnings::addUndoWarnings(Transaction &tx, const QUuid &undoId,
                                       RequestWarnings &warnings)
{
    static const QString findFacts =
        uR"(
        SELECT %1 AS is_written, r.status IN ('pending', 'approved') AND %2 AS is_partial
        FROM access_requests r CROSS JOIN LATERAL (SELECT %3 OFFSET 0) AS same WHERE r.id = ?)"_s
            .arg(writtenAfterUndo, partialUndo, sameIds(RequestExtras::None));

    const Row row = tx.queryRow(findFacts, {undoId}).value();
    warnings.isWrittenAfterUndo = row.flag("is_written"_L1);
    warnings.isPartialUndo = row.flag("is_partial"_L1);
}

} // namespace sb::storage
