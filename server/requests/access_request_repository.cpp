#include "server/requests/access_request_repository.h"

#include "server/identity/trusts/pipeline_run.h"
#include "server/inventory/plain_value_repository.h"
#include "server/platform/common/caller.h"
#include "server/platform/common/scope_match.h"
#include "server/platform/database/id_array.h"
#include "server/platform/database/object_rows.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/decide/approval_repository.h"
#include "server/requests/decide/emergency_repository.h"
#include "server/requests/query/patch_outcome.h"
#include "server/requests/query/request_search.h"
#include "server/requests/quorum_column.h"
#include "server/requests/sets/set_repository.h"
#include "server/requests/values/secret_wrap_repository.h"

#include <algorithm>
#include <array>

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

const QString requesterName = u"coalesce(nullif(u.display_name, ''), u.email) AS requester_name"_s;
const QString requesterColumns = requesterName + u", u.email AS requester_email"_s;

/// The CASE expressions skip the function calls for requests without timed access or an undo.
const QString accessColumns = uR"(
    CASE WHEN r.access_seconds IS NOT NULL OR r.access_request_id IS NOT NULL
         THEN sb_us(sb_access_end(coalesce(r.access_request_id, r.id))) END AS access_ends_at,
    CASE WHEN r.access_seconds IS NOT NULL OR r.access_request_id IS NOT NULL
         THEN sb_access_runs(coalesce(r.access_request_id, r.id)) END AS access_is_running,
    CASE WHEN r.undone_by_id IS NOT NULL THEN sb_undo(r.undone_by_id) END AS undo)"_s;

/// The columns that `requestFrom` reads.
const QString requestColumns = columnsOf<api::AccessRequest>(u"r"_s) + u", "_s + requesterColumns +
                               u", r.policy_id, r.workflow_id, r.min_approvers, "_s +
                               accessColumns + u", "_s + emergencyColumn;

const QString approveCount =
    u"(SELECT count(*) FROM approvals a WHERE a.request_id = r.id AND a.decision = 'approve' AND "_s +
    voteCounts + u") AS approve_count"_s;

const QString laterStateColumns = uR"(
    CASE WHEN r.type = 'patch' AND (r.status = 'executed' OR r.outcome = 'unknown')
         THEN sb_standing_delete(r.secret_id, r.finished_at) END AS later_delete_id,
    CASE WHEN r.deletes_secret THEN (SELECT CASE WHEN s.status = 'present' THEN s.version END
                                     FROM secrets s WHERE s.id = (SELECT sb_secret_id(r.secret_id))) END AS live_version)"_s;

const QString plainKeysInUse =
    u"r.type = 'patch' AND %1 AS may_have_plain_keys"_s.arg(plain_values::isInUse);

/// The columns that `storedRequestFrom` reads. The rule's columns come with the snapshot.
const QString allColumns = columnsOf<api::AccessRequest>(u"r"_s) + u", "_s + requesterColumns +
                           u", "_s + columnsOf<domain::Snapshot>(u"r"_s) +
                           u", r.decided_at, r.finished_at, "_s + accessColumns + u", "_s +
                           emergencyColumn + u", "_s + laterStateColumns + u", "_s + plainKeysInUse;

const QString fromRequests = uR"(
    FROM access_requests r JOIN users u ON u.id = r.requester_id )"_s;

/// The columns that `requestWithStoreFrom` reads.
const QString columnsWithStore = allColumns + u", sb_store_names(r.store_id) AS store_names"_s;

const QString selectRequest = u"SELECT "_s + columnsWithStore + fromRequests;

/// SQL condition: the ID of request `r` is in the array parameter %1. The subquery hides the
/// array's length from PostgreSQL, which would otherwise replan the statement whenever the array is
/// short.
const QString isAmongIds = u"r.id = ANY ((SELECT %1::uuid[])::uuid[])"_s;

/// SQL condition: request `r` can be locked on its own, because it isn't in a set of changes. Those
/// sets are locked as a whole.
const QString isLockedAlone = u"(r.set_id IS NULL OR r.type = 'read')"_s;

