#include "server/requests/sets/set_repository.h"

#include "server/platform/database/id_array.h"
#include "server/platform/database/json_text.h"
#include "server/requests/access_request_repository.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

std::vector<QUuid> memberIdsFrom(const std::vector<Row> &rows)
{
    std::vector<QUuid> ids;
    ids.reserve(rows.size());
    for (const Row &row : rows)
        ids.push_back(row.uuid("id"_L1));
    return ids;
}

/// SQL call that locks the set with the ID %1. Row locks alone wouldn't cover a new member.
const QString setAdvisoryLock =
    u"pg_advisory_xact_lock(hashtextextended('secret-broker: set ' || %1, 0))"_s;

void lockOpenChanges(Transaction &tx, const QUuid &setId)
{
    // Lock in ID order, which is the order that merging stores and disabling a user also use.
    static const QString lockMembers = uR"(
        SELECT count(*) FROM (
            SELECT FROM access_requests WHERE set_id = ? AND (type = 'patch' AND status IN ('pending', 'approved')) IS TRUE
            ORDER BY id FOR NO KEY UPDATE) AS locked)"_s;

    (void)tx.query(lockMembers, {setId});
}

/// Runs a statement for those sets that have a member for which `isWanted` is true. Its parameters
/// are the sets' IDs, followed by those of maySeeWithEmergencyCondition.
std::vector<Row> queryAs(Transaction &tx, const RequestViewer &viewer, const QString &statement,
                         const QHash<QUuid, domain::StoredSet> &sets,
                         bool (*isWanted)(const domain::SetMember &))
{
    QList<QUuid> ids;
    for (const domain::StoredSet &set : sets) {
        if (std::ranges::any_of(set.members, isWanted))
            ids.append(set.id);
    }
    if (ids.isEmpty())
        return {};
    return tx.query(statement,
                    {arrayOf(ids), viewer.readAll, viewer.userId, jsonText(viewer.approveScopes),
                     viewer.canUseEmergency, viewer.userId, viewer.userId});
}

} // namespace

void sets::lock(Transaction &tx, const QUuid &setId)
{
    static const QString lockSet = u"SELECT 1 FROM "_s + setAdvisoryLock.arg(u"?::uuid"_s);

    (void)tx.query(lockSet, {setId});
    lockOpenChanges(tx, setId);
}

bool sets::lockSetOf(Transaction &tx, const QUuid &memberId)
{
    static const QString lockSet =
        u"SELECT set_id, %1::text FROM access_requests WHERE id = ? AND set_id IS NOT NULL"_s.arg(
            setAdvisoryLock.arg(u"set_id"_s));

    const auto row = tx.queryRow(lockSet, {memberId});
    if (row)
        lockOpenChanges(tx, row->uuid("set_id"_L1));
    return row.has_value();
}

void sets::lockJobsAndValues(Transaction &tx, const QUuid &setId)
{
    static const QString lockRows = uR"(
        SELECT count(*) FROM (
            SELECT FROM %1 WHERE request_id = ANY (ARRAY(SELECT id FROM access_requests WHERE set_id = ? AND job_id IS NOT NULL))
            ORDER BY id FOR NO KEY UPDATE) AS locked)"_s;
    static const QString lockJobs = lockRows.arg(u"sync_jobs"_s);
    static const QString lockValues = lockRows.arg(u"secret_wraps"_s);

    (void)tx.query(lockJobs, {setId});
    (void)tx.query(lockValues, {setId});
}

