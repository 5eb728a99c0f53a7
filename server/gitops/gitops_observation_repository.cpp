#include "server/gitops/gitops_observation_repository.h"

#include "server/platform/database/object_rows.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString observationColumns = columnsOf<api::GitopsObservation>(u"o"_s);

} // namespace

std::optional<api::GitopsObservation> observations::insert(Transaction &tx, const QUuid &requestId,
                                                           const api::GitopsAppMapping &mapping,
                                                           qint64 timeoutSeconds)
{
    static const QString insertObservation = uR"(
        INSERT INTO gitops_observations AS o (request_id, argocd_endpoint_id, application_name, application_namespace,
                                              project_name, timeout_at)
        VALUES (?, ?, ?, ?, ?, now() + ?::bigint * interval '1 second')
        ON CONFLICT (request_id, argocd_endpoint_id, application_name, application_namespace) DO NOTHING
        RETURNING )"_s + observationColumns;

    return objectFrom<api::GitopsObservation>(tx.queryRow(
        insertObservation, {requestId, mapping.endpointId, mapping.applicationName,
                            mapping.applicationNamespace, mapping.projectName, timeoutSeconds}));
}

std::vector<api::GitopsObservation> observations::listByRequest(Transaction &tx,
                                                                const QUuid &requestId)
{
    static const QString listObservations = u"SELECT "_s + observationColumns + uR"(
        FROM gitops_observations o
        WHERE o.request_id = ?
        ORDER BY o.application_name, o.created_at DESC, o.id)"_s;

    return objectsFrom<api::GitopsObservation>(tx.query(listObservations, {requestId}));
}

std::vector<ClaimedObservation> observations::claim(Transaction &tx, const PollClaim &wanted)
{
    // Observations that are already claimed still use up their endpoint's turns, so that endpoint's
    // other observations move further back in the queue.
    static const QString claimObservations = uR"(
        WITH waiting AS (
            SELECT id, row_number() OVER (PARTITION BY argocd_endpoint_id
                                          ORDER BY last_polled_at NULLS FIRST, created_at, id) AS turn
            FROM gitops_observations WHERE polling_state IN ('queued', 'active')),
        free AS (
            SELECT due.id FROM gitops_observations due JOIN waiting ON waiting.id = due.id
            WHERE due.polling_state IN ('queued', 'active')
              AND (due.leased_until IS NULL OR due.leased_until < clock_timestamp())
              AND (due.last_polled_at IS NULL
                   OR due.last_polled_at <= clock_timestamp() - ?::bigint * interval '1 millisecond')
            ORDER BY waiting.turn, due.last_polled_at NULLS FIRST, due.created_at, due.id
            LIMIT ?
            FOR UPDATE OF due SKIP LOCKED),
        claimed AS (
            UPDATE gitops_observations
            SET polling_state = 'active', claim_id = ?, leased_until = clock_timestamp() + ? * interval '1 second'
            WHERE id IN (SELECT id FROM free)
            RETURNING *)
        SELECT sb_us(clock_timestamp()) AS now, )"_s +
                                             observationColumns + uR"(
        FROM claimed o
        ORDER BY o.last_polled_at NULLS FIRST, o.created_at, o.id)"_s;

    std::vector<ClaimedObservation> claimed;
    const auto rows = tx.query(
        claimObservations, {wanted.restMillis, wanted.limit, wanted.claimId, wanted.leaseSeconds});
    claimed.reserve(rows.size());
    for (const Row &row : rows)
        claimed.push_back(
            {.observation = objectFrom<api::GitopsObservation>(row), .now = row.time("now"_L1)});
    return claimed;
}

bool observations::store(Transaction &tx, const QUuid &id, const QUuid &claimId,
                         const PollOutcome &outcome)
{
    static const QString storePoll = uR"(
        UPDATE gitops_observations
        SET polling_state = ?, observed_state = ?::jsonb, baseline_revision = ?, moved_on = ?, stable_polls = ?,
            evidence = ?, last_error = ?, polls_count = polls_count + 1, last_polled_at = clock_timestamp(),
            claim_id = NULL, leased_until = NULL,
            terminal_at = CASE WHEN ?::boolean THEN clock_timestamp() END
        WHERE id = ? AND claim_id = ? AND polling_state = 'active')"_s;

    const QString evidence = outcome.evidence ? api::toName(*outcome.evidence) : QString();
    const bool isOver = outcome.state != api::PollingState::Active;
    return tx.execute(storePoll, {api::toName(outcome.state), jsonText(outcome.observedState),
                                  outcome.progress.baselineRevision, outcome.progress.movedOn,
                                  outcome.progress.stablePolls, evidence, outcome.error, isOver, id,
                                  claimId}) == 1;
}

void observations::release(Transaction &tx, const QUuid &id, const QUuid &claimId)
{
    static const QString releaseObservation = uR"(
        UPDATE gitops_observations SET claim_id = NULL, leased_until = NULL WHERE id = ? AND claim_id = ?)"_s;
    tx.execute(releaseObservation, {id, claimId});
}

std::vector<api::GitopsObservation> observations::endOverdue(Transaction &tx, int limit)
{
    static const QString endOverdueObservations = uR"(
        UPDATE gitops_observations o
        SET polling_state = 'applied_unverified', terminal_at = clock_timestamp(), claim_id = NULL,
            leased_until = NULL
        WHERE o.id IN (
            SELECT late.id FROM gitops_observations late
            WHERE late.polling_state IN ('queued', 'active') AND late.timeout_at < now()
            ORDER BY late.timeout_at
            LIMIT ?
            FOR UPDATE SKIP LOCKED)
        RETURNING )"_s + observationColumns;

    return objectsFrom<api::GitopsObservation>(tx.query(endOverdueObservations, {limit}));
}

} // namespace sb::storage