template <typename Request> Request requestFrom(const Row &row)
{
    Request request = objectFrom<Request>(row);
    request.requesterName = row.text("requester_name"_L1);
    request.requesterEmail = row.text("requester_email"_L1);
    request.policyId = row.optionalUuid("policy_id"_L1);
    request.workflowId = row.uuid("workflow_id"_L1);
    request.requiredApprovals = static_cast<int>(row.integer("min_approvers"_L1));
    readColumn(row, "access_ends_at"_L1, request.accessEndsAt);
    readColumn(row, "access_is_running"_L1, request.accessIsRunning);
    request.emergency = emergencyFrom(row);
    readColumn(row, "undo"_L1, request.undo);
    request.pipelineText = domain::pipelineText(request.pipelineRun);
    return request;
}

void setStoreNames(api::AccessRequest &request, QStringList names)
{
    request.storeNames = std::move(names);
    if (!request.clusterName && request.storeNames.contains(QString()))
        request.unnamedStore = true;
}

/// Fills in the store names and the secret name of requests, using secret_names::column.
class RequestNames
{
public:
    explicit RequestNames(std::span<const Row> rows)
        : m_stores(secret_names::storesFrom(rows)), m_names(m_stores)
    {}

    void addTo(api::AccessRequest &request) const
    {
        const auto store =
            std::ranges::find(m_stores, request.storeId.value_or(QUuid()), &api::NamedStore::id);
        if (store != m_stores.end())
            setStoreNames(request, QStringList{store->name} + store->aliases);
        // The list leaves out a store that awaits its first agent.
        else if (request.storeId && request.clusterName)
            request.storeNames = QStringList{*request.clusterName};
        request.secretName = m_names.nameOf(domain::placeOf(request).location, request.storeId);
    }

private:
    std::vector<api::NamedStore> m_stores;
    api::SecretNames m_names;
};

/// Sets the quorum of a request with several groups from `quorumColumn`.
void addQuorum(const Row &row, api::AccessRequest &request)
{
    if (auto quorum = quorumFrom(row, request.isPending()))
        domain::setQuorum(request, std::move(*quorum));
}

domain::AccessRequest storedRequestFrom(const Row &row)
{
    auto request = requestFrom<domain::AccessRequest>(row);
    request.snapshot = objectFrom<domain::Snapshot>(row);
    request.requiredApprovals = api::approvalsNeeded(request.snapshot);
    request.decidedAt = row.optionalTime("decided_at"_L1);
    request.finishedAt = row.optionalTime("finished_at"_L1);
    request.laterDeleteId = row.optionalUuid("later_delete_id"_L1);
    request.liveVersion = row.text("live_version"_L1);
    request.mayHavePlainKeys = row.flag("may_have_plain_keys"_L1);
    return request;
}

domain::AccessRequest requestWithStoreFrom(const Row &row)
{
    domain::AccessRequest request = storedRequestFrom(row);
    setStoreNames(request, row.textList("store_names"_L1));
    return request;
}

std::optional<domain::AccessRequest> requestWithStoreFrom(const std::optional<Row> &row)
{
    return row ? std::optional(requestWithStoreFrom(*row)) : std::nullopt;
}

/// SQL column: the request's votes, oldest first.
const QString votesColumn = uR"(
    to_json(ARRAY(
        SELECT json_build_object('id', a.id, 'approver_id', a.approver_id, 'decision', a.decision, 'comment', a.comment,
                                 'approver_name', coalesce(nullif(u.display_name, ''), u.email), 'approver_email', u.email,
                                 'created_at', a.created_at, 'counts', )"_s +
                            voteCounts + uR"()
        FROM approvals a JOIN users u ON u.id = a.approver_id
        WHERE a.request_id = r.id
        ORDER BY a.created_at, a.id)) AS votes)"_s;

/// SQL column: the approver groups of each vote in `votesColumn`.
const QString voteGroupsColumn =
    u"CASE WHEN r.further_groups <> '[]' THEN sb_vote_groups(r) END AS vote_groups"_s;

