#include "server/requests/decide/request_to_decide.h"

#include "server/platform/database/object_rows.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/emergency_repository.h"
#include "server/requests/decide/newer_value_repository.h"
#include "server/requests/quorum_column.h"

namespace sb::storage {

using namespace Qt::StringLiterals;

namespace {

/// SQL column for a row `r` of access_requests.
const QString jobValuesColumn = uR"(
    to_jsonb(ARRAY(
        SELECT jsonb_build_object('wrap_id', w.id, 'key_name', w.key_name) FROM secret_wraps w
        WHERE w.request_id = r.id AND w.superseded_at IS NULL ORDER BY w.created_at, w.id)) AS job_values)"_s;

QString jobInputColumns()
{
    return newer_values::column(u"sb_same_secrets(r.secret_id)"_s) + u',' + jobValuesColumn;
}

domain::JobInputs jobInputsFrom(const Row &row)
{
    domain::JobInputs inputs{.newerValues = newer_values::from(row)};
    readColumn(row, "job_values"_L1, inputs.wraps);
    return inputs;
}

} // namespace

LockedRequest requests::readToDecide(Transaction &tx, const QUuid &id, const QUuid &voterId)
{
    // Approving a signed order also requires a signature. `eligible` ignores that, so that the
    // signature check can report the specific problem.
    static const QString readRequest =
        u"SELECT "_s +
        QStringList{columnsOf<api::AccessRequest>(u"r"_s), columnsOf<domain::Snapshot>(u"r"_s),
                    emergencyColumn, quorumColumn, jobInputColumns()}
            .join(u", "_s) +
        uR"(, cardinality(array_remove(sb_approvals(r), 0)) AS approve_count,
            CASE WHEN r.access_seconds IS NOT NULL OR r.access_request_id IS NOT NULL
                 THEN sb_access_runs(coalesce(r.access_request_id, r.id)) END AS access_is_running,
            r.expires_at <= clock_timestamp() AS overdue, sb_may_reject(r, ?::uuid) AS eligible,
            sb_store_names(r.store_id) AS store_names
        FROM access_requests r WHERE r.id = ?)"_s;

    const Row row = tx.queryRow(readRequest, {voterId, id}).value();
    auto request = objectFrom<domain::AccessRequest>(row);
    request.snapshot = objectFrom<domain::Snapshot>(row);
    request.emergency = emergencyFrom(row);
    readColumn(row, "access_is_running"_L1, request.accessIsRunning);
    readColumn(row, "store_names"_L1, request.storeNames);
    request.requiredApprovals = api::approvalsNeeded(request.snapshot);
    request.approveCount = static_cast<int>(row.integer("approve_count"_L1));
    if (auto quorum = quorumFrom(row, request.isPending()))
        domain::setQuorum(request, std::move(*quorum));
    return LockedRequest{.request = std::move(request),
                         .jobInputs = jobInputsFrom(row),
                         .isOverdue = row.flag("overdue"_L1),
                         .isEligible = row.flag("eligible"_L1)};
}

domain::JobInputs requests::readJobInputs(Transaction &tx, const QUuid &id)
{
    static const QString readInputs =
        u"SELECT "_s + jobInputColumns() + u" FROM access_requests r WHERE r.id = ?"_s;

    return jobInputsFrom(tx.queryRow(readInputs, {id}).value());
}

std::map<QUuid, domain::JobInputs> requests::readJobValuesOfSet(Transaction &tx, const QUuid &setId)
{
    static const QString readValues =
        u"SELECT r.id,"_s + jobValuesColumn + u" FROM access_requests r WHERE r.set_id = ?"_s;

    std::map<QUuid, domain::JobInputs> inputs;
    for (const auto rows = tx.query(readValues, {setId}); const Row &row : rows)
        readColumn(row, "job_values"_L1, inputs[row.uuid("id"_L1)].wraps);
    return inputs;
}

} // namespace sb::storage
