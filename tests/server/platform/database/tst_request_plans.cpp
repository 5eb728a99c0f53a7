// The daily calls about requests and jobs read few rows, also beside hundreds of other teams, each
// with its own store, role, rules and pending requests.
#include "server/agents/job_repository.h"
#include "server/agents/store_link_repository.h"
#include "server/inventory/secret_state_repository.h"
#include "server/notifications/reminder_repository.h"
#include "server/policies/workflow_repository.h"
#include "server/projects/secret_name_repository.h"
#include "server/requests/access_request_repository.h"
#include "server/requests/decide/voter_repository.h"
#include "server/requests/query/request_event_repository.h"
#include "server/requests/query/request_search.h"
#include "server/requests/request_transitions.h"
#include "server/requests/submit/secret_context.h"
#include "shared/core/uuid_text.h"
#include "tests/support/services/plan_fixture.h"

#include <cstdint>
#include <functional>
#include <optional>

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonObject>
#include <QTest>

using namespace Qt::StringLiterals;
using namespace sb;
using storage::RequestExtras;
using storage::RequestViewer;
using storage::Transaction;

namespace {

/// Far less than any of the watched tables has.
constexpr std::int64_t maxRowsRead = 200;

/// 800 teams. Each has six people, three executed requests, and three pending ones that need an
/// approver and a lead. The lead has approved all but the first. Team 8 also has a request for 20
/// approvers. Team 7 has a due reminder and a queued job, and team 0 has 1,000 queued jobs. A
/// request has the ID of its secret and its job, and an agent that of its store.
const QByteArray seed = R"(
    INSERT INTO stores (id, provider_type, name, default_mount) SELECT md5('store' || n)::uuid, 'vault', 'store-' || n, 'kv' FROM generate_series(0, 799) n;
    INSERT INTO agents (id, name, secret_hash, scope_providers, abilities, last_seen_at, linked_at, stores, linked_stores)
    SELECT id, name, sha256(name::bytea), '{vault}', '["inspect"]', now() + interval '1 day', now(), told, told
    FROM stores, jsonb_build_array(jsonb_build_object('provider_type', 'vault', 'cluster_name', name)) AS told;
    INSERT INTO store_agents (agent_id, store_id, reported_name, meant_name) SELECT id, id, name, name FROM stores;
    CREATE TABLE teams AS
    SELECT n, md5('team' || n)::uuid AS id, 'team' || n || '/' AS folder, md5('store' || n)::uuid AS store_id, 'store-' || n AS store,
           md5('leads' || n)::uuid AS leads,
           jsonb_build_array(jsonb_build_object('role_id', md5('leads' || n)::uuid, 'role_name', 'leads ' || n, 'min_approvers', 1)) AS groups
    FROM generate_series(0, 799) n;
    INSERT INTO projects (id, name) SELECT id, 'team' || n FROM teams;
    INSERT INTO environments (id, project_id, name) SELECT md5(folder || name)::uuid, id, name FROM teams, unnest('{dev,prod,uat}'::text[]) name;
    INSERT INTO environment_targets (environment_id, provider_type, cluster_name, secret_ref_prefix)
    SELECT md5(folder || name)::uuid, 'vault', store, folder || name || '/' FROM teams, unnest('{dev,prod,uat}'::text[]) name;
    INSERT INTO roles (id, name, permissions)
    SELECT leads, 'leads ' || n, '["secret.approve"]'::jsonb FROM teams
    UNION ALL SELECT md5(name)::uuid, name, '["secret.approve"]' FROM unnest('{on call,security}'::text[]) name;
    CREATE TABLE people (name, role, scope) AS
    SELECT person || n, role, jsonb_build_object(key, value)
    FROM teams, LATERAL (VALUES ('developer', 'developer', 'project_id', id::text), ('by project', 'approver', 'project_id', id::text),
                                ('by folder', 'approver', 'secret_ref_prefix', folder), ('by store', 'approver', 'cluster_name', store),
                                ('lead', 'leads ' || n, 'secret_ref_prefix', folder), ('on call', 'on call', 'project_id', id::text)) AS g (person, role, key, value)
    UNION ALL SELECT 'security', 'security', '{}';
    INSERT INTO users (id, email) SELECT md5(name)::uuid, replace(name, ' ', '.') || '@example.org' FROM people;
    INSERT INTO user_roles (user_id, role_id, scope) SELECT md5(p.name)::uuid, r.id, p.scope FROM people p JOIN roles r ON r.name = p.role;
    INSERT INTO workflow_definitions (id, name, approver_role_id, further_groups, emergency_role_id)
    SELECT id, 'team' || n, '5b000000-0000-4000-8000-000000000002', groups, md5('on call')::uuid FROM teams;
    INSERT INTO policy_rules (name, selector, workflow_id)
    SELECT 'team' || n, CASE n % 3 WHEN 0 THEN jsonb_build_object('project_id', id) WHEN 1 THEN jsonb_build_object('secret_ref_prefix', folder)
                                   ELSE jsonb_build_object('cluster_name', store) END, id FROM teams;
    CREATE TABLE work AS
    SELECT teams.*, md5(folder || path)::uuid AS request, folder || path AS ref, split_part(path, '/', 1) AS environment, status
    FROM teams, LATERAL (SELECT 'prod/' || k, CASE WHEN k <= 3 THEN 'pending' ELSE 'executed' END FROM generate_series(1, 6) k
                         UNION ALL SELECT 'uat/1', 'pending' WHERE n = 8
                         UNION ALL SELECT 'dev/' || k, 'approved' FROM generate_series(1, CASE n WHEN 0 THEN 1000 WHEN 7 THEN 1 END) k) AS w (path, status);
    INSERT INTO secrets (id, store_id, cluster_name, provider_type, secret_ref, provider_config, form, key_names, key_count, keys_known_at)
    SELECT request, store_id, store, 'vault', ref, '{"kvMount": "kv"}', 'keys', 'A', 1, now() FROM work;
    INSERT INTO access_requests (id, secret_id, job_id, requester_id, type, status, target_provider_type, target_secret_ref, effective_ref, target_keys,
        store_id, cluster_name, kv_mount, is_default_mount, project_id, environment, is_owned, workflow_id, workflow_name, min_approvers, approver_role_id,
        approver_role_name, further_groups, emergency_role_id, allow_self_approval, require_justification, wrap_ttl_created_seconds,
        wrap_ttl_approved_seconds, wrap_ttl_claimed_seconds, request_ttl_seconds, expires_at, created_at)
    SELECT request, request, CASE WHEN status <> 'pending' THEN request END, md5('developer' || n)::uuid, 'patch', status, 'vault', ref, ref, '["A"]',
           store_id, store, 'kv', true, id, environment, true, id, 'team' || n, CASE environment WHEN 'uat' THEN 20 ELSE 1 END,
           '5b000000-0000-4000-8000-000000000002', 'approver',
           CASE WHEN environment = 'prod' THEN groups END, md5('on call')::uuid, false, true, 60, 60, 60, 60, now() + interval '1 day',
           now() - n * interval '1 minute'
    FROM work;
    INSERT INTO approvals (request_id, approver_id, decision) SELECT request, md5('lead' || n)::uuid, 'approve' FROM work WHERE ref LIKE '%/prod/_' AND ref NOT LIKE '%/1';
    INSERT INTO sync_jobs (id, job_type, status, request_id, correlation_id, secret_id, store_id, scope_provider, scope_cluster, finished_at)
    SELECT request, 'patch', CASE status WHEN 'approved' THEN 'queued' ELSE 'succeeded' END, request, request, request, store_id, 'vault', store,
           CASE WHEN status = 'executed' THEN now() END
    FROM work WHERE status <> 'pending';
    INSERT INTO request_reminders (request_id, due_at)
    SELECT request, now() + CASE ref WHEN 'team7/prod/1' THEN interval '-1 day' ELSE interval '1 day' END FROM work WHERE status = 'pending';
    INSERT INTO audit_events (actor, action, resource, status, correlation_id)
    SELECT 'user:' || md5('developer' || n)::uuid, 'request.submit', 'request:' || request, 'success', request FROM work;
    DROP TABLE teams, people, work;
    VACUUM ANALYZE)";