/// Reads `votesColumn` and `voteGroupsColumn`.
void addGroupedVotes(const Row &row, domain::AccessRequest &request)
{
    std::vector<domain::Approval> &votes = request.approvals.emplace();
    readColumn(row, "votes"_L1, votes);
    for (domain::Approval &vote : votes)
        vote.requestId = request.id;
    std::vector<domain::GroupSet> groupsOfVotes;
    for (const QString &groups : row.textList("vote_groups"_L1))
        groupsOfVotes.push_back(groups.toUInt());
    domain::nameGroupsOfVotes(api::groupsOf(request.snapshot), groupsOfVotes, votes);
}

/// SQL condition: Argo CD has reported a failed rollout of the request `r`.
const QString hasFailedRollout = uR"(
    CASE WHEN r.type = 'patch' AND r.status = 'executed' THEN EXISTS (
        SELECT FROM gitops_observations o WHERE o.request_id = r.id AND o.polling_state = 'failed' OFFSET 0) END)"_s;

void addRolloutFailure(const Row &row, api::AccessRequest &request)
{
    if (row.flag("rollout_failed"_L1))
        request.rolloutFailure = domain::rolloutFailureText();
}

const QString projectNameOfRequest =
    u"(SELECT p.name FROM projects p WHERE p.id = r.project_id) AS project_name"_s;

/// Returns a SELECT without its WHERE clause. A single subquery supplies everything that isn't in
/// `r`, because PostgreSQL would have to carry every column of `r` through each additional join.
QString openStatement(RequestExtras extras, const QStringList &columns)
{
    return u"SELECT "_s + (QStringList{allColumns} + columns).join(u", "_s) +
           u", r.expires_at <= clock_timestamp() AS overdue, u.enabled AS requester_enabled, "_s +
           request_warnings::columns(extras) +
           uR"(
        FROM access_requests r CROSS JOIN LATERAL (
            SELECT display_name, email, enabled, %1 FROM users WHERE id = r.requester_id OFFSET 0) AS u )"_s
               .arg(request_warnings::sameIds(extras));
}

QString openManyStatement(const QStringList &columns, RequestExtras extras = RequestExtras::ForMany)
{
    return request_warnings::withServedStores() + openStatement(extras, columns) + u"WHERE "_s +
           isAmongIds.arg(u":ids"_s);
}

QString openOneStatement(RequestExtras extras)
{
    const QString votes = extras == RequestExtras::ForRequester
                              ? u"NULL AS votes, NULL AS vote_groups"_s
                              : votesColumn + u", "_s + voteGroupsColumn;
    // EXECUTE copies the outermost column list on every run, including its subqueries, so we wrap
    // the statement in a trivial outer SELECT.
    return u"SELECT * FROM ("_s +
           openStatement(extras, {quorumColumn, u"r.key_results"_s, votes,
                                  hasFailedRollout + u" AS rollout_failed"_s,
                                  secret_names::columnOfOneRow(u"r.store_id"_s)}) +
           u"WHERE r.id = ?) AS opened"_s;
}

OpenedRequest openedFrom(Transaction &tx, const Row &row, RequestExtras extras)
{
    OpenedRequest opened{.request = storedRequestFrom(row),
                         .isOverdue = row.flag("overdue"_L1),
                         .isRequesterEnabled = row.flag("requester_enabled"_L1)};
    opened.warnings = request_warnings::from(row, opened.request, extras);
    opened.request.note = opened.warnings.jobNote;
    if (opened.request.undoesId)
        request_warnings::addUndoWarnings(tx, opened.request.id, opened.warnings);
    return opened;
}

/// Calls `visit` for each column that the INSERT takes from the object. The database sets the
/// timestamps that every request has, and takes the pipeline run from the caller's login. Columns
/// that are only known when a request ends are NULL until then.
template <api::HasFields Object, typename Visit> void forEachInserted(Visit visit)
{
    forEachColumn<Object>([&]<typename Field>(const Field &field) {
        if constexpr (!std::is_same_v<typename Field::Type, core::Timestamp>) {
            static constexpr std::array setAtTheEnd{"reject_reason"_L1, "failure_reason"_L1,
                                                    "outcome"_L1,       "version_before"_L1,
                                                    "version_after"_L1, "version_read"_L1};
            if (field.name != "pipeline_run"_L1 && !std::ranges::contains(setAtTheEnd, field.name))
                visit(field);
        }
    });
}