QHash<QUuid, domain::StoredSet> sets::findMany(Transaction &tx, const QSet<QUuid> &setIds,
                                               const std::optional<QUuid> &onlyChecked)
{
    // The first CASE skips the voter check for most members.
    static const QString listMembers = uR"(
        SELECT m.set_id, m.set_size, m.type, m.not_before, m.id, m.status, m.corrects_id IS NOT NULL AS is_correction,
               m.undoes_id IS NOT NULL AS is_undo, m.undone_by_id IS NOT NULL AS is_undone, m.outcome = 'unknown' AS is_unknown,
               (SELECT u.enabled FROM users u WHERE u.id = m.requester_id) AS is_requester_enabled,
               CASE WHEN m.status = 'pending' AND m.min_approvers <= (
                        SELECT count(*) FROM approvals a WHERE a.request_id = m.id AND a.decision = 'approve')
                    THEN CASE WHEN m.id <> ?::uuid AND m.further_groups = '[]' THEN true ELSE sb_has_approvals(m) END END AS has_approvals,
               CASE WHEN m.type <> 'patch' THEN false
                    WHEN m.status = 'executed' OR m.outcome = 'unknown' THEN true
                    WHEN m.status IN ('approved', 'failed') THEN (sb_value_traces(m.id) -> 'used')::boolean END AS is_fetched
        FROM unnest((SELECT ?::uuid[])) AS wanted (id) CROSS JOIN LATERAL sb_set_members(wanted.id) AS m
        ORDER BY m.created_at, m.id)"_s;

    QHash<QUuid, domain::StoredSet> found;
    if (setIds.isEmpty())
        return found;
    for (const auto rows = tx.query(listMembers, {onlyChecked, arrayOf(setIds)});
         const Row &row : rows) {
        const QUuid id = row.uuid("set_id"_L1);
        domain::StoredSet &set = found[id];
        set.id = id;
        set.size = static_cast<int>(row.integer("set_size"_L1));
        set.isOfChanges = row.text("type"_L1) == "patch"_L1;
        set.notBefore = row.optionalTime("not_before"_L1);
        set.isRequesterEnabled = row.flag("is_requester_enabled"_L1);
        set.isCorrected = set.isCorrected || row.flag("is_correction"_L1);
        set.members.push_back(
            {.id = row.uuid("id"_L1),
             .status = api::fromName<api::RequestStatus>(row.text("status"_L1)).value(),
             .isUndo = row.flag("is_undo"_L1),
             .isUndone = row.flag("is_undone"_L1),
             .hasApprovals = row.flag("has_approvals"_L1),
             .isFetched = row.flag("is_fetched"_L1),
             .isOutcomeUnknown = row.flag("is_unknown"_L1)});
    }
    return found;
}