/// As `md5(name)::uuid`.
QUuid idOf(const QByteArray &name)
{
    return QUuid::fromRfc4122(QCryptographicHash::hash(name, QCryptographicHash::Md5));
}

RequestViewer approverFor(const QByteArray &person, const QJsonObject &scope)
{
    return {
        .userId = idOf(person), .approveScopes = QJsonArray{QJsonValue(scope)}, .canVote = true};
}

RequestViewer projectApprover()
{
    return approverFor("by project7", {{u"project_id"_s, core::toText(idOf("team7"))}});
}

RequestViewer folderApprover()
{
    return approverFor("by folder7", {{u"secret_ref_prefix"_s, u"team7/"_s}});
}

storage::OpenedRequest opened(Transaction &tx, const QByteArray &ref, RequestExtras extras)
{
    return storage::requests::open(tx, idOf(ref), extras).value();
}

std::optional<api::Job> claimOf(Transaction &tx, const QByteArray &store)
{
    const auto jobs = storage::jobs::claim(tx, {.agentId = idOf(store)});
    return jobs.empty() ? std::nullopt : std::optional(jobs.front());
}

} // namespace

class TestRequestPlans : public QObject, private test::PlanFixture
{
    Q_OBJECT

private:
    /// `isRight` makes the call, and returns whether its answer is the expected one.
    void check(const char *name, const std::function<bool(Transaction &)> &isRight) const
    {
        checkFew(name, 1, [&](Transaction &tx) { return isRight(tx) ? 1U : 0U; });
    }

private Q_SLOTS:

    void initTestCase()
    {
        // Statements may read the first few stores and agents without an index.
        const QByteArray endless =
            "access_requests, approvals, request_reminders, sync_jobs, audit_events, secrets, "
            "users, user_roles, roles, policy_rules, workflow_definitions, projects, "
            "environments, environment_targets, store_agents";
        fill(seed, {.large = endless + ", stores, agents, notification_outbox",
                    .endless = endless,
                    .maxRowsRead = maxRowsRead,
                    .access = storage::Access::ReadWrite});
    }

    void submissionQueriesReadFewRows()
    {
        const QUuid store = idOf("store7");
        const api::Location location{.providerType = u"vault"_s,
                                     .clusterName = u"store-7"_s,
                                     .effectiveRef = u"team7/prod/1"_s};
        check("its place", [&](Transaction &tx) {
            const auto context =
                storage::findSecretContext(tx, location, std::nullopt, std::nullopt);
            return context.resolvedStore && context.resolvedStore->id == store &&
                   context.claims.size() == 1;
        });
        const domain::ScopeTarget place{.projectId = idOf("team7"),
                                        .location = location,
                                        .storeId = store,
                                        .storeNames = {u"store-7"_s}};
        // Those of the team, and those of a new installation.
        check("its rules", [&](Transaction &tx) {
            const auto rules = storage::workflows::listWithPoliciesFor(tx, place);
            return rules.policies.size() == 2 && rules.workflows.size() == 2;
        });
        check("its name", [&](Transaction &tx) {
            return storage::secret_names::load(tx, store).nameOf(location) ==
                   "store-7:team7/prod/1"_L1;
        });
    }

    void singleRequestQueriesReadFewRows()
    {
        check("for its requester", [](Transaction &tx) {
            const auto found = opened(tx, "team7/prod/1", RequestExtras::ForRequester);
            return found.warnings.isQuorumReachable && found.request.quorum.value().missing == 2;
        });
        check("for a voter", [](Transaction &tx) {
            const auto found = opened(tx, "team7/prod/2", RequestExtras::ForVoter);
            return found.request.quorum.value().missing == 1;
        });
        check("nobody can approve", [](Transaction &tx) {
            const auto found = opened(tx, "team8/uat/1", RequestExtras::ForRequester);
            return !found.warnings.isQuorumReachable;
        });
        check("with a queued job", [](Transaction &tx) {
            return opened(tx, "team7/dev/1", RequestExtras::ForVoter).warnings.hasLiveAgent;
        });
        check("its timeline", [](Transaction &tx) {
            const QUuid id = idOf("team7/prod/2");
            const auto request = storage::requests::findForTimeline(tx, id).value();
            return request.approvals.value().size() == 1 &&
                   storage::request_events::pageOfRequest(tx, id, {}).items.size() == 1;
        });
        check("who can approve", [](Transaction &tx) {
            return storage::voters::eligible(tx, idOf("team7/prod/1"), 50).size() == 4;
        });
    }

    void reminderQueriesReadFewRows()
    {
        using storage::voters::Approvers;
        for (const Approvers wanted : {Approvers::One, Approvers::All}) {
            check("whom one reaches", [&](Transaction &tx) {
                const auto request = storage::requests::find(tx, idOf("team7/prod/1")).value();
                const auto facts = storage::voters::reminderFacts(tx, request, true, wanted);
                return facts.approvers.channels.size() == (wanted == Approvers::All ? 4 : 1) &&
                       facts.holders.size() == 1;
            });
        }
        check("those that are due",
              [](Transaction &tx) { return storage::reminders::queueDue(tx, 100) == 1; });
        check("its list", [](Transaction &tx) {
            // As after the list of another reminder.
            tx.planOnce();
            return storage::reminders::takeList(tx, folderApprover()).size() == 3;
        });
    }