QString insertStatement()
{
    QStringList columns{u"created_at"_s, u"expires_at"_s, u"pipeline_run"_s};
    QStringList places{
        u"now() - ?::integer * interval '1 microsecond'"_s, endOfLifetime,
        u"coalesce((SELECT pipeline_run FROM api_tokens WHERE id = ?::uuid), '{}')"_s};
    const auto add = [&]<typename Field>(const Field &field) {
        columns.append(field.name);
        places.append(placeholderOf<typename Field::Type>());
    };
    forEachInserted<api::AccessRequest>(add);
    forEachInserted<domain::Snapshot>(add);
    return uR"(
        INSERT INTO access_requests (%1) VALUES (%2)
        RETURNING (SELECT count(*) FROM (SELECT FROM roles WHERE id = ANY (?::uuid[]) FOR SHARE) locked) AS roles)"_s
        .arg(columns.join(u", "_s), places.join(u", "_s));
}

struct ListOptions
{
    /// The `mayDecide` of all pending requests. If unset, each one is checked.
    std::optional<bool> mayDecide = {};
    bool withRollouts = false;
    /// Keeps the order of the IDs, instead of putting the newest request first.
    bool keepsOrder = false;
};

std::vector<api::AccessRequest> loadListed(Transaction &tx, const RequestViewer &viewer,
                                           const std::vector<QUuid> &ids,
                                           const ListOptions &options)
{
    static const QString listRequests =
        u"SELECT "_s + requestColumns + u", "_s + approveCount + u", "_s + quorumColumn + u", "_s +
        valuesExpireAt + u" AS values_expire_at, coalesce(?::boolean, "_s + mayDecideCondition +
        u") AS may_decide, CASE WHEN r.is_emergency THEN sb_may_review(r, ?::uuid) END AS may_review, "_s +
        u"?::boolean AND "_s + hasFailedRollout + u" AS rollout_failed, "_s +
        secret_names::column(u"r.store_id"_s) + fromRequests + uR"(WHERE r.id = ANY (:ids::uuid[])
        ORDER BY CASE WHEN ?::boolean THEN array_position(:ids::uuid[], r.id) END, r.created_at DESC, r.id DESC)"_s;

    std::vector<api::AccessRequest> requests;
    if (ids.empty())
        return requests;
    requests.reserve(ids.size());
    const auto rows = tx.query(listRequests, {options.mayDecide,
                                              viewer.canVote,
                                              viewer.userId,
                                              viewer.userId,
                                              viewer.userId,
                                              options.withRollouts,
                                              {"ids", arrayOf(ids)},
                                              options.keepsOrder});
    const RequestNames names(rows);
    for (const Row &row : rows) {
        api::AccessRequest &request = requests.emplace_back(requestFrom<api::AccessRequest>(row));
        names.addTo(request);
        request.approveCount = static_cast<int>(row.integer("approve_count"_L1));
        addQuorum(row, request);
        addRolloutFailure(row, request);
        request.mayDecide = row.flag("may_decide"_L1) && request.isPending();
        if (request.emergency)
            request.mayReview = viewer.canVote && row.flag("may_review"_L1);
        request.valuesExpireAt = row.optionalTime("values_expire_at"_L1);
    }
    return requests;
}

} // namespace

