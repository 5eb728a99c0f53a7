#include "server/policies/workflow_repository.h"

#include "server/platform/database/json_text.h"
#include "server/platform/database/object_rows.h"
#include "shared/core/uuid_text.h"

namespace sb::storage {

using namespace Qt::StringLiterals;
using api::Workflow;

namespace {

const QString workflowColumns = columnsOf<Workflow>(u"w"_s) + uR"(,
    (SELECT name FROM roles WHERE id = w.approver_role_id) AS approver_role_name,
    (SELECT name FROM roles WHERE id = w.emergency_role_id) AS emergency_role_name)"_s;

const QString selectWorkflow = u"SELECT "_s + workflowColumns + u" FROM workflow_definitions w "_s;

Workflow workflowFrom(const Row &row)
{
    Workflow workflow = objectFrom<Workflow>(row);
    workflow.approverRoleName = row.text("approver_role_name"_L1);
    workflow.emergencyRoleName = row.text("emergency_role_name"_L1);
    return workflow;
}

std::optional<Workflow> workflowFrom(const std::optional<Row> &row)
{
    return row ? std::optional(workflowFrom(*row)) : std::nullopt;
}

std::vector<Workflow> workflowsFrom(const std::vector<Row> &rows)
{
    std::vector<Workflow> workflows;
    workflows.reserve(rows.size());
    for (const Row &row : rows)
        workflows.push_back(workflowFrom(row));
    return workflows;
}

/// Builds a query that returns the rows of both `workflows` and `policies`. Each result row is
/// either a workflow or a policy.
QString selectRules(const QString &workflows, const QString &policies)
{
    // Join the roles, because subqueries would read all roles for each row.
    return u"SELECT "_s + columnsOf<Workflow>(u"w"_s) + uR"(,
               approver.name AS approver_role_name, emergency.name AS emergency_role_name,
               p.id AS policy_id, p.name AS policy_name, p.selector, p.workflow_id, p.priority,
               p.enabled AS policy_enabled, p.created_at AS policy_created_at
        FROM %1 w
        LEFT JOIN roles approver ON approver.id = w.approver_role_id
        LEFT JOIN roles emergency ON emergency.id = w.emergency_role_id
        FULL JOIN %2 p ON false)"_s.arg(workflows, policies);
}

/// Like selectRules(), for the policies whose lookup key is in the array that `selectKeys` returns.
QString selectRulesWithKeys(const QString &selectKeys)
{
    return uR"(
        WITH candidates AS MATERIALIZED (
            SELECT * FROM policy_rules WHERE sb_lookup_key(selector) COLLATE "C" = ANY ((%1)::text[])) )"_s
               .arg(selectKeys) +
           selectRules(uR"((
            SELECT found.* FROM (SELECT workflow_id FROM candidates UNION SELECT id FROM workflow_definitions WHERE is_default) AS wanted (id)
            CROSS JOIN LATERAL (SELECT * FROM workflow_definitions WHERE id = wanted.id OFFSET 0) AS found))"_s,
                       u"candidates"_s);
}

QStringList storeNamesOf(const domain::ScopeTarget &place)
{
    return place.storeId ? place.storeNames
                         : QStringList{place.location.clusterName.value_or(QString())};
}

PoliciesAndWorkflows rulesFrom(const std::vector<Row> &rows)
{
    PoliciesAndWorkflows found;
    for (const Row &row : rows) {
        if (!row.isNull("id"_L1)) {
            found.workflows.push_back(workflowFrom(row));
            continue;
        }
        api::Policy &policy = found.policies.emplace_back();
        readColumn(row, "policy_id"_L1, policy.id);
        readColumn(row, "policy_name"_L1, policy.name);
        readColumn(row, "selector"_L1, policy.selector);
        readColumn(row, "workflow_id"_L1, policy.workflowId);
        readColumn(row, "priority"_L1, policy.priority);
        readColumn(row, "policy_enabled"_L1, policy.enabled);
        readColumn(row, "policy_created_at"_L1, policy.createdAt);
    }
    return found;
}

} // namespace

PoliciesAndWorkflows workflows::listWithPolicies(Transaction &tx)
{
    static const QString listAll = selectRules(u"workflow_definitions"_s, u"policy_rules"_s);

    return rulesFrom(tx.query(listAll));
}

PoliciesAndWorkflows workflows::listWithPoliciesFor(Transaction &tx,
                                                    const domain::ScopeTarget &place)
{
    static const QString listSome = selectRulesWithKeys(u"SELECT sb_lookup_keys(?, ?, ?::jsonb)"_s);

    return rulesFrom(tx.query(
        listSome, {place.projectId, place.location.effectiveRef, jsonText(storeNamesOf(place))}));
}