void sets::addVisibleFacts(Transaction &tx, QHash<QUuid, domain::StoredSet> &sets,
                           const RequestViewer &viewer)
{
    // The reason is never copied to other members, so a redaction only has to remove it once.
    static const QString listRejections = uR"(
        SELECT wanted.id AS set_id, vote.*, u.display_name, u.email
        FROM unnest((SELECT ?::uuid[])) AS wanted (id) CROSS JOIN LATERAL (
            SELECT min(r.id::text)::uuid AS member_id, min(a.approver_id::text)::uuid AS voter_id, min(r.reject_reason) AS reason, count(*) AS votes
            FROM sb_set_members(wanted.id) AS r CROSS JOIN LATERAL (
                SELECT approver_id FROM approvals WHERE request_id = r.id AND decision = 'reject' LIMIT 1) AS a
            WHERE r.status = 'rejected' AND %1
            HAVING count(DISTINCT (a.approver_id, r.reject_reason)) = 1) AS vote
        JOIN users u ON u.id = vote.voter_id)"_s.arg(maySeeWithEmergencyCondition);
    // No index covers `undoes_id`, so this looks among the open changes of the members' secrets.
    static const QString listUndos = uR"(
        WITH written AS MATERIALIZED (
            SELECT m.id, m.set_id, m.secret_id FROM unnest((SELECT ?::uuid[])) AS wanted (id) CROSS JOIN LATERAL sb_set_members(wanted.id) AS m
            WHERE m.status = 'executed' AND m.undone_by_id IS NULL)
        SELECT DISTINCT ON (written.set_id) written.set_id, undo.id
        FROM unnest(ARRAY(SELECT DISTINCT same_id FROM same_secrets WHERE secret_id = ANY (ARRAY(SELECT DISTINCT secret_id FROM written)))) AS one (id)
        CROSS JOIN LATERAL (
            SELECT r.id, r.undoes_id, r.created_at FROM access_requests r
            WHERE r.secret_id = one.id AND r.type = 'patch' AND r.status IN ('pending', 'approved')
              AND CASE WHEN r.undoes_id IS NOT NULL AND r.expires_at > now() THEN %1 END OFFSET 0) AS undo
        JOIN written ON written.id = undo.undoes_id
        ORDER BY written.set_id, undo.created_at, undo.id)"_s.arg(maySeeWithEmergencyCondition);

    const auto isRejected = [](const domain::SetMember &member) {
        return member.status == api::RequestStatus::Rejected;
    };
    for (const auto rows = queryAs(tx, viewer, listRejections, sets, isRejected);
         const Row &row : rows)
        sets[row.uuid("set_id"_L1)].rejection = {.memberId = row.uuid("member_id"_L1),
                                                 .votes = static_cast<int>(row.integer("votes"_L1)),
                                                 .voterName = row.text("display_name"_L1),
                                                 .voterEmail = row.text("email"_L1),
                                                 .reason = row.text("reason"_L1)};
    const auto isWritten = [](const domain::SetMember &member) {
        return member.status == api::RequestStatus::Executed && member.isFetched &&
               !member.isUndone;
    };
    for (const auto rows = queryAs(tx, viewer, listUndos, sets, isWritten); const Row &row : rows)
        sets[row.uuid("set_id"_L1)].openUndoId = row.uuid("id"_L1);
}

domain::StoredSet sets::get(Transaction &tx, const QUuid &setId)
{
    return findMany(tx, {setId}).take(setId);
}

std::optional<QUuid> sets::findMemberFor(Transaction &tx, const QUuid &setId, const QUuid &secretId)
{
    static const QString findMember = uR"(
        SELECT id FROM sb_set_members(?) WHERE (secret_id = ANY ((SELECT sb_same_secrets(?))::uuid[])) IS TRUE)"_s;

    const auto row = tx.queryRow(findMember, {setId, secretId});
    return row ? std::optional(row->uuid("id"_L1)) : std::nullopt;
}

bool sets::willReportTo(Transaction &tx, const QUuid &setId, const QString &channel)
{
    static const QString findReporter = uR"(
        SELECT FROM access_requests m
        WHERE m.set_id = ? AND CASE WHEN m.status IN ('pending', 'approved') THEN
            jsonb_exists(m.notification_channels, :channel) OR jsonb_exists(m.notification_channels, 'email:requester')
                AND :channel = (SELECT 'email:' || u.email FROM users u WHERE u.id = m.requester_id) END)"_s;

    return tx.queryRow(findReporter, {setId, {"channel", channel}}).has_value();
}

std::vector<QUuid> sets::release(Transaction &tx, const QUuid &setId)
{
    // A single statement decides for all members, so they're all evaluated against the same votes
    // and grants.
    static const QString releaseMembers = uR"(
        WITH released AS (
            UPDATE access_requests SET is_released = true
            WHERE set_id = :set AND (status = 'pending') IS TRUE AND (SELECT sb_is_set_approved(:set))
            RETURNING id, created_at)
        SELECT id FROM released ORDER BY created_at, id)"_s;
    static const QString awaitTurn =
        u"SELECT 1 FROM pg_advisory_xact_lock(hashtextextended('secret-broker: release of a set', 0))"_s;

    auto ids = memberIdsFrom(tx.query(releaseMembers, {{"set", setId}}));
    if (!ids.empty())
        (void)tx.query(awaitTurn);
    return ids;
}

} // namespace sb::storage