bool requests::insert(Transaction &tx, const domain::AccessRequest &request, qint64 ttlSeconds,
                      std::span<const domain::SecretWrap> values, qint64 valuesTtlSeconds,
                      int laterMembers)
{
    static const QString insertRequest = insertStatement();

    std::vector<SqlValue> row{laterMembers, request.notBefore, ttlSeconds, tx.call().actor.tokenId};
    forEachInserted<api::AccessRequest>(
        [&](const auto &field) { row.push_back(sqlValueOf(request.*field.member)); });
    forEachInserted<domain::Snapshot>(
        [&](const auto &field) { row.push_back(sqlValueOf(request.snapshot.*field.member)); });
    QSet<QUuid> roles;
    for (const api::ApproverGroup &group : api::groupsOf(request.snapshot)) {
        // Don't lock roles for a repeat reveal. It inherits the rules of the original request,
        // whose roles may be long gone.
        if (!group.roleId.isNull() && !request.accessRequestId)
            roles.insert(group.roleId);
    }
    row.emplace_back(arrayOf(roles));
    const Lifetime lifetime{.start = request.notBefore,
                            .seconds = request.notBefore ? ttlSeconds : valuesTtlSeconds};
    return wraps::insertWith(tx, values, lifetime, insertRequest, row)
               .front()
               .integer("roles"_L1) == roles.size();
}

std::optional<domain::AccessRequest> requests::find(Transaction &tx, const QUuid &id)
{
    static const QString findRequest = selectRequest + u"WHERE r.id = ?"_s;

    return requestWithStoreFrom(tx.queryRow(findRequest, {id}));
}

std::optional<domain::AccessRequest> requests::findForTimeline(Transaction &tx, const QUuid &id)
{
    static const QString findRequest = u"SELECT "_s + columnsWithStore + u", "_s + votesColumn +
                                       u", "_s + voteGroupsColumn + fromRequests +
                                       u"WHERE r.id = ?"_s;

    const auto row = tx.queryRow(findRequest, {id});
    if (!row)
        return std::nullopt;
    domain::AccessRequest request = requestWithStoreFrom(*row);
    addGroupedVotes(*row, request);
    return request;
}

std::optional<OpenedRequest> requests::open(Transaction &tx, const QUuid &id, RequestExtras extras)
{
    static const std::array statements{openOneStatement(RequestExtras::None),
                                       openOneStatement(RequestExtras::ForRequester),
                                       openOneStatement(RequestExtras::ForVoter)};

    const auto row = tx.queryRow(statements.at(static_cast<std::size_t>(extras)), {id});
    if (!row)
        return std::nullopt;
    OpenedRequest opened = openedFrom(tx, *row, extras);
    domain::AccessRequest &request = opened.request;
    RequestNames(std::span(&*row, 1)).addTo(request);
    addQuorum(*row, request);
    readColumn(*row, "key_results"_L1, request.keyChanges);
    addGroupedVotes(*row, request);
    addRolloutFailure(*row, request);
    if (extras == RequestExtras::ForVoter)
        request.history = request_warnings::historyFrom(*row);
    return opened;
}

QHash<QUuid, OpenedRequest> requests::openMany(Transaction &tx, const QSet<QUuid> &ids,
                                               bool withQuorum)
{
    static const QString openRequests =
        openManyStatement({u"(SELECT %1 WHERE ?::boolean) AS quorum"_s.arg(quorumColumn),
                           projectNameOfRequest, secret_names::column(u"r.store_id"_s)});

    QHash<QUuid, OpenedRequest> found;
    if (ids.isEmpty())
        return found;
    const auto rows = tx.query(openRequests, {{"ids", arrayOf(ids)}, withQuorum});
    const RequestNames names(rows);
    for (const Row &row : rows) {
        OpenedRequest &opened = found[row.uuid("id"_L1)] =
            openedFrom(tx, row, RequestExtras::ForMany);
        names.addTo(opened.request);
        addQuorum(row, opened.request);
        opened.projectName = row.text("project_name"_L1);
    }
    return found;
}

QHash<QUuid, OpenedRequest> requests::openWithVotes(Transaction &tx, const QSet<QUuid> &ids)
{
    static const QString openRequests = openManyStatement(
        {quorumColumn, u"r.key_results"_s, votesColumn, voteGroupsColumn,
         hasFailedRollout + u" AS rollout_failed"_s, secret_names::column(u"r.store_id"_s)},
        RequestExtras::ForSet);

    QHash<QUuid, OpenedRequest> found;
    const auto rows = tx.query(openRequests, {{"ids", arrayOf(ids)}});
    const RequestNames names(rows);
    for (const Row &row : rows) {
        domain::AccessRequest &request =
            (found[row.uuid("id"_L1)] = openedFrom(tx, row, RequestExtras::ForSet)).request;
        names.addTo(request);
        addQuorum(row, request);
        readColumn(row, "key_results"_L1, request.keyChanges);
        addGroupedVotes(row, request);
        addRolloutFailure(row, request);
    }
    return found;
}