PoliciesAndWorkflows workflows::listWithPoliciesForEach(Transaction &tx,
                                                        std::span<const domain::ScopeTarget> places)
{
    static const QString listSome = selectRulesWithKeys(uR"(
        SELECT array_agg(DISTINCT key)
        FROM jsonb_to_recordset(?::jsonb) AS place (project uuid, ref text, stores jsonb), unnest(sb_lookup_keys(project, ref, stores)) AS key)"_s);

    QJsonArray wanted;
    for (const domain::ScopeTarget &place : places)
        wanted.append(QJsonObject{
            {u"project"_s, place.projectId ? core::toText(*place.projectId) : QJsonValue()},
            {u"ref"_s, place.location.effectiveRef},
            {u"stores"_s, QJsonArray::fromStringList(storeNamesOf(place))}});
    return rulesFrom(tx.query(listSome, {jsonText(wanted)}));
}

std::vector<Workflow> workflows::list(Transaction &tx)
{
    static const QString listWorkflows = selectWorkflow + u"ORDER BY w.name"_s;

    return workflowsFrom(tx.query(listWorkflows));
}

domain::KeyPage<Workflow> workflows::page(Transaction &tx, const domain::KeyPageRequest &page)
{
    // Reads one row more than requested, to detect a next page.
    static const QString pageOfWorkflows = selectWorkflow + uR"(
        WHERE :name::text IS NULL OR (w.name, w.id) > (:name, ?::uuid)
        ORDER BY w.name, w.id
        LIMIT ?)"_s;

    const auto name = page.after ? std::optional(page.after->at(0)) : std::nullopt;
    const auto id = page.after ? std::optional(page.after->at(1)) : std::nullopt;
    return keyPageOf(workflowsFrom(tx.query(pageOfWorkflows, {{"name", name}, id, page.limit + 1})),
                     page.limit, [](const Workflow &last) {
                         return QStringList{last.name, core::toText(last.id)};
                     });
}

std::optional<Workflow> workflows::find(Transaction &tx, const QUuid &id)
{
    static const QString findWorkflow = selectWorkflow + u"WHERE w.id = ?"_s;

    return workflowFrom(tx.queryRow(findWorkflow, {id}));
}

std::optional<Workflow> workflows::findForUpdate(Transaction &tx, const QUuid &id)
{
    static const QString lockWorkflow = selectWorkflow + u"WHERE w.id = ? FOR UPDATE OF w"_s;

    return workflowFrom(tx.queryRow(lockWorkflow, {id}));
}

std::optional<api::Workflow> workflows::lockAwaitingMailServer(Transaction &tx)
{
    static const QString lockUnedited = uR"(
        SELECT id FROM workflow_definitions WHERE awaits_mail_server AND revision = 1 AND notification_channels = '[]' FOR UPDATE)"_s;

    const auto row = tx.queryRow(lockUnedited);
    return row ? find(tx, row->uuid("id"_L1)) : std::nullopt;
}

bool workflows::holdAsItIs(Transaction &tx, const QUuid &id)
{
    static const QString shareWorkflow =
        u"SELECT FROM workflow_definitions WHERE id = ? FOR SHARE"_s;

    return tx.queryRow(shareWorkflow, {id}).has_value();
}

bool workflows::insert(Transaction &tx, const Workflow &workflow)
{
    static const QString insertWorkflow =
        insertInto<Workflow>(u"workflow_definitions"_s) + u" ON CONFLICT DO NOTHING"_s;

    return tx.execute(insertWorkflow, newRowOf(workflow)) == 1;
}

void workflows::update(Transaction &tx, const Workflow &workflow)
{
    static const QString updateWorkflow = u"UPDATE workflow_definitions SET "_s +
                                          changedColumns<Workflow>() +
                                          u", revision = revision + 1 WHERE id = ?"_s;

    std::vector<SqlValue> values = changesOf(workflow);
    values.emplace_back(workflow.id);
    tx.execute(updateWorkflow, values);
}

void workflows::remove(Transaction &tx, const QUuid &id)
{
    static const QString deleteWorkflow = u"DELETE FROM workflow_definitions WHERE id = ?"_s;

    tx.execute(deleteWorkflow, {id});
}

std::optional<QUuid> workflows::holdDefault(Transaction &tx)
{
    // There may be no default row to lock, so every transaction that sets a default takes this
    // advisory lock first.
    static const QString lockDefault =
        u"SELECT pg_advisory_xact_lock(hashtextextended('default workflow', 0))"_s;
    static const QString findDefault = u"SELECT id FROM workflow_definitions WHERE is_default"_s;

    (void)tx.query(lockDefault);
    const auto row = tx.queryRow(findDefault);
    return row ? std::optional(row->uuid("id"_L1)) : std::nullopt;
}

} // namespace sb::storage