    void inboxQueriesReadFewRows()
    {
        const auto inbox = [&](const char *name, std::size_t size, const RequestViewer &viewer) {
            check(name, [&](Transaction &tx) {
                const auto page = storage::requests::list(
                    tx, viewer, {.mayDecide = true, .withReviews = true}, {.limit = 1000});
                return page.items.size() == size;
            });
        };
        inbox("of a project", 3, projectApprover());
        inbox("of a folder", 3, folderApprover());
        inbox("of a store", 3, approverFor("by store7", {{u"cluster_name"_s, u"store-7"_s}}));
        inbox("of another role", 0, approverFor("security", QJsonObject()));
        check("one secret, searched across the company", [](Transaction &tx) {
            const storage::RequestFilter filter{
                .mayDecide = true, .withReviews = true, .secretId = idOf("team7/prod/1")};
            const RequestViewer viewer = approverFor("by project7", QJsonObject());
            return storage::requests::list(tx, viewer, filter, {.limit = 1000}).items.size() == 1;
        });
        check("their summaries", [](Transaction &tx) {
            const auto page =
                storage::requests::list(tx, folderApprover(), {.mayDecide = true}, {.limit = 1000});
            return storage::requests::openListed(tx, page.items).size() == 3;
        });
        check("those of a mail", [](Transaction &tx) {
            const QSet<QUuid> ids{idOf("team7/prod/1"), idOf("team7/prod/2"), idOf("team7/prod/3")};
            tx.planOnce();
            return storage::requests::openMany(tx, ids, false).size() == 3;
        });
    }

    void emergencyListsReadFewRows()
    {
        const auto list = [&](const char *person, std::size_t size) {
            check(person, [&](Transaction &tx) {
                const auto page =
                    storage::requests::list(tx, {.userId = idOf(person), .canUseEmergency = true},
                                            {.mayUseEmergency = true}, {.limit = 1000});
                return page.items.size() == size;
            });
        };
        list("on call7", 3);
        list("by project7", 0);
        list("security", 0);
    }

    void teamOverviewCountsReadFewRows()
    {
        for (const RequestViewer &viewer : {projectApprover(), folderApprover()}) {
            const auto count = [&](Transaction &tx, const storage::RequestFilter &filter) {
                int sum = 0;
                for (const storage::RequestCount &each : storage::countRequests(
                         tx, viewer, filter, {.periodStarts = {core::Timestamp()}}))
                    sum += each.count;
                return sum;
            };
            check("pending",
                  [&](Transaction &tx) { return count(tx, {.status = u"pending"_s}) == 3; });
            check("recent",
                  [&](Transaction &tx) { return count(tx, {.since = core::Timestamp()}) == 7; });
        }
    }

    void jobClaimQueriesReadFewRows()
    {
        check("the agent's stores", [](Transaction &tx) {
            return storage::store_links::isSettled(tx, idOf("store7"), std::nullopt);
        });
        check("without a job", [](Transaction &tx) { return !claimOf(tx, "store9"); });
        check("with a job", [](Transaction &tx) {
            return claimOf(tx, "store7").value().id == idOf("team7/dev/1");
        });
        check("with a long queue",
              [](Transaction &tx) { return claimOf(tx, "store0").has_value(); });
        checkFew("several from a long queue", 4, [](Transaction &tx) {
            return storage::jobs::claim(tx, {.agentId = idOf("store0"), .room = {.maxJobs = 4}})
                .size();
        });
        check("whom to wake", [](Transaction &tx) {
            return storage::jobs::agentsToWake(tx) == QSet<QUuid>{idOf("store0"), idOf("store7")};
        });
    }

    void jobCompletionReadsFewRows()
    {
        const QUuid id = idOf("team7/dev/1");
        check("of a change", [&](Transaction &tx) {
            if (!storage::jobs::lockWithRequest(tx, id) ||
                !storage::jobs::finish(tx, id, api::JobStatus::Succeeded, QString()))
                return false;
            const auto taken = storage::secret_states::takeWrite(tx, id, {.version = u"2"_s}, {});
            return storage::requests::transition(tx, id, api::RequestStatus::Approved,
                                                 api::RequestStatus::Executed,
                                                 {.replacedDates = taken.replacedDates});
        });
    }

    void queuingApproverEmailsReadsFewRows()
    {
        const auto submit = [](Transaction &tx) {
            static const QString copyRequest = uR"(
                INSERT INTO access_requests
                SELECT copy.* FROM access_requests r, jsonb_populate_record(
                    r, jsonb_build_object('id', gen_random_uuid(), 'notification_channels', '["email:approvers"]'::jsonb)) AS copy
                WHERE r.id = ?)"_s;
            return tx.execute(copyRequest, {idOf("team7/prod/1")}) == 1;
        };
        check("with an empty outbox", submit);
        // The plans are still those for the empty table.
        test::runSql(m_owner, R"(
            INSERT INTO notification_outbox (request_id, event, channel)
            SELECT md5('team7/prod/1')::uuid, 'submitted', 'email:' || n || '@example.org' FROM generate_series(1, 1000) n)");
        test::runSql(m_owner, "SELECT pg_stat_force_next_flush()");
        check("during a burst", submit);
    }
};

QTEST_GUILESS_MAIN(TestRequestPlans)
#include "tst_request_plans.moc"