QHash<QUuid, OpenedRequest> requests::openListed(Transaction &tx,
                                                 std::span<const api::AccessRequest> listed)
{
    static const QString openRequests = openManyStatement({});

    QHash<QUuid, const api::AccessRequest *> wanted;
    for (const api::AccessRequest &request : listed) {
        if (request.isPending() || request.status == api::RequestStatus::Approved)
            wanted.insert(request.id, &request);
    }
    QHash<QUuid, OpenedRequest> found;
    if (wanted.isEmpty())
        return found;
    for (const auto rows = tx.query(openRequests, {{"ids", arrayOf(wanted.keys())}});
         const Row &row : rows) {
        const QUuid id = row.uuid("id"_L1);
        const api::AccessRequest &known = *wanted.value(id);
        domain::AccessRequest &request =
            (found[id] = openedFrom(tx, row, RequestExtras::ForMany)).request;
        request.quorum = known.quorum;
        request.secretName = known.secretName;
        setStoreNames(request, known.storeNames);
    }
    return found;
}

QHash<QUuid, domain::AccessRequest> requests::findMany(Transaction &tx, const QSet<QUuid> &ids)
{
    static const QString findRequests = selectRequest + u"WHERE "_s + isAmongIds.arg(u"?"_s);

    QHash<QUuid, domain::AccessRequest> found;
    if (ids.isEmpty())
        return found;
    for (const auto rows = tx.query(findRequests, {arrayOf(ids)}); const Row &row : rows)
        found.insert(row.uuid("id"_L1), requestWithStoreFrom(row));
    return found;
}

QHash<QUuid, domain::AccessRequest> requests::findWithVotes(Transaction &tx, const QSet<QUuid> &ids)
{
    static const QString findRequests = u"SELECT "_s + columnsWithStore + u", r.key_results, "_s +
                                        votesColumn + fromRequests +
                                        u"WHERE r.id = ANY (?::uuid[])"_s;

    QHash<QUuid, domain::AccessRequest> found;
    for (const auto rows = tx.query(findRequests, {arrayOf(ids)}); const Row &row : rows) {
        domain::AccessRequest &request = found[row.uuid("id"_L1)] = requestWithStoreFrom(row);
        readColumn(row, "votes"_L1, request.approvals.emplace());
        readColumn(row, "key_results"_L1, request.keyChanges);
    }
    return found;
}

bool requests::lock(Transaction &tx, const QUuid &id)
{
    // Use NO KEY UPDATE to avoid a deadlock. An agent that posts a value holds the job's lock and
    // inserts a row that references the request. A stronger lock would block that insert while this
    // transaction waits for the job.
    static const QString pattern =
        u"SELECT FROM access_requests r WHERE r.id = ? AND %1 FOR NO KEY UPDATE"_s;
    static const QString lockSingle = pattern.arg(isLockedAlone);
    static const QString lockMember = pattern.arg(u"true"_s);

    return tx.queryRow(lockSingle, {id}) ||
           (sets::lockSetOf(tx, id) && tx.queryRow(lockMember, {id}));
}

std::optional<domain::AccessRequest> requests::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockSingle =
        selectRequest + u"WHERE r.id = ? AND %1 FOR NO KEY UPDATE OF r"_s.arg(isLockedAlone);

    if (const auto row = tx.queryRow(lockSingle, {id}))
        return requestWithStoreFrom(*row);
    return lock(tx, id) ? find(tx, id) : std::nullopt;
}

std::vector<QUuid> requests::lockOpenOf(Transaction &tx, const QUuid &requesterId)
{
    static const QString lockOpen = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.requester_id = ? AND r.status IN ('pending', 'approved')
        ORDER BY r.id
        FOR NO KEY UPDATE)"_s;
    // Lock the reads in a separate statement. The first statement may have waited for locks, and
    // would miss values that were posted in the meantime.
    static const QString lockRead = uR"(
        SELECT r.id FROM access_requests r
        WHERE r.requester_id = ? AND r.status = 'executed' AND r.type = 'read'
          AND r.id IN (SELECT w.request_id FROM secret_wraps w WHERE w.shredded_at IS NULL)
        ORDER BY r.id
        FOR NO KEY UPDATE OF r)"_s;

    std::vector<QUuid> ids;
    for (const QString &statement : {lockOpen, lockRead}) {
        for (const auto rows = tx.query(statement, {requesterId}); const Row &row : rows)
            ids.push_back(row.uuid("id"_L1));
    }
    return ids;
}

QHash<QUuid, RequestSubject> requests::subjectsOf(Transaction &tx, const QSet<QUuid> &ids,
                                                  const RequestViewer &viewer)
{
    static const QString listSubjects =
        u"SELECT r.id, r.secret_id, r.effective_ref, r.target_provider_type AS provider_type, r.cluster_name, r.kv_mount, r.store_id, "_s +
        secret_names::column(u"r.store_id"_s) + u", "_s + requesterName + fromRequests +
        u"WHERE r.id = ANY (?::uuid[]) AND "_s + maySeeCondition;

    QHash<QUuid, RequestSubject> subjects;
    const auto rows = tx.query(listSubjects, {arrayOf(ids), viewer.readAll, viewer.userId,
                                              jsonText(viewer.approveScopes)});
    const api::SecretNames names = secret_names::from(rows);
    for (const Row &row : rows)
        subjects.insert(row.uuid("id"_L1), {.secretId = row.uuid("secret_id"_L1),
                                            .secretRef = row.text("effective_ref"_L1),
                                            .secretName = secret_names::ofRequest(names, row),
                                            .requesterName = row.text("requester_name"_L1)});
    return subjects;
}

QSet<QUuid> requests::visibleAmong(Transaction &tx, const QSet<QUuid> &ids,
                                   const RequestViewer &viewer)
{
    static const QString listVisible = u"SELECT r.id FROM access_requests r WHERE "_s +
                                       isAmongIds.arg(u"?"_s) + u" AND "_s +
                                       maySeeWithEmergencyCondition;

    QSet<QUuid> visible;
    for (const auto rows =
             tx.query(listVisible,
                      {arrayOf(ids), viewer.readAll, viewer.userId, jsonText(viewer.approveScopes),
                       viewer.canUseEmergency, viewer.userId, viewer.userId});
         const Row &row : rows)
        visible.insert(row.uuid("id"_L1));
    return visible;
}

domain::Page<api::AccessRequest> requests::list(Transaction &tx, const RequestViewer &viewer,
                                                const RequestFilter &filter,
                                                const domain::PageRequest &page, bool withRollouts)
{
    const domain::Page<QUuid> found = searchRequests(tx, viewer, filter, page);
    // If the rows were found by the `may_decide` filter, that condition isn't evaluated a second
    // time.
    return {.items = loadListed(tx, viewer, found.items,
                                {.mayDecide = filter.mayDecide ? std::optional(true) : std::nullopt,
                                 .withRollouts = withRollouts,
                                 .keepsOrder = filter.decidedByMe}),
            .next = found.next};
}

std::vector<api::AccessRequest> requests::listByIds(Transaction &tx, const RequestViewer &viewer,
                                                    const std::vector<QUuid> &ids)
{
    return loadListed(tx, viewer, ids,
                      {.mayDecide = false, .withRollouts = true, .keepsOrder = true});
}

bool requests::isEligible(Transaction &tx, const QUuid &id, const QUuid &voterId)
{
    static const QString mayVote = uR"(
        SELECT sb_may_reject(r, ?::uuid) AS eligible FROM access_requests r WHERE r.id = ?)"_s;

    const auto row = tx.queryRow(mayVote, {voterId, id});
    return row && row->flag("eligible"_L1);
}

} // namespace sb::storage
